#include "services/clients/shift/lot_tracker.h"

#include <algorithm>
#include <tuple>

#include "services/clients/news/api.h"

namespace cohort::services::shift {

LotTracker::LotTracker(const recorder::Moment& start) {
  if (start.unknown().lots) return;
  for (const auto& [name, row] : start.lots()) apply_row(row);
  for (const auto& [name, row] : start.stations()) station_areas_[name] = row.text("area");
  // A snapshot can span several entries, and lists all lots before the first station.
  is_in_snapshot_ = start.stations().empty();
  is_known_ = !is_in_snapshot_;
}

bool LotTracker::apply(const recorder::Entry& entry) {
  const wire::Message& body = entry.body;
  const bool is_snapshot = entry.subject == news::kLotsSnapshot;
  if (is_snapshot && body.flag("first")) {
    is_in_snapshot_ = true;
    for (auto& [name, lot] : lots_) lot.is_confirmed = false;
  }
  for (const wire::Message& row : body.list_ref("changed_stations")) {
    station_areas_[row.text("station")] = row.text("area");
  }
  if (entry.subject == news::kLotStepFinished) count_track_out(body);
  if (entry.subject == news::kLotStepVoided) {
    ++totals_.undone;
    --area_moves_[station_areas_[body.text("station")]];
  }
  if (entry.subject == news::kLotWafersScrapped) {
    const auto lot = lots_.find(body.text("lot"));
    scraps_.push_back({body.text("lot"), body.integer("wafers"), body.text("reason"),
                       lot == lots_.end() ? "" : lot->second.area});
  }
  bool is_complete = true;
  for (const wire::Message& row : body.list("changed")) is_complete &= apply_row(row);
  if (entry.subject == news::kLotFinished) close(body.text("lot"), "finished", entry.plant_ms);
  if (entry.subject == news::kLotCancelled) close(body.text("lot"), body.text("state"), 0);
  if (is_snapshot && is_in_snapshot_ && body.has("changed_stations")) is_complete &= end_snapshot();
  return is_complete;
}

void LotTracker::count_track_out(const wire::Message& body) {
  for (const wire::Message& name : body.list("lots")) {
    count_move(station_areas_[body.text("station")]);
    // Advance the step now, so that the lot's next row is not counted as another move.
    const auto lot = lots_.find(name.text("name"));
    if (lot == lots_.end()) continue;
    lot->second.step = body.integer("step") + 1;
    lot->second.operation.clear();
    lot->second.outcome_unknown = false;
  }
}

void LotTracker::count_move(const std::string& area) {
  ++totals_.moves;
  ++area_moves_[area];
}

bool LotTracker::apply_row(const wire::Message& row) {
  const std::string name = row.text("lot");
  const std::string state = row.text("state");
  const bool is_new = !lots_.contains(name);
  if (is_new && recorder::is_past(state)) return true;
  Lot& lot = lots_[name];
  bool is_complete = true;
  if (is_known_ && is_new) {
    ++(row.has("parent")      ? totals_.splits
       : row.flag("imported") ? totals_.imports
                              : totals_.starts);
  } else if (is_known_ && (!lot.is_confirmed || lot.outcome_unknown)) {
    is_complete = recover_move(lot, row);
  }
  lot.step = row.integer("step");
  lot.operation = row.text("operation");
  lot.skipped_steps = row.integer("steps_skipped");
  lot.pass = row.integer("pass");
  lot.due_ms = row.integer("due_ms");
  lot.outcome_unknown = row.flag("outcome_unknown");
  lot.is_confirmed = true;
  lot.area = row.text("area");
  if (is_new || (!row.flag("out") && !recorder::is_past(state))) lot.step_area = lot.area;
  lot.state = state;
  lot.priority = row.text("priority");
  // The deadline of a lot in process may be the one that the running step has already met.
  const bool has_deadline = row.has("deadline_ms") && state != "processing";
  lot.deadline_ms = has_deadline ? std::optional(row.integer("deadline_ms")) : std::nullopt;
  if (recorder::is_past(state)) {
    close(name, state, row.integer("finished_ms"));
  } else {
    update_hold(lot, row);
  }
  return is_complete;
}

bool LotTracker::recover_move(const Lot& lot, const wire::Message& row) {
  if (row.integer("pass") != lot.pass) {
    if (!lot.is_confirmed) return false;  // A rework may or may not have followed a move.
    // A step that is resolved as not done starts a new pass at the same step.
    if (row.integer("step") != lot.step) count_move(lot.area);
    return true;
  }
  const std::int64_t skipped = row.integer("steps_skipped") - lot.skipped_steps;
  const std::int64_t moves = row.integer("step") - lot.step - skipped;
  if (moves > 0) count_move(lot.area);
  return moves <= 1;
}

void LotTracker::update_hold(Lot& lot, const wire::Message& row) {
  const std::string reason = row.text("hold_reason");
  const bool is_stopped = row.text("state") == "held";
  const bool has_hold = is_stopped || !reason.empty();
  if (lot.hold && (!has_hold || holds_[*lot.hold].reason != reason)) {
    holds_[*lot.hold].status = has_hold ? "changed" : "released";
    lot.hold.reset();
  }
  if (!has_hold) return;
  if (!lot.hold) {
    lot.hold = holds_.size();
    holds_.push_back({row.text("lot"), reason});
  }
  holds_[*lot.hold].status = is_stopped ? "on hold" : "pending";
  holds_[*lot.hold].area = lot.area;
}

void LotTracker::close(const std::string& name, const std::string& state, std::int64_t at_ms) {
  const auto node = lots_.extract(name);
  if (!node) return;
  const Lot& lot = node.mapped();
  const bool is_out = state == "finished";
  if (lot.hold) holds_[*lot.hold].status = is_out ? "released" : state;
  ++(is_out ? totals_.outs : totals_.removed);
  if (is_out) ++area_outs_[lot.step_area];
  if (is_out && at_ms > lot.due_ms) ++totals_.late_outs;
}

bool LotTracker::end_snapshot() {
  for (const auto& [name, lot] : lots_) {
    if (!lot.is_confirmed && lot.hold) holds_[*lot.hold].status = "unknown";
  }
  is_known_ = true;
  is_in_snapshot_ = false;
  return std::erase_if(lots_, [](const auto& lot) { return !lot.second.is_confirmed; }) == 0;
}

std::optional<std::int64_t> LotTracker::wip() const {
  return is_known_ ? std::optional(std::ssize(lots_)) : std::nullopt;
}

void LotTracker::finish(std::int64_t end_ms, Report& report) const {
  report.totals = totals_;
  // The undone track-out may belong to an earlier interval.
  report.totals.moves = std::max<std::int64_t>(0, totals_.moves - totals_.undone);
  report.wip_end = wip();
  report.holds = holds_;
  std::ranges::copy_if(scraps_, std::back_inserter(report.scraps),
                       [&report](const Scrap& scrap) { return report.covers(scrap.area); });
  std::multimap<std::int64_t, std::string> overdue;
  for (const auto& [name, lot] : lots_) {
    if (lot.due_ms < end_ms && report.covers(lot.area)) overdue.emplace(lot.due_ms, name);
    if (lot.hold && !is_known_) report.holds[*lot.hold].status = "unknown";
  }
  std::erase_if(report.holds, [&report](const Hold& hold) { return !report.covers(hold.area); });
  std::ranges::sort(report.holds, {}, [](const Hold& hold) {
    return std::tuple(!hold.is_active(), hold.lot, hold.reason, hold.status);
  });
  if (!is_known_) return;
  report.overdue.emplace();
  for (const auto& [due_ms, name] : overdue) report.overdue->push_back(name);
  add_urgent_lots(end_ms, report);
  report.areas = area_figures();
}

void LotTracker::add_urgent_lots(std::int64_t end_ms, Report& report) const {
  std::vector<QueueTime>& queue_times = report.queue_times.emplace();
  std::vector<std::string>& hot_lots = report.hot_lots.emplace();
  for (const auto& [name, lot] : lots_) {
    if (!report.covers(lot.area)) continue;
    if (lot.priority == "super-hot") hot_lots.push_back(name);
    if (!lot.deadline_ms || *lot.deadline_ms - end_ms > report.outlook_ms) continue;
    queue_times.push_back(
        {name, lot.area, lot.step, lot.state, *lot.deadline_ms - end_ms, lot.operation});
  }
  for (const auto& [name, lot] : lots_) {
    if (lot.priority == "hot" && report.covers(lot.area)) hot_lots.push_back(name);
  }
  std::ranges::sort(queue_times, {},
                    [](const QueueTime& each) { return std::tie(each.left_ms, each.lot); });
}

std::vector<AreaFigures> LotTracker::area_figures() const {
  std::map<std::string, AreaFigures> by_name;
  for (const auto& [area, moves] : area_moves_) {
    if (moves > 0) by_name[area].moves = moves;
  }
  for (const auto& [area, outs] : area_outs_) by_name[area].outs = outs;
  for (const auto& [name, lot] : lots_) {
    AreaFigures& figures = by_name[lot.area];
    ++figures.wip;
    if (lot.state == "held") ++figures.held;
  }
  std::vector<AreaFigures> areas;
  areas.reserve(by_name.size());
  for (auto& [area, figures] : by_name) {
    figures.area = area;
    areas.push_back(std::move(figures));
  }
  return areas;
}

}  // namespace cohort::services::shift

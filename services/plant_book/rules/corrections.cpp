#include "services/plant_book/rules/corrections.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/time_text.h"
#include "services/catalog/scanned_id.h"
#include "services/plant_book/rules/closed_lots.h"
#include "services/plant_book/rules/corrected_record.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/material_rules.h"
#include "services/plant_book/rules/measurements.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using Relative = RecordBasis::Relative;

std::string name_recorded_step(std::uint16_t step, const std::string& operation) {
  return operation.empty() ? fmt::format("step {}", step) : "op " + operation;
}

/// Returns the route step that a record stands for, or zero if the route no longer has it.
std::uint16_t find_route_step(const stations::Route& route, std::uint16_t step,
                              const std::string& operation) {
  if (!operation.empty()) return route.find_operation(operation);
  return step <= route.steps.size() ? step : std::uint16_t{0};
}

/// One accepted correction.
class Correction {
 public:
  Correction(Change& change, const RecordBasis& basis, CorrectedRecord corrected,
             const CorrectStep& given)
      : change_(change),
        book_(change.book),
        basis_(basis),
        old_(basis.record),
        corrected_(std::move(corrected)),
        new_(corrected_.record),
        reason_(given.reason),
        source_(given.source),
        step_(name_recorded_step(old_.step, old_.details.operation)) {}

  /// Returns true if the sensor history has a run that is now wrong.
  bool changes_run() const {
    return !corrected_.new_values.empty() || new_.station != old_.station ||
           new_.started_ms != old_.started_ms || new_.completed_ms != old_.completed_ms;
  }

  Result<void> check_order(const Relative& relative) const {
    for (const StepTimes& other : relative.steps) {
      const bool overlaps =
          other.position < basis_.position
              ? new_.started_ms < std::min(other.completed_ms, old_.started_ms)
              : other.position > basis_.position &&
                    new_.completed_ms > std::max(other.started_ms, old_.completed_ms);
      if (!overlaps) continue;
      return invalid(cause::kTimeInvalid,
                     "the times overlap {} of lot {}, from {} to {}; correct that step first",
                     name_recorded_step(other.step, other.operation), relative.lot,
                     format_plant_time(other.started_ms, true),
                     format_plant_time(other.completed_ms, true));
    }
    return {};
  }

  /// Voids the step's run and sends a new one, under a new job number.
  void replace_run(const std::vector<Wafer>& wafers) {
    ManualRun run{.id = old_.order,
                  .is_void = true,
                  .station = old_.station,
                  .recipe = old_.details.recipe,
                  .lot = basis_.original_lot,
                  .step = old_.step,
                  .wafer_slots = {},
                  .operation = old_.details.operation};
    if (!COHORT_MUTANT("corrected_run_stays")) queue_run(book_, run);
    run.id = new_.order = ++book_.counters.orders_created;
    run.is_void = false;
    run.station = new_.station;
    std::set<std::uint8_t> used_slots;
    for (const Wafer& wafer : wafers) used_slots.insert(wafer.slot);
    run.wafer_slots.assign(used_slots.begin(), used_slots.end());
    run.started_ms = new_.started_ms;
    run.completed_ms = new_.completed_ms;
    run.quantities = new_.quantities;
    const StepDetails& details = new_.details;
    const bool has_dates = details.started_utc_ms != 0 && details.completed_utc_ms != 0;
    run.started_utc_ms = has_dates ? details.started_utc_ms : to_utc_ms(book_, new_.started_ms);
    run.completed_utc_ms =
        has_dates ? details.completed_utc_ms : to_utc_ms(book_, new_.completed_ms);
    queue_run(book_, std::move(run));
    if (new_.station == old_.station) return;
    uncount_move(book_, old_.station);
    count_move(book_, new_.station);
  }

  void apply_to(Lot& lot, const Relative& relative) {
    if (relative.has_record) add_amendment(lot, relative);
    if (!is_over(lot.state)) update_active_lot(lot, relative);
    if (!has_processed_wafers(lot, relative) || COHORT_MUTANT("correction_not_judged")) return;
    hold(lot, HoldKind::kOutOfSpec, judge_values());
    hold(lot, HoldKind::kCorrection, judge_conditions(lot, relative));
    if (!is_ordered(lot.state)) apply_pending_holds(change_, lot);
  }

  std::string describe() const {
    return fmt::format("{}: {}", step_, fmt::join(corrected_.changes, "; "));
  }
  std::string notice() const { return fmt::format("{}", fmt::join(notices_, "; ")); }

 private:
  void add_amendment(Lot& lot, const Relative& relative) {
    add_note(book_, lot, NoteKind::kAmendment, {describe(), reason_, 0, new_.station});
    LotNote& note = lot.notes.back();
    note.details.operation = old_.details.operation;
    note.details.recipe = old_.details.recipe;
    note.amended = {new_};
    note.amended_position = basis_.position;
    lot.facts.has_amendments = true;
    if (!source_.empty()) add_note(book_, lot, NoteKind::kComment, {"values read from " + source_});
    const bool is_last =
        !relative.steps.empty() && relative.steps.back().position == basis_.position;
    if (is_last && lot.facts.tracked_out_ms == old_.completed_ms) {
      lot.facts.tracked_out_ms = std::max(new_.completed_ms, lot.released_ms);
      lot.facts.closed_utc_ms = to_utc_ms(book_, out_time(lot));
    }
    if (new_.started_ms < std::min(lot.released_ms, old_.started_ms))
      change_.applied.warning =
          fmt::format("the step now begins before lot {} was started", lot.id);
    if (lot.id != basis_.relatives.front().lot)
      notices_.push_back(fmt::format("lot {} shares the step, and is corrected too", lot.id));
  }

  /// Makes the running limits, the required tools and a later undo follow the correction.
  void update_active_lot(Lot& lot, const Relative& relative) {
    const std::uint16_t step =
        find_route_step(book_.route_of(lot), old_.step, old_.details.operation);
    for (WaferGroup& group : lot.groups) {
      for (Visit& visit : group.past.visits) {
        if (visit.step != step || visit.station != old_.station ||
            visit.completed_ms < old_.started_ms || visit.completed_ms > old_.completed_ms)
          continue;
        visit.station = new_.station;
        if (new_.completed_ms == old_.completed_ms) continue;
        visit.completed_ms = new_.completed_ms;
        if (&visit == &group.past.visits.back()) group.past.idle_since_ms = new_.completed_ms;
      }
      for (PendingCheck& check : group.past.pending_checks) {
        if (check.order == old_.order) check.order = new_.order;
      }
    }
    if (!relative.steps.empty()) {
      update_rules(book_, lot);
      if (lot.order == 0) hold_for_violations(book_, lot);
    }
    const auto point = book_.manual.undo_points.find(lot.id);
    if (point == book_.manual.undo_points.end() || point->second.record != basis_.position) return;
    UndoPoint& undo = point->second;
    undo.run = new_.order;
    undo.job.materials = new_.details.materials;
    undo.open_step.station = new_.station;
    undo.open_step.started_ms = new_.started_ms;
    if (new_.completed_ms == old_.completed_ms) return;
    undo.open_step.ended_ms = undo.open_step.latest_end_ms = new_.completed_ms;
    undo.open_step.is_end_assumed = false;
  }

  /// Returns true if the lot has wafers that went through the step.
  bool has_processed_wafers(const Lot& lot, const Relative& relative) const {
    if (relative.has_record) return !lot.wafers.empty();
    return !lot.wafers.empty() &&
           std::ranges::any_of(lot.genealogy.merges, [this](const WaferMerge& merge) {
             return std::ranges::count(basis_.relatives, merge.source, &Relative::lot) > 0;
           });
  }

  /// Checks the new values against the limits that were recorded with the step. A bad value would
  /// have held the whole lot, so it holds every part of it.
  std::vector<std::string> judge_values() const {
    std::vector<std::string> faults;
    for (const QuantityValues& quantity : corrected_.new_values) {
      if (std::string fault = describe_violations(quantity); !fault.empty())
        faults.push_back(std::move(fault));
    }
    return faults;
  }

  std::vector<std::string> judge_conditions(const Lot& lot, const Relative& relative) const {
    std::vector<std::string> faults;
    if (corrected_.has_lost_values) faults.emplace_back("values were removed");
    for (const std::string& id : corrected_.new_materials) {
      if (auto usable = check_material_is_usable(book_, id, new_.started_ms); !usable)
        faults.push_back(usable.error().text);
    }
    if (book_.model.product(lot.product) == nullptr) return faults;
    const stations::Route& route = book_.route_of(lot);
    const std::uint16_t step = find_route_step(route, old_.step, old_.details.operation);
    if (step == 0) return faults;
    for (const Material& material : new_.details.materials) {
      const std::string& needed = route.spec_at(step).mask;
      if (material.kind == MaterialKind::kReticle &&
          std::ranges::count(corrected_.new_materials, material.name) > 0 &&
          catalog::normalize_id(material.name) != catalog::normalize_id(needed)) {
        faults.push_back(fmt::format("it needs {}, not {}",
                                     needed.empty() ? "no mask" : "mask " + needed, material.name));
      }
    }
    if (new_.station != old_.station) judge_tool(lot, step, faults);
    judge_neighbors(route, step, relative.steps, faults);
    return faults;
  }

  void judge_tool(const Lot& lot, std::uint16_t step, std::vector<std::string>& faults) const {
    const BookStation& tool = *book_.station(new_.station);
    const stations::Recipe& recipe = book_.model.recipe_at(book_.route_of(lot), step);
    if (tool.family != recipe.family || !is_qualified(book_, tool, lot, step))
      faults.push_back(fmt::format("{} is not qualified for {}", tool.name, recipe.name));
    if (!tool.is_up() && tool.log.since_ms <= new_.started_ms)
      faults.push_back(fmt::format("{} was {}", tool.name, to_string(tool.log.state)));
    for (const PastRestriction& past : tool.past_restrictions) {
      if (!past.is_edit && (past.subject.empty() || past.subject == recipe.name) &&
          past.from_ms <= new_.started_ms && new_.started_ms < past.until_ms)
        faults.push_back(past.text.empty() ? "the state of the tool is unknown" : past.text);
    }
  }

  /// Checks the rules between the step and the nearest run of each other step.
  void judge_neighbors(const stations::Route& route, std::uint16_t step,
                       const std::vector<StepTimes>& steps,
                       std::vector<std::string>& faults) const {
    const auto own = std::ranges::find(steps, basis_.position, &StepTimes::position);
    if (own == steps.end()) return;
    const auto judge = [&](auto first, auto last, bool is_earlier) {
      std::set<std::uint16_t> seen;
      for (auto other = first; other != last; ++other) {
        const std::uint16_t other_step = find_route_step(route, other->step, other->operation);
        if (other_step == step) return;
        if (other_step == 0 || !seen.insert(other_step).second) continue;
        const auto gap_of = [&](const StepRecord& record) {
          return is_earlier ? record.started_ms - other->completed_ms
                            : other->started_ms - record.completed_ms;
        };
        judge_pair(route, is_earlier ? other_step : step, is_earlier ? step : other_step,
                   {gap_of(old_), gap_of(new_), other == first, other->station}, faults);
      }
    };
    judge(std::make_reverse_iterator(own), steps.rend(), true);
    judge(std::next(own), steps.end(), false);
  }

  struct Gap {
    PlantTime old_ms;
    PlantTime new_ms;
    bool is_adjacent;
    const std::string& other_station;
  };

  void judge_pair(const stations::Route& route, std::uint16_t from, std::uint16_t to,
                  const Gap& gap, std::vector<std::string>& faults) const {
    const std::string steps = fmt::format("{} to {}", step_name(route, from), step_name(route, to));
    for (const stations::QueueLimit& limit : route.queue_limits) {
      if (limit.from_step == from && limit.to_step == to &&
          gap.new_ms > std::max(limit.limit_ms, gap.old_ms))
        faults.push_back("the queue time from " + steps + " was exceeded");
    }
    if (gap.is_adjacent && gap.new_ms < std::min(route.rule_at(from).wait_after_ms, gap.old_ms))
      faults.push_back("the wait from " + steps + " was too short");
    if (route.rule_at(to).same_tool_as == from && new_.station != old_.station &&
        new_.station != gap.other_station)
      faults.push_back("the tool changed from " + steps);
  }

  void hold(Lot& lot, HoldKind kind, const std::vector<std::string>& faults) {
    if (faults.empty()) return;
    const std::string reason =
        fmt::format("after the correction of {}: {}", step_, fmt::join(faults, "; "));
    if (!is_over(lot.state) || lot.facts.awaits_shipment) {
      add_hold(book_, lot, HoldCause{kind, new_.station}, reason);
      notices_.push_back(fmt::format("lot {} is held {}", lot.id, reason));
    } else if (lot.state == LotState::kFinished) {
      change_.applied.warning +=
          fmt::format("{}lot {} has been shipped, and cannot be held {}",
                      change_.applied.warning.empty() ? "" : "; ", lot.id, reason);
    }
  }

  Change& change_;
  Book& book_;
  const RecordBasis& basis_;
  const StepRecord& old_;
  CorrectedRecord corrected_;
  StepRecord& new_;
  std::string reason_;
  std::string source_;
  std::string step_;
  std::vector<std::string> notices_;
};

/// Returns the wafers that the lots with the record have or have scrapped. Fails unless all lots of
/// the basis can be amended, because a command must not stop halfway.
Result<std::vector<Wafer>> check_relatives(const Book& book, const RecordBasis& basis,
                                           const std::string& name) {
  const auto outdated = refused(cause::kRecordNotLoaded,
                                "lot {} has changed while its history was read; try again", name);
  if (basis.relatives.empty() || basis.relatives.front().lot != name || basis.record.is_skipped())
    return outdated;
  std::vector<Wafer> wafers;
  for (const Relative& relative : basis.relatives) {
    const Lot* lot = book.lot(relative.lot);
    const auto closed = std::ranges::find(basis.closed_lots, relative.lot, &Lot::id);
    if (lot == nullptr && closed != basis.closed_lots.end()) lot = &*closed;
    if (lot == nullptr) return outdated;
    if (auto room = check_room_for_note(*lot); !room) return std::unexpected(room.error());
    for (const WaferMerge& merge : lot->genealogy.merges) {
      if (merge.source == name) wafers.push_back(merge.wafer);
    }
    if (!relative.has_record) continue;
    const auto add = [&](const Wafer& wafer) {
      const bool came_later =
          std::ranges::any_of(lot->genealogy.merges, [&](const WaferMerge& merge) {
            return merge.wafer.is_same(wafer) && merge.history_size > basis.position;
          });
      if (!came_later) wafers.push_back(wafer);
    };
    for (const Wafer& wafer : lot->wafers) add(wafer);
    for (const WaferScrap& scrap : lot->genealogy.scraps) {
      if (scrap.history_size > basis.position) add(scrap.wafer);
    }
  }
  return wafers;
}

}  // namespace

Result<void> carry_out(Change& change, const CorrectStep& given) {
  Book& book = change.book;
  if (auto valid = check_reason(book, given.reason); !valid) return valid;
  if (!given.source.empty()) {
    if (auto valid = check_reason(book, given.source); !valid) return valid;
  }
  const Result<RecordBasis> basis = find_basis(book, given.lot);
  if (!basis) return std::unexpected(basis.error());
  const auto wafers = check_relatives(book, *basis, given.lot);
  if (!wafers) return std::unexpected(wafers.error());
  auto corrected = correct_record(book, basis->record, *wafers, given);
  if (!corrected) return std::unexpected(corrected.error());
  Correction correction(change, *basis, std::move(*corrected), given);
  for (const Relative& relative : basis->relatives) {
    if (auto valid = correction.check_order(relative); !valid) return valid;
  }
  if (correction.changes_run()) {
    if (auto room = check_run_backlog(book, 2); !room) return room;
    correction.replace_run(*wafers);
  }
  for (const Relative& relative : basis->relatives) {
    const Result<void> done = amend_lot(change, relative.lot, [&](Lot& lot) {
      correction.apply_to(lot, relative);
      return Result<void>();
    });
    if (!done) change.applied.warning = done.error().text;
    if (COHORT_MUTANT("correction_misses_children")) break;
  }
  change.has_amended_records = true;
  change.applied.notice = correction.notice();
  change.applied.corrected = correction.describe();
  return {};
}

}  // namespace cohort::services::dispatch

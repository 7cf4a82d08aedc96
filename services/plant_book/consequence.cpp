#include "services/plant_book/consequence.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "services/plant_book/rules/change_control.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/lot_import.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/state/book_time.h"

namespace cohort::services::dispatch {

namespace {

constexpr std::size_t kLotsNamed = 4;

/// Two places of one phase and step are the same to a person.
enum class Phase : std::uint8_t { kNotBegun, kBegun, kHeld, kOver };

Phase phase_of(LotState state) {
  if (is_over(state)) return Phase::kOver;
  if (state == LotState::kHeld) return Phase::kHeld;
  return state == LotState::kProcessing ? Phase::kBegun : Phase::kNotBegun;
}

/// With what is done there: after an edit people may have another route's numbers before them.
std::string next_of(const Book& book, const Lot& lot) {
  return (book.is_done(lot) ? "" : "step ") + step_text(book, lot);
}

/// A hold that will begin later; empty: none is new.
std::string later_hold(const Book& book, const Lot& before, const Lot& after) {
  if (after.holds.size() <= before.holds.size()) return {};
  Lot there = after;
  there.step = after.holds.back().at_step;
  if (there.step <= after.step) return {};
  return fmt::format("a future hold will be set on lot {} before {}", after.id,
                     next_of(book, there));
}

/// The direct effect of the command on a lot; may be empty. `book`: after it.
std::string fate(const Book& book, const Lot& before, const Lot& after) {
  if (is_over(after.state) && !is_over(before.state)) {
    return fmt::format("lot {} will be closed ({})", after.id, to_string(after.state));
  }
  if (after.state == LotState::kHeld && before.state != LotState::kHeld) {
    return fmt::format("lot {} will be held before {}", after.id, next_of(book, after));
  }
  if (before.state == LotState::kHeld && after.state != LotState::kHeld) {
    return fmt::format("lot {} will continue with {}", after.id, next_of(book, after));
  }
  if (must_hold(before) != must_hold(after)) {
    return must_hold(after)
               ? fmt::format("lot {} will be held after its current job ({})", after.id,
                             place_of(after))
               : fmt::format("lot {} will no longer be held after its current job", after.id);
  }
  if (before.step != after.step) {
    return fmt::format("lot {} will return to {}", after.id, next_of(book, after));
  }
  if (std::string later = later_hold(book, before, after); !later.empty()) return later;
  if (before.holds != after.holds) {
    return fmt::format("lot {0}: hold count changes from {2} to {1}", after.id, after.holds.size(),
                       before.holds.size());
  }
  std::vector<std::string> changes;
  if (before.priority != after.priority) {
    changes.push_back(fmt::format("priority changes from {} to {}", to_string(before.priority),
                                  to_string(after.priority)));
  }
  if (before.due_ms != after.due_ms && before.wafers.size() == after.wafers.size()) {
    changes.push_back(fmt::format("due date changes from {} to {}",
                                  format_book_time(book, before.due_ms),
                                  format_book_time(book, after.due_ms)));
  }
  if (!changes.empty()) return fmt::format("lot {}: {}", after.id, fmt::join(changes, ", "));
  if (before.wafers.size() != after.wafers.size()) {
    return fmt::format("lot {0}: wafer count changes from {2} to {1}", after.id,
                       after.wafers.size(), before.wafers.size());
  }
  return {};
}

/// A lot that goes on with another version of its route.
std::string change_of_route(const Book& before, const ChangeRoute& to) {
  const Lot& lot = before.active.at(to.lot);
  Lot moved = lot;
  moved.route = 0;
  moved.step = to.next_step;
  return fmt::format("lot {} is at {} of {}; it will continue with {} of the current version; {}",
                     lot.id, step_text(before, lot), route_text(before, lot),
                     step_text(before, moved), difference_text(before, lot, to.next_step));
}

/// Lots that stay on the version that they began with, or are on the present one again.
void add_versions(const Book& before, const Book& after, std::set<std::string>& told,
                  std::vector<std::string>& lines) {
  std::vector<std::string> kept;
  std::vector<std::string> back;
  std::vector<std::string> unaffected;
  for (const auto& [name, lot] : after.active) {
    if (lot.route != 0 && is_private(after.route_of(lot))) unaffected.push_back(name);
    const auto was = before.active.find(name);
    if (was == before.active.end() || was->second.route == lot.route) continue;
    told.insert(name);
    if (lot.route == 0) back.push_back(name);
    if (was->second.route == 0) kept.push_back(name);
  }
  if (!kept.empty()) {
    lines.push_back(
        fmt::format("{} will stay on the previous route version; to switch a lot, run: cohort lots "
                    "change-route",
                    lots_text(kept)));
  }
  if (!unaffected.empty() && before.model.routes != after.model.routes) {
    lines.push_back(
        fmt::format("route changes do not reach the private route of {}", lots_text(unaffected)));
  }
  if (!back.empty()) {
    lines.push_back(fmt::format("{} {} back on the current route version", lots_text(back),
                                back.size() == 1 ? "is" : "are"));
  }
}

/// Lists the lots that keep their steps, but get new instructions, materials or limits for them.
void add_changed_specs(const Book& before, const Book& after, std::set<std::string>& told,
                       std::vector<std::string>& lines) {
  std::vector<std::string> lots;
  for (const auto& [name, lot] : after.active) {
    const auto was = before.active.find(name);
    if (was == before.active.end() || lot.route != 0 || was->second.route != 0) continue;
    const stations::Route& old_route = before.route_of(was->second);
    const stations::Route& route = after.route_of(lot);
    for (std::uint16_t step = lot.step; step < stations::step_out(route); ++step) {
      if (route.spec_at(step) == old_route.spec_at(step)) continue;
      lots.push_back(name);
      if (lot.order == was->second.order && fate(after, was->second, lot).empty())
        told.insert(name);
      break;
    }
  }
  if (lots.empty()) return;
  lines.push_back(fmt::format("the changed instructions, materials and limits apply at once to {}",
                              lots_text(lots)));
}

void add_lots(const Book& before, const Book& after, const std::set<std::string>& told,
              std::vector<std::string>& lines) {
  std::vector<std::string> taken;
  std::size_t others = 0;
  const std::size_t max_lines = std::max(kLotsNamed, lines.size());
  for (const auto& [name, was] : before.active) {
    const Lot* const is = after.lot(name);
    if (is == nullptr || told.contains(name)) continue;
    if (std::string own = fate(after, was, *is); !own.empty()) {
      lines.push_back(std::move(own));
    } else if (is->order != was.order && is->order != 0) {
      taken.push_back(fmt::format("{} to {}", name, after.orders.at(is->order).station));
    } else {
      ++others;
    }
  }
  if (lines.size() > max_lines) {
    const std::size_t more = lines.size() - max_lines;
    lines.resize(max_lines);
    lines.push_back(fmt::format("other lots affected: {}", more));
  }
  if (!taken.empty())
    lines.push_back(fmt::format("dispatched immediately: {}", fmt::join(taken, ", ")));
  // The command may still delay these lots later; only a forecast can show that.
  if (others > 0) {
    lines.push_back(
        fmt::format("no immediate change for {} other {}", others, others == 1 ? "lot" : "lots"));
  }
  if (lines.empty()) lines.emplace_back("no immediate change");
}

/// Describes what follows a track-out. The lot may have finished.
std::string describe_track_out(const Book& before, const Book& after, const Lot& lot) {
  const Lot& was = *before.lot(lot.id);
  const std::string done =
      fmt::format("lot {} will complete {}", lot.id, step_name(before.route_of(was), was.step));
  if (lot.state == LotState::kHeld) return done + " and be held: " + hold_text(lot);
  if (is_over(lot.state) || after.is_done(lot)) return done + ", its last step";
  return fmt::format("{}; next: {} on {}", done, step_name(after.route_of(lot), lot.step),
                     format_allowed_tools(after, lot));
}

/// Describes an accepted track-in, track-out, abort or undo, and adds its lots to `told`.
void add_tracking(const Book& before, const Book& after, const Command& command,
                  std::set<std::string>& told, std::vector<std::string>& lines) {
  const auto next_step = [&after](const Lot& lot) {
    return step_name(after.route_of(lot), lot.step);
  };
  if (const auto* const track_in = std::get_if<TrackIn>(&command)) {
    std::vector<std::string> names = catalog::split_list(track_in->more_lots);
    names.insert(names.begin(), track_in->lot);
    for (const std::string& name : names) {
      told.insert(name);
      lines.push_back(fmt::format("lot {} will be tracked in at {} for {}", name, track_in->station,
                                  next_step(*after.lot(name))));
    }
  } else if (const auto* const track_out = std::get_if<TrackOut>(&command)) {
    told.insert(track_out->lot);
    lines.push_back(describe_track_out(before, after, *after.lot(track_out->lot)));
  } else if (const auto* const abort = std::get_if<AbortStep>(&command)) {
    told.insert(abort->lot);
    const Lot& lot = *after.lot(abort->lot);
    if (lot.order != 0) {
      const Order& job = after.orders.at(lot.order);
      lines.push_back(fmt::format("{} will be told to abort job {}, and {} will be held",
                                  job.station, job.id, lots_text(job.lots)));
      return;
    }
    lines.push_back(
        lot.question.order == 0
            ? fmt::format("lot {} will wait for {} again", lot.id, next_step(lot))
            : fmt::format("lot {} will be held until {} is resolved", lot.id, next_step(lot)));
  } else if (const auto* const undo = std::get_if<UndoTrackOut>(&command)) {
    told.insert(undo->lot);
    lines.push_back(fmt::format(
        "the record of {} will be void, and lot {} will be held until that step is resolved",
        next_step(*after.lot(undo->lot)), undo->lot));
  }
}

/// Describes the effect of an import or a change of IDs. Returns no value for other commands.
std::optional<std::string> describe_new_ids(const Book& before, const Book& after,
                                            const Command& command) {
  if (const auto* const wip = std::get_if<ImportLots>(&command)) {
    return describe_import(before, after, *wip);
  }
  if (const auto* const label = std::get_if<LabelLot>(&command)) {
    return fmt::format("the history of lot {} will record: {}", label->lot,
                       after.lot(label->lot)->notes.back().text);
  }
  return std::nullopt;
}

}  // namespace

std::string place_of(const Lot& lot) {
  if (is_over(lot.state)) return std::string(to_string(lot.state));
  return fmt::format("{} at S{}", to_string(lot.state), lot.step);
}

bool has_moved_on(const Lot& lot, const std::string& seen) {
  const std::string now = place_of(lot);
  if (now == seen) return false;
  const std::size_t cut = std::min(seen.find(' '), seen.size());
  const auto state = parse<LotState>(std::string_view(seen).substr(0, cut));
  if (!state || phase_of(*state) != phase_of(lot.state)) return true;
  return seen.substr(cut) != now.substr(std::min(now.find(' '), now.size()));
}

Result<std::string> consequence_of(const PlantBook& book, const Command& command, PlantTime at_ms) {
  // The effects of time alone are not consequences of the command.
  std::optional<PlantBook> advanced;
  const Origin origin{.user = {}, .clock = book.book().origin.clock};
  if (const auto due = book.next_tick(); due && *due <= at_ms) {
    advanced.emplace(book).apply(Tick{}, at_ms, origin);
  }
  const PlantBook& before = advanced ? *advanced : book;
  const auto* const to = std::get_if<ChangeModel>(&command);
  if (to != nullptr && stations::check_model(to->model)) {
    const auto safe = check_model_supported(before.book(), to->model);
    if (!safe) return std::unexpected(safe.error());
  }
  PlantBook after = before;
  const Applied applied = after.apply(command, at_ms, origin);
  if (applied.refused) return std::unexpected(*applied.refused);
  if (auto own = describe_new_ids(before.book(), after.book(), command)) return *own;
  std::vector<std::string> lines;
  std::set<std::string> told;
  if (const auto* const moved = std::get_if<ChangeRoute>(&command)) {
    told.insert(moved->lot);
    lines.push_back(change_of_route(before.book(), *moved));
    const std::string now = format_restrictions(before.book(), *before.book().lot(moved->lot));
    const std::string then = format_restrictions(after.book(), *after.book().lot(moved->lot));
    if (now != then)
      lines.push_back(fmt::format("restrictions now: {}; afterwards: {}", now, then));
  }
  if (const auto* const edit = std::get_if<EditRoute>(&command)) told.insert(edit->lot);
  if (const auto* const skip = std::get_if<SkipStep>(&command)) {
    told.insert(skip->lot);
    lines.push_back(fmt::format("lot {} will skip {}; next: {}", skip->lot,
                                next_of(before.book(), *before.book().lot(skip->lot)),
                                next_of(after.book(), *after.book().lot(skip->lot))));
  }
  if (const auto* const comment = std::get_if<CommentLot>(&command)) {
    told.insert(comment->lot);
    lines.push_back(
        fmt::format("the comment will be added to the history of lot {}", comment->lot));
  }
  if (const auto* const dedicate = std::get_if<DedicateLot>(&command)) {
    told.insert(dedicate->lot);
    lines.push_back(fmt::format("lot {} will run step S{} on {}", dedicate->lot, dedicate->step,
                                dedicate->station.empty() ? "any tool" : dedicate->station));
  }
  if (const auto* const waive = std::get_if<WaiveChartCheck>(&command)) {
    told.insert(waive->lot);
    lines.push_back(
        fmt::format("lot {} will no longer wait for {}", waive->lot,
                    describe_awaited_check(before.book(), *before.book().lot(waive->lot))));
  }
  add_tracking(before.book(), after.book(), command, told, lines);
  if (to != nullptr) add_versions(before.book(), after.book(), told, lines);
  if (to != nullptr) add_changed_specs(before.book(), after.book(), told, lines);
  if (!applied.notice.empty()) lines.push_back(applied.notice);
  if (applied.planned > 0) lines.push_back(fmt::format("planned starts: {}", applied.planned));
  if (!applied.released.empty()) {
    lines.push_back(fmt::format("new lots: {}", fmt::join(applied.released, ", ")));
  }
  add_lots(before.book(), after.book(), told, lines);
  if (!applied.edition_warning.empty() && to == nullptr) lines.push_back(applied.edition_warning);
  if (to != nullptr) {
    const std::string lifted =
        describe_lifted(before.book(), to->model, assign_routes(before.book(), to->model));
    if (!lifted.empty()) {
      std::erase(lines, "no immediate change");
      lines.insert(lines.begin(), "restrictions lifted or moved: " + lifted);
    }
  }
  return fmt::format("{}", fmt::join(lines, "; "));
}

}  // namespace cohort::services::dispatch

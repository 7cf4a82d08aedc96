#include <algorithm>
#include <limits>
#include <vector>

#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/state/wafer_groups.h"

namespace cohort::services::dispatch::level4 {
namespace {

using stations::QueueLimit;
using stations::Route;

/// Returns the step's visit, and adds it as the oldest one if the history in the book has none.
Visit& visit_of(WaferPast& past, std::uint16_t step) {
  past.completed.insert(step);
  const auto known = std::ranges::find(past.visits, step, &Visit::step);
  return known != past.visits.end() ? *known
                                    : *past.visits.insert(past.visits.begin(), Visit{step, 0, {}});
}

/// Archived steps count as completed, because nothing in the book says that they were skipped.
void replay_history(const Route& route, const Lot& lot, WaferPast& past) {
  for (std::uint16_t step = 1; lot.earlier.steps > 0 && step <= lot.earlier.last_step; ++step) {
    if (step < lot.step && route.rework_origin(step) == 0) past.completed.insert(step);
  }
  for (const StepRecord& record : lot.history) {
    const bool is_other_version = !lot.rerouted.empty() && record.pass < lot.rerouted.back();
    if (is_other_version || record.is_skipped() || record.step > route.steps.size()) continue;
    record_visit(past, {record.step, record.completed_ms, record.station});
  }
}

/// A limit without a timer has led to a hold already, or has never applied to the lot.
void keep_timers(const std::vector<QueueLimit>& limits, const std::vector<QueueTimer>& timers,
                 const Lot& lot, WaferPast& past) {
  for (const QueueLimit& limit : limits) {
    if (!is_in_zone(limit, lot.step)) continue;
    const auto timer = std::ranges::find_if(timers, [&limit](const QueueTimer& each) {
      return each.from_step == limit.from_step && each.to_step == limit.to_step;
    });
    if (timer != timers.end()) {
      visit_of(past, limit.from_step).completed_ms = timer->until_ms - limit.limit_ms;
    } else {
      record_violation(past,
                       {limit.from_step, limit.to_step, std::numeric_limits<PlantTime>::max()});
    }
  }
}

void keep_wait(const Route& route, const Lot& lot, PlantTime now_ms, WaferPast& past) {
  const bool is_running = lot.flow.wait_until_ms != 0;
  if (!is_running && (lot.history.empty() || lot.history.back().pass != lot.pass)) return;
  for (auto record = lot.history.rbegin(); record != lot.history.rend(); ++record) {
    const bool is_rework_only = record->is_skipped() && route.rework_origin(record->step) != 0;
    const bool is_new = std::ranges::find(past.passed, record->step) == past.passed.end();
    if (is_new && !is_rework_only && record->step <= route.steps.size()) {
      past.passed.push_back(record->step);
    }
    if (!record->is_skipped()) break;
  }
  if (!is_running) {
    // The wait is over, but an edit can still lengthen it.
    past.idle_since_ms =
        std::min(lot.history.back().completed_ms, now_ms - total_wait(route, past));
    return;
  }
  // The step that has the wait may be archived already.
  const bool is_explained = total_wait(route, past) > 0;
  for (const auto& [step, rule] : route.step_rules) {
    if (is_explained || rule.wait_after_ms == 0) continue;
    if (step < lot.step || total_wait(route, past) == 0) past.passed = {step};
  }
  past.idle_since_ms = lot.flow.wait_until_ms - total_wait(route, past);
}

/// A dedication that the rules cannot explain was set or cleared by a person.
void keep_dedications(const Route& route, const Lot& lot, WaferGroup& group) {
  for (const auto& [step, tool] : lot.flow.dedications) {
    const std::uint16_t source = route.rule_at(step).same_tool_as;
    if (source != 0 && (source < lot.step || group.past.completed.contains(source))) {
      Visit& visit = visit_of(group.past, source);
      if (visit.station.empty()) visit.station = tool;
      if (visit.station == tool) continue;
    }
    group.overrides.dedications[step] = tool;
  }
  for (const auto& [step, rule] : route.step_rules) {
    if (rule.same_tool_as == 0 || lot.flow.dedications.contains(step)) continue;
    if (find_visit(group.past, rule.same_tool_as) != nullptr)
      group.overrides.dedications[step] = {};
  }
}

/// Owes what a sample or a rework would have made the lot owe at level 5.
void keep_obligations(const Book& book, const Route& route, Lot& lot) {
  const bool is_sampled = route.rule_at(lot.step).sampling_ppm != stations::kAlwaysPpm;
  if (is_sampled) owe_result(lot, lot.step);
  for (const auto& [step, count] : lot.flow.reworks) {
    if (step >= lot.step || step == route.rework_origin(lot.step)) owe_result(lot, step);
  }
  for (std::uint16_t step = lot.step; step < stations::step_out(route); ++step) {
    const bool is_measuring = book.model.recipe_at(route, step).measures.has_value();
    const bool is_repeated = lot.groups.front().past.completed.contains(step);
    if (is_measuring && is_repeated && route.rework_origin(step) == 0) owe_result(lot, step);
  }
}

}  // namespace

void reconstruct_past(const Book& book, Lot& lot) {
  const Route& route = book.route_of(lot);
  for (const Hold& hold : lot.holds) lot.last_hold = std::max(lot.last_hold, hold.number);
  start_past(lot);
  WaferGroup& group = lot.groups.front();
  group.past.reworks = lot.flow.reworks;
  replay_history(route, lot, group.past);
  keep_timers(route.queue_limits, lot.timers, lot, group.past);
  keep_timers(route.counted_limits, lot.flow.counted_timers, lot, group.past);
  keep_wait(route, lot, book.now_ms, group.past);
  keep_dedications(route, lot, group);
  keep_obligations(book, route, lot);
  update_rules(book, lot);
}

}  // namespace cohort::services::dispatch::level4

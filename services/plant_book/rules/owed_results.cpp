#include "services/plant_book/rules/owed_results.h"

#include <fmt/ranges.h>

#include <set>

#include "services/plant_book/rules/holds.h"
#include "services/plant_book/state/wafer_groups.h"

namespace cohort::services::dispatch {
namespace {

std::set<std::uint16_t> results_left_behind(const Book& book, const Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  const std::uint16_t inspection = route.rework_origin(lot.step);
  const std::uint16_t first_ahead =
      inspection == 0 ? lot.step : route.rule_at(inspection).rework.to_step;
  std::set<std::uint16_t> steps;
  for (const WaferGroup& group : lot.groups) {
    for (const std::uint16_t step : group.past.owed) {
      if (step < first_ahead) steps.insert(step);
    }
  }
  return steps;
}

}  // namespace

void owe_repeated_results(const Book& book, Lot& lot, std::uint16_t first, std::uint16_t end) {
  const stations::Route& route = book.route_of(lot);
  bool has_reached_base_step = false;
  for (std::uint16_t step = first; step < end; ++step) {
    const stations::StepSpec& spec = route.spec_at(step);
    has_reached_base_step = has_reached_base_step || !spec.is_added();
    // The steps of an unplanned rework run again only if the lot is sent to them.
    if (spec.edit == stations::StepEdit::kReworkOnly) {
      if (!has_reached_base_step) owe_result(lot, step);
      continue;
    }
    if (route.rework_origin(step) != 0) continue;
    bool is_owed = stations::is_measuring_step(book.model, route, step);
    if (route.rule_at(step).sampling_ppm != stations::kAlwaysPpm) {
      for (const WaferGroup& group : lot.groups)
        is_owed = is_owed || group.past.completed.contains(step);
    }
    if (is_owed) owe_result(lot, step);
  }
}

void owe_loop_results(const Book& book, Lot& lot, std::uint16_t inspection) {
  owe_repeated_results(book, lot, book.route_of(lot).rule_at(inspection).rework.to_step,
                       inspection);
  owe_result(lot, inspection);
}

void hold_if_result_left_behind(const Book& book, Lot& lot) {
  const std::set<std::uint16_t> steps = results_left_behind(book, lot);
  if (steps.empty()) return;
  add_hold_once(book, lot, {HoldKind::kResultOwed},
                fmt::format("the wafers owe a result at step {}; measure them with cohort lots "
                            "rework, or release this hold to waive the result",
                            fmt::join(steps, ", ")));
}

void waive_results_left_behind(const Book& book, Lot& lot) {
  for (const std::uint16_t step : results_left_behind(book, lot)) settle_result(lot, step);
}

}  // namespace cohort::services::dispatch

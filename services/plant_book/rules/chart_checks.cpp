#include "services/plant_book/rules/chart_checks.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "platform/base/instrument.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/state/book_time.h"

namespace cohort::services::dispatch {
namespace {

bool covers(const ChartScope& scope, const std::string& station, const std::string& recipe) {
  return scope.station == station && scope.recipe == recipe;
}

/// Returns true if the lot's route measures the quantity at other steps, but not at its next one.
/// One inspection recipe often serves many steps, each with measurements of its own.
bool is_measured_elsewhere(const Book& book, const Lot& lot, const std::string& quantity) {
  const auto has_name = [&quantity](const stations::PlannedMeasurement& each) {
    return each.quantity.name == quantity;
  };
  const stations::Route& route = book.route_of(lot);
  const auto lists_it = [&has_name](const auto& entry) {
    return std::ranges::any_of(entry.second.measures, has_name);
  };
  return std::ranges::any_of(route.step_specs, lists_it) &&
         std::ranges::none_of(stations::measurement_plan(book.model, route, lot.step), has_name);
}

void add_passage(BookChart& chart, ChartPassage passage) {
  if (chart.passages.size() == limits::kMaxChartPassages) chart.passages.pop_front();
  chart.passages.push_back(std::move(passage));
}

/// Returns the lot's distinct checks that satisfy `matches`.
std::vector<PendingCheck> find_checks(const Lot& lot, const auto& matches) {
  std::vector<PendingCheck> found;
  for (const WaferGroup& group : lot.groups) {
    for (const PendingCheck& check : group.past.pending_checks) {
      if (matches(check) && std::ranges::count(found, check) == 0) found.push_back(check);
    }
  }
  return found;
}

/// Removes the matching checks from all active lots, and calls `on_removed(lot, check)` for each.
/// Returns true if there were any.
bool remove_checks(Change& change, const auto& matches, const auto& on_removed) {
  change.queues.update(change.book);
  bool has_found = false;
  // The index does not change until the next update().
  for (const std::string& name : change.queues.with_pending_checks()) {
    const auto checks = find_checks(std::as_const(change.book.active).at(name), matches);
    if (checks.empty()) continue;
    has_found = true;
    Lot& lot = change.book.active.at(name);
    for (WaferGroup& group : lot.groups) std::erase_if(group.past.pending_checks, matches);
    for (const PendingCheck& check : checks) on_removed(lot, check);
  }
  return has_found;
}

void place_chart_hold(Change& change, Lot& lot, const PendingCheck& check,
                      const std::string& reason) {
  // After a merge, several of the lot's checks can refer to the same run.
  if (std::ranges::count(lot.holds, reason, &Hold::reason) > 0) return;
  add_hold(change.book, lot, HoldCause{HoldKind::kChart, check.station}, reason);
  if (!is_ordered(lot.state)) apply_pending_holds(change, lot);
}

void record_check_waiver(const Book& book, Lot& lot, const PendingCheck& check,
                         std::string reason) {
  add_note(book, lot, NoteKind::kWaiver,
           {fmt::format("continues without the result of control chart {} for job {}", check.chart,
                        check.order),
            std::move(reason), 0, check.station});
}

}  // namespace

bool is_charted(const Book& book, const std::string& station, const std::string& recipe) {
  return std::ranges::any_of(
      book.charts, [&](const BookChart& chart) { return covers(chart.scope, station, recipe); });
}

void record_charted_run(Book& book, Lot& lot, bool has_run) {
  const StepRecord& record = lot.history.back();
  for (BookChart& chart : book.charts) {
    if (!covers(chart.scope, record.station, book.recorded_recipe(lot))) continue;
    if (is_measured_elsewhere(book, lot, chart.scope.quantity)) continue;
    const PlantTime reached_ms =
        lot.history.size() > 1 ? lot.history[lot.history.size() - 2].completed_ms : lot.released_ms;
    add_passage(chart, {lot.id, record.order, reached_ms});
    if (!chart.scope.holds_lots || COHORT_MUTANT("chart_result_not_owed")) continue;
    for (WaferGroup& group : lot.groups) {
      group.past.pending_checks.push_back(
          {record.order, record.station, book.now_ms, chart.scope.chart, lot.id, has_run});
    }
  }
}

void record_charted_skip(Book& book, const Lot& lot) {
  for (BookChart& chart : book.charts) {
    if (chart.scope.recipe == book.recorded_recipe(lot))
      add_passage(chart, {lot.id, 0, book.now_ms});
  }
}

std::string describe_awaited_check(const Book& book, const Lot& lot) {
  const PendingCheck* const check = awaited_check(lot);
  if (check == nullptr) return {};
  return fmt::format("the result of control chart {} (job {} at {}, ended {})", check->chart,
                     check->order, check->station, format_book_time(book, check->since_ms));
}

Result<void> carry_out(Change& change, const SetCharts& set) {
  std::map<std::string, BookChart> previous;
  for (BookChart& chart : std::exchange(change.book.charts, {})) {
    previous.try_emplace(std::string(chart.scope.chart), std::move(chart));
  }
  std::set<std::string> still_holding;
  for (const ChartScope& scope : set.charts) {
    BookChart& chart = change.book.charts.emplace_back(BookChart{scope});
    const auto known = previous.extract(scope.chart);
    if (!known || !covers(known.mapped().scope, scope.station, scope.recipe)) continue;
    chart.passages = std::move(known.mapped().passages);
    if (scope.holds_lots) still_holding.insert(scope.chart);
  }
  remove_checks(
      change, [&](const PendingCheck& check) { return !still_holding.contains(check.chart); },
      [&](Lot& lot, const PendingCheck& check) {
        if (check.is_waived) return;
        record_check_waiver(change.book, lot, check,
                            "the chart was removed, or no longer holds the lots of this job");
      });
  return {};
}

Result<void> carry_out(Change& change, const ReportChartResults& report) {
  std::map<std::uint64_t, const ChartResult*> results;
  for (const ChartResult& result : report.results) results.emplace(result.order, &result);
  remove_checks(
      change,
      [&](const PendingCheck& check) {
        return check.chart == report.chart && results.contains(check.order);
      },
      [&](Lot& lot, const PendingCheck& check) {
        const ChartResult& result = *results.at(check.order);
        // A waiver accepts a missing result, but not a bad one.
        if (result.hold_reason.empty() || (check.is_waived && !result.is_violation)) return;
        place_chart_hold(change, lot, check, result.hold_reason);
      });
  return {};
}

Result<void> carry_out(Change& change, const HoldForChart& hold) {
  if (auto valid = check_reason(change.book, hold.reason); !valid) return valid;
  // The run reaches the sensor history before the job ends here. A hold now would be followed by a
  // second one, for the result that the wafers are about to owe.
  if (change.book.orders.contains(hold.order)) {
    return refused(cause::kLotBusy, "job {} of lot {} is still open", hold.order, hold.lot);
  }
  const bool was_owed = remove_checks(
      change,
      [&](const PendingCheck& check) {
        return check.chart == hold.chart && check.order == hold.order && check.lot == hold.lot;
      },
      [&](Lot& lot, const PendingCheck& check) {
        place_chart_hold(change, lot, check, hold.reason);
      });
  if (was_owed) return {};
  return carry_out(change,
                   HoldLot{hold.lot, hold.reason, 0, HoldCause{HoldKind::kChart, hold.station}});
}

Result<void> carry_out(Change& change, const WaiveChartCheck& waive) {
  if (auto valid = check_reason(change.book, waive.reason); !valid) return valid;
  const auto found = find_active(change.book, waive.lot);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  const auto awaited = find_checks(lot, [](const PendingCheck& check) { return !check.is_waived; });
  if (awaited.empty()) {
    return refused(cause::kNothingToWaive,
                   "lot {0} is not waiting for a control chart; see cohort lots why {0}", lot.id);
  }
  for (const PendingCheck& check : awaited) {
    record_check_waiver(change.book, lot, check, waive.reason);
  }
  for (WaferGroup& group : lot.groups) {
    std::vector<PendingCheck>& checks = group.past.pending_checks;
    while (checks.size() > limits::kMaxWaivedChecks) checks.erase(checks.begin());
    for (PendingCheck& check : checks) check.is_waived = true;
  }
  return {};
}

}  // namespace cohort::services::dispatch

// Workload's generators for the commands added at level 5.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <vector>

#include "release/scheduling/workload.h"

namespace cohort::test {

using namespace services::dispatch;

std::string Workload::tool_for(const Lot& lot) {
  const auto tools = state().stations.of_family(state().recipe_of(lot).family);
  return state().stations[pick(tools)].name;
}

std::optional<Command> Workload::track_in(const Lot& lot) {
  TrackIn in{.lot = lot.id, .station = tool_for(lot), .steps = std::to_string(lot.step)};
  std::vector<std::string> materials;
  for (const std::string& name : state().route_of(lot).spec_at(lot.step).materials) {
    if (below(10) > 0) materials.push_back(fmt::format("{}=B-{}", name, below(3)));
  }
  in.materials = services::catalog::join_list(materials);
  const Lot& partner = pick(state().active).second;
  if (partner.id != lot.id && partner.step == lot.step) in.more_lots = partner.id;
  in.is_traveler_checked = below(4) > 0;
  if (below(12) == 0) {
    in.at_ms = std::max<PlantTime>(0, now_ - stations::kPlantMinute * below(30));
    in.reason = "from the traveler";
  }
  return in;
}

std::optional<Command> Workload::track_out(const Lot& lot) {
  now_ += stations::kPlantMinute * below(20);
  std::vector<std::string> items;
  const auto plan = stations::measurement_plan(state().model, state().route_of(lot), lot.step);
  for (const stations::PlannedMeasurement& planned : plan) {
    const stations::Measurement& quantity = planned.quantity;
    const double good = planned.target.value_or(quantity.low_limit().value_or(quantity.high));
    const std::size_t wafers = planned.wafers == 0 ? lot.wafers.size() : planned.wafers;
    for (std::size_t i = 0; i < std::min(wafers, lot.wafers.size()); ++i) {
      const bool is_bad = below(12 * wafers) == 0;
      const std::string number = fmt::format("{}", is_bad ? 3 * good : good);
      const std::string value = !quantity.is_pass_fail() ? number : is_bad ? "fail" : "pass";
      const std::vector sites(std::max<std::size_t>(1, planned.sites), value);
      items.push_back(
          fmt::format("{}@{}={}", quantity.name, lot.wafers[i].slot, fmt::join(sites, ",")));
    }
  }
  return TrackOut{.lot = lot.id, .step = lot.step, .values = services::catalog::join_list(items)};
}

std::optional<Command> Workload::operate_tool() {
  if (state().active.empty()) return std::nullopt;
  const Lot& lot = pick(state().active).second;
  if (state().is_done(lot)) return std::nullopt;
  const auto job = state().orders.find(lot.order);
  if (job != state().orders.end()) {
    if (below(15) == 0) return AbortStep{lot.id, lot.step, {}, below(2) == 0, "wrong box"};
    return job->second.track_in.awaits_track_out ? track_out(lot) : std::nullopt;
  }
  if (below(15) == 0) return UndoTrackOut{lot.id, static_cast<std::uint16_t>(lot.step - 1), "typo"};
  return track_in(lot);
}

Command Workload::edit_route(const Lot& lot) {
  const auto kind = static_cast<RouteEditKind>(below(4));
  const int step = kind == RouteEditKind::kRework ? 1 + static_cast<int>(below(lot.step))
                                                  : lot.step + static_cast<int>(below(3));
  EditRoute edit{lot.id, kind, static_cast<std::uint16_t>(step), "experiment"};
  if (below(2) == 0) {
    edit.recipes = pick(state().model.recipes).name;
  } else if (kind == RouteEditKind::kReplace) {
    edit.variant = "short";
    edit.instructions = "Half the time.";
  } else {
    edit.copies = fmt::format("S{}", lot.step);
  }
  edit.lifts_restrictions = below(2) == 0;
  return edit;
}

std::optional<Command> Workload::report_to_charts() {
  if (state().charts.empty() || below(10) == 0) {
    const stations::Recipe& recipe = pick(state().model.recipes);
    const BookStation& tool = state().stations[pick(state().stations.of_family(recipe.family))];
    return SetCharts{{{"chart", tool.name, recipe.name, below(4) > 0}}};
  }
  const BookChart& chart = pick(state().charts);
  if (chart.passages.empty()) return std::nullopt;
  const ChartPassage& last = chart.passages.back();
  if (below(6) == 0) return WaiveChartCheck{last.lot, "urgent"};
  if (below(6) == 0)
    return HoldForChart{"chart", last.order, last.lot, chart.scope.station, "high"};
  ReportChartResults report{"chart", {}};
  for (const ChartPassage& passage : chart.passages) {
    if (passage.order == 0) continue;
    if (report.results.size() == services::dispatch::limits::kMaxChartResults) break;
    const bool is_violation = below(8) == 0;
    report.results.push_back({passage.order, is_violation ? "rule 1" : "", is_violation});
  }
  return report;
}

std::optional<Command> Workload::keep_records() {
  if (state().active.empty()) return std::nullopt;
  const Lot& lot = pick(state().active).second;
  const auto earlier_step = static_cast<std::uint16_t>(1 + below(lot.step));
  switch (below(14)) {
    case 0:
      return CommentLot{lot.id, "edge chip"};
    case 1:
      return LabelLot{lot.id, fmt::format("BOX-{}", below(20)), fmt::format("1=W{}", below(50))};
    case 2:
      if (state().active.size() >= target_wip_) return std::nullopt;
      return ImportLots{{{.lot = fmt::format("old-{}", below(20)),
                          .product = state().product_of(lot).name,
                          .step = earlier_step,
                          .wafer_slots = {1, 2, 4},
                          .idle_ms = stations::kPlantHour * below(12)}}};
    case 3:
    case 4:
      return edit_route(lot);
    case 5:
      return ReworkLot{lot.id, earlier_step, "streaks", true};
    case 6:
      return ChangeRoute{lot.id, lot.step, "new version", true};
    case 7:
      return ChangeModel{std::get<ChangeModel>(edit_model()).model, true};
    case 8:
      if (below(4) == 0) return NoteDataLoss{now_, below(2) == 0};
      return ResumePlant{"", "checked"};
    case 9:
      if (state().manual.unsent_runs.empty()) return std::nullopt;
      return ConfirmRun{state().manual.unsent_runs.front().id,
                        state().manual.unsent_runs.front().is_void};
    default:
      return report_to_charts();
  }
}

}  // namespace cohort::test

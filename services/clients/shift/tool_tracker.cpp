#include "services/clients/shift/tool_tracker.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "services/clients/news/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::shift {

namespace {

using scheduling::StationRow;

bool is_vehicle_row(const wire::Message& row) {
  const std::string kind = row.text("kind");
  return kind == "transporter" || kind == "transfer-controller";
}

/// Vehicles serve every area.
bool covers_station(const Report& report, const wire::Message& row) {
  return report.covers(row.text("area")) || is_vehicle_row(row);
}

void add_pms(const StationRow& row, std::int64_t end_ms, std::int64_t outlook_ms,
             std::vector<Pm>& pms) {
  if (!row.pm_due.empty()) {
    const char* status = row.state == "scheduled-down" ? "in progress" : "due";
    if (row.awaits_sign_off) status = "awaiting sign-off";
    pms.push_back({row.station, row.pm_due, status});
  }
  const scheduling::NextPm& next = row.next_pm;
  if (next.due_ms && *next.due_ms - end_ms <= outlook_ms) {
    pms.push_back({.station = row.station,
                   .plan = next.timed_plan,
                   .status = Pm::kUpcoming,
                   .due_in_ms = std::max<std::int64_t>(0, *next.due_ms - end_ms)});
  }
  if (next.wafers_left && *next.wafers_left <= kOutlookWafers) {
    pms.push_back({.station = row.station,
                   .plan = next.wafer_plan,
                   .status = Pm::kUpcoming,
                   .due_in_wafers = std::max<std::int64_t>(0, *next.wafers_left)});
  }
}

/// `earlier` has the reasons of the disqualifications that were in effect during the interval.
void add_restrictions(const StationRow& row, std::map<std::string, std::string> earlier,
                      std::vector<Restriction>& restrictions) {
  for (const scheduling::Disqualification& each : row.disqualified) {
    restrictions.push_back({row.station, "disqualified", each.recipe, each.reason});
    earlier.erase(each.recipe);
  }
  if (row.disqualified_omitted > 0) {
    restrictions.push_back(
        {row.station, "disqualified", "",
         fmt::format("{} more recipes; see cohort stations show", row.disqualified_omitted)});
    earlier.clear();  // They may be among the omitted ones.
  }
  for (const auto& [recipe, reason] : earlier) {
    restrictions.push_back({row.station, Restriction::kRequalified, recipe, reason});
  }
  if (!row.next_state.empty()) {
    restrictions.push_back(
        {row.station, row.next_state + " after this job", "", row.next_state_reason});
  }
  if (!row.remark.empty()) restrictions.push_back({row.station, "remark", "", row.remark});
}

}  // namespace

ToolTracker::ToolTracker(const recorder::Moment& start) {
  if (start.unknown().lots) return;
  for (const auto& [name, row] : start.stations()) apply_row(row);
}

void ToolTracker::apply(const recorder::Entry& entry) {
  if (entry.subject == news::kLotsSnapshot && entry.body.flag("first")) {
    for (auto& [name, tool] : tools_) tool.is_present = false;
  }
  for (const wire::Message& row : entry.body.list_ref("changed_stations")) apply_row(row);
}

void ToolTracker::apply_row(const wire::Message& row) {
  Tool& tool = tools_[row.text("station")];
  tool.row = row;
  tool.is_present = true;
  for (const wire::Message& each : row.list_ref("disqualified")) {
    tool.disqualified[each.text("recipe")] = each.text("reason");
  }
}

void ToolTracker::finish(std::int64_t end_ms, Report& report) const {
  std::map<std::string, std::int64_t> down_ms;
  for (const Downtime& row : report.downtime) down_ms[row.station] += row.down_ms;
  std::erase_if(report.downtime, [&](const Downtime& row) {
    const auto tool = tools_.find(row.station);
    return tool != tools_.end() && !covers_station(report, tool->second.row);
  });
  if (!report.areas) return;
  std::vector<AreaFigures>& areas = *report.areas;
  std::vector<Pm>& pms = report.pms.emplace();
  std::vector<Restriction>& restrictions = report.restrictions.emplace();
  for (const auto& [name, tool] : tools_) {
    const Result<StationRow> row = wire::from_message<StationRow>(tool.row);
    if (!row) continue;
    if (tool.is_present && covers_station(report, tool.row)) {
      add_pms(*row, end_ms, report.outlook_ms, pms);
      add_restrictions(*row, tool.disqualified, restrictions);
    }
    if (is_vehicle_row(tool.row) || row->kind == "stocker") continue;
    auto area = std::ranges::find(areas, row->area, &AreaFigures::area);
    if (area == areas.end()) area = areas.insert(area, AreaFigures{row->area});
    area->down_ms += down_ms[name];
    if (!tool.is_present) continue;
    ++area->tools;
    if (row->state == "standby" || row->state == "productive") ++area->tools_up;
  }
  std::ranges::sort(areas, {}, &AreaFigures::area);
  std::ranges::sort(pms, {}, [](const Pm& pm) {
    return std::tuple(pm.status == Pm::kUpcoming, pm.due_in_wafers, pm.due_in_ms, pm.station);
  });
  std::ranges::sort(restrictions, {}, [](const Restriction& each) {
    return std::tuple(!each.is_active(), each.station, each.status, each.recipe.empty(),
                      each.recipe);
  });
}

}  // namespace cohort::services::shift

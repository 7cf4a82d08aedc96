#include "services/planning/simulation/report/result_tables.h"

#include <fmt/format.h>

#include <map>

#include "services/planning/simulation/report/figures.h"
#include "services/plant_book/dispatching/lot_starts.h"
#include "services/plant_book/dispatching/route_flow.h"

namespace cohort::services::simulation {
namespace {

constexpr const char* kAllLots = "all lots";

/// Scales a planned rate to the highest start rate.
std::string format_at_capacity(const Capacity& capacity, double planned) {
  return format_amount(
      capacity.max_factor().transform([&](double factor) { return factor * planned; }));
}

std::string format_settled(const WipTrend& trend) {
  if (trend.state == WipTrend::State::kTooShort) return "unknown";
  return trend.is_settled() ? "yes" : "no";
}

ResultTable curve_table(const Study& study) {
  ResultTable table{{"Case", "Lots/week", "Wafers/week", "Load", "Wafer outs/week",
                     "Cycle time (days)", "P95", "X-factor", "WIP", "Settled"}};
  for (const Outcome& point : study.outcomes) {
    const TypeSummary& total = point.summary.total;
    const double max_factor = point.capacity.max_factor().value_or(ResourceLoad::kUnlimited);
    table.rows.push_back(
        {point.scenario.name, format_amount(point.capacity.lots_per_week),
         format_amount(point.capacity.wafers_per_week),
         format_percent(max_factor > 0 ? 1 / max_factor : ResourceLoad::kUnlimited),
         format_amount(total.wafer_outs_per_week.mean), format_amount(total.cycle_time_days),
         format_amount(total.percentile_days(95)), format_amount(total.x_factor.mean),
         format_amount(point.summary.lots_in_fab.mean), format_settled(point.trend)});
  }
  return table;
}

}  // namespace

ResultTable capacity_table(const Capacity& capacity) {
  ResultTable table{{"Tool group or crew", "Count", "Lots/day", "Productive", "Setup",
                     "Unavailable", "Load", "Max wafer starts/week"}};
  for (const ResourceLoad& load : capacity.resources) {
    const std::string setup = (load.avoidable_setup > 0 ? "up to " : "") +
                              format_percent(load.setup + load.avoidable_setup);
    table.rows.push_back({load.name + (load.is_crew ? " (crew)" : ""), std::to_string(load.count),
                          load.is_crew ? "" : format_amount(load.lots_per_day),
                          format_percent(load.productive), load.is_crew ? "" : setup,
                          format_percent(load.unavailable), format_percent(load.load),
                          format_amount(load.max_factor * capacity.wafers_per_week)});
  }
  return table;
}

ResultTable starts_table(const Scenario& scenario, const Capacity& capacity) {
  ResultTable table{{"Lot type", "Lots/week", "Wafers/week", "Max lots/week", "Max wafers/week",
                     "Raw process time (days)"}};
  for (const LotType& type : scenario.fab->lots) {
    const double lots = 7 * starts_per_day(type, scenario.horizon);
    const double wafers = lots * mean_wafers(type);
    table.rows.push_back({type.name, format_amount(lots), format_amount(wafers),
                          format_at_capacity(capacity, lots), format_at_capacity(capacity, wafers),
                          format_amount(raw_process_ms(*scenario.fab, type) / kDay)});
  }
  return table;
}

ResultTable output_table(const Outcome& outcome) {
  ResultTable table{{"Lot type", "Outs (lots/day)", "Outs (wafers/week)", "On time"}};
  const auto add = [&](const std::string& name, const TypeSummary& lots) {
    table.rows.push_back({name, format_amount(lots.finished_a_day),
                          format_amount(lots.wafer_outs_per_week), format_percent(lots.on_time)});
  };
  for (const TypeSummary& type : outcome.summary.lots) add(type.lot_type, type);
  if (table.rows.size() != 1) add(kAllLots, outcome.summary.total);
  return table;
}

ResultTable cycle_time_table(const Outcome& outcome) {
  ResultTable table{{"Cycle time (days)", "Mean"}};
  for (const int percent : kPercentiles) table.headings.push_back(fmt::format("P{}", percent));
  table.headings.insert(table.headings.end(), {"Raw process time", "X-factor"});
  const std::optional<Changes>& changes = outcome.changes;
  if (changes) table.headings.emplace_back("Change in mean");
  const auto add = [&](const std::string& name, const TypeSummary& lots, const Estimate& change) {
    std::vector<std::string> row = {name, format_amount(lots.cycle_time_days)};
    for (const int percent : kPercentiles)
      row.push_back(format_amount(lots.percentile_days(percent)));
    row.push_back(format_amount(lots.raw_process_days));
    row.push_back(format_amount(lots.x_factor.mean));
    if (changes) row.push_back(format_change(change));
    table.rows.push_back(std::move(row));
  };
  const std::vector<TypeSummary>& types = outcome.summary.lots;
  for (std::size_t at = 0; at < types.size(); ++at) {
    add(types[at].lot_type, types[at], changes ? changes->cycle_times[at] : Estimate());
  }
  if (types.size() > 1)
    add(kAllLots, outcome.summary.total, changes ? changes->cycle_time : Estimate());
  return table;
}

std::vector<GroupSummary> groups_by_load(const Outcome& outcome) {
  std::map<std::string_view, const GroupSummary*> by_name;
  for (const GroupSummary& group : outcome.summary.groups) by_name[group.group] = &group;
  std::vector<GroupSummary> groups;
  for (const ResourceLoad& load : outcome.capacity.resources) {
    if (!load.is_crew) groups.push_back(*by_name.at(load.name));
  }
  return groups;
}

ResultTable groups_table(const Outcome& outcome) {
  ResultTable table{
      {"Tool group", "Tools", "Load", "Utilization", "Setup", "Down", "Queue time (h)"}};
  const std::vector<GroupSummary> groups = groups_by_load(outcome);
  for (const ResourceLoad& load : outcome.capacity.resources) {
    if (load.is_crew) continue;
    const GroupSummary& group = groups[table.rows.size()];
    table.rows.push_back({group.group, std::to_string(group.tools), format_percent(load.load),
                          format_percent(group.busy), format_percent(group.set_up),
                          format_percent(group.down), format_amount(group.queue_hours)});
  }
  return table;
}

ResultTable crews_table(const Outcome& outcome) {
  ResultTable table{{"Crew", "People", "Load", "Utilization"}};
  for (const ResourceLoad& load : outcome.capacity.resources) {
    if (!load.is_crew) continue;
    table.rows.push_back({load.name, std::to_string(load.count), format_percent(load.load),
                          format_percent(outcome.summary.crews[load.index].busy)});
  }
  return table;
}

ResultTable study_table(const Study& study) {
  if (study.kind == Study::Kind::kCurve) return curve_table(study);
  ResultTable table{{"Case", "Cycle time (days)", "Change", "Wafer outs/week", "Change", "On time",
                     "Max wafer starts/week", "Settled"}};
  for (const Outcome& outcome : study.outcomes) {
    const TypeSummary& total = outcome.summary.total;
    const std::optional<Changes>& changes = outcome.changes;
    table.rows.push_back({outcome.scenario.name, format_amount(total.cycle_time_days.mean),
                          changes ? format_change(changes->cycle_time) : "",
                          format_amount(total.wafer_outs_per_week.mean),
                          changes ? format_change(changes->wafer_outs) : "",
                          format_percent(total.on_time.mean),
                          format_at_capacity(outcome.capacity, outcome.capacity.wafers_per_week),
                          format_settled(outcome.trend)});
  }
  return table;
}

}  // namespace cohort::services::simulation

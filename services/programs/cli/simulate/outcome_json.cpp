#include "services/programs/cli/simulate/outcome_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "services/planning/simulation/report/conclusions.h"
#include "services/plant_book/dispatching/route_flow.h"
#include "services/programs/cli/simulate/estimates.h"

namespace cohort::cli {
namespace {

using nlohmann::ordered_json;
using services::simulation::Capacity;
using services::simulation::Fab;
using services::simulation::kWhole;
using services::simulation::Outcome;
using services::simulation::ResourceLoad;
using services::simulation::Study;
using services::simulation::Summary;
using services::simulation::TypeSummary;

ordered_json value_or_null(const auto& value) {
  return value ? ordered_json(*value) : ordered_json();
}

/// Scales a planned rate to the highest start rate.
ordered_json at_capacity(const Capacity& capacity, double planned) {
  const std::optional<double> factor = capacity.max_factor();
  return factor ? ordered_json(*factor * planned) : ordered_json();
}

ordered_json resource_json(const ResourceLoad& load) {
  return {{"name", load.name},
          {"kind", load.is_crew ? "crew" : "tools"},
          {"count", load.count},
          {"load", load.load}};
}

void add_start_rates(ordered_json& json, const Capacity& capacity) {
  json["planned_lots_per_week"] = capacity.lots_per_week;
  json["planned_wafers_per_week"] = capacity.wafers_per_week;
  json["max_lots_per_week"] = at_capacity(capacity, capacity.lots_per_week);
  json["max_wafers_per_week"] = at_capacity(capacity, capacity.wafers_per_week);
}

void add_lot_figures(ordered_json& json, const TypeSummary& lots) {
  json["cycle_time_days"] = json_of(lots.cycle_time_days);
  json["finished_a_day"] = json_of(lots.finished_a_day);
  json["on_time"] = json_of(lots.on_time);
  json["wafer_outs_per_week"] = json_of(lots.wafer_outs_per_week);
  json["x_factor"] = json_of(lots.x_factor);
  json["measured_lots"] = json_of(lots.measured_lots);
  json["raw_process_days"] = value_or_null(lots.raw_process_days);
  for (const int percent : services::simulation::kPercentiles) {
    json["p" + std::to_string(percent) + "_days"] = value_or_null(lots.percentile_days(percent));
  }
}

ordered_json lots_json(const Outcome& outcome) {
  ordered_json lots = ordered_json::array();
  for (std::size_t at = 0; at < outcome.summary.lots.size(); ++at) {
    ordered_json& json = lots.emplace_back();
    json["lot_type"] = outcome.summary.lots[at].lot_type;
    add_lot_figures(json, outcome.summary.lots[at]);
    if (outcome.changes) json["cycle_time_change"] = json_of(outcome.changes->cycle_times[at]);
  }
  return lots;
}

ordered_json total_json(const Outcome& outcome) {
  ordered_json json;
  add_lot_figures(json, outcome.summary.total);
  json["starts_per_day"] = json_of(outcome.summary.starts_per_day);
  json["wafer_starts_per_week"] = json_of(outcome.summary.wafer_starts_per_week);
  json["wip_lots"] = json_of(outcome.summary.lots_in_fab);
  json["wip_wafers"] = json_of(outcome.summary.wafers_in_fab);
  if (outcome.changes) {
    json["cycle_time_change"] = json_of(outcome.changes->cycle_time);
    json["wafer_outs_change"] = json_of(outcome.changes->wafer_outs);
    json["wip_change"] = json_of(outcome.changes->wip);
  }
  return json;
}

void add_resources(ordered_json& json, const Summary& summary) {
  json["groups"] = ordered_json::array();
  for (const auto& group : summary.groups) {
    json["groups"].push_back({{"group", group.group},
                              {"tools", group.tools},
                              {"busy", json_of(group.busy)},
                              {"set_up", json_of(group.set_up)},
                              {"down", json_of(group.down)},
                              {"queue_hours", json_of(group.queue_hours)}});
  }
  json["crews"] = ordered_json::array();
  for (const auto& crew : summary.crews) {
    json["crews"].push_back(
        {{"crew", crew.crew}, {"people", crew.people}, {"busy", json_of(crew.busy)}});
  }
}

bool can_scrap(const Fab& fab) {
  const auto step_scraps = [&fab](const auto& step) {
    return step.yield < kWhole || fab.groups[step.group].breakdowns.scraps ||
           step.queue_time.over == services::simulation::QueueTimes::kScrap;
  };
  return std::ranges::any_of(fab.steps, step_scraps) ||
         std::ranges::any_of(fab.lots, [](const auto& type) { return type.yield < kWhole; });
}

void add_outcome(ordered_json& json, const Outcome& outcome, bool scraps) {
  const Fab& fab = *outcome.scenario.fab;
  json["settled"] = outcome.trend.is_settled();
  json["wip_trend"] = to_string(outcome.trend.state);
  json["wip_growth_per_day"] = outcome.trend.lots_per_day;
  json["suggested_warm_up_days"] = value_or_null(outcome.trend.suggested_warm_up);
  json["bottleneck"] = outcome.bottleneck ? resource_json(*outcome.bottleneck) : ordered_json();
  add_start_rates(json, outcome.capacity);
  json["total"] = total_json(outcome);
  json["lots"] = lots_json(outcome);
  add_resources(json, outcome.summary);
  if (has_queue_time_limits(fab)) {
    json["queue_times_over_a_day"] = json_of(outcome.summary.queue_times_over_a_day);
  }
  if (scraps || can_scrap(fab)) json["scrapped_a_day"] = json_of(outcome.summary.scrapped_a_day);
}

}  // namespace

std::string study_json(const Study& study, bool scraps, std::optional<std::int64_t> guarded_cells) {
  const Summary& first = study.outcomes.front().summary;
  ordered_json json = {{"days", first.days}, {"seeds", first.seeds}};
  if (first.warm_up > 0) json["warm_up_days"] = first.warm_up;
  json["warnings"] = run_warnings(study);
  if (guarded_cells) json["guarded_cells"] = *guarded_cells;
  if (study.kind == Study::Kind::kSingle) {
    add_outcome(json, study.outcomes.front(), scraps);
    return json.dump();
  }
  for (const Outcome& outcome : study.outcomes) {
    ordered_json& entry =
        json[study.kind == Study::Kind::kRules ? "rules" : "cases"].emplace_back();
    entry["case"] = outcome.scenario.name;
    entry["rule"] = outcome.scenario.rule.text;
    entry["seeds"] = outcome.summary.seeds;
    add_outcome(entry, outcome, scraps);
  }
  return json.dump();
}

std::string capacity_json(const services::simulation::Scenario& scenario,
                          std::optional<std::int64_t> guarded_cells) {
  const Capacity capacity = scenario.capacity();
  ordered_json json;
  add_start_rates(json, capacity);
  if (guarded_cells) json["guarded_cells"] = *guarded_cells;
  json["bottleneck"] =
      capacity.max_factor() ? resource_json(capacity.resources.front()) : ordered_json();
  json["resources"] = ordered_json::array();
  for (const ResourceLoad& load : capacity.resources) {
    ordered_json& entry = json["resources"].emplace_back(resource_json(load));
    entry["lots_per_day"] = load.lots_per_day;
    entry["productive"] = load.productive;
    entry["setup"] = load.setup;
    entry["avoidable_setup"] = load.avoidable_setup;
    entry["unavailable"] = load.unavailable;
    entry["max_wafers_per_week"] = load.max_factor * capacity.wafers_per_week;
  }
  json["lots"] = ordered_json::array();
  for (const auto& type : scenario.fab->lots) {
    const double lots = 7 * starts_per_day(type, scenario.horizon);
    json["lots"].push_back(
        {{"lot_type", type.name},
         {"planned_lots_per_week", lots},
         {"max_lots_per_week", at_capacity(capacity, lots)},
         {"raw_process_days", raw_process_ms(*scenario.fab, type) / services::simulation::kDay}});
  }
  return json.dump();
}

}  // namespace cohort::cli

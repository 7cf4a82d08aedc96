// The operations of MesGateway that read routes, runs, charts and sensor limits.
#include <fmt/format.h>

#include "sensors/api.h"
#include "sensors/run_client.h"
#include "sensors/runs/run_message.h"
#include "services/catalog/causes.h"
#include "services/clients/charts/api.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/mes/gateway_answers.h"

namespace cohort::services::gateways {
namespace {

using wire::Message;

Message describe_measurement(const stations::PlannedMeasurement& planned) {
  const stations::Measurement& quantity = planned.quantity;
  Message row;
  row.set("name", quantity.name).set("unit", quantity.unit);
  if (!quantity.is_pass_fail()) {
    if (const auto low = quantity.low_limit()) row.set("low", *low);
    if (const auto high = quantity.high_limit()) row.set("high", *high);
  }
  if (planned.target) row.set("target", *planned.target);
  if (planned.wafers == stations::PlannedMeasurement::kAllWafers) {
    row.set("all_wafers", true);
  } else {
    row.set("wafers", std::int64_t{planned.wafers});
  }
  if (planned.sites != stations::PlannedMeasurement::kAnySites) row.set("sites", planned.sites);
  return row;
}

/// Adds what an operator needs in order to run the step.
void add_work_instructions(const stations::PlantModel& model, const stations::Recipe& recipe,
                           const stations::StepSpec& spec, Message& row) {
  wire::FieldWriter io(row);
  io.unless_default("module", spec.module), io.unless_default("instructions", spec.instructions);
  io.unless_default("mask", spec.mask);
  if (!spec.materials.empty()) io.each("materials", "name", spec.materials);
  std::vector<std::string> manual;
  for (const stations::Station& station : model.stations) {
    if (station.is_manual && station.family == recipe.family) manual.push_back(station.name);
  }
  if (!manual.empty()) io.each("manual_stations", "name", manual);
}

Message describe_step(const stations::PlantModel& model, const stations::Route& route,
                      std::uint16_t step) {
  const stations::Recipe& recipe = model.recipe_at(route, step);
  const stations::StepRule& rule = route.rule_at(step);
  Message row;
  row.set("step", step).set("recipe", stations::recorded_recipe(model, route, step));
  row.set("process_ms", recipe.process_ms);
  row.set("family", model.families[recipe.family].name).set("area", model.area_at(route, step));
  if (const std::string_view label = route.operation_at(step); !label.empty())
    row.set("operation", label);
  Message::List quantities;
  for (const auto& planned : stations::measurement_plan(model, route, step)) {
    quantities.push_back(describe_measurement(planned));
  }
  add_work_instructions(model, recipe, route.spec_at(step), row);
  if (!quantities.empty()) row.set("measures", quantities.front()).set("quantities", quantities);
  if (rule.sampling_ppm != stations::kAlwaysPpm) {
    row.set("sampling_percent", 100.0 * rule.sampling_ppm / stations::kAlwaysPpm);
  }
  if (rule.same_tool_as != 0) row.set("same_tool_as", rule.same_tool_as);
  if (rule.wait_after_ms != 0) row.set("wait_after_ms", rule.wait_after_ms);
  if (rule.rework.to_step != 0) row.set("rework_to", rule.rework.to_step);
  if (route.rework_origin(step) != 0) row.set("rework_only", true);
  return row;
}

Message summarize_route(const stations::PlantModel& model, const stations::Route& route,
                        std::int64_t version) {
  Message::List products;
  for (const stations::Product& product : model.products) {
    if (model.route_of(product).name == route.name)
      products.emplace_back().set("name", product.name);
  }
  Message row;
  row.set("route", route.name).set("version", version).set("step_count", route.steps.size());
  return row.set("products", std::move(products));
}

Message describe_route(const stations::PlantModel& model, const stations::Route& route,
                       std::int64_t version) {
  Message::List steps;
  for (std::size_t step = 1; step <= route.steps.size(); ++step) {
    steps.push_back(describe_step(model, route, static_cast<std::uint16_t>(step)));
  }
  Message::List limits;
  for (const auto& [from_step, to_step, limit_ms] : route.queue_limits) {
    limits.emplace_back()
        .set("from_step", from_step)
        .set("to_step", to_step)
        .set("limit_ms", limit_ms);
  }
  return summarize_route(model, route, version)
      .set("steps", std::move(steps))
      .set("queue_limits", std::move(limits));
}

/// Lists each route with its version number, which is zero for the current version.
std::vector<std::pair<const stations::Route*, std::int64_t>> all_routes(
    const scheduling::ModelVersions& versions) {
  std::vector<std::pair<const stations::Route*, std::int64_t>> routes;
  routes.reserve(versions.model.routes.size() + versions.earlier_routes.size());
  for (const stations::Route& route : versions.model.routes) routes.emplace_back(&route, 0);
  for (const auto& earlier : versions.earlier_routes)
    routes.emplace_back(&earlier.route, earlier.version);
  return routes;
}

}  // namespace

task::Task<HttpResponse> MesGateway::list_routes(Call call) {
  const auto versions = co_await in_time(process_, scheduling::ask_model(process_));
  if (!versions) co_return problem(versions.error());
  Message::List rows;
  for (const auto& [route, version] : all_routes(*versions)) {
    rows.push_back(summarize_route(versions->model, *route, version));
  }
  co_return described(call.operation, 200, Message().set("routes", std::move(rows)));
}

task::Task<HttpResponse> MesGateway::get_route(Call call) {
  const auto versions = co_await in_time(process_, scheduling::ask_model(process_));
  if (!versions) co_return problem(versions.error());
  const std::string name = call.said.text("route");
  for (const auto& [route, version] : all_routes(*versions)) {
    if (route->name != name || version != call.said.integer("version")) continue;
    co_return described(call.operation, 200, describe_route(versions->model, *route, version));
  }
  co_return problem(
      404, "not-found",
      fmt::format("route '{}' is unknown in this version; /v1/routes lists all routes", name),
      catalog::cause::kRouteUnknown);
}

task::Task<HttpResponse> MesGateway::list_runs(Call call) {
  const Result<void> supported =
      co_await in_time(process_, sensors::check_runs_supported(process_));
  if (!supported) co_return unanswered(supported.error(), 422);
  sensors::RunsQuery query;
  query.station = call.said.text("station");
  if (call.said.has("recipe")) query.recipe = call.said.text("recipe");
  query.lot = call.said.text("lot");
  query.after.ns = call.said.integer("after_ns");
  query.to.ns = call.said.integer("to_ns", query.to.ns);
  query.limit =
      static_cast<std::size_t>(call.said.integer("limit", scheduling::Page::kDefaultLimit));
  query.newest = !call.said.has("after_ns");
  const sensors::Client history(&process_);
  const auto found = co_await in_time(process_, history.ask(query));
  if (!found) co_return unanswered(found.error(), 422);
  Message::List rows;
  for (const sensors::Run& run : found->runs) rows.push_back(sensors::run_json(run));
  Message reply;
  reply.set("total", found->total).set("runs", std::move(rows));
  if (found->is_total_partial) reply.set("partial_total", true);
  if (found->expired_before.ns > 0) reply.set("expired_before_ns", found->expired_before.ns);
  if (found->loss) reply.set("loss", wire::to_message(*found->loss));
  const auto periods = co_await scheduling::ask_lost_periods(process_);
  Message::List lost;
  for (const auto& period : catalog::select_periods(periods, query.after, query.to))
    lost.push_back(wire::to_message(period));
  if (!lost.empty()) reply.set("lost_periods", std::move(lost));
  co_return described(call.operation, 200, reply);
}

task::Task<HttpResponse> MesGateway::list_charts(Call call) {
  const auto all = co_await in_time(process_, charts::list(process_));
  if (!all) co_return problem(all.error());
  co_return described(call.operation, 200, *all);
}

task::Task<HttpResponse> MesGateway::list_sensor_limits(Call call) {
  const sensors::Client history(&process_);
  const sensors::LimitsQuery query;
  const auto all = co_await in_time(process_, history.ask(query));
  if (!all) co_return problem(all.error());
  co_return described(call.operation, 200, *all);
}

}  // namespace cohort::services::gateways

#include "console/bridge/convert/fab_conversion.h"

#include "console/bridge/convert/plant_reading.h"

namespace cohort::console {

namespace {

QList<StepQuantity> stepQuantitiesFrom(const stations::PlantModel& model,
                                       const stations::Route& route, std::uint16_t step) {
  QList<StepQuantity> quantities;
  if (route.spec_at(step).measures.empty()) return quantities;
  for (const auto& planned : stations::measurement_plan(model, route, step)) {
    const std::optional<double> low = planned.quantity.low_limit();
    const std::optional<double> high = planned.quantity.high_limit();
    quantities.append({textFrom(planned.quantity.name), textFrom(planned.quantity.unit),
                       low.has_value(), high.has_value(), low.value_or(0), high.value_or(0)});
  }
  return quantities;
}

FabRoute routeFrom(const stations::PlantModel& model, const stations::Route& route) {
  FabRoute result{textFrom(route.name), {}};
  result.steps.reserve(qsizetype(route.steps.size()));
  for (const std::size_t place : route.steps) {
    const stations::Recipe& recipe = model.recipes[place];
    const stations::Family& family = model.families[recipe.family];
    RouteStep step;
    const auto number = static_cast<std::uint16_t>(result.steps.size() + 1);
    step.recipe = textFrom(stations::recorded_recipe(model, route, number));
    step.family = textFrom(family.name);
    step.area = textFrom(model.layout.areas[family.area]);
    step.workMs = family.load_ms + recipe.process_ms + family.unload_ms;
    if (recipe.measures) {
      step.measures = textFrom(recipe.measures->name);
      step.unit = textFrom(recipe.measures->unit);
      step.low = recipe.measures->low;
      step.high = recipe.measures->high;
    }
    const stations::StepRule& rule = route.rule_at(number);
    step.skipShare = 1 - double(rule.sampling_ppm) / stations::kAlwaysPpm;
    step.isReworkOnly = route.rework_origin(number) != 0;
    step.waitAfterMs = rule.wait_after_ms;
    step.operation = textFrom(std::string(route.operation_at(number)));
    step.quantities = stepQuantitiesFrom(model, route, number);
    result.steps.append(step);
  }
  return result;
}

}  // namespace

FabInfo fabInfoFrom(const stations::PlantModel& model) {
  FabInfo info;
  info.hasManualTransport = model.has_manual_transport;
  for (const std::string& area : model.layout.areas) info.areas.append(textFrom(area));
  for (const stations::Station& station : model.stations) {
    const stations::Family& family = model.family_of(station);
    info.stations.append({textFrom(station.name), textFrom(family.name),
                          QString::fromLatin1(stations::to_string(family.kind)),
                          textFrom(model.layout.areas[family.area]), station.is_manual});
  }
  for (const stations::Route& route : model.routes) info.routes.append(routeFrom(model, route));
  for (const stations::Product& product : model.products) {
    info.products.append(
        {textFrom(product.name), textFrom(model.route_of(product).name), int(product.weekly_lots)});
  }
  return info;
}

FabInfo fabInfoFrom(const services::scheduling::ModelVersions& versions) {
  FabInfo info = fabInfoFrom(versions.model);
  for (const auto& [version, description, route] : versions.earlier_routes) {
    info.earlierRoutes.append(
        {int(version), textFrom(description), routeFrom(versions.model, route)});
  }
  return info;
}

}  // namespace cohort::console

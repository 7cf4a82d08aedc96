/// Lists the features of a plant that its forecast leaves out.
#include <algorithm>
#include <iterator>

#include "platform/base/feature_table.h"
#include "services/planning/forecast/forecast.h"
#include "services/planning/forecast/simulated_operators.h"
#include "services/plant_book/dispatching/plant_omissions.h"
#include "stations/model/staffing.h"

namespace cohort::services::planning {
namespace {

bool has_batch_dedication(const dispatch::Book& book) {
  const auto is_batch_step = [&book](const stations::Route& route, std::uint16_t step) {
    return book.model.families[book.model.recipe_at(route, step).family].lots_most > 1;
  };
  for (const stations::Route& route : book.model.routes) {
    for (const auto& [step, rule] : route.step_rules) {
      if (rule.same_tool_as != 0 && is_batch_step(route, step)) return true;
    }
  }
  for (const auto& [id, lot] : book.active) {
    for (const auto& [step, tool] : lot.flow.dedications) {
      if (step >= lot.step && is_batch_step(book.route_of(lot), step)) return true;
    }
  }
  return false;
}

void add_staffing_omissions(const stations::PlantModel& model,
                            std::vector<std::string>& omissions) {
  if (!has_calendar(model)) {
    omissions.emplace_back("waiting for operators, including nights and weekends");
  } else if (model.calendar.crews.empty()) {
    omissions.emplace_back("waiting for a free operator");
  }
  const std::vector<const stations::Recipe*> overlong = find_overlong_recipes(model);
  if (overlong.empty()) return;
  omissions.push_back("attendance of recipes that are longer than any shift, such as " +
                      overlong.front()->name);
}

}  // namespace

std::vector<std::string> forecast_omissions(const PlantCut& cut, const ForecastOptions& options) {
  using std::ranges::any_of;
  const dispatch::Book& book = cut.book.book();
  const stations::PlantModel& model = book.model;
  std::vector<std::string> omissions;
  const auto add = [&omissions](const char* feature, bool is_used) {
    if (is_used) omissions.emplace_back(feature);
  };
  if (needs_operators(model)) add_staffing_omissions(model, omissions);
  const bool has_zones =
      any_of(model.routes, [](const auto& route) { return !route.queue_limits.empty(); });
  add("queue-time limits at hand-loaded tools", has_zones && needs_operators(model));
  add("the time to carry lots", model.has_manual_transport);
  if (!is_large_forecast(cut, options)) return omissions;
  std::ranges::move(simulation::engine_omissions(model), std::back_inserter(omissions));
  add("load ports", !book.families_with_ports.empty());
  add("reticles", !model.reticles.empty());
  add("dedication of batch tools", has_batch_dedication(book));
  add("holds after queue-time violations", has_zones);
  add("waiting for blocked queue-time zones",
      has_zones && book.rules().has(feature::kBlockedZones));
  return omissions;
}

}  // namespace cohort::services::planning

#include "services/programs/cli/plant_file/first_commands.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/shell_quote.h"
#include "services/programs/cli/printer.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {
namespace {

std::string format_value_options(const stations::PlannedMeasurement& plan, int lot_wafers) {
  const std::string& name = plan.quantity.name;
  if (plan.quantity.is_pass_fail()) return " --value " + shell_quote(name + "=pass");
  std::string values = "N";
  for (int site = 1; site < plan.sites; ++site) values += ",N";
  const bool is_for_all = plan.wafers == stations::PlannedMeasurement::kAllWafers;
  std::string text;
  for (int slot = 1; slot <= (is_for_all ? lot_wafers : plan.wafers); ++slot) {
    text += " --value " + shell_quote(fmt::format("{}@{}={}", name, slot, values));
  }
  return text;
}

}  // namespace

std::vector<std::string> list_first_commands(const stations::PlantModel& model) {
  if (!model.has_manual_transport || model.products.empty()) return {};
  const stations::Product& product = model.products.front();
  const stations::Route& route = model.route_of(product);
  const stations::Recipe& recipe = model.recipe_at(route, 1);
  const auto tool = std::ranges::find_if(model.stations, [&recipe](const stations::Station& each) {
    return each.is_manual && each.family == recipe.family &&
           (recipe.qualified_tools.empty() ||
            std::ranges::count(recipe.qualified_tools, each.name) > 0);
  });
  if (tool == model.stations.end()) return {};
  const std::string label(route.operation_at(1));
  const std::string step = label.empty() ? "--step 1" : "--op " + label;
  const stations::StepSpec& spec = route.spec_at(1);
  std::string track_in =
      fmt::format("cohort lots track-in LOT-1 --station {} {}", tool->name, step);
  for (const std::string& material : spec.materials) {
    track_in += " --material " + shell_quote(material + "=BATCH-ID");
  }
  constexpr int kWafers = 4;
  std::string track_out = "cohort lots track-out LOT-1 " + step;
  int wafers = kWafers;
  for (const stations::PlannedMeasurement& plan : spec.measures) {
    if (plan.wafers != stations::PlannedMeasurement::kAllWafers)
      wafers = std::max<int>(wafers, plan.wafers);
  }
  for (const stations::PlannedMeasurement& plan : spec.measures) {
    track_out += format_value_options(plan, wafers);
  }
  return {fmt::format("cohort lots start {} --lot LOT-1 --wafers {}", product.name, wafers),
          harmless(track_in), harmless(track_out)};
}

}  // namespace cohort::cli

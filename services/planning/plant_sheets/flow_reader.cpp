#include "services/planning/plant_sheets/flow_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "services/planning/plant_sheets/calendar_sheet.h"
#include "services/planning/plant_sheets/measurement_reader.h"
#include "services/planning/plant_sheets/recipes.h"
#include "services/planning/plant_sheets/route_reader.h"
#include "services/planning/plant_sheets/sheet_finder.h"
#include "stations/model/limits.h"
#include "stations/model/plant_model.h"
#include "stations/model/step_matching.h"

namespace cohort::services::sheets {
namespace {

std::optional<int> read_weekly_lots(const FlowSheet& sheet, const table::Row& row) {
  const auto lots = sheet.quantity(row, Column::kWeeklyLots);
  if (!lots) return std::nullopt;
  if (lots->value < 0 || lots->value > stations::limits::kWeeklyLots) {
    sheet.error(row, Column::kWeeklyLots,
                fmt::format("WeeklyLots must be from 0 to {}", stations::limits::kWeeklyLots));
    return std::nullopt;
  }
  const double whole = std::ceil(lots->value);
  if (whole != lots->value)
    sheet.log().note_row(sheet.name(), row.line, "WeeklyLots is rounded up");
  return static_cast<int>(whole);
}

void read_product_sheet(const FlowSheet& sheet, Flow& flow) {
  NameTable names("product", NameStyle::kLabel);
  table::Row above;
  for (table::Row row : sheet.rows()) {
    sheet.fill_down(row, above);
    above = row;
    const std::string_view text = sheet.text(row, Column::kProduct);
    if (text.empty()) {
      sheet.log().warn_row(sheet.name(), row.line, "not used, because there is no product");
      continue;
    }
    const std::string name = names.add(text, sheet.location(row, Column::kProduct), sheet.log());
    const std::string_view given = sheet.text(row, Column::kRoute);
    const std::string wanted = given.empty() ? name : to_valid_name(given, NameStyle::kLabel);
    const auto route = std::ranges::find_if(flow.routes, [&](const FlowRoute& each) {
      return table::lowercase(each.name) == table::lowercase(wanted);
    });
    if (route == flow.routes.end()) {
      sheet.error(row, Column::kRoute,
                  fmt::format("route '{}' is unknown; correct it, or add --default "
                              "products.Route=NAME or routes.Route=NAME",
                              table::excerpt(wanted)));
    } else if (std::ranges::count(flow.products, name, &FlowProduct::name) > 0) {
      sheet.error(row, Column::kProduct, fmt::format("product {} is listed twice", name));
    } else if (flow.products.size() == stations::limits::kProducts) {
      return sheet.error(row, Column::kProduct,
                         fmt::format("a plant has at most {} products", flow.products.size()));
    } else {
      flow.products.push_back(
          {name, route->name, read_weekly_lots(sheet, row), read_lot_size(sheet, row)});
    }
  }
}

void add_default_products(Flow& flow, ConversionLog& log) {
  for (const FlowRoute& route : flow.routes) {
    if (std::ranges::count(flow.products, route.name, &FlowProduct::route) > 0 ||
        std::ranges::count(flow.products, route.name, &FlowProduct::name) > 0) {
      continue;
    }
    flow.products.push_back({route.name, route.name});
    log.note(fmt::format("route {0} has no product in the sheets, so it gets the product {0}",
                         route.name));
  }
}

void report_tool_defaults(const Flow& flow, bool has_tool_sheet, ConversionLog& log) {
  std::vector<std::string> names;
  std::vector<std::string> unused;
  ToolSet used;
  for (const FlowRecipe& recipe : flow.recipes)
    used.insert(recipe.tools.begin(), recipe.tools.end());
  for (const FlowTool& tool : flow.tools) {
    names.push_back(tool.name);
    if (!used.contains(tool.name)) unused.push_back(tool.name);
  }
  if (!has_tool_sheet) {
    log.note("there is no tool sheet, so the tools are taken from the routes: " +
             format_some(names, 100));
  }
  if (!unused.empty()) log.note("tools that no route uses: " + format_some(unused));
  if (std::ranges::none_of(flow.tools,
                           [](const FlowTool& tool) { return tool.max_lots.has_value(); })) {
    log.note(
        "new tools take one lot at a time; for batches, add a tool sheet with the column 'Max "
        "lots', or set max_lots in the plant file");
  }
}

/// A step can have limits and still process the wafer, as an oxidation with a thickness does. So
/// its first words or its tool's name must say that it measures.
bool only_measures(const FlowStep& step, const std::string& tool) {
  if (!step.spec.materials.empty() || !step.spec.mask.empty()) return false;
  const std::string& text = step.spec.instructions;
  const std::vector<std::string> words = words_of(text.substr(0, text.find_first_of("\n.:")));
  const std::string name = compact(tool);
  const auto is_in_name = [&name](std::string_view part) { return name.contains(part); };
  if (std::ranges::any_of(
          std::array{"ellips", "profilom", "microscope", "reflectom", "probe", "metrology"},
          is_in_name)) {
    return true;
  }
  if (words.empty() || std::ranges::count(words, "then") + std::ranges::count(words, "and") > 0)
    return false;
  return table::is_one_of(words.front(), {"measure", "inspect", "probe"}) ||
         table::is_one_of(words.back(),
                          {"measurement", "measurements", "inspection", "metrology"}) ||
         (table::is_one_of(words.front(), {"check", "map"}) && !step.spec.measures.empty());
}

void add_step_times(Flow& flow) {
  for (FlowRoute& route : flow.routes) {
    for (FlowStep& step : route.steps) {
      std::string& text = step.spec.instructions;
      if (step.time_text.empty()) continue;
      text +=
          fmt::format("{}{}{}", text.empty() ? "" : "\n", stations::kStepTimeLabel, step.time_text);
    }
  }
}

void mark_metrology_tools(Flow& flow) {
  std::map<std::string, bool> measures;
  for (const FlowRoute& route : flow.routes) {
    for (const FlowStep& step : route.steps) {
      for (const std::string& tool : step.tools) {
        bool& all = measures.try_emplace(tool, true).first->second;
        all = all && only_measures(step, tool);
      }
    }
  }
  for (FlowTool& tool : flow.tools)
    tool.only_measures = measures[tool.name] && tool.max_lots.value_or(1) == 1;
}

std::set<std::string> list_names(const stations::PlantModel& model) {
  std::set<std::string> names;
  const auto add = [&names](const auto& objects) {
    for (const auto& object : objects) names.insert(object.name);
  };
  add(model.stations), add(model.families), add(model.recipes), add(model.routes),
      add(model.products);
  for (const stations::Route& route : model.routes) {
    names.insert(route.operations.begin(), route.operations.end());
  }
  return names;
}

}  // namespace

std::optional<Flow> read_flow(const SheetFiles& files, const SheetOptions& options,
                              ConversionLog& log) {
  Settings settings(options, log);
  const stations::PlantModel* const before = options.previous_model;
  settings.is_release4_plant = before != nullptr && before->edition == kNoEdition;
  if (settings.is_release4_plant) settings.release4_names = list_names(*before);
  if (log.has_errors()) return std::nullopt;
  const std::vector<FlowSheet> sheets = find_flow_sheets(files, settings, log);
  if (log.has_errors()) return std::nullopt;
  ToolList tools;
  for (const FlowSheet& sheet : sheets) {
    if (sheet.kind() == SheetKind::kTools) tools.read(sheet);
  }
  Flow flow;
  flow.routes = read_routes(sheets, tools);
  flow.tools = tools.tools();
  // Errors in the routes would cause misleading ones in the sheets that refer to them.
  const bool has_routes = !log.has_errors();
  for (const FlowSheet& sheet : sheets) {
    if (!has_routes) break;
    if (sheet.kind() == SheetKind::kMeasurements) read_measurement_sheet(sheet, flow.routes);
    if (sheet.kind() == SheetKind::kProducts) read_product_sheet(sheet, flow);
  }
  flow.calendar = read_calendar(sheets);
  log.flush_rows();
  if (log.has_errors()) return std::nullopt;
  flow.recipes = assign_recipes(flow.routes, log);
  // An edition keeps steps with different instructions out of one batch.
  for (FlowRecipe& recipe : flow.recipes) recipe.mixes_products |= !settings.is_release4_plant;
  if (log.has_errors()) return std::nullopt;
  mark_metrology_tools(flow);
  if (settings.is_release4_plant) {
    log.note(
        "with plant.edition, the instructions would include each row's time and other settings");
  } else {
    add_step_times(flow);
  }
  add_default_products(flow, log);
  report_tool_defaults(flow, std::ranges::count(sheets, SheetKind::kTools, &FlowSheet::kind) > 0,
                       log);
  return flow;
}

}  // namespace cohort::services::sheets

#include "services/planning/plant_sheets/measurement_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "services/planning/plant_sheets/limit_reader.h"
#include "services/planning/plant_sheets/names.h"
#include "services/planning/plant_sheets/spec_text.h"
#include "services/planning/plant_sheets/spec_words.h"
#include "stations/model/check.h"
#include "stations/model/limits.h"

namespace cohort::services::sheets {
namespace {

using stations::Measurement;
using stations::PlannedMeasurement;

bool has_limit_cell(const FlowSheet& sheet, const table::Row& row,
                    std::initializer_list<Column> columns) {
  return std::ranges::any_of(columns, [&](Column column) {
    return !sheet.cell(row, column).empty() && !is_verdict(sheet.cell(row, column));
  });
}

/// Replaces the characters that separate the parts of NAME@SLOT=VALUE,VALUE.
std::string read_parameter_name(const FlowSheet& sheet, const table::Row& row,
                                std::string_view text) {
  std::string name;
  const std::string line = single_line(text);
  for (const std::string& part : split_cell(line, {"@", "=", ","})) {
    name += (name.empty() ? "" : " ") + part;
  }
  if (name != line) {
    sheet.log().note(fmt::format("{}: parameter '{}' is not a valid name, and becomes '{}'",
                                 sheet.location(row, Column::kParameter), table::excerpt(line),
                                 table::excerpt(name)));
  }
  return name;
}

/// Finds the number before one of `nouns`.
std::optional<int> find_count(std::string_view text, std::initializer_list<std::string_view> nouns,
                              int max) {
  const std::vector<std::string> words = words_of(text);
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (!table::is_one_of(words[i + 1], nouns)) continue;
    const auto number = table::parse_integer(words[i], table::DecimalMark::kPoint);
    if (number && number->value >= 1 && number->value <= max)
      return static_cast<int>(number->value);
  }
  return std::nullopt;
}

/// Finds the count in a sampling plan such as "2 wafers x 5 sites", in either of the two columns.
std::optional<int> find_sample_count(const FlowSheet& sheet, const table::Row& row,
                                     std::initializer_list<std::string_view> nouns, int max) {
  const auto count = find_count(sheet.text(row, Column::kWafers), nouns, max);
  return count ? count : find_count(sheet.text(row, Column::kSites), nouns, max);
}

void read_sample(const FlowSheet& sheet, const table::Row& row, std::string_view instructions,
                 PlannedMeasurement& planned) {
  namespace limits = stations::limits;
  auto wafers =
      find_sample_count(sheet, row, {"wafer", "wafers", "wfr", "wfrs"}, limits::kMaxSampledWafers);
  auto sites = find_sample_count(sheet, row, {"site", "sites", "point", "points", "pt", "pts"},
                                 limits::kMaxTypedSites);
  const bool is_in_words = wafers || sites;
  const auto is_count = [&](Column column) {
    return !is_in_words || std::ranges::all_of(sheet.text(row, column), table::is_digit);
  };
  const std::vector<std::string> words = words_of(sheet.text(row, Column::kWafers));
  if (!wafers && !words.empty() &&
      (table::is_one_of(words.front(), {"all", "each", "every"}) ||
       sheet.text(row, Column::kWafers) == "100%")) {
    wafers = PlannedMeasurement::kAllWafers;
  }
  if (!wafers && is_count(Column::kWafers)) {
    wafers = sheet.count(row, Column::kWafers, 1, limits::kMaxSampledWafers);
  }
  if (!sites && is_count(Column::kSites)) {
    sites = sheet.count(row, Column::kSites, 1, limits::kMaxTypedSites);
  }
  if (!sites && planned.quantity.unit != stations::kPassFailUnit) {
    sites = find_count(instructions, {"sites"}, limits::kMaxTypedSites);
    if (sites) sheet.log().note_row(sheet.name(), row.line, "Sites is taken from the instructions");
  }
  planned.wafers = static_cast<std::uint8_t>(wafers.value_or(1));
  planned.sites = static_cast<std::uint16_t>(sites.value_or(1));
  for (const Column column : {Column::kWafers, Column::kSites}) {
    if (column == Column::kWafers ? wafers.has_value() : sites.has_value()) continue;
    sheet.log().note_row(sheet.name(), row.line,
                         fmt::format("{} is 1 by default; change it with --default {}=N",
                                     name_of(column), sheet.option_name(column)));
  }
}

/// Adds a cell to the instructions.
void show_cell(std::string_view label, std::string_view cell, FlowStep& step) {
  std::string& instructions = step.spec.instructions;
  const std::string line = fmt::format("{}: {}", label, single_line(cell));
  instructions += (instructions.empty() ? "" : "\n") + line;
}

/// Adds one measurement. `part` comes from the cell in `column`, and is empty if there is none.
void add_quantity(const FlowSheet& sheet, const table::Row& row, std::string_view name,
                  Column column, const SpecPart& part, FlowStep& step) {
  using enum Column;
  PlannedMeasurement planned;
  Measurement& quantity = planned.quantity;
  quantity.unit = sheet.text(row, kUnit);
  // Beside a unit of its own, "Thickness (center)" has a qualifier in its brackets.
  table::Heading heading = table::split_heading(name);
  const bool has_own_unit =
      std::ranges::any_of(std::array{part.target, part.low, part.high, part.tolerance, part.minus},
                          [&](const auto& number) {
                            return number && !number->unit.empty() && number->unit != "%" &&
                                   !number->unit.contains(heading.unit);
                          });
  // The brackets in a step's title, as in "Etch (2 um)", rarely hold a unit.
  const bool is_remark = name == single_line(sheet.cell(row, kTitle)) &&
                         !sheet.settings().is_release4_plant &&
                         (!is_physical_unit(heading.unit) || has_setting(heading.unit));
  if (is_remark || (quantity.unit.empty() ? has_own_unit : quantity.unit != heading.unit)) {
    heading = {std::string(name), {}};
  }
  if (quantity.unit.empty()) quantity.unit = heading.unit;
  quantity.name = read_parameter_name(sheet, row, heading.name);
  const bool has_limits = part.has_numbers() ||
                          has_limit_cell(sheet, row, {kLsl, kUsl, kTolerance}) ||
                          (column != kTarget && has_limit_cell(sheet, row, {kTarget}));
  if (!has_limits && part.name.empty() && (looks_like_limits(name) || mentions_limit(name))) {
    sheet.log().warn(describe_unchecked_limit(sheet.location(row, kParameter), name));
  }
  const bool is_visual =
      !asks_only_for_value(part.name) && (!part.name.empty() || compact(name).contains("visual"));
  const std::string_view cell = sheet.text(row, column);
  const bool is_check = is_verdict(quantity.unit) || is_verdict(sheet.cell(row, kSpec)) ||
                        is_verdict(sheet.cell(row, kTarget)) || (is_visual && !has_limits);
  if (is_check && has_limits)
    sheet.error(row, kUnit, "a pass/fail check cannot have numeric limits");
  if (is_check || !read_limits(sheet, row, column, part, planned)) {
    if (!is_check && !step.spec.instructions.ends_with(single_line(cell)))
      show_cell("Spec", cell, step);
    if (!heading.unit.empty() && !is_verdict(heading.unit) && name != cell &&
        !sheet.settings().is_release4_plant) {
      show_cell("Measure", name, step);
    }
    planned = {
        {quantity.name, std::string(stations::kPassFailUnit), stations::kPass, stations::kPass}};
    sheet.log().note_row(sheet.name(), row.line, "the result is pass or fail");
  }
  sheet.log().add_limit(
      fmt::format("{}: {}{}: {}{}", sheet.location(row, cell.empty() ? kParameter : column),
                  step.op.empty() ? "" : fmt::format("op {}, ", step.op), quantity.name,
                  describe_limits(planned),
                  column == kSpec ? fmt::format(" (from '{}')", table::excerpt(cell)) : ""));
  read_sample(sheet, row, step.spec.instructions, planned);
  step.spec.measures.push_back(std::move(planned));
  if (!check_step_spec(sheet, row, step.spec)) step.spec.measures.pop_back();
}

/// Names a measurement that the Parameter column does not name.
std::string derive_parameter_name(const FlowSheet& sheet, const table::Row& row,
                                  const SpecPart& part, const FlowStep& step) {
  const auto fits = [&step](const std::string& name) {
    return !name.empty() && name.size() <= stations::limits::kNameBytes && !is_verdict(name) &&
           std::ranges::none_of(step.spec.measures, [&name](const PlannedMeasurement& other) {
             return other.quantity.name == name;
           });
  };
  if (fits(part.name) && !asks_only_for_value(part.name)) return part.name;
  sheet.log().note_row(sheet.name(), row.line,
                       "the measurement has no name, so it gets its step's title or a number");
  const std::string title = single_line(sheet.cell(row, Column::kTitle));
  return fits(title) ? title : fmt::format("Result {}", step.spec.measures.size() + 1);
}

/// Makes one quantity of "> 90 and < 110", or of "100 nm; max 110 nm".
void join_bounds(std::vector<SpecPart>& parts) {
  for (std::size_t i = 1; i < parts.size(); ++i) {
    SpecPart& first = parts[i - 1];
    const SpecPart& next = parts[i];
    if ((!next.name.empty() && next.name != first.name) ||
        next.low.has_value() == next.high.has_value() || !first.has_numbers() || first.tolerance ||
        first.plus || (next.low ? first.low : first.high)) {
      continue;
    }
    (next.low ? first.low : first.high) = next.low ? next.low : next.high;
    first.condition += next.condition;
    parts.erase(parts.begin() + static_cast<std::ptrdiff_t>(i--));
  }
}

std::vector<std::string> route_names(const std::vector<FlowRoute>& routes) {
  std::vector<std::string> names;
  names.reserve(routes.size());
  for (const FlowRoute& route : routes) names.push_back(route.name);
  return names;
}

void add_to_routes(const FlowSheet& sheet, const table::Row& row, std::string_view route_text,
                   std::string_view module, std::string_view op, std::vector<FlowRoute>& routes) {
  const std::string wanted = table::lowercase(to_valid_name(route_text, NameStyle::kLabel));
  std::vector<std::string> searched;
  std::vector<std::string> found;
  for (FlowRoute& route : routes) {
    if (!route_text.empty() && table::lowercase(route.name) != wanted) continue;
    searched.push_back(route.name);
    FlowStep* const step = route.find_step(op, module);
    if (step == nullptr) continue;
    add_measurement(sheet, row, *step);
    found.push_back(route.name);
  }
  if (searched.empty()) {
    sheet.error(row, Column::kRoute,
                fmt::format("route '{}' is unknown; the routes are {}. To name a route that has no "
                            "Route column, add --default routes.Route=NAME",
                            table::excerpt(route_text), format_some(route_names(routes))));
  } else if (found.empty() && std::ranges::any_of(routes, &FlowRoute::restarts_labels)) {
    sheet.error(
        row, Column::kOp,
        fmt::format("operation '{0}' is not in route {1}; where the numbers restart in each "
                    "module, add a column Module or write MODULE.{0}",
                    table::excerpt(op), format_some(searched)));
  } else if (found.empty()) {
    sheet.error(row, Column::kOp,
                fmt::format("operation '{}' is not in route {}; correct it, or name the column of "
                            "labels with --column routes.Op=HEADING or measurements.Op=HEADING",
                            table::excerpt(op), format_some(searched)));
  } else if (found.size() > 1) {
    sheet.log().warn_row(sheet.name(), row.line,
                         "no route is given, so the measurement applies to " + format_some(found));
  }
}

}  // namespace

bool has_measurement(const FlowSheet& sheet, const table::Row& row) {
  using enum Column;
  return std::ranges::any_of(std::array{kParameter, kLsl, kTarget, kUsl, kTolerance, kSpec},
                             [&](Column column) { return !sheet.cell(row, column).empty(); });
}

void add_measurement(const FlowSheet& sheet, const table::Row& row, FlowStep& step) {
  if (!has_measurement(sheet, row)) {
    if (sheet.kind() == SheetKind::kRoutes) return;
    return sheet.error(row, Column::kParameter, "the measurement has no name; enter one");
  }
  const Column column = sheet.text(row, Column::kSpec).empty() ? Column::kTarget : Column::kSpec;
  const std::string_view cell = sheet.text(row, column);
  const std::string_view parameter = sheet.text(row, Column::kParameter);
  std::vector<std::string> names = split_cell(parameter, {";", "\n", ",", " / ", " and ", " & "});
  auto read = read_spec_cell(sheet, row, column);
  if (!read) return;
  std::vector<SpecPart>& parts = *read;
  if (names.size() != parts.size()) join_bounds(parts);
  // The operator needs whatever the cells say besides the measurements' names and limits.
  const bool shows_names = !sheet.settings().is_release4_plant && !parameter.empty();
  if (shows_names && parts.size() > 1 && names.size() != parts.size() &&
      !parts.front().name.empty()) {
    show_cell("Measure", parameter, step);
  }
  if (std::ranges::any_of(parts, [&](const SpecPart& part) {
        const bool has_other_name = shows_names && !compact(parameter).contains(compact(part.name));
        return !part.condition.empty() ||
               ((has_other_name || !part.has_numbers()) && !is_verdict(part.name));
      })) {
    show_cell("Spec", cell, step);
  }
  if (parts.empty()) parts.emplace_back();
  if (parts.size() == 1 && !parameter.empty()) names = {std::string(parameter)};
  if (parts.size() > 1) {
    sheet.log().note_row(sheet.name(), row.line, "the cell of limits gives several measurements");
  }
  const bool is_named = names.size() == parts.size();
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const bool takes_parameter = i == 0 && !parameter.empty() && parts[i].name.empty();
    std::string name(parameter);
    if (is_named) name = names[i];
    if (!is_named && !takes_parameter) name = derive_parameter_name(sheet, row, parts[i], step);
    add_quantity(sheet, row, name, column, parts[i], step);
  }
}

bool check_step_spec(const FlowSheet& sheet, const table::Row& row,
                     const stations::StepSpec& spec) {
  const std::vector<stations::StepSpecFault> faults = stations::faults_of(spec);
  for (const stations::StepSpecFault& fault : faults) {
    Column column = Column::kParameter;
    if (fault.key == "module") column = Column::kModule;
    if (fault.key == "mask") column = Column::kMask;
    if (fault.key == "instructions") column = Column::kInstructions;
    if (fault.key == "materials") column = Column::kMaterial;
    sheet.error(row, column,
                fmt::format("{}: {}; allowed: {}", fault.key, fault.what, fault.allowed));
  }
  return faults.empty();
}

void read_measurement_sheet(const FlowSheet& sheet, std::vector<FlowRoute>& routes) {
  std::string route;
  std::string module;
  std::string op;
  table::Row above;
  for (table::Row row : sheet.rows()) {
    if (row.filled_cells() == 1 && sheet.cell(row, Column::kRoute).empty() &&
        !has_measurement(sheet, row)) {
      sheet.log().warn_row(sheet.name(), row.line, "not used, because there is no measurement");
      continue;
    }
    sheet.fill_down(row, above);
    if (!sheet.text(row, Column::kRoute).empty()) {
      route = sheet.text(row, Column::kRoute);
      if (row.filled_cells() == 1) continue;
    } else if (!route.empty()) {
      sheet.log().note_row(sheet.name(), row.line, "Route is repeated from above");
    }
    if (!sheet.text(row, Column::kOp).empty()) {
      op = sheet.text(row, Column::kOp);
    } else if (op.empty()) {
      sheet.error(row, Column::kOp, "the first measurement has no operation");
      continue;
    } else {
      sheet.log().note_row(sheet.name(), row.line, "Op is repeated from above");
    }
    if (!sheet.text(row, Column::kModule).empty())
      module = single_line(sheet.text(row, Column::kModule));
    add_to_routes(sheet, row, route, module, op, routes);
    above = std::move(row);
  }
}

}  // namespace cohort::services::sheets

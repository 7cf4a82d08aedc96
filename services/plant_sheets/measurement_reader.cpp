#include "services/plant_sheets/measurement_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "services/plant_sheets/names.h"
#include "stations/model/check.h"
#include "stations/model/limits.h"

namespace cohort::services::sheets {
namespace {

using stations::Measurement;
using stations::PlannedMeasurement;

bool is_verdict(std::string_view text) {
  return table::is_one_of(
      compact(text), {"passfail", "pf", "oknok", "okng", "gonogo", "yesno", "yn", "pass", "ok"});
}

/// Makes the spellings of a unit such as "um" comparable.
std::string unit_key(std::string_view unit) {
  std::string key(unit);
  if (key.starts_with("\u00b5") || key.starts_with("\u03bc")) key.replace(0, 2, "u");
  return key;
}

/// Returns the position and length of the first of `marks` in `text`, or a length of zero.
std::pair<std::size_t, std::size_t> find_mark(std::string_view text,
                                              std::initializer_list<std::string_view> marks) {
  for (const std::string_view mark : marks) {
    const std::size_t at = text.find(mark);
    if (at != std::string_view::npos) return {at, mark.size()};
  }
  return {0, 0};
}

std::pair<std::size_t, std::size_t> find_tolerance_mark(std::string_view text) {
  return find_mark(text, {"\u00b1", "+/-", "+-"});
}

/// Finds the middle of "90 to 110" or "90-110", but not the minus in "-5", "1e-3" or "cm-2".
std::pair<std::size_t, std::size_t> find_range_mark(std::string_view text) {
  const auto mark = find_mark(text, {"...", "..", "\u2026", " to ", "\u2013", "~", " - "});
  if (mark.first > 0) return mark;
  for (std::size_t at = 1; at < text.size(); ++at) {
    if (text[at] == '-' && table::is_digit(text[at - 1])) return {at, 1};
  }
  return {0, 0};
}

/// Collects the limits and the unit from the cells of one row.
class LimitReader {
 public:
  LimitReader(const FlowSheet& sheet, const table::Row& row, PlannedMeasurement& planned)
      : sheet_(sheet), row_(row), planned_(planned) {}

  void read() {
    for (const Column column : {Column::kSpec, Column::kTarget}) {
      if (!sheet_.text(row_, column).empty()) read_spec(column);
    }
    set_limit(planned_.quantity.low, value(Column::kLsl), Column::kLsl);
    set_limit(planned_.quantity.high, value(Column::kUsl), Column::kUsl);
    const std::string_view tolerance = sheet_.text(row_, Column::kTolerance);
    if (const auto [at, size] = find_tolerance_mark(tolerance); size > 0 && at == 0) {
      apply_tolerance(sheet_.parse_part(row_, Column::kTolerance, tolerance.substr(size)),
                      Column::kTolerance);
    } else {
      apply_tolerance(sheet_.quantity(row_, Column::kTolerance), Column::kTolerance);
    }
    check();
  }

 private:
  std::optional<double> value(Column column) {
    return take_unit(sheet_.quantity(row_, column), column);
  }
  std::optional<double> value(Column column, std::string_view part) {
    return take_unit(sheet_.parse_part(row_, column, table::trimmed(part)), column);
  }

  std::string unit_of(const table::Quantity& number, Column column) const {
    return number.unit.empty() ? sheet_.heading_unit(column) : std::string(number.unit);
  }

  std::optional<double> take_unit(const std::optional<table::Quantity>& number, Column column) {
    if (!number) return std::nullopt;
    const std::string unit = unit_of(*number, column);
    std::string& known = planned_.quantity.unit;
    if (std::ranges::count_if(number->unit, table::is_digit) > 1 ||
        find_tolerance_mark(number->unit).second > 0) {
      sheet_.error(row_, column,
                   fmt::format("cannot read '{}'; write a number, or a specification such as "
                               "'100 +/- 10', '90 to 110' or '< 5'",
                               table::excerpt(sheet_.text(row_, column))));
    } else if (known.empty()) {
      known = unit;
    } else if (!unit.empty() && unit_key(unit) != unit_key(known)) {
      sheet_.error(row_, column,
                   fmt::format("the row has the units '{}' and '{}'; use one unit",
                               table::excerpt(known), table::excerpt(unit)));
    }
    return number->value;
  }

  void set_limit(double& limit, std::optional<double> given, Column column) {
    if (!given) return;
    if (std::isfinite(limit) && std::abs(limit - *given) > 1e-9 * std::abs(limit)) {
      sheet_.error(row_, column,
                   fmt::format("the row gives one limit as both {:g} and {:g}; remove one of them",
                               limit, *given));
    }
    limit = *given;
  }

  void apply_tolerance(const std::optional<table::Quantity>& tolerance, Column column) {
    if (!tolerance) return;
    if (!planned_.target) {
      return sheet_.error(row_, column,
                          fmt::format("a tolerance needs a target; add --column '{}=HEADING'",
                                      sheet_.option_name(Column::kTarget)));
    }
    const double target = *planned_.target;
    double width = std::abs(tolerance->value);
    if (unit_of(*tolerance, column) == "%" && planned_.quantity.unit != "%") {
      width *= std::abs(target) / 100;
    } else {
      take_unit(tolerance, column);
    }
    set_limit(planned_.quantity.low, target - width, column);
    set_limit(planned_.quantity.high, target + width, column);
  }

  void read_spec(Column column) {
    const std::string_view text = sheet_.text(row_, column);
    const auto below = find_mark(text, {"<=", "\u2264", "<", "max."});
    const auto above = find_mark(text, {">=", "\u2265", ">", "min."});
    if (const auto [at, size] = find_tolerance_mark(text); size > 0) {
      planned_.target = value(column, text.substr(0, at));
      if (!planned_.target) return;
      apply_tolerance(sheet_.parse_part(row_, column, text.substr(at + size)), column);
    } else if (below.second > 0 && below.first == 0) {
      set_limit(planned_.quantity.high, value(column, text.substr(below.second)), column);
    } else if (above.second > 0 && above.first == 0) {
      set_limit(planned_.quantity.low, value(column, text.substr(above.second)), column);
    } else if (const auto range = find_range_mark(text); range.second > 0) {
      set_limit(planned_.quantity.low, value(column, text.substr(0, range.first)), column);
      set_limit(planned_.quantity.high, value(column, text.substr(range.first + range.second)),
                column);
    } else {
      planned_.target = value(column);
    }
  }

  void check() const {
    const Measurement& quantity = planned_.quantity;
    const Column column = sheet_.has(Column::kLsl) ? Column::kLsl : Column::kSpec;
    if (quantity.low > quantity.high) {
      sheet_.error(row_, column,
                   fmt::format("the lower limit {:g} is above the upper limit {:g}", quantity.low,
                               quantity.high));
    } else if (planned_.target && !quantity.is_within(*planned_.target)) {
      sheet_.error(row_, Column::kTarget,
                   fmt::format("the target {:g} is outside the limits", *planned_.target));
    } else if (!quantity.low_limit() && !quantity.high_limit()) {
      sheet_.log().note_row(sheet_.name(), row_.line, "no limits, so any value is accepted");
    }
  }

  const FlowSheet& sheet_;
  const table::Row& row_;
  PlannedMeasurement& planned_;
};

bool has_numeric_limits(const FlowSheet& sheet, const table::Row& row) {
  using enum Column;
  return std::ranges::any_of(
      std::array{kLsl, kTarget, kUsl, kTolerance, kSpec}, [&](Column column) {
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

void read_sample(const FlowSheet& sheet, const table::Row& row, PlannedMeasurement& planned) {
  const std::string_view wafers = sheet.text(row, Column::kWafers);
  if (table::is_one_of(compact(wafers), {"all", "each", "every", "allwafers"}) ||
      wafers == "100%") {
    planned.wafers = PlannedMeasurement::kAllWafers;
  } else {
    planned.wafers = static_cast<std::uint8_t>(
        sheet.count(row, Column::kWafers, 1, stations::limits::kMaxSampledWafers).value_or(1));
  }
  planned.sites = static_cast<std::uint16_t>(
      sheet.count(row, Column::kSites, 1, stations::limits::kMaxTypedSites).value_or(1));
  for (const Column column : {Column::kWafers, Column::kSites}) {
    if (!sheet.text(row, column).empty()) continue;
    sheet.log().note_row(sheet.name(), row.line,
                         fmt::format("{} is 1 by default; change it with --default {}=N",
                                     name_of(column), sheet.option_name(column)));
  }
}

std::vector<std::string> route_names(const std::vector<FlowRoute>& routes) {
  std::vector<std::string> names;
  names.reserve(routes.size());
  for (const FlowRoute& route : routes) names.push_back(route.name);
  return names;
}

void add_to_routes(const FlowSheet& sheet, const table::Row& row, std::string_view route_text,
                   std::string_view op, std::vector<FlowRoute>& routes) {
  const std::string wanted = table::lowercase(to_valid_name(route_text, NameStyle::kLabel));
  std::vector<std::string> searched;
  std::vector<std::string> found;
  for (FlowRoute& route : routes) {
    if (!route_text.empty() && table::lowercase(route.name) != wanted) continue;
    searched.push_back(route.name);
    FlowStep* const step = route.find_step(op);
    if (step == nullptr) continue;
    add_measurement(sheet, row, *step);
    found.push_back(route.name);
  }
  if (searched.empty()) {
    sheet.error(row, Column::kRoute,
                fmt::format("route '{}' is unknown; the routes are {}. To name a route that has no "
                            "Route column, add --default routes.Route=NAME",
                            table::excerpt(route_text), format_some(route_names(routes))));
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

void add_measurement(const FlowSheet& sheet, const table::Row& row, FlowStep& step) {
  const bool has_limits = has_numeric_limits(sheet, row);
  const std::string_view text =
      has_limits ? sheet.text(row, Column::kParameter) : sheet.cell(row, Column::kParameter);
  if (text.empty()) {
    if (!has_limits && sheet.kind() == SheetKind::kRoutes) return;
    return sheet.error(
        row, Column::kParameter,
        fmt::format("the measurement has no name; enter one, or add --default {}=NAME",
                    sheet.option_name(Column::kParameter)));
  }
  PlannedMeasurement planned;
  Measurement& quantity = planned.quantity;
  quantity.unit = sheet.text(row, Column::kUnit);
  // Beside a unit of its own, "Thickness (center)" has a qualifier in its brackets.
  table::Heading heading = table::split_heading(text);
  if (!quantity.unit.empty() && quantity.unit != heading.unit) heading = {std::string(text), {}};
  if (quantity.unit.empty()) quantity.unit = heading.unit;
  quantity.name = read_parameter_name(sheet, row, heading.name);
  if (is_verdict(quantity.unit) || is_verdict(sheet.cell(row, Column::kSpec)) ||
      is_verdict(sheet.cell(row, Column::kTarget))) {
    quantity = {quantity.name, std::string(stations::kPassFailUnit), stations::kPass,
                stations::kPass};
    if (has_limits) sheet.error(row, Column::kUnit, "a pass/fail check cannot have numeric limits");
  } else {
    quantity.low = -Measurement::kNoLimit;
    quantity.high = Measurement::kNoLimit;
    LimitReader(sheet, row, planned).read();
  }
  read_sample(sheet, row, planned);
  step.spec.measures.push_back(std::move(planned));
  if (check_step_spec(sheet, row, step.spec)) return;
  step.spec.measures.pop_back();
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
  std::string op;
  table::Row above;
  for (table::Row row : sheet.rows()) {
    if (row.filled_cells() == 1 && sheet.cell(row, Column::kParameter).empty() &&
        sheet.cell(row, Column::kRoute).empty() && !has_numeric_limits(sheet, row)) {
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
    add_to_routes(sheet, row, route, op, routes);
    above = std::move(row);
  }
}

}  // namespace cohort::services::sheets

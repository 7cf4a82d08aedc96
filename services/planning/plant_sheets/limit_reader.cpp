#include "services/planning/plant_sheets/limit_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <utility>

namespace cohort::services::sheets {
namespace {

using stations::Measurement;
using stations::PlannedMeasurement;

/// Makes the spellings of a unit such as "um" comparable.
std::string unit_key(std::string_view unit) {
  std::string key(unit);
  if (key.starts_with("\u00b5") || key.starts_with("\u03bc")) key.replace(0, 2, "u");
  return key;
}

/// Returns the measurement's unit if a tolerance's unit, such as "% nm", means a share of the
/// target. The result is empty if the tolerance names no unit.
std::optional<std::string_view> unit_after_percent(std::string_view unit) {
  if (!unit.starts_with('%')) return std::nullopt;
  const std::string_view rest = table::trimmed(unit.substr(1));
  const std::string word = compact(rest);
  if (table::is_one_of(word, {"rh", "wt", "ww", "vol", "vv", "at", "mol", "abs"}))
    return std::nullopt;
  return word.starts_with("of") || word == "rel" ? std::string_view() : rest;
}

bool only_warns(const FlowSheet& sheet) {
  return find_setting(sheet.settings().unclear, sheet.kind(), Column::kSpec) != nullptr;
}

/// Logs an error with `advice`, or a warning if --unclear lets the operator judge the cell.
void report_unclear(const FlowSheet& sheet, const table::Row& row, Column column,
                    const std::string& problem, std::string_view advice) {
  if (only_warns(sheet)) {
    return sheet.log().warn(
        fmt::format("{}: {}. The operator sees the cell, and records pass or fail",
                    sheet.location(row, column), problem));
  }
  sheet.error(row, column, problem + std::string(advice));
  sheet.log().error(fmt::format(
      "{}: to let the operator judge the cells that cannot be read, add --unclear {}=warn",
      sheet.name(), sheet.option_name(Column::kSpec)));
}

class LimitReader {
 public:
  LimitReader(const FlowSheet& sheet, const table::Row& row, PlannedMeasurement& planned)
      : sheet_(sheet), row_(row), planned_(planned) {}

  bool read(Column column, const SpecPart& part) {
    if (column != Column::kTarget) {
      const auto targets = read_spec_cell(sheet_, row_, Column::kTarget);
      for (const SpecPart& target : targets.value_or(std::vector<SpecPart>())) {
        if (!target.has_numbers()) read_single(Column::kTarget);
        apply(Column::kTarget, target);
      }
    }
    apply(column, part);
    set_limit(planned_.quantity.low, value(Column::kLsl, read_single(Column::kLsl)), Column::kLsl);
    set_limit(planned_.quantity.high, value(Column::kUsl, read_single(Column::kUsl)), Column::kUsl);
    apply_tolerance(Column::kTolerance, read_single(Column::kTolerance));
    if (!is_unclear_) check();
    return !is_unclear_;
  }

 private:
  /// Only a Spec cell that stands alone can become a pass/fail check.
  void fail(Column column, const std::string& reason) {
    using enum Column;
    const auto is_empty = [this](Column other) { return sheet_.text(row_, other).empty(); };
    if (!std::ranges::all_of(std::array{kLsl, kUsl, kTarget, kTolerance}, is_empty)) {
      return sheet_.error(row_, column, reason);
    }
    if (!std::exchange(is_unclear_, true)) report_unclear(sheet_, row_, kSpec, reason, "");
  }

  /// Reads a cell that may only have one number.
  std::optional<SpecNumber> read_single(Column column) {
    std::string_view text = sheet_.text(row_, column);
    if (text.empty()) return std::nullopt;
    for (const std::string_view sign : {"\u00b1", "+/-", "+-"}) {
      if (column == Column::kTolerance && text.starts_with(sign)) text.remove_prefix(sign.size());
    }
    auto number = parse_spec_number(text);
    if (number) return number;
    fail(column, fmt::format("'{}' is not a number; write one number with an optional unit, such "
                             "as '21.5 nm'",
                             table::excerpt(text)));
    return std::nullopt;
  }

  std::optional<double> parse(Column column, const SpecNumber& number) const {
    // A cell with just this number has its column's decimal mark.
    const bool is_whole_cell =
        number.power == 0 &&
        table::classify_number(sheet_.text(row_, column)).number == number.digits &&
        table::classify_number(sheet_.text(row_, column)).unit == number.unit;
    const auto parsed = is_whole_cell ? sheet_.quantity(row_, column)
                                      : sheet_.parse_part(row_, column, number.digits);
    if (!parsed) return std::nullopt;
    return parsed->value * std::pow(10.0, number.power);
  }

  std::string unit_of(Column column, const SpecNumber& number) const {
    return number.unit.empty() ? sheet_.heading_unit(column) : number.unit;
  }

  std::optional<double> value(Column column, const std::optional<SpecNumber>& number) {
    if (!number) return std::nullopt;
    set_unit(column, unit_of(column, *number));
    return parse(column, *number);
  }

  void set_unit(Column column, std::string_view unit) {
    std::string& known = planned_.quantity.unit;
    if (known.empty()) {
      known = unit;
    } else if (!unit.empty() && unit_key(unit) != unit_key(known)) {
      fail(column, fmt::format("the row has the units '{}' and '{}'; use one unit",
                               table::excerpt(known), table::excerpt(unit)));
    }
  }

  void set_limit(double& limit, std::optional<double> given, Column column) {
    if (!given) return;
    if (std::isfinite(limit) && std::abs(limit - *given) > 1e-9 * std::abs(limit)) {
      fail(column, fmt::format("the row gives one limit as both {:g} and {:g}; remove one of them",
                               limit, *given));
    }
    limit = *given;
  }

  void apply_tolerance(Column column, const std::optional<SpecNumber>& tolerance) {
    const std::optional<double> given = tolerance ? parse(column, *tolerance) : std::nullopt;
    if (!tolerance || !given) return;
    if (!planned_.target) {
      return fail(column, fmt::format("a tolerance needs a target; add --column '{}=HEADING'",
                                      sheet_.option_name(Column::kTarget)));
    }
    const double target = *planned_.target;
    double width = std::abs(*given);
    const std::string unit = unit_of(column, *tolerance);
    const auto named_unit = unit_after_percent(unit);
    const bool is_share = named_unit && planned_.quantity.unit != unit;
    if (is_share) {
      width *= std::abs(target) / 100;
      sheet_.log().note_row(sheet_.name(), row_.line,
                            "the tolerance is a percentage of the target");
    }
    set_unit(column, is_share ? *named_unit : unit);
    set_limit(planned_.quantity.low, target - width, column);
    set_limit(planned_.quantity.high, target + width, column);
  }

  void apply_uneven(Column column, const SpecNumber& plus, const SpecNumber& minus) {
    if (plus.unit.contains('%') || minus.unit.contains('%')) {
      return fail(column,
                  "an uneven tolerance cannot be a percentage; write the limits, such as "
                  "'95 to 110'");
    }
    const auto above = value(column, plus);
    const auto below = value(column, minus);
    if (!planned_.target || !above || !below) return;
    set_limit(planned_.quantity.low, *planned_.target - *below, column);
    set_limit(planned_.quantity.high, *planned_.target + *above, column);
  }

  void apply(Column column, const SpecPart& part) {
    if (part.target) {
      planned_.target = value(column, part.target);
      if (!planned_.target) return;
    }
    if (part.tolerance && !planned_.target && !sheet_.has(Column::kTarget)) {
      // An overlay or a uniformity is specified in this way.
      set_unit(column, unit_of(column, *part.tolerance));
      planned_.target = 0;
      sheet_.log().warn_row(sheet_.name(), row_.line,
                            "the tolerance has no target, so the limits are centred on zero; "
                            "otherwise write the target before it");
    }
    // In "1.000 +/- 50", the point is more likely a thousands separator.
    if (part.target && part.tolerance && !sheet_.settings().decimal_mark &&
        !part.tolerance->unit.starts_with('%') &&
        table::classify_number(part.target->digits).shape == table::NumberShape::kAmbiguousPoint &&
        parse(column, *part.tolerance) > std::abs(planned_.target.value_or(0))) {
      return fail(column, fmt::format("'{}' may have a decimal mark or a thousands separator; "
                                      "specify --decimal point or --decimal comma",
                                      part.target->digits));
    }
    apply_tolerance(column, part.tolerance);
    if (part.plus && part.minus) apply_uneven(column, *part.plus, *part.minus);
    set_limit(planned_.quantity.low, value(column, part.low), column);
    set_limit(planned_.quantity.high, value(column, part.high), column);
  }

  void check() {
    const Measurement& quantity = planned_.quantity;
    const Column column = sheet_.has(Column::kLsl) ? Column::kLsl : Column::kSpec;
    if (quantity.low > quantity.high) {
      fail(column, fmt::format("the lower limit {:g} is above the upper limit {:g}", quantity.low,
                               quantity.high));
    } else if (planned_.target && !quantity.is_within(*planned_.target)) {
      fail(Column::kTarget, fmt::format("the target {:g} is outside the limits", *planned_.target));
    } else if (!quantity.low_limit() && !quantity.high_limit()) {
      sheet_.log().note_row(sheet_.name(), row_.line, "no limits, so any value is accepted");
    }
  }

  const FlowSheet& sheet_;
  const table::Row& row_;
  PlannedMeasurement& planned_;
  bool is_unclear_ = false;
};

/// Handles a cell that the grammar refuses for `reason`.
std::optional<std::vector<SpecPart>> read_unclear_cell(const FlowSheet& sheet,
                                                       const table::Row& row, Column column,
                                                       const std::string& reason) {
  const std::string_view cell = sheet.text(row, column);
  const std::string problem = fmt::format("cannot read '{}': {}", table::excerpt(cell), reason);
  if (sheet.settings().is_release4_plant) {
    if (auto parts = parse_release4_spec(cell)) {
      sheet.log().warn(
          fmt::format("{}: {}. The plant has no edition, so the cell is read as in release 0.4; "
                      "check it in the list of limits",
                      sheet.location(row, column), problem));
      return std::move(*parts);
    }
  }
  report_unclear(sheet, row, column, problem,
                 "; write limits like '< 5 nA', '> 300 nm', '90 to 110 nm' or '100 +/- 10 nm', "
                 "with the name in the column Parameter and other text in the instructions");
  if (!only_warns(sheet)) return std::nullopt;
  return std::vector{SpecPart{single_line(cell)}};
}

}  // namespace

std::optional<std::vector<SpecPart>> read_spec_cell(const FlowSheet& sheet, const table::Row& row,
                                                    Column column) {
  const std::string_view cell = sheet.text(row, column);
  const std::string_view parameter = sheet.text(row, Column::kParameter);
  auto parts = parse_spec(cell, fmt::format("{} {} {}", parameter, sheet.text(row, Column::kUnit),
                                            sheet.heading_unit(column)));
  if (!parts) return read_unclear_cell(sheet, row, column, parts.error().text);
  for (const SpecPart& part : *parts) {
    const std::string word = table::excerpt(part.unknown_word);
    if (word.empty()) continue;
    // If another cell names the quantity, the word may as well be a negation.
    if (parts->size() == 1 && !parameter.empty() && !only_warns(sheet) &&
        compact(part.name).contains(part.unknown_word)) {
      return read_unclear_cell(sheet, row, column, fmt::format("'{}' is not understood", word));
    }
    sheet.log().warn(fmt::format(
        "{}: '{}' is read as {}, assuming that '{}' is only a name or unit; to confirm this, "
        "put the word in a column Parameter or Unit",
        sheet.location(row, column), table::excerpt(cell),
        !part.high ? "a lower limit" : (part.low ? "the allowed range" : "an upper limit"), word));
  }
  return std::move(*parts);
}

bool read_limits(const FlowSheet& sheet, const table::Row& row, Column column, const SpecPart& part,
                 PlannedMeasurement& planned) {
  planned.quantity.low = -Measurement::kNoLimit;
  planned.quantity.high = Measurement::kNoLimit;
  return LimitReader(sheet, row, planned).read(column, part);
}

std::string describe_limits(const PlannedMeasurement& planned) {
  const Measurement& quantity = planned.quantity;
  if (quantity.is_pass_fail()) return "pass or fail";
  const auto low = quantity.low_limit();
  const auto high = quantity.high_limit();
  std::string text = quantity.unit.empty() ? "any value" : "any value in";
  if (low) text = fmt::format("at least {:.12g}", *low);
  if (high) text = fmt::format("at most {:.12g}", *high);
  if (low && high) text = fmt::format("{:.12g} to {:.12g}", *low, *high);
  if (!quantity.unit.empty()) text += " " + quantity.unit;
  return planned.target ? fmt::format("{}, target {:.12g}", text, *planned.target) : text;
}

}  // namespace cohort::services::sheets

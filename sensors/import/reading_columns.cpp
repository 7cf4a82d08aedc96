#include "sensors/import/reading_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sensors/import/reading_header.h"

namespace cohort::sensors {

namespace {

using table::InputColumn;

struct KnownColumn {
  std::string_view key;
  std::string_view meaning;
};
/// Indexed by Column.
constexpr std::array<KnownColumn, kColumns> kKnownColumns{{{"sensor", "sensor name"},
                                                           {"value", "value"},
                                                           {"time_error_ns", "time uncertainty"},
                                                           {"value_error", "value uncertainty"},
                                                           {"quality", "quality"},
                                                           {"plant_ms", "plant time"},
                                                           {"unit", "unit"},
                                                           {"station", "station"},
                                                           {"quantity", "quantity"}}};

std::unexpected<Error> column_error(std::string text) {
  return make_error(Errc::kInvalidArgument, std::move(text));
}

/// Returns true if the names differ by at most one inserted, deleted or changed character.
bool is_near_match(std::string_view one, std::string_view other) {
  if (one.size() > other.size()) std::swap(one, other);
  if (other.size() - one.size() > 1 || one.size() < 4) return false;
  const auto [left, right] = std::ranges::mismatch(one, other);
  const std::string_view rest(left, one.end());
  const std::string_view others(right, other.end());
  if (others.empty()) return true;
  return rest == others.substr(1) || (!rest.empty() && rest.substr(1) == others.substr(1));
}

/// Returns true if the column says which probe or tool a row belongs to.
bool identifies_source(const InputColumn& column, std::string_view key) {
  if (column.is_empty()) return false;
  bool may_be_number = table::is_one_of(key, {"sensor", "station", "channel", "probe"});
  for (const std::string_view suffix : {"_id", "id", "_name", "name", "_no", "_number"}) {
    if (key.size() <= suffix.size() || !key.ends_with(suffix)) continue;
    key.remove_suffix(suffix.size());
    may_be_number = true;
  }
  const bool is_measurement =
      column.is_numeric() && (!may_be_number || !column.unit.empty() ||
                              column.numbers.first_text.contains('.') || column.decimal_mark);
  return !is_measurement &&
         table::is_one_of(key, {"sensor", "station", "channel", "probe", "quantity", "parameter",
                                "variable", "tag", "tool", "equipment", "machine", "chamber",
                                "device", "entity", "location", "name"});
}

bool is_row_number(const InputColumn& column, std::size_t index, std::string_view key) {
  return column.is_numeric() && column.unit.empty() &&
         ((index == 0 && key.empty()) ||
          table::is_one_of(key, {"#", "no.", "nr.", "row", "unnamed:_0"}));
}

class ColumnMapper {
 public:
  ColumnMapper(table::Table& table, const std::set<std::size_t>& reserved,
               const ReadingOptions& options, const RowTime& time_of, table::ColumnUsage& usage)
      : table_(table),
        columns_(table.columns()),
        options_(options),
        time_of_(time_of),
        usage_(usage) {
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (!reserved.contains(i)) unmapped_[i] = heading_key(columns_[i].heading);
    }
  }

  Result<ReadingColumns> map(Remarks& remarks) {
    // "Sensor [V]" holds values, not names.
    const bool has_sensor_names = std::ranges::any_of(unmapped_, [this](const auto& each) {
      const InputColumn& column = columns_[each.first];
      return each.second == "sensor" &&
             (options_.station.empty() || !column.is_numeric() || column.unit.empty());
    });
    result_.is_wide =
        !has_sensor_names || !options_.sensor_columns.empty() ||
        std::ranges::none_of(unmapped_, [](const auto& each) { return each.second == "value"; });
    if (result_.is_wide && options_.station.empty()) {
      return column_error(
          "there are no columns named sensor and value; if the file has one column per sensor, "
          "specify --station");
    }
    if (auto ok = map_quality_and_unit(remarks); !ok) return std::unexpected(ok.error());
    if (auto ok = map_known(); !ok) return std::unexpected(ok.error());
    if (auto ok = result_.is_wide ? map_wide(remarks) : map_long(); !ok)
      return std::unexpected(ok.error());
    return result_;
  }

 private:
  Result<void> map_quality_and_unit(Remarks& remarks) {
    auto candidates = unmapped_;
    std::erase_if(candidates,
                  [this](const auto& each) { return result_.is_wide && is_selected(each.first); });
    auto qualities = find_quality_columns(table_, candidates, result_.is_wide, options_, remarks);
    if (!qualities) return std::unexpected(qualities.error());
    result_.qualities = std::move(*qualities);
    for (const std::size_t index : result_.qualities.columns) {
      usage_.use(index, "quality");
      unmapped_.erase(index);
      result_.known[static_cast<std::size_t>(Column::kQuality)] = index;
    }
    if (options_.unit_column.empty()) return {};
    const auto unit = find_column(table_, options_.unit_column, "--unit-column");
    if (!unit) return std::unexpected(unit.error());
    usage_.use(*unit, "unit");
    unmapped_.erase(*unit);
    result_.known[static_cast<std::size_t>(Column::kUnit)] = *unit;
    return {};
  }

  Result<void> map_known() {
    for (const auto& [index, key] : unmapped_) {
      const auto* const known = std::ranges::find(kKnownColumns, key, &KnownColumn::key);
      if (known == kKnownColumns.end() || key == "quality") continue;
      if (result_.is_wide &&
          table::is_one_of(key, {"sensor", "value", "station", "quantity", "unit"}))
        continue;
      auto& slot = result_.known[static_cast<std::size_t>(known - kKnownColumns.begin())];
      if (slot) {
        return column_error(fmt::format("duplicate column {}; skip one with --ignore-columns {}",
                                        key, table::column_letters(index)));
      }
      slot = index;
      usage_.use(index, std::string(known->meaning));
    }
    for (const auto& index : result_.known) {
      if (index) unmapped_.erase(*index);
    }
    return {};
  }

  Result<void> map_long() {
    ValueColumn value = value_column(*result_.find(Column::kValue));
    if (const auto error = result_.find(Column::kValueError)) {
      const std::string unit = table::split_heading(columns_[*error].heading).unit;
      if (value.unit.empty()) value.unit = unit;
      if (!unit.empty() && unit != value.unit) {
        return column_error(
            fmt::format("value and value_error have different units, {} and {}", value.unit, unit));
      }
    }
    usage_.use(value.index, "value", describe_unit(value));
    result_.values = {value};
    result_.keys = {*result_.find(Column::kSensor)};
    for (const auto& [index, key] : unmapped_) {
      for (std::size_t known = 0; known < kColumns; ++known) {
        if (result_.known[known] || key == "quality" ||
            !is_near_match(key, kKnownColumns[known].key))
          continue;
        return column_error(
            fmt::format("column '{}' looks like {}; rename it, or use --ignore-columns",
                        columns_[index].heading, kKnownColumns[known].key));
      }
      if (is_row_number(columns_[index], index, key)) {
        usage_.ignore(index, "row numbers");
      } else if (columns_[index].varies && identifies_source(columns_[index], key)) {
        usage_.warn(index, "if it distinguishes sensors, add it to --sensor-columns");
      } else {
        check_unused(index, key);
      }
    }
    return {};
  }

  /// Applies --sensor-columns and --value-column. A sensor column may also describe runs.
  Result<void> map_chosen_columns() {
    for (const std::string& name : options_.sensor_columns) {
      if (name == kNoneValue) continue;
      const auto key = find_column(table_, name, "--sensor-columns");
      if (!key) return std::unexpected(key.error());
      result_.keys.push_back(*key);
      if (unmapped_.erase(*key) > 0) usage_.use(*key, "part of the sensor names");
    }
    if (options_.value_column.empty()) return {};
    const auto index = find_column(table_, options_.value_column, "--value-column");
    if (!index) return std::unexpected(index.error());
    result_.values = {value_column(*index)};
    result_.values.front().name.clear();
    unmapped_.erase(*index);
    for (const auto& [other, key] : unmapped_) usage_.ignore(other, "not the --value-column");
    return {};
  }

  /// Finds a column of text that names each row's sensor, whatever its heading is.
  void detect_sensor_column(Remarks& remarks) {
    constexpr std::size_t kMaxValuesPerTag = 4;
    std::vector<std::size_t> candidates;
    for (const auto& [index, key] : unmapped_) {
      const InputColumn& column = columns_[index];
      if (column.varies && column.texts.count > column.numbers.count + column.dates.count &&
          !is_boolean(column) && !is_selected(index) && !identifies_source(column, key) &&
          !table::is_one_of(key, {"unit", "units", "uom"}))
        candidates.push_back(index);
    }
    if (candidates.empty()) return;
    const bool is_narrow = result_.values.size() <= kMaxValuesPerTag;
    std::optional<std::size_t> best;
    std::int64_t best_distinct = 0;
    const TablePatterns patterns = scan_patterns(table_, candidates, time_of_);
    for (const auto& [index, pattern] : patterns.columns) {
      const bool is_likely = pattern.shares_times() || (pattern.is_cycle() && is_narrow);
      constexpr const char* kAdvice =
          "it alternates between a few names; if they are sensors, specify --sensor-columns, or "
          "else --ignore-columns";
      if (is_likely) {
        usage_.warn(index, kAdvice);
      } else if (is_narrow && pattern.has_repeats() && 2 * pattern.changes >= pattern.rows) {
        remarks.advise(
            fmt::format("column {} is not used; {}", column_label(table_, index), kAdvice));
      }
      if (!is_likely || pattern.distinct <= best_distinct) continue;
      best = index;
      best_distinct = pattern.distinct;
    }
    if (!best || !result_.keys.empty()) return;
    result_.keys = {*best};
    usage_.use(*best, "part of the sensor names");
    remarks.warn(
        fmt::format("column {} is taken as each row's sensor; specify --sensor-columns {} "
                    "to confirm it, or --sensor-columns none",
                    column_label(table_, *best), table::column_letters(*best)));
  }

  /// Warns about a column of integers that may be channel numbers.
  void check_cycling_numbers(Remarks& remarks) {
    constexpr std::int64_t kSampleRows = 2'000;
    std::vector<std::size_t> candidates;
    for (const ValueColumn& value : result_.values) {
      const InputColumn& column = columns_[value.index];
      if (column.varies && column.unit.empty() && !column.decimal_mark && !value.is_boolean &&
          !column.numbers.first_text.contains('.'))
        candidates.push_back(value.index);
    }
    if (candidates.empty() || result_.values.size() == 1) return;
    const TablePatterns patterns = scan_patterns(table_, candidates, time_of_, kSampleRows);
    for (const auto& [index, pattern] : patterns.columns) {
      if (!pattern.is_cycle() || !pattern.shares_times()) continue;
      remarks.advise(
          fmt::format("column {} cycles through {} numbers; if they identify sensors, "
                      "specify --sensor-columns {}, or else --sensor-columns none",
                      column_label(table_, index), pattern.distinct, table::column_letters(index)));
      return;
    }
  }

  Result<void> map_wide(Remarks& remarks) {
    for (const std::string& name : options_.columns) {
      const bool exists = std::ranges::any_of(
          unmapped_, [&](const auto& each) { return has_name(each.first, name); });
      if (!exists)
        return column_error(fmt::format("there is no column '{}'; check --columns", name));
    }
    if (auto ok = map_chosen_columns(); !ok) return ok;
    if (options_.value_column.empty()) {
      for (const auto& [index, key] : unmapped_) map_wide_column(index, key);
    }
    if (result_.values.empty())
      return column_error("no column of readings found; select one with --columns");
    if (options_.sensor_columns.empty()) check_keys(remarks);
    map_unit_column();
    make_names_unique(remarks);
    for (const ValueColumn& value : result_.values) {
      const std::string unit = describe_unit(value);
      usage_.use(
          value.index,
          fmt::format("sensor {}{}{}{}{}", options_.station, result_.keys.empty() ? "" : ".*",
                      value.name.empty() ? "" : ".", table::excerpt(value.name),
                      unit.empty() && !result_.find(Column::kUnit) ? ", no unit" : ""),
          unit);
    }
    return {};
  }

  /// Completes and records the columns that form the sensor names.
  void check_keys(Remarks& remarks) {
    detect_sensor_column(remarks);
    if (result_.keys.empty()) return check_cycling_numbers(remarks);
    std::vector<std::string> names;
    for (const std::size_t key : result_.keys) {
      names.push_back(column_reference(table_, key));
      if (!columns_[key].is_numeric() || !options_.columns.empty()) continue;
      remarks.warn(
          fmt::format("the numbers in column '{}' are treated as IDs; specify --sensor-columns "
                      "to confirm it, or list the readings with --columns",
                      table::excerpt(columns_[key].heading)));
    }
    remarks.detect("sensor-columns", std::move(names));
  }

  void map_wide_column(std::size_t index, const std::string& key) {
    const InputColumn& column = columns_[index];
    // A unit marks a sensor even if the sensor delivered few values or none.
    const bool has_values =
        column.is_numeric() || is_boolean(column) ||
        (!column.unit.empty() && (column.numbers.count > 0 || column.is_empty()));
    if (is_selected(index)) {
      result_.values.push_back(value_column(index));
    } else if (options_.sensor_columns.empty() && identifies_source(column, key)) {
      map_source_column(index);
    } else if (!options_.columns.empty()) {
      usage_.ignore(index, "not in --columns");
    } else if (is_row_number(column, index, key)) {
      usage_.ignore(index, "row numbers");
    } else if (has_values && !key.empty()) {
      result_.values.push_back(value_column(index));
    } else if (column.texts.count > 0 && (column.numbers.count > 0 || !column.unit.empty())) {
      usage_.warn(
          index,
          fmt::format(
              "'{}' on line {} is not a number; use --columns to include or exclude the column",
              table::excerpt(column.texts.first_text), column.texts.first_line));
    } else {
      check_unused(index, key);
    }
  }

  void map_source_column(std::size_t index) {
    const InputColumn& column = columns_[index];
    if (column.varies) {
      result_.keys.push_back(index);
      usage_.use(index, "part of the sensor names");
    } else if (column.texts.first_text == options_.station || !options_.columns.empty()) {
      usage_.ignore(index, "the same in every row");
    } else {
      usage_.warn(
          index,
          "it is the same in every row, so use a different --station for each probe or tool");
    }
  }

  /// Uses a "unit" column if there is only one value column that it can refer to.
  void map_unit_column() {
    const auto is_unit = [this](const auto& each) {
      return table::is_one_of(each.second, {"unit", "units"}) && !columns_[each.first].is_numeric();
    };
    if (result_.find(Column::kUnit) || result_.values.size() > 1 ||
        !result_.values.front().unit.empty() || std::ranges::count_if(unmapped_, is_unit) != 1)
      return;
    const std::size_t index = std::ranges::find_if(unmapped_, is_unit)->first;
    result_.known[static_cast<std::size_t>(Column::kUnit)] = index;
    usage_.use(index, "unit");
  }

  void make_names_unique(Remarks& remarks) {
    std::map<std::string, std::set<std::string>> units_by_name;
    for (const ValueColumn& value : result_.values) units_by_name[value.name].insert(value.unit);
    std::set<std::string> taken;
    for (ValueColumn& value : result_.values) {
      if (units_by_name[value.name].size() > 1 && !value.unit.empty())
        value.name += " (" + value.unit + ")";
      const std::string name = value.name;
      while (!taken.insert(value.name).second)
        value.name += " " + table::column_letters(value.index);
      if (value.name == name) continue;
      remarks.warn(fmt::format("several columns are named '{}', so column {} is imported as '{}'",
                               name, table::column_letters(value.index), value.name));
    }
  }

  /// Warns about a column that would change the meaning of the readings.
  void check_unused(std::size_t index, std::string_view key) {
    if (columns_[index].is_empty()) return;
    if (table::is_one_of(key, {"unit", "units", "uom"}))
      usage_.warn(index,
                  "specify --unit-column, or put each unit in its heading, as in 'Power [W]'");
    if (table::is_one_of(key, {"timezone", "time_zone", "tz", "utc_offset"}))
      usage_.warn(index, "the time zone comes from the timestamps or --zone");
    if (columns_[index].varies && options_.quality_columns.empty() &&
        table::is_one_of(key, {"status", "flag"})) {
      usage_.warn(index, "if it marks bad readings, specify --quality-column and --good-quality");
    }
  }

  /// Returns true if `name` is the column's heading or, unless it is any heading, its letter.
  bool has_name(std::size_t index, const std::string& name) const {
    const InputColumn& column = columns_[index];
    return name == column.name || name == column.heading ||
           (name == table::column_letters(index) && find_column(table_, name, "") == index);
  }

  bool is_selected(std::size_t index) const {
    return std::ranges::any_of(options_.columns,
                               [&](const std::string& name) { return has_name(index, name); });
  }

  ValueColumn value_column(std::size_t index) const {
    const InputColumn& column = columns_[index];
    return {index,
            column.name.empty() ? table::column_letters(index) : compose_accents(column.name),
            column.unit, 2 * column.cell_units.count > column.numbers.count, is_boolean(column)};
  }

  std::string describe_unit(const ValueColumn& value) const {
    if (!value.unit.empty() || !value.has_cell_units) return value.unit;
    return fmt::format("each cell's unit, such as {}", columns_[value.index].cell_units.first_text);
  }

  table::Table& table_;
  const std::vector<InputColumn>& columns_;
  const ReadingOptions& options_;
  const RowTime& time_of_;
  table::ColumnUsage& usage_;
  std::map<std::size_t, std::string> unmapped_;  ///< Heading keys by column index.
  ReadingColumns result_;
};

}  // namespace

Result<ReadingColumns> map_reading_columns(table::Table& table,
                                           const std::set<std::size_t>& reserved,
                                           const ReadingOptions& options, const RowTime& time_of,
                                           table::ColumnUsage& usage, Remarks& remarks) {
  return ColumnMapper(table, reserved, options, time_of, usage).map(remarks);
}

}  // namespace cohort::sensors

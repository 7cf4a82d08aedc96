#include "platform/config/retention_table.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/config/reader.h"

namespace cohort::config {

namespace {

constexpr std::int64_t kMaxRetentionDays = 36'500;
constexpr std::int64_t kMinDefaultResultsMb = 100;

/// Returns true if the table sets a valid `min_days`.
bool read_retention_keys(TableReader& reader, RetentionRule& rule) {
  if (reader.has("max_mb")) {
    rule.max_mb = reader.integer("max_mb", 1, kMaxRetentionMb).value_or(rule.max_mb);
    rule.has_explicit_budget = true;
  }
  if (reader.has("max_days")) {
    rule.max_days = reader.integer("max_days", 1, kMaxRetentionDays).value_or(0);
  }
  if (rule.max_days > 0) rule.min_days = std::min(rule.min_days, rule.max_days);
  if (!reader.has("min_days")) return false;
  rule.min_days = reader.integer("min_days", 0, kMaxRetentionDays).value_or(0);
  if (rule.max_days > 0 && rule.min_days > rule.max_days) {
    reader.fault("min_days", fmt::format("is {}, which exceeds max_days", rule.min_days),
                 fmt::format("at most {}, or a higher max_days", rule.max_days));
  }
  return !reader.has_fault("min_days");
}

/// When results expire, the readings of the same period expire with them.
void check_results_outlive_readings(TableReader& results, const char* key, std::int64_t days,
                                    std::int64_t readings_days) {
  if (days == 0 || days >= readings_days) return;
  results.fault(key,
                fmt::format("is {}, so results would be kept for less time than readings", days),
                fmt::format("at least {}, as in [retention.readings]", readings_days));
}

}  // namespace

Retention parse_retention(TableReader& root, const Plant& plant) {
  Retention all;
  all.readings.max_mb = plant.files_mb / 2;
  all.record.max_mb = plant.files_mb / 10;
  all.results.max_mb = std::max(plant.files_mb / 4, kMinDefaultResultsMb);
  all.results.min_days = kDefaultResultDays;
  if (!root.has("retention")) return all;
  const toml::table* const table = root.table(
      "retention", "the tables [retention.readings], [retention.record] and [retention.results]");
  if (table == nullptr) return all;
  TableReader classes = root.reader_of(*table, "retention");
  const auto read_class = [&classes, &all](const char* name, RetentionRule& rule) {
    if (!classes.has(name)) return;
    const toml::table* const keys =
        classes.table(name, "a table with min_days, max_days or max_mb");
    if (keys == nullptr) return;
    TableReader reader = classes.reader_of(*keys, classes.full_key(name));
    const bool has_minimum = read_retention_keys(reader, rule);
    if (&rule == &all.results) {
      check_results_outlive_readings(reader, "max_days", rule.max_days,
                                     std::max(all.readings.min_days, all.readings.max_days));
      if (has_minimum) {
        check_results_outlive_readings(reader, "min_days", rule.min_days, all.readings.min_days);
      }
    }
    reader.finish();
  };
  read_class("readings", all.readings);
  read_class("record", all.record);
  read_class("results", all.results);
  classes.finish();
  return all;
}

}  // namespace cohort::config

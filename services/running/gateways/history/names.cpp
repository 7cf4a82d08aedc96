#include "services/running/gateways/history/names.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

namespace cohort::services::gateways {
namespace {

using nlohmann::json;

struct NameTable {
  std::string series;
  json columns;
  std::vector<json> rows;
};

json row(const auto&... cells) {
  return json::array({cells...});
}

NameTable tag_values(const influxql::Statement& statement,
                     const std::vector<sensors::SensorInfo>& sensors) {
  std::set<std::pair<std::string, std::string>> values;
  for (const sensors::SensorInfo& sensor : sensors) {
    for (const auto& [key, value] : tags_of(sensor)) {
      if (!value.empty() && statement.keys.holds({{"key", key}})) values.emplace(key, value);
    }
  }
  NameTable table{std::string(influxql::kMeasurement), row("key", "value"), {}};
  for (const auto& [key, value] : values) table.rows.push_back(row(key, value));
  return table;
}

NameTable table_of(const influxql::Statement& statement,
                   const std::vector<sensors::SensorInfo>& sensors) {
  using Kind = influxql::Statement::Kind;
  const std::string readings(influxql::kMeasurement);
  switch (statement.kind) {
    case Kind::kDatabases:
      return {"databases", row("name"), {row("plant")}};
    case Kind::kRetentionPolicies:
      return {"", row("name", "default"), {row("autogen", true)}};
    case Kind::kMeasurements:
      return {"measurements", row("name"), {row(readings)}};
    case Kind::kTagKeys:
      return {readings, row("tagKey"), {row("sensor"), row("station")}};
    case Kind::kTagValues:
      return tag_values(statement, sensors);
    default:
      break;
  }
  // Grafana requests both the name and the type of each field.
  NameTable table{readings, row("fieldKey", "fieldType"), {}};
  for (const char* const field : {"value", "value_error", "quality", "time_error_ns", "plant_ms"}) {
    table.rows.push_back(row(field, "float"));
  }
  return table;
}

}  // namespace

std::map<std::string, std::string> tags_of(const sensors::SensorInfo& sensor) {
  return {{"sensor", sensor.name}, {"station", sensor.station}};
}

json names_json(const influxql::Statement& statement,
                const std::vector<sensors::SensorInfo>& sensors) {
  NameTable table = table_of(statement, sensors);
  const std::size_t begin = std::min(statement.rows.offset, table.rows.size());
  table.rows.erase(table.rows.begin(), table.rows.begin() + static_cast<std::ptrdiff_t>(begin));
  const std::size_t max = statement.rows.limit.value_or(table.rows.size());
  if (table.rows.size() > max) table.rows.resize(max);
  if (table.rows.empty()) return json::array();
  json one{{"columns", table.columns}, {"values", table.rows}};
  if (!table.series.empty()) one["name"] = table.series;
  return json::array({one});
}

}  // namespace cohort::services::gateways

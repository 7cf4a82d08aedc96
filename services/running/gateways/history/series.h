/// One series of an answer as InfluxDB writes it. Pure.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "services/running/gateways/history/influxql.h"

namespace cohort::services::gateways {

struct SeriesRow {
  WallTime time;
  std::vector<std::optional<double>> values;
  bool operator==(const SeriesRow&) const = default;
};

/// Rows of the statement's columns, in its order and as many as it allows, out of rows of its terms
/// in order of time. Empty: the series is no part of the answer. Rows before `expired_before` are
/// neither filled nor used for filling or transforms.
std::vector<SeriesRow> shaped(std::vector<SeriesRow> rows, const influxql::Statement& statement,
                              WallTime expired_before = {});

/// `epoch`: the unit of times, "ms"; empty: they are texts.
nlohmann::json series_json(const std::map<std::string, std::string>& tags,
                           const influxql::Statement& statement, const std::vector<SeriesRow>& rows,
                           const std::string& epoch);

}  // namespace cohort::services::gateways

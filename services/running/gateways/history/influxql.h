/// The part of InfluxQL in which Grafana's InfluxDB data source asks for time series, and what its
/// editor asks to offer names. Pure.
///
/// Readings look as the InfluxDB sink writes them (sensors/forward/line_protocol.cpp): measurement
/// "readings", tags "sensor" and "station", field "value" and others. What a statement asks for is
/// in the result of parse(), or parse() refuses it by its name: no clause is passed over.
#pragma once

#include <re2/re2.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "sensors/zone/time_zone.h"

namespace cohort::services::gateways::influxql {

inline constexpr std::size_t kQueryBytes = 16 * 1024;
inline constexpr std::size_t kStatements = 32;
inline constexpr std::size_t kColumns = 16;
inline constexpr std::size_t kTerms = 32;
inline constexpr int kDepth = 16;  ///< of parentheses

/// The measurement of all readings.
inline constexpr std::string_view kMeasurement = "readings";

/// A reading's field as it is stored; absent if the reading has none.
using Fields = std::function<std::optional<double>(const std::string& field)>;

enum class Compare : std::uint8_t { kEqual, kNotEqual, kLess, kAtMost, kGreater, kAtLeast };

/// What is asked of a series' tags and of its readings' fields.
struct Condition {
  enum class Kind : std::uint8_t { kAll, kAny, kTag, kField };
  Kind kind = Kind::kAll;
  std::vector<Condition> parts = {};             ///< of kAll and kAny
  std::string name = {};                         ///< of the tag or field
  std::string value = {};                        ///< the tag is equal to it, or:
  std::shared_ptr<const re2::RE2> pattern = {};  ///< is found in it
  bool is_not = false;
  Compare compare = Compare::kEqual;  ///< of kField, with:
  double number = 0;

  /// A tag that is not there is empty; a field that is not there has no condition fulfilled.
  /// Without `fields`: whether it can hold for a reading of the series.
  bool holds(const std::map<std::string, std::string>& tags, const Fields& fields = {}) const;
  bool asks_for_fields() const;
};

/// What is taken of the readings: a field as it is, or a function of it.
struct Term {
  std::string function;  ///< "mean"; empty: the field
  std::string field;
  double argument = 0;  ///< of "percentile"
  bool operator==(const Term&) const = default;
};

/// A function of consecutive values, which is applied to every term of a statement.
struct Transform {
  enum class Kind : std::uint8_t { kNone, kDerivative, kDifference, kMovingAverage };
  static constexpr std::size_t kMaxWindow = 10'000;
  Kind kind = Kind::kNone;
  std::size_t window = 1;    ///< Number of input values per result.
  std::int64_t unit_ns = 0;  ///< Time unit of a derivative; zero for the default.
  bool operator==(const Transform&) const = default;
};

/// One step of a calculation that works on a stack.
struct Step {
  enum class Kind : std::uint8_t { kTerm, kNumber, kAdd, kSubtract, kMultiply, kDivide, kModulo };
  Kind kind = Kind::kTerm;
  std::size_t term = 0;  ///< index into Statement::terms
  double number = 0;
};

struct Column {
  std::string name;         ///< in the answer
  std::vector<Step> steps;  ///< leave one value
};

enum class Fill : std::uint8_t { kNull, kNone, kPrevious, kLinear, kNumber };

/// Rows or series of an answer.
struct Cut {
  std::size_t offset = 0;
  std::optional<std::size_t> limit = {};
};

/// GROUP BY time(step, offset).
struct Stretches {
  std::int64_t step_ns = 0;    ///< > 0
  std::int64_t offset_ns = 0;  ///< 0 <= it < step_ns
};

struct Statement {
  enum class Kind : std::uint8_t {
    kSelect,
    kDatabases,
    kRetentionPolicies,
    kMeasurements,
    kFieldKeys,
    kTagKeys,
    kTagValues,
  };
  Kind kind = Kind::kSelect;
  std::vector<Term> terms = {};      ///< of kSelect: all functions, or all fields
  std::vector<Column> columns = {};  ///< calculated from the terms
  Condition keys = {};               ///< of kTagValues, of the tag "key"
  std::string measurement = {};      ///< empty: any
  Condition where = {};
  std::optional<WallTime> from = {};
  std::optional<WallTime> to = {};  ///< both belong to it
  std::optional<Stretches> stretches = {};
  std::shared_ptr<const TimeZone> zone = {};  ///< of the stretches; null: UTC
  Fill fill = Fill::kNull;
  double fill_number = 0;
  bool newest_first = false;
  Cut rows = {};  ///< of each series
  Cut series = {};
  Transform transform = {};

  bool is_raw() const { return !terms.empty() && terms.front().function.empty(); }
};

/// The time zone of a name. Errors: kInvalidArgument: there is none.
using FindZone = std::function<Result<std::shared_ptr<const TimeZone>>(const std::string& name)>;

/// `now`: what now() means. Errors: kInvalidArgument, with the place and what is allowed there.
Result<std::vector<Statement>> parse(std::string_view text, WallTime now, const FindZone& zones);

}  // namespace cohort::services::gateways::influxql

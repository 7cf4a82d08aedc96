/// Generates random InfluxQL queries and the readings they run against.
#pragma once

#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "sensors/store/reading.h"

namespace cohort::peers {

struct SensorHistory {
  sensors::SensorInfo sensor;
  std::vector<sensors::Reading> readings;
};
/// Generates readings around the spring and autumn daylight saving changes. They include every
/// quality, regular and irregular intervals, repeated values, and gaps of several hours.
std::vector<SensorHistory> make_readings(Rng random);

struct Question {
  std::string text;
  std::string zone;             ///< Argument of tz(). Empty for UTC.
  std::string step;             ///< GROUP BY time interval, if any.
  bool has_offset = false;      ///< True if the query uses GROUP BY time(step, offset).
  bool has_open_start = false;  ///< True for GROUP BY time without a lower time bound.
  bool has_transform = false;
};
Question make_question(Rng random, const std::vector<SensorHistory>& histories);

}  // namespace cohort::peers

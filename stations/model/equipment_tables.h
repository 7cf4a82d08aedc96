/// The sensors, recipe parameters and failure of each kind of simulated station. Real tools are not
/// bound by these tables, and a simulated station of kind "process" accepts any parameter.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "stations/model/equipment_kind.h"

namespace cohort::stations {

struct ParameterTable {
  std::string_view name;
  std::string_view unit;
  double least = 0;
  double most = 0;
};

/// One sensor's levels: at rest and under process, a slow swing around them, and its error.
struct SensorTable {
  std::string_view name;
  std::string_view unit;
  double rest = 0;
  double process = 0;  ///< if the recipe does not set the parameter of this sensor's name
  double swing = 0;    ///< amplitude; one turn in four plant hours
  double error = 0;
};

/// What brings equipment of a kind down: its alarm.
struct FailureTable {
  std::string_view text;
  std::uint8_t category = 0;  ///< of S5F1: 2 equipment safety, 4 control error
};

/// Every station has one alarm, of this id.
inline constexpr std::uint64_t kFailureAlarm = 1;

const FailureTable& failure_of(EquipmentKind kind);
std::span<const ParameterTable> parameters_of(EquipmentKind kind);
std::span<const SensorTable> sensors_of(EquipmentKind kind);

}  // namespace cohort::stations

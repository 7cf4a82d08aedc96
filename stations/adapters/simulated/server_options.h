/// What simulated equipment is started with, a station or a transfer controller.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "platform/base/result.h"
#include "stations/model/limits.h"
#include "stations/model/station_model.h"
#include "stations/station_words.h"

namespace cohort::stations {

struct ServerOptions {
  StationModel station;
  std::string address;                            ///< an IPv4 or IPv6 literal
  std::uint16_t port = 0;                         ///< 0: any free ones
  std::uint16_t readings_port = kDataPortOffset;  ///< the second one is so far above
  std::filesystem::path memory;
  /// Of the memory's newest file; then it goes on in another one (memory_file.h).
  std::size_t memory_file_bytes = limits::kMemoryFileBytes;
  double clock_factor = 1;
  /// Plant time zero for a tool without job records; by default, when it opens. Tools that share an
  /// origin keep their breakdown calendars aligned, however long each takes to open.
  std::optional<MonotonicTime> clock_origin;
  /// What its first host meets, if the station plays a tool of another maker.
  std::uint16_t device = 0;
  std::string model;            ///< empty: its kind
  std::uint64_t ids_above = 0;  ///< of variables, events and alarms: above its own ones
  std::uint64_t seed = 0;       ///< of the sensors' noise
  bool manages_recipes = true;  ///< false: it does not know stream 7
  std::function<void(std::string text)> log;  ///< one line a notable event
  /// What it and the host that gives it work say to each other, in SML. May be empty.
  std::function<void(std::string text)> log_message;
  std::function<void(const Error& error)> on_failure;  ///< the station cannot go on
};

}  // namespace cohort::stations

/// Another system that is given the plant's readings: its settings, what carries them there, and
/// how that goes. Each kind of system has its own Sink (sensors/forward/adapters).
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>

#include "sensors/store/taken.h"

namespace cohort::sensors {

enum class SinkKind : std::uint8_t { kPostgresql, kInfluxdb, kSparkplug };

struct SinkSettings {
  std::string name;  ///< unique in the plant
  SinkKind kind = SinkKind::kPostgresql;
  std::string host;  ///< a name or an address
  std::uint16_t port = 0;
  std::string user = {};
  std::filesystem::path password_file = {};  ///< absolute, as the others; empty: none
  std::filesystem::path authority = {};      ///< empty: no TLS
  std::filesystem::path certificate = {};    ///< this client's own, if the server requires one
  std::filesystem::path key = {};
  std::string database = {};  ///< PostgreSQL, InfluxDB
  std::string group = {};     ///< Sparkplug: the group, and the edge node in it
  std::string node = {};
  std::string host_application =
      {};  ///< Sparkplug: data wait until it is online; empty: they do not
};

struct ForwardedReading {
  const SensorInfo* sensor = nullptr;
  Reading reading;
};

/// Used by one thread, its forwarder's, except for interrupt().
class Sink {
 public:
  virtual ~Sink() = default;

  /// Returns once the system has all of them; connects where that is needed. A reading that it has
  /// already has no effect there. Returns how many the system will never take. Errors: kIo and
  /// others: perhaps some were taken; give it all of them again. Blocks: as long as the system
  /// takes.
  virtual Result<std::uint64_t> deliver(std::span<const ForwardedReading> readings) = 0;

  /// Any thread's: a delivery that is under way fails soon; one that begins later does not.
  virtual void interrupt() = 0;

  /// To be called several times a second while there are no readings to deliver. Errors: the system
  /// is not there any more. Blocks: for a tenth of a second at most.
  virtual Result<void> idle() { return {}; }

  /// What was delivered so long before a connection was lost may be lost with it: it is to be
  /// delivered again.
  virtual Duration in_doubt() const { return Duration::zero(); }
};

/// The state of one sink for people and other members.
struct SinkReport {
  enum class State : std::uint8_t {
    kStarting = 0,
    kWorking = 1,  ///< the last attempt succeeded
    kFailing = 2,  ///< it did not; `fault` says why
  };
  State state = State::kStarting;
  std::string fault;
  std::uint64_t delivered = 0;  ///< readings, since this forwarder began
  std::uint64_t refused = 0;    ///< of these the system will never take
  std::uint64_t losses = 0;     ///< times that the store threw readings away before they were read
  bool has_all = false;         ///< no reading waits
  WallTime newest;              ///< time of the reading that was delivered last
  std::optional<ReadingKey> mark;  ///< see SinkProgress::mark()
  bool operator==(const SinkReport&) const = default;
};

/// Appends the reading in InfluxDB's line protocol, "readings,sensor=..,station=.. value=..
/// TIME\n". Ensures: a repeated reading of a sensor, its station and a time is one point there.
void append_line(const ForwardedReading& reading, std::string& lines);

}  // namespace cohort::sensors

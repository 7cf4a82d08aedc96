/// Another system that is given the plant's readings: its settings, what carries them there, and
/// how that goes. Each kind of system has its own Sink (sensors/forward/adapters).
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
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
  /// Sparkplug: maximum size of an MQTT packet. Zero if only the broker's own limit applies.
  std::size_t max_message_bytes = 0;
  /// Sparkplug: MQTT quality of service. The specification demands 0, but only 1 is acknowledged.
  int qos = 0;
};

/// The origin of a measurement.
struct WaferValue {
  std::string lot;  ///< Empty if unknown.
  int step = 0;
  int slot = 0;    ///< Zero if unknown.
  int sample = 0;  ///< Position among the job's values for this lot and slot, from 1.
  bool operator==(const WaferValue&) const = default;
};

struct ForwardedReading {
  const SensorInfo* sensor = nullptr;
  Reading reading;
  const WaferValue* wafer = nullptr;  ///< Null unless the reading is a lot's measurement.
};

/// Readings that a destination has rejected permanently.
struct Rejections {
  std::uint64_t count = 0;
  std::string reason = {};  ///< Reason for the latest rejection.
};

/// Used by one thread, its forwarder's, except for interrupt().
class Sink {
 public:
  virtual ~Sink() = default;

  /// Sends the readings, connecting first if necessary. Returns the rejections if the destination
  /// dropped some readings and stored the others.
  /// Errors: kRefused if the batch's content or size is unacceptable, so that smaller batches may
  /// succeed; kIo if the batch should be resent later. In both cases, part of it may be stored.
  /// Blocks: until the destination responds.
  virtual Result<Rejections> deliver(std::span<const ForwardedReading> readings) = 0;

  /// Says why the destination's data is, or may become, different from the plant's, although
  /// deliveries succeed. Returns an empty string if there is no such reason.
  virtual std::string warning() const { return {}; }
  /// Returns true if the last delivery would have dropped a corrected value without noticing.
  virtual bool ignores_corrections() const { return false; }

  /// Sets the stations whose links are up, for protocols that report device status.
  virtual void set_connected_stations(const std::set<std::string>& /*stations*/) {}

  /// Any thread's: a delivery that is under way fails soon; one that begins later does not.
  virtual void interrupt() = 0;

  /// Checks the connection, connecting first if necessary. The forwarder calls this several times a
  /// second while it has no readings to deliver. Errors: the destination is unreachable or
  /// unusable. Blocks: until the destination responds, if the sink contacts it.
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
  std::string rejection;           ///< Reason for the latest rejection. Not replicated.
  std::string warning;             ///< Why the destination's data differs. Not replicated.
  bool operator==(const SinkReport&) const = default;
};

/// Appends the reading in InfluxDB's line protocol, "readings,sensor=..,station=.. value=..
/// TIME\n". Ensures: a repeated reading of a sensor, its station and a time is one point there.
/// A lot's measurement gets a second line, "wafer_values,..", with its lot and slot.
/// Requires: the sensor and station names contain no line feed.
void append_line(const ForwardedReading& reading, std::string& lines);

}  // namespace cohort::sensors

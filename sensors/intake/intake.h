/// The common state of the members of the group "sensors": each station's collector, how far each
/// sensor's readings have come, and so the content of every store (sensors/README.md).
#pragma once

#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sensors/catalogue/limit_watch.h"
#include "sensors/catalogue/sensor_register.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

/// The member that collects each station; 0: none does.
using Shares = std::map<std::string, ProcessId>;

/// Assigns stations of departed members to others, then moves as few stations as possible, so that
/// the members' counts differ by one at most.
void share_out(Shares& shares, const std::vector<ProcessId>& members);

/// The same calls in the same order give the same state, and the same readings and events in the
/// store, at every member. Single-threaded. Between the last reading that the store has from an
/// earlier run and the first new one there is a gap.
///
/// Errors of all functions that write to the store: kIo, kCorrupt: it is broken.
class Intake {
 public:
  /// Requires: the store outlives the intake.
  explicit Intake(Store& store);
  Intake(Intake&&) = default;  // A copy's cache would point into the original.

  /// Adds the stations that a member knows, and assigns them to members.
  void add_stations(const std::vector<std::string>& stations);
  /// The group's new members, oldest first. The streams of departed collectors end here.
  Result<void> take_view(const std::vector<ProcessId>& members);
  /// Stores a member's batch. Readings count only if that member was the last to report a
  /// connection to their station; others are dropped and counted.
  Result<void> take(ProcessId from, const Batch& batch);
  /// False while the plant has members of the first release: for them a reading that is dated
  /// before the one that it follows is late. Requires: the same at all members, for each batch.
  void follow_clocks(bool follows) { follows_clocks_ = follows; }
  /// Switches permanently to the limits and wording of level 4, also for texts not yet stored.
  /// Requires: all members call it before the same batch.
  void use_revised_texts();
  /// Returns the maximum number of sensors at the current level.
  std::size_t max_sensors() const;
  std::size_t sensor_count() const { return streams_.size(); }
  /// The member has reported that its store lacks no reading.
  void set_whole(ProcessId member);

  /// Empty: removes the sensor's limits. `at`: the time of an alarm that ends thereby.
  Result<void> set_limits(const std::string& sensor, const std::optional<Limits>& limits,
                          WallTime at);
  const LimitWatch& limits() const { return limits_; }
  /// Called at every member; may be empty.
  std::function<void(const Crossing&)> on_crossing;

  /// Names and scales of the sensors from now on; not part of encode_state().
  void set_register(SensorRegister sensors) { register_ = std::move(sensors); }
  const SensorRegister& sensor_register() const { return register_; }
  /// Adds a sensor. This and all functions below take the store's names. Errors: kLimit.
  Result<void> know(const SensorInfo& info);
  bool knows(const std::string& sensor) const { return streams_.contains(sensor); }
  /// The sensor's next reading comes after a gap.
  void interrupt(const std::string& sensor, const std::string& reason);
  /// From now on stores the readings of `sensor` as `next`, after a gap with that reason.
  Result<void> succeed(const SensorInfo& next, const std::string& sensor,
                       const std::string& reason);
  /// Stores readings under the names that people use. They are in the stored units, so neither
  /// scales nor limits nor gaps apply. Errors: kInvalidArgument: a sensor has another unit; the
  /// readings before it are stored. kRefused: some readings were too old for this member's store.
  Result<void> import(const Batch& batch);
  /// Readings that are taken back are no sensor's newest any more.
  void forget(const Withdrawal& withdrawal);

  /// Returns the sensors that have no settings, and no readings or events in this member's store.
  std::vector<std::string> find_unused_sensors() const;
  /// Frees the slots of these sensors, unless they have settings or collected readings.
  void remove_sensors(const std::vector<std::string>& sensors);
  /// Returns true if only the sensor's name remains in the store.
  bool is_removed(const std::string& sensor) const;

  /// When the newest batch was sent; 0: none has come.
  WallTime newest_batch() const { return newest_batch_; }
  const Shares& shares() const { return shares_; }
  bool is_connected(const std::string& station) const;
  bool is_whole(ProcessId member) const { return whole_.contains(member); }
  /// The member that answers the asker: among those whose store is whole the one at the asker's
  /// site, else the oldest. An invalid id: there is no group yet.
  ProcessId answers(ProcessId asker) const;

  struct Counters {
    std::uint64_t refused = 0;  ///< from a member without the station, or a sensor too many
    std::uint64_t dropped = 0;  ///< the store's queue was full
    std::uint64_t late = 0;     ///< stored, but had come before
  };
  const Counters& counters() const { return counters_; }
  /// Returns and forgets the stations whose readings this member's store has rejected as too old.
  std::set<std::string> take_expired_stations() { return std::exchange(expired_stations_, {}); }

  /// The state as bytes and back, for joining members.
  Bytes encode_state() const;
  Result<void> decode_state(ByteView state);

 private:
  struct Station {
    ProcessId speaker;   ///< the process whose readings are taken; 0: none
    WallTime mark;       ///< every reading before it has come, or is in a gap
    std::string halted;  ///< why none come; empty: they do
    static void pack(auto& io, auto& x) {
      io(x.speaker, x.mark), io.text(limits::kReasonBytes, x.halted);
    }
  };
  struct Stream {
    SensorInfo info;
    std::optional<WallTime> newest;
    std::string interrupted;     ///< why readings may be missing since `newest`; empty: none can be
    WallTime heard;              ///< when its collector sent the last of them
    std::int64_t period_ns = 0;  ///< between its readings, of late
    std::optional<Reading> last = {};  ///< as they came; not part of the state
  };
  /// A sensor's entries in streams_, stations_ and ids_.
  struct Entries {
    Stream* stream = nullptr;    ///< Null if the sensor is unknown, or the store has rejected it.
    Station* station = nullptr;  ///< Null if the station is not in stations_.
    SensorId id = {};
  };
  /// A batch whose readings are being stored.
  struct Source {
    WallTime sent;
    bool is_repeated = false;  ///< the stream had it before: its sender did not know that
    std::int64_t since_ns = std::numeric_limits<std::int64_t>::max();  ///< the stream's last one
  };
  void halt(const std::string& station, const std::string& reason);
  void take_link(ProcessId from, const LinkChange& link, WallTime sent);
  Result<void> tell_views(WallTime now);
  Entries find_entries(const std::string& sensor);
  std::vector<Stream*> streams_of(const std::string& station);
  Result<void> declare(const SensorInfo& info);
  Result<void> store_readings(ProcessId from, const SensorReadings& all, WallTime sent);
  Result<void> store_reading(Stream& stream, SensorId sensor, const Reading& reading,
                             const Source& source);
  Result<void> put_gap(Stream& stream, SensorId sensor, WallTime until, const Source& source);
  Result<void> derive_from(const std::string& sensor, const Reading& reading, WallTime sent);
  /// Stores the progress of the sensors that may have changed since the previous call.
  Result<void> store_progress();
  void add_progress(const std::string& sensor, std::map<SensorId, Progress>& progress);
  bool is_in_use(const std::string& sensor) const;

  // ---- clocks that are set (intake_clock.cpp)
  void follow_clock(ProcessId from, WallTime sent);
  void detect_silence(Stream& stream, WallTime sent) const;
  static void learn_period(Stream& stream, WallTime time, const Source& source);
  bool is_silent(const std::string& sensor, WallTime sent) const;
  void detect_clock_jump(const Stream& stream, WallTime time);
  Result<void> store_clock_events();

  Result<void> tell(const Crossing& crossing, WallTime at);
  Result<void> adopt(Intake read);
  static void pack(auto& io, auto& x);

  Store& store_;
  std::map<std::string, SensorId> ids_;  ///< in this store
  Shares shares_;
  std::map<std::string, Station> stations_;
  std::map<std::string, Stream> streams_;
  std::vector<ProcessId> members_;
  std::set<ProcessId> whole_;
  std::vector<Event> views_;               ///< changes of the group that end with the next batch
  WallTime newest_batch_;                  ///< when the last one was sent
  std::map<std::string, Event> set_back_;  ///< by station: of the batch that is being taken
  LimitWatch limits_;
  SensorRegister register_;
  /// Readings that were not yet used for a derived one: by derived sensor, then by part.
  std::map<std::string, std::map<std::string, Reading>> fresh_;
  Counters counters_;
  std::set<std::string> expired_stations_;
  bool follows_clocks_ = true;
  std::int64_t level_ = 0;  ///< selects the wording; zero until use_revised_texts()

  /// Send time of each collector's last batch; none of its streams was heard later. A local cache
  /// that is cleared whenever a collector may have gained a stream.
  std::map<ProcessId, WallTime> last_sent_;

  /// Cache of find_entries(), which every reading needs twice. Never iterated.
  std::unordered_map<std::string, Entries> entries_;

  // Local state of store_progress().
  std::map<std::string, std::set<std::string>> sensors_by_station_;  ///< May list removed sensors.
  std::set<std::string> changed_stations_;
  std::string last_refreshed_;
};

}  // namespace cohort::sensors

/// Client interface of the sensor store, for queries and changes. Any member of the group "sensors"
/// can answer (sensors/README.md).
///
///     const sensors::Client store(process);
///     const sensors::ReadingsQuery question{"Ma.temperature", from, to};
///     const Result<sensors::ReadingsAnswer> answer = co_await store.ask(question);
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "platform/task/task.h"
#include "sensors/protocol/changes.h"
#include "sensors/query/questions.h"

namespace cohort::client {
class Process;
}

namespace cohort::sensors {

namespace protocol {

inline constexpr const char* kGroup = "sensors";

// Entry numbers of the group, other than those for queries.
/// ABCAST of a batch between members: {batch: bytes, follow_clocks, revised_texts}.
inline constexpr std::uint8_t kBatch = 200;
/// ABCAST in which a member announces its KnownStations.
inline constexpr std::uint8_t kStations = 201;
/// Empty ABCAST in which a member announces that it has caught up.
inline constexpr std::uint8_t kWhole = 202;
/// Every member replies to a DigestQuery with a MemberDigest. ABCAST orders the query relative
/// to all batches, so identical stores return identical digests.
inline constexpr std::uint8_t kDigest = 203;
/// Entry through which one member requests a page from another: PageQuery -> PageAnswer.
inline constexpr std::uint8_t kPage = 204;
/// Entry for ChangeRequest. The reply is {ok, error, limits_over}.
inline constexpr std::uint8_t kChange = 205;
inline constexpr std::uint8_t kLimits = 206;  ///< queries for limits, sensor settings and imports
/// ABCAST {batch: bytes} -> {ok, error}. The batch must describe its sensors and use their units.
/// Links, marks and events are ignored.
inline constexpr std::uint8_t kImport = 207;
/// CBCAST {heard: bytes}: ForwardedReadings (members.h) from a station service.
inline constexpr std::uint8_t kForwardedReadings = 208;
/// ABCAST: Measurements (protocol/measurements.h) from scheduling, from plant level 4.
inline constexpr std::uint8_t kMeasurements = 209;
// Entries 210 to 213 are SensorRemoval, RunBatch, CopyQuery and StatisticsBatch.

/// Posted when a station alarm changes, and for all alarms when a station connects: {station, alarm
/// (number), text, set}. Alarms that concern a station's data are identified by `name` instead of a
/// number.
inline constexpr const char* kStationAlarm = "station.alarm";
/// Posted when a station connects or changes condition: {station, condition: "up" | "failed" |
/// "maintenance"}. The condition is "silent" if the station has stopped sending.
inline constexpr const char* kStationCondition = "station.condition";
/// Posted when a sensor exceeds a limit or returns to normal: {sensor, station, side: "low" |
/// "high", text, priority, set}.
inline constexpr const char* kSensorLimit = "sensor.limit";
/// Posted when a Modbus device is unresponsive, and when it recovers: {device, set}.
inline constexpr const char* kDeviceSilent = "device.silent";
/// Posted when a member's store cannot write, and when it recovers: {site, reason, set}.
inline constexpr const char* kStoreDisk = "sensors.disk";
/// Posted when a site will soon keep less of a class of history than its minimum, and when that
/// ends: {site, class: "readings" | "results" | "record", text, set}.
inline constexpr const char* kRetentionShort = "history.retention";

}  // namespace protocol

struct ClientOptions {
  /// Callback that sends a user's change to the given group entry. The change is routed through the
  /// operators service if the plant has one (services/clients/operators/service_call.h).
  using SendChange =
      std::function<task::Task<Result<wire::Message>>(std::uint8_t entry, wire::Message change)>;

  Duration patience = seconds(30);  ///< timeout per reply
  /// Archive or recording to query instead of the plant's store.
  std::shared_ptr<const StoreView> store = nullptr;
  SendChange send_change = nullptr;
  /// Number of readings that a member decodes for one page of a plot or of aggregates.
  std::int64_t page_readings = 500'000;
};

/// Client of the plant's sensor store. It is copyable, and its tasks may outlive it.
/// Errors of all methods: kUnknownGroup if no store is running; kRefused with a reason; any error
/// of tools::call().
class Client {
 public:
  /// Requires: `process` outlives the tasks. If it is null, only ClientOptions::store is available.
  explicit Client(client::Process* process, ClientOptions options = {})
      : process_(process), options_(std::move(options)) {}

  template <typename Question>
  task::Task<Result<typename Question::Answer>> ask(Question question) const {
    return ask_once(std::move(question));
  }
  /// Executes a query in as many pages as necessary, so that no request blocks a member for long.
  task::Task<Result<WindowAnswer>> ask(WindowQuery query) const;
  /// Does the same for aggregates, of any number of sensors.
  task::Task<Result<AggregateAnswer>> ask(AggregateQuery query) const;
  /// Returns the time before which the sensor's readings have expired, or zero if none have.
  task::Task<Result<WallTime>> horizon(std::string sensor) const;
  /// Lists all sensors.
  task::Task<Result<std::vector<ListedSensor>>> sensors() const;
  /// Returns a digest of every member's store, taken at the same point in the batch order.
  /// The digests list only the hours later than `after_hour`.
  task::Task<Result<std::vector<MemberDigest>>> members(std::int64_t after_hour = -1) const;

  /// Applies a change and returns {ok, limits_over}.
  /// Requires: ClientOptions::send_change is set.
  /// Errors: in addition to the common errors, kInvalidArgument if a name or unit contains control
  /// characters.
  task::Task<Result<wire::Message>> change(const ChangeRequest& request) const;
  /// Imports up to limits::kBatchReadings readings. Requires: an accepted "import" change.
  task::Task<Result<void>> import(const Batch& batch) const;
  /// Waits until all members have written all previously sent data to disk.
  task::Task<Result<void>> until_stored() const;

 private:
  template <typename Question>
  task::Task<Result<typename Question::Answer>> ask_once(Question question) const {
    using Answer = typename Question::Answer;
    if constexpr (requires(const StoreView& store) { sensors::ask(store, question); }) {
      if (options_.store) return known<Answer>(sensors::ask(*options_.store, std::move(question)));
    }
    return read<Answer>(send(Question::kEntry, wire::to_message(question)));
  }
  static task::Task<Result<WindowAnswer>> ask_in_pages(Client client, WindowQuery query);
  static task::Task<Result<AggregateAnswer>> ask_in_pages(Client client, AggregateQuery query);
  template <typename Answer>
  static task::Task<Result<Answer>> known(Result<Answer> answer) {
    co_return answer;
  }
  template <typename Answer>
  static task::Task<Result<Answer>> read(task::Task<Result<wire::Message>> reply) {
    const Result<wire::Message> message = co_await reply;
    if (!message) co_return std::unexpected(message.error());
    co_return wire::from_message<Answer>(*message);
  }
  task::Task<Result<wire::Message>> send(std::uint8_t entry, wire::Message question) const;

  client::Process* process_;
  ClientOptions options_;
};

/// Returns each member's hourly digests for all hours later than `after`. See MemberDigest::more
/// for paging.
task::Task<Result<std::vector<MemberDigest>>> ask_digests(client::Process& process, GroupId group,
                                                          std::int64_t after);

}  // namespace cohort::sensors

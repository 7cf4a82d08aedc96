/// Three real members of the group "sensors" on SQLite stores, in a plant that runs in virtual
/// time. The hosts' wall clocks are separate from that time, so that a test can skip hours at once.
#pragma once

#include <array>
#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "sensors/adapters/sqlite_store.h"
#include "sensors/runs/run.h"
#include "unit/history/scratch_folder.h"
#include "unit/sensors/stored_plant.h"

namespace cohort::sensors {

inline constexpr std::array<std::uint16_t, 3> kSites{1, 2, 3};
inline constexpr std::int64_t kSecondNs = 1'000'000'000;
inline constexpr std::int64_t kMinuteNs = 60 * kSecondNs;
inline constexpr std::int64_t kYearNs = 365 * kDayNs;
/// 2026-12-27T00:00:00Z, so that a few days of data cross a month and a year.
inline constexpr WallTime kHistoryStart{20'814 * kDayNs};

/// Returns the first hour that starts at or after `time`.
inline std::int64_t first_full_hour(WallTime time) {
  return hour_of({time.ns + kHourNs - 1});
}

class HistoryPlant {
 public:
  explicit HistoryPlant(std::uint32_t level = kNewestLevel);

  std::int64_t change_level = kNewestLevel;  ///< The level that change() sends.

  // ---- hosts

  /// Returns the options for the site's next start.
  SqliteOptions& options(std::uint16_t site) { return host(site).options; }
  void start(std::uint16_t site);
  /// Stops the member. If a snapshot has been taken, reverts the store to it and returns true.
  bool stop(std::uint16_t site);
  /// Makes the writer copy the store's files as it begins that work for the n-th time from now.
  /// They are what a kill at that moment would leave.
  void schedule_snapshot(std::uint16_t site, StoreWork work, int nth) {
    host(site).snapshot_work = work;
    host(site).works_to_snapshot = nth;
  }
  /// Deletes the store. Requires: the member is stopped.
  void replace_disk(std::uint16_t site);
  bool is_running(std::uint16_t site) const { return group_.members.contains(site); }
  /// Returns true if the member has caught up, so that clients' queries may go to it.
  bool is_whole(std::uint16_t site) const;
  /// Requires: the member is running.
  SqliteStore& store(std::uint16_t site) { return *host(site).store; }
  StoreDigest digest(std::uint16_t site) { return store(site).digest().get().value(); }
  /// Returns what the site's members and stores have logged.
  std::string log(std::uint16_t site);
  const std::vector<std::string>& failures() const { return group_.failures; }
  test::Plant& daemons() { return group_.plant; }

  // ---- time

  WallTime now() const { return {now_ns_}; }
  /// Advances the hosts' wall clocks and the stores' monotonic clocks.
  void skip(std::int64_t duration_ns) { now_ns_ += duration_ns; }
  void set_clock_error(std::uint16_t site, std::int64_t ns) { host(site).clock_error_ns = ns; }
  /// Runs the plant in virtual time. Afterwards all stores are flushed.
  void run(Duration duration);
  /// Returns why the running members are not in sync, or an empty text.
  std::string difference();
  /// Runs until the members are in sync. Returns difference().
  std::string synchronize();

  // ---- clients

  /// Hands a reading to the station's collector. Returns false if the station has none.
  bool collect(const SensorInfo& sensor, const Reading& reading);
  /// Submits a change and returns the reply, or an empty message if the call failed.
  client::Message change(ChangeRequest request);
  /// Starts an import of the range. Returns its number, or zero if it was refused.
  std::int64_t begin_import(const ReadingRange& range);
  /// Returns false if the readings were refused. Requires: at most limits::kBatchReadings.
  bool import(const SensorInfo& sensor, const std::vector<Reading>& readings);
  /// Sends an ABCAST to the group, and waits until it has been delivered.
  void multicast(std::uint8_t entry, const client::Message& message);
  /// Sends a query to one member.
  template <typename Query>
  Result<typename Query::Answer> ask(std::uint16_t site, const Query& query) {
    const Result<client::Message> reply = call(site, Query::kEntry, wire::to_message(query));
    if (!reply) return std::unexpected(reply.error());
    return wire::from_message<typename Query::Answer>(*reply);
  }

 private:
  struct Host {
    SqliteOptions options;
    std::atomic<std::int64_t> clock_error_ns = 0;
    std::atomic<StoreWork> snapshot_work = StoreWork::kNothing;
    std::atomic<int> works_to_snapshot = 0;
    std::mutex log_mutex;
    std::string log;
    std::unique_ptr<SqliteStore> store;
    std::unique_ptr<Store> synchronous_store;
  };

  Host& host(std::uint16_t site) { return hosts_.at(site - 1U); }
  Result<client::Message> call(std::uint16_t site, std::uint8_t entry, client::Message message);
  /// Runs a task of the client process to its end.
  template <typename T>
  Result<T> finish(task::Task<Result<T>> task);
  client::Destinations to_group();

  ScratchFolder folder_;
  std::atomic<std::int64_t> now_ns_ = kHistoryStart.ns;
  std::array<Host, kSites.size()> hosts_;
  StoredPlant group_;  ///< Declared after the stores, which must outlive the members.
  test::App* client_ = nullptr;
};

}  // namespace cohort::sensors

#include "sensors/app/run_summarizer.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "sensors/app/catch_up.h"
#include "sensors/runs/run_record.h"

namespace cohort::sensors {

namespace {

constexpr Duration kSummaryPollInterval = millis(500);
constexpr Duration kSummaryRetryDelay = seconds(10);
/// Amount of work, measured in readings, after which the summarizer yields to other tasks.
constexpr std::uint64_t kReadingsPerTurn = 200'000;
/// Fixed costs of a query and of a run, expressed as equivalent numbers of readings.
constexpr std::uint64_t kReadingsPerQuery = 3'000;
constexpr std::uint64_t kReadingsPerRun = 100;
/// Each run that ends changes the hour in which it began, and a pass covers the whole hour. This
/// pause keeps a large plant from repeating its passes all the time.
constexpr Duration kRepeatDelayPerReading = std::chrono::microseconds(2);
constexpr std::size_t kMaxStatisticsBatchBytes = 512 * 1024;

}  // namespace

task::Task<void> RunSummarizer::run(GroupId group) {
  group_ = group;
  if (!co_await tools::until_plant_has(process_, feature::kLongHistory)) co_return;
  store_.finish_upgrade();
  while (!process_.closed()) {
    co_await process_.scheduler().sleep_for(kSummaryPollInterval);
    co_await send_invalidated();
    if (!handlers_.is_whole() || store_.needs().repair) continue;
    const std::vector<std::int64_t> due = find_due_hours();
    if (due.empty()) continue;
    SensorsByStation sensors;
    for (const auto& [name, id] : store_.sensors()) {
      const SensorInfo info = store_.state(id).info;
      if (!is_measurement(info)) sensors[info.station].push_back(id);
    }
    for (const std::int64_t hour : due) {
      const Result<void> done = co_await summarize(hour, sensors);
      if (done) continue;
      handlers_.log("cannot store run statistics; will retry: " + done.error().text);
      break;
    }
  }
}

std::vector<std::int64_t> RunSummarizer::find_due_hours() {
  const MonotonicTime now = process_.scheduler().now();
  const ChangedHours changed = store_.changed_hours(0, std::numeric_limits<std::int64_t>::max());
  std::erase_if(hours_, [&](const auto& each) {
    return !changed.contains(each.first) && now >= each.second.not_before;
  });
  const Duration quiet = handlers_.is_oldest() ? kQuietTime : kQuietTimeOfOthers;
  const std::int64_t current = hour_of(handlers_.wall_now());
  // Readings that are due to expire cannot wait until their hour is quiet.
  const bool is_urgent = store_.needs().statistics;
  std::vector<std::int64_t> due;
  for (const auto& [hour, change] : changed) {
    Hour& known = hours_[hour];
    if (known.change != change) {
      const Duration delay = quiet + (hour == current ? kCurrentHourDelay : Duration());
      known = {change, now, now + delay, false, known.not_before};
    }
    if (now >= std::max(known.next_try, known.not_before) || (is_urgent && !known.is_tried)) {
      due.push_back(hour);
    }
  }
  return due;
}

task::Task<Result<void>> RunSummarizer::summarize(std::int64_t hour,
                                                  const SensorsByStation& sensors) {
  const MonotonicTime now = process_.scheduler().now();
  Hour& known = hours_.at(hour);
  known.next_try = now + kSummaryRetryDelay;
  known.is_tried = true;
  const PendingRuns pending = now - known.changed_at < kMaxWaitForReadings
                                  ? PendingRuns::kSkip
                                  : PendingRuns::kMarkIncomplete;
  std::uint64_t change = known.change;
  auto runs = read_runs(store_, SliceRange().from(hour), SliceRange().to(hour), {});
  if (!runs) co_return std::unexpected(runs.error());
  std::map<std::string, std::vector<Run>> by_station;
  for (Run& run : *runs) by_station[run.station].push_back(std::move(run));
  StatisticsBatch batch{{}, hour, 0};
  std::size_t bytes = 0;
  bool has_sent = false;
  std::uint64_t total_work = 0;
  for (const auto& [station, own_runs] : by_station) {
    const auto own_sensors = sensors.find(station);
    if (own_sensors == sensors.end()) continue;
    for (const SensorId sensor : own_sensors->second) {
      // Do not store the temporary gaps that corruption causes; a later pass retries the hour.
      // Check both before and after the query, because the query can detect new corruption.
      const bool was_damaged = store_.needs().repair;
      auto update = update_statistics(store_, sensor, own_runs, pending, handlers_.last_import());
      if (!update) co_return std::unexpected(update.error());
      if (was_damaged || store_.needs().repair) co_return Result<void>{};
      if (update->has_pending_runs) change = 0;
      for (Event& record : update->records) {
        bytes += record.text.size();
        batch.records.push_back(std::move(record));
        if (batch.records.size() < StatisticsBatch::kMaxRecords && bytes < kMaxStatisticsBatchBytes)
          continue;
        const Result<void> sent = co_await send(batch);
        if (!sent) co_return sent;
        batch.records.clear();
        bytes = 0;
        has_sent = true;
      }
      const std::uint64_t work =
          update->readings + kReadingsPerQuery + (own_runs.size() * kReadingsPerRun);
      total_work += work;
      co_await pause_after(work);
    }
  }
  const Duration pause = static_cast<std::int64_t>(total_work) * kRepeatDelayPerReading;
  known.not_before = process_.scheduler().now() + std::min(pause, kMaxRepeatDelay);
  co_await pause_after(kReadingsPerQuery);
  // The hour is marked when the last batch is delivered, after all of its records.
  batch.change = change;
  if (has_sent || !batch.records.empty()) co_return co_await send(std::move(batch));
  if (change != 0) store_.mark_summarized(hour, change);
  co_return Result<void>{};
}

void RunSummarizer::invalidate(const Withdrawal& withdrawal, std::int64_t import) {
  for (const ReadingRange& range : withdrawal.stretches) {
    auto records = invalidate_statistics(store_, range, import);
    if (records) {
      std::ranges::move(*records, std::back_inserter(invalidated_));
    } else {
      handlers_.log("cannot mark the run statistics of " + range.sensor +
                    " as incomplete after a withdrawal: " + records.error().text);
    }
  }
}

task::Task<void> RunSummarizer::send_invalidated() {
  while (!invalidated_.empty()) {
    StatisticsBatch batch;
    std::size_t bytes = 0;
    for (const Event& record : invalidated_) {
      if (batch.records.size() == StatisticsBatch::kMaxRecords || bytes >= kMaxStatisticsBatchBytes)
        break;
      bytes += record.text.size();
      batch.records.push_back(record);
    }
    const std::ptrdiff_t count = std::ssize(batch.records);
    const Result<void> sent = co_await send(std::move(batch));
    if (!sent) co_return;  // The next poll tries again.
    invalidated_.erase(invalidated_.begin(), invalidated_.begin() + count);
  }
}

task::Task<Result<void>> RunSummarizer::send(StatisticsBatch batch) {
  client::Destinations to;
  to.groups.push_back(group_);
  client::Message message = wire::to_message(batch);
  const auto sent = co_await process_.multicast_numbered(
      client::Order::kTotal, std::move(to), StatisticsBatch::kEntry, std::move(message));
  if (!sent) co_return std::unexpected(sent.error());
  // Waits for the disk, so that the records do not displace readings from the store's queue.
  const Result<StoreDigest> written = co_await digest_of(process_, store_, kNoHours);
  co_return written ? Result<void>() : std::unexpected(written.error());
}

task::Task<void> RunSummarizer::pause_after(std::uint64_t readings) {
  work_ += readings;
  if (work_ < kReadingsPerTurn) co_return;
  work_ = 0;
  co_await process_.scheduler().sleep_for(millis(2));
}

Result<void> RunSummarizer::store(const client::Delivery& delivery) {
  const auto batch = wire::from_message<StatisticsBatch>(delivery.message);
  if (!batch) {
    handlers_.log("run statistics rejected: " + batch.error().text);
    return {};
  }
  // A member that does not know a sensor yet fetches its records when it catches up.
  for (const Event& record : batch->records) {
    if (auto stored = store_.append_event(record); is_broken(stored)) return stored;
  }
  if (delivery.sender == process_.id() && batch->change != 0) {
    store_.mark_summarized(batch->hour, batch->change);
  }
  return {};
}

}  // namespace cohort::sensors

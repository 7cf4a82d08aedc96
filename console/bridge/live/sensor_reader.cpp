#include "console/bridge/live/sensor_reader.h"

#include <algorithm>
#include <map>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/polling/polling.h"

namespace cohort::console {

namespace {

constexpr std::int64_t kBackNs = 3'600 * kNsPerSecond;
/// An answer covers at most this much, so that it stays within the store's limits.
constexpr std::int64_t kStretchNs = 120 * kNsPerSecond;
/// Readings may come to the store this much after they were taken.
constexpr std::int64_t kLateReadingNs = 3 * kNsPerSecond;
constexpr Duration kPeriod = seconds(2);
constexpr std::int64_t kMaxSensorsPerPeriod = 1'000;

}  // namespace

task::Task<void> SensorReader::readCatalogue() {
  const auto listed = co_await store_.sensors();
  if (!listed) co_return;
  sensorCount_ = std::ssize(*listed);
  SensorCatalogue catalogue;
  for (const auto& sensor : *listed) catalogue.sensors.append(sensorInfoFrom(sensor));
  if (reads_on_) {
    for (const SensorInfo& sensor : std::as_const(catalogue.sensors)) {
      follow(sensor.name.toStdString());
    }
  }
  tell_({client::Loop::wall_now().ns / kNsPerMs, std::move(catalogue)});
}

void SensorReader::follow(const std::string& sensor) {
  if (!followed_.insert(sensor).second) return;
  if (tails_.empty() || tails_.back().sensors.size() == sensors::limits::kSensorsPerInterval) {
    tails_.emplace_back();
  }
  tails_.back().sensors.push_back(sensor);
  tails_.back().newest.emplace_back();
}

void SensorReader::take(Tail& tail, const sensors::IntervalAnswer& answer, WallTime asked) {
  std::map<std::uint32_t, SampleBlock> blocks;
  for (const sensors::IntervalSample& sample : answer.samples) {
    if (sample.sensor >= tail.sensors.size()) continue;
    if (sample.reading.time <= tail.newest[sample.sensor]) continue;
    tail.newest[sample.sensor] = sample.reading.time;
    SampleBlock& block = blocks[sample.sensor];
    block.sensor = textFrom(tail.sensors[sample.sensor]);
    block.samples.append(sampleFrom(sample.reading));
  }
  for (auto& [sensor, block] : blocks) {
    tell_({client::Loop::wall_now().ns / kNsPerMs, std::move(block)});
  }
  const bool cut = answer.samples.size() < answer.certain + answer.possible;
  tail.from = cut ? answer.samples.back().reading.time
                  : WallTime{std::max(tail.from.ns, asked.ns - kLateReadingNs)};
}

/// The clock was set back: what was read before is dated ahead.
void SensorReader::goBack(Tail& tail, WallTime to) {
  tail.from = to;
  for (WallTime& newest : tail.newest) newest = std::min(newest, to);
}

task::Task<bool> SensorReader::readOn(Tail& tail) {
  const WallTime now = client::Loop::wall_now();
  if (tail.from > now) goBack(tail, {now.ns - kLateReadingNs});
  tail.from.ns = std::max(tail.from.ns, now.ns - kBackNs);
  sensors::IntervalQuery question;
  question.sensors = tail.sensors;
  question.from = tail.from;
  question.to = WallTime{std::min(now.ns, tail.from.ns + kStretchNs)};
  question.limit = sensors::limits::kIntervalSamples;
  const bool behind = question.to < now;
  const WallTime before = tail.from;
  const Result<sensors::IntervalAnswer> answer = co_await store_.ask(question);
  if (!answer) co_return false;
  take(tail, *answer, question.to);
  co_return tail.from > before && (behind || answer->samples.size() == question.limit);
}

task::Task<void> SensorReader::run() {
  while (!host_.stopping()) {
    co_await readCatalogue();
    for (std::size_t at = 0; at < tails_.size(); ++at) {
      for (bool more = true; more && !host_.stopping();) more = co_await readOn(tails_[at]);
    }
    co_await sleepUntilNextPoll(host_.scheduler(),
                                kPeriod * periodFactor(sensorCount_, kMaxSensorsPerPeriod));
  }
}

}  // namespace cohort::console

#include "sensors/forward/adapters/forwarder.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "sensors/adapters/taken_log.h"
#include "sensors/forward/adapters/printable.h"
#include "sensors/forward/batch_splitting.h"
#include "sensors/forward/sink_progress.h"
#include "sensors/forward/wafer_label.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

namespace {

/// How often a store without new readings is looked at.
constexpr Duration kLook = millis(200);
/// Time to wait for a measurement's annotation, which the store writes just after the values.
constexpr Duration kLabelTimeout = seconds(2);
/// Duration of the warning after a single incident.
constexpr Duration kIncidentDuration = seconds(60);

}  // namespace

struct Forwarder::State : std::enable_shared_from_this<Forwarder::State> {
  State(net::Runtime& the_runtime, ForwarderOptions the_options, std::unique_ptr<Sink> the_sink,
        std::function<void(const SinkReport&)> the_call)
      : runtime(the_runtime),
        options(std::move(the_options)),
        sink(std::move(the_sink)),
        on_report(std::move(the_call)),
        watch(the_runtime, [this] { look_after(); }) {}

  // ---- the forwarder's thread
  void run();
  Result<void> open_log();
  /// Hands over one page. Returns whether there was anything.
  Result<bool> forward();
  Result<Rejections> deliver(std::span<const ForwardedReading> readings);
  void update_stations();
  Result<std::vector<ForwardedReading>> described(const TakenPage& page);
  Result<const WaferValue*> find_wafer(const TakenReading& taken, MonotonicTime deadline);
  void note_incidents(const TakenPage& page);
  void update_state(const Result<bool>& moved);
  void tell(bool at_once);
  void pause(Duration duration);
  bool is_stopping();

  net::Runtime& runtime;
  const ForwarderOptions options;
  const std::unique_ptr<Sink> sink;
  std::optional<TakenLog> log;
  std::optional<SinkProgress> progress;
  std::map<SensorId, SensorInfo> infos;   ///< of one page
  std::deque<WaferValue> wafers;          ///< Origins of the page's measurements.
  std::map<SensorId, WaferLabel> labels;  ///< Each sensor's most recent label in the page.
  /// Time up to which withdrawals have been considered.
  WallTime checked_withdrawal = options.from ? options.from->time : net::Runtime::wall_now();
  std::optional<TakenPlace> failed_at;  ///< Furthest place reached during the current failure.
  std::string incident;
  MonotonicTime incident_end{};
  SinkReport report;
  SinkReport told;
  MonotonicTime told_at{};

  // ---- shared
  std::atomic<MonotonicTime> delivering = kNever;  ///< since when; kNever: it does not
  std::mutex mutex;
  std::condition_variable wake;
  bool stopping = false;
  bool ended = false;
  std::optional<std::set<std::string>> pending_stations;

  // ---- the loop's thread
  const std::function<void(const SinkReport&)> on_report;
  void look_after();
  void stop();
  bool closed = false;
  net::Alarm watch;
  std::thread thread;
};

bool Forwarder::State::is_stopping() {
  const std::scoped_lock lock(mutex);
  return stopping;
}

void Forwarder::State::pause(Duration duration) {
  std::unique_lock lock(mutex);
  wake.wait_for(lock, duration, [this] { return stopping; });
}

void Forwarder::State::tell(bool at_once) {
  const MonotonicTime now = net::Runtime::now();
  if (report == told || (!at_once && now - told_at < kReport)) return;
  told = report;
  told_at = now;
  runtime.post([self = shared_from_this(), copy = report] {
    if (!self->closed) self->on_report(copy);
  });
}

Result<void> Forwarder::State::open_log() {
  if (log) return {};
  auto opened = TakenLog::open(options.store);
  if (!opened) return std::unexpected(opened.error());
  if (!progress) {
    TakenPlace from;
    if (options.from) {
      const auto found = opened->find(*options.from);
      if (!found) return std::unexpected(found.error());
      from = found->value_or(TakenPlace{});
    }
    progress.emplace(from, sink->in_doubt());
    report.mark = options.from;
  }
  log = std::move(*opened);
  return {};
}

/// Returns null if the measurement has no label by the deadline, as after an import.
Result<const WaferValue*> Forwarder::State::find_wafer(const TakenReading& taken,
                                                       MonotonicTime deadline) {
  const WallTime time = taken.reading.time;
  while (!labels[taken.sensor].covers(time)) {
    const auto annotations = log->annotations_at(taken.sensor, time);
    if (!annotations) return std::unexpected(annotations.error());
    for (const Event& annotation : *annotations) {
      if (auto label = WaferLabel::parse(annotation)) labels[taken.sensor] = std::move(*label);
    }
    if (labels[taken.sensor].covers(time)) break;
    if (net::Runtime::now() >= deadline || is_stopping()) return nullptr;
    pause(kLook);
  }
  return &wafers.emplace_back(labels[taken.sensor].value_at(time));
}

Result<std::vector<ForwardedReading>> Forwarder::State::described(const TakenPage& page) {
  infos.clear();
  wafers.clear();
  labels.clear();
  const MonotonicTime deadline = net::Runtime::now() + kLabelTimeout;
  std::vector<ForwardedReading> readings;
  readings.reserve(page.readings.size());
  for (const TakenReading& taken : page.readings) {
    auto known = infos.find(taken.sensor);
    if (known == infos.end()) {
      auto info = log->info(taken.sensor);
      if (!info) return std::unexpected(info.error());
      known = infos.emplace(taken.sensor, std::move(*info)).first;
    }
    Result<const WaferValue*> wafer = nullptr;
    if (is_measurement(known->second)) wafer = find_wafer(taken, deadline);
    if (!wafer) return std::unexpected(wafer.error());
    readings.push_back({&known->second, taken.reading, *wafer});
  }
  return readings;
}

void Forwarder::State::note_incidents(const TakenPage& page) {
  const bool has_withdrawal = log->last_withdrawal() > checked_withdrawal;
  if (has_withdrawal) checked_withdrawal = log->last_withdrawal();
  if (page.is_after_a_loss) {
    incident = "missed readings that expired before they were sent; keep readings for longer";
  } else if (has_withdrawal && sink->ignores_corrections()) {
    incident =
        "cannot receive corrections of the withdrawn readings; grant SELECT and UPDATE on table "
        "readings, then rename the sink to resend them";
  } else {
    return;
  }
  incident_end = net::Runtime::now() + kIncidentDuration;
}

/// Times each request separately, because splitting a page can take many requests.
Result<Rejections> Forwarder::State::deliver(std::span<const ForwardedReading> readings) {
  if (is_stopping()) return make_error(Errc::kClosed, "forwarding stopped");
  delivering = net::Runtime::now();
  Result<Rejections> result = sink->deliver(readings);
  delivering = kNever;
  return result;
}

void Forwarder::State::update_stations() {
  const std::scoped_lock lock(mutex);
  if (pending_stations) sink->set_connected_stations(*pending_stations);
  pending_stations.reset();
}

Result<bool> Forwarder::State::forward() {
  if (auto ok = open_log(); !ok) return std::unexpected(ok.error());
  const auto page = log->read(progress->next(), kPageReadings);
  if (!page) return std::unexpected(page.error());
  if (page->readings.empty()) {
    delivering = net::Runtime::now();  // The sink may contact its destination, which may hang.
    const Result<void> checked = sink->idle();
    delivering = kNever;
    if (!checked) return std::unexpected(checked.error());
    return false;
  }
  const auto readings = described(*page);
  if (!readings) return std::unexpected(readings.error());
  const auto rejected =
      deliver_with_splitting(*readings, [this](auto batch) { return deliver(batch); });
  if (!rejected) return std::unexpected(rejected.error());
  std::optional<ReadingKey> all_before;
  if (page->all_before) {
    all_before = {infos.at(page->all_before->sensor).name, page->all_before->reading.time};
  }
  progress->delivered(page->next, std::move(all_before), net::Runtime::now());
  report.delivered += readings->size();
  report.refused += rejected->count;
  if (rejected->count > 0) report.rejection = printable_line(rejected->reason);
  report.losses += page->is_after_a_loss ? 1U : 0U;
  note_incidents(*page);
  report.newest = readings->back().reading.time;
  report.has_all = readings->size() < kPageReadings;  // the store had no more
  return true;
}

/// After a failure, the readings in doubt are resent first. Their delivery is not yet a recovery,
/// because the reading that caused the failure may follow.
void Forwarder::State::update_state(const Result<bool>& moved) {
  const TakenPlace place = progress ? progress->next() : TakenPlace{};
  const bool is_resending = failed_at && failed_at->store == place.store && place <= *failed_at;
  if (!moved) {
    if (!is_resending) failed_at = place;
    report.state = SinkReport::State::kFailing;
    report.fault = printable_line(moved.error().text);
  } else if (!*moved || !is_resending) {
    failed_at.reset();
    report.state = SinkReport::State::kWorking;
    report.fault.clear();
  }
}

void Forwarder::State::run() {
  while (!is_stopping()) {
    update_stations();
    const auto moved = forward();
    if (is_stopping()) break;
    const auto before = report.state;
    update_state(moved);
    if (!moved || !*moved) report.has_all = moved.has_value();
    if (progress) {
      progress->settle(net::Runtime::now());
      if (progress->mark()) report.mark = progress->mark();
    }
    report.warning =
        net::Runtime::now() < incident_end ? incident : printable_line(sink->warning());
    tell(report.state != before);
    if (!moved) {
      log.reset();  // a store that was begun anew has other files
      pause(progress ? progress->failed(net::Runtime::now()) : SinkProgress::kFirstPause);
    } else if (!*moved) {
      pause(kLook);
    }
  }
  const std::scoped_lock lock(mutex);
  ended = true;
  wake.notify_all();
}

/// A system that keeps the connection open without an answer is as dead as one that is gone.
void Forwarder::State::look_after() {
  const MonotonicTime since = delivering;
  if (since != kNever && net::Runtime::now() - since > kPatience) sink->interrupt();
  watch.set_in(seconds(1));
}

void Forwarder::State::stop() {
  closed = true;
  watch.cancel();
  std::unique_lock lock(mutex);
  stopping = true;
  wake.notify_all();
  // Again and again: the delivery may begin just now.
  while (!ended) {
    sink->interrupt();
    wake.wait_for(lock, millis(20), [this] { return ended; });
  }
  lock.unlock();
  thread.join();
}

Forwarder::Forwarder(net::Runtime& runtime, ForwarderOptions options, std::unique_ptr<Sink> sink,
                     std::function<void(const SinkReport&)> on_report)
    : state_(std::make_shared<State>(runtime, std::move(options), std::move(sink),
                                     std::move(on_report))) {
  state_->thread = std::thread([state = state_] { state->run(); });
  state_->look_after();
}

void Forwarder::set_connected_stations(std::set<std::string> stations) {
  const std::scoped_lock lock(state_->mutex);
  state_->pending_stations = std::move(stations);
}

Forwarder::~Forwarder() {
  state_->stop();
}

}  // namespace cohort::sensors

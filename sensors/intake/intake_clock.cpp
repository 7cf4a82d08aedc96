// Handles clock jumps while readings are ingested. Station clocks timestamp the readings, and
// collector clocks are used to detect sensors that have stopped sending.
#include <algorithm>
#include <cstdlib>

#include "sensors/catalogue/replicated_texts.h"
#include "sensors/intake/intake.h"

namespace cohort::sensors {

namespace {

/// Number of sampling periods without a reading after which a sensor is considered silent. A margin
/// for batching is added.
constexpr std::int64_t kSilentPeriods = 3;
constexpr std::int64_t kSlackNs = 1'000'000'000;
/// Default sampling period, used if a sensor has sent only one reading since an interruption.
constexpr std::int64_t kDefaultPeriodNs = 10'000'000'000;
/// Placeholder for an unknown interval between batches. It is nonzero because zero indicates a
/// repeated batch.
constexpr std::int64_t kUnknownSince = 1;
/// Maximum duration of a clock-jump event. If the jump is larger, the event covers only the
/// readings with incorrect timestamps. The interval before those readings is excluded, because it
/// could span years.
constexpr std::int64_t kMaxClockEventNs = 24 * kHourNs;

bool is_long(std::int64_t silence_ns, std::int64_t period_ns) {
  return (silence_ns - kSlackNs) / kSilentPeriods > period_ns;
}

}  // namespace

/// Handles a collector whose clock was set back. Batches arrive in order, so a decreasing send time
/// indicates such a jump. Send times recorded before the jump are no longer valid for detecting
/// sensor timeouts.
void Intake::follow_clock(ProcessId from, WallTime sent) {
  const auto [previous, is_first] = last_sent_.try_emplace(from, sent);
  if (!is_first && std::exchange(previous->second, sent) <= sent) return;
  std::vector<Stream*> own;
  WallTime latest = sent;
  for (auto& [name, stream] : streams_) {
    const auto station = stations_.find(stream.info.station);
    if (station == stations_.end() || station->second.speaker != from) continue;
    own.push_back(&stream);
    latest = std::max(latest, stream.heard);
  }
  if (latest == sent) return;
  const std::int64_t back = latest.ns - sent.ns + kUnknownSince;
  for (Stream* const stream : own) {
    stream->heard.ns = std::max<std::int64_t>(0, stream->heard.ns - back);
  }
}

/// Records a gap if the sensor has sent no readings for too long, even if its link was up.
void Intake::detect_silence(Stream& stream, WallTime sent) const {
  const std::int64_t silence = sent.ns - std::exchange(stream.heard, sent).ns;
  const bool is_known = stream.newest && stream.period_ns > 0 && stream.interrupted.empty();
  if (!is_known || !is_long(silence, stream.period_ns)) return;
  stream.interrupted = format_text<wording::kSensorSilent>(level_);
}

/// Updates the estimated sampling period from the interval between two readings. To guard against
/// clock jumps, the interval is capped at the time between the batches that contained them.
void Intake::learn_period(Stream& stream, WallTime time, const Source& source) {
  const bool is_known = stream.newest && source.since_ns > kUnknownSince;
  if (!is_known) return;
  const std::int64_t step = std::min(time.ns - stream.newest->ns, source.since_ns);
  const std::int64_t period = stream.period_ns;
  if (step < 0 || (period > 0 && is_long(step, period))) return;
  stream.period_ns = period == 0 ? step : period + (step - period) / 8;
}

bool Intake::is_silent(const std::string& sensor, WallTime sent) const {
  const auto stream = streams_.find(sensor);
  if (stream == streams_.end() || !stream->second.newest) return true;
  const std::int64_t period = stream->second.period_ns;
  return is_long(sent.ns - stream->second.heard.ns, period > 0 ? period : kDefaultPeriodNs);
}

/// Checks for a clock jump between the stream's last reading and `time`. After a jump, earlier
/// readings are no longer used for derived sensors. After a backward jump, their timestamps are
/// also flagged as wrong.
void Intake::detect_clock_jump(const Stream& stream, WallTime time) {
  const WallTime last = *stream.newest;
  const std::int64_t step = time.ns - last.ns;
  const bool is_back = step < -limits::kAheadNs;
  const bool is_ahead = step > limits::kAheadNs && is_long(step, stream.period_ns);
  if (!is_back && !is_ahead) return;
  for (auto& [derived, parts] : fresh_) {
    std::erase_if(parts, [time](const auto& part) {
      return std::abs(part.second.time.ns - time.ns) > limits::kAheadNs;
    });
  }
  if (!is_back) return;
  const WallTime from = -step > kMaxClockEventNs ? last : time;
  Event event{from, last, EventKind::kClock};
  event.station = stream.info.station;
  event.who = "clock";
  event.text = format_text<wording::kClockAhead>(level_);
  Event& known = set_back_.try_emplace(stream.info.station, event).first->second;
  known.from = std::min(known.from, event.from);
  known.to = std::max(known.to, event.to);
}

Result<void> Intake::store_clock_events() {
  for (const auto& [station, event] : std::exchange(set_back_, {})) {
    if (auto ok = store_.append_event(event); is_broken(ok)) return ok;
  }
  return {};
}

}  // namespace cohort::sensors

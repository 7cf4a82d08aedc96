#include "sensors/store/event.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "platform/base/limits.h"

namespace cohort::sensors {

namespace {

constexpr std::array<std::string_view, kEventKinds> kNames{
    "annotation",  "correction", "gap",       "view change", "alarm", "alarm cleared",
    "unit change", "catalogue",  "forwarder", "clock",       "import"};

Result<void> check_length(std::string_view what, const std::string& text, std::size_t limit) {
  if (text.size() <= limit) return {};
  return make_error(Errc::kInvalidArgument, "the event field '" + std::string(what) + "' is " +
                                                std::to_string(text.size()) +
                                                " bytes long; the maximum is " +
                                                std::to_string(limit));
}

bool needs_sensor(EventKind kind) {
  return kind == EventKind::kCorrection || kind == EventKind::kGap ||
         kind == EventKind::kUnitChange;
}

}  // namespace

std::string_view to_string(EventKind kind) {
  return kNames.at(static_cast<std::size_t>(kind));
}

std::optional<EventKind> event_kind_of(std::string_view name) {
  const auto found = std::ranges::find(kNames, name);
  if (found == kNames.end()) return std::nullopt;
  return static_cast<EventKind>(found - kNames.begin());
}

bool matches(const Event& event, const EventFilter& filter) {
  const bool is_wanted = filter.kinds.empty()
                             ? !is_record(event.kind)
                             : std::ranges::find(filter.kinds, event.kind) != filter.kinds.end();
  return is_wanted && event.from >= filter.min_start &&
         (filter.station.empty() || filter.station == event.station) &&
         (filter.sensor.empty() || filter.sensor == event.sensor);
}

Result<void> check_event(const Event& event) {
  if (event.from.ns < 0 || event.to < event.from || event.to.ns > limits::kTimeNs) {
    return make_error(
        Errc::kInvalidArgument,
        "invalid time range " + std::to_string(event.from.ns) + " to " +
            std::to_string(event.to.ns) +
            " ns: an event must be between 1970 and 2100 and must not end before it starts");
  }
  if (is_record(event.kind)) return check_length("text", event.text, kMaxRecordBytes);
  if (static_cast<std::size_t>(event.kind) >= kEventKinds) {
    return make_error(Errc::kInvalidArgument, "unknown event kind");
  }
  if (event.value && !std::isfinite(*event.value)) {
    return make_error(Errc::kInvalidArgument, "the event value must be a finite number");
  }
  if (needs_sensor(event.kind) && event.sensor.empty()) {
    return make_error(
        Errc::kInvalidArgument,
        "an event of kind '" + std::string(to_string(event.kind)) + "' requires a sensor");
  }
  if (auto ok = check_length("station", event.station, cohort::limits::kNameBytes); !ok) return ok;
  if (auto ok = check_length("sensor", event.sensor, cohort::limits::kNameBytes); !ok) return ok;
  if (auto ok = check_length("who", event.who, cohort::limits::kNameBytes); !ok) return ok;
  return check_length("text", event.text, limits::kEventTextBytes);
}

}  // namespace cohort::sensors

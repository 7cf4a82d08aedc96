#include "sensors/app/drop_alarms.h"

#include "sensors/store/limits.h"

namespace cohort::sensors {

namespace {

wire::Message drop_alarm_body(const std::string& station, const std::string& text, bool is_set) {
  wire::Message body;
  body.set("station", station).set("name", "readings").set("priority", 2);
  return body.set("text", text).set("set", is_set);
}

}  // namespace

std::optional<wire::Message> DropAlarms::raise(const std::string& station, const std::string& text,
                                               MonotonicTime now) {
  if (const auto found = alarms_.find(station); found != alarms_.end()) {
    Alarm& alarm = found->second;
    alarm.last_drop_at = now;
    if (alarm.text == text || now - alarm.reported_at < kClearDelay) return std::nullopt;
  } else if (alarms_.size() == limits::kStations) {
    return std::nullopt;
  }
  alarms_[station] = {text, now, now};
  return drop_alarm_body(station, text, true);
}

std::vector<wire::Message> DropAlarms::take_cleared(MonotonicTime now) {
  std::vector<wire::Message> cleared;
  std::erase_if(alarms_, [&](const auto& entry) {
    if (now - entry.second.last_drop_at < kClearDelay) return false;
    cleared.push_back(drop_alarm_body(entry.first, entry.second.text, false));
    return true;
  });
  return cleared;
}

std::vector<wire::Message> DropAlarms::active() const {
  std::vector<wire::Message> bodies;
  bodies.reserve(alarms_.size());
  for (const auto& [station, alarm] : alarms_) {
    bodies.push_back(drop_alarm_body(station, alarm.text, true));
  }
  return bodies;
}

}  // namespace cohort::sensors

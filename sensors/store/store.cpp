#include "sensors/store/store.h"

namespace cohort::sensors {

Result<Event> Store::completed(Event event, const std::map<std::string, SensorId>& names) const {
  if (auto ok = check_event(event); !ok) return std::unexpected(ok.error());
  if (event.value) *event.value += 0.0;  // SQLite has no -0.0, and stores are compared bit by bit
  if (event.sensor.empty()) return event;
  const auto found = names.find(event.sensor);
  if (found == names.end()) {
    return make_error(Errc::kInvalidArgument, "an event refers to sensor '" + event.sensor +
                                                  "', which is not in the store");
  }
  event.station = state(found->second).info.station;
  return event;
}

Result<void> Store::append_gap(SensorId sensor, const Gap& gap) {
  Event event{gap.from, gap.to, EventKind::kGap};
  event.sensor = state(sensor).info.name;
  event.text = clipped_reason(gap.reason);
  return append_event(event);
}

Result<std::vector<Gap>> StoreView::gaps(SensorId sensor, WallTime from, WallTime to,
                                         std::size_t limit) const {
  const EventFilter filter{.kinds = {EventKind::kGap}, .sensor = state(sensor).info.name};
  const auto found = events(from, to, filter, limit);
  if (!found) return std::unexpected(found.error());
  std::vector<Gap> gaps;
  for (const Event& event : *found)
    gaps.push_back({event.from, event.to, clipped_reason(event.text)});
  return gaps;
}

Result<SensorId> StoreView::find(const std::string& name) const {
  const auto known = sensors();
  const auto found = known.find(name);
  if (found != known.end()) return found->second;
  return make_error(Errc::kInvalidArgument,
                    "there is no sensor '" + name + "'; check the list of sensors");
}

Error too_many_readings() {
  return {Errc::kLimit, "the query covers more than " + std::to_string(limits::kReadingsVisited) +
                            " readings; use a shorter time range"};
}

}  // namespace cohort::sensors

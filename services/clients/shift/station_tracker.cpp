#include "services/clients/shift/station_tracker.h"

#include <algorithm>
#include <ranges>
#include <tuple>
#include <utility>

#include "services/clients/news/api.h"
#include "services/plant_book/types/replicated_texts.h"

namespace cohort::services::shift {

StationTracker::StationTracker(const recorder::Moment& start) {
  if (!start.unknown().alarms) {
    for (const auto& [name, row] : start.alarms()) apply_alarm(row);
  }
  if (start.unknown().lots) return;
  for (const auto& [name, row] : start.stations()) apply_row(row);
}

void StationTracker::apply(const recorder::Entry& entry) {
  const wire::Message& body = entry.body;
  // A station that is missing from a snapshot has been removed from the plant.
  if (entry.subject == news::kLotsSnapshot && body.flag("first")) invalidate(entry.plant_ms);
  if (entry.subject == news::kAlarmsSnapshot && body.flag("first")) {
    for (auto& [name, station] : stations_) station.alarms.clear();
  }
  for (const wire::Message& row : body.list("alarms")) apply_alarm(row);
  for (const wire::Message& row : body.list("changed_stations")) apply_row(row);
}

void StationTracker::invalidate(std::int64_t at_ms) {
  for (auto& [name, station] : stations_) interrupt(station, station.loss_ms.value_or(at_ms));
}

void StationTracker::note_loss(std::int64_t at_ms) {
  for (auto& [name, station] : stations_) {
    if (!station.loss_ms) station.loss_ms = at_ms;
  }
}

void StationTracker::interrupt(Station& station, std::int64_t at_ms) {
  if (!station.is_down()) return;
  station.outages.back().to_ms = at_ms;
  station.is_interrupted = true;
}

void StationTracker::apply_row(const wire::Message& row) {
  Station& station = stations_[row.text("station")];
  if (const auto loss_ms = std::exchange(station.loss_ms, std::nullopt))
    interrupt(station, *loss_ms);
  Outage next{row.text("state"), row.text("state_reason"), row.integer("state_since_ms")};
  const bool is_unchanged = std::exchange(station.since_ms, next.from_ms) == next.from_ms;
  if (std::exchange(station.is_interrupted, false)) {
    std::optional<std::int64_t>& to_ms = station.outages.back().to_ms;
    if (is_unchanged || next.from_ms <= to_ms) to_ms.reset();
  }
  if (station.is_down()) {
    Outage& current = station.outages.back();
    if (current.state == next.state && current.reason == next.reason) return;
    current.to_ms = next.from_ms;
  }
  if (next.state == "standby" || next.state == "productive") return;
  station.outages.push_back(std::move(next));
  explain_breakdown(station);
}

void StationTracker::apply_alarm(const wire::Message& row) {
  // Tool alarms are named station.STATION.ID. Cohort itself raises "silent" and "obstacle".
  constexpr std::string_view kPrefix = "station.";
  const std::string name = row.text("alarm");
  if (!name.starts_with(kPrefix) || name.ends_with(".silent") || name.ends_with(".obstacle"))
    return;
  const std::string rest = name.substr(kPrefix.size());
  Station& station = stations_[rest.substr(0, rest.find('.'))];
  if (!row.flag("active")) {
    station.alarms.erase(name);
  } else if (station.alarms.insert_or_assign(name, row).second) {
    explain_breakdown(station);
  }
}

void StationTracker::explain_breakdown(Station& station) {
  if (!station.is_down() || station.alarms.empty()) return;
  Outage& outage = station.outages.back();
  const auto& generic = dispatch::texts::kReportedByStation;
  const bool is_generic = outage.reason == generic.current || outage.reason == generic.legacy;
  if (!is_generic || outage.state != "unscheduled-down") return;
  const auto rank = [](const wire::Message& alarm) {
    return std::pair(alarm.integer("priority"), -alarm.integer("raised_ns"));
  };
  outage.alarm = std::ranges::min(station.alarms | std::views::values, {}, rank).text("text");
}

std::vector<Downtime> StationTracker::downtime(std::int64_t from_ms, std::int64_t to_ms) const {
  std::vector<Downtime> rows;
  for (const auto& [name, station] : stations_) {
    std::map<std::pair<std::string, std::string>, Downtime> by_cause;
    for (const Outage& outage : station.outages) {
      const std::string& reason = outage.alarm.empty() ? outage.reason : outage.alarm;
      Downtime& row =
          by_cause.try_emplace({outage.state, reason}, Downtime{name, outage.state, reason})
              .first->second;
      ++row.count;
      const std::int64_t end_ms = std::min(outage.to_ms.value_or(to_ms), to_ms);
      row.down_ms += std::max<std::int64_t>(0, end_ms - std::max(outage.from_ms, from_ms));
      if (!outage.to_ms) row.ongoing_ms = std::max<std::int64_t>(0, to_ms - outage.from_ms);
    }
    for (auto& [cause, row] : by_cause) rows.push_back(std::move(row));
  }
  std::ranges::sort(rows, {}, [](const Downtime& row) {
    return std::tuple(!row.ongoing_ms, -row.down_ms, row.station, row.reason);
  });
  return rows;
}

}  // namespace cohort::services::shift

#include "services/dispatch/rules/station_states.h"

#include <utility>

namespace cohort::services::dispatch {
namespace {

/// A station that people have taken out of use may be silent.
bool is_missed(const BookStation& station, bool works) {
  const bool is_out = station.decided == EquipmentState::kNonScheduled ||
                      station.decided == EquipmentState::kScheduledDown ||
                      station.pm.started_ms.has_value();
  return station.condition == Condition::kSilent && (works || !is_out);
}

void reindex_station(Change& change, std::string_view name) {
  for (const std::size_t index : change.book.stations.named(name)) {
    change.queues.on_state_changed(change.book, index);
  }
}

}  // namespace

Result<void> carry_out(Change& change, const StationCondition& reported) {
  const std::vector<BookStation*> entries = find_stations(change.book, reported.station);
  if (entries.empty()) return invalid("station '{}' is unknown", reported.station);
  for (BookStation* const station : entries) {
    // The same report may come again, by another way.
    if (reported.at_ms < station->reported_ms) continue;
    station->reported_ms = reported.at_ms;
    // People who work on it may switch it off.
    const bool is_attended =
        reported.condition == Condition::kSilent && station->condition == Condition::kMaintenance;
    if (is_attended) continue;
    if (std::exchange(station->condition, reported.condition) == reported.condition) continue;
    const auto order = change.book.orders.find(station->order);
    update_equipment_state(change.book, *station, reported.at_ms,
                           order != change.book.orders.end() && order->second.started);
  }
  reindex_station(change, reported.station);
  return {};
}

Result<void> carry_out(Change& change, const SetStation& set) {
  if (auto reason = check_reason(change.book, set.reason); !reason) return reason;
  const std::vector<BookStation*> entries = find_stations(change.book, set.station);
  if (entries.empty()) return invalid("station '{}' is unknown", set.station);
  if (set.state == EquipmentState::kProductive) {
    return invalid<texts::kProductiveIsAutomatic>(change.book);
  }
  // A person is believed until the station reports something else: its last report may be old.
  const bool lets_it_work = set.state == EquipmentState::kStandby;
  for (BookStation* const station : entries) {
    if (lets_it_work) station->condition = Condition::kUp;
    station->decided = lets_it_work ? std::nullopt : std::optional(set.state);
    station->decided_reason = lets_it_work ? std::string() : set.reason;
    if (station->order == 0)
      update_equipment_state(change.book, *station, change.book.now_ms, false);
  }
  reindex_station(change, set.station);
  return {};
}

std::vector<BookStation*> find_stations(Book& book, std::string_view name) {
  std::vector<BookStation*> entries;
  for (const std::size_t index : book.stations.named(name)) {
    entries.push_back(&book.stations.edit(index));
  }
  return entries;
}

void update_equipment_state(const Book& book, BookStation& station, PlantTime at_ms, bool works) {
  if (station.condition == Condition::kFailed) {
    station.log.enter(EquipmentState::kUnscheduledDown, at_ms,
                      format_text<texts::kReportedByStation>(book.level));
  } else if (is_missed(station, works)) {
    station.log.enter(EquipmentState::kUnscheduledDown, at_ms,
                      format_text<texts::kNotResponding>(book.level));
  } else if (station.condition == Condition::kMaintenance) {
    station.log.enter(EquipmentState::kScheduledDown, at_ms,
                      format_text<texts::kReportedByStation>(book.level));
  } else if (works) {
    station.log.enter(EquipmentState::kProductive, at_ms);
  } else if (station.pm.started_ms && !station.decided) {
    station.log.enter(EquipmentState::kScheduledDown, at_ms, "PM " + station.pm.due_plan);
  } else {
    station.log.enter(station.decided.value_or(EquipmentState::kStandby), at_ms,
                      station.decided_reason);
  }
}

void record_work(const Book& book, BookStation& station, PlantTime from_ms, PlantTime to_ms) {
  if (station.log.state == EquipmentState::kStandby)
    update_equipment_state(book, station, from_ms, true);
  update_equipment_state(book, station, to_ms, false);
}

}  // namespace cohort::services::dispatch

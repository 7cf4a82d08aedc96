#include "services/plant_book/rules/station_states.h"

#include <utility>

#include "platform/base/text.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/state/pm_schedule.h"
#include "services/plant_book/types/limits.h"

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

/// A tool cannot return to production during a PM. Refuses the attempt if the PM is all that keeps
/// the tool down, and otherwise adds a notice to the reply.
Result<void> check_running_pm(Change& change, const BookStation& tool) {
  const stations::PmPlan* const plan = running_pm(change.book, tool);
  if (plan == nullptr || !change.book.rules().has(feature::kEffectiveCommands)) return {};
  const std::string advice = fmt::format(
      "PM {1} {2}; to sign it off, run: cohort stations complete-pm {0} {1} --reason TEXT",
      tool.name, plan->name, plan->needs_sign_off ? "is signed off" : "ends");
  const bool has_other_cause = tool.decided || tool.condition != Condition::kUp;
  if (!has_other_cause) {
    return refused(cause::kPmInProgress, "{} cannot return to production until {}", tool.name,
                   advice);
  }
  change.applied.notice = fmt::format("{} stays down until {}", tool.name, advice);
  return {};
}

}  // namespace

Result<void> carry_out(Change& change, const StationCondition& reported) {
  const std::vector<BookStation*> entries = find_stations(change.book, reported.station);
  if (entries.empty())
    return invalid(cause::kStationUnknown, "station '{}' is unknown", reported.station);
  for (BookStation* const station : entries) {
    // The same report may come again, by another way.
    if (reported.at_ms < station->reported_ms || station->is_manual) continue;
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
  if (entries.empty())
    return invalid(cause::kStationUnknown, "station '{}' is unknown", set.station);
  if (set.state == EquipmentState::kProductive) {
    return invalid<texts::kProductiveIsAutomatic>(cause::kStationStateInvalid, change.book);
  }
  // A person is believed until the station reports something else: its last report may be old.
  const bool lets_it_work = set.state == EquipmentState::kStandby;
  if (lets_it_work) {
    if (auto possible = check_running_pm(change, *entries.front()); !possible) return possible;
  }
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
  if (!station.is_up() && keeps_past_restrictions(book, station)) {
    const StateLog& log = station.log;
    const std::string text = fmt::format("{} was {}{}", station.name, to_string(log.state),
                                         log.reason.empty() ? "" : " (" + log.reason + ")");
    remember(station.past_restrictions,
             {log.since_ms, at_ms, cut_text(text, limits::kReasonBytes)});
  }
  if (station.condition == Condition::kFailed) {
    station.log.enter(EquipmentState::kUnscheduledDown, at_ms,
                      format_text<texts::kReportedByStation>(book.level));
  } else if (is_missed(station, works)) {
    station.log.enter(EquipmentState::kUnscheduledDown, at_ms,
                      format_text<texts::kNotResponding>(book.level));
  } else if (station.condition == Condition::kMaintenance) {
    station.log.enter(EquipmentState::kScheduledDown, at_ms,
                      format_text<texts::kReportedByStation>(book.level));
  } else if (works && !has_engineering_job(book, station)) {
    // The second job of a cascading tool continues the productive period.
    const bool continues = station.log.state == EquipmentState::kProductive &&
                           book.rules().has(feature::kCompleteHistory);
    if (!continues) station.log.enter(EquipmentState::kProductive, at_ms);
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

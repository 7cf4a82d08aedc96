#include "services/running/scheduling/driver/order_alarms.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "platform/wire/message_fields.h"
#include "services/catalog/causes.h"
#include "services/catalog/released_texts.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/working_time.h"
#include "services/running/scheduling/driver/requests.h"

namespace cohort::services::scheduling {
namespace {

constexpr const char* kRestoredAlarm = "plant.restored";

/// A recommended command, and the words that introduce it in an alarm's text.
struct Advice {
  std::string_view introduction;
  catalog::Recommendation recommended;
};

Advice set_down_advice(const std::string& station) {
  return {"; repair it, or run: ",
          {"stations set", {{"station", station}, {"state", "unscheduled-down"}}}};
}

/// Builds an alarm whose text is the cause followed by the advice. If that is too long, only the
/// cause is truncated.
news::PlantAlarm advised_alarm(std::string name, std::string source, std::string cause,
                               Advice advice, const std::vector<std::string>& lots = {}) {
  const std::string ending =
      fmt::format("{}{}", advice.introduction, format_command_line(advice.recommended));
  news::PlantAlarm alarm{
      std::move(name), std::move(source),
      cut_text(std::move(cause), dispatch::limits::kReasonBytes - ending.size()) + ending};
  alarm.facts.lots = lots;
  alarm.facts.lots.resize(std::min(lots.size(), catalog::AlarmFacts::kMaxLots));
  alarm.facts.recommended = std::move(advice.recommended);
  return alarm;
}

/// Returns true once the order has taken twice its planned time plus one hour.
bool is_order_overdue(const dispatch::Book& book, const dispatch::Order& order) {
  // Only the vehicle that blocks the path gets an alarm, not the waiting vehicle.
  const bool is_waiting = !dispatch::may_have_begun(order) && order.move.withdrawal.empty();
  if (order.kind != dispatch::OrderKind::kStep && is_waiting) return false;
  const dispatch::PlantTime planned = max_planned_time(book, order);
  const dispatch::PlantTime since = std::max(order.created_ms, order.start.earliest_ms);
  return book.now_ms - since > 2 * planned + stations::kPlantHour;
}

/// Builds the alarm for a track-out that has probably been forgotten.
std::optional<news::PlantAlarm> alarm_for_track_out(const dispatch::Book& book,
                                                    const dispatch::Order& order) {
  // Long enough for a job that is left in its tool overnight.
  constexpr dispatch::PlantTime kMargin = 16 * stations::kPlantHour;
  constexpr dispatch::PlantTime kWorkingMargin = 4 * stations::kPlantHour;
  const stations::WorkCalendar calendar = calendar_of(book, *book.station(order.station));
  const dispatch::PlantTime limit_ms =
      calendar.after(order.created_ms + (2 * max_planned_time(book, order)),
                     calendar.is_continuous() ? kMargin : kWorkingMargin) -
      order.created_ms;
  if (book.now_ms - order.created_ms <= limit_ms) return std::nullopt;
  const dispatch::Lot& lot = book.active.at(order.lots.front());
  Advice advice{"; if the step is done, run: ", {"lots track-out", {{"lot", lot.id}}}};
  const std::string label(book.route_of(lot).operation_at(lot.step));
  advice.recommended.arguments[label.empty() ? "step" : "op"] =
      label.empty() ? std::to_string(lot.step) : label;
  news::PlantAlarm alarm =
      advised_alarm("plant.stalled." + order.station, order.station,
                    fmt::format("job {} is overdue: lot {} has been tracked in for over {} h",
                                order.id, lot.id, limit_ms / stations::kPlantHour),
                    std::move(advice), order.lots);
  alarm.priority = 3;
  return alarm;
}

news::PlantAlarm unread_records_alarm(const std::string& tool,
                                      const std::vector<std::string>& lots) {
  return advised_alarm("plant.unverified." + tool, tool,
                       "lots are blocked after a restart: cannot read the job records of " + tool,
                       set_down_advice(tool), lots);
}

/// Builds the alarm for lots that cannot be tracked in or resolved until the tool's job records are
/// read. Such lots have no job that could be reported as stalled.
std::optional<news::PlantAlarm> alarm_for_idle_lots(const dispatch::Book& book,
                                                    const dispatch::BookStation& tool) {
  const auto recovery = book.recovery.tools.find(tool.name);
  if (recovery == book.recovery.tools.end() ||
      recovery->second.check != dispatch::ToolCheck::kPending) {
    return std::nullopt;
  }
  const bool takes_track_ins = std::ranges::any_of(
      book.stations.of_family(tool.family),
      [&book](std::size_t index) { return needs_track_in(book, book.stations[index]); });
  if (!takes_track_ins && book.recovery.questions.empty()) return std::nullopt;
  std::vector<std::string> lots;
  for (const std::string& id : book.recovery.unverified) {
    const dispatch::Lot* const lot = book.lot(id);
    if (lot == nullptr || is_over(lot->state) || book.is_done(*lot)) continue;
    const bool is_blocked = (takes_track_ins && lot->state == dispatch::LotState::kWaiting) ||
                            dispatch::needs_records_to_resolve(book, *lot);
    if (is_blocked && book.recipe_of(*lot).family == tool.family) lots.push_back(id);
  }
  if (lots.empty()) return std::nullopt;
  return unread_records_alarm(tool.name, lots);
}

std::optional<news::PlantAlarm> alarm_for_order(const dispatch::Book& book,
                                                const dispatch::BookStation& station) {
  const dispatch::Order& order = book.orders.at(station.order);
  if (order.track_in.awaits_track_out) return alarm_for_track_out(book, order);
  const std::string tool = order.started ? "" : dispatch::find_awaited_tool(book, order, false);
  if (!tool.empty()) return unread_records_alarm(tool, order.lots);
  if (COHORT_MUTANT("stalled_order_without_alarm")) return std::nullopt;
  std::string cause = "the job is overdue";
  Advice advice = set_down_advice(station.name);
  if (const dispatch::Obstacle* const obstacle = dispatch::obstacle_at(book, station.name)) {
    cause = obstacle->reason;
    const dispatch::BookStation* const stocker = stocker_for(book, order);
    const std::string_view kind =
        obstacle->cause.empty() ? catalog::released_obstacle_cause(cause) : obstacle->cause;
    if (stocker != nullptr && kind == catalog::cause::kStockerBlocked) {
      advice = set_down_advice(stocker->name);
    }
  } else if (!station.is_up() && station.log.state != dispatch::EquipmentState::kEngineering) {
    cause = fmt::format("the station is {}", dispatch::to_string(station.log.state));
  } else if (!is_order_overdue(book, order)) {
    return std::nullopt;
  }
  if (dispatch::is_stranded(book, station)) {
    advice = {"; clear the track, then run: ",
              {"transport level", {{"vehicle", station.name}, {"level", "ignored"}}}};
  }
  cause = fmt::format("job {} is stalled at {}: {}", order.id, station.name, cause);
  return advised_alarm("plant.stalled." + station.name, station.name, cause, advice, order.lots);
}

/// Builds the alarm that reports a restore from backup. The alarm stays active until at least one
/// hour of real time has passed and all affected lots are resolved.
std::optional<news::PlantAlarm> alarm_for_restore(const dispatch::Book& book, double clock_factor) {
  const dispatch::Recovery& recovery = book.recovery;
  if (!recovery.restored_ms) return std::nullopt;
  const double real_ms = static_cast<double>(book.now_ms - *recovery.restored_ms) / clock_factor;
  const bool has_questions = std::ranges::any_of(recovery.questions, [&book](const auto& entry) {
    return book.active.contains(entry.first) && dispatch::has_lost_steps(book, entry.first);
  });
  if (!has_questions && real_ms > static_cast<double>(stations::kPlantHour)) return std::nullopt;
  const std::string cause = fmt::format(
      "restored from a backup: later lots, steps, holds and other commands may be missing, such as "
      "step {} of lot {} at {}",
      recovery.example.step, recovery.example.lot, recovery.example.station);
  // Each held lot has an alarm of its own, which recommends the command for that lot.
  const std::string advice = "; repeat the commands, and for held lots run: cohort lots resolve";
  return {{kRestoredAlarm, "scheduling",
           cut_text(cause, dispatch::limits::kReasonBytes - advice.size()) + advice, 1}};
}

}  // namespace

std::set<std::size_t> OrderAlarms::select_stations(const dispatch::Book& book) {
  std::set<std::size_t> indices;
  for (const std::string& name : std::exchange(stalled_stations_, {})) {
    const auto entries = book.stations.named(name);
    indices.insert(entries.begin(), entries.end());
  }
  const std::size_t total = book.stations.size();
  const std::size_t first = next_station_.value_or(0);
  next_station_ = first + (next_station_ ? std::min(kStationsPerScan, total) : total);
  for (std::size_t each = first; each < *next_station_; ++each) indices.insert(each % total);
  return indices;
}

std::vector<news::PlantAlarm> OrderAlarms::update(
    const dispatch::Book& book, const std::map<std::string, std::string>& stocker_faults,
    double clock_factor, MonotonicTime now) {
  std::map<std::string, Cause> current;
  const auto add = [&](const std::optional<news::PlantAlarm>& alarm, std::uint64_t order) {
    if (!alarm) return;
    Cause& cause = current[alarm->alarm];
    if (cause.order == 0 || order < cause.order) cause = {*alarm, order, now};
  };
  for (const std::size_t index : select_stations(book)) {
    const dispatch::BookStation& station = book.stations[index];
    const auto for_lots = alarm_for_idle_lots(book, station);
    const auto for_job = station.order == 0 ? std::nullopt : alarm_for_order(book, station);
    if (for_lots || for_job) stalled_stations_.insert(station.name);
    add(for_lots, 0);
    add(for_job, station.order);
  }
  for (const auto& [name, fault] : stocker_faults) {
    const std::string cause = fmt::format("cannot update the inventory of {}: {}", name, fault);
    add(advised_alarm("plant.inventory." + name, name, cause, set_down_advice(name)), 0);
  }
  add(alarm_for_restore(book, clock_factor), 0);

  std::vector<news::PlantAlarm> changes;
  for (auto& [name, cause] : current) {
    const Cause& before = causes_[name];
    if (before.is_raised || before.order == cause.order) cause.since = std::min(before.since, now);
    cause.is_raised = name == kRestoredAlarm || now - cause.since >= kDelay;
    const bool is_posted = before.is_raised && before.alarm == cause.alarm;
    if (cause.is_raised && !is_posted) changes.push_back(cause.alarm);
  }
  for (const auto& [name, before] : causes_) {
    if (before.is_raised && !current.contains(name)) changes.emplace_back(before.alarm).set = false;
  }
  causes_ = std::move(current);
  return changes;
}

std::vector<news::Standing> OrderAlarms::standing() const {
  std::vector<news::Standing> all;
  all.reserve(causes_.size());
  for (const auto& [name, cause] : causes_) {
    all.push_back({news::PlantAlarm::kSubject, wire::to_message(cause.alarm), !cause.is_raised});
  }
  return all;
}

}  // namespace cohort::services::scheduling

// Recovery after a total restart (level 4 and higher): generates new order keys, computes the
// outage duration and raises restart alarms.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/rng.h"
#include "platform/wire/view_records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/running/scheduling/member/service.h"
#include "services/running/scheduling/queries/answers.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kStampInterval = millis(100);
/// The stored clock readings are refreshed when the host clock has drifted from them by this
/// amount.
constexpr Duration kMaxClockDrift = seconds(1);
/// Restart alarms expire after this time, because they report a past event and have no clearing
/// condition.
constexpr Duration kRestartAlarmDuration = std::chrono::hours(1);
/// A condition report that is further ahead of the book's time came from a wrong host clock.
constexpr Duration kMaxReportLead = seconds(5);

/// A clock that is this far behind the last entry, or that entry's date, is wrong.
constexpr Duration kMaxClockSetback = std::chrono::days(1);

constexpr const char* kUnknownQueueTime =
    "queue time unknown: the host clocks do not show how long the plant was down";
constexpr const char* kClockAlarmText =
    "the outage was not counted because a host clock is wrong; lots with a queue-time limit are "
    "on hold. Check the expiry dates: cohort materials";
constexpr const char* kLogAlarmText =
    "an operator restarted the plant without some hosts' logs. The last commands (starts, holds, "
    "scraps) and steps before the outage may be missing. Compare the lots with the MES and with: "
    "cohort audit list";

dispatch::PlantTime to_plant_ms(Duration real, double factor) {
  return std::llround(static_cast<double>(real.count()) / 1e6 * factor);
}

/// Returns the latest plant time that the book records. The book's own time lags the clock by up to
/// a tick, so a condition report can be later.
dispatch::PlantTime latest_recorded_time(const dispatch::Book& book, double factor) {
  const dispatch::PlantTime limit_ms = book.now_ms + to_plant_ms(kMaxReportLead, factor);
  dispatch::PlantTime latest_ms = book.now_ms;
  for (const dispatch::BookStation& station : book.stations) {
    if (station.reported_ms <= limit_ms) latest_ms = std::max(latest_ms, station.reported_ms);
  }
  return latest_ms;
}

dispatch::PlantTime alarm_end(const RestartInfo& info) {
  return info.plant_ms + to_plant_ms(kRestartAlarmDuration, info.clock_factor);
}

std::uint64_t key_tag_of(const client::Message& stamp) {
  return static_cast<std::uint64_t>(stamp.integer("key_tag"));
}

/// Returns the state's restart information, updated with the readings in `stamp`.
RestartInfo stamped_info(const SchedulingState& state, const client::Message& stamp) {
  RestartInfo info = state.restart_info().value_or(RestartInfo());
  if (!state.restart_info()) info.key_tag = key_tag_of(stamp);
  info.wall = WallTime{stamp.integer("wall_ns")};
  info.plant_ms = stamp.integer("plant_time_ms");
  info.clock_factor = state.clock().factor();
  info.file_modified = WallTime{stamp.integer("file_modified_ns")};
  const auto forced_views = static_cast<std::uint64_t>(stamp.integer("forced_views"));
  if (state.restart_info() && forced_views > info.forced_views) {
    info.log_alarm_until_ms = alarm_end(info);
  }
  info.forced_views = forced_views;
  return info;
}

/// Returns the commands that a plant in real time needs if `next` dates its plant time differently.
std::vector<dispatch::Command> adjust_to_clock(const SchedulingState& state,
                                               const RestartInfo& next) {
  const std::optional<RestartInfo>& last = state.restart_info();
  if (!last || last->clock_factor != next.clock_factor) return {};
  const WallTime expected = last->wall_at(next.plant_ms);
  const Duration setback(expected.ns - next.wall.ns);
  if (std::chrono::abs(setback) <= kMaxClockDrift) return {};
  std::vector<dispatch::Command> commands = {
      dispatch::ShiftDueDates{to_plant_ms(setback, next.clock_factor)}};
  if (setback > kMaxClockSetback) {
    commands.emplace_back(
        dispatch::RecordLostPeriod{std::string(catalog::loss::kClock), next.wall.ns, expected.ns});
  }
  return commands;
}

/// Returns the commands that record a data loss, or none if the message "open" reports no loss.
std::vector<dispatch::Command> report_loss(const SchedulingState& state, FeatureSet features,
                                           const client::Message& open, bool lacks_logs) {
  const dispatch::Book& book = state.book().book();
  const std::int64_t restore_id = open.integer("restore_id");
  const bool is_restored = restore_id != 0 && restore_id != book.recovery.restore_id;
  if ((!is_restored && !lacks_logs) || !features.has(feature::kChangeControl)) return {};
  std::vector<dispatch::Command> commands = {
      dispatch::NoteDataLoss{restore_id, open.flag("pauses")}};
  if (!features.has(feature::kLostPeriods)) return commands;
  const std::int64_t until_ns = open.integer("wall_ns");
  const std::int64_t from_ns = state.restart_info() ? state.restart_info()->wall_at(book.now_ms).ns
                                                    : open.integer("first_started_ns");
  const std::string cause =
      is_restored ? open.text("restore_cause") : std::string(catalog::loss::kForcedRecovery);
  commands.emplace_back(dispatch::RecordLostPeriod{cause, std::min(from_ns, until_ns), until_ns});
  return commands;
}

}  // namespace

client::Message SchedulingService::make_stamp() const {
  const WallTime now = options_.member.wall_now();
  const std::uint64_t seed = mix64(options_.random_seed) ^ static_cast<std::uint64_t>(now.ns);
  client::Message stamp;
  stamp.set("command", "stamp").set("wall_ns", now.ns).set("plant_time_ms", plant_now());
  stamp.set("key_tag", make_key_tag(seed)).set("file_modified_ns", options_.file_modified.ns);
  stamp.set("forced_views", wire::overrides_before(member_.process().sites().number));
  return stamp;
}

client::Message SchedulingService::make_resume(std::uint32_t level) const {
  client::Message change = make_stamp();
  change.set("command", "open").set("level", level).set("clock_factor", options_.clock_factor);
  const std::optional<RestartInfo>& info = state_.restart_info();
  const bool is_recovered = options_.is_restore_local && state_.position().position > 0;
  change.set("restore_id", is_recovered ? 0 : options_.restore_id);
  change.set("pauses", options_.pauses_after_restore).set("restore_cause", options_.restore_cause);
  change.set("first_started_ns", options_.first_started.ns);
  // The members of a new plant have read the time zone's rules on their own hosts.
  const stations::CalendarDates& dates = options_.model.calendar.dates;
  if (state_.position().position == 0 && !dates.clock_changes.empty() &&
      FeatureSet(level).has(feature::kWorkCalendar)) {
    client::Message::List rules;
    for (const stations::ClockChange& each : dates.clock_changes) {
      rules.emplace_back().set("utc_ms", each.utc_ms).set("offset_ms", each.offset_ms);
    }
    change.set("clock_changes", std::move(rules));
  }
  if (!info) return change;
  const dispatch::PlantTime last_ms = state_.book().book().now_ms;
  const auto outage = info->outage(last_ms, WallTime{change.integer("wall_ns")});
  const double factor = std::min(options_.clock_factor, options_.max_outage_factor);
  const dispatch::PlantTime resumed_ms =
      last_ms + to_plant_ms(outage.value_or(Duration{0}), factor);
  // If the clock resumed before a station's last report, the next report would be dropped as older.
  change.set("plant_time_ms",
             std::max(resumed_ms, latest_recorded_time(state_.book().book(), info->clock_factor)));
  change.set("outage_unknown", !outage || is_clock_behind_);
  return change;
}

bool SchedulingService::waits_for_clock(std::uint32_t level) {
  const std::optional<RestartInfo>& info = state_.restart_info();
  const WallTime now = options_.member.wall_now();
  const bool is_checked = info && keeps_dates() && info->clock_factor == options_.clock_factor &&
                          FeatureSet(level).has(feature::kClockChecks) && !is_clock_confirmed_;
  const WallTime last = is_checked ? info->wall_at(state_.book().book().now_ms) : now;
  if (Duration(last.ns - now.ns) <= kMaxClockSetback || COHORT_MUTANT("wrong_clock_accepted")) {
    if (!clock_wait_.empty()) {
      member_.post(news::PlantAlarm{"plant.clock-behind", "plant", clock_wait_, 1, false});
    }
    clock_wait_.clear();
    return false;
  }
  const bool is_new = clock_wait_.empty();
  clock_wait_ = fmt::format(
      "the plant is waiting, because the clock of site {} shows {}, but the last entry is dated "
      "{}. "
      "Set the clock, or if it is right, run: cohort plant confirm-clock --reason TEXT",
      options_.member.site.value, catalog::format_utc_seconds(now),
      catalog::format_utc_seconds(last));
  if (is_new) {
    member_.log(clock_wait_);
    member_.post(news::PlantAlarm{"plant.clock-behind", "plant", clock_wait_, 1});
  }
  return true;
}

client::Message SchedulingService::confirm_clock(const client::Message& change) {
  const Result<dispatch::Command> command = command_of(change);
  const Result<void> valid = command ? check_reason(*command) : std::unexpected(command.error());
  if (!valid) return operators::refusal(valid.error());
  is_clock_confirmed_ = true;
  return accepted({});
}

void SchedulingService::resume(const client::Message& change) {
  RestartInfo info = stamped_info(state_, change);
  info.key_tag = COHORT_MUTANT("order_keys_reused") ? state_.position().life : key_tag_of(change);
  const bool is_unknown =
      change.flag("outage_unknown") && !COHORT_MUTANT("unknown_outage_not_held");
  if (is_unknown) info.clock_alarm_until_ms = alarm_end(info);
  const bool lacks_logs =
      std::exchange(state_.log_tail().may_be_incomplete, false) ||
      (state_.restart_info() && info.forced_views > state_.restart_info()->forced_views);
  if (lacks_logs) info.log_alarm_until_ms = alarm_end(info);

  const dispatch::Book& book = state_.book().book();
  const auto level = static_cast<std::uint32_t>(change.integer("level"));
  std::vector<dispatch::Command> commands;
  if (book.level < level) commands.emplace_back(dispatch::UseLevel{level});
  if (change.has("clock_changes")) {
    dispatch::ChangeModel same_rules{book.model};
    std::vector<stations::ClockChange>& rules = same_rules.model.calendar.dates.clock_changes;
    rules.clear();
    for (const client::Message& each : change.list("clock_changes")) {
      rules.push_back({each.integer("utc_ms"), each.integer("offset_ms")});
    }
    commands.emplace_back(std::move(same_rules));
  }
  const FeatureSet features(std::max(book.level, level));
  std::ranges::move(report_loss(state_, features, change, lacks_logs),
                    std::back_inserter(commands));
  if (features.has(feature::kClockChecks) && keeps_dates()) {
    std::ranges::move(adjust_to_clock(state_, info), std::back_inserter(commands));
  }
  state_.set_restart_info(info);
  journal_.append_restart_info();
  // Begin recovery before any user command is applied, so that only the lots restored from disk are
  // marked as unverified.
  const std::uint64_t life = state_.position().life;
  if (book.recovery.life != life) commands.emplace_back(dispatch::BeginRecovery{life});
  std::optional<dispatch::HoldCause> cause;
  if (features.has(feature::kHoldKinds)) cause = {dispatch::HoldKind::kQueueTime};
  for (const auto& [name, lot] : book.active) {
    if (!is_unknown || lot.timers.empty()) continue;
    commands.emplace_back(dispatch::HoldLot{name, kUnknownQueueTime, 0, cause});
  }
  commands.emplace_back(dispatch::Tick{});
  for (const dispatch::Command& command : commands) execute(command, info.plant_ms, true);
}

client::Message SchedulingService::apply_stamp(const client::Message& stamp) {
  const RestartInfo info = stamped_info(state_, stamp);
  const std::vector<dispatch::Command> commands = adjust_to_clock(state_, info);
  state_.set_restart_info(info);
  journal_.append_restart_info();
  if (state_.book().book().rules().has(feature::kClockChecks) && keeps_dates()) {
    for (const dispatch::Command& command : commands)
      execute(command, state_.book().book().now_ms, true);
  }
  return client::Message().set("ok", true);
}

bool SchedulingService::needs_stamp() const {
  if (!state_.book().book().rules().has(feature::kRestartInfo)) return false;
  const std::optional<RestartInfo>& info = state_.restart_info();
  if (!info) return true;
  const Duration drift(options_.member.wall_now().ns - info->wall_at(plant_now()).ns);
  return std::chrono::abs(drift) > kMaxClockDrift;
}

std::vector<news::PlantAlarm> SchedulingService::restart_alarms() const {
  const RestartInfo info = state_.restart_info().value_or(RestartInfo());
  const dispatch::PlantTime now_ms = state_.book().book().now_ms;
  std::vector<news::PlantAlarm> alarms;
  if (now_ms < info.clock_alarm_until_ms) {
    alarms.push_back({"plant.clock", "plant", kClockAlarmText});
  }
  if (now_ms < info.log_alarm_until_ms && !COHORT_MUTANT("override_without_alarm")) {
    alarms.push_back({"plant.log", "plant", kLogAlarmText});
  }
  if (state_.book().book().recovery.is_paused) {
    alarms.push_back({"plant.paused", "plant", dispatch::kPausedText, 1});
  }
  for (const catalog::LostPeriod& period : state_.book().book().recovery.lost_periods) {
    if (!period.is_open()) continue;
    alarms.push_back(
        {fmt::format("plant.lost-period-{}", period.number), "plant", period.describe(), 1});
  }
  return alarms;
}

task::Task<void> SchedulingService::maintain_restart_info() {
  client::Process& process = member_.process();
  std::vector<news::PlantAlarm> posted;
  std::size_t losses_sent = 0;
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(state_.poll_interval(kStampInterval));
    if (!state_.is_open() || !member_.oldest()) continue;
    std::vector<news::PlantAlarm> active = restart_alarms();
    for (const news::PlantAlarm& alarm : active) {
      if (std::erase(posted, alarm) == 0) member_.post(alarm);
    }
    for (news::PlantAlarm& cleared : posted) {
      cleared.set = false;
      member_.post(cleared);
    }
    posted = std::move(active);
    if (options_.local_losses && state_.book().book().rules().has(feature::kLostPeriods)) {
      // The book ignores the losses that it already has.
      const std::vector<dispatch::RecordLostPeriod> losses = options_.local_losses();
      for (; losses_sent < losses.size(); ++losses_sent) {
        co_await notify_members(internal_change(losses[losses_sent], plant_now()));
      }
    }
    // If the timestamp update fails, it is retried in the next iteration.
    if (needs_stamp()) static_cast<void>(co_await changes_.update(make_stamp()));
  }
}

}  // namespace cohort::services::scheduling

#include "sensors/app/station_feed.h"

#include <array>
#include <optional>
#include <utility>

#include "stations/adapters/tool_link.h"
#include "stations/gem/answer.h"
#include "stations/host/samples.h"
#include "stations/host/subscription.h"
#include "stations/station_words.h"

namespace cohort::sensors {

using secs::Item;
using secs::Message;
using stations::ToolLink;

namespace {

constexpr Duration kRetryDelay = seconds(1);
constexpr Duration kSilenceTimeout = seconds(10);
/// The variables that timestamp a sample. They follow the sensors in the profile's readings.
constexpr std::array kClockVariables{stations::kPlantTimeMs, stations::kWallNs,
                                     stations::kWallErrorNs};

/// Returns the profile of a station's readings port, without the sensors.
stations::ToolProfile readings_port_profile() {
  stations::ToolProfile profile;
  profile.link.separation = kRetryDelay;
  profile.identity.name_variable = stations::kStationName;
  profile.requests_online = false;
  profile.states = {
      {stations::kCondition, {stations::kConditionUp}, {stations::kConditionMaintenance}}};
  return profile;
}

/// Finds the sensors in S1F12, which is L of L3 SVID, SVNAME, UNITS.
Result<std::vector<stations::ReadingRule>> parse_sensors(const Item& rows) {
  std::vector<stations::ReadingRule> sensors;
  for (const Item& row : rows.items()) {
    const Item::List* const all = gem::list_of(&row, 3);
    const auto id = all == nullptr ? std::nullopt : (*all)[0].unsigned_integer();
    const auto name = all == nullptr ? std::nullopt : (*all)[1].text();
    const auto unit = all == nullptr ? std::nullopt : (*all)[2].text();
    if (!id || !name || !unit) return make_error(Errc::kMalformed, "malformed variable list");
    if (*id < stations::kFirstSensor || (*id - stations::kFirstSensor) % 2 != 0) continue;
    sensors.push_back({*id, std::string(*name), std::string(*unit), 0, *id + 1});
  }
  if (sensors.empty()) return make_error(Errc::kMalformed, "the station has no sensors");
  return sensors;
}

}  // namespace

struct StationFeed::State {
  State(net::Runtime& runtime, const config::Station& station, FeedHandlers feed_handlers,
        Duration absence_timeout)
      : name(station.name),
        handlers(std::move(feed_handlers)),
        missed_after(absence_timeout),
        disconnect_timer(runtime, [this] { link.keep(false); }),
        reconnect_timer(runtime, [this] { link.keep(true); }),
        silence_timer(runtime, [this] { fail("no data received for 10 s"); }),
        absence_timer(runtime, [this] { report_absence(); }),
        link(
            hsms::make_asio_io(runtime),
            {.station = name, .address = station.address, .port = station.port, .profile = profile},
            link_handlers()) {}

  ToolLink::Handlers link_handlers();
  /// Sends a request. Drops the reply if the connection has ended in the meantime.
  void ask(const Message& request, void (State::*then)(const ToolLink::Reply&));
  void on_down(const std::string& reason);
  void on_variables(const ToolLink::Reply& reply);
  void subscribe();
  void on_subscription_reply(const ToolLink::Reply& reply);
  void on_message(const Message& message);
  void on_sample(const Message& message);
  void report_alarm(const stations::AlarmUpdate& update) const;
  void report_absence();
  /// Disconnects, and connects again after a delay.
  void fail(const std::string& reason);

  std::string name;
  FeedHandlers handlers;
  Duration missed_after;
  net::Alarm disconnect_timer;  ///< Closes the link outside of its own callbacks.
  net::Alarm reconnect_timer;
  net::Alarm silence_timer;
  net::Alarm absence_timer;
  stations::ToolProfile profile = readings_port_profile();
  ToolLink link;
  std::optional<stations::Subscription> subscription;
  std::uint64_t connection = 0;
  bool is_up = false;
  std::optional<std::uint8_t> reported_condition;
};

ToolLink::Handlers StationFeed::State::link_handlers() {
  ToolLink::Handlers all;
  all.on_up = [this] { ask({1, 11, true, Item()}, &State::on_variables); };
  all.on_down = [this](const Error& reason) { on_down(reason.text); };
  all.on_idle = [] {};
  all.on_message = [this](const Message& message, const gem::Acknowledge& acknowledge) {
    if (acknowledge) acknowledge();
    on_message(message);
  };
  all.on_remark = [](const std::string&) {};
  all.has_work = [] { return true; };
  return all;
}

void StationFeed::State::ask(const Message& request, void (State::*then)(const ToolLink::Reply&)) {
  link.ask(request, [this, then, asked_on = connection](const ToolLink::Reply& reply) {
    if (asked_on == connection) (this->*then)(reply);
  });
}

void StationFeed::State::on_down(const std::string& reason) {
  // Identification failed. Staying connected could lock another station's feed out of its port.
  if (link.identity() != nullptr) return fail(reason);
  ++connection;
  silence_timer.cancel();
  if (std::exchange(is_up, false)) handlers.on_down(reason);
}

void StationFeed::State::on_variables(const ToolLink::Reply& reply) {
  if (!reply) return fail(reply.error().text);
  auto sensors = parse_sensors(reply->item.value_or(Item()));
  if (!sensors) return fail(sensors.error().text);
  profile.readings = std::move(*sensors);
  for (const std::uint64_t id : kClockVariables) profile.readings.emplace_back().variable = id;
  subscription.emplace(profile, stations::ExistingReports::kKeep);
  subscribe();
}

/// Subscribes to alarms and the trace only, because events and spooling belong to the main port.
void StationFeed::State::subscribe() {
  while (const Message* const next = subscription->next()) {
    if (next->stream == 5 || *next == stations::trace_of(profile)) {
      return ask(*next, &State::on_subscription_reply);
    }
    subscription->on_reply(make_error(Errc::kRefused, "not sent"));
  }
  if (subscription->needs_polling()) return fail("the station rejected the trace request");
  silence_timer.set_in(kSilenceTimeout);
  is_up = true;
  handlers.on_up();
}

void StationFeed::State::on_subscription_reply(const ToolLink::Reply& reply) {
  if (!reply && reply.error().code != Errc::kRefused) return fail(reply.error().text);
  subscription->on_reply(reply);
  for (const stations::AlarmUpdate& each : subscription->take_alarms()) report_alarm(each);
  subscribe();
}

void StationFeed::State::on_message(const Message& message) {
  if (message.function != 1 || !message.item) return;
  if (message.stream == 6 && is_up && !stations::is_foreign_trace(message)) on_sample(message);
  if (message.stream != 5) return;
  if (const auto update = stations::parse_alarm_update(*message.item)) report_alarm(*update);
}

void StationFeed::State::on_sample(const Message& message) {
  auto sample = stations::parse_sample(profile, name, message);
  if (!sample) return fail("a trace sample has unexpected variables");
  // The parsed sample is of no use here, because a double cannot hold a time in nanoseconds
  // exactly.
  std::array<std::int64_t, kClockVariables.size()> clock{};
  for (std::size_t i = 0; i < clock.size(); ++i) {
    const Item* const value = stations::find_sampled_value(profile, message, kClockVariables[i]);
    if (!value->real()) return fail("a trace sample's timestamp is not a number");
    clock[i] = value->integer().value_or(0);
  }
  silence_timer.set_in(kSilenceTimeout);
  absence_timer.set_in(missed_after);
  const std::uint8_t condition = sample->condition.value_or(stations::kConditionUp);
  if (std::exchange(reported_condition, condition) != condition && handlers.on_condition) {
    handlers.on_condition(condition);
  }
  const auto [plant_ms, wall_ns, wall_error_ns] = clock;
  sample->readings.resize(sample->readings.size() - kClockVariables.size());
  for (stations::Reading& each : sample->readings) {
    each.at_ms = plant_ms;
    each.wall = WallTime{wall_ns};
    each.wall_error = Duration(wall_error_ns);
  }
  handlers.on_readings(sample->readings);
}

void StationFeed::State::report_alarm(const stations::AlarmUpdate& update) const {
  const auto id = update.alarm.number();
  if (id && handlers.on_alarm) handlers.on_alarm(*id, update.text, update.is_set);
}

/// The condition is reported again when the station returns, even if it has not changed.
void StationFeed::State::report_absence() {
  reported_condition.reset();
  if (handlers.on_silent) handlers.on_silent();
}

void StationFeed::State::fail(const std::string& reason) {
  ++connection;
  is_up = false;
  reported_condition.reset();
  silence_timer.cancel();
  disconnect_timer.set_in(Duration(0));
  reconnect_timer.set_in(kRetryDelay);
  handlers.on_down(reason);
}

StationFeed::StationFeed(net::Runtime& runtime, config::Station station, FeedHandlers handlers,
                         Duration missed_after, Duration sample_interval)
    : state_(std::make_shared<State>(runtime, station, std::move(handlers), missed_after)) {
  state_->profile.sample_interval = sample_interval;
  state_->absence_timer.set_in(missed_after);
  state_->link.keep(true);
}

StationFeed::~StationFeed() {
  state_->link.close();
}

}  // namespace cohort::sensors

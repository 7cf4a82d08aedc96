#include "services/running/station_service/persistent_links.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "platform/wire/history.h"
#include "sensors/api.h"
#include "services/running/station_service/pending_readings.h"
#include "services/running/station_service/tool_access.h"
#include "services/running/station_service/tool_relay.h"
#include "stations/host/tool_profile.h"
#include "stations/station_words.h"

namespace cohort::services::station_service {

namespace {

constexpr Duration kLinksPeriod = seconds(1);
/// Interval at which an idle link is reported as up to the sensor service.
constexpr Duration kLinkReportInterval = seconds(5);
/// Timeout after which a tool is reported as unresponsive. It is longer than a tool restart or a
/// link handover.
constexpr Duration kSilenceTimeout = seconds(15);
/// Grace period after a member's lease expires before the member releases its links. Brief
/// expirations are tolerated because they are common on a busy host, and every reconnect loses tool
/// messages.
constexpr Duration kMaxLeaseLapse = seconds(5);
/// Minimum interval between unexpected-message alarms. The alarm clears if no unexpected message
/// arrives during this interval.
constexpr Duration kUnexpectedAlarmInterval = seconds(10);
constexpr Duration kUnexpectedAlarmTimeout = seconds(600);
/// Number of lost readings between consecutive log entries.
constexpr std::uint64_t kLostPerLog = 100'000;

/// Number of alarm names for a tool's terminal messages, which use them in turn.
constexpr std::uint32_t kTerminalAlarms = 8;

/// Smaller services release idle links at once, so that people can connect to simulated stations.
constexpr std::size_t kMinLingeringLinks = 65;

const char* condition_name(std::uint8_t condition) {
  return condition == stations::kConditionUp       ? "up"
         : condition == stations::kConditionFailed ? "failed"
                                                   : "maintenance";
}

/// Returns the alarm's priority from the tool profile, or zero for the default.
int priority_of(const stations::Equipment& station, const stations::ToolId& alarm) {
  const stations::ToolProfile* const profile = station.profile();
  if (profile == nullptr) return 0;
  const auto rule = std::ranges::find(profile->alarms, alarm, &stations::AlarmRule::id);
  return rule == profile->alarms.end() ? 0 : rule->priority;
}

/// Returns the last part of the alarm name for a text ID. The prefix separates it from the plant's
/// own alarms, and a digest keeps IDs distinct if they have to be altered.
std::string alarm_name(const std::string& id) {
  constexpr std::size_t kMaxIdBytes = 48;
  const auto is_plain = [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '-';
  };
  std::string name = id.substr(0, kMaxIdBytes);
  std::ranges::replace_if(name, std::not_fn(is_plain), '_');
  if (name == id) return "id-" + name;
  const std::uint64_t digest = wire::history_digest(Bytes(id.begin(), id.end()));
  return fmt::format("id-{}~{:08x}", name, static_cast<std::uint32_t>(digest));
}

client::Message alarm_news(const stations::Equipment& station, const std::string& id,
                           const std::string& text, bool is_set) {
  constexpr int kToolAlarmPriority = 2;
  client::Message body;
  const auto number = stations::ToolId(id).number();
  if (number && std::to_string(*number) == id) {
    body.set("alarm", *number);
  } else {
    body.set("name", alarm_name(id)).set("priority", kToolAlarmPriority);
  }
  body.set("text", text).set("set", is_set);
  if (const int priority = priority_of(station, id); priority != 0) body.set("priority", priority);
  return body;
}

sensors::StationReading convert_reading(const stations::Reading& reading) {
  return {reading.station, reading.sensor, reading.unit, reading.value,
          reading.error,   reading.at_ms,  reading.wall, reading.wall_error.count()};
}

}  // namespace

ProcessId link_owner(const OrderTable& table, const std::vector<ProcessId>& members,
                     const std::string& station) {
  const ProcessId coordinator = table.coordinator_at(station, members);
  return coordinator.valid() ? coordinator : members.front();
}

struct PersistentLinks::Parts : std::enable_shared_from_this<PersistentLinks::Parts> {
  struct Link {
    stations::Equipment* station = nullptr;
    std::optional<bool> is_owned;     ///< True if this member owns the link. Initially unset.
    std::optional<bool> is_up;        ///< Last state reported by the station client.
    bool is_reported_silent = false;  ///< True once the station has been reported as unresponsive.
    MonotonicTime down_since{};       ///< Time of the last disconnect or change of owner.
    /// Time at which the unexpected-message alarm was last raised. Unset if the alarm is not
    /// active.
    std::optional<MonotonicTime> unexpected_at;
    /// True if this member has raised the unexpected-message alarm since acquiring the link.
    bool has_raised_unexpected = false;
    bool lingers = false;
    std::uint32_t terminal_messages = 0;
  };

  Parts(ServiceMember& owner, Options settings) : member(owner), options(std::move(settings)) {}

  MonotonicTime now() const { return member.process().scheduler().now(); }
  void listen_to(const std::string& name);
  void on_link(Link& link, bool is_up);
  void on_strange(const std::string& name, const std::string& text);
  void post_unexpected(const std::string& name, const std::string& text, bool is_set);
  void add(const std::vector<stations::Reading>& all);
  void log_lost_readings();
  bool is_running() const { return has_started && !member.view().members.empty(); }
  /// Updates `may_keep_links`, and returns true if it has changed.
  bool check_lease();
  /// Acquires or releases the link. Returns true if the relay has to be updated.
  bool update_link(const std::string& name, Link& link);
  bool owns(const std::string& name) const {
    return is_running() &&
           link_owner(options.table, member.view().members, name) == member.process().id();
  }
  void update_relay() const;
  void update();
  void update(const std::string& name);
  void check_timeouts();
  void post(const std::string& station, const char* subject, client::Message body);
  sensors::ForwardedReadings take_batch();

  static task::Task<void> run(std::shared_ptr<Parts> parts);
  static task::Task<void> report(std::shared_ptr<Parts> parts);
  static task::Task<void> forward_readings(std::shared_ptr<Parts> parts);

  ServiceMember& member;
  Options options;
  bool stopped = false;
  bool has_started = false;
  std::optional<MonotonicTime> allowed_at;  ///< Last time at which this member held a valid lease.
  bool may_keep_links = false;
  std::map<std::string, Link> links;
  std::map<std::string, ProcessId> connecting_tools;  ///< Link owners, for the relay.
  PendingReadings readings;
  std::uint64_t lost_logged = 0;  ///< Number of lost readings at the time of the last log entry.
  MonotonicTime reported_at{};
};

/// Installs the station's handlers. They hold weak pointers, since the station may outlive this
/// object.
void PersistentLinks::Parts::listen_to(const std::string& name) {
  const auto guard = [weak = weak_from_this(), name,
                      station = links.at(name).station](auto handle) {
    return [weak, name, station, handle](const auto&... args) {
      const auto parts = weak.lock();
      if (!parts || parts->stopped) return;
      const auto link = parts->links.find(name);
      if (link != parts->links.end() && link->second.station == station) handle(*parts, args...);
    };
  };
  stations::StationHandlers handlers;
  handlers.on_link = guard([name](Parts& parts, bool is_up, const std::string&) {
    parts.on_link(parts.links.at(name), is_up);
    if (is_up) parts.options.on_new_link(name);
  });
  handlers.on_obstacle = guard([name](Parts& parts, const stations::Obstacle& obstacle) {
    parts.options.on_obstacle(name, obstacle);
  });
  handlers.on_remark = guard([name](Parts& parts, const std::string& text) {
    parts.member.log("station " + name + ": " + text);
  });
  handlers.on_terminal_text = guard([name](Parts& parts, const std::string& text) {
    const std::uint32_t number = 1 + (parts.links.at(name).terminal_messages++ % kTerminalAlarms);
    post_station_notice(parts.member, name, fmt::format("terminal-{}", number),
                        "operator message: " + text);
  });
  handlers.on_strange =
      guard([name](Parts& parts, const std::string& text) { parts.on_strange(name, text); });
  handlers.on_readings =
      guard([](Parts& parts, const std::vector<stations::Reading>& all) { parts.add(all); });
  handlers.on_alarm =
      guard([name](Parts& parts, const std::string& alarm, const std::string& text, bool is_set) {
        client::Message body = alarm_news(*parts.links.at(name).station, alarm, text, is_set);
        parts.post(name, sensors::protocol::kStationAlarm, std::move(body));
      });
  handlers.on_condition = guard([name](Parts& parts, std::uint8_t condition) {
    parts.post(name, sensors::protocol::kStationCondition,
               client::Message().set("condition", condition_name(condition)));
  });
  links.at(name).station->listen(std::move(handlers));
}

void PersistentLinks::Parts::on_strange(const std::string& name, const std::string& text) {
  member.log("station " + name + ": " + text);
  Link& link = links.at(name);
  const bool is_recent =
      link.unexpected_at && now() - *link.unexpected_at < kUnexpectedAlarmInterval;
  if (std::exchange(link.has_raised_unexpected, true) && is_recent) return;
  link.unexpected_at = now();
  post_unexpected(name, text, true);
}

void PersistentLinks::Parts::post_unexpected(const std::string& name, const std::string& text,
                                             bool is_set) {
  client::Message body;
  body.set("name", "messages").set("text", text).set("set", is_set);
  const stations::ToolProfile* const profile = links.at(name).station->profile();
  // Without a second port, nothing else reports that a link per order has discarded data.
  if (profile != nullptr && profile->link.readings_port == 0) {
    return member.post(sensors::protocol::kStationAlarm, std::move(body.set("station", name)));
  }
  post(name, sensors::protocol::kStationAlarm, std::move(body));
}

void PersistentLinks::Parts::add(const std::vector<stations::Reading>& all) {
  std::vector<sensors::StationReading> now;
  now.reserve(all.size());
  for (const stations::Reading& each : all) now.push_back(convert_reading(each));
  readings.add(std::move(now));
  log_lost_readings();
}

void PersistentLinks::Parts::log_lost_readings() {
  const std::uint64_t lost = readings.lost();
  const bool is_news = lost > 0 && (lost_logged == 0 || lost - lost_logged >= kLostPerLog);
  if (!is_news) return;
  lost_logged = lost;
  member.log(fmt::format("{} station readings lost: cannot reach the sensor service", lost));
}

void PersistentLinks::Parts::on_link(Link& link, bool is_up) {
  link.is_up = is_up;
  if (is_up) link.is_reported_silent = false;
  if (!is_up) link.down_since = now();
  reported_at = {};
}

/// Posts a tool's report as news. Stations without a persistent link report on their second port
/// instead.
void PersistentLinks::Parts::post(const std::string& station, const char* subject,
                                  client::Message body) {
  if (connects_per_order(*links.at(station).station)) return;
  member.post(subject, std::move(body.set("station", station)));
}

bool PersistentLinks::Parts::check_lease() {
  if (member.process().may_act()) allowed_at = now();
  const bool may_keep = allowed_at && now() - *allowed_at < kMaxLeaseLapse;
  return std::exchange(may_keep_links, may_keep) != may_keep;
}

bool PersistentLinks::Parts::update_link(const std::string& name, Link& link) {
  // A job's own connection must be released too, or the member that takes over cannot connect.
  link.station->set_suspended(allowed_at && !may_keep_links);
  if (link.lingers && !(may_keep_links && owns(name))) {
    link.lingers = false;
    link.station->set_linger(false);
  }
  if (connects_per_order(*link.station)) {
    link.is_owned.reset();  // The station has no persistent link.
    return false;
  }
  const ProcessId owner = link_owner(options.table, member.view().members, name);
  const stations::ToolProfile* const profile = link.station->profile();
  const bool is_relayed = may_keep_links && profile != nullptr && profile->link.tool_connects;
  const bool is_own = may_keep_links && owner == member.process().id();
  if (std::exchange(link.is_owned, is_own) != is_own) {
    link.is_reported_silent = false;
    link.down_since = now();
    link.has_raised_unexpected = false;
    // Take over any alarm raised by the link's previous owner.
    if (is_own) link.unexpected_at = now();
    link.station->keep_link(is_own);
  }
  return is_relayed && std::exchange(connecting_tools[name], owner) != owner;
}

void PersistentLinks::Parts::update_relay() const {
  if (options.relay != nullptr) options.relay->update(member.view().members, connecting_tools);
}

void PersistentLinks::Parts::update() {
  if (!is_running()) return;
  check_lease();
  connecting_tools.clear();
  for (auto& [name, link] : links) update_link(name, link);
  update_relay();
}

void PersistentLinks::Parts::update(const std::string& name) {
  if (!is_running()) return;
  if (check_lease()) return update();
  const auto link = links.find(name);
  if (link != links.end() && update_link(name, link->second)) update_relay();
}

void PersistentLinks::Parts::check_timeouts() {
  for (auto& [name, link] : links) {
    if (link.unexpected_at && now() - *link.unexpected_at >= kUnexpectedAlarmTimeout) {
      link.unexpected_at.reset();
      post_unexpected(name, "no recent unexpected messages", false);
    }
    // An unidentified station may turn out to connect per order, and post() would then drop the
    // report of its return. The sensor service monitors such stations.
    if (link.station->profile() == nullptr) continue;
    const bool is_silent =
        link.is_owned == true && link.is_up == false && now() - link.down_since >= kSilenceTimeout;
    if (!is_silent || std::exchange(link.is_reported_silent, true)) continue;
    post(name, sensors::protocol::kStationCondition, client::Message().set("condition", "silent"));
  }
}

sensors::ForwardedReadings PersistentLinks::Parts::take_batch() {
  sensors::ForwardedReadings batch;
  for (const auto& [name, link] : links) {
    // The link type may have become known since the last update.
    const bool stays = !connects_per_order(*link.station);
    if (stays && link.is_owned == true && link.is_up == true) batch.stations.push_back(name);
  }
  readings.take(batch);
  return batch;
}

task::Task<void> PersistentLinks::Parts::run(std::shared_ptr<Parts> parts) {
  client::Process& process = parts->member.process();
  while (!parts->stopped && !process.closed()) {
    parts->update();
    parts->check_timeouts();
    co_await process.scheduler().sleep_for(kLinksPeriod);
  }
}

/// Runs separately from run(), which must release the links even if the daemon does not answer.
task::Task<void> PersistentLinks::Parts::report(std::shared_ptr<Parts> parts) {
  client::Process& process = parts->member.process();
  while (!parts->stopped && !process.closed()) {
    const bool is_due = parts->now() - parts->reported_at >= kLinkReportInterval;
    if (is_due || !parts->readings.empty()) co_await forward_readings(parts);
    co_await process.scheduler().sleep_for(kLinksPeriod);
  }
}

task::Task<void> PersistentLinks::Parts::forward_readings(std::shared_ptr<Parts> parts) {
  client::Process& process = parts->member.process();
  const auto view = co_await process.look_up(sensors::protocol::kGroup);
  if (parts->stopped) co_return;
  parts->reported_at = parts->now();
  if (!view) co_return;  // Keep the readings queued if the view is unavailable.
  do {
    const sensors::ForwardedReadings batch = parts->take_batch();
    if (batch == sensors::ForwardedReadings()) co_return;
    client::Destinations to;
    to.groups.push_back(view->group);
    const Result<void> sent =
        process.multicast(client::Order::kCausal, std::move(to),
                          sensors::protocol::kForwardedReadings, wire::to_message(batch));
    if (sent) continue;
    parts->readings.mark_lost(batch);
    parts->log_lost_readings();
    co_return;
  } while (!parts->readings.empty());
}

PersistentLinks::PersistentLinks(ServiceMember& member, Options options)
    : parts_(std::make_shared<Parts>(member, std::move(options))) {
  for (const auto& [name, station] : parts_->options.stations) {
    parts_->links[name].station = station;
    parts_->listen_to(name);
  }
}

PersistentLinks::~PersistentLinks() {
  parts_->stopped = true;
  if (parts_->options.relay != nullptr) parts_->options.relay->stop();
}

void PersistentLinks::start() {
  parts_->has_started = true;
  parts_->member.process().scheduler().spawn(Parts::run(parts_));
  parts_->member.process().scheduler().spawn(Parts::report(parts_));
}

void PersistentLinks::set_station(const std::string& name, stations::Equipment* station) {
  if (const auto old = parts_->links.extract(name)) {
    old.mapped().station->set_linger(false);
    old.mapped().station->keep_link(false);
    old.mapped().station->set_suspended(false);
  }
  if (station == nullptr) return;
  parts_->links[name].station = station;
  parts_->listen_to(name);
  parts_->update();
}

void PersistentLinks::update() {
  parts_->update();
}

void PersistentLinks::update(const std::string& station) {
  parts_->update(station);
}

void PersistentLinks::linger(const std::string& station) {
  const auto link = parts_->links.find(station);
  if (link == parts_->links.end() || parts_->links.size() < kMinLingeringLinks) return;
  link->second.lingers = true;
  link->second.station->set_linger(true);
}

bool PersistentLinks::may_linger_elsewhere(const std::string& station) const {
  return parts_->links.size() >= kMinLingeringLinks && !parts_->owns(station);
}

bool PersistentLinks::connects_per_order(const stations::Equipment& station) {
  const stations::ToolProfile* const profile = station.profile();
  return profile != nullptr && !profile->link.persistent;
}

}  // namespace cohort::services::station_service

#include "services/running/station_service/carrier_announcer.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "platform/task/one_shot.h"
#include "services/clients/station_service/api.h"
#include "services/running/station_service/persistent_links.h"
#include "stations/host/tool_profile.h"

namespace cohort::services::station_service {

namespace {

constexpr Duration kAnnouncePollInterval = seconds(1);
/// Retry delays for an unreachable tool and for a rejected carrier.
constexpr Duration kUnreachableRetryDelay = seconds(1);
constexpr Duration kRejectedRetryDelay = seconds(10);
constexpr Duration kIdlePollInterval = millis(10);

task::Task<Result<void>> announce(task::Scheduler& scheduler, stations::Equipment& station,
                                  stations::LotCarrier carrier, bool comes) {
  task::OneShot<Result<void>> answer(scheduler);
  station.announce(carrier, comes,
                   [answer](Result<void> done) mutable { answer.set(std::move(done)); });
  co_return co_await answer.wait();
}

}  // namespace

struct CarrierAnnouncer::Shared {
  /// The last announcement for a carrier, and the earliest time to repeat it.
  struct Sent {
    bool comes = false;
    std::uint8_t port = 0;
    MonotonicTime again;
  };
  struct Tool {
    bool is_sending = false;
    std::string lot;                      ///< The lot whose carrier is currently being announced.
    std::map<std::string, Sent> history;  ///< Last announcement sent, keyed by carrier ID.
    std::set<std::string> refused = {};   ///< Carriers whose rejection has been reported.
  };

  explicit Shared(Parts dependencies) : parts(dependencies) {}

  client::Process& process() const { return parts.member.process(); }
  MonotonicTime now() const { return process().scheduler().now(); }
  bool owns_link(const std::string& station) const;
  bool is_settled(const std::string& station, const CarrierAnnouncement& announcement) const;
  void schedule_resend(const std::string& station, const CarrierAnnouncement& announcement,
                       MonotonicTime at);
  std::optional<CarrierAnnouncement> next_announcement(const std::string& station) const;
  /// Records on all members that a carrier is about to be announced or, if `comes` is false, that
  /// its announcement was cancelled or rejected.
  task::Task<bool> replicate(std::string station, stations::LotCarrier carrier, bool comes);
  task::Task<void> send(std::string station, CarrierAnnouncement announcement);
  void handle_reply(const std::string& station, const CarrierAnnouncement& announcement,
                    const Result<void>& done);
  void report_rejection(const std::string& station, std::uint64_t move, const std::string& reason);

  static void update(const std::shared_ptr<Shared>& shared, const std::string& station);
  static task::Task<void> run(std::shared_ptr<Shared> shared);
  static task::Task<void> send_pending(std::shared_ptr<Shared> shared, std::string station);

  Parts parts;
  bool stopped = false;
  std::map<std::string, Tool> tools;
};

bool CarrierAnnouncer::Shared::owns_link(const std::string& station) const {
  const auto found = parts.stations.find(station);
  const std::vector<ProcessId>& members = parts.member.view().members;
  if (found == parts.stations.end() || members.empty() || !process().may_act()) return false;
  const stations::ToolProfile* const profile = found->second->profile();
  return profile != nullptr && stations::announces_carriers(*profile) &&
         link_owner(parts.table, members, station) == process().id();
}

/// Returns true if nothing needs to be sent now. The carriers of a running job are announced as
/// part of that job.
bool CarrierAnnouncer::Shared::is_settled(const std::string& station,
                                          const CarrierAnnouncement& announcement) const {
  const std::map<std::string, Sent>& history = tools.at(station).history;
  const auto last = history.find(announcement.about.carrier.id);
  const bool is_same = last != history.end() && last->second.comes == announcement.comes &&
                       last->second.port == announcement.about.carrier.port;
  if (is_same && now() < last->second.again) return true;
  return announcement.comes && parts.table.has_job(station, announcement.about.lot);
}

void CarrierAnnouncer::Shared::schedule_resend(const std::string& station,
                                               const CarrierAnnouncement& announcement,
                                               MonotonicTime at) {
  tools[station].history[announcement.about.carrier.id] = {announcement.comes,
                                                           announcement.about.carrier.port, at};
}

std::optional<CarrierAnnouncement> CarrierAnnouncer::Shared::next_announcement(
    const std::string& station) const {
  if (stopped || process().closed()) return std::nullopt;
  std::optional<CarrierAnnouncement> announcement = parts.table.carriers().next_announcement(
      station, [&](const CarrierAnnouncement& each) { return is_settled(station, each); });
  return announcement && owns_link(station) ? announcement : std::nullopt;
}

task::Task<bool> CarrierAnnouncer::Shared::replicate(std::string station,
                                                     stations::LotCarrier carrier, bool comes) {
  client::Message change;
  change.set("change", "carrier-told").set("station", station).set("comes", comes);
  change.set("carrier", carrier.id).set("port", int{carrier.port});
  tools::UpdateOptions options;
  options.safety = client::Safety::kSafe;
  const Result<client::Message> noted =
      co_await parts.changes.update(std::move(change), std::move(options));
  co_return noted.has_value();
}

task::Task<void> CarrierAnnouncer::Shared::send(std::string station,
                                                CarrierAnnouncement announcement) {
  const stations::LotCarrier carrier = announcement.about.carrier;
  const bool is_first = announcement.comes && !carrier.is_announced;
  bool may_send = true;
  if (is_first) may_send = co_await replicate(station, carrier, true);
  // Check again, because another member may have taken over the link or a job may have started in
  // the meantime.
  may_send = may_send && !stopped && owns_link(station) &&
             !parts.table.has_job(station, announcement.about.lot);
  if (!may_send) {
    schedule_resend(station, announcement, now() + kUnreachableRetryDelay);
    co_return;
  }
  const Result<void> done = co_await announce(process().scheduler(), *parts.stations.at(station),
                                              carrier, announcement.comes);
  if (stopped) co_return;
  handle_reply(station, announcement, done);
  const bool is_refused = !done && done.error().code == Errc::kInvalidArgument;
  const bool may_expect_carrier = announcement.comes ? !is_refused : !done && !is_refused;
  if (!may_expect_carrier) co_await replicate(station, carrier, false);
}

void CarrierAnnouncer::Shared::handle_reply(const std::string& station,
                                            const CarrierAnnouncement& announcement,
                                            const Result<void>& done) {
  Tool& tool = tools[station];
  const std::string& id = announcement.about.carrier.id;
  const bool is_refused = !done && done.error().code == Errc::kInvalidArgument;
  const Duration pause = is_refused ? kRejectedRetryDelay : kUnreachableRetryDelay;
  schedule_resend(station, announcement, done && announcement.comes ? kNever : now() + pause);
  if (is_refused) parts.member.log(fmt::format("station {}: {}", station, done.error().text));
  if (announcement.comes && is_refused) {
    tool.refused.insert(id);
    report_rejection(station, announcement.about.move, done.error().text);
  } else if (done && tool.refused.erase(id) > 0) {
    report_rejection(station, announcement.about.move, {});
  }
}

void CarrierAnnouncer::Shared::report_rejection(const std::string& station, std::uint64_t move,
                                                const std::string& reason) {
  const GroupId watchers = parts.table.carriers().watchers(station);
  if (!watchers.valid() || move == 0) return;
  const client::Message message =
      wire::to_message(ObstacleReport{.order = move, .tool = station, .reason = reason});
  client::Destinations to;
  to.groups.push_back(watchers);
  const Result<void> sent =
      process().multicast(client::Order::kCausal, std::move(to), kWaitsEntry, message);
  if (!sent) parts.member.log("cannot report a rejected carrier: " + sent.error().text);
}

CarrierAnnouncer::CarrierAnnouncer(Parts parts) : shared_(std::make_shared<Shared>(parts)) {}

CarrierAnnouncer::~CarrierAnnouncer() {
  shared_->stopped = true;
}

void CarrierAnnouncer::start() {
  shared_->process().scheduler().spawn(Shared::run(shared_));
}

void CarrierAnnouncer::update(const std::string& station) {
  Shared::update(shared_, station);
}

void CarrierAnnouncer::on_reconnect(const std::string& station) {
  const auto found = shared_->tools.find(station);
  if (found != shared_->tools.end()) found->second.history.clear();
}

task::Task<void> CarrierAnnouncer::wait_until_idle(Order order) {
  const std::shared_ptr<Shared> shared = shared_;
  const auto is_busy = [&shared, &order] {
    const auto tool = shared->tools.find(order.station);
    return tool != shared->tools.end() &&
           std::ranges::find(order.lots, tool->second.lot) != order.lots.end();
  };
  while (!shared->stopped && !shared->process().closed() && is_busy()) {
    co_await shared->process().scheduler().sleep_for(kIdlePollInterval);
  }
}

/// The history of sent announcements is valid only while this member owns the link to the tool.
void CarrierAnnouncer::Shared::update(const std::shared_ptr<Shared>& shared,
                                      const std::string& station) {
  Tool& tool = shared->tools[station];
  if (!shared->owns_link(station)) tool.history.clear();
  if (tool.is_sending || !shared->next_announcement(station)) return;
  tool.is_sending = true;
  shared->process().scheduler().spawn(send_pending(shared, station));
}

/// Periodically checks whether a retry is due or link ownership has changed.
task::Task<void> CarrierAnnouncer::Shared::run(std::shared_ptr<Shared> shared) {
  while (!shared->stopped && !shared->process().closed()) {
    for (const std::string& station : shared->parts.table.carriers().tools()) {
      update(shared, station);
    }
    co_await shared->process().scheduler().sleep_for(kAnnouncePollInterval);
  }
}

task::Task<void> CarrierAnnouncer::Shared::send_pending(std::shared_ptr<Shared> shared,
                                                        std::string station) {
  while (std::optional<CarrierAnnouncement> announcement = shared->next_announcement(station)) {
    shared->tools[station].lot = announcement->about.lot;
    co_await shared->send(station, std::move(*announcement));
    shared->tools[station].lot.clear();
  }
  shared->tools[station].is_sending = false;
}

}  // namespace cohort::services::station_service

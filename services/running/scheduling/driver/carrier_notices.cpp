#include "services/running/scheduling/driver/carrier_notices.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "services/clients/emulsion/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/station_service/api.h"
#include "services/running/scheduling/driver/requests.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kNoticePeriod = millis(50);
constexpr Duration kNoticeRetry = millis(500);
constexpr Duration kGroupsPeriod = seconds(1);

using Carriers = std::vector<station_service::ExpectedCarrier>;

struct Notice {
  std::string tool;
  std::string owner;
  Carriers carriers;
};

}  // namespace

struct CarrierNotices::Shared {
  ServiceMember& member;
  const SchedulingState& state;
  std::function<bool()> drives;
  bool stopped = false;
  std::map<std::string, Carriers> sent = {};   ///< Last update sent, by tool.
  std::map<std::string, GroupId> groups = {};  ///< Group IDs, keyed by service name.
  MonotonicTime groups_at = {};
  std::set<std::size_t> unchecked = {};  ///< Indices of the stations that may need an update.
  bool must_check_all = true;

  std::optional<Notice> next_notice();
  void forget(const std::string& owner);
  static task::Task<void> detect_restarts(std::shared_ptr<Shared> shared);
  static task::Task<bool> send(std::shared_ptr<Shared> shared, Notice notice);
  static task::Task<void> run(std::shared_ptr<Shared> shared);
};

/// Returns the next update to send. If a tool's load ports are no longer known, its update contains
/// an empty carrier list.
std::optional<Notice> CarrierNotices::Shared::next_notice() {
  const dispatch::Book& book = state.book().book();
  if (std::exchange(must_check_all, false)) {
    unchecked.clear();
    for (std::size_t index = 0; index < book.stations.size(); ++index) unchecked.insert(index);
  }
  // A tool stays in the set until its update has been acknowledged.
  for (; !unchecked.empty(); unchecked.erase(unchecked.begin())) {
    const dispatch::BookStation& tool = book.stations[*unchecked.begin()];
    const auto known = sent.find(tool.name);
    const bool has_ports = book.families_with_ports.contains(tool.family);
    if (!has_ports && known == sent.end()) continue;
    Carriers carriers = carriers_for(book, tool);
    if (known != sent.end() && known->second == carriers) continue;
    return Notice{tool.name, station_service::owner_of(book.family_of(tool).kind),
                  std::move(carriers)};
  }
  return std::nullopt;
}

void CarrierNotices::Shared::forget(const std::string& owner) {
  const dispatch::Book& book = state.book().book();
  must_check_all = true;
  std::erase_if(sent, [&](const auto& entry) {
    const dispatch::BookStation* const tool = book.station(entry.first);
    return tool == nullptr || station_service::owner_of(book.family_of(*tool).kind) == owner;
  });
}

/// Detects station service restarts. A restarted service has lost all previously sent updates.
task::Task<void> CarrierNotices::Shared::detect_restarts(std::shared_ptr<Shared> shared) {
  client::Process& process = shared->member.process();
  shared->groups_at = process.scheduler().now();
  for (const std::string owner : {emulsion::kGroup, processing::kGroup}) {
    const Result<client::GroupView> view = co_await process.look_up(owner);
    if (shared->stopped) co_return;
    if (!view || std::exchange(shared->groups[owner], view->group) == view->group) continue;
    shared->forget(owner);
  }
}

task::Task<bool> CarrierNotices::Shared::send(std::shared_ptr<Shared> shared, Notice notice) {
  const station_service::SetCarriers update{notice.tool, notice.carriers, shared->member.group()};
  client::Message change = to_message(update);
  const Result<void> sent =
      co_await station_service::change(shared->member.process(), notice.owner, std::move(change));
  if (sent && !shared->stopped) shared->sent[notice.tool] = std::move(notice.carriers);
  co_return sent.has_value();
}

task::Task<void> CarrierNotices::Shared::run(std::shared_ptr<Shared> shared) {
  client::Process& process = shared->member.process();
  while (!shared->stopped && !process.closed()) {
    const bool is_driver = shared->drives();
    const bool has_ports = !shared->state.book().book().families_with_ports.empty();
    if (!is_driver) {
      shared->sent.clear();
      shared->must_check_all = true;
    }
    const bool is_due = process.scheduler().now() - shared->groups_at >= kGroupsPeriod;
    if (is_driver && has_ports && is_due) co_await detect_restarts(shared);
    Duration pause = has_ports ? kNoticePeriod : shared->state.poll_interval(kNoticePeriod);
    std::optional<Notice> notice;
    if (is_driver && !shared->stopped) notice = shared->next_notice();
    if (notice) {
      const bool is_sent = co_await send(shared, std::move(*notice));
      pause = is_sent ? Duration(0) : kNoticeRetry;
    }
    if (shared->stopped) co_return;
    if (pause > Duration(0)) co_await process.scheduler().sleep_for(pause);
  }
}

CarrierNotices::CarrierNotices(ServiceMember& member, const SchedulingState& state,
                               std::function<bool()> drives)
    : shared_(std::make_shared<Shared>(member, state, std::move(drives))) {}

CarrierNotices::~CarrierNotices() {
  shared_->stopped = true;
}

void CarrierNotices::on_command(const dispatch::ChangedRows& changed) {
  if (changed.all) shared_->must_check_all = true;
  const dispatch::Book& book = shared_->state.book().book();
  if (shared_->must_check_all || book.families_with_ports.empty()) return;
  shared_->unchecked.insert(changed.stations.begin(), changed.stations.end());
  for (const std::string& name : changed.lots) {
    const dispatch::Lot* const lot = book.lot(name);
    if (lot == nullptr) continue;
    for (const std::string* const tool : {&lot->ports.at, &lot->ports.ahead}) {
      const auto entries = book.stations.named(*tool);
      shared_->unchecked.insert(entries.begin(), entries.end());
    }
  }
}

void CarrierNotices::start() {
  shared_->member.process().scheduler().spawn(Shared::run(shared_));
}

}  // namespace cohort::services::scheduling

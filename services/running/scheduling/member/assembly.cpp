// After a start of the whole group: the members report, and the oldest opens the group. If there is
// no group log yet, the member with the longest legacy journal offers its book first.
#include <fmt/format.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/member/attachments.h"
#include "services/running/scheduling/member/service.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kAssemblePeriod = millis(100);
/// A majority of the logs is enough; the others are waited for this long.
constexpr Duration kWaitForAll = seconds(5);
constexpr Duration kLoadPortsPeriod = seconds(1);
/// If host clocks differ by more than this, the length of an outage is unknown.
constexpr Duration kMaxClockSkew = seconds(10);

}  // namespace

task::Task<void> SchedulingService::assemble() {
  client::Process& process = member_.process();
  co_await report_log();
  MonotonicTime since_majority = kNever;
  while (!state_.is_open() && !process.closed()) {
    if (!has_enough_reports()) {
      since_majority = kNever;
    } else if (since_majority == kNever) {
      since_majority = process.scheduler().now();
    }
    if (member_.oldest() && since_majority != kNever) {
      const std::uint32_t level = co_await tools::plant_level(process);
      assemble_once(since_majority, std::clamp(level, state_.book().book().level, kNewestLevel));
    }
    co_await process.scheduler().sleep_for(kAssemblePeriod);
  }
  stored_.reset();
}

/// The group cannot open without it, so it is repeated until it is there.
task::Task<void> SchedulingService::report_log() {
  client::Process& process = member_.process();
  const LogPosition stored = stored_->position();
  while (!state_.is_open() && !process.closed()) {
    if (state_.comparison().reports().contains(process.id())) co_return;
    client::Message report;
    report.set("command", "report").set("life", stored.life).set("position", stored.position);
    report.set("wall_ns", options_.member.wall_now().ns);
    const Result<client::Message> reported = co_await changes_.update(std::move(report));
    if (reported) co_return;
    member_.log(fmt::format("cannot report the log position: {}", reported.error().text));
    co_await process.scheduler().sleep_for(kAssemblePeriod);
  }
}

bool SchedulingService::has_enough_reports() const {
  if (state_.log_tail().is_active) return true;  // the logged group has chosen the log
  return state_.comparison().reports().size() > options_.member.sites.size() / 2;
}

void SchedulingService::assemble_once(MonotonicTime since_majority, std::uint32_t level) {
  // A restored group only waits for the clocks and lot archives of the sites that are up.
  const bool is_restored = state_.log_tail().is_active;
  const std::vector<SiteLife>& up = member_.process().sites().members;
  const auto wanted = std::ranges::count_if(options_.member.sites, [&](SiteId site) {
    return !is_restored || std::ranges::find(up, site, &SiteLife::site) != up.end();
  });
  const LogComparison& comparison = state_.comparison();
  const auto& reports = comparison.reports();
  for (const ProcessId member : member_.view().members) {
    if (!reports.contains(member)) return;
  }
  if (!has_enough_reports()) return;
  const bool all = std::ssize(reports) >= wanted;
  if (!all && member_.process().scheduler().now() - since_majority < kWaitForAll) return;
  if (comparison.donor().valid()) return;
  const auto longest = std::max_element(
      reports.begin(), reports.end(),
      [](const auto& left, const auto& right) { return left.second < right.second; });
  client::Message change;
  const bool has_book = comparison.adopted() || longest->second == LogPosition{};
  if (waits_for_clock(level)) return;
  if (is_restored || (has_book && FeatureSet(level).has(feature::kGroupLog))) {
    change = make_resume(std::max(level, feature::kGroupLog.level));
  } else if (has_book) {
    change.set("command", "open").set("wall_ns", options_.member.wall_now().ns);
    change.set("clock_factor", options_.clock_factor);
  } else {
    change.set("command", "elect").set("donor", longest->first);
  }
  // One that is refused comes again with the next look.
  const Result<void> sent =
      member_.process().multicast(client::Order::kTotal, to_members(), kUpdateEntry, change);
  if (!sent)
    member_.log(fmt::format("cannot send an update to the members: {}", sent.error().text));
}

client::Destinations SchedulingService::to_members() const {
  client::Destinations to;
  to.groups.push_back(member_.group());
  return to;
}

/// At once if there is room, and else as soon as there is: a message that is refused is sent again.
task::Task<void> SchedulingService::notify_members(client::Message change) {
  client::Process& process = member_.process();
  constexpr client::Order kOrder = client::Order::kTotal;
  if (process.multicast(kOrder, to_members(), kUpdateEntry, change)) co_return;
  const Result<wire::Sent> sent =
      co_await process.multicast_numbered(kOrder, to_members(), kUpdateEntry, std::move(change));
  if (!sent && !process.closed()) {
    member_.log(fmt::format("cannot send an update to the members: {}", sent.error().text));
  }
}

task::Task<void> SchedulingService::offer_log() {
  if (!stored_) co_return;
  const Bytes log = stored_->encode_snapshot();
  const std::uint64_t parts = LogComparison::parts_of(log.size());
  member_.log(fmt::format("sending the log to the other members ({} bytes)", log.size()));
  for (std::uint64_t part = 0; part < parts && !member_.process().closed(); ++part) {
    const ByteView bytes = LogComparison::part_of(log, part);
    client::Message change;
    change.set("command", "offer").set("part", part).set("parts", parts);
    change.set("bytes", Bytes(bytes.begin(), bytes.end()));
    co_await notify_members(std::move(change));
  }
}

client::Message SchedulingService::apply_assembly(const client::Delivery& delivery) {
  const client::Message& change = delivery.message;
  const std::string command = change.text("command");
  client::Message answer;
  answer.set("ok", true);
  if (state_.is_open()) return answer;
  LogComparison& comparison = state_.comparison();
  comparison.keep_members(delivery.view.members);
  if (command == "report") {
    LogPosition stored;
    stored.life = static_cast<std::uint64_t>(change.integer("life"));
    stored.position = static_cast<std::uint64_t>(change.integer("position"));
    comparison.report(delivery.sender, stored);
    const Duration lag(change.integer("wall_ns") - options_.member.wall_now().ns);
    if (lag > kMaxClockSkew) is_clock_behind_ = true;
  } else if (command == "elect") {
    // The oldest may ask twice before its first word comes back: the first counts.
    if (!comparison.donor().valid() && !comparison.adopted()) {
      comparison.elect(change.process("donor"));
      const bool is_own = comparison.donor() == member_.process().id();
      if (is_own) member_.process().scheduler().spawn(offer_log());
    }
  } else if (command == "offer") {
    const Bytes bytes = change.bytes("bytes");
    const Result<bool> taken =
        state_.offer(delivery.sender, static_cast<std::uint64_t>(change.integer("part")),
                     static_cast<std::uint64_t>(change.integer("parts")), bytes);
    if (!taken) member_.log(fmt::format("log chunk rejected: {}", taken.error().text));
  } else if (change.real("clock_factor") > 0) {
    state_.open(WallTime{change.integer("wall_ns")}, change.real("clock_factor"),
                change.integer("plant_time_ms"));
    if (FeatureSet(change.integer("level")).has(feature::kRestartInfo)) resume(change);
    journal_.checkpoint_legacy();
    member_.log(fmt::format("scheduling ready: life {}, {} commands, WIP {}",
                            state_.position().life, state_.position().position,
                            state_.book().book().active.size()));
    driver_.look();
    compare_plant_file();
  }
  return answer;
}

client::Message SchedulingService::not_yet() const {
  return client::Message()
      .set("ok", false)
      .set("not_yet", true)
      .set("error", !clock_wait_.empty()
                        ? clock_wait_
                        : fmt::format("scheduling is starting: {}; try again in a moment",
                                      state_.comparison().waits_for(options_.member.sites)));
}

/// Those of the oldest member's host count. What is refused comes again with the next look.
task::Task<void> SchedulingService::keep_load_ports() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    if (!state_.is_open() || !member_.oldest() || std::exchange(are_load_ports_current_, true)) {
      co_await process.scheduler().sleep_for(kLoadPortsPeriod);
      continue;
    }
    const auto load_ports = with_applied_ports(state_.book().book(), options_.load_ports);
    for (const auto& [station, ports] : load_ports) {
      const dispatch::Book& book = state_.book().book();
      const bool may_set = book.rules().has(feature::kLoadPorts);
      const dispatch::BookStation* const tool = may_set ? book.station(station) : nullptr;
      if (tool == nullptr || tool->is_manual || tool->ports.count == ports) continue;
      client::Message change = internal_change(dispatch::SetLoadPorts{station, ports}, plant_now());
      static_cast<void>(co_await changes_.update(std::move(change)));
    }
    co_await process.scheduler().sleep_for(kLoadPortsPeriod);
  }
}

}  // namespace cohort::services::scheduling

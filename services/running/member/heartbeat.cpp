#include "services/running/member/heartbeat.h"

#include <fmt/format.h>

#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/client/tooling.h"
#include "platform/tools/plant_level.h"
#include "platform/wire/codec.h"
#include "services/clients/restart/api.h"

namespace cohort::services {

namespace {

/// Entry for heartbeats. It uses the highest entry number for direct records, because the toolkit
/// allocates its own entries from the lowest number upward.
constexpr std::uint8_t kHeartbeatEntry = 15;
/// Number of checks between raising the alarm and killing the supervisor. Killing the supervisor
/// also terminates the site's services, so the alarm must be stored first.
constexpr int kChecksBeforeKill = 3;

task::Task<void> send_record(client::Tooling tooling, ProcessId to, Bytes record) {
  std::function<bool()> is_wanted = [] { return true; };
  // Ignore the result: sending fails only if the sender or the receiver has exited.
  static_cast<void>(
      co_await tooling.send_direct(to, kHeartbeatEntry, std::move(record), std::move(is_wanted)));
}

/// Finds the supervisor. Uses inspect() because replies to look_up() are delayed during a state
/// transfer.
task::Task<ProcessId> find_supervisor(client::Process& process) {
  const Result<client::Message> answer = co_await process.inspect("groups");
  if (!answer) co_return ProcessId();
  for (const client::Message& group : answer->list("groups")) {
    if (group.text("name") != restart::kGroup) continue;
    for (const client::Message& row : group.list("members")) {
      if (row.process("process").site() == process.id().site()) co_return row.process("process");
    }
  }
  co_return ProcessId();
}

struct SupervisorLink {
  ServiceMember* member = nullptr;  ///< Null once the member is destroyed.
  ProcessId supervisor;
  /// The supervisor's PID, or zero until it replies. The supervisor replies only to its own child
  /// processes.
  std::uint64_t supervisor_pid = 0;
  HangDetector detector;
  int hung_checks = 0;
};

task::Task<void> check_supervisor(client::Process& process, std::shared_ptr<SupervisorLink> link) {
  const bool is_serving = co_await sync_with_daemon(process);
  if (link->member == nullptr || !is_serving || !link->detector.missed_heartbeat()) co_return;
  const MemberOptions& options = link->member->options();
  const Activity activity =
      options.activity_of ? options.activity_of(link->supervisor_pid) : Activity::kIdle;
  if (!link->detector.count_miss(activity) || COHORT_MUTANT("hung_supervisor_stays")) co_return;
  ++link->hung_checks;
  if (link->hung_checks == 1) {
    const FeatureSet features = co_await tools::plant_features(process);
    if (link->member == nullptr || !features.has(feature::kHangAlarms)) co_return;
    link->member->post(hang_alarm(restart::kGroup, options.site));
  } else if (link->hung_checks == 1 + kChecksBeforeKill && options.kill_supervisor) {
    link->member->log(
        fmt::format("remote execution (pid {}) is hung; killing it", link->supervisor_pid));
    options.kill_supervisor(link->supervisor_pid);
  }
}

task::Task<void> run_heartbeats(std::shared_ptr<SupervisorLink> link) {
  if (link->member == nullptr) co_return;
  client::Process& process = link->member->process();
  // The remote execution service joins its group before starting any program, so a single lookup is
  // enough.
  link->supervisor = co_await find_supervisor(process);
  while (link->member != nullptr && link->supervisor.valid() && !process.closed()) {
    send_heartbeat(process, link->supervisor,
                   {link->member->options().unix_pid, link->member->group().valid()});
    // All members send at the same moment, so that the daemon and the supervisor wake up only once.
    const Duration elapsed = process.scheduler().now().time_since_epoch() % HangDetector::kInterval;
    co_await process.scheduler().sleep_for(HangDetector::kInterval - elapsed);
    if (link->member != nullptr && link->supervisor_pid != 0 && link->detector.missed_heartbeat()) {
      co_await check_supervisor(process, link);
    }
  }
}

}  // namespace

void send_heartbeat(client::Process& process, ProcessId to, Heartbeat heartbeat) {
  wire::Encoder out;
  out.varint(heartbeat.unix_pid);
  out.boolean(heartbeat.has_joined);
  process.scheduler().spawn(send_record(client::Tooling(process), to, out.take()));
}

void receive_heartbeats(client::Process& process,
                        std::function<void(ProcessId, const Heartbeat&)> handler) {
  client::Tooling(process).bind_direct(
      kHeartbeatEntry, [&process, handler = std::move(handler)](ProcessId from, const Bytes& data) {
        client::Tooling(process).take_direct(from, kHeartbeatEntry, data.size());
        wire::Decoder in(data);
        Heartbeat heartbeat;
        heartbeat.unix_pid = in.varint();
        heartbeat.has_joined = in.boolean();
        if (!in.failed() && from.site() == process.id().site()) handler(from, heartbeat);
      });
}

task::Task<bool> sync_with_daemon(client::Process& process) {
  const Result<client::Message> reply = co_await process.inspect("links");
  co_return reply.has_value() && process.may_act();
}

news::PlantAlarm hang_alarm(const std::string& service, SiteId site) {
  const std::string advice =
      service == restart::kGroup
          ? "Check that the site's services are running again: cohort services"
          : fmt::format("Check the member's recent output: cohort services output {}@{}", service,
                        site.value);
  return {fmt::format("site.{}.hung-{}", site.value, service), fmt::format("site {}", site.value),
          fmt::format("is restarting a hung member of {}. {}", service, advice)};
}

std::shared_ptr<void> start_heartbeats(ServiceMember& member) {
  const auto link = std::make_shared<SupervisorLink>();
  link->member = &member;
  receive_heartbeats(member.process(), [link](ProcessId from, const Heartbeat& reply) {
    if (from != link->supervisor) return;
    link->supervisor_pid = reply.unix_pid;
    link->detector.on_heartbeat(reply.has_joined);
    link->hung_checks = 0;
  });
  member.process().scheduler().spawn(run_heartbeats(link));
  return {link.get(), [link](void*) { link->member = nullptr; }};
}

}  // namespace cohort::services

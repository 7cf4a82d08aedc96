/// Heartbeats between a member and its supervisor, the remote execution process that started it
/// (services/running/restart/README.md, "Hung members"). Heartbeats are sent as direct records,
/// which never leave the host and are not delayed by state transfers or view changes.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "services/clients/news/api.h"
#include "services/running/member/service_member.h"

namespace cohort::services {

struct Heartbeat {
  std::uint64_t unix_pid = 0;  ///< Process ID of the sender.
  bool has_joined = false;
};

/// Sends a heartbeat without blocking the caller.
void send_heartbeat(client::Process& process, ProcessId to, Heartbeat heartbeat);
/// Calls `handler` for each heartbeat from this site. Requires: called only once per process.
void receive_heartbeats(client::Process& process,
                        std::function<void(ProcessId from, const Heartbeat&)> handler);
/// Makes a round trip to the site's daemon to ensure that all relayed heartbeats have been
/// processed. Returns false if the site is not serving, in which case a missed heartbeat does not
/// indicate a hang.
task::Task<bool> sync_with_daemon(client::Process& process);

/// Builds the alarm `site.N.hung-SERVICE`.
news::PlantAlarm hang_alarm(const std::string& service, SiteId site);

/// Sends the member's heartbeats until the returned handle is destroyed, and kills the supervisor
/// if it hangs. Does nothing if the site does not run the remote execution service.
[[nodiscard]] std::shared_ptr<void> start_heartbeats(ServiceMember& member);

}  // namespace cohort::services

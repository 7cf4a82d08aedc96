/// What a member's settings are by the plant file and its host.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "platform/client/adapters/host.h"
#include "services/running/member/service_member.h"

namespace cohort::services::app {

/// The member of `service` at the host's site.
MemberOptions member_options(client::Host& host, const std::string& service);

/// Members that each service of the plant should have.
std::map<std::string, std::uint32_t> minimums_of(const config::PlantFile& plant);

/// For a member whose disk fails: says so, and ends the process.
std::function<void(const Error&)> stop_on_failure(client::Host& host);

/// Adds --drills: station services stand still at armed phases.
void accept_drills(CLI::App& options, bool& drills);
/// A member's program; it accepts --drills as well, and takes no notice.
client::Application member_application(std::string program, std::string description);

}  // namespace cohort::services::app

/// User commands that change the plant's hosts and timers. If the plant has an operators service,
/// the commands are sent through it so that the audit trail records the user and the reason.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/plant_record.h"
#include "platform/wire/values.h"
#include "services/clients/operators/api.h"

namespace cohort::services::sites {

/// Service name used in permissions and audit records. There is no group with this name, because
/// the sites agree on each change directly.
inline constexpr const char* kService = "sites";

/// A plant configuration change in human-readable form, for the audit trail.
struct Command {
  std::string command = {};  ///< "add", "remove", "address" or "set-timer"
  std::string reason = {};
  std::string timer = {};
  std::optional<std::int64_t> value_ms = {};
  std::uint16_t site = 0;
  std::string name = {};
  bool witness = false;
  std::string address = {};
  std::uint16_t port = 0;
  std::string second_address = {};
  std::uint16_t second_port = 0;
  static void fields(auto& io, auto& x) {
    io("command", x.command), io("reason", x.reason), io.unless_default("timer", x.timer);
    io("value_ms", x.value_ms), io.unless_default("site", x.site);
    io.unless_default("name", x.name), io.unless_default("witness", x.witness);
    io.unless_default("address", x.address), io.unless_default("port", x.port);
    io.unless_default("second_address", x.second_address);
    io.unless_default("second_port", x.second_port);
  }
};
Command to_command(const wire::PlantChange& change, const std::string& reason);

/// Applies a change and waits until it takes effect.
/// Errors: kRefused, kOutcomeUnknown, any error of Process::change_plant().
task::Task<Result<void>> change(client::Process& process, wire::PlantChange wanted,
                                std::string reason, operators::Person person);

/// Executes a Command for the operators service and returns {ok, error, unknown, changes}. Set
/// `again` after a failover: the command then succeeds if the change is already in effect.
task::Task<client::Message> carry_out(client::Process& process, client::Message command,
                                      bool again);

/// Returns the current settings of the host or timer that the command refers to. `plant` is a
/// daemon's reply to the "sites" query.
wire::Values values_of(const client::Message& plant, const client::Message& command);

}  // namespace cohort::services::sites

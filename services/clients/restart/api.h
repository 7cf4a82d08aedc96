/// The request that asks remote execution to start a program. It is declared separately because
/// every service uses it to restart missing members (restart_rule.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/message_fields.h"

namespace cohort::services::restart {

/// Group name of the remote execution service, which has one member per site.
inline constexpr const char* kGroup = "remote-execution";

/// Start request: StartRequest -> Started. A request for an unknown service is rejected, and the
/// error lists the registered names.
inline constexpr std::uint8_t kStartEntry = 16;

struct StartRequest {
  std::string service = {};
  bool restart = false;  ///< If true, a deliberately stopped service is not started.
  static void fields(auto& io, auto& x) {
    io("service", x.service), io.unless_default("restart", x.restart);
  }
};

/// The reply to a start, stop or signal request.
struct Started {
  std::uint16_t site = 0;
  std::string service = {};
  std::optional<bool> already = {};  ///< True if the program was already running.
  std::optional<std::uint64_t> unix_pid = {};
  /// True if the program was not restarted because it had been stopped deliberately.
  bool stopped = false;
  std::optional<bool> ok = {};  ///< Set for commands sent through the operators service.
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("service", x.service), io("already", x.already);
    io("unix_pid", x.unix_pid), io.unless_default("stopped", x.stopped), io("ok", x.ok);
  }
};

inline constexpr Duration kReplyTimeout = seconds(10);

/// Calls the remote execution service at `site`. If `within` is zero, there is no timeout.
/// Errors: kUnknownGroup, kInvalidArgument (no member at `site`; the message lists the sites that
/// have one), kRefused, any error from call().
task::Task<Result<client::Message>> ask_member_at(client::Process& process, SiteId site,
                                                  std::uint8_t entry, client::Message question,
                                                  Duration within = kReplyTimeout);
template <typename Answer>
task::Task<Result<Answer>> ask_at(client::Process& process, SiteId site, std::uint8_t entry,
                                  client::Message question, Duration within = kReplyTimeout) {
  const Result<client::Message> answer =
      co_await ask_member_at(process, site, entry, std::move(question), within);
  if (!answer) co_return std::unexpected(answer.error());
  co_return wire::from_message<Answer>(*answer);
}

/// Requests the restart of a missing member. Errors: as for ask_member_at().
task::Task<Result<Started>> restart(client::Process& process, SiteId site, std::string service);

}  // namespace cohort::services::restart

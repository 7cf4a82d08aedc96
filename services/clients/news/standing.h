/// Queries a service's members for their active conditions. News can be lost, so the alarm service
/// derives alarms from this state (docs/reference/alarms.md).
/// Part of api.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::services::news {

/// Entry for a CBCAST to the service's group: {MEMBER: the caller's cached digest} -> {digest,
/// oldest, postings (omitted if the digest matches)}. A member that is not ready gives no reply.
inline constexpr std::uint8_t kStandingEntry = 190;

/// An active condition, in the form of the news item that announces it.
struct Standing {
  std::string subject = {};
  client::Message body = {};
  /// True if the condition is still undetermined, in which case its previous state applies.
  bool is_open = false;
  static void fields(auto& io, auto& x) {
    io("subject", x.subject), io("body", x.body), io.unless_default("open", x.is_open);
  }
};

/// One member's report of its active conditions.
struct Statement {
  std::uint64_t digest = 0;
  /// True for the oldest member, which also reports group-wide conditions.
  bool is_oldest = false;
  std::vector<Standing> standing;
};

/// Builds a member's reply to a kStandingEntry request.
client::Message statement_of(ProcessId member, bool is_oldest, const std::vector<Standing>& all,
                             const client::Message& question);

/// Queries all members, reusing the reports in `known` that have not changed.
/// Errors: kUnknownGroup (service not running), any error of call().
task::Task<Result<std::map<ProcessId, Statement>>> ask_standing(
    client::Process& process, std::string service, std::map<ProcessId, Statement> known);

}  // namespace cohort::services::news

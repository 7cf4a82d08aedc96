/// Obtains the preview that a second person sees before approving a command.
#pragma once

#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::services::operators {

struct ApprovalPreview {
  std::vector<std::string> lines =
      {};  ///< Within the limits of services/clients/authorization/limits.h.
  /// Digest of the facts that must still hold when the approved command is repeated. For
  /// `plant apply`, these are all differences. Empty for other commands.
  Bytes basis = {};
  bool operator==(const ApprovalPreview&) const = default;
  static void fields(auto& io, auto& x) { io.each("lines", "line", x.lines), io("basis", x.basis); }
};

/// Cuts `lines` to the limits, and appends a line that counts the omitted ones.
std::vector<std::string> limit_preview(std::vector<std::string> lines);

/// Asks the service what the command would do. Only scheduling has previews.
/// Errors: the service did not answer, so the command must not proceed.
task::Task<Result<ApprovalPreview>> ask_preview(client::Process& process, std::string service,
                                                client::Message change);

}  // namespace cohort::services::operators

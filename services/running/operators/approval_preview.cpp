#include "services/running/operators/approval_preview.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "platform/base/text.h"
#include "platform/task/timeout.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/commands/model_preview.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::operators {

namespace {

constexpr Duration kPreviewTimeout = seconds(20);

task::Task<Result<ApprovalPreview>> ask_scheduling(client::Process& process,
                                                   client::Message change) {
  ApprovalPreview preview;
  scheduling::Foresight::Question question;
  question.change = change;
  const auto effect = co_await scheduling::ask<scheduling::Foresight>(process, question);
  if (!effect && effect.error().code != Errc::kRefused) co_return std::unexpected(effect.error());
  preview.lines.push_back(effect ? "effect on lots: " + effect->consequence : effect.error().text);
  if (change.text("command") == dispatch::ChangeModel::kCommand) {
    auto differences = co_await commands::ask_differences(process, std::move(change));
    if (differences) {
      if (differences->empty()) differences->emplace_back("no differences from the running plant");
      wire::Encoder all;
      for (const std::string& line : *differences) all.text(line);
      preview.basis = sha256(all.take());
      std::ranges::move(*differences, std::back_inserter(preview.lines));
    } else if (differences.error().code != Errc::kInvalidArgument) {
      co_return std::unexpected(differences.error());
    }
  }
  preview.lines = limit_preview(std::move(preview.lines));
  co_return preview;
}

}  // namespace

std::vector<std::string> limit_preview(std::vector<std::string> lines) {
  std::size_t kept = 0;
  std::size_t shortened = 0;
  for (std::size_t bytes = 0; kept < std::min(lines.size(), limits::kMaxPreviewLines - 1); ++kept) {
    std::string& line = lines[kept];
    bytes += std::min(line.size(), limits::kMaxPreviewLineBytes);
    if (bytes > limits::kMaxPreviewBytes) break;
    if (line.size() <= limits::kMaxPreviewLineBytes) continue;
    line = cut_text(std::move(line), limits::kMaxPreviewLineBytes);
    ++shortened;
  }
  const std::size_t omitted = lines.size() - kept;
  if (omitted == 0 && shortened == 0) return lines;
  lines.resize(kept);
  lines.push_back(
      fmt::format("incomplete preview (lines omitted: {}, shortened: {}); to see everything, run "
                  "the requester's command with --dry-run",
                  omitted, shortened));
  return lines;
}

task::Task<Result<ApprovalPreview>> ask_preview(client::Process& process, std::string service,
                                                client::Message change) {
  if (service != scheduling::kGroup) co_return ApprovalPreview();
  std::optional<Result<ApprovalPreview>> preview = co_await task::within(
      process.scheduler(), ask_scheduling(process, std::move(change)), kPreviewTimeout);
  if (preview) co_return std::move(*preview);
  co_return make_error(Errc::kTimedOut, "the scheduling service did not respond");
}

}  // namespace cohort::services::operators

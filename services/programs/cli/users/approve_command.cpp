#include "services/programs/cli/users/approve_command.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/catalog/command.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/local_reads.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using services::operators::ApprovalRow;
using services::operators::Approvals;

task::Task<Result<Approvals>> fetch_approvals(Context context) {
  // During an upgrade, the member on this host is the one most likely to know the query.
  services::operators::prefer_local_reads(context.process());
  const services::operators::ApprovalsQuery query;
  Result<Approvals> answer = co_await services::operators::ask(context.process(), query);
  if (answer || answer.error().code != Errc::kRefused) co_return answer;
  const FeatureSet features = co_await tools::plant_features(context.process());
  if (features.has(feature::kApprovalPreviews)) co_return answer;
  co_return make_error(Errc::kRefused,
                       "cannot list the requests until the operators service is upgraded; cohort "
                       "audit shows each request under its number",
                       services::catalog::cause::kUpgradeRequired);
}

std::string requested_command(const ApprovalRow& request) {
  const auto* const command = services::catalog::find_message(request.service, request.command);
  return command == nullptr ? request.command : std::string(command->name);
}

std::string approval_status(const ApprovalRow& request) {
  return request.approved_by.empty() ? "pending" : "approved by " + request.approved_by;
}

task::Task<Exit> list_requests(Context context) {
  const Result<Approvals> answer = co_await fetch_approvals(context);
  co_return show(context, answer, [&](const Approvals& all) {
    if (all.approvals.empty()) return context.line("no pending requests");
    print_table(context, all.approvals,
                {{"NUMBER", &ApprovalRow::number},
                 {"REQUESTER", &ApprovalRow::who},
                 {"COMMAND", requested_command},
                 {"STATUS", approval_status},
                 {"EXPIRES", [](const ApprovalRow& row) { return moment_text(row.until); }},
                 {"REASON", &ApprovalRow::reason}});
    context.line("to see what a request would do, run: cohort approve NUMBER --dry-run");
  });
}

void print_request(const Context& context, const ApprovalRow& request) {
  const auto print = [&context](const char* label, const std::string& value) {
    if (!value.empty()) context.line(fmt::format("{:<11}{}", label, harmless(value)));
  };
  print("Request:", std::to_string(request.number));
  print("Requester:", request.who);
  print("Command:", requested_command(request));
  print("Arguments:", request.what);
  print("Reason:", request.reason);
  print("Status:", approval_status(request));
  print("Expires:", moment_text(request.until));
  context.line(request.preview.empty() ? "Preview:   not available" : "Preview:");
  for (const std::string& line : request.preview)
    context.line("  " + harmless(calendar().with_dates(line)));
}

task::Task<Exit> show_request(Context context, std::uint64_t number) {
  const Result<Approvals> answer = co_await fetch_approvals(context);
  if (!answer) co_return failed(context, answer.error(), false);
  const auto found = std::ranges::find(answer->approvals, number, &ApprovalRow::number);
  Result<ApprovalRow> request = make_error(
      Errc::kRefused, fmt::format("no approval request with number {} is pending", number),
      services::catalog::cause::kApprovalUnknown);
  if (found != answer->approvals.end()) request = *found;
  co_return show(context, request, [&](const ApprovalRow& row) { print_request(context, row); });
}

task::Task<Exit> approve_request(Context context, std::uint64_t number) {
  services::operators::AccountCommand command;
  command.command = "approve";
  command.number = number;
  const auto answer =
      co_await services::operators::give(context.process(), command, context.person());
  co_return changed(context, answer,
                    "approved: the other user may now repeat the command within 15 min");
}

}  // namespace

void add_approve_command(CLI::App& app, Invocation& invocation) {
  const auto number = std::make_shared<std::uint64_t>(0);
  CLI::App* const command = app.add_subcommand(
      "approve", "List the pending requests of the two-person rule, or approve one");
  command->add_option("NUMBER", *number,
                      "the request to approve; with --dry-run, only show what it would do");
  command->callback([&invocation, command, number] {
    if (command->count("NUMBER") == 0) {
      invocation.run = list_requests;
      return;
    }
    invocation.changes = invocation.foresees = true;
    invocation.run = [number](Context context) {
      return context.dry_run ? show_request(context, *number) : approve_request(context, *number);
    };
  });
}

}  // namespace cohort::cli

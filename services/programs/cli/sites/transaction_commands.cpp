/// transactions: what an operator says of transactions in doubt.
#include <optional>
#include <string>

#include "platform/tools/described.h"
#include "platform/tools/transactions.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/option_rules.h"

namespace cohort::cli {

namespace {

using wire::Message;

struct EndOptions {
  std::string group;
  std::string transaction;
  std::string outcome;
  std::string reason;
};

struct InDoubt {
  tools::TransactionId transaction;
  tools::TransactionEntries entries;
};

/// As the group's members describe their transactions.
std::optional<InDoubt> find(const std::vector<tools::ToolReport>& reports,
                            const std::string& name) {
  for (const tools::ToolReport& report : reports) {
    for (const tools::ToolDescription& tool : report.tools) {
      for (const Message& row : tool.what.list("in doubt")) {
        if (row.text("name") != name) continue;
        InDoubt found;
        found.transaction = {row.process("process"),
                             static_cast<std::uint64_t>(row.integer("number"))};
        found.entries.commit = static_cast<std::uint8_t>(tool.what.integer("commit entry"));
        found.entries.durable = tool.what.flag("durable");
        return found;
      }
    }
  }
  return std::nullopt;
}

task::Task<Exit> end_transaction(Context context, EndOptions options) {
  const auto view = co_await context.process().look_up(options.group);
  if (!view) co_return failed(context, view.error(), false);
  const auto reports = co_await tools::describe_tools(context.process(), view->group);
  if (!reports) co_return failed(context, reports.error(), false);
  const auto found = find(*reports, options.transaction);
  if (!found) {
    context.printer->problem("no transaction '" + harmless(options.transaction) +
                             "' is in doubt in group '" + harmless(options.group) +
                             "'; run cohort toolkit " + harmless(options.group) +
                             " transactions to list them");
    co_return Exit::kRefused;
  }
  const bool commits = options.outcome == "commit";
  const auto ended = co_await tools::end_in_doubt(context.process(), *view, found->entries,
                                                  found->transaction, commits, options.reason);
  if (!ended) co_return failed(context, ended.error(), true);
  context.line("transaction " + options.transaction + " is " + (commits ? "committed" : "aborted") +
               " in group '" + options.group + "'; other groups must be resolved separately");
  co_return Exit::kOk;
}

}  // namespace

void add_transaction_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const transactions =
      app.add_subcommand("transactions", "Resolve transactions that are in doubt");
  transactions->require_subcommand(1);
  const auto end = add_command(
      *transactions, invocation, "end",
      "Commit or abort a transaction in one group, if the deciding group was lost without a log",
      end_transaction, {.changes = true});
  end->add_option("GROUP", end.options.group, "group name")->required();
  end->add_option("TRANSACTION", end.options.transaction,
                  "transaction name, as shown by `cohort toolkit GROUP transactions`")
      ->required();
  end->add_option("OUTCOME", end.options.outcome, "commit or abort")
      ->required()
      ->check(CLI::IsMember({"commit", "abort"}));
  end->add_option("--reason", end.options.reason, "reason, recorded in the group's log")
      ->required();
  OptionRules(*end.app, invocation).ignored("--json");
}

}  // namespace cohort::cli

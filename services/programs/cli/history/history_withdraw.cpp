/// `cohort history withdraw` and `cohort history imports`: deleting readings and undoing imports.
#include <fmt/format.h>

#include <algorithm>

#include <CLI/CLI.hpp>

#include "platform/client/adapters/host.h"
#include "platform/task/timeout.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using sensors::ChangeRequest;

/// Time to wait for the stores after a withdrawal; well below the default --timeout.
constexpr Duration kMaxDeletionWait = seconds(5);

struct WithdrawOptions {
  ChangeRequest change;
  std::string from;
  std::string to;
};
using WithdrawPointer = std::shared_ptr<WithdrawOptions>;

/// Validates the options and resolves the time range before any site is contacted.
Result<void> complete_withdrawal(WithdrawOptions& options) {
  ChangeRequest& change = options.change;
  if (change.import > 0) return {};
  if (change.sensor.empty() || options.from.empty() || options.to.empty()) {
    return make_error(Errc::kInvalidArgument,
                      "specify SENSOR with --from and --to, or --import NUMBER");
  }
  const WallTime now = wall_now();
  const auto from = parse_past(options.from, now);
  if (!from) return std::unexpected(from.error());
  const auto ago = parse_length(options.to);
  const auto to = ago ? Result<table::ParsedTime>(table::ParsedTime{{now.ns - ago->count()}})
                      : parse_written_moment(options.to, now, BareDate::kLastSecond);
  if (!to) return std::unexpected(to.error());
  change.from = *from;
  // Printed times are truncated, so include every reading that would be displayed with this time.
  change.to = WallTime{to->time.ns + to->unit_ns - 1};
  if (*change.from <= *change.to) return {};
  return make_error(Errc::kInvalidArgument, "--from must not be after --to");
}

task::Task<Result<std::uint64_t>> count_readings(Context context, ChangeRequest change) {
  // A window query returns the count without transferring the readings.
  const std::int64_t span = change.to->ns - change.from->ns;
  const sensors::WindowQuery question{change.sensor, change.to, std::max<std::int64_t>(1, span), 1};
  const auto found = co_await store_of(context).ask(question);
  if (!found) co_return std::unexpected(found.error());
  std::uint64_t count = 0;
  for (const sensors::WindowPoint& point : found->points) count += point.count;
  report_expiry(context, "readings", found->expired_before);
  co_return count;
}

/// Describes the selection: "import 3" or "120 readings of Lab.x".
task::Task<Result<std::string>> withdrawn_text(Context context, ChangeRequest change) {
  if (change.import > 0) co_return fmt::format("import {}", change.import);
  const auto count = co_await count_readings(context, change);
  if (!count) co_return std::unexpected(count.error());
  if (*count == 0) {
    co_return make_error(Errc::kRefused, change.sensor + " has no readings in that time range");
  }
  co_return fmt::format("{} of {}",
                        count_text(static_cast<std::int64_t>(*count), "reading", "readings"),
                        change.sensor);
}

/// Returns the error that the withdrawal of this import would meet.
task::Task<Result<void>> check_import(Context context, std::int64_t number) {
  const sensors::ImportsQuery query;
  const auto all = co_await store_of(context).ask(query);
  if (!all) co_return std::unexpected(all.error());
  const auto found = std::ranges::find(all->imports, number, &sensors::ListedImport::number);
  const bool is_listed = found != all->imports.end();
  if (is_listed && !found->withdrawn) co_return Result<void>();
  co_return make_error(Errc::kRefused,
                       fmt::format("import {} {}; see cohort history imports", number,
                                   is_listed ? "has already been withdrawn"
                                             : "does not exist or can no longer be withdrawn"));
}

bool has_later_import(const sensors::ImportsAnswer& answer, std::int64_t number) {
  return std::ranges::any_of(answer.imports, [number](const sensors::ListedImport& each) {
    return each.number > number && !each.withdrawn;
  });
}

task::Task<Exit> withdraw_readings(Context context, ChangeRequest change) {
  const auto ready = co_await check_level(context, "readings can be withdrawn");
  if (!ready) co_return failed(context, ready.error(), false);
  if (change.import == 0) {
    const auto known = co_await store_of(context).sensors();
    if (!known) co_return failed(context, known.error(), false);
    auto sensor = find_sensor(*known, change.sensor);
    if (!sensor) co_return failed(context, sensor.error(), false);
    change.described = std::move(*sensor);
  } else if (context.dry_run) {
    const auto possible = co_await check_import(context, change.import);
    if (!possible) co_return failed(context, possible.error(), false);
  }
  const auto done = co_await withdrawn_text(context, change);
  if (!done) co_return failed(context, done.error(), false);
  if (context.dry_run) co_return foreseen(context, *done + " would be withdrawn", {});
  const std::int64_t number = change.import;
  const Exit exit = co_await change_history(context, std::move(change), *done + " withdrawn");
  if (exit != Exit::kOk || number <= 0) co_return exit;
  const sensors::ImportsQuery query;
  const auto all = co_await store_of(context).ask(query);
  if (all && has_later_import(*all, number)) {
    context.printer->problem(
        "later imports did not store these readings again; if a later file overlaps this one, "
        "its runs now lack them, so import it again");
  }
  // The import's sensors are freed as soon as the stores have deleted its readings.
  auto waiting =
      task::within(context.host().scheduler(), store_of(context).until_stored(), kMaxDeletionWait);
  const auto stored = co_await waiting;
  if (!stored || !*stored) {
    context.printer->problem(
        "the stores are still deleting the readings; see cohort history members");
  }
  co_return exit;
}

void show_imports(const Context& context, const sensors::ImportsQuery& /*question*/,
                  const sensors::ImportsAnswer& answer) {
  if (context.json) return context.line(wire::to_message(answer).to_json());
  if (answer.imports.empty()) return context.line("no imports to withdraw");
  Table table(">IMPORT|TIME|USER|CONTENTS|STATE");
  for (const sensors::ListedImport& each : answer.imports) {
    table.row({std::to_string(each.number), moment_text(each.at), each.who, each.text,
               each.withdrawn ? "withdrawn" : "in use"});
  }
  context.printer->table(table);
  if (answer.imports.front().number == 1) return;
  context.line(
      fmt::format("imports before {} can no longer be undone; use cohort history withdraw SENSOR "
                  "--from TIME --to TIME",
                  answer.imports.front().number));
}

void add_withdraw(CLI::App& history, Invocation& invocation) {
  const auto options = std::make_shared<WithdrawOptions>();
  options->change.change = "withdraw";
  const auto run = [options](Context context) {
    return withdraw_readings(context, options->change);
  };
  CLI::App* const command =
      add_history_command(history, invocation, "withdraw",
                          "Delete readings from all members, so that they can be replaced",
                          {.check = [options] { return complete_withdrawal(*options); },
                           .run = run,
                           .changes = true,
                           .foresees = true});
  auto* const sensor =
      command->add_option("SENSOR", options->change.sensor, "sensor to delete readings from");
  command
      ->add_option("--from", options->from, "timestamp of the first reading, as printed by cohort")
      ->type_name("TIME")
      ->needs(sensor);
  command->add_option("--to", options->to, "timestamp of the last reading")
      ->type_name("TIME")
      ->needs(sensor);
  command
      ->add_option("--import", options->change.import,
                   "delete all readings added by this import (see cohort history imports)")
      ->type_name("NUMBER")
      ->check(CLI::PositiveNumber)
      ->excludes(sensor);
  command->add_option("--reason", options->change.text, "reason, for the audit trail")
      ->type_name("TEXT")
      ->required();
  add_who(*command, options->change.who);
}

}  // namespace

void add_history_withdrawals(CLI::App& history, Invocation& invocation) {
  add_withdraw(history, invocation);
  add_history_command(history, invocation, "imports",
                      "List withdrawn imports and imports that can still be withdrawn",
                      {.run = [](Context context) {
                        return ask_and_show<sensors::ImportsQuery>(std::move(context), {},
                                                                   show_imports);
                      }});
}

}  // namespace cohort::cli

/// The `cohort lots` commands that start and change lots.
#include <unistd.h>

#include <algorithm>
#include "services/cli/commands.h"
#include "services/cli/lots/scheduling_calls.h"
#include "services/cli/simulate/what_if.h"
#include "services/dispatch/types/limits.h"
#include "stations/model/limits.h"

namespace cohort::cli {

namespace {

namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

template <typename Command>
std::string format_success(const Command& command) {
  return std::string(Command::kCommand) + " done: " + command.lot;
}

/// Adds a command that changes one lot.
template <typename Command>
BookChange<Command> add(CLI::App& lots, Invocation& invocation, const char* description) {
  BookChange<Command> change(lots, invocation, Command::kCommand, description,
                             format_success<Command>);
  change.app->add_option("LOT", change.given->lot, "lot name")->required();
  return change;
}

/// Plans one week of lot starts. In interactive mode, asks for confirmation if a plan already
/// exists.
task::Task<Exit> plan_week(Context context, dispatch::ReleasePlan plan, bool confirmed) {
  const auto report = co_await scheduling::ask<scheduling::Report>(context.process());
  if (!report) co_return failed_at(context, scheduling::kGroup, report.error(), false);
  if (!confirmed && report->planned > 0) {
    context.printer->problem(
        count_text(static_cast<std::int64_t>(report->planned), "lot is", "lots are") +
        " already planned; use --yes to plan another week");
    co_return Exit::kUsage;
  }
  dispatch::Command command = plan;
  std::string done = "lots planned:";
  co_return co_await change_book(context, std::move(command), std::move(done));
}

CLI::Option* add_step_option(CLI::App* app, std::uint16_t& step, const char* description) {
  return app->add_option("--step", step, description)
      ->type_name("N")
      ->check(CLI::Range(1, static_cast<int>(stations::limits::kStepsPerRoute)));
}

void add_start_options(CLI::App* app, dispatch::ReleaseLots::Options& options) {
  app->add_option("--wafers", options.wafers, "number of wafers in each lot (default 25)")
      ->type_name("N")
      ->check(CLI::Range(1, static_cast<int>(dispatch::limits::kWafersPerLot)));
  add_hours(app, "--due-in", options.due_in_ms,
            "plant hours until the lots are due; negative if overdue (default: the product's cycle "
            "time)");
  add_step_option(app, options.step, "first step, if the earlier steps were done elsewhere");
}

void add_starts(CLI::App& lots, Invocation& invocation) {
  const BookChange<dispatch::ReleaseLots> now(lots, invocation, "start",
                                              "Start lots of a product now",
                                              [](const auto&) { return std::string("started:"); });
  now.app->alias("release");
  now.app->add_option("PRODUCT", now.given->product, "the product, for example Pa")->required();
  now.app->add_option("--count", now.given->count, "number of lots (default 1)")
      ->type_name("N")
      ->check(CLI::Range(std::uint32_t{1}, dispatch::limits::kLotsPerRelease));
  now.app
      ->add_option("--lot", now.given->lot,
                   "lot name, when starting a single lot (default: generated)")
      ->check(require_text)
      ->type_name("NAME");
  add_enum_option<dispatch::Priority>(now.app, "--priority", now.given->priority,
                                      "normal, hot or super-hot")
      ->type_name("WORD");
  add_start_options(now.app, now.given->options);
  now.app->callback([&invocation, app = now.app, given = now.given] {
    // Zero would select the product's cycle time.
    if (app->count("--due-in") > 0 && given->options.due_in_ms == 0) given->options.due_in_ms = 1;
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) {
      return change_book(std::move(context), *given, "started:");
    };
  });

  const BookChange<dispatch::ReleasePlan> week(
      lots, invocation, "start-week", "Plan one week of lot starts",
      [](const auto&) { return std::string("lots planned:"); });
  week.app->alias("release-week");
  week.app
      ->add_option("--lots", week.given->lots_most,
                   "plan only the first N lots (default: all weekly starts in the plant file)")
      ->type_name("N")
      ->check(CLI::Range(1, 10'000));
  week.app->add_flag("--yes", invocation.yes,
                     "plan another week even if starts are already planned");
  week.app->callback([&invocation, given = week.given] {
    invocation.changes = invocation.foresees = true;
    const bool confirmed = invocation.yes || invocation.dry_run || isatty(STDIN_FILENO) == 0;
    invocation.run = [given, confirmed](Context context) {
      return plan_week(std::move(context), *given, confirmed);
    };
  });
}

void add_holds(CLI::App& lots, Invocation& invocation) {
  auto hold = add<dispatch::HoldLot>(lots, invocation, "Put a lot on hold before its next step");
  hold.add_reason();
  hold.app
      ->add_option("--step", hold.given->at_step,
                   "hold the lot when it reaches this step (default: now)")
      ->type_name("N");
  const auto release = add<dispatch::ReleaseHold>(
      lots, invocation, "Release a hold; the lot continues unless it has other holds");
  release.app
      ->add_option("--hold", release.given->hold,
                   "hold number, if the lot has several (see cohort lots show)")
      ->check(require_positive)
      ->type_name("N");
  auto resolve = add<dispatch::ResolveLot>(
      lots, invocation,
      "Record the verified outcome of a lot's step or transfer when the outcome is unknown");
  CLI::App* const outcome = resolve.app->add_option_group("outcome");
  outcome->add_flag("--done", resolve.given->done, "the step was completed");
  const std::string nothing_done = "the step was not run; dispatch it again";
  outcome->add_flag("--not-done", nothing_done);
  outcome->add_option("--at", resolve.given->at, "the lot was in transit and is now in this area")
      ->check(require_text)
      ->type_name("AREA");
  outcome->require_option(1);
  resolve.add_reason("who verified the outcome, and how");
}

/// Changes a lot's route. Without --expect, only previews the change.
task::Task<Exit> change_route(Context context, dispatch::ChangeRoute to) {
  const bool previewed = context.dry_run || !context.seen.empty();
  if (!previewed) context.dry_run = true;
  const std::string done = format_success(to);
  dispatch::Command command = std::move(to);
  const Exit exit = co_await change_book(context, std::move(command), done);
  if (previewed || exit != Exit::kOk) co_return exit;
  context.printer->problem(
      "no change was made; repeat the command with the --expect option shown above");
  co_return Exit::kUsage;
}

void add_change_route(CLI::App& lots, Invocation& invocation) {
  auto change = add<dispatch::ChangeRoute>(
      lots, invocation, "Move a lot to the current version of its route; requires --expect");
  change.app
      ->add_option("--next-step", change.given->next_step,
                   "step of the current route at which the lot continues")
      ->type_name("N")
      ->required();
  change.add_reason();
  change.app->callback([&invocation, given = change.given] {
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) { return change_route(std::move(context), *given); };
  });
}

void add_dispatch_controls(CLI::App& lots, Invocation& invocation) {
  auto rework =
      add<dispatch::ReworkLot>(lots, invocation, "Rework a lot, starting at the given step");
  rework.app->add_option("--step", rework.given->to_step, "the first step to repeat")
      ->type_name("N")
      ->required();
  rework.add_reason();
  add_change_route(lots, invocation);
  const auto expedite =
      add<dispatch::ExpediteLot>(lots, invocation, "Set a lot's priority or due time");
  add_enum_option<dispatch::Priority>(expedite.app, "--priority", expedite.given->priority,
                                      "normal, hot or super-hot")
      ->type_name("WORD");
  add_hours(expedite.app, "--due-in", expedite.given->due_in_ms,
            "time until the lot is due, in plant hours");
  expedite.app->callback([&invocation, given = expedite.given] {
    if (!given->priority && given->due_in_ms == 0) {
      throw CLI::RequiredError("--priority or --due-in");
    }
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) {
      return change_book(std::move(context), *given, format_success(*given));
    };
  });
  add<dispatch::CancelLot>(lots, invocation, "Cancel a lot and remove it from WIP").add_reason();
  const BookChange<dispatch::SetPolicy> policy(
      lots, invocation, "dispatch-rule",
      "Set the dispatch rule that stations use to pick their next lot",
      [](const auto& set) { return "dispatch rule: " + set.policy; });
  policy.app->alias("policy");
  policy.app
      ->add_option("RULE", policy.given->policy,
                   "fifo, least-setup, last-step-first, first-step-first, earliest-due, "
                   "critical-ratio, shortest-remaining, planned-clock, slack, first-released, "
                   "shortest-step or operation-due")
      ->check(validate_live_rule)
      ->required();
}

void add_step_overrides(CLI::App& lots, Invocation& invocation) {
  auto skip = add<dispatch::SkipStep>(lots, invocation, "Skip the next step of an idle lot");
  add_step_option(skip.app, skip.given->step, "the step to skip; must be the lot's next step")
      ->required();
  skip.add_reason();
  auto dedicate = add<dispatch::DedicateLot>(
      lots, invocation, "Set or clear the tool that must run one step of a lot");
  add_step_option(dedicate.app, dedicate.given->step, "a step that has not been dispatched")
      ->required();
  CLI::App* const tool = dedicate.app->add_option_group("tool");
  tool->add_option("--station", dedicate.given->station, "the required tool")
      ->check(require_text)
      ->type_name("NAME");
  const std::string any_tool = "allow any qualified tool";
  tool->add_flag("--clear", any_tool)->disable_flag_override();
  tool->require_option(1);
  dedicate.add_reason();
}

void add_slots(CLI::App* app, std::vector<std::uint8_t>& slots) {
  app->add_option_function<std::vector<int>>(
         "--slots",
         [&slots](const std::vector<int>& given) {
           for (const int slot : given) slots.push_back(static_cast<std::uint8_t>(slot));
         },
         "carrier slots of the wafers, for example 3,7")
      ->delimiter(',')
      ->type_name("N,N...")
      ->check(CLI::Range(1, static_cast<int>(dispatch::limits::kWafersPerLot)));
}

/// Merges the lots and reports the wafers that changed slots.
task::Task<Exit> merge_lots(Context context, dispatch::MergeLot merge) {
  const std::string done = format_success(merge);
  const dispatch::Command command = merge;
  if (context.json || context.dry_run) co_return co_await change_book(context, command, done);
  scheduling::LotDetail::Question question;
  question.lot = merge.lot;
  const auto before = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
  const Exit exit = co_await change_book(context, command, done);
  if (exit != Exit::kOk) co_return exit;
  question.lot = merge.into;
  const auto after = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
  if (!before || !after) {
    context.printer->problem("cannot read the new slots; see cohort --json lots show " +
                             merge.into);
    co_return exit;
  }
  for (const auto& [slot, wafer] : after->wafer_slots) {
    const auto old =
        std::ranges::find(before->wafer_slots, wafer, &scheduling::LotDetail::Slot::wafer);
    if (old == before->wafer_slots.end() || old->slot == slot) continue;
    context.line(
        harmless("wafer " + wafer + ": slot " + cell(slot) + " (was " + cell(old->slot) + ")"));
  }
  co_return exit;
}

/// Adds the split, merge and scrap commands.
void add_genealogy(CLI::App& lots, Invocation& invocation) {
  auto split = add<dispatch::SplitLot>(lots, invocation, "Split wafers off into a new lot");
  split.add_reason();
  CLI::App* const selection = split.app->add_option_group("selection");
  selection
      ->add_option("--wafers", split.given->wafers,
                   "number of wafers to split off, starting from the last slot")
      ->type_name("N");
  add_slots(selection, split.given->from_slots);
  selection->require_option(1);
  split.app->add_option("--child", split.given->child, "name of the new lot (default: generated)")
      ->check(require_text)
      ->type_name("NAME");
  auto merge = add<dispatch::MergeLot>(
      lots, invocation, "Merge a lot into another lot that is waiting for the same step");
  merge.add_reason();
  merge.app->add_option("--into", merge.given->into, "destination lot")
      ->type_name("LOT")
      ->required();
  merge.app->callback([&invocation, given = merge.given] {
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) { return merge_lots(std::move(context), *given); };
  });
  auto scrap = add<dispatch::ScrapWafers>(lots, invocation, "Scrap some or all of a lot's wafers");
  scrap.add_reason();
  scrap.app->add_option("--wafers", scrap.given->wafers, "number of wafers (default: all)")
      ->check(require_positive)
      ->type_name("N");
  add_slots(scrap.app, scrap.given->from_slots);
}

}  // namespace

void add_lot_changes(CLI::App& lots, Invocation& invocation) {
  add_starts(lots, invocation);
  add_holds(lots, invocation);
  add_dispatch_controls(lots, invocation);
  add_step_overrides(lots, invocation);
  add_genealogy(lots, invocation);
}

}  // namespace cohort::cli

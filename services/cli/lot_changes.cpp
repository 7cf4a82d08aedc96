/// lots: how they are released, and what people decide about them.
#include <unistd.h>

#include <algorithm>
#include "services/cli/commands.h"
#include "services/cli/scheduling_calls.h"
#include "services/cli/what_if.h"
#include "services/dispatch/limits.h"

namespace cohort::cli {

namespace {

namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

template <typename Command>
std::string done_with(const Command& command) {
  return std::string(Command::kCommand) + " done: " + command.lot;
}

/// A change of one lot.
template <typename Command>
BookChange<Command> add(CLI::App& lots, Invocation& invocation, const char* about) {
  BookChange<Command> change(lots, invocation, Command::kCommand, about, done_with<Command>);
  change.app->add_option("LOT", change.given->lot, "the lot's name")->required();
  return change;
}

/// People at a terminal are stopped if they plan a week twice; programs may.
task::Task<Exit> plan_week(Context context, dispatch::ReleasePlan plan, bool is_sure) {
  const auto report = co_await scheduling::ask<scheduling::Report>(context.process());
  if (!report) co_return failed_at(context, scheduling::kGroup, report.error(), false);
  if (!is_sure && report->planned > 0) {
    context.printer->problem(
        count_text(static_cast<std::int64_t>(report->planned), "lot is", "lots are") +
        " planned already; to plan a week in addition: --yes");
    co_return Exit::kUsage;
  }
  dispatch::Command command = plan;
  std::string done = "lots planned:";
  co_return co_await change_book(context, std::move(command), std::move(done));
}

void add_releases(CLI::App& lots, Invocation& invocation) {
  const BookChange<dispatch::ReleaseLots> now(lots, invocation, "release",
                                              "Release lots of a product now",
                                              [](const auto&) { return std::string("released:"); });
  now.app->add_option("PRODUCT", now.given->product, "the product, for example Pa")->required();
  now.app->add_option("--count", now.given->count, "number of lots (default 1)")
      ->type_name("N")
      ->check(CLI::Range(std::uint32_t{1}, dispatch::limits::kLotsPerRelease));
  now.app
      ->add_option("--lot", now.given->lot,
                   "name of the lot, if it is only one (default: chosen automatically)")
      ->check(require_text)
      ->type_name("NAME");
  add_word<dispatch::Priority>(now.app, "--priority", now.given->priority,
                               "normal, hot or super-hot")
      ->type_name("WORD");

  const BookChange<dispatch::ReleasePlan> week(
      lots, invocation, "release-week", "Plan the releases of one week",
      [](const auto&) { return std::string("lots planned:"); });
  week.app
      ->add_option("--lots", week.given->lots_most,
                   "plan only the first N lots of the week (default: all that the plant file has)")
      ->type_name("N")
      ->check(CLI::Range(1, 10'000));
  week.app->add_flag("--yes", invocation.yes, "plan a week more if lots are planned already");
  week.app->callback([&invocation, given = week.given] {
    invocation.changes = invocation.foresees = true;
    const bool is_sure = invocation.yes || invocation.dry_run || isatty(STDIN_FILENO) == 0;
    invocation.run = [given, is_sure](Context context) {
      return plan_week(std::move(context), *given, is_sure);
    };
  });
}

void add_holds(CLI::App& lots, Invocation& invocation) {
  auto hold = add<dispatch::HoldLot>(lots, invocation, "Hold a lot: no further step begins");
  hold.add_reason();
  hold.app
      ->add_option("--step", hold.given->at_step,
                   "hold the lot when it reaches this step (default: now)")
      ->type_name("N");
  const auto release = add<dispatch::ReleaseHold>(
      lots, invocation, "Release a hold; the lot goes on if it has no other hold");
  release.app
      ->add_option("--hold", release.given->hold,
                   "number of the hold, if the lot has several (see cohort lots show)")
      ->check(require_positive)
      ->type_name("N");
  auto resolve = add<dispatch::ResolveLot>(
      lots, invocation,
      "Report what happened to a lot whose station lost track of it, after you have checked");
  CLI::App* const word = resolve.app->add_option_group("word");
  word->add_flag("--done", resolve.given->done, "the station did the step; it counts");
  const std::string nothing_done = "the station did nothing; the step is ordered again";
  word->add_flag("--not-done", nothing_done);
  word->add_option("--at", resolve.given->at, "the lot was being moved and is in this area")
      ->check(require_text)
      ->type_name("AREA");
  word->require_option(1);
  resolve.add_reason("who checked, and how");
}

/// Nothing is done before a person has seen what it would lead to.
task::Task<Exit> change_route(Context context, dispatch::ChangeRoute to) {
  const bool is_seen = context.dry_run || !context.seen.empty();
  if (!is_seen) context.dry_run = true;
  const std::string done = done_with(to);
  dispatch::Command command = std::move(to);
  const Exit exit = co_await change_book(context, std::move(command), done);
  if (is_seen || exit != Exit::kOk) co_return exit;
  context.printer->problem("nothing was done yet: repeat the command with --seen, as above");
  co_return Exit::kUsage;
}

void add_change_of_route(CLI::App& lots, Invocation& invocation) {
  auto change = add<dispatch::ChangeRoute>(
      lots, invocation,
      "Move a lot that keeps an earlier version of its route to the present one; needs --seen");
  change.app
      ->add_option("--next-step", change.given->next_step,
                   "the step of the present route with which it goes on")
      ->type_name("N")
      ->required();
  change.add_reason();
  change.app->callback([&invocation, given = change.given] {
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) { return change_route(std::move(context), *given); };
  });
}

void add_decisions(CLI::App& lots, Invocation& invocation) {
  auto rework = add<dispatch::ReworkLot>(
      lots, invocation, "Send a lot back: it repeats its steps from the given one on");
  rework.app->add_option("--step", rework.given->to_step, "the first step to repeat")
      ->type_name("N")
      ->required();
  rework.add_reason();
  add_change_of_route(lots, invocation);
  const auto expedite =
      add<dispatch::ExpediteLot>(lots, invocation, "Set a lot's priority or due time");
  add_word<dispatch::Priority>(expedite.app, "--priority", expedite.given->priority,
                               "normal, hot or super-hot")
      ->type_name("WORD");
  add_hours(expedite.app, "--due-in", expedite.given->due_in_ms, "due in this many plant hours");
  expedite.app->callback([&invocation, given = expedite.given] {
    if (!given->priority && given->due_in_ms == 0) {
      throw CLI::RequiredError("--priority or --due-in");
    }
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) {
      return change_book(std::move(context), *given, done_with(*given));
    };
  });
  add<dispatch::CancelLot>(lots, invocation, "Cancel a lot: it leaves the plant").add_reason();
  const BookChange<dispatch::SetPolicy> policy(
      lots, invocation, "policy", "Set the rule by which free stations choose their next lot",
      [](const auto& set) { return "stations choose their next lot by: " + set.policy; });
  policy.app
      ->add_option("RULE", policy.given->policy,
                   "fifo, least-setup, last-step-first, first-step-first, earliest-due, "
                   "critical-ratio, shortest-remaining, planned-clock, slack, first-released, "
                   "shortest-step or operation-due")
      ->check(why_only_simulated)
      ->required();
}

void add_slots(CLI::App* app, std::vector<std::uint8_t>& slots) {
  app->add_option_function<std::vector<int>>(
         "--slots",
         [&slots](const std::vector<int>& given) {
           for (const int slot : given) slots.push_back(static_cast<std::uint8_t>(slot));
         },
         "the wafers in these slots of the carrier, for example 3,7")
      ->delimiter(',')
      ->type_name("N,N...")
      ->check(CLI::Range(1, static_cast<int>(dispatch::limits::kWafersPerLot)));
}

/// Merges the lots, and names the wafers that had to change their slot.
task::Task<Exit> merge_lots(Context context, dispatch::MergeLot merge) {
  const std::string done = done_with(merge);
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

/// Where wafers go.
void add_genealogy(CLI::App& lots, Invocation& invocation) {
  auto split =
      add<dispatch::SplitLot>(lots, invocation, "Make some of a lot's wafers a lot of their own");
  split.add_reason();
  CLI::App* const which = split.app->add_option_group("which");
  which
      ->add_option("--wafers", split.given->wafers,
                   "number of wafers, from the last slot backwards")
      ->type_name("N");
  add_slots(which, split.given->from_slots);
  which->require_option(1);
  split.app
      ->add_option("--child", split.given->child,
                   "name of the new lot (default: chosen automatically)")
      ->check(require_text)
      ->type_name("NAME");
  auto merge = add<dispatch::MergeLot>(
      lots, invocation, "Move a lot's wafers into another lot that waits for the same step");
  merge.add_reason();
  merge.app->add_option("--into", merge.given->into, "the other lot")->type_name("LOT")->required();
  merge.app->callback([&invocation, given = merge.given] {
    invocation.changes = invocation.foresees = true;
    invocation.run = [given](Context context) { return merge_lots(std::move(context), *given); };
  });
  auto scrap =
      add<dispatch::ScrapWafers>(lots, invocation, "Remove wafers from the plant for good");
  scrap.add_reason();
  scrap.app->add_option("--wafers", scrap.given->wafers, "number of wafers (default: all)")
      ->check(require_positive)
      ->type_name("N");
  add_slots(scrap.app, scrap.given->from_slots);
}

}  // namespace

void add_lot_changes(CLI::App& lots, Invocation& invocation) {
  add_releases(lots, invocation);
  add_holds(lots, invocation);
  add_decisions(lots, invocation);
  add_genealogy(lots, invocation);
}

}  // namespace cohort::cli

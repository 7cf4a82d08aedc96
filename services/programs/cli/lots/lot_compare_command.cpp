/// lots compare: compares the measurements of groups of wafers.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/lot_comparison.h"
#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {
namespace {

namespace scheduling = services::scheduling;

constexpr int kMaxComparedLots = 100;

struct LotCompareOptions {
  std::vector<std::string> lots;
  std::vector<std::string> slot_lists;
  WaferGrouping grouping;

  Result<void> complete(Invocation&, const config::PlantFile&) {
    for (const std::string& text : slot_lists) {
      auto group = parse_slot_group(text);
      if (!group) return std::unexpected(group.error());
      grouping.slot_groups.push_back(std::move(*group));
    }
    return {};
  }
};

/// Returns the lot's own steps, followed by those of its merged wafers.
std::vector<scheduling::StepRow*> all_step_rows(scheduling::LotDetail& lot) {
  std::vector<scheduling::StepRow*> rows;
  rows.reserve(lot.history.size());
  for (scheduling::StepRow& step : lot.history) rows.push_back(&step);
  for (scheduling::LotDetail::WaferGroup& group : lot.wafer_groups) {
    for (scheduling::StepRow& step : group.history) rows.push_back(&step);
  }
  return rows;
}

bool has_omitted_values(const scheduling::StepRow& step) {
  const auto is_cut = [](const scheduling::QuantityRow& each) { return each.omitted_values > 0; };
  return !step.is_skipped() &&
         (step.details_omitted || std::ranges::any_of(step.quantities, is_cut));
}

/// Fetches the record of each job whose values did not fit into the lot's reply. Errors: those of
/// the query; kLimit if a record cannot be completed.
task::Task<Result<void>> fetch_omitted_values(Context context, scheduling::LotDetail* lot) {
  const std::vector<scheduling::StepRow*> rows = all_step_rows(*lot);
  for (scheduling::StepRow* const row : rows) {
    if (!has_omitted_values(*row)) continue;
    scheduling::LotDetail::Question question;
    question.lot = lot->lot;
    question.page.job = row->order;
    auto job = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
    if (!job) co_return std::unexpected(job.error());
    for (const scheduling::StepRow* const full : all_step_rows(*job)) {
      // The lots of a batch share their job number, so the mean tells their records apart.
      if (full->order != row->order || full->measured != row->measured) continue;
      row->details = full->details;
      row->quantities = full->quantities;
      row->details_omitted = full->details_omitted;
      if (!has_omitted_values(*row)) break;
    }
    if (!has_omitted_values(*row)) continue;
    co_return make_error(
        Errc::kLimit,
        fmt::format("job {} of lot {} has too many values to compare", row->order, lot->lot));
  }
  co_return Result<void>();
}

/// Fetches each lot once. A lot that has been merged stands for the lot that has its wafers.
task::Task<Result<std::vector<scheduling::LotDetail>>> fetch_compared_lots(
    Context context, std::vector<std::string> names) {
  std::vector<scheduling::LotDetail> lots;
  std::set<std::string> seen;
  for (std::size_t index = 0; index < names.size(); ++index) {
    scheduling::LotDetail::Question question;
    question.lot = names[index];
    if (!seen.insert(question.lot).second) continue;
    auto lot = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
    if (!lot) co_return std::unexpected(lot.error());
    if (!lot->into.empty()) names.push_back(lot->into);
    // A merged lot keeps only the wafers that were scrapped in it.
    if (lot->wafer_slots.empty() && lot->scraps.empty()) continue;
    const Result<void> fetched = co_await fetch_omitted_values(context, &*lot);
    if (!fetched) co_return std::unexpected(fetched.error());
    if (std::ranges::any_of(lot->wafer_groups, &scheduling::LotDetail::WaferGroup::incomplete)) {
      context.printer->warning(harmless("the earliest steps of some wafers in lot " + lot->lot +
                                        " are no longer available"));
    }
    lots.push_back(std::move(*lot));
  }
  co_return lots;
}

void print_lot_comparison(const Context& context, const LotComparison& comparison) {
  Table groups("GROUP|WAFERS");
  for (const LotComparison::Group& group : comparison.groups) {
    groups.row({group.group, fmt::format("{}", fmt::join(group.wafers, " "))});
  }
  context.printer->table(groups);
  context.line("");
  if (comparison.rows.empty()) return context.line("no measurements yet");
  Table table("OP|QUANTITY|UNIT|GROUP|>WAFERS|>VALUES|>MEAN|>STD DEV|>MIN|>MAX|>OUT OF SPEC");
  const std::string none(kNothing);
  bool has_unassigned = false;
  for (const LotComparison::Row& row : comparison.rows) {
    has_unassigned = has_unassigned || row.group == LotComparison::kUnassigned;
    const bool is_verdict = row.unit == stations::kPassFailUnit;
    table.row({row.operation, row.quantity, cell(row.unit), row.group,
               row.wafers == 0 ? none : cell(row.wafers), cell(row.count),
               is_verdict ? cell(row.count - row.out_of_limits) + " pass"
                          : fmt::format("{:.6g}", row.mean),
               is_verdict || !row.deviation ? none : fmt::format("{:.3g}", *row.deviation),
               is_verdict ? none : number_text(row.min), is_verdict ? none : number_text(row.max),
               cell(row.out_of_limits)});
  }
  context.printer->table(table);
  if (!has_unassigned) return;
  context.line(
      fmt::format("{}: values without a slot, from a job that had wafers of several groups",
                  LotComparison::kUnassigned));
}

task::Task<Exit> compare_lots(Context context, LotCompareOptions options) {
  services::operators::prefer_local_reads(context.process());
  const auto lots = co_await fetch_compared_lots(context, options.lots);
  if (!lots) co_return failed_at(context, scheduling::kGroup, lots.error(), false);
  const Result<LotComparison> comparison = compare_wafers(*lots, options.grouping);
  if (!comparison) co_return failed(context, comparison.error(), false);
  if (context.json) context.line(wire::to_message(*comparison).to_json());
  if (!context.json) print_lot_comparison(context, *comparison);
  const Result<void> allowed = context.printer->check_strict();
  co_return allowed ? Exit::kOk : failed(context, allowed.error(), false);
}

}  // namespace

void add_lot_compare_command(CLI::App& lots, Invocation& invocation) {
  const auto compare =
      add_command(lots, invocation, "compare",
                  "Compare the measurements of groups of wafers, such as the parts of a split lot",
                  compare_lots);
  compare
      ->add_option(
          "LOT", compare.options.lots,
          "lots to compare; by default, wafers are grouped by the lot they were merged from")
      ->required()
      ->expected(1, kMaxComparedLots);
  CLI::Option* const operation =
      compare
          ->add_option("--op", compare.options.grouping.operation,
                       "group the wafers by the recipe or variant that they ran at this operation")
          ->check(require_text)
          ->type_name("LABEL");
  compare
      ->add_option(
          "--slots", compare.options.slot_lists,
          "one group of wafers, by their current slots, such as 1-3,6; repeat for each group")
      ->allow_extra_args(false)
      ->excludes(operation)
      ->type_name("TEXT");
}

}  // namespace cohort::cli

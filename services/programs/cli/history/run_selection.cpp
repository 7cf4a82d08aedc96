#include "services/programs/cli/history/run_selection.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

std::string describe_selection(const RunSelection& selection, const TimeOptions& times) {
  std::vector<std::string> parts;
  const auto add = [&parts](const char* name, const std::string& value) {
    if (!value.empty()) parts.push_back(fmt::format("{} '{}'", name, value));
  };
  add("name", selection.run);
  add("lot", selection.lot);
  if (selection.route_step != 0) parts.push_back(fmt::format("step {}", selection.route_step));
  add("station", selection.station);
  add("recipe", selection.recipe);
  add("label", selection.label);
  return text_of(parts) + (times.is_open() && times.to.empty() ? "" : " in this time range");
}

void print_notice(const Context& context, const std::string& text, wire::Message fields) {
  if (!context.json) return context.printer->problem(harmless(text));
  context.printer->problem_json(fields.set("notice", text).to_json());
}

}  // namespace

void add_run_options(CLI::App& command, RunSelection& selection) {
  command.add_option("--run", selection.run, "only runs with this name; * matches any text")
      ->type_name("NAME");
  command.add_option("--station", selection.station, "only runs at this station")
      ->type_name("STATION");
  command.add_option("--recipe", selection.recipe, "only runs of this recipe")->type_name("NAME");
  command.add_option("--label", selection.label, "only imported runs with this label")
      ->type_name("TEXT");
}

void add_lot_options(CLI::App& command, RunSelection& selection) {
  command.add_option("--lot", selection.lot, "only runs that processed this lot's wafers")
      ->type_name("LOT");
  command.add_option("--route-step", selection.route_step, "only runs at this step of the route")
      ->type_name("N")
      ->check(CLI::Range(1, 65'535));
}

void add_track_out_options(CLI::App& command, TimeOptions& times) {
  command
      .add_option("--from", times.from,
                  "only runs that ended after this time, such as 2026-11-23T10:46:13Z, or 5m for "
                  "five minutes ago")
      ->type_name("TIME");
  command.add_option("--to", times.to, "only runs that ended by this time")->type_name("TIME");
}

Result<void> apply_times(const TimeOptions& times, sensors::RunsQuery& query) {
  const auto range = range_of(times);
  if (!range) return std::unexpected(range.error());
  if (!times.is_open()) query.after = range->from;
  if (!times.to.empty()) query.to = range->to;
  return {};
}

task::Task<services::run_review::Lineage> read_lineage(Context context, std::string lot) {
  services::run_review::Lineage lineage;
  if (!lot.empty() && context.has_plant()) lineage = co_await context.connection->find_lineage(lot);
  if (!lineage.is_complete) {
    context.printer->problem(
        "the scheduling service is not responding: steps before a split or merge may be missing");
  }
  co_return lineage;
}

task::Task<Result<sensors::RunsAnswer>> select_runs(Context context, RunSelection selection,
                                                    TimeOptions times, std::size_t limit,
                                                    bool includes_void) {
  if (context.has_plant()) {
    context.archive = nullptr;  // An archive has readings, but no runs.
    const Result<void> supported = co_await sensors::check_runs_supported(context.process());
    if (!supported) co_return std::unexpected(supported.error());
  }
  sensors::RunsQuery query{.station = selection.station,
                           .lot = selection.lot,
                           .name = selection.run,
                           .label = selection.label,
                           .route_step = selection.route_step,
                           .limit = limit,
                           .includes_void = includes_void};
  if (!selection.recipe.empty()) query.recipe = selection.recipe;
  if (auto ok = apply_times(times, query); !ok) co_return std::unexpected(ok.error());
  const auto lineage = co_await read_lineage(context, selection.lot);
  auto answer = co_await services::run_review::find_runs(store_of(context), query, lineage);
  if (!answer) co_return answer;
  if (!answer->runs.empty()) {
    const sensors::Run& oldest = answer->runs.front();
    const bool wants_no_older = answer->runs.size() == limit ||
                                (!selection.lot.empty() && oldest.route_step == 1) ||
                                oldest.name == selection.run;
    if (wants_no_older && oldest.to >= answer->expired_before) answer->expired_before = {};
    if (oldest.name == selection.run) answer->loss.reset();
  }
  if (!selection.lot.empty()) {
    report_name_reuse(context, selection.lot,
                      services::run_review::find_name_reuse(answer->runs, lineage));
  }
  if (!answer->runs.empty() || selection.is_empty()) {
    report_loss(context, answer->loss);
    co_return answer;
  }
  const std::string hint =
      answer->loss               ? answer->loss->describe()
      : answer->is_total_partial ? "the search stopped early, so narrow it with --from and --to"
      : answer->expired_before.ns > 0 ? expiry_notice("runs", answer->expired_before)
      : context.has_plant()           ? "'cohort history runs' lists the runs"
                                      : "omit the selection to list the log's runs";
  co_return make_error(Errc::kRefused, fmt::format("no completed run matches {}; {}",
                                                   describe_selection(selection, times), hint));
}

std::string total_text(const sensors::RunsAnswer& answer) {
  return (answer.is_total_partial ? "at least " : "") + text_of(answer.total);
}

void report_omitted_runs(const Context& context, const sensors::RunsAnswer& answer) {
  report_expiry(context, "runs", answer.expired_before);
  if (answer.total == answer.runs.size() && !answer.is_total_partial) return;
  context.printer->problem(
      fmt::format("showing the last {} of {} runs; use --last or --to to see more",
                  answer.runs.size(), total_text(answer)));
}

void report_loss(const Context& context, const std::optional<sensors::RunLoss>& loss) {
  if (!loss) return;
  print_notice(context, loss->describe(), wire::Message().set("loss", wire::to_message(*loss)));
}

void report_name_reuse(const Context& context, const std::string& lot,
                       const std::optional<services::run_review::NameReuse>& reuse) {
  if (!reuse) return;
  print_notice(context, reuse->describe(lot),
               wire::Message().set("earlier_lot_until_ns", reuse->until.ns));
}

RunProgress::RunProgress(Context context, std::size_t total)
    : context_(std::move(context)), total_(total), last_report_(std::chrono::steady_clock::now()) {}

void RunProgress::update(std::size_t done) {
  const auto now = std::chrono::steady_clock::now();
  if (now - last_report_ < seconds(2)) return;
  last_report_ = now;
  context_.printer->problem(fmt::format("{} of {} runs", done, total_));
}

}  // namespace cohort::cli

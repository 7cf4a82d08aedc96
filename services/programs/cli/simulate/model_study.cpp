#include "services/programs/cli/simulate/model_study.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <csignal>

#include "services/planning/simulation/study/next_tool.h"
#include "services/planning/simulation/study/operating_curve.h"
#include "services/programs/cli/guard_note.h"
#include "services/programs/cli/simulate/outcome_json.h"
#include "services/programs/cli/simulate/outcome_text.h"
#include "services/programs/cli/simulate/progress_line.h"
#include "services/programs/cli/simulate/replications.h"

namespace cohort::cli {
namespace {

using services::simulation::Fab;
using services::simulation::kDay;
using services::simulation::Outcome;
using services::simulation::parse_rule;
using services::simulation::QueueTimes;
using services::simulation::Scenario;
using services::simulation::Study;

std::atomic<bool> interrupted = false;

void interrupt(int /*signal*/) {
  interrupted = true;
}

/// A validated request.
struct StudyPlan {
  Study::Kind kind = Study::Kind::kSingle;
  Scenario model;  ///< The fab with the --with changes applied.
  /// The scenarios to simulate. Candidates for the next tool are added after the baseline has run.
  std::vector<Scenario> scenarios;
  Replications runs;
  ReportHeader header;
};

Study::Kind study_kind(const SimulateOptions& options) {
  if (options.curve) return Study::Kind::kCurve;
  if (options.next_tool) return Study::Kind::kNextTool;
  if (!options.compared.empty()) return Study::Kind::kRules;
  const bool simulates = !options.capacity && options.files.plant.empty();
  return simulates && !options.with.empty() ? Study::Kind::kWhatIf : Study::Kind::kSingle;
}

Result<Replications> plan_runs(const SimulateOptions& options) {
  Replications runs;
  runs.seeds = options.seeds.value_or(runs.seeds);
  runs.threads = options.threads;
  auto& run = runs.run;
  run.days = options.length().value_or(run.days);
  // The other studies have no warm-up by default, for compatibility with release 0.2.
  const bool warms_up = options.curve || options.next_tool || !options.with.empty();
  run.warm_up = options.warm_up.value_or(warms_up ? run.days / 4 : 0);
  if (run.warm_up >= run.days) {
    return make_error(Errc::kInvalidArgument, "--warm-up must be shorter than the run");
  }
  run.seed = options.first_seed;
  run.measured_from = std::max(run.days / 2, run.warm_up);
  run.records_last_day = !options.files.page.empty() && !options.curve;
  run.queue_times = options.scraps ? QueueTimes::kScrap : QueueTimes::kCount;
  return runs;
}

Result<StudyPlan> plan_study(const SimulateOptions& options, const SimulatedFab& simulated,
                             Printer& printer) {
  const auto runs = plan_runs(options);
  if (!runs) return std::unexpected(runs.error());
  const auto rule = parse_rule(options.compared.empty() ? options.rule : options.compared.front());
  if (!rule) return std::unexpected(rule.error());
  Scenario base{.name = "baseline",
                .fab = std::make_shared<Fab>(simulated.fab),
                .rule = with_given_order(*rule, simulated.given_rule),
                .horizon = runs->run.days * kDay};
  auto model = apply_changes(base, options.with);
  if (!model) return std::unexpected(model.error());
  model->rule = with_given_order(model->rule, simulated.given_rule);
  if (model->rule.text != base.rule.text &&
      (!options.compared.empty() || !options.files.plant.empty())) {
    printer.warning("--with 'rule NAME' has no effect with --compare or --write-plant");
    model->rule = base.rule;
  }
  StudyPlan plan{
      .kind = study_kind(options), .model = *model, .scenarios = {}, .runs = *runs, .header = {}};
  plan.header.title = simulated.name + (options.with.empty() ? "" : " with " + model->name);
  if (plan.kind == Study::Kind::kCurve) {
    auto points = curve_scenarios(*model, options.rates);
    if (!points) return std::unexpected(points.error());
    plan.scenarios = std::move(*points);
  } else if (plan.kind == Study::Kind::kRules) {
    for (const std::string& name : options.compared) {
      const auto compared = parse_rule(name);
      if (!compared) return std::unexpected(compared.error());
      Scenario& scenario = plan.scenarios.emplace_back(*model);
      scenario.rule = with_given_order(*compared, simulated.given_rule);
      scenario.name = scenario.rule.text;
    }
  } else if (plan.kind == Study::Kind::kWhatIf) {
    plan.scenarios = {base, *model};
  } else {
    plan.scenarios.emplace_back(*model).name = base.name;
  }
  return plan;
}

/// Describes overloads, unused groups, and lists of lots that do not cover the run.
std::vector<std::string> find_model_remarks(const StudyPlan& plan) {
  std::vector<std::string> remarks = load_warnings(*plan.model.fab, plan.model.capacity());
  if (plan.kind == Study::Kind::kWhatIf) {
    for (std::string& remark : remarks) remark += " after the change";
  }
  const Scenario& last = plan.scenarios.back();
  for (const auto& type : last.fab->lots) {
    if (type.listed.size() < 2 || type.listed.back().start > last.horizon / 10 * 9) continue;
    remarks.push_back(
        fmt::format("lot type {}: the listed starts end on day {}, but rates are averaged over {} "
                    "days; use fewer --days",
                    type.name, type.listed.back().start / kDay + 1, plan.runs.run.days));
  }
  return remarks;
}

/// Prints how the model was read and what is wrong with it, and keeps the warnings for the report.
void report_model(const SimulateOptions& options, const SimulatedFab& simulated, StudyPlan& plan,
                  Printer& printer) {
  for (const std::string& note : simulated.notes) printer.problem(note);
  for (const std::string& warning : simulated.warnings) printer.warning(warning);
  if (options.scraps && !has_queue_time_limits(simulated.fab)) {
    printer.warning("--scrap has no effect on a fab without queue-time limits");
  }
  plan.header.warnings = simulated.warnings;
  for (const auto& remarks : {simulated.remarks, find_model_remarks(plan)}) {
    for (const std::string& remark : remarks) {
      printer.problem(remark);
      plan.header.warnings.push_back(remark);
    }
  }
}

/// Simulates the scenarios and appends the outcomes. After an interruption, stops at the first
/// scenario that has no completed run.
Result<void> add_outcomes(std::span<const Scenario> scenarios, const Replications& request,
                          const Progress& progress, Study& study) {
  auto runs = run_replications(scenarios, request, interrupted, progress);
  if (!runs) return std::unexpected(runs.error());
  for (std::size_t at = 0; at < scenarios.size() && !(*runs)[at].empty(); ++at) {
    const bool has_baseline = !study.outcomes.empty() && study.kind != Study::Kind::kCurve;
    const Outcome* const baseline = has_baseline ? &study.outcomes.front() : nullptr;
    study.outcomes.push_back(evaluate(scenarios[at], std::move((*runs)[at]), baseline));
  }
  return {};
}

Result<Study> run_study(const StudyPlan& plan, std::size_t max_candidates, ProgressLine& line) {
  Study study{.kind = plan.kind, .outcomes = {}};
  const std::size_t count = plan.kind == Study::Kind::kNextTool
                                ? std::min(max_candidates, plan.model.capacity().resources.size())
                                : 0;
  const double first_phase = 1 / static_cast<double>(1 + count);
  auto added = add_outcomes(
      plan.scenarios, plan.runs, [&](double done) { line.show(done * first_phase); }, study);
  if (!added) return std::unexpected(added.error());
  if (count == 0 || interrupted) return study;
  const auto candidates = next_tool_scenarios(study.outcomes.front(), count);
  if (!candidates) return std::unexpected(candidates.error());
  added = add_outcomes(
      *candidates, plan.runs,
      [&](double done) { line.show(first_phase + done * (1 - first_phase)); }, study);
  if (!added) return std::unexpected(added.error());
  rank_candidates(study.outcomes);
  return study;
}

/// Returns `count` if the command writes CSV files.
std::optional<std::int64_t> if_csv(const SimulateOptions& options, std::int64_t count) {
  return options.files.tables.empty() ? std::nullopt : std::optional(count);
}

Result<void> run_and_report(StudyPlan plan, const SimulateOptions& options,
                            const std::filesystem::path& config, bool as_json, Printer& printer) {
  std::signal(SIGINT, interrupt);
  std::signal(SIGTERM, interrupt);
  RemoteRunQueue queue;
  FinishRemoteRuns finish_remote_runs;
  if (options.distributes) {
    finish_remote_runs =
        options.start_remote_runs(config.empty() ? options.source.plant : config, queue);
    plan.runs.queue = &queue;
  }
  ProgressLine line;
  const Result<Study> study = run_study(plan, options.candidates, line);
  line.clear();
  if (finish_remote_runs) {
    for (const std::string& status : finish_remote_runs()) printer.problem(status);
  }
  if (!study) return std::unexpected(study.error());
  if (study->outcomes.empty()) {
    return make_error(Errc::kRefused, "interrupted before a run was complete: no results");
  }
  if (!as_json) print_study(plan.header.title, *study, options.all_groups, printer);
  constexpr const char* kPartial = "interrupted: the results cover only the completed runs";
  if (interrupted) plan.header.warnings.emplace_back(kPartial);
  std::int64_t guarded_cells = 0;
  auto written = write_study(plan.header, *study, options.files, guarded_cells);
  if (as_json) printer.line(study_json(*study, options.scraps, if_csv(options, guarded_cells)));
  report_guarded_cells(printer, guarded_cells);
  return written && interrupted ? make_error(Errc::kRefused, kPartial) : written;
}

Result<void> report_capacity(const StudyPlan& plan, const SimulateOptions& options, bool as_json,
                             Printer& printer) {
  if (!as_json) print_capacity(plan.header.title, plan.model, printer);
  std::int64_t guarded_cells = 0;
  auto written = write_capacity(plan.header, plan.model, options.files, guarded_cells);
  if (as_json) printer.line(capacity_json(plan.model, if_csv(options, guarded_cells)));
  report_guarded_cells(printer, guarded_cells);
  return written;
}

}  // namespace

Exit simulate_model(SimulateOptions options, const std::filesystem::path& config, bool as_json,
                    Printer& printer) {
  const auto fail = [&printer](const std::string& text, Exit exit = Exit::kUsage) {
    printer.problem(text);
    return exit;
  };
  if (options.source.empty()) options.source.plant = config;
  if (options.source.empty()) {
    return fail(
        "no fab specified; use cohort simulate PLANT.toml, --sheets FOLDER or --smt2020 FOLDER");
  }
  auto simulated = read_simulated_fab(options.source);
  if (!simulated) return fail("this fab cannot be simulated:\n" + simulated.error().text);
  auto plan = plan_study(options, *simulated, printer);
  if (!plan) return fail(plan.error().text);
  report_model(options, *simulated, *plan, printer);
  if (auto allowed = printer.check_strict(); !allowed) return fail(allowed.error().text);
  if (!config.empty()) simulated->inputs.push_back(config);
  if (auto ready = prepare_outputs(options.files, options.capacity, simulated->inputs); !ready) {
    return fail(ready.error().text,
                ready.error().code == Errc::kInvalidArgument ? Exit::kUsage : Exit::kRefused);
  }
  Result<void> done;
  if (!options.files.plant.empty()) {
    simulated->fab = *plan->model.fab;
    done = write_plant(*simulated, options.files.plant);
  } else if (options.capacity) {
    done = report_capacity(*plan, options, as_json, printer);
  } else {
    done = run_and_report(std::move(*plan), options, config, as_json, printer);
  }
  return done ? Exit::kOk : fail(done.error().text, Exit::kRefused);
}

}  // namespace cohort::cli

/// `cohort history runs`: lists runs, or their statistics per sensor and recipe step.
#include <CLI/CLI.hpp>

#include "services/programs/cli/history/run_selection.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

struct RunsOptions {
  RunSelection selection;
  TimeOptions times;
  std::size_t last = 50;
  bool statistics = false;
  std::vector<std::string> sensors;
};

void print_runs(const Context& context, const std::vector<sensors::Run>& runs) {
  Table table("RUN|STATION|RECIPE|LOTS|WAFERS|STEP|TRACK-IN|>DURATION|LABEL");
  for (const sensors::Run& run : runs) {
    if (context.json) context.line(run_json(run).to_json());
    table.row({run.name, run.station, text_of(run.recipe), text_of(run.lot_names()),
               text_of(run.wafer_lists()),
               text_of(run.route_step == 0 ? "" : "S" + text_of(run.route_step)),
               moment_text(run.from), length_text((run.to.ns - run.from.ns) / 1'000'000),
               run.is_void ? "VOID" : text_of(run.label)});
  }
  if (context.json) return;
  if (runs.empty()) return context.line("no runs found; a run is recorded when a job completes");
  context.printer->table(table);
}

task::Task<Exit> print_run_statistics(Context context, std::vector<sensors::Run> runs,
                                      std::vector<std::string> names) {
  const auto infos = co_await services::run_review::find_sensors(store_of(context), runs, names);
  if (!infos) co_return failed(context, infos.error(), false);
  const auto rows = co_await services::run_review::read_statistics(store_of(context), runs, *infos);
  if (!rows) co_return failed(context, rows.error(), false);
  Table table(
      "RUN|LOTS|SENSOR|RECIPE STEP|>MEAN|>MINIMUM|>MAXIMUM|>DEVIATION|UNIT|>READINGS|>DURATION|"
      "COMPLETE");
  for (const auto& row : *rows) {
    const sensors::Run& run = runs[row.run];
    const sensors::SensorInfo& sensor = (*infos)[row.sensor];
    const sensors::RunStatistics& values = row.statistics;
    wire::Message json = run_json(run);
    json.set("sensor", sensor.name).set("unit", sensor.unit);
    if (!row.step.empty()) json.set("recipe_step", row.step);
    json.set("readings", values.count).set("complete", row.is_complete);
    if (values.count > 0)
      json.set("mean", values.mean).set("minimum", values.min).set("maximum", values.max);
    if (values.count > 1) json.set("deviation", values.deviation);
    // Members of release 0.3 report no durations.
    if (values.duration_ns > 0) json.set("duration_ms", values.duration_ns / 1'000'000);
    if (row.is_trace_expired) json.set("trace_expired", true);
    if (context.json) {
      context.line(json.to_json());
      continue;
    }
    table.row({run.name, text_of(run.lot_names()), sensor.name,
               row.step.empty() ? "(all)" : row.step, field_text(json, "mean"),
               field_text(json, "minimum"), field_text(json, "maximum"),
               field_text(json, "deviation"), text_of(sensor.unit), text_of(values.count),
               length_field(json, "duration_ms"),
               row.is_expired() ? "no (expired)" : text_of(row.is_complete)});
  }
  if (!context.json) context.printer->table(table);
  const auto horizon =
      co_await services::run_review::find_horizon(store_of(context), &*rows, *infos);
  if (!horizon) co_return failed(context, horizon.error(), false);
  report_expiry(context, "readings", *horizon);
  co_return Exit::kOk;
}

task::Task<Exit> list_runs(Context context, RunsOptions options) {
  const bool shows_statistics = options.statistics || !options.sensors.empty();
  const auto found = co_await select_runs(context, options.selection, options.times, options.last,
                                          /*includes_void=*/!shows_statistics);
  if (!found) co_return failed(context, found.error(), false);
  report_omitted_runs(context, *found);
  if (!found->runs.empty() && shows_statistics) {
    co_return co_await print_run_statistics(context, found->runs, options.sensors);
  }
  if (!found->runs.empty() || found->expired_before.ns == 0) print_runs(context, found->runs);
  co_return Exit::kOk;
}

}  // namespace

void add_runs_command(CLI::App& history, Invocation& invocation) {
  const auto options = std::make_shared<RunsOptions>();
  CLI::App* const command = add_history_command(
      history, invocation, "runs", "List runs, or their statistics per sensor and recipe step",
      {.check = [options] { return check_times(options->times); },
       .run = [options](Context context) { return list_runs(std::move(context), *options); }});
  add_lot_options(*command, options->selection);
  add_run_options(*command, options->selection);
  add_track_out_options(*command, options->times);
  command->add_option("--last", options->last, "maximum number of runs (default 50)")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{1}, sensors::kMaxRunsPerQuery));
  command->add_flag("--statistics", options->statistics,
                    "show each sensor's mean, minimum, maximum and standard deviation");
  command
      ->add_option("--sensor", options->sensors,
                   "show the statistics of this sensor only; may be repeated")
      ->type_name("SENSOR")
      ->allow_extra_args(false);
}

}  // namespace cohort::cli

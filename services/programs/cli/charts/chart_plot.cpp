#include "services/programs/cli/charts/chart_plot.h"

#include <algorithm>

#include "sensors/run_client.h"
#include "services/clients/charts/api.h"
#include "services/planning/plant_sheets/names.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/charts/chart_output.h"
#include "services/programs/cli/history/file_option.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/option_rules.h"

namespace cohort::cli {
namespace {

namespace spc = sensors::spc;

/// Returns the sensor of a measurement that is named without its tool, or else `name` itself.
Result<std::string> find_measured_sensor(const std::vector<sensors::ListedSensor>& all,
                                         const std::string& name) {
  using services::sheets::spelling_key;
  std::vector<std::string> matches;
  for (const sensors::ListedSensor& sensor : all) {
    if (sensor.info.name == name) return name;
    const std::string prefix = sensor.info.station + ".measured_";
    if (sensor.info.name.starts_with(prefix) &&
        spelling_key(sensor.info.name.substr(prefix.size())) == spelling_key(name)) {
      matches.push_back(sensor.info.name);
    }
  }
  if (matches.size() <= 1) return matches.empty() ? name : matches.front();
  return make_error(Errc::kInvalidArgument,
                    "several sensors measure '" + name +
                        "'; name one of them: " + services::sheets::format_some(matches));
}

task::Task<Exit> plot_chart(Context context, ControlChartOptions options) {
  auto chart = co_await compute_chart(context, options);
  if (!chart) co_return failed(context, chart.error(), false);
  if (!context.has_plant() && chart->points.size() == 1) {
    chart->notes.emplace_back(
        "a chart has one point per run; use --run-column to name the column that identifies each "
        "run, such as the lot");
  }
  print_control_chart(context, *chart, options.rows);
  co_return Exit::kOk;
}

template <typename Enum>
void add_choice_option(CLI::App& command, const char* option, Enum& value,
                       std::span<const std::string_view> names, const char* help) {
  const auto set = [&value, names](const std::string& name) {
    value = static_cast<Enum>(std::ranges::find(names, name) - names.begin());
  };
  command.add_option_function<std::string>(option, set, help)
      ->type_name("NAME")
      ->check(CLI::IsMember(std::vector<std::string>(names.begin(), names.end())));
}

}  // namespace

Result<void> ControlChartOptions::complete(Invocation&, const config::PlantFile& plant) {
  if (needs_service && plant.service(services::charts::kGroup) == nullptr) {
    return make_error(Errc::kInvalidArgument,
                      "saved charts need the service 'charts'; add it to the plant file, or use "
                      "cohort charts plot");
  }
  for (const auto& [text, time] : {std::pair(&from, &range.after), std::pair(&to, &range.to)}) {
    const BareDate bare_date = text == &to ? BareDate::kEndOfDay : BareDate::kStartOfDay;
    const auto parsed = parse_past(*text, wall_now(), bare_date);
    if (!parsed) return std::unexpected(parsed.error());
    *time = parsed->value_or(*time);
  }
  if (range.after >= range.to)
    return make_error(Errc::kInvalidArgument, "--from must be before --to");
  if (!rules.empty()) spec.rules = 0;
  for (const int rule : rules) spec.rules |= spc::rule_bit(rule);
  return has_definition ? spc::validate(spec) : Result<void>();
}

task::Task<Result<spc::Chart>> compute_chart(Context context, ControlChartOptions options) {
  if (context.has_plant()) {
    const Result<void> supported = co_await sensors::check_runs_supported(context.process());
    if (!supported) co_return std::unexpected(supported.error());
  }
  const sensors::Client history = store_of(context);
  if (std::string& name = options.spec.source.sensor; !name.contains('.')) {
    const auto all = co_await history.sensors();
    if (!all) co_return std::unexpected(all.error());
    const auto sensor = find_measured_sensor(*all, name);
    if (!sensor) co_return std::unexpected(sensor.error());
    name = *sensor;
  }
  auto series = co_await spc::read_series(history, options.spec.source, options.range);
  if (!series) co_return std::unexpected(series.error());
  if (context.has_plant() && options.find_limits != nullptr) {
    options.spec = co_await options.find_limits(context.process(), options.spec, series->source);
  }
  Result<spc::Chart> chart = spc::build_chart(options.spec, std::move(*series), options.baseline);
  if (!chart) co_return chart;
  for (const std::string& warning : chart->warnings) context.printer->warning(warning);
  const Result<void> accepted = context.printer->check_strict();
  if (!accepted) co_return std::unexpected(accepted.error());
  co_return co_await spc::count_out_of_spec(history, std::move(*chart));
}

void add_definition_options(const ChartCommand& command) {
  ControlChartOptions& options = command.options;
  spc::ChartSpec& spec = options.spec;
  options.has_definition = true;
  const auto add = [&command](const char* name, auto& value, const char* type, const char* help) {
    return command->add_option(name, value, help)->type_name(type);
  };
  command
      ->add_option("SENSOR", spec.source.sensor,
                   "sensor name; for wafer values, NAME or STATION.measured_NAME")
      ->required();
  add("--recipe", spec.source.recipe, "NAME", "recipe (default: that of the station's newest run)");
  add("--recipe-step", spec.source.step, "NAME", "recipe step (default: the whole run)");
  add_choice_option(*command.app, "--type", spec.type, spc::kChartTypeNames,
                    "chart type (default individuals)");
  add_choice_option(*command.app, "--statistic", spec.statistic, spc::kStatisticNames,
                    "value of each run on an individuals chart (default mean)");
  add("--baseline-start", options.baseline.first_run, "RUN",
      "first run of the baseline (default: the chart's first run)");
  add("--baseline-runs", options.baseline.run_count, "N", "length of the baseline (default 25)")
      ->check(CLI::Range(spc::kMinBaselineRuns, sensors::kMaxRunsPerQuery));
  add("--exclude", options.baseline.excluded_runs, "RUN",
      "omit a run from the baseline; repeatable")
      ->allow_extra_args(false);
  add("--rules", options.rules, "N,N", "Western Electric rules to apply (default 1,2,3,4)")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(CLI::Range(1, spc::kRuleCount));
  add("--lsl", spec.spec_limits.lower, "VALUE", "lower specification limit, for capability");
  add("--usl", spec.spec_limits.upper, "VALUE", "upper specification limit, for capability");
}

void add_range_options(const ChartCommand& command) {
  ControlChartOptions& options = command.options;
  command->add_option("--from", options.from, "only runs that ended after this time")
      ->type_name("TIME");
  command->add_option("--to", options.to, "only runs that ended by this time")->type_name("TIME");
  command->add_option("--last", options.range.max_runs, "only the newest N runs (default 1000)")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{1}, sensors::kMaxRunsPerQuery));
}

void add_rows_option(const ChartCommand& command, Invocation& invocation) {
  command->add_option("--limit,--rows", command.options.rows, "number of runs to list (default 30)")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{0}, sensors::kMaxRunsPerQuery));
  OptionRules(*command.app, invocation).ignored_with("--limit", "--json");
}

void add_chart_plot_command(CLI::App& charts, Invocation& invocation, FindSpecLimits find_limits) {
  const auto plot = add_command(charts, invocation, "plot",
                                "Plot a control chart of a sensor or measured value", plot_chart);
  plot.options.needs_service = false;
  plot.options.find_limits = find_limits;
  add_definition_options(plot);
  add_range_options(plot);
  add_rows_option(plot, invocation);
  add_file_option(*plot.app, invocation,
                  [&source = plot.options.spec.source](const LogFiles& logs) {
                    if (auto ok = check_has_runs(logs); !ok) return ok;
                    return complete_sensor_name(logs, source.sensor);
                  });
}

}  // namespace cohort::cli

/// history export: readings, or aggregates of them, as a file for other programs.
#include <CLI/CLI.hpp>
#include <algorithm>

#include "sensors/export/table_writer.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/guard_note.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/history/run_selection.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/output_path.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using aggregate::Function;
using sensors::AggregateQuery;
using sensors::Reading;
using table::Cell;
using table::Column;
using table::Type;

std::vector<Cell> row_of(const sensors::SensorInfo& sensor, const Reading& reading) {
  table::ReadingRow row{.sensor = sensor.name,
                        .time = reading.time,
                        .time_error_ns = reading.time_error_ns,
                        .plant_ms = reading.plant_ms,
                        .value = {},
                        .value_error = reading.value_error,
                        .quality = quality_text(reading.quality),
                        .unit = sensor.unit,
                        .station = sensor.station,
                        .quantity = sensor.quantity};
  if (reading.usable()) row.value = reading.value;
  return table::cells_of(row);
}

task::Task<Result<std::int64_t>> write_readings(Context context, std::string sensor,
                                                TimeRange range, table::Writer* writer,
                                                WallTime* horizon) {
  std::int64_t rows = 0;
  sensors::ReadingsQuery question{std::move(sensor), range.from, range.to};
  for (bool more = true; more;) {
    const auto answer = co_await store_of(context).ask(question);
    if (!answer) co_return std::unexpected(answer.error());
    for (const Reading& reading : answer->readings) writer->row(row_of(answer->sensor, reading));
    rows += std::ssize(answer->readings);
    *horizon = std::max(*horizon, answer->expired_before);
    more = question.go_on(*answer);
  }
  co_return rows;
}

Result<AggregateQuery> question_of(const HistoryOptions& options) {
  const auto range = range_of(options.times);
  if (!range) return std::unexpected(range.error());
  const auto step = parse_length(options.step.empty() ? "1h" : options.step);
  if (!step) return std::unexpected(step.error());
  auto functions = functions_of(options.functions);
  if (!functions) return std::unexpected(functions.error());
  return AggregateQuery{{},        std::move(*functions), range->from,
                        range->to, step->count(),         options.stepped};
}

/// For each aggregate its value and how good it is.
std::vector<Column> columns_of(const AggregateQuery& question) {
  std::vector<Column> columns{
      {"sensor", Type::kText}, {"unit", Type::kText}, {"from", Type::kTime}};
  for (const Function function : question.functions) {
    columns.push_back({std::string(aggregate::name_of(function)), Type::kReal});
    columns.push_back({std::string(aggregate::name_of(function)) + "_quality", Type::kText});
  }
  return columns;
}

task::Task<Result<std::int64_t>> write_aggregates(Context context, AggregateQuery question,
                                                  table::Writer* writer, WallTime* horizon) {
  const auto answer = co_await store_of(context).ask(question);
  if (!answer) co_return std::unexpected(answer.error());
  *horizon = std::max({*horizon, answer->expired_before.readings, answer->expired_before.results});
  const std::size_t width = question.functions.size();
  std::int64_t rows = 0;
  for (std::size_t at = 0; at + width <= answer->values.size(); at += width, ++rows) {
    const sensors::SensorInfo& sensor = answer->sensors.front();
    const WallTime from{question.from.ns + rows * question.step_ns};
    std::vector<Cell> row{sensor.name, sensor.unit, from.ns};
    for (const aggregate::Value& value : std::span(answer->values).subspan(at, width)) {
      row.emplace_back(value.value ? Cell(*value.value) : Cell());
      row.emplace_back(status_text(value, answer->is_expired(sensor, from)));
    }
    writer->row(row);
  }
  co_return rows;
}

task::Task<Result<std::vector<std::string>>> sensors_of(Context context,
                                                        HistoryOptionsPointer options) {
  if (!options->sensors.empty()) co_return options->sensors;
  const auto all = co_await store_of(context).sensors();
  if (!all) co_return std::unexpected(all.error());
  std::vector<std::string> names;
  for (const sensors::ListedSensor& sensor : *all) names.push_back(sensor.info.name);
  co_return names;
}

struct ExportCommandOptions : HistoryOptions {
  RunSelection selection;
  bool wide = false;
  bool statistics = false;
};
using ExportOptionsPointer = std::shared_ptr<ExportCommandOptions>;

Result<void> check_export_options(const ExportCommandOptions& options) {
  if (auto format = table::format_of(options.file); !format) return std::unexpected(format.error());
  if (options.selection.is_empty() && (options.wide || options.statistics)) {
    return make_error(Errc::kInvalidArgument,
                      "--wide and --statistics export runs; select them with --lot, --run, "
                      "--station or --recipe");
  }
  if (!options.selection.is_empty() && !options.functions.empty()) {
    return make_error(Errc::kInvalidArgument,
                      "--function cannot be used with runs; use --statistics");
  }
  const auto question = question_of(options);
  return question ? Result<void>() : std::unexpected(question.error());
}

task::Task<Result<std::int64_t>> write_time_range(Context context, ExportOptionsPointer options,
                                                  table::Format format, table::CsvOptions csv,
                                                  std::ostream* out, WallTime* horizon) {
  const auto question = question_of(*options);
  if (!question) co_return std::unexpected(question.error());
  const auto sensors = co_await sensors_of(context, options);
  if (!sensors) co_return std::unexpected(sensors.error());
  const bool exports_readings = question->functions.empty();
  const auto writer = table::open_writer(
      format, *out, exports_readings ? table::reading_columns() : columns_of(*question), csv);
  const TimeRange range{question->from, question->to};
  std::int64_t rows = 0;
  for (const std::string& sensor : *sensors) {
    AggregateQuery one = *question;
    one.sensors = {sensor};
    Result<std::int64_t> written = 0;
    if (exports_readings)
      written = co_await write_readings(context, sensor, range, writer.get(), horizon);
    if (!exports_readings) written = co_await write_aggregates(context, one, writer.get(), horizon);
    if (!written) co_return written;
    rows += *written;
    if (!context.json) context.line(harmless(sensor) + ": " + count_text(*written, "row", "rows"));
  }
  writer->finish();
  if (rows == 0 && horizon->ns == 0) {
    context.printer->problem("there are no readings from " + moment_text(range.from) + " to " +
                             moment_text(range.to) +
                             "; run cohort history to list the sensors and their latest values");
  }
  co_await note_corrections(context, *sensors, range);
  co_return rows;
}

task::Task<Result<std::int64_t>> write_runs(Context context, ExportOptionsPointer options,
                                            table::Format format, table::CsvOptions csv,
                                            std::ostream* out, WallTime* horizon) {
  using enum services::run_review::ExportLayout;
  if (context.archive != nullptr && options->statistics) {
    co_return make_error(Errc::kInvalidArgument, "--statistics does not support --archive");
  }
  const auto found =
      co_await select_runs(context, options->selection, options->times, sensors::kMaxRunsPerQuery);
  if (!found) co_return std::unexpected(found.error());
  if (found->total > found->runs.size() || found->is_total_partial) {
    co_return make_error(Errc::kLimit, total_text(*found) + " runs match, but the maximum is " +
                                           text_of(found->runs.size()) + "; use --from and --to");
  }
  *horizon = found->expired_before;
  RunProgress progress(context, found->runs.size());
  const auto on_progress = [&progress](std::size_t done) {
    progress.update(done);
    return Result<void>();
  };
  const auto layout = options->statistics ? kStatistics : options->wide ? kWide : kLong;
  const services::run_review::ExportOptions request{found->runs, options->sensors, layout, format,
                                                    csv,         on_progress,      horizon};
  const auto rows = co_await services::run_review::export_runs(store_of(context), request, out);
  if (rows && *rows == 0 && horizon->ns == 0)
    context.printer->problem("the selected runs have no readings");
  co_return rows;
}

task::Task<Exit> export_history(Context context, ExportOptionsPointer options) {
  const auto format = table::format_of(options->file);
  if (!format) co_return failed(context, format.error(), false);
  if (const auto distinct = check_output_path(options->file, context.plant()); !distinct) {
    context.printer->problem(distinct.error().text);
    co_return Exit::kUsage;
  }
  auto file = config::OutputFile::create(options->file);
  if (!file) {
    context.printer->problem(file.error().text);
    co_return Exit::kRefused;
  }
  std::int64_t guarded_cells = 0;
  const table::CsvOptions csv{.raw = options->raw,
                              .byte_order_mark = options->is_for_excel,
                              .guarded_cells = &guarded_cells};
  const auto write = options->selection.is_empty() ? write_time_range : write_runs;
  WallTime horizon;
  const Result<std::int64_t> rows =
      co_await write(context, options, *format, csv, &file->stream(), &horizon);
  if (!rows) co_return failed(context, rows.error(), false);
  if (const Result<void> closed = file->commit(); !closed) {
    context.printer->problem(closed.error().text);
    co_return Exit::kRefused;
  }
  report_guarded_cells(*context.printer, guarded_cells);
  wire::Message done;
  done.set("file", options->file).set("rows", *rows).set("guarded_cells", guarded_cells);
  set_horizon(done, horizon);
  if (horizon.ns > 0 && !context.json) {
    context.printer->problem("the file is incomplete: " + expiry_notice("readings", horizon));
  }
  context.line(context.json ? done.to_json()
                            : count_text(*rows, "row", "rows") + " written to " + options->file);
  co_return Exit::kOk;
}

}  // namespace

void add_export_command(CLI::App& history, Invocation& invocation) {
  const auto options = std::make_shared<ExportCommandOptions>();
  HistoryCommand command{.follows = true};  // it takes as long as there is something to write
  command.check = [options] { return check_export_options(*options); };
  command.run = [options](Context context) { return export_history(std::move(context), options); };
  CLI::App* const added = add_history_command(
      history, invocation, "export",
      "Export readings, runs or aggregates as CSV, JSON Lines or Parquet", command);
  added
      ->add_option("FILE", options->file,
                   "output file; the extension must be .csv, .jsonl or .parquet")
      ->required();
  added->add_option("SENSOR", options->sensors,
                    "sensors to export, for example Ma.temperature (default: all)");
  add_time_options(*added, invocation, options->times);
  added
      ->add_option("--function", options->functions,
                   "write these aggregates instead of readings (see cohort history aggregate)")
      ->type_name("NAME")
      ->delimiter(',');
  added
      ->add_option("--interval,--step", options->step,
                   "with --function: length of each interval (default 1h)")
      ->type_name("LENGTH");
  add_stepped_option(*added, invocation, options);
  add_lot_options(*added, options->selection);
  add_run_options(*added, options->selection);
  added->add_flag("--wide", options->wide, "for runs: write one column per sensor");
  added
      ->add_flag("--statistics", options->statistics,
                 "for runs: write one row per run, sensor and recipe step")
      ->excludes("--wide");
  added->add_flag("--excel", options->is_for_excel,
                  "add a byte order mark to CSV output, so that Excel displays °C correctly");
  added->add_flag("--raw", options->raw,
                  "in CSV output, do not add an apostrophe to text that a spreadsheet would treat "
                  "as a formula");
  const auto is_not_csv = [options] {
    return table::format_of(options->file) != table::Format::kCsv;
  };
  OptionRules(*added, invocation)
      .needs("--interval", "--function")
      .ignored_if("--excel", is_not_csv, "except on CSV files")
      .ignored_if("--raw", is_not_csv, "except on CSV files");
}

}  // namespace cohort::cli

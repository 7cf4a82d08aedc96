/// history interval, tail, at, aggregate: single readings, and values made of them.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <utility>

#include "platform/client/adapters/host.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using aggregate::Function;
using aggregate::Value;
using sensors::AggregateAnswer;
using sensors::AggregateQuery;
using sensors::IntervalAnswer;
using sensors::IntervalQuery;
using sensors::Membership;
using sensors::Reading;
using wire::Message;

constexpr Duration kTailPause = millis(500);

// ---- an interval, as surely as clocks allow

void print_interval(const Context& context, const IntervalAnswer& answer) {
  Table table({{"TIME"},
               {"TIME ERROR", Align::kRight},
               {"SENSOR"},
               {"VALUE", Align::kRight},
               {"QUALITY"},
               {"IN INTERVAL"}});
  for (const sensors::IntervalSample& sample : answer.samples) {
    const sensors::SensorInfo& sensor = answer.sensors.at(sample.sensor);
    table.row({moment_text(sample.reading.time), error_text(sample.reading), sensor.name,
               value_text(sample.reading, sensor.unit),
               std::string(quality_text(sample.reading.quality)),
               sample.membership == Membership::kCertain ? "definitely" : "possibly"});
  }
  context.printer->table(table);
  context.line("definitely in the interval: " + std::to_string(answer.certain) +
               ", possibly: " + std::to_string(answer.possible));
  for (const std::string& why : answer.incomplete) {
    context.line(harmless("incomplete: " + why));
  }
  if (answer.incomplete.empty()) context.line("complete: no readings are missing");
}

Message row_of(const IntervalAnswer& answer) {
  Message::List samples;
  for (const sensors::IntervalSample& sample : answer.samples) {
    Message& row = samples.emplace_back(reading_row(sample.reading));
    const sensors::SensorInfo& sensor = answer.sensors.at(sample.sensor);
    row.set("sensor", sensor.name).set("unit", sensor.unit);
    row.set("certain", sample.membership == Membership::kCertain);
  }
  Message::List incomplete;
  for (const std::string& why : answer.incomplete) incomplete.emplace_back().set("reason", why);
  Message message;
  message.set("certain", answer.certain).set("possible", answer.possible);
  message.set("samples", std::move(samples)).set("incomplete", std::move(incomplete));
  set_horizon(message, answer.expired_before);
  return message;
}

Result<IntervalQuery> interval_question(const HistoryOptions& options) {
  const auto range = range_of(options.times);
  if (!range) return std::unexpected(range.error());
  return IntervalQuery{options.sensors, range->from, range->to, options.limit};
}

void show_interval(const Context& context, const IntervalQuery& /*question*/,
                   const IntervalAnswer& answer) {
  if (context.json) return context.line(row_of(answer).to_json());
  print_interval(context, answer);
}

// ---- what comes now

void print_reading(const Context& context, const sensors::SensorInfo& sensor,
                   const Reading& reading) {
  if (context.json) {
    Message row = reading_row(reading);
    row.set("sensor", sensor.name).set("unit", sensor.unit);
    context.line(row.to_json());
    return;
  }
  context.line(harmless(moment_text(reading.time) + "  " + sensor.name + "  " +
                        value_text(reading, sensor.unit) + "  " +
                        std::string(quality_text(reading.quality))));
}

task::Task<Exit> follow(Context context, HistoryOptionsPointer options) {
  std::vector<sensors::ReadingsQuery> questions;
  for (const std::string& sensor : options->sensors) {
    questions.push_back({sensor, {sensors::limits::kTimeNs}, {}});
  }
  while (!context.host().stopping()) {
    const WallTime now = wall_now();
    for (sensors::ReadingsQuery& question : questions) {
      // What is dated ahead is not new. Where the last one was, the clock has been set back.
      question.to.ns = now.ns + sensors::limits::kAheadNs;
      // Readings come after the moment they were taken at: begin a little earlier than now.
      if (question.from > question.to) question.from.ns = now.ns - Duration(seconds(2)).count();
      const auto answer = co_await store_of(context).ask(question);
      if (!answer) co_return failed(context, answer.error(), false);
      for (const Reading& reading : answer->readings) {
        print_reading(context, answer->sensor, reading);
      }
      question.go_on(*answer);
    }
    co_await context.host().scheduler().sleep_for(kTailPause);
  }
  co_return Exit::kOk;
}

void add_interval(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  CLI::App* const command = add_question(
      parent, invocation, options, "interval",
      "List the readings that are definitely or possibly in an interval, and report gaps",
      interval_question, show_interval);
  add_sensors(*command, *options, Sensors::kSeveral);
  add_time_options(*command, invocation, options->times);
  command->add_option("--limit", options->limit, "maximum number of readings (default 200)")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{1}, sensors::limits::kIntervalSamples));
}

void add_tail(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  const auto run = [options](Context context) { return follow(std::move(context), options); };
  add_sensors(*add_history_command(parent, invocation, "tail", "Show new readings until Ctrl-C",
                                   {.run = run, .follows = true}),
              *options, Sensors::kSeveral);
}

// ---- values at a moment, and over stretches of time

Message row_of(const Value& value) {
  Message row;
  row.set("time_ns", value.time.ns).set("quality", quality_text(value.quality));
  if (value.value) row.set("value", *value.value);
  row.set("partial", value.is_partial);
  row.set("interpolated", value.origin == aggregate::Origin::kInterpolated);
  return row;
}

std::string number_of(const Value& value) {
  return value.value ? number_text(*value.value) : std::string(kNothing);
}

/// Prints a line for each class of data that has expired in the queried range.
void print_horizons(const Context& context, const AggregateAnswer& answer) {
  const auto& [readings, results] = answer.expired_before;
  if (readings.ns > 0) context.line(expiry_notice("readings", readings));
  if (results.ns > 0) context.line(expiry_notice("measurements", results));
}

Result<AggregateQuery> question_at(const HistoryOptions& options) {
  const auto at = parse_past(options.moment, wall_now());
  if (!at) return std::unexpected(at.error());
  const WallTime from = at->value_or(WallTime{});
  return AggregateQuery{options.sensors, {Function::kInterpolative}, from, {from.ns + 1}, 1,
                        options.stepped};
}

void show_at(const Context& context, const AggregateQuery& question,
             const AggregateAnswer& answer) {
  Table table({{"SENSOR"}, {"VALUE", Align::kRight}, {"UNIT"}, {"QUALITY"}, {"SOURCE"}});
  for (std::size_t i = 0; i < answer.values.size(); ++i) {
    const sensors::SensorInfo& sensor = answer.sensors.at(i);
    const Value& value = answer.values[i];
    if (context.json) {
      Message row = row_of(value);
      row.set("sensor", sensor.name).set("unit", sensor.unit);
      set_horizon(row, answer.expired_before[sensors::class_of(sensor)]);
      context.line(row.to_json());
    }
    const bool is_raw = value.value && value.origin == aggregate::Origin::kRaw;
    table.row({sensor.name, number_of(value), sensor.unit,
               status_text(value, answer.is_expired(sensor, question.from)),
               !value.value ? std::string(kNothing)
               : is_raw     ? "measured"
                            : "interpolated"});
  }
  if (context.json) return;
  context.printer->table(table);
  print_horizons(context, answer);
}

/// The worst of a row's values. Some functions bridge a time without good readings, others have no
/// value there.
std::string status_of(std::span<const Value> row, bool is_expired) {
  const auto has_value = [](const Value& value) { return value.value.has_value(); };
  if (is_expired) return status_text(*std::ranges::max_element(row, {}, has_value), true);
  const bool is_bridged =
      !std::ranges::all_of(row, has_value) && std::ranges::any_of(row, has_value);
  if (is_bridged) return "uncertain, no good readings";
  Value value = *std::ranges::max_element(row, {}, &Value::quality);
  value.is_partial = std::ranges::any_of(row, &Value::is_partial);
  return status_text(value);
}

/// Rows of one sensor without readings that say the same become one, with their number.
class AggregateTable {
 public:
  explicit AggregateTable(std::vector<Table::Column> columns) : table_(std::move(columns)) {}

  /// The first cell is the time.
  void row(std::vector<std::string> cells, bool has_readings) {
    const bool is_same = !has_readings && !waiting_.empty() &&
                         std::equal(cells.begin() + 1, cells.end(), waiting_.begin() + 1);
    if (is_same) {
      ++count_;
      return;
    }
    end();
    waiting_ = std::move(cells);
    count_ = 1;
  }
  const Table& end() {
    if (count_ > 1) waiting_.back() += ", " + std::to_string(count_) + " intervals";
    if (!waiting_.empty()) table_.row(std::exchange(waiting_, {}));
    return table_;
  }

 private:
  Table table_;
  std::vector<std::string> waiting_;
  std::size_t count_ = 0;
};

void show_aggregates(const Context& context, const AggregateQuery& question,
                     const AggregateAnswer& answer) {
  std::vector<Table::Column> columns{{"FROM"}, {"SENSOR"}};
  for (const Function function : question.functions) {
    columns.push_back({std::string(aggregate::name_of(function)), Align::kRight});
  }
  columns.push_back({"QUALITY"});
  AggregateTable table(std::move(columns));
  const std::size_t width = question.functions.size();
  const std::size_t steps = question.stretches();
  for (std::size_t at = 0; at + width <= answer.values.size(); at += width) {
    const auto row = std::span(answer.values).subspan(at, width);
    const WallTime from{question.from.ns +
                        static_cast<std::int64_t>(at / width % steps) * question.step_ns};
    const sensors::SensorInfo& sensor = answer.sensors.at(at / width / steps);
    const bool is_expired = answer.is_expired(sensor, from);
    if (context.json) {
      Message line;
      line.set("sensor", sensor.name).set("unit", sensor.unit).set("from_ns", from.ns);
      if (is_expired) set_horizon(line, answer.expired_before[sensors::class_of(sensor)]);
      for (std::size_t i = 0; i < width; ++i) {
        line.set(aggregate::name_of(question.functions[i]), row_of(row[i]));
      }
      context.line(line.to_json());
    }
    std::vector<std::string> cells{moment_text(from), sensor.name};
    for (const Value& value : row) cells.push_back(number_of(value));
    cells.push_back(status_of(row, is_expired));
    const bool has_readings =
        std::ranges::all_of(row, [](const Value& value) { return value.value.has_value(); });
    table.row(std::move(cells), has_readings);
  }
  if (context.json) return;
  context.printer->table(table.end());
  print_horizons(context, answer);
}

Result<AggregateQuery> aggregate_question(const HistoryOptions& options) {
  AggregateQuery question;
  question.sensors = options.sensors;
  auto functions = functions_of(options.functions);
  if (!functions) return std::unexpected(functions.error());
  question.functions = std::move(*functions);
  const auto range = range_of(options.times);
  if (!range) return std::unexpected(range.error());
  question.from = range->from;
  question.to = range->to;
  question.step_ns = range->to.ns - range->from.ns;
  question.stepped = options.stepped;
  question.any_quality = options.any_quality;
  if (options.step.empty()) return question;
  const auto step = parse_length(options.step);
  if (!step) return std::unexpected(step.error());
  question.step_ns = step->count();
  return question;
}

void add_at(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  CLI::App* const command =
      add_question(parent, invocation, options, "at", "Show the values of sensors at a given time",
                   question_at, show_at);
  command
      ->add_option("TIME", options->moment,
                   "a time such as 2026-11-23T10:46:13Z, or 5m for five minutes ago")
      ->required();
  add_sensors(*command, *options, Sensors::kSeveral);
  command->add_flag("--stepped", options->stepped,
                    "treat each value as constant until the next reading");
}

void add_aggregate(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  options->functions = {"minimum", "time-average", "maximum"};
  CLI::App* const command =
      add_question(parent, invocation, options, "aggregate",
                   "Show averages, extremes and other aggregates per interval", aggregate_question,
                   show_aggregates);
  add_sensors(*command, *options, Sensors::kSeveral);
  command
      ->add_option("--function", options->functions,
                   "OPC UA aggregates, separated by commas: " + aggregate::function_names() +
                       " (default minimum,time-average,maximum)")
      ->type_name("NAME")
      ->delimiter(',');
  command
      ->add_option("--interval,--step", options->step,
                   "length of each interval (default: the entire range)")
      ->type_name("LENGTH");
  add_time_options(*command, invocation, options->times);
  add_stepped_option(*command, invocation, options);
  command->add_flag("--any-quality", options->any_quality, "treat uncertain readings as good");
}

}  // namespace

void add_history_readings(CLI::App& history, Invocation& invocation) {
  add_interval(history, invocation);
  add_tail(history, invocation);
}

void add_history_values(CLI::App& history, Invocation& invocation) {
  add_at(history, invocation);
  add_aggregate(history, invocation);
}

}  // namespace cohort::cli

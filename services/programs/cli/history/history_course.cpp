/// history plot, events: what happened over a time.
#include <CLI/CLI.hpp>
#include <algorithm>

#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/file_option.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using sensors::EventsAnswer;
using sensors::EventsQuery;
using wire::Message;

Message row_of(const sensors::WindowAnswer& answer) {
  Message::List points;
  for (const sensors::WindowPoint& point : answer.points) {
    Message& row = points.emplace_back();
    row.set("first_ns", point.first_time.ns).set("last_ns", point.last_time.ns);
    row.set("plant_ms", point.plant_ms).set("count", point.count).set("bad", point.bad);
    row.set("first", point.first).set("last", point.last);
    row.set("minimum", point.minimum).set("maximum", point.maximum);
    row.set("worst", quality_text(point.worst)).set("gap_before", point.gap_before);
  }
  Message::List gaps;
  for (const sensors::Gap& gap : answer.gaps) {
    Message& row = gaps.emplace_back();
    row.set("from_ns", gap.from.ns).set("to_ns", gap.to.ns).set("reason", gap.reason);
  }
  Message message;
  message.set("sensor", answer.sensor.name).set("unit", answer.sensor.unit);
  message.set("from_ns", answer.from.ns).set("to_ns", answer.to.ns);
  message.set("points", std::move(points)).set("gaps", std::move(gaps));
  set_horizon(message, answer.expired_before);
  return message;
}

/// Without --from and --to the window ends with the newest reading.
Result<sensors::WindowQuery> window_question(const HistoryOptions& options) {
  sensors::WindowQuery question;
  question.sensor = options.sensors.front();
  // More points than columns, so that each column has its own whatever gaps there are.
  question.points = std::min(4 * options.chart.width, sensors::limits::kWindowPoints);
  const auto range = range_of(options.times);
  if (!range) return std::unexpected(range.error());
  question.span_ns = range->to.ns - range->from.ns;
  if (!options.times.to.empty() || !options.times.from.empty()) question.to = range->to;
  return question;
}

/// The time that is shown if nobody says which: as long as there are readings.
std::int64_t span_with_readings(const sensors::WindowAnswer& answer) {
  constexpr std::int64_t kLeast = 60'000'000'000;
  return std::max(kLeast, answer.to.ns - answer.points.front().first_time.ns);
}

task::Task<Exit> show_plot(Context context, HistoryOptionsPointer options) {
  auto question = window_question(*options);
  if (!question) co_return failed(context, question.error(), false);
  auto answer = co_await store_of(context).ask(*question);
  if (answer && options->times.is_open() && !answer->points.empty()) {
    question->span_ns = std::min(question->span_ns, span_with_readings(*answer));
    question->to = answer->to;
    answer = co_await store_of(context).ask(*question);
  }
  if (!answer) co_return failed(context, answer.error(), false);
  if (answer->gaps.size() == std::min(sensors::limits::kGapsPerWindow, question->points / 2)) {
    context.printer->problem("only the first " + std::to_string(answer->gaps.size()) +
                             " gaps are plotted; see cohort history events --kind gap");
  }
  if (context.json) {
    context.line(row_of(*answer).to_json());
    co_return Exit::kOk;
  }
  EventsQuery about{answer->from, answer->to};
  about.filter.station = answer->sensor.station;
  const auto events = co_await query_store(context, about);
  if (!events) co_return failed(context, events.error(), false);
  const std::string unit = answer->sensor.unit.empty() ? "" : " in " + answer->sensor.unit;
  context.line(harmless(answer->sensor.name + unit + ", " + moment_text(answer->from) + " to " +
                        moment_text(answer->to)));
  const auto lines = chart(*answer, events->events, options->chart);
  for (const std::string& line : lines) context.line(line);
  const WallTime horizon = answer->expired_before;
  if (lines.empty() && horizon < answer->to) {
    context.line(horizon.ns > 0 ? "no usable readings in the retained part of this interval"
                                : "no usable readings in this interval");
  }
  print_events(context, events->events);
  if (horizon.ns > 0)
    context.line((lines.empty() ? "" : "░ ") + expiry_notice("readings", horizon));
  report_expiry(context, "events", events->expired_before);
  co_return Exit::kOk;
}

/// Makes the time range default to that of the logs, instead of the last hour.
Result<void> plot_from_logs(const LogFiles& logs, HistoryOptions& options) {
  constexpr std::int64_t kMillisecondNs = 1'000'000;
  TimeOptions& times = options.times;
  if (times.is_open()) {
    times.span = std::to_string((logs.last.ns - logs.first.ns) / kMillisecondNs + 1) + "ms";
  } else if (!times.from.empty() && times.to.empty()) {
    times.to = moment_text({logs.last.ns + kMillisecondNs});
  }
  return complete_sensor_name(logs, options.sensors.front());
}

// ---- events

Result<EventsQuery> events_question(const HistoryOptions& options) {
  const auto range = range_of(options.times);
  if (!range) return std::unexpected(range.error());
  EventsQuery question{range->from, range->to};
  question.filter.station = options.station;
  if (!options.sensors.empty()) question.filter.sensor = options.sensors.front();
  for (const std::string& name : options.kinds) {
    const auto kind = sensors::event_kind_of(name);
    if (!kind) return make_error(Errc::kInvalidArgument, "unknown event kind: " + name);
    question.filter.kinds.push_back(*kind);
  }
  return question;
}

/// Looks further back until there are as many as wanted, unless somebody said how far.
task::Task<Result<EventsAnswer>> ask_events(Context context, HistoryOptionsPointer options,
                                            EventsQuery question) {
  constexpr std::int64_t kFurther = 24;
  Result<EventsAnswer> answer = co_await query_store(context, question);
  const std::size_t wanted = options->times.is_open() ? options->last : 0;
  while (answer && answer->events.size() < wanted && question.from.ns > 0) {
    const std::int64_t span = question.to.ns - question.from.ns;
    const bool is_all = span > question.to.ns / kFurther;
    question.from = is_all ? WallTime{} : WallTime{question.to.ns - kFurther * span};
    Result<EventsAnswer> more = co_await store_of(context).ask(question);
    if (more && more->events.size() == question.limit) {
      // A truncated result lacks the newest events, so keep the previous result.
      context.printer->problem("too many older events to search; use --from and --to to see them");
      break;
    }
    answer = std::move(more);
  }
  co_return answer;
}

task::Task<Exit> list_events(Context context, HistoryOptionsPointer options) {
  const auto question = events_question(*options);
  if (!question) co_return failed(context, question.error(), false);
  auto answer = co_await ask_events(context, options, *question);
  if (!answer) co_return failed(context, answer.error(), false);
  auto& events = answer->events;
  // The horizon does not matter if the requested number of events follows it.
  WallTime horizon = answer->expired_before;
  if (options->last > 0 && events.size() >= options->last) {
    events.erase(events.begin(), events.end() - static_cast<std::ptrdiff_t>(options->last));
    if (events.front().from >= horizon) horizon = {};
  }
  print_events(context, events);
  if (events.empty() && !context.json && horizon < question->to) context.line("no events");
  report_expiry(context, "events", horizon);
  co_return Exit::kOk;
}

void add_plot(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  HistoryCommand plot;
  plot.check = [options] { return check_times(options->times); };
  plot.run = [options](Context context) { return show_plot(std::move(context), options); };
  CLI::App* const command = add_history_command(
      parent, invocation, "plot", "Plot a sensor's readings, with its station's events", plot);
  add_sensors(*command, *options, Sensors::kOne);
  add_time_options(*command, invocation, options->times);
  command->add_option("--width", options->chart.width, "chart width in columns (default 72)")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{10}, std::size_t{1'000}));
  command->add_option("--height", options->chart.height, "chart height in lines (default 12)")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{2}, std::size_t{100}));
  OptionRules(*command, invocation).ignored_with("--height", "--json");
  add_file_option(*command, invocation,
                  [options](const LogFiles& logs) { return plot_from_logs(logs, *options); });
}

void add_events(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<HistoryOptions>();
  HistoryCommand events;
  events.check = [options] {
    const auto question = events_question(*options);
    return question ? Result<void>() : std::unexpected(question.error());
  };
  events.run = [options](Context context) { return list_events(std::move(context), options); };
  CLI::App* const command = add_history_command(
      parent, invocation, "events", "List alarms, gaps, annotations and other events", events);
  add_time_options(*command, invocation, options->times);
  command
      ->add_option("--last", options->last,
                   "only the last N events; searches all history unless --from or --span is given")
      ->type_name("N")
      ->check(CLI::Range(std::size_t{1}, sensors::limits::kEventsPerPage));
  command->add_option("--station", options->station,
                      "only events for this station and its sensors");
  command->add_option("--sensor", options->sensors, "only events for this sensor")->expected(1);
  std::string kinds;
  for (std::size_t i = 0; i < sensors::kEventKinds; ++i) {
    kinds += (i == 0 ? "" : ", ") + std::string(to_string(static_cast<sensors::EventKind>(i)));
  }
  command->add_option("--kind", options->kinds, "only these kinds, separated by commas: " + kinds)
      ->type_name("KIND")
      ->delimiter(',');
}

}  // namespace

void add_history_course(CLI::App& history, Invocation& invocation) {
  add_plot(history, invocation);
  add_events(history, invocation);
}

}  // namespace cohort::cli

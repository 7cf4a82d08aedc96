#include "services/programs/cli/history/history_client.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>

#include "services/programs/cli/arguments.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

using sensors::Quality;
using sensors::Reading;
using wire::Message;

sensors::Client store_of(const Context& context) {
  sensors::ClientOptions options;
  options.store = context.archive;
  if (!context.has_plant()) return sensors::Client(nullptr, std::move(options));
  options.send_change = [context](std::uint8_t entry, Message change) {
    return context.connection->change_sensors(context, entry, std::move(change));
  };
  return sensors::Client(&context.process(), std::move(options));
}

namespace {
constexpr const char* kUsualSpan = "1h";
}  // namespace

std::string_view quality_text(Quality quality) {
  switch (quality) {
    case Quality::kGood:
      return "good";
    case Quality::kUncertain:
      return "uncertain";
    case Quality::kBad:
      return "bad";
  }
  return "unknown";
}

std::string value_text(const Reading& reading, const std::string& unit) {
  if (!reading.usable()) return std::string(kNothing);
  return measured_text(reading.value, reading.value_error) + " ± " +
         number_text(reading.value_error) + (unit.empty() ? "" : " " + unit);
}

std::string error_text(const Reading& reading) {
  return "± " + number_text(static_cast<double>(reading.time_error_ns) / 1e6) + " ms";
}

std::string status_text(const aggregate::Value& value, bool is_expired) {
  if (is_expired) return value.value ? "partly expired" : "expired";
  if (!value.value) return "no data";
  return std::string(quality_text(value.quality)) + (value.is_partial ? ", partial" : "");
}

Message reading_row(const Reading& reading) {
  Message message;
  message.set("time_ns", reading.time.ns).set("time_error_ns", reading.time_error_ns);
  message.set("plant_ms", reading.plant_ms).set("quality", quality_text(reading.quality));
  if (reading.usable()) {
    message.set("value", reading.value).set("value_error", reading.value_error);
  }
  return message;
}

Message event_row(const sensors::Event& event) {
  Message message;
  message.set("from_ns", event.from.ns).set("to_ns", event.to.ns);
  message.set("kind", to_string(event.kind)).set("text", event.text);
  if (!event.station.empty()) message.set("station", event.station);
  if (!event.sensor.empty()) message.set("sensor", event.sensor);
  if (!event.who.empty()) message.set("who", event.who);
  if (event.value) message.set("value", *event.value);
  return message;
}

namespace {

/// The person who did it, if it was a person.
std::string person_of(const sensors::Event& event) {
  using Kind = sensors::EventKind;
  const bool is_of_people = event.kind == Kind::kAnnotation || event.kind == Kind::kCorrection ||
                            event.kind == Kind::kUnitChange || event.kind == Kind::kCatalogue ||
                            event.kind == Kind::kImport;
  return is_of_people && !event.who.empty() ? " (" + event.who + ")" : std::string();
}

/// "601.5 instead of 600.8: the probe was loose"; of other events the value stands behind the text.
std::string words_of(const sensors::Event& event) {
  if (!event.value) return event.text;
  const std::string value = number_text(*event.value);
  const bool is_correction = event.kind == sensors::EventKind::kCorrection;
  return is_correction ? value + " " + event.text : event.text + " (" + value + ")";
}

}  // namespace

void print_events(const Context& context, const std::vector<sensors::Event>& events) {
  for (const sensors::Event& event : events) {
    if (context.json) {
      context.line(event_row(event).to_json());
      continue;
    }
    const std::string& about = event.sensor.empty() ? event.station : event.sensor;
    const bool lasts = event.to != event.from;
    context.line(harmless(moment_text(event.from) + (lasts ? " to " + moment_text(event.to) : "") +
                          "  " + std::string(to_string(event.kind)) +
                          (about.empty() ? "" : " " + about) + ": " + words_of(event) +
                          person_of(event)));
  }
}

void add_time_options(CLI::App& command, Invocation& invocation, TimeOptions& options) {
  command
      .add_option("--from", options.from,
                  "a time such as 2026-11-23T10:46:13Z, or 5m for five minutes ago")
      ->type_name("TIME");
  command
      .add_option("--to", options.to,
                  "end time, in the same format; a date includes that day (default: now)")
      ->type_name("TIME");
  command
      .add_option("--span", options.span,
                  std::string("without --from: length of the time range ending at --to (default ") +
                      kUsualSpan + ")")
      ->type_name("LENGTH");
  OptionRules(command, invocation).ignored_with("--span", "--from");
}

void add_stepped_option(CLI::App& command, Invocation& invocation,
                        const HistoryOptionsPointer& options) {
  command.add_flag("--stepped", options->stepped,
                   "treat each value as constant until the next reading");
  const auto is_unused = [options] {
    const auto functions = functions_of(options->functions);
    return functions && std::ranges::none_of(*functions, [](aggregate::Function function) {
             return aggregate::bounds_of(function).has_value();
           });
  };
  OptionRules(command, invocation)
      .ignored_if("--stepped", is_unused,
                  "without a --function that interpolates, such as time-average");
}

Result<TimeRange> range_of(const TimeOptions& options) {
  const WallTime now = wall_now();
  const auto to = parse_past(options.to, now, BareDate::kEndOfDay);
  if (!to) return std::unexpected(to.error());
  const auto from = parse_past(options.from, now);
  if (!from) return std::unexpected(from.error());
  const auto span = parse_length(options.span.empty() ? kUsualSpan : options.span);
  if (!span) return std::unexpected(span.error());
  TimeRange range;
  range.to = to->value_or(now);
  range.from = from->value_or(WallTime{range.to.ns - std::min(span->count(), range.to.ns)});
  if (range.from >= range.to) {
    return make_error(Errc::kInvalidArgument, "--from must be before --to");
  }
  return range;
}

Result<void> check_times(const TimeOptions& options) {
  const auto range = range_of(options);
  return range ? Result<void>() : std::unexpected(range.error());
}

Result<std::vector<aggregate::Function>> functions_of(const std::vector<std::string>& names) {
  std::vector<aggregate::Function> functions;
  for (const std::string& name : names) {
    const auto function = aggregate::function_named(name);
    if (!function) return std::unexpected(function.error());
    functions.push_back(*function);
  }
  return functions;
}

void add_sensors(CLI::App& command, HistoryOptions& options, Sensors how_many) {
  auto* const option =
      command.add_option("SENSOR", options.sensors, "sensor name, for example Ma.temperature");
  option->required();
  if (how_many == Sensors::kOne) option->expected(1);
}

task::Task<void> note_corrections(Context context, std::vector<std::string> sensors,
                                  TimeRange range) {
  if (context.archive) co_return;  // it has no events
  sensors::EventsQuery question{range.from, range.to};
  question.filter.kinds = {sensors::EventKind::kCorrection};
  const auto answer = co_await store_of(context).ask(question);
  if (!answer) co_return;  // the answer itself stands
  const auto corrected =
      std::ranges::count_if(answer->events, [&sensors](const sensors::Event& event) {
        return std::ranges::find(sensors, event.sensor) != sensors.end();
      });
  if (corrected == 0) co_return;
  context.printer->problem(count_text(corrected, "correction applies", "corrections apply") +
                           " to this period, but readings are shown uncorrected; see cohort "
                           "history events --kind correction");
}

CLI::App* add_history_command(CLI::App& history, Invocation& invocation, const std::string& name,
                              const std::string& description, const HistoryCommand& command) {
  CLI::App* const added = history.add_subcommand(name, description);
  added->callback([&invocation, command] {
    invocation.changes = command.changes;
    invocation.follows = command.follows;
    invocation.foresees = command.foresees;
    invocation.run = command.run;
    if (!command.check) return;
    invocation.prepare = [check = command.check](Invocation&, const config::PlantFile&) {
      return check();
    };
  });
  return added;
}

}  // namespace cohort::cli

/// history annotate, correct, limits: what people say of readings, and what these should keep.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/derived/derived_commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using sensors::ChangeRequest;
using ChangePointer = std::shared_ptr<ChangeRequest>;

task::Task<Exit> refused(Context context, Error error) {
  co_return failed(context, error, false);
}

/// The reading has to be there, and its value goes into the record beside the new one. A time of a
/// table is cut to milliseconds: it means the one reading that is shown with it.
task::Task<Exit> correct(Context context, ChangeRequest change, std::int64_t unit_ns) {
  const WallTime last{change.time.ns + unit_ns - 1};
  const sensors::ReadingsQuery question{change.sensor, change.time, last};
  const auto found = co_await store_of(context).ask(question);
  if (!found) co_return failed(context, found.error(), false);
  if (found->readings.empty() && found->expired_before.ns > 0) {
    context.printer->problem("cannot correct this reading: " +
                             expiry_notice("readings", found->expired_before));
    co_return Exit::kRefused;
  }
  if (found->readings.size() != 1) {
    context.printer->problem(change.sensor + " has " +
                             (found->readings.empty() ? "no reading" : "several readings") +
                             " at " + moment_text(change.time) +
                             "; use the exact time_ns from cohort --json history interval");
    co_return Exit::kRefused;
  }
  if (change.sensor.contains(".measured_")) {
    context.printer->warning(
        "this only adds a note; to correct the lot, its charts and its exports, use cohort lots "
        "correct");
    if (auto allowed = context.printer->check_strict(); !allowed)
      co_return failed(context, allowed.error(), false);
  }
  change.time = found->readings.front().time;
  change.reason = change.text;
  change.instead_of = found->readings.front().value;
  change.text = "instead of " + number_text(*change.instead_of) + ": " + change.reason;
  co_return co_await change_history(context, std::move(change),
                                    "correction recorded; the reading itself is unchanged");
}

void show_limits(const Context& context, const sensors::LimitsQuery& /*question*/,
                 const sensors::LimitsAnswer& answer) {
  if (context.json) return context.line(wire::to_message(answer).to_json());
  const auto number = [](const std::optional<double>& value) {
    return value ? number_text(*value) : std::string(kNothing);
  };
  Table table({{"SENSOR"},
               {"LOW", Align::kRight},
               {"HIGH", Align::kRight},
               {"HYSTERESIS", Align::kRight},
               {"PRIORITY", Align::kRight},
               {"VIOLATED"}});
  for (const auto& [sensor, limits, passed] : answer.limits) {
    table.row({sensor, number(limits.low), number(limits.high), number(limits.hysteresis),
               std::to_string(limits.priority), passed.value_or(std::string(kNothing))});
  }
  context.printer->table(table);
}

/// Sends the catalog command that corresponds to the parsed options.
task::Task<Exit> send_described(Context context, const ChangeRequest& change, const char* command,
                                const char* done) {
  Arguments arguments;
  for (const auto& [name, text] :
       {std::pair("text", &change.text), std::pair("sensor", &change.sensor),
        std::pair("station", &change.station), std::pair("reason", &change.reason),
        std::pair("who", &change.who)}) {
    if (!text->empty()) arguments[name] = *text;
  }
  if (change.from) arguments["from_ns"] = std::to_string(change.from->ns);
  if (change.to) arguments["to_ns"] = std::to_string(change.to->ns);
  if (change.low) arguments["low"] = fmt::format("{}", *change.low);
  if (change.high) arguments["high"] = fmt::format("{}", *change.high);
  arguments["hysteresis"] = fmt::format("{}", change.hysteresis);
  arguments["priority"] = std::to_string(change.priority);
  return run_command(std::move(context), services::catalog::find_command(command),
                     std::move(arguments), done);
}

void add_annotate(CLI::App& parent, Invocation& invocation) {
  const auto note = std::make_shared<ChangeRequest>();
  const auto times = std::make_shared<TimeOptions>();
  times->from = "now";
  const auto run = [note, times](Context context) -> task::Task<Exit> {
    const WallTime now = wall_now();
    const auto from = parse_past(times->from, now);
    const auto to = times->to.empty() ? from : parse_past(times->to, now, BareDate::kEndOfDay);
    if (!from) return refused(context, from.error());
    if (!to) return refused(context, to.error());
    note->from = from->value_or(now);
    note->to = to->value_or(now);
    return send_described(context, *note, "history annotate", "annotation added");
  };
  CLI::App* const command =
      add_history_command(parent, invocation, "annotate", "Annotate a point in time or an interval",
                          {.run = run, .changes = true});
  command->add_option("TEXT", note->text, "text of the annotation")->required();
  auto* const sensor = command->add_option("--sensor", note->sensor, "sensor to annotate");
  command->add_option("--station", note->station, "station to annotate")->excludes(sensor);
  command
      ->add_option("--from", times->from,
                   "start time: a timestamp, or 5m for five minutes ago (default: now)")
      ->type_name("TIME");
  command->add_option("--to", times->to, "end time (default: the start time)")->type_name("TIME");
  add_who(*command, note->who);
}

void add_correct(CLI::App& parent, Invocation& invocation) {
  const auto change = std::make_shared<ChangeRequest>();
  const auto time = std::make_shared<std::string>();
  change->change = "correct";
  const auto run = [change, time](Context context) -> task::Task<Exit> {
    const auto moment = parse_written_moment(*time, wall_now());
    if (!moment) return refused(context, moment.error());
    change->time = moment->time;
    return correct(context, *change, moment->unit_ns);
  };
  CLI::App* const command =
      add_history_command(parent, invocation, "correct",
                          "Record the correct value of a reading; the reading itself is kept",
                          {.run = run, .changes = true});
  command->add_option("SENSOR", change->sensor, "sensor name")->required();
  command->add_option("TIME", *time, "timestamp of the reading, as printed by cohort")->required();
  command->add_option("VALUE", change->value, "the correct value")->required();
  command->add_option("--reason", change->text, "reason, for the audit trail")
      ->type_name("TEXT")
      ->required();
  add_who(*command, change->who);
}

void add_limits(CLI::App& parent, Invocation& invocation) {
  const auto change = std::make_shared<ChangeRequest>();
  const auto none = std::make_shared<bool>(false);
  CLI::App* const command =
      parent.add_subcommand("limits", "List alarm limits, or set a sensor's limits");
  auto* const sensor = command->add_option("SENSOR", change->sensor, "sensor to set limits for");
  command->add_option("--low", change->low, "raise an alarm below this value")->needs(sensor);
  command->add_option("--high", change->high, "raise an alarm above this value")->needs(sensor);
  command
      ->add_option(
          "--hysteresis", change->hysteresis,
          "deadband: how far a value must return inside the limits to clear the alarm (default 0)")
      ->needs(sensor);
  command
      ->add_option("--priority", change->priority,
                   "alarm priority, from 1 (urgent) to 4 (default 3)")
      ->needs(sensor)
      ->check(CLI::Range(1, 4));
  command->add_flag("--clear,--none", *none, "remove the sensor's limits")->needs(sensor);
  command->add_option("--reason", change->reason, "reason, for the audit trail")
      ->type_name("TEXT")
      ->needs(sensor);
  add_who(*command, change->who);
  OptionRules rules(*command, invocation);
  rules.needs("--by", "SENSOR");
  for (const char* option : {"--low", "--high", "--hysteresis", "--priority"}) {
    rules.ignored_with(option, "--clear");
  }
  command->callback([&invocation, change, none] {
    invocation.changes = !change->sensor.empty();
    invocation.prepare = [change](Invocation&, const config::PlantFile&) -> Result<void> {
      if (!change->low || !change->high || *change->low <= *change->high) return {};
      return make_error(
          Errc::kInvalidArgument,
          "--low " + number_text(*change->low) + " is above --high " + number_text(*change->high));
    };
    invocation.run = [change, none](Context context) {
      if (change->sensor.empty())
        return ask_and_show<sensors::LimitsQuery>(context, {}, show_limits);
      return *none ? send_described(context, *change, "history remove-limits", "limits removed")
                   : send_described(context, *change, "history limits", "limits set");
    };
  });
}

}  // namespace

void add_history_changes(CLI::App& history, Invocation& invocation) {
  add_annotate(history, invocation);
  add_correct(history, invocation);
  add_limits(history, invocation);
}

}  // namespace cohort::cli

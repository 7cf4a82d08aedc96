/// history sensors: what the plant calls its sensors, and how their readings are stored.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cmath>

#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using sensors::ChangeRequest;
using ChangePointer = std::shared_ptr<ChangeRequest>;
using Known = std::vector<sensors::ListedSensor>;

std::string scale_text(const sensors::ChangedSensor& sensor) {
  if (sensor.factor == 1 && sensor.offset == 0) return "unscaled";
  return fmt::format("{} x {} {}", number_text(sensor.factor), sensor.offset < 0 ? '-' : '+',
                     number_text(std::abs(sensor.offset)));
}

void show_register(const Context& context, const sensors::RegisterQuery& /*question*/,
                   const sensors::RegisterAnswer& answer) {
  if (context.json) return context.line(wire::to_message(answer).to_json());
  if (answer.sensors.empty()) {
    return context.line("no sensors have been renamed, rescaled or otherwise changed");
  }
  const std::string nothing(kNothing);
  Table table({{"SENSOR"}, {"NAME ON TOOL"}, {"UNIT"}, {"FORMULA"}, {"SINCE"}, {"STATE"}});
  for (const sensors::ChangedSensor& each : answer.sensors) {
    table.row({each.sensor, each.derived ? nothing : each.equipment, each.unit,
               each.derived.value_or(scale_text(each)),
               each.from.ns == 0 ? nothing : moment_text(each.from),
               each.retired ? "retired" : "in use"});
  }
  context.printer->table(table);
}

// ---- changes, completed by the sensors that there are

/// Members cannot know all names that equipment has: a name that is taken is refused here.
Result<void> check_free(const Known& known, const std::string& name) {
  if (!find_sensor(known, name)) return {};
  return make_error(Errc::kRefused, "sensor '" + name + "' already exists");
}

Result<std::string> described(ChangeRequest& change, const Known& known, std::string done) {
  auto sensor = find_sensor(known, change.sensor);
  if (!sensor) return std::unexpected(sensor.error());
  change.described = std::move(*sensor);
  return done;
}

Result<std::string> add(ChangeRequest& change, const Known& known) {
  if (auto ok = check_free(known, change.sensor); !ok) return std::unexpected(ok.error());
  return "sensor added; import its readings with cohort history import";
}

using Part = ChangeRequest::Part;

/// Two units are mixed only by a sum whose factors convert one into the other.
Result<void> check_units(const ChangeRequest& change, const Part& part,
                         const sensors::SensorInfo& first, const sensors::SensorInfo& sensor) {
  const bool has_conversion =
      std::abs(part.factor) != std::abs(change.parts.front().factor) && change.function == "sum";
  const bool is_converted = has_conversion && !change.described.unit.empty();
  if (first.unit == sensor.unit || is_converted) return {};
  return make_error(Errc::kRefused,
                    fmt::format("unit mismatch: '{}' is in {} but '{}' is in {}; rescale one of "
                                "them, or use sum with --factors and --unit to convert",
                                first.name, first.unit, sensor.name, sensor.unit));
}

/// Of the first part it has the station, the quantity and, if none is given, the unit.
Result<std::string> derive(ChangeRequest& change, const Known& known) {
  if (auto ok = check_free(known, change.sensor); !ok) return std::unexpected(ok.error());
  const auto first = find_sensor(known, change.parts.front().sensor);
  if (!first) return std::unexpected(first.error());
  for (const Part& part : change.parts) {
    const auto sensor = find_sensor(known, part.sensor);
    if (!sensor) return std::unexpected(sensor.error());
    if (auto ok = check_units(change, part, *first, *sensor); !ok) {
      return std::unexpected(ok.error());
    }
  }
  const std::string unit = change.described.unit;
  const bool is_converted =
      change.function == "sum" && std::ranges::any_of(change.parts, [](const Part& part) {
        return std::abs(part.factor) != 1;
      });
  if (!unit.empty() && !first->unit.empty() && unit != first->unit && !is_converted) {
    return make_error(
        Errc::kRefused,
        fmt::format("'{}' is in {}, not in {}; omit --unit, or use sum with --factors to convert",
                    first->name, first->unit, unit));
  }
  change.described = *first;
  if (!unit.empty()) change.described.unit = unit;
  return "sensor added; its values will be computed from now on";
}

Result<std::string> rename(ChangeRequest& change, const Known& known) {
  if (auto ok = check_free(known, change.name); !ok) return std::unexpected(ok.error());
  return described(change, known, "sensor renamed; its history is kept");
}

Result<std::string> rescale(ChangeRequest& change, const Known& known) {
  auto done =
      described(change, known, "future readings will be rescaled; stored readings are unchanged");
  if (!done || change.unit.empty() || change.unit == change.described.unit) return done;
  return fmt::format("future readings will be stored in {}; earlier readings are kept as {} [{}]",
                     change.unit, change.sensor, change.described.unit);
}

Result<std::string> retire(ChangeRequest& change, const Known& known) {
  return described(change, known, "sensor retired; its history is kept");
}

Result<std::string> restore(ChangeRequest& change, const Known& known) {
  return described(change, known, "sensor restored");
}

/// A command for the change "NAME-sensor".
CLI::App* add_command(CLI::App& parent, Invocation& invocation, const ChangePointer& change,
                      const std::string& name, const char* description, Complete complete,
                      std::function<Result<void>()> check = nullptr) {
  change->change = name + "-sensor";
  HistoryCommand command{.check = std::move(check), .changes = true};
  command.run = [change, complete](Context context) {
    return complete_and_change(std::move(context), *change, complete);
  };
  CLI::App* const added = add_history_command(parent, invocation, name, description, command);
  added->add_option("SENSOR", change->sensor, "sensor name, for example Ma.temperature")
      ->required();
  added->add_option("--reason", change->text, "reason, for the audit trail")
      ->type_name("TEXT")
      ->required();
  add_who(*added, change->who);
  return added;
}

void add_derive(CLI::App& parent, Invocation& invocation) {
  const auto change = std::make_shared<ChangeRequest>();
  CLI::App* const command = add_command(parent, invocation, change, "derive",
                                        "Add a sensor that is computed from other sensors", derive);
  command
      ->add_option("FUNCTION", change->function,
                   "mean, median (of two or three redundant sensors) or sum")
      ->required()
      ->check(CLI::IsMember({"mean", "median", "sum"}));
  command
      ->add_option_function<std::vector<std::string>>(
          "PART",
          [change](const std::vector<std::string>& names) {
            change->parts.resize(names.size());
            for (std::size_t i = 0; i < names.size(); ++i) change->parts[i].sensor = names[i];
          },
          "input sensors")
      ->required()
      ->expected(2, static_cast<int>(sensors::limits::kParts));
  command
      ->add_option_function<std::vector<double>>(
          "--factors",
          [change](const std::vector<double>& factors) {
            const std::size_t count = std::min(factors.size(), change->parts.size());
            for (std::size_t i = 0; i < count; ++i) change->parts[i].factor = factors[i];
          },
          "for sum: one factor per input, separated by commas; 1,-1 gives the difference")
      ->type_name("FACTOR")
      ->delimiter(',');
  command->add_option("--unit", change->described.unit,
                      "unit of the result (default: the unit of the first input)");
  OptionRules(*command, invocation)
      .ignored_if(
          "--factors", [change] { return change->function != "sum"; }, "except on a sum")
      .ignored_if(
          "--factors", [command] { return command->count("--factors") > command->count("PART"); },
          "beyond the last input; specify one factor per input");
}

void add_scale(CLI::App& parent, Invocation& invocation) {
  const auto change = std::make_shared<ChangeRequest>();
  const auto check = [change]() -> Result<void> {
    if (change->factor || change->offset || !change->unit.empty()) return {};
    return make_error(Errc::kInvalidArgument, "specify --factor, --offset or --unit");
  };
  CLI::App* const command =
      add_command(parent, invocation, change, "rescale",
                  "Store future readings as raw value * FACTOR + OFFSET", rescale, check);
  command->add_option("--factor", change->factor, "scale factor (default 1)")->type_name("FACTOR");
  command->add_option("--offset", change->offset, "offset added after scaling (default 0)")
      ->type_name("OFFSET");
  command->add_option("--unit", change->unit, "unit of the result (default: unchanged)");
}

}  // namespace

void add_history_sensors(CLI::App& history, Invocation& invocation) {
  CLI::App* const parent = history.add_subcommand(
      "sensors", "List changed sensors; add, rename, rescale or retire a sensor");
  parent->require_subcommand(0, 1);
  parent->callback([&invocation] {
    if (invocation.run) return;
    invocation.run = [](Context context) {
      return ask_and_show<sensors::RegisterQuery>(std::move(context), {}, show_register);
    };
  });
  const auto added = std::make_shared<ChangeRequest>();
  CLI::App* const adds =
      add_command(*parent, invocation, added, "add",
                  "Add a sensor for imported readings that is not connected to equipment", add);
  sensors::SensorInfo& described = added->described;
  adds->add_option("--station", described.station, "station that the sensor belongs to")
      ->required();
  adds->add_option("--quantity", described.quantity, "measured quantity, for example temperature")
      ->required();
  adds->add_option("--unit", described.unit, "unit, for example °C (default: none)");
  const auto renamed = std::make_shared<ChangeRequest>();
  add_command(*parent, invocation, renamed, "rename", "Rename a sensor; its history is kept",
              rename)
      ->add_option("NAME", renamed->name, "new name")
      ->required();
  add_derive(*parent, invocation);
  add_scale(*parent, invocation);
  add_command(*parent, invocation, std::make_shared<ChangeRequest>(), "retire",
              "Stop storing a sensor's readings; its history is kept", retire);
  add_command(*parent, invocation, std::make_shared<ChangeRequest>(), "restore",
              "Resume storing a retired sensor's readings", restore);
}

}  // namespace cohort::cli

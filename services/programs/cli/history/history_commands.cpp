/// history: the list of sensors, and all commands about them.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>

#include "sensors/forward/adapters/postgres_archive.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/history/named_archive.h"
#include "services/programs/cli/history/run_selection.h"
#include "services/programs/cli/words.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/secrets/secret_file.h"

namespace cohort::cli {

namespace {

using sensors::ListedSensor;
using sensors::Reading;
using wire::Message;

Message row_of(const ListedSensor& sensor) {
  Message message;
  message.set("sensor", sensor.info.name).set("station", sensor.info.station);
  message.set("quantity", sensor.info.quantity).set("unit", sensor.info.unit);
  message.set("connected", sensor.connected).set("over", sensor.is_over);
  message.set("readings", sensor.readings);
  message.set("bad", sensor.bad).set("duplicates", sensor.duplicates);
  if (sensor.newest) message.set("newest", reading_row(*sensor.newest));
  return message;
}

/// Which sensors are listed; empty: all.
struct Wanted {
  std::string text;  ///< part of the name
  std::string station;

  bool has(const sensors::SensorInfo& sensor) const {
    return sensor.name.contains(text) && (station.empty() || sensor.station == station);
  }
};

task::Task<Exit> list_sensors(Context context, std::shared_ptr<const Wanted> wanted) {
  const auto sensors = co_await store_of(context).sensors();
  if (!sensors) co_return failed(context, sensors.error(), false);
  // An archive knows neither links nor how much it has.
  const bool is_archive = context.archive != nullptr;
  Table table({{"SENSOR"},
               {"VALUE", Align::kRight},
               {"QUALITY"},
               {"TIME"},
               {"TIME ERROR", Align::kRight},
               {"LINK"},
               {"READINGS", Align::kRight},
               {"BAD", Align::kRight}});
  for (const ListedSensor& sensor : *sensors) {
    if (!wanted->has(sensor.info)) continue;
    if (context.json) context.line(row_of(sensor).to_json());
    const bool has = sensor.newest.has_value();
    const Reading newest = sensor.newest.value_or(Reading{});
    const std::string nothing(kNothing);
    table.row({sensor.info.name, has ? value_text(newest, sensor.info.unit) : nothing,
               has ? std::string(quality_text(newest.quality)) : nothing,
               has ? moment_text(newest.time) : nothing, has ? error_text(newest) : nothing,
               is_archive         ? nothing
               : sensor.is_over   ? "inactive"
               : sensor.connected ? "up"
                                  : "down",
               is_archive ? nothing : std::to_string(sensor.readings),
               is_archive ? nothing : std::to_string(sensor.bad)});
  }
  if (!context.json) context.printer->table(table);
  co_return Exit::kOk;
}

void add_list(CLI::App& history, Invocation& invocation) {
  const auto wanted = std::make_shared<Wanted>();
  CLI::App* const list =
      history.add_subcommand("list", "List the sensors and their latest values (default)");
  list->add_option("--name", wanted->text, "only sensors with this text in their name")
      ->type_name("TEXT");
  list->add_option("--station", wanted->station, "only this station's sensors");
  list->callback([&invocation, wanted] {
    invocation.run = [wanted](Context context) { return list_sensors(std::move(context), wanted); };
  });
}

Result<std::shared_ptr<const sensors::StoreView>> open_archive(const std::filesystem::path& plant,
                                                               const std::string& name) {
  const auto settings = services::gateways::read_gateway_file(plant);
  if (!settings) return std::unexpected(settings.error());
  const auto sinks = settings->forwarding.value_or(std::vector<sensors::SinkSettings>());
  const auto sink = std::ranges::find(sinks, name, &sensors::SinkSettings::name);
  if (sink == sinks.end() || sink->kind != sensors::SinkKind::kPostgresql) {
    return make_error(Errc::kInvalidArgument, plant.string() +
                                                  " has no [[gateways.forwarding.sinks]] named '" +
                                                  name + "' with to = \"postgresql\"");
  }
  const auto password = services::gateways::read_secret(sink->password_file);
  if (!password) return std::unexpected(password.error());
  auto archive = sensors::open_postgres_archive(*sink, *password);
  if (!archive) return std::unexpected(archive.error());
  return std::shared_ptr<const sensors::StoreView>(std::move(*archive));
}

/// What an archive can answer: it has readings alone.
constexpr std::array<std::string_view, 9> kOfReadings{
    "list", "at", "aggregate", "plot", "interval", "export", "lot", "carrier", "step"};

/// --archive: questions go to a database that the plant's readings were handed on to.
std::shared_ptr<std::string> add_archive_option(CLI::App& history) {
  auto name = std::make_shared<std::string>();
  history
      .add_option("--archive", *name,
                  "read from this PostgreSQL sink in [[gateways.forwarding.sinks]] instead of the "
                  "plant's store; an archive retains older readings but has no events")
      ->type_name("SINK");
  return name;
}

/// Runs the command on the archive by the plant's names, if the plant can be asked for them.
task::Task<Exit> run_on_archive(Context context, std::function<task::Task<Exit>(Context)> run) {
  Context plant = context;
  plant.archive = nullptr;
  const sensors::RegisterQuery question;
  const auto known = co_await store_of(plant).ask(question);
  if (known) context.archive = std::make_shared<NamedArchive>(context.archive, known->names);
  co_return co_await run(context);
}

void use_archive(Invocation& invocation, const std::string& name, const std::string& command) {
  if (name.empty()) return;
  invocation.prepare = [name, command, checks = std::move(invocation.prepare)](
                           Invocation& prepared, const config::PlantFile& plant) -> Result<void> {
    if (std::ranges::find(kOfReadings, command) == kOfReadings.end()) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("'{}' does not support --archive; supported commands: {}",
                                    command, fmt::join(kOfReadings, ", ")));
    }
    auto archive = open_archive(plant.path, name);
    if (!archive) return std::unexpected(archive.error());
    prepared.archive = std::move(*archive);
    prepared.run = [run = std::move(prepared.run)](Context context) {
      return run_on_archive(std::move(context), run);
    };
    return checks ? checks(prepared, plant) : Result<void>();
  };
}

}  // namespace

void add_history_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const parent = app.add_subcommand("history", "Query, import and export sensor history");
  parent->require_subcommand(0, 1);
  parent->callback([&invocation, parent, archive = add_archive_option(*parent)] {
    const auto chosen = parent->get_subcommands();
    use_archive(invocation, *archive, chosen.empty() ? "list" : chosen.front()->get_name());
  });
  add_list(*parent, invocation);
  add_history_values(*parent, invocation);
  add_history_course(*parent, invocation);
  add_history_readings(*parent, invocation);
  add_stay_commands(*parent, invocation);
  add_runs_command(*parent, invocation);
  add_compare_command(*parent, invocation);
  add_references_command(*parent, invocation);
  add_export_command(*parent, invocation);
  add_history_import(*parent, invocation);
  add_history_withdrawals(*parent, invocation);
  add_history_members(*parent, invocation);
  add_history_changes(*parent, invocation);
  add_history_sensors(*parent, invocation);
  add_forwarding_command(*parent, invocation);
}

}  // namespace cohort::cli

/// plant: check, run, apply.
#include <fmt/format.h>

#include <iostream>
#include <set>

#include "platform/base/feature_table.h"
#include "platform/config/time_zone.h"
#include "platform/tools/plant_level.h"
#include "sensors/config/modbus_file.h"
#include "sensors/config/time_server_file.h"
#include "services/catalog/causes.h"
#include "services/clients/commands/model_preview.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/planning/simulation/config/fab_reader.h"
#include "services/plant_book/dispatching/loads.h"
#include "services/programs/cli/certificate_report.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/plant_file/data_commands.h"
#include "services/programs/cli/plant_file/plant_convert_command.h"
#include "services/programs/cli/plant_file/plant_new_command.h"
#include "services/programs/cli/plant_file/plant_run_command.h"
#include "services/programs/cli/plant_file/plant_warnings.h"
#include "services/programs/cli/plant_file/retention_estimate.h"
#include "services/programs/cli/plant_file/sensor_checks.h"
#include "services/programs/cli/plant_file/terminal_command.h"
#include "services/programs/cli/show.h"
#include "services/programs/cli/simulate/simulated_fab.h"
#include "services/running/gateways/config/gateway_file.h"
#include "stations/config/fab_file.h"
#include "stations/config/profile_file.h"

namespace cohort::cli {

namespace {

namespace scheduling = services::scheduling;
using wire::Message;

/// What the file describes, counted.
Message contents_of(const stations::FabFile& fab) {
  const auto count = [](const auto& list) { return static_cast<std::int64_t>(list.size()); };
  Message message;
  message.set("plant", fab.plant.plant.name).set("sites", count(fab.plant.sites));
  message.set("services", count(fab.plant.services)).set("stations", count(fab.plant.stations));
  message.set("recipes", count(fab.model.recipes)).set("routes", count(fab.model.routes));
  message.set("products", count(fab.model.products));
  return message;
}

/// What is wrong with the profiles of its stations, one line each.
std::string faults_of_profiles(const config::PlantFile& plant) {
  std::set<std::filesystem::path> files;
  for (const config::Station& station : plant.stations) {
    if (!station.profile.empty()) files.insert(station.profile);
  }
  std::string faults;
  for (const std::filesystem::path& file : files) {
    const auto profile = stations::read_profile_file(file);
    if (!profile) faults += (faults.empty() ? "" : "\n") + profile.error().text;
  }
  return faults;
}

void check_time_zone(config::TableReader& root, const config::PlantFile& plant) {
  std::string name;
  config::time_zone_reader(name)(root, plant);
  const auto loaded = services::catalog::Calendar::in_zone(name);
  if (loaded) return;
  config::reject_time_zone(root, fmt::format("'{}' is not a known time zone", harmless(name)),
                           loaded.error().text);
}

/// Counts the sensors of the stations that have a tool profile. Skips unreadable profiles.
std::size_t count_profile_sensors(const stations::FabFile& fab) {
  std::size_t count = 0;
  for (const config::Station& station : stations::connected_stations(fab.plant)) {
    if (station.profile.empty()) continue;
    const auto file = stations::read_profile_file(station.profile);
    if (file) count += file->profile.readings.size();
  }
  return count;
}

void print_edition_changes(const stations::FabFile& fab, Printer& printer) {
  if (fab.safety.edition_changes.empty()) return;
  printer.line(fmt::format("With edition = {} in [plant]:", kLatestEdition));
  for (const std::string& change : fab.safety.edition_changes) printer.line("  - " + change);
}

Exit check(const std::filesystem::path& path, bool json, bool strict, Printer& printer) {
  std::string faults;
  services::gateways::Gateways gateways;
  std::vector<sensors::modbus::Device> devices;
  const auto fab =
      stations::read_fab_file(path, [&](config::TableReader& root, const config::PlantFile& plant) {
        gateways = services::gateways::read_gateways(root, plant);
        std::size_t modbus_sensors = 0;
        devices = sensors::modbus::read_devices(root, plant);
        for (const auto& device : devices) modbus_sensors += device.registers.size();
        // For their faults.
        static_cast<void>(sensors::read_time_servers(root));
        check_time_zone(root, plant);
        services::simulation::refuse_for_live_plants(root);
        faults = faults_of_profiles(plant);
        for (const std::string& error : find_sensor_errors(plant, modbus_sensors)) {
          faults += (faults.empty() ? "" : "\n") + error;
        }
      });
  if (!fab) faults = fab.error().text + (faults.empty() ? "" : "\n") + faults;
  if (!faults.empty()) {
    printer.problem(faults);
    return Exit::kUsage;
  }
  const RetentionEstimate retention =
      estimate_retention(*fab, devices, count_profile_sensors(*fab));
  Message::List warnings = find_plant_warnings(*fab, gateways);
  add_retention_warnings(retention, warnings);
  const Message::List certificates = check_certificates(fab->plant, gateways, warnings);
  if (!json || strict) {
    for (const Message& warning : warnings) {
      printer.problem(fmt::format("{}: warning: {}", path.string(), warning.text("message")));
    }
  }
  if (strict && !warnings.empty()) {
    printer.problem("--strict treats warnings as errors");
    return Exit::kUsage;
  }
  Message contents = contents_of(*fab);
  if (json) {
    contents.set("warnings", warnings).set("retention", retention_json(retention));
    if (!certificates.empty()) contents.set("certificates", certificates);
    wire::FieldWriter(contents).each("edition_changes", "message", fab->safety.edition_changes);
    printer.line(contents.to_json());
  } else {
    printer.line(fmt::format("{}: no errors; {}", path.string(), text_of(contents)));
    print_retention(retention, printer);
    print_certificates(certificates, printer);
    print_edition_changes(*fab, printer);
  }
  return Exit::kOk;
}

Exit check_for_simulation(const std::filesystem::path& path, bool json, Printer& printer) {
  const auto simulated = read_simulated_fab({.plant = path, .smt2020 = {}, .sheets = {}});
  if (!simulated) {
    printer.problem(simulated.error().text);
    return Exit::kUsage;
  }
  for (const std::string& remark : simulated->remarks) printer.problem(remark);
  const services::simulation::Fab& fab = simulated->fab;
  const auto capacity = analyze_capacity(fab, {.rule = simulated->given_rule});
  for (const std::string& remark : load_warnings(fab, capacity)) printer.warning(remark);
  if (const auto accepted = printer.check_strict(); !accepted) {
    printer.problem(accepted.error().text);
    return Exit::kUsage;
  }
  std::int64_t tools = 0;
  for (const auto& group : fab.groups) tools += group.tools;
  Message contents;
  contents.set("plant", simulated->name).set("groups", std::ssize(fab.groups));
  contents.set("tools", tools).set("routes", std::ssize(fab.routes));
  contents.set("steps", std::ssize(fab.steps)).set("lot_types", std::ssize(fab.lots));
  printer.line(json ? contents.to_json()
                    : fmt::format("{}: can be simulated; {}", path.string(), text_of(contents)));
  return Exit::kOk;
}

/// Encodes the stations' addresses and profile paths. A profile that cannot be read here may still
/// exist on the hosts; its tool then has no load ports until scheduling restarts.
Bytes encode_connections(const config::PlantFile& plant, const stations::PlantModel& model) {
  services::station_service::StationConnections connections;
  const auto folder = std::filesystem::absolute(plant.path).lexically_normal().parent_path();
  for (const config::Station& station : stations::connected_stations(plant)) {
    connections.stations.push_back({station.name, station.address, station.port});
    const stations::Station* const modelled = model.station(station.name);
    if (station.profile.empty() || modelled == nullptr) continue;
    auto& connection = connections.stations.back();
    const std::string relative = station.profile.lexically_relative(folder).string();
    connection.profile = relative.starts_with("..") ? station.profile.string() : relative;
    const stations::EquipmentKind kind = model.family_of(*modelled).kind;
    if (stations::moves_carriers(kind) || kind == stations::EquipmentKind::kStocker) continue;
    const auto file = stations::read_profile_file(station.profile);
    if (file) connection.load_ports = file->profile.carriers.ports;
  }
  return wire::to_message(connections).encode();
}

/// The command that applies the plant file, and what it would do.
struct ApplyPreview {
  Message command;
  std::vector<std::string> differences;
  std::string consequence;
  /// Set if the plant would refuse the change because it lifts restrictions.
  std::optional<Error> refusal;
};

/// The differences that the user has confirmed on a terminal; unset if the user was not asked.
using ConfirmedDifferences = std::shared_ptr<std::optional<std::vector<std::string>>>;

/// Also checks the change: while older releases run in the plant, only the preview refuses a model
/// that would send lots to the wrong steps.
task::Task<Result<ApplyPreview>> preview_change(Context context, bool lifts_restrictions) {
  const auto model = stations::read_plant_model(context.plant().path);
  if (!model) co_return std::unexpected(model.error());
  ApplyPreview change;
  change.command =
      scheduling::message_of(services::dispatch::ChangeModel{*model, lifts_restrictions});
  scheduling::Foresight::Question question;
  question.change = change.command;
  const auto foresight =
      co_await scheduling::ask<scheduling::Foresight>(context.process(), std::move(question));
  if (foresight) {
    change.consequence = foresight->consequence;
  } else if (foresight.error().cause == services::catalog::cause::kRestrictionLifted) {
    change.refusal = foresight.error();
  } else {
    co_return std::unexpected(foresight.error());
  }
  const FeatureSet features = co_await tools::plant_features(context.process());
  if (features.has(feature::kAttachments)) {
    change.command.set(services::dispatch::kConnectionsField,
                       encode_connections(context.plant(), *model));
  }
  auto differences =
      co_await services::commands::ask_differences(context.process(), change.command);
  if (!differences) co_return std::unexpected(differences.error());
  change.differences = std::move(*differences);
  co_return change;
}

std::string format_change(const ApplyPreview& change,
                          std::string text = "Differences from the running plant") {
  text += change.differences.empty() ? ": none" : ":";
  constexpr std::size_t kMaxLineBytes = 200;
  for (std::string_view line : change.differences) {
    text += "\n  ";
    // A new route lists all settings of all its steps.
    while (line.size() > kMaxLineBytes) {
      const std::size_t end = line.rfind(' ', kMaxLineBytes);
      if (end == std::string_view::npos) break;
      text += harmless(line.substr(0, end)) + "\n    ";
      line.remove_prefix(end + 1);
    }
    text += harmless(line);
  }
  return change.refusal ? text : text + "\nEffect on lots: " + harmless(change.consequence);
}

/// Reports a refusal after the differences, which the user needs to decide on the restrictions.
Exit report_refusal(const Context& context, const ApplyPreview& change) {
  if (!context.json) context.line(format_change(change));
  return failed(context, *change.refusal, false);
}

Result<Message> with_differences(Result<Message> answer, const ApplyPreview& change) {
  if (answer) wire::FieldWriter(*answer).each("differences", "line", change.differences);
  return answer;
}

task::Task<Exit> show_before_confirmation(Context context, bool lifts_restrictions,
                                          ConfirmedDifferences confirmed) {
  const Result<ApplyPreview> change = co_await preview_change(context, lifts_restrictions);
  if (!change) co_return failed_at(context, scheduling::kGroup, change.error(), false);
  if (change->refusal) co_return report_refusal(context, *change);
  std::cerr << format_change(*change) << "\n";
  *confirmed = change->differences;
  co_return Exit::kOk;
}

task::Task<Exit> apply(Context context, bool lifts_restrictions, ConfirmedDifferences confirmed) {
  const Result<ApplyPreview> change = co_await preview_change(context, lifts_restrictions);
  if (!change) co_return failed_at(context, scheduling::kGroup, change.error(), false);
  if (change->refusal) co_return report_refusal(context, *change);
  if (context.dry_run) {
    const Message preview = Message().set("consequence", change->consequence).set("seen", "");
    co_return show(context, with_differences(preview, *change),
                   [&](const Message&) { context.line(format_change(*change)); });
  }
  if (confirmed->has_value() && **confirmed != change->differences) {
    const Error outdated{Errc::kRefused,
                         "the plant or the file has changed since the preview; nothing was "
                         "applied, so run the command again",
                         std::string(services::catalog::cause::kTargetChanged)};
    co_return failed(context, outdated, false);
  }
  const auto answer = co_await services::operators::command_service(
      context.process(), scheduling::kGroup, scheduling::kUpdateEntry, change->command,
      context.person());
  if (!answer) co_return failed(context, answer.error(), true);
  if (answer->has("warning")) context.printer->problem("warning: " + answer->text("warning"));
  co_return show(context, with_differences(answer, *change), [&](const Message&) {
    context.line("plant file applied");
    context.line(format_change(*change, "Changes"));
    if (change->command.has(services::dispatch::kConnectionsField)) return;
    context.line("Until all hosts are upgraded, adding a station requires restarting its service.");
  });
}

void add_plant_run_command(CLI::App& plant, Invocation& invocation) {
  const auto file = std::make_shared<std::filesystem::path>();
  CLI::App* const command = plant.add_subcommand(
      "run", "Run a plant on this machine in real time, until Ctrl-C or SIGTERM; keeps its data");
  command->add_option("FILE", *file,
                      "the plant file, which must have one site (default: --config)");
  command->callback([&invocation, file] {
    invocation.offline = [file](const Invocation& asked, Printer& printer) {
      const std::filesystem::path& path = file->empty() ? asked.config : *file;
      if (path.empty()) {
        printer.problem("no plant file specified; use cohort plant run FILE");
        return Exit::kUsage;
      }
      const Exit checked = check(path, asked.json, asked.strict, printer);
      return checked == Exit::kOk ? run_plant_on_this_host(path, asked.json, printer) : checked;
    };
  });
}

}  // namespace

void add_plant_file_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const plant = app.add_subcommand(
      "plant", "Create, check and apply the plant file; run and back up a plant");
  plant->require_subcommand(1);
  add_plant_new_command(*plant, invocation);
  add_plant_convert_command(*plant, invocation);
  add_plant_run_command(*plant, invocation);
  add_plant_terminal_command(*plant, invocation);
  add_plant_data_commands(*plant, invocation);

  const auto file = std::make_shared<std::filesystem::path>();
  const auto is_for_simulation = std::make_shared<bool>(false);
  CLI::App* command = plant->add_subcommand("check",
                                            "Check a plant file and list every error with its line "
                                            "number; does not require a running plant");
  command->add_option("FILE", *file, "the plant file (default: --config)");
  command->add_flag("--simulation", *is_for_simulation,
                    "validate for cohort simulate instead of a live plant");
  command->callback([&invocation, file, is_for_simulation] {
    invocation.offline = [file, is_for_simulation](const Invocation& asked, Printer& printer) {
      const std::filesystem::path& path = file->empty() ? asked.config : *file;
      if (path.empty()) {
        printer.problem("no plant file specified; use cohort plant check FILE");
        return Exit::kUsage;
      }
      return *is_for_simulation ? check_for_simulation(path, asked.json, printer)
                                : check(path, asked.json, asked.strict, printer);
    };
  });

  command = plant->add_subcommand(
      "apply", "Apply the file's stations, recipes, routes and products to the running plant");
  command->add_flag("--yes", invocation.yes, "do not ask for confirmation");
  const auto lifts = std::make_shared<bool>(false);
  command->add_flag("--lift-restrictions", *lifts,
                    "apply the file even if that ends a running queue-time limit, wait, required "
                    "tool or PM, or moves a rule to another operation");
  command->callback([&app, &invocation, lifts] {
    // The largest model takes several seconds to read, preview and apply.
    constexpr double kApplyTimeoutSeconds = 120;
    if (app.count("--timeout") == 0) invocation.timeout_s = kApplyTimeoutSeconds;
    invocation.changes = invocation.foresees = true;
    invocation.consequence =
        "If a route's steps change, lots in WIP keep their version. If only its instructions, "
        "materials or limits change, they apply to those lots at once. Recipe changes apply from "
        "the next job (see --dry-run for details). Running stations and the sensors service read "
        "the file when they restart.";
    const auto confirmed = std::make_shared<ConfirmedDifferences::element_type>();
    invocation.preview = [confirmed, lifts](Context context) {
      return show_before_confirmation(std::move(context), *lifts, confirmed);
    };
    invocation.run = [confirmed, lifts](Context context) {
      return apply(std::move(context), *lifts, confirmed);
    };
  });
}

}  // namespace cohort::cli

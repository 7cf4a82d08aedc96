#include "services/programs/cli/plant_file/plant_warnings.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <set>

#include "platform/config/files.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/running/gateways/config/url_problem.h"
#include "stations/integration/profile_advice.h"
#include "stations/model/staffing.h"

namespace cohort::cli {

namespace {

void warn_about_services(const stations::FabFile& fab, wire::Message::List& warnings) {
  std::map<std::string, std::vector<std::string>> stations_by_service;
  for (const stations::Station& station : fab.model.stations) {
    const stations::EquipmentKind kind = fab.model.families[station.family].kind;
    stations_by_service[services::scheduling::kGroup].push_back(station.name);
    if (station.is_manual) continue;
    stations_by_service[services::station_service::owner_of(kind)].push_back(station.name);
  }
  for (const auto& [service, names] : stations_by_service) {
    if (fab.plant.service(service) != nullptr) continue;
    const std::string message = fmt::format(
        "service '{0}' is missing, so {1} will receive no jobs in a running plant; add a service "
        "with name = \"{0}\" and sites = [{2}]",
        service, fmt::join(names, ", "), fab.plant.sites.front().number.value);
    warnings.emplace_back().set("service", service).set("message", message);
  }
}

void warn_about_setups(const stations::PlantModel& model, wire::Message::List& warnings) {
  for (const stations::Recipe& recipe : model.recipes) {
    if (recipe.setup.empty()) continue;
    const stations::Family& family = model.families[recipe.family];
    const auto& changes = family.setup_table.changes;
    if (std::ranges::count(changes, recipe.setup, &stations::SetupChange::to) > 0) continue;
    const std::string message = fmt::format(
        "setup '{}' of recipe {} takes no time; check its spelling, or add it to the setups of "
        "family {}",
        recipe.setup, recipe.name, family.name);
    warnings.emplace_back().set("recipe", recipe.name).set("message", message);
  }
}

/// Warns about rework.percent in a plant that runs in real time or has a tool with a profile.
void warn_about_random_rework(const stations::FabFile& fab, wire::Message::List& warnings) {
  const auto has_profile = [](const config::Station& station) { return !station.profile.empty(); };
  if (fab.plant.plant.clock_factor > 1 && std::ranges::none_of(fab.plant.stations, has_profile))
    return;
  for (const stations::Route& route : fab.model.routes) {
    for (const auto& [step, rule] : route.step_rules) {
      if (rule.rework.rate_ppm == 0) continue;
      const std::string message = fmt::format(
          "route {}: rework.percent at step {} ({}) reworks {} % of the lots at random, whatever "
          "their measurements; it is meant for simulated tools, so remove it before you process "
          "real wafers",
          route.name, step, stations::step_title(fab.model, route, step),
          100.0 * rule.rework.rate_ppm / stations::kAlwaysPpm);
      warnings.emplace_back().set("route", route.name).set("message", message);
    }
  }
}

void warn_about_profiles(const stations::FabFile& fab, wire::Message::List& warnings) {
  std::set<std::filesystem::path> seen;
  for (const config::Station& station : fab.plant.stations) {
    if (station.profile.empty() || !seen.insert(station.profile).second) continue;
    const auto file = stations::read_profile_file(station.profile);
    if (!file) continue;  // An invalid profile is reported as an error.
    for (const std::string& message : stations::find_profile_warnings(*file)) {
      warnings.emplace_back().set("file", file->path.string()).set("message", message);
    }
  }
}

/// Warns about a tool on a serial device that the plant could never reach.
void warn_about_serial_links(const stations::FabFile& fab, wire::Message::List& warnings) {
  for (const config::Station& station : fab.plant.stations) {
    const config::Site* const site =
        fab.plant.site_named(station.address.substr(0, station.address.find(":/")));
    if (site == nullptr || !station.address.contains(":/")) continue;
    const auto warn = [&](const std::string& reason) {
      warnings.emplace_back()
          .set("station", station.name)
          .set("message", fmt::format("station {} on {} cannot be reached: {}", station.name,
                                      station.address, reason));
    };
    const auto file = stations::read_profile_file(station.profile);
    if (file && !file->profile.link.secs1) warn("set link.protocol = \"secs-1\" in its profile");
    const config::Service* const service = fab.plant.service(services::station_service::owner_of(
        fab.model.family_of(*fab.model.station(station.name)).kind));
    if (service != nullptr && std::ranges::count(service->sites, site->number) == 0) {
      warn(fmt::format("add site {} to the sites of service '{}'", site->number.value,
                       service->name));
    }
  }
}

/// Warns about unusable webhook URLs. They are not errors, because release 0.3 accepted them.
void warn_about_webhooks(const services::gateways::Gateways& gateways,
                         wire::Message::List& warnings) {
  if (!gateways.notification) return;
  for (const auto& rule : *gateways.notification) {
    if (rule.webhook.empty()) continue;
    const std::string_view problem = services::gateways::find_url_problem(rule.webhook);
    if (problem.empty()) continue;
    const std::string message =
        fmt::format("notification rule '{}' cannot deliver: its webhook URL {}; correct the URL",
                    rule.name, problem);
    warnings.emplace_back().set("rule", rule.name).set("message", message);
  }
}

void warn_about_calendar(const stations::FabFile& fab, wire::Message::List& warnings) {
  std::vector<std::string> messages = stations::find_calendar_warnings(fab.model);
  if (fab.plant.plant.clock_factor == 1 && !main_hours(fab.model).is_continuous() &&
      fab.model.calendar.dates.time_zone.empty()) {
    messages.emplace_back("working hours are in UTC; set plant.time_zone");
  }
  for (const std::string& message : messages) {
    warnings.emplace_back().set("key", "fab.calendar").set("message", message);
  }
}

void warn_about_backups(const stations::FabFile& fab, wire::Message::List& warnings) {
  if (!fab.plant.backup || fab.plant.sites.size() == 1) return;
  warnings.emplace_back()
      .set("key", "backup")
      .set("message",
           "[backup] has no effect in a plant with several sites; remove it, and schedule "
           "deploy/hosts backup instead");
}

std::set<std::filesystem::path> list_gateway_files(const services::gateways::Gateways& gateways) {
  std::set<std::filesystem::path> files;
  if (const auto& mes = gateways.mes) {
    files.insert({mes->accounts, mes->certificate, mes->key, mes->password_file});
  }
  files.insert({gateways.terminal.certificate, gateways.terminal.key});
  if (const auto& history = gateways.history) {
    files.insert({history->accounts, history->certificate, history->key});
  }
  if (const auto& mqtt = gateways.mqtt) {
    files.insert({mqtt->password_file, mqtt->authority, mqtt->certificate, mqtt->key});
  }
  if (gateways.forwarding) {
    for (const auto& sink : *gateways.forwarding) {
      files.insert({sink.password_file, sink.authority, sink.certificate, sink.key});
    }
  }
  if (gateways.notification) {
    for (const auto& rule : *gateways.notification) files.insert({rule.token_file, rule.authority});
  }
  files.erase(std::filesystem::path());  // Unset keys produce an empty path; remove it.
  return files;
}

Result<void> validate_executable(const std::filesystem::path& path) {
  if (const auto file = config::open_input_file(path); !file) return std::unexpected(file.error());
  if (::access(path.c_str(), X_OK) == 0) return {};
  return make_error(Errc::kIo,
                    path.string() + ": the file is not executable; check its permissions");
}

}  // namespace

wire::Message::List find_plant_warnings(const stations::FabFile& fab,
                                        const services::gateways::Gateways& gateways) {
  wire::Message::List warnings;
  warn_about_services(fab, warnings);
  warn_about_setups(fab.model, warnings);
  warn_about_random_rework(fab, warnings);
  warn_about_profiles(fab, warnings);
  warn_about_serial_links(fab, warnings);
  warn_about_webhooks(gateways, warnings);
  warn_about_backups(fab, warnings);
  warn_about_calendar(fab, warnings);
  // Report an unusable file as a warning rather than an error, because the file is required only on
  // the hosts that use it.
  const auto warn_on_error = [&warnings](const std::filesystem::path& file, const auto& result) {
    if (result) return;
    warnings.emplace_back().set("file", file.string()).set("message", result.error().text);
  };
  for (const std::filesystem::path& file : list_gateway_files(gateways)) {
    warn_on_error(file, config::read_text_file(file));
  }
  for (const config::Program& program : fab.plant.programs) {
    warn_on_error(program.file, validate_executable(program.file));
  }
  return warnings;
}

}  // namespace cohort::cli

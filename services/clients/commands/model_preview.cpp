#include "services/clients/commands/model_preview.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "stations/model/model_differences.h"

namespace cohort::services::commands {

namespace {

using station_service::StationConnection;
using station_service::StationConnections;
using Lines = std::vector<std::string>;

void add_settings(const StationConnection& station, std::vector<stations::ModelSetting>& settings) {
  const std::string part = "station " + station.name;
  settings.push_back({part, "address", fmt::format("{}:{}", station.address, station.port)});
  if (!station.profile.empty()) settings.push_back({part, "profile", station.profile});
  if (station.load_ports != 0) {
    settings.push_back({part, "load ports", std::to_string(station.load_ports)});
  }
}

Lines compare_connections(const StationConnections& before, const StationConnections& after) {
  std::map<std::string_view, const StationConnection*> known;
  for (const StationConnection& station : before.stations) known[station.name] = &station;
  std::vector<stations::ModelSetting> old_settings;
  std::vector<stations::ModelSetting> new_settings;
  std::size_t unknown = 0;
  for (const StationConnection& station : after.stations) {
    const auto found = known.find(station.name);
    if (found != known.end() && found->second->address.empty()) {
      ++unknown;
      continue;
    }
    add_settings(station, new_settings);
    if (found != known.end()) add_settings(*found->second, old_settings);
    // The model's differences already report a new station as added.
    const stations::ModelSetting placeholder{"station " + station.name, "name", station.name};
    old_settings.push_back(placeholder);
    new_settings.push_back(placeholder);
  }
  Lines lines = stations::describe_differences(old_settings, new_settings);
  if (unknown > 0) {
    lines.push_back(fmt::format(
        "station addresses and profiles: {} stored for the first time (not compared)", unknown));
  }
  return lines;
}

Result<StationConnections> decode_connections(ByteView bytes) {
  const Result<client::Message> message = client::Message::decode(bytes);
  if (!message) return std::unexpected(message.error());
  return wire::from_message<StationConnections>(*message);
}

}  // namespace

task::Task<Result<Lines>> ask_differences(client::Process& process, client::Message change) {
  const Result<dispatch::Command> command = scheduling::command_of(change);
  if (!command) co_return make_error(Errc::kInvalidArgument, command.error().text);
  const auto* const to = std::get_if<dispatch::ChangeModel>(&*command);
  if (to == nullptr) co_return make_error(Errc::kInvalidArgument, "the command has no model");
  if (auto valid = stations::check_model(to->model); !valid) {
    co_return std::unexpected(valid.error());
  }
  const Result<scheduling::ModelVersions> plant = co_await scheduling::ask_model(process);
  if (!plant) co_return std::unexpected(plant.error());
  Lines lines = stations::describe_differences(plant->model, to->model);
  if (!change.has(dispatch::kConnectionsField)) co_return lines;
  const auto wanted = decode_connections(change.bytes(dispatch::kConnectionsField));
  if (!wanted) {
    co_return make_error(Errc::kInvalidArgument,
                         "invalid station addresses: " + wanted.error().text);
  }
  client::Message question;
  question.set("question", StationConnections::kQuestion);
  const Result<client::Message> reply = co_await scheduling::read(process, std::move(question));
  if (!reply) co_return std::unexpected(reply.error());
  const auto applied = wire::from_message<StationConnections>(*reply);
  if (!applied) co_return std::unexpected(applied.error());
  std::ranges::move(compare_connections(*applied, *wanted), std::back_inserter(lines));
  co_return lines;
}

}  // namespace cohort::services::commands

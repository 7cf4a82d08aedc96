// The client calls that fetch the plant's model and compare it with a plant file.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "platform/wire/history.h"
#include "services/dispatch/book/book_codec.h"
#include "services/dispatch/rules/routes.h"
#include "services/scheduling/api.h"
#include "services/scheduling/model_preview.h"
#include "services/scheduling/model_reply.h"
#include "services/station_service/api.h"
#include "stations/model/model_differences.h"

namespace cohort::services::scheduling {

namespace {

using station_service::StationConnection;
using station_service::StationConnections;
using Lines = std::vector<std::string>;

constexpr Duration kModelPollInterval = seconds(1);
constexpr Duration kMinCutPollInterval = seconds(10);
/// The data rate to which a polling client is limited below level 5.
constexpr std::int64_t kCutBytesPerSecond = 20'000;

ModelVersions unchanged(std::uint64_t digest, Duration poll_interval) {
  ModelVersions versions;
  versions.digest = digest;
  versions.is_unchanged = true;
  versions.poll_interval = poll_interval;
  return versions;
}

ModelVersions versions_of(dispatch::Book book, std::uint64_t digest, Duration poll_interval) {
  ModelVersions versions;
  versions.digest = digest;
  versions.poll_interval = poll_interval;
  versions.model = std::move(book.model);
  for (const auto& [number, earlier] : book.earlier_routes) {
    versions.earlier_routes.push_back({number, dispatch::route_text(earlier), earlier.route});
  }
  return versions;
}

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

ModelReply ModelReply::of(const dispatch::Book& book) {
  dispatch::Book part;
  part.level = book.level;
  part.model = book.model;
  part.earlier_routes = book.earlier_routes;
  ModelReply reply;
  reply.book = dispatch::encode_book(part);
  // The digest is positive and fits into a message's signed integer.
  reply.digest = wire::history_digest(reply.book) >> 1U | 1U;
  return reply;
}

task::Task<Result<ModelVersions>> ask_model(client::Process& process, std::uint64_t known_digest) {
  const FeatureSet features = co_await tools::plant_features(process);
  if (!features.has(feature::kModelQuery)) {
    const Result<Cut> cut = co_await ask<Cut>(process);
    if (!cut) co_return std::unexpected(cut.error());
    Result<dispatch::Book> book = dispatch::decode_book(cut->book);
    if (!book) co_return std::unexpected(book.error());
    const Duration interval = std::max<Duration>(
        kMinCutPollInterval, seconds(std::ssize(cut->book) / kCutBytesPerSecond));
    const std::uint64_t digest = ModelReply::of(*book).digest;
    if (digest == known_digest) co_return unchanged(digest, interval);
    co_return versions_of(std::move(*book), digest, interval);
  }
  const ModelReply::Question question{known_digest};
  const Result<ModelReply> reply = co_await ask<ModelReply>(process, question);
  if (!reply) co_return std::unexpected(reply.error());
  if (reply->digest == known_digest) co_return unchanged(known_digest, kModelPollInterval);
  Result<dispatch::Book> book = dispatch::decode_book(reply->book);
  if (!book) co_return std::unexpected(book.error());
  co_return versions_of(std::move(*book), reply->digest, kModelPollInterval);
}

task::Task<Result<Lines>> ask_differences(client::Process& process, client::Message change) {
  const Result<dispatch::Command> command = command_of(change);
  if (!command) co_return make_error(Errc::kInvalidArgument, command.error().text);
  const auto* const to = std::get_if<dispatch::ChangeModel>(&*command);
  if (to == nullptr) co_return make_error(Errc::kInvalidArgument, "the command has no model");
  if (auto valid = stations::check_model(to->model); !valid) {
    co_return std::unexpected(valid.error());
  }
  const Result<ModelVersions> plant = co_await ask_model(process);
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
  const Result<client::Message> reply = co_await read(process, std::move(question));
  if (!reply) co_return std::unexpected(reply.error());
  const auto applied = wire::from_message<StationConnections>(*reply);
  if (!applied) co_return std::unexpected(applied.error());
  std::ranges::move(compare_connections(*applied, *wanted), std::back_inserter(lines));
  co_return lines;
}

}  // namespace cohort::services::scheduling

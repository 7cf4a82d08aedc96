#include "tests/plant_sim/mes_client.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>

#include "services/catalog/command.h"
#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/cluster.h"

namespace cohort::plant_sim {

namespace {

namespace catalog = services::catalog;

/// Returns the command with a route that sends this message, or null.
const catalog::Command* find_route(const nlohmann::json& message) {
  std::string name = message.at("command");
  if (name == scheduling::kStartCommand) name = dispatch::ReleaseLots::kCommand;
  if (name == dispatch::ReleaseLots::kCommand && !message.contains("lot")) return nullptr;
  if (name == "dedicate" && !message.contains("station")) {
    return catalog::find_command("lots clear-dedication");
  }
  for (const catalog::Command& command : catalog::all_commands()) {
    if (command.message != name || command.route.empty()) continue;
    const auto holds = [&message](const auto& preset) {
      return message.value(std::string(preset.first), nlohmann::json()).dump() == preset.second;
    };
    if (std::ranges::all_of(command.presets, holds)) return &command;
  }
  return nullptr;
}

/// The judge needs to know which jobs may still start after these commands, but only the first
/// response to a request lists them.
bool restricts_jobs(const catalog::Command& command) {
  constexpr std::string_view kNames[] = {
      "stations set", "stations disqualify",    "transport withdraw",          "transport level",
      "recipes set",  "materials place-bottle", "materials quarantine-reticle"};
  return std::ranges::count(kNames, command.name) > 0;
}

}  // namespace

std::optional<services::gateways::HttpRequest> mes_request(const dispatch::Command& command,
                                                           const std::string& key) {
  const wire::Message message = scheduling::message_of(command);
  nlohmann::json fields = nlohmann::json::parse(message.to_json());
  const catalog::Command* const route = find_route(fields);
  if (route == nullptr || restricts_jobs(*route)) return std::nullopt;
  // Without a number, the gateway would need the hold's reason.
  if (route->message == "release-hold" && !message.has("hold")) return std::nullopt;
  if (route->message == "resolve") fields["not_done"] = !message.flag("done") && !message.has("at");
  if (fields.contains("slots")) {
    for (nlohmann::json& slot : fields["slots"]) slot = nlohmann::json(slot.at("slot"));
  }
  std::vector<std::string> path = {"v1"};
  for (const auto part : std::views::split(route->route, '/')) {
    const std::string_view segment(part);
    const std::string field(segment.substr(1, segment.size() - 2));
    path.push_back(segment.starts_with('{') ? message.text(field) : std::string(segment));
    if (segment.starts_with('{')) fields.erase(field);
  }
  nlohmann::json body = nlohmann::json::object();
  for (const auto& [name, value] : fields.items()) {
    if (route->field(name) != nullptr && name != "count") body[name] = value;
  }
  return {{"POST", std::move(path), {}, kMesToken, key, body.dump()}};
}

Result<wire::Message> mes_answer(const services::gateways::HttpResponse& response,
                                 const dispatch::Book& book) {
  if (response.status >= 300) {
    const Errc code = response.status < 500    ? Errc::kRefused
                      : response.status == 503 ? Errc::kNotServing
                                               : Errc::kOutcomeUnknown;
    return make_error(code, response.body);
  }
  const nlohmann::json body = nlohmann::json::parse(response.body);
  wire::Message::List may_start;
  const dispatch::Lot* const lot = book.lot(body.value("lot", ""));
  if (lot && body.contains("may_start_at"))
    may_start.emplace_back().set("order", lot->order != 0 ? lot->order : lot->question.order);
  return wire::Message().set("may_start", std::move(may_start));
}

}  // namespace cohort::plant_sim

#include "tests/plant_sim/mes_client.h"

#include <nlohmann/json.hpp>

#include "services/scheduling/api.h"
#include "tests/plant_sim/cluster.h"

namespace cohort::plant_sim {

std::optional<services::gateways::HttpRequest> mes_request(const dispatch::Command& command,
                                                           const std::string& key) {
  const wire::Message message = scheduling::message_of(command);
  const std::string name = message.text("command");
  nlohmann::json body = nlohmann::json::parse(message.to_json());
  body.erase("command");
  std::vector<std::string> path = {"v1", "lots"};
  if ((name == "release" || name == scheduling::kStartCommand) && message.has("lot")) {
    body.erase("count");
  } else if (name == "skip-step" || name == "dedicate") {
    const bool clears = name == "dedicate" && message.text("station").empty();
    path.insert(path.end(), {message.text("lot"), clears ? "clear-dedication" : name});
    body.erase("lot");
    if (clears) body.erase("station");
  } else if (name == "complete-pm" || (name == "qualify" && body.value("qualified", false))) {
    path = {"v1", "stations", message.text("station"), name};
    body.erase("station");
    body.erase("qualified");
  } else {
    const bool has_route = name == "cancel" || name == "merge" || name == "split" ||
                           name == "hold" || (name == "scrap" && !message.has("wafers"));
    if (!has_route || message.has("step") || message.has("slots")) return std::nullopt;
    path.insert(path.end(), {message.text("lot"), name});
    body.erase("lot");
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

// Sends the commands that the owner of a station's link executes.
#include <fmt/format.h>

#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/clients/commands/senders.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "stations/manual_request.h"

namespace cohort::services::commands {
namespace {

using station_service::TerminalText;
using station_service::ToolMessage;

/// Asks scheduling which service controls the station.
task::Task<Result<std::string>> find_station_service(client::Process& process,
                                                     std::string station) {
  scheduling::Recipes::Question question;
  question.station = std::move(station);
  const auto known = co_await scheduling::ask<scheduling::Recipes>(process, question);
  if (!known) co_return std::unexpected(known.error());
  co_return known->service;
}

bool sends_message(const Request& request) {
  return request.command->message == ToolMessage::kCommand ||
         request.command->message == TerminalText::kCommand;
}

struct CheckedMessage {
  std::string service;
  stations::ManualRequest request;
};

task::Task<Result<CheckedMessage>> check_message(client::Process& process, Request request) {
  const catalog::Arguments& arguments = request.arguments;
  Result<stations::ManualRequest> parsed =
      request.command->message == TerminalText::kCommand
          ? stations::terminal_request(catalog::text_of(arguments, "text"))
          : stations::parse_manual_request(catalog::text_of(arguments, "sml"),
                                           arguments.contains("modify"));
  if (!parsed) co_return std::unexpected(parsed.error());
  const FeatureSet features = co_await tools::plant_features(process);
  if (!features.has(request.command->feature)) {
    co_return make_error(Errc::kRefused, "this command needs release 0.4 on every host",
                         catalog::cause::kUpgradeRequired);
  }
  const std::string station = catalog::text_of(arguments, "station");
  Result<std::string> service = co_await find_station_service(process, station);
  if (!service) co_return std::unexpected(service.error());
  if (*service != emulsion::kGroup && *service != processing::kGroup) {
    co_return make_error(Errc::kRefused,
                         fmt::format("cannot send a message to '{}': it is not a tool", station),
                         catalog::cause::kStationUnsuitable);
  }
  co_return CheckedMessage{std::move(*service), std::move(*parsed)};
}

Reply send_carrier_decision(client::Process& process, Request request) {
  const catalog::Arguments& arguments = request.arguments;
  const station_service::CarrierDecision decision{
      catalog::text_of(arguments, "station"), catalog::text_of(arguments, "carrier"),
      arguments.contains("accept"), catalog::text_of(arguments, "reason")};
  const Result<std::string> service = co_await find_station_service(process, decision.station);
  if (!service) co_return std::unexpected(service.error());
  co_return co_await station_service::decide_carrier(process, *service, decision, request.person);
}

}  // namespace

Reply send_station_command(client::Process& process, Request request) {
  if (!sends_message(request)) co_return co_await send_carrier_decision(process, request);
  const Result<CheckedMessage> checked = co_await check_message(process, request);
  if (!checked) co_return std::unexpected(checked.error());
  const std::string station = catalog::text_of(request.arguments, "station");
  const operators::Person person = request.person.named(request.who);
  if (request.command->message == TerminalText::kCommand) {
    const TerminalText text{station, catalog::text_of(request.arguments, "text")};
    co_return co_await station_service::display_text(process, checked->service, text, person);
  }
  const ToolMessage message{station, checked->request.sml, checked->request.modifies,
                            catalog::text_of(request.arguments, "reason")};
  co_return co_await station_service::send_message(process, checked->service, message, person);
}

task::Task<Result<Preview>> preview_station_command(client::Process& process, Request request) {
  if (!sends_message(request)) co_return Preview{};
  const Result<CheckedMessage> checked = co_await check_message(process, request);
  if (!checked) co_return std::unexpected(checked.error());
  co_return Preview{fmt::format(
      "{} will receive {}", catalog::text_of(request.arguments, "station"), checked->request.sml)};
}

}  // namespace cohort::services::commands

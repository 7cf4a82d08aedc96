/// Client API of the station services: emulsion, processing and transport. Other services and
/// programs include only this header (services/running/station_service/README.md).
///
/// Queries, recipe calls and orders are in the services_protocols library. Updates and job records
/// also require the station_service library; only the scheduling service uses them.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "services/clients/station_service/connections.h"
#include "services/clients/station_service/messages.h"
#include "services/clients/station_service/order.h"
#include "services/clients/station_service/protocol.h"
#include "services/clients/station_service/scheduling_address.h"
#include "services/clients/station_service/station_owner.h"
#include "stations/message_log.h"

namespace cohort::services::station_service {

/// Sends a query from messages.h to the service `group`. Errors: kUnknownGroup, kRefused, and those
/// of call().
template <wire::Described Query>
task::Task<Result<client::Message>> ask(client::Process& process, std::string group,
                                        const Query& request) {
  client::Message message;
  message.set("question", Query::kQuestion);
  wire::FieldWriter io(message);
  Query::fields(io, request);
  return ask(process, std::move(group), std::move(message));
}

/// Reads a recipe from a station. Errors: kUnknownGroup, kRefused, and those of call().
task::Task<Result<client::Message>> ask_recipe(client::Process& process, std::string group,
                                               const RecipeQuery& request);
/// Sends a recipe to a station. Errors: as for ask_recipe(); kRefused if the user lacks the role.
task::Task<Result<client::Message>> download_recipe(client::Process& process, std::string group,
                                                    const RecipeDownload& request,
                                                    operators::Person person);
/// Accepts or rejects a carrier at a load port. Errors: as for download_recipe().
task::Task<Result<client::Message>> decide_carrier(client::Process& process, std::string group,
                                                   const CarrierDecision& request,
                                                   operators::Person person);

/// Sends one message to a tool, and returns a ToolMessageReply.
/// Errors: as for download_recipe(); kOutcomeUnknown if the tool may have executed the message.
task::Task<Result<client::Message>> send_message(client::Process& process, std::string group,
                                                 const ToolMessage& request,
                                                 operators::Person person);
/// Shows a text on a tool's terminal. Errors: as for send_message().
task::Task<Result<client::Message>> display_text(client::Process& process, std::string group,
                                                 const TerminalText& request,
                                                 operators::Person person);
/// Reads one page of a member's message log. Errors: kRefused (the member keeps no log), and those
/// of call(), which times out after two seconds.
task::Task<Result<stations::LogPage>> read_messages(client::Process& process, ProcessId member,
                                                    stations::LogFilter filter);

/// Reads a station's job records through its service. Returns nullopt if the station does not keep
/// records.
task::Task<Result<std::optional<stations::StationRecords>>> fetch_records(client::Process& process,
                                                                          std::string service,
                                                                          std::string station);

/// A lot to add to a stocker's inventory, or to remove from it.
struct InventoryChange {
  std::string stocker;
  std::string key;  ///< Job key for the stocker operation.
  std::string lot;
  bool stores = false;
};
/// Attempts the inventory change once, without retrying. A rejection by the stocker is returned as
/// an error.
task::Task<Result<void>> change_inventory(client::Process& process, InventoryChange change);

}  // namespace cohort::services::station_service

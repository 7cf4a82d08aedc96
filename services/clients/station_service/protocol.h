/// What every station service (emulsion, processing, transport) understands. Each is a group of one
/// member a site; its name is in services/clients/emulsion/api.h and so on.
///
/// An order asks for one job at one station. It is a coordinator-cohort request
/// (tools::call_cohort, ABCAST): idempotent by its key, so a caller that does not know its outcome
/// sends it again: a finished order is answered from the table, a running one joins the running
/// job.
///
/// Order: {order: number, key: text, kind: "step" | "move", station, step, product, lots: list of
/// {name, pass (how often it was sent back; absent: never), carrier, slots (bit 0: a wafer is in
/// slot 1, and so on; absent: a full carrier named after the lot), port (of the station, at which
/// the carrier stands; absent: it is not known)}, from, to (areas; moves only), from_port, to_port
/// ("T1:2": load port 2 of "T1"; absent: none), at (where the vehicle has to stand), way (list of
/// {area, block} that it goes along, to the lots and with them), stocker (that the lots go into
/// after a move, or leave for a step), recipe, recipe_text (the plant's own, for stations that it
/// gives its recipes to), bodies (approved ones of the recipe: list of {tool, format, size,
/// sha256}, each for one kind of tool), out (true: the move leads out of the plant), tell_start,
/// watchers (a group; absent: none), again (true: it may have been sent before, and the members
/// that had it may have gone), permit (true: each start needs a permit, see permit_client.h),
/// cascaded (true: an earlier job is still in the tool), quantities (list of {name}: those that the
/// recipe measures; absent: the result has only wafer means)}.
///
/// The reply is an OrderResult (messages.h). Clients include api.h instead of this header.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/api.h"

namespace cohort::services::station_service {

/// An order; answered by its result once the job is over at the station.
inline constexpr std::uint8_t kOrderEntry = 16;
/// The result's copies to the members (bound by the coordinator-cohort tool).
inline constexpr std::uint8_t kResultEntry = 17;
/// ABCAST update of the replicated table: {change: "drill", phase} arms a drill: the next
/// computation that reaches the phase stands still and posts news::kDrillReached (services started
/// with --drills only; phase "none" disarms) -> {ok, error}.
///
/// Of vehicles, from scheduling: {change: "withdraw", the fields of an order}: it is not to begin
/// any more, and if it has, to end as soon as its carriers are safe; {change: "vehicles-out",
/// stations: list of {name}}: the only ones that are neither waited for nor used.
/// Of tools with load ports, from scheduling: {change: "carriers", station, carriers: list of {lot,
/// carrier, slots (as in an order), port, order (the move that brings it; absent: it is there)},
/// watchers}: those that have its ports from now on. The tool is told of them before they come.
/// The other changes are the members' own.
inline constexpr std::uint8_t kUpdateEntry = 18;
/// Reads the table:
/// {question: "summary"} -> {orders_running, orders_done, takeovers, duplicates_refused, drill}
/// {question: "running"} -> {orders: list of {order, key, kind, station, step, lots, coordinator,
///   coordinator_site, takeovers}}
/// {question: "blocks"} -> {blocks: list of {block, order, station (that have it), waiting: list of
///   {name}: stations whose orders do}}
/// {question: "takeovers", offset} -> {total, takeovers: list of {order, key, kind, station, step,
///   lots, view, from, to, from_site, to_site}}, oldest first, at most 100 from offset.
inline constexpr std::uint8_t kReadEntry = 19;

/// CBCAST from the coordinator to the caller of an order with tell_start, once the station runs the
/// job: {order, key, started_ms, remark (about the station, for people; may be absent)}. A caller
/// that resends a running order gets it too.
inline constexpr std::uint8_t kStartedEntry = 20;

/// CBCAST from the coordinator of an order with watchers to that group, while the station does not
/// begin with the job: {order, key, reason (absent: the obstacle is gone), cause}. It is said
/// again every ten seconds, so that a new member of the group hears it too. With `tool`: that
/// station does not take the carriers that the order, a move, brings to it.
inline constexpr std::uint8_t kWaitsEntry = 22;

/// ABCAST, answered by the member that has the station's link:
/// RecipeQuery, RecipeDownload -> {held (false if the station lacks the recipe), text or body
///   (stations/host/recipe_body.h), format, size, sha256, tool (the station's tool kind), given
///   (true if the plant downloads its recipes)}
/// CarrierDecision -> {station, carrier}
/// ToolMessage, TerminalText -> {ok, error, the fields of ToolMessageReply}; executed at most once
/// The request is refused if the station is unreachable or rejects it. In a plant with the
/// operators service, only that service may send anything but a RecipeQuery, and the reply also
/// has {ok, error}.
inline constexpr std::uint8_t kRecipeEntry = 21;

/// CBCAST of a PermitRequest to scheduling's oldest member, which sends a PermitReply.
inline constexpr std::uint8_t kPermitEntry = 23;
/// Maximum time from the request for a permit until the start is sent.
inline constexpr Duration kPermitLifetime = seconds(5);

/// ABCAST from scheduling, answered by the member that has the station's link (record_server.h):
/// {station} -> {records (absent if the station keeps none)}
/// {station, key, lot, store} -> {}: a stocker stores or retrieves the lot.
inline constexpr std::uint8_t kRecordsEntry = 27;

/// The phases of an order at its coordinator, at which a drill can stop it.
inline constexpr std::string_view kBeforeAct = "before-act";
inline constexpr std::string_view kAfterStart = "after-start";
inline constexpr std::string_view kAfterCompletion = "after-completion";  ///< before the reply
inline constexpr std::string_view kAfterReply = "after-reply";

/// True for one of the four phases.
bool is_phase(std::string_view text);

/// The names of a `lots` field, and back.
std::vector<std::string> lots_of(const client::Message& message);
client::Message::List to_lots(const std::vector<std::string>& names);

/// Arms a drill at a station service. Errors: kUnknownGroup, kInvalidArgument (no such phase).
task::Task<Result<void>> arm_drill(client::Process& process, std::string group, std::string phase);
/// Sends a request directly to kRecipeEntry. Errors: kUnknownGroup, kRefused, those of call().
task::Task<Result<client::Message>> call_recipe_entry(client::Process& process, std::string group,
                                                      client::Message question);
/// Sends one of the changes of kUpdateEntry. Errors: kUnknownGroup, kRefused, those of call().
task::Task<Result<void>> change(client::Process& process, std::string group,
                                client::Message change);
/// Asks one of the questions of kReadEntry. Errors: kUnknownGroup, kRefused, those of call().
task::Task<Result<client::Message>> ask(client::Process& process, std::string group,
                                        client::Message question);

}  // namespace cohort::services::station_service

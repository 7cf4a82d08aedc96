// The operations of MesGateway that change the plant.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/clients/alarms/api.h"
#include "services/clients/commands/book_command.h"
#include "services/clients/operators/service_call.h"
#include "services/running/gateways/mes/command_routes.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/mes/gateway_answers.h"
#include "services/running/gateways/mes/repeats.h"

namespace cohort::services::gateways {
namespace {

namespace cause = catalog::cause;
using catalog::Target;
using catalog::text_of;
using wire::Message;

/// Returns a copy of the description whose errors give the fields' JSON names.
catalog::Command labelled_by_name(catalog::Command command) {
  for (catalog::Field& field : command.fields) field.label = field.name;
  return command;
}

bool is_book_command(const catalog::Command& command) {
  return command.service == scheduling::kGroup;
}

/// Returns the field that names the lot which the command creates, or null.
const catalog::Field* new_lot_field(const catalog::Command& command) {
  const auto found = std::ranges::find_if(command.fields, [](const catalog::Field& field) {
    return field.type == catalog::FieldType::kNewName && field.target == Target::kLot;
  });
  return found == command.fields.end() ? nullptr : &*found;
}

/// Returns true if the error says that the object in the request's path does not exist.
bool is_unknown_target(const catalog::Command& command, const Error& error) {
  constexpr std::pair<Target, std::string_view> kCauses[] = {
      {Target::kVehicle, cause::kStationUnknown}, {Target::kTransfer, cause::kJobUnknown},
      {Target::kRecipe, cause::kRecipeUnknown},   {Target::kReticle, cause::kReticleUnknown},
      {Target::kBottle, cause::kBottleUnknown},   {Target::kChart, cause::kChartUnknown},
      {Target::kSensor, cause::kSensorUnknown},   {Target::kAlarm, cause::kAlarmUnknown}};
  return std::ranges::count(kCauses,
                            std::pair<Target, std::string_view>(command.target, error.cause)) > 0;
}

/// Builds the reply that describes a lot after a command. A hold cancels every order that can still
/// be stopped, so any order that remains may start despite the hold.
Message describe_lot(const scheduling::LotDetail& lot, const catalog::Command& command) {
  Message answer = wire::to_message(lot);
  const bool has_order = lot.state == "reserved" || lot.state == "moving";
  if (has_order && command.message == dispatch::HoldLot::kCommand) {
    answer.set("may_start_at", lot.station);
  }
  return answer;
}

Message confirmation(const commands::Request& request, Message answer) {
  answer.set("ok", true);
  if (request.command->target == Target::kAlarm) {
    answer.set("alarm", text_of(request.arguments, "alarm"));
  }
  return answer;
}

}  // namespace

std::optional<HttpResponse> MesGateway::complete_request(const Call& call,
                                                         commands::Request& request) const {
  const catalog::Command& command = *request.command;
  catalog::Arguments& arguments = request.arguments;
  if (const auto valid = catalog::check_arguments(labelled_by_name(command), arguments); !valid) {
    return problem(400, "malformed", valid.error().text);
  }
  if (call.key.empty() && needs_key(command, arguments)) {
    return problem(400, "malformed",
                   "send an Idempotency-Key, so that the request can be repeated safely if the "
                   "response is lost",
                   cause::kKeyRequired);
  }
  const catalog::Field* const name = new_lot_field(command);
  if (name != nullptr && !arguments.contains(name->name)) {
    if (call.key.empty()) {
      return problem(400, "malformed",
                     "specify a name for the new lot or send an Idempotency-Key, so that the "
                     "request can be repeated safely if the response is lost",
                     cause::kKeyRequired);
    }
    arguments[std::string(name->name)] = lot_name_for(call);
  }
  if (const auto reason = arguments.find("reason"); reason != arguments.end()) {
    reason->second = signed_by(reason->second, call.account);
  }
  if (command.message == dispatch::CommentLot::kCommand) {
    arguments["text"] = signed_by(text_of(arguments, "text"), call.account);
  }
  if (const auto comment = arguments.find("comment"); comment != arguments.end()) {
    comment->second = signed_by(comment->second, call.account);
  }
  request.who = signed_by(text_of(arguments, "who"), call.account);
  arguments.erase("who");
  if (request.who.size() <= alarms::kMaxTextBytes) return std::nullopt;
  return problem(400, "malformed",
                 fmt::format("'{}' is {} bytes long in UTF-8; the maximum is {}", request.who,
                             request.who.size(), alarms::kMaxTextBytes));
}

std::string MesGateway::lot_name_for(const Call& call) const {
  return lot_name_of(options_.hash(call.account + "\n" + call.key));
}

task::Task<HttpResponse> MesGateway::change(Call call) {
  const catalog::Command& command = *find_operation(call.operation.id);
  commands::Request request{&command, to_arguments(command, call.said), user_.person()};
  request.now = options_.member.wall_now();
  if (auto invalid = complete_request(call, request)) co_return std::move(*invalid);
  if (commands::needs_calendar(command, request.arguments)) {
    if (!options_.calendar) co_return problem(503, "unavailable", options_.calendar.error().text);
    co_await update_calendar();
    request.calendar = calendar_;
  }
  if (!call.key.empty()) call.features = co_await tools::plant_features(process_);
  const Feature records =
      is_book_command(command) ? feature::kAttachments : feature::kRequestRecords;
  if (call.features.has(records)) {
    request.id = request_id_of(call.account, call.key, call.operation.id, call.said);
  } else if (needs_key(command, request.arguments)) {
    if (!process_.serving()) co_return problem(not_serving());
    co_return problem(
        409, "refused",
        fmt::format("this request needs level {}; upgrade every host first (see cohort sites)",
                    records.level),
        cause::kUpgradeRequired);
  }
  if (command.message == dispatch::ReleaseHold::kCommand && !request.arguments.contains("hold")) {
    co_return co_await release_hold_by_reason(std::move(call), std::move(request));
  }
  if (returns_lot(command)) co_return co_await change_lot(std::move(call), std::move(request));
  co_return co_await change_other(std::move(call), std::move(request));
}

/// Hold numbers are reused, so a retry by number and without a key could release the wrong hold.
task::Task<HttpResponse> MesGateway::release_hold_by_reason(Call call, commands::Request request) {
  const std::string reason = call.said.text("reason");
  if (reason.empty())
    co_return problem(400, "malformed", "'reason' or 'hold' is missing from the body");
  const auto lot = co_await ask_lot(call.said.text("lot"));
  if (!lot) co_return unanswered(lot.error(), 404);
  for (const scheduling::LotDetail::Hold& hold : lot->holds) {
    if (hold.reason != reason && hold.reason != signed_by(reason, call.account)) continue;
    request.arguments["reason"] = hold.reason;
    request.arguments["hold"] = std::to_string(hold.hold);
    co_return co_await change_lot(std::move(call), std::move(request));
  }
  Message body = wire::to_message(*lot);
  body.set("notice", "no hold was released, because none has this reason");
  HttpResponse unchanged = described(call.operation, 200, body);
  co_return co_await record_and_confirm(std::move(call), std::move(request), std::move(unchanged));
}

task::Task<HttpResponse> MesGateway::change_lot(Call call, commands::Request request) {
  const catalog::Command& command = *request.command;
  const catalog::Field* const new_name = new_lot_field(command);
  const std::string name = text_of(request.arguments, new_name != nullptr ? new_name->name : "lot");
  const Result<Message> done = co_await in_time(process_, commands::send(process_, request));
  if (!done && done.error().code != Errc::kRefused) co_return problem(done.error());
  const auto lot = co_await ask_lot(name);
  if (done && !lot && lot.error().code == Errc::kRefused) {
    co_return problem(404, "not-found",
                      fmt::format("lot {} had not started and was removed from the plan", name),
                      cause::kLotUnknown);
  }
  // The command succeeded but the lot could not be read. If the client retries, it will get a
  // success response.
  if (done && !lot) co_return problem(lot.error());
  if (done) {
    Message body = describe_lot(*lot, command);
    for (const Message& job : done->list("may_start"))
      body.set("may_start_at", job.text("station"));
    if (done->has("notice")) body.set("notice", calendar_.with_dates(done->text("notice")));
    if (done->has("warning")) body.set("warning", done->text("warning"));
    const bool is_new =
        command.target == Target::kProduct && !done->flag(dispatch::kAlreadyDoneField);
    co_return described(call.operation, is_new ? 201 : 200, body);
  }
  std::optional<HttpResponse> refused = co_await refused_by_plant(done.error(), request);
  if (refused) co_return std::move(*refused);
  // The lot's state is needed to distinguish a duplicate request from a conflict.
  if (!lot && lot.error().code != Errc::kRefused) co_return problem(lot.error());
  if (!lot) co_return new_name != nullptr ? problem(done.error()) : unanswered(lot.error(), 404);
  // If the key is required, scheduling has already recognized any repeat.
  if (needs_key(command, to_arguments(command, call.said))) co_return problem(done.error());
  NameOwner owner = request.id ? NameOwner::kOtherRequest : NameOwner::kUnknown;
  if (name == lot_name_for(call)) owner = NameOwner::kSameKey;
  const auto book_command = commands::to_book_command(command, request.arguments, request.calendar);
  if (!book_command || !is_so_already(*book_command, *lot, owner)) co_return problem(done.error());
  HttpResponse unchanged = described(call.operation, 200, describe_lot(*lot, command));
  co_return co_await record_and_confirm(std::move(call), std::move(request), std::move(unchanged));
}

/// Scheduling recognizes a repeated request itself. For the other services, the gateway has to ask
/// scheduling first.
task::Task<Result<Message>> MesGateway::send_once(commands::Request request) {
  if (request.id && !is_book_command(*request.command)) {
    scheduling::RequestStatus::Question question;
    question.request_id = *request.id;
    const auto status =
        co_await in_time(process_, scheduling::ask<scheduling::RequestStatus>(process_, question));
    if (!status) co_return std::unexpected(status.error());
    if (status->is_recorded) co_return Message().set(dispatch::kAlreadyDoneField, true);
  }
  co_return co_await in_time(process_, commands::send(process_, std::move(request)));
}

task::Task<HttpResponse> MesGateway::change_other(Call call, commands::Request request) {
  const catalog::Command& command = *request.command;
  const Result<Message> done = co_await send_once(request);
  if (!done && done.error().code != Errc::kRefused) co_return problem(done.error());
  HttpResponse response;
  if (command.target == Target::kStation) {
    response = co_await describe_station(call, done.value_or(Message()));
    if (response.status == 404) co_return response;
  } else {
    response = described(call.operation, 200, confirmation(request, done.value_or(Message())));
  }
  if (!done) {
    std::optional<HttpResponse> refused = co_await refused_by_plant(done.error(), request);
    if (refused) co_return std::move(*refused);
    if (is_unknown_target(command, done.error())) co_return unanswered(done.error(), 404);
    if (done.error().cause != cause::kAlarmAcknowledged) co_return problem(done.error());
  }
  if (done && (is_book_command(command) || done->flag(dispatch::kAlreadyDoneField)))
    co_return response;
  co_return co_await record_and_confirm(std::move(call), std::move(request), std::move(response));
}

task::Task<HttpResponse> MesGateway::record_and_confirm(Call call, commands::Request request,
                                                        HttpResponse response) {
  if (!request.id || !call.features.has(feature::kRequestRecords)) co_return response;
  Message message;
  message.set("command", scheduling::kRecordRequestCommand)
      .set(dispatch::kRequestIdField, *request.id);
  message.set("operation", call.operation.id).set("account", call.account);
  const Result<Message> recorded = co_await in_time(
      process_, operators::command_service(process_, scheduling::kGroup, scheduling::kUpdateEntry,
                                           std::move(message), request.person));
  if (recorded) co_return response;
  // The command may have been executed, so status 503 would be wrong.
  if (recorded.error().code == Errc::kRefused) {
    std::optional<HttpResponse> refused = co_await refused_by_plant(recorded.error(), request);
    if (refused && is_book_command(*request.command)) co_return std::move(*refused);
  }
  const Error unknown{Errc::kOutcomeUnknown,
                      "cannot record the Idempotency-Key: " + recorded.error().text};
  co_return problem(unknown);
}

task::Task<std::optional<HttpResponse>> MesGateway::refused_by_plant(Error refusal,
                                                                     commands::Request request) {
  const bool was_known = request.person.logged_in() && !user_.is_to_log_in(refusal);
  std::optional<HttpResponse> stranger = co_await refused_as_stranger(was_known);
  if (stranger || !is_book_command(*request.command)) co_return stranger;
  const std::string why_not = co_await why_not_serving();
  if (why_not.empty()) co_return std::nullopt;
  co_return problem(503, "unavailable", why_not);
}

}  // namespace cohort::services::gateways

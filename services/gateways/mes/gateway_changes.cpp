// The operations of MesGateway that change the plant.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "services/alarms/api.h"
#include "services/gate/service_call.h"
#include "services/gateways/mes/gateway.h"
#include "services/gateways/mes/gateway_answers.h"
#include "services/gateways/mes/repeats.h"
#include "services/scheduling/api.h"

namespace cohort::services::gateways {
namespace {

using wire::Message;

/// Appends the account name to client-supplied text to identify its author.
std::string signed_by(const std::string& words, const std::string& account) {
  return fmt::format("{} ({})", words, account);
}

/// Returns an error response if the text, including the account name, is too long.
std::optional<HttpResponse> too_long(const std::string& words, std::size_t max) {
  if (words.size() <= max) return std::nullopt;
  return problem(
      400, "malformed",
      fmt::format("'{}' is {} bytes long in UTF-8; the maximum is {}", words, words.size(), max));
}

task::Task<Result<Message>> send_command(client::Process& process, dispatch::Command command,
                                         std::optional<std::int64_t> request_id,
                                         operators::Person person) {
  if (auto valid = scheduling::check_reason(command); !valid)
    co_return std::unexpected(valid.error());
  Message message = scheduling::message_of(command);
  const Result<void> supported = co_await scheduling::check_supported(process, message);
  if (!supported) co_return std::unexpected(supported.error());
  if (request_id) message.set(dispatch::kRequestIdField, *request_id);
  co_return co_await operators::command_service(
      process, scheduling::kGroup, scheduling::kUpdateEntry, std::move(message), std::move(person));
}

/// Builds the reply that describes a lot after a command. A hold cancels every order that can still
/// be stopped, so any order that remains may start despite the hold.
Message describe_lot(const scheduling::LotDetail& lot, const dispatch::Command& command) {
  Message answer = wire::to_message(lot);
  const bool has_order = lot.state == "reserved" || lot.state == "moving";
  if (has_order && std::holds_alternative<dispatch::HoldLot>(command)) {
    answer.set("may_start_at", lot.station);
  }
  return answer;
}

}  // namespace

task::Task<HttpResponse> MesGateway::create_lot(Call call) {
  dispatch::ReleaseLots release;
  release.product = call.said.text("product");
  release.priority = dispatch::parse<dispatch::Priority>(call.said.text("priority"))
                         .value_or(dispatch::Priority::kNormal);
  release.lot = call.said.text("lot");
  release.options.wafers = static_cast<std::uint32_t>(call.said.integer("wafers"));
  release.options.step = static_cast<std::uint16_t>(call.said.integer("step"));
  release.options.due_in_ms = call.said.integer("due_in_ms");
  // Zero would select the product's cycle time.
  if (call.said.has("due_in_ms") && release.options.due_in_ms == 0) release.options.due_in_ms = 1;
  if (release.lot.empty() && call.key.empty()) {
    co_return problem(400, "malformed",
                      "specify a lot name or send an Idempotency-Key, so that the request can be "
                      "repeated safely if the response is lost");
  }
  if (release.lot.empty()) {
    release.lot = lot_name_of(options_.hash(call.account + "\n" + call.key));
  }
  std::string lot = release.lot;
  dispatch::Command command = std::move(release);
  co_return co_await carry_out(std::move(call), std::move(command), std::move(lot), 201);
}

task::Task<HttpResponse> MesGateway::split_lot(Call call) {
  std::string child = call.said.text("child");
  if (child.empty() && call.key.empty()) {
    co_return problem(400, "malformed",
                      "specify a name for the child lot or send an Idempotency-Key");
  }
  if (child.empty()) child = lot_name_of(options_.hash(call.account + "\n" + call.key));
  const std::string reason = signed_by(call.said.text("reason"), call.account);
  dispatch::Command command =
      dispatch::SplitLot{call.said.text("lot"),
                         static_cast<std::uint32_t>(call.said.integer("wafers")), child, reason};
  co_return co_await carry_out(std::move(call), std::move(command), std::move(child), 200);
}

task::Task<HttpResponse> MesGateway::change_lot(Call call) {
  std::string lot = call.said.text("lot");
  const std::string reason = signed_by(call.said.text("reason"), call.account);
  dispatch::Command command = dispatch::CancelLot{lot, reason};
  if (call.operation.id == "holdLot") command = dispatch::HoldLot{lot, reason};
  if (call.operation.id == "scrapLot") command = dispatch::ScrapWafers{lot, 0, reason};
  const auto step = static_cast<std::uint16_t>(call.said.integer("step"));
  if (call.operation.id == "skipStep") command = dispatch::SkipStep{lot, step, reason};
  if (call.operation.id == "dedicateLot" || call.operation.id == "clearDedication") {
    command = dispatch::DedicateLot{lot, step, call.said.text("station"), reason};
  }
  if (call.operation.id == "mergeLot") {
    command = dispatch::MergeLot{lot, call.said.text("into"), reason};
  }
  co_return co_await carry_out(std::move(call), std::move(command), std::move(lot), 200);
}

/// Releases a hold, identifying it by reason rather than by number. Hold numbers are reused, so a
/// retry by number could release the wrong hold.
task::Task<HttpResponse> MesGateway::release_hold(Call call) {
  std::string name = call.said.text("lot");
  const auto lot = co_await ask_lot(name);
  if (!lot) co_return unanswered(lot.error(), 404);
  const std::string reason = call.said.text("reason");
  for (const scheduling::LotDetail::Hold& hold : lot->holds) {
    if (hold.reason != reason && hold.reason != signed_by(reason, call.account)) continue;
    call.said.set("reason", hold.reason);
    dispatch::Command command = dispatch::ReleaseHold{name, static_cast<std::uint32_t>(hold.hold)};
    co_return co_await carry_out(std::move(call), std::move(command), std::move(name), 200);
  }
  co_return described(call.operation, 200, *lot);
}

task::Task<HttpResponse> MesGateway::carry_out(Call call, dispatch::Command command,
                                               std::string lot, int done_status) {
  const operators::Person person = user_.person().because(call.said.text("reason"));
  const bool known = person.logged_in();
  const Result<Message> done =
      co_await in_time(process_, send_command(process_, command, call.request_id, person));
  if (!done && done.error().code != Errc::kRefused) co_return problem(done.error());
  const auto now = co_await ask_lot(lot);
  if (done && !now && now.error().code == Errc::kRefused) {
    co_return problem(404, "not-found",
                      fmt::format("lot {} had not started and was removed from the plan", lot));
  }
  // The command succeeded but the lot could not be read. If the client retries, it will get a
  // success response.
  if (done && !now) co_return problem(now.error());
  if (done && done->flag(dispatch::kAlreadyDoneField)) done_status = 200;
  if (done) {
    Message body = describe_lot(*now, command);
    for (const Message& job : done->list("may_start"))
      body.set("may_start_at", job.text("station"));
    co_return described(call.operation, done_status, body);
  }
  std::optional<HttpResponse> refused = co_await refused_by_plant(done.error(), known);
  if (refused) co_return std::move(*refused);
  // The lot's state is needed to distinguish a duplicate request from a conflict.
  if (!now && now.error().code != Errc::kRefused) co_return problem(now.error());
  NameOwner owner = call.request_id ? NameOwner::kOtherRequest : NameOwner::kUnknown;
  if (lot == lot_name_of(options_.hash(call.account + "\n" + call.key)))
    owner = NameOwner::kSameKey;
  if (now && is_so_already(command, *now, owner)) {
    co_return described(call.operation, 200, describe_lot(*now, command));
  }
  const bool creates = std::holds_alternative<dispatch::ReleaseLots>(command) ||
                       std::holds_alternative<dispatch::SplitLot>(command);
  co_return now || creates ? problem(done.error()) : problem(404, "not-found", now.error().text);
}

task::Task<HttpResponse> MesGateway::change_station(Call call) {
  if (call.key.empty()) {
    co_return problem(400, "malformed",
                      "send an Idempotency-Key, so that the request can be repeated safely if the "
                      "response is lost");
  }
  const std::string station = call.said.text("station");
  const std::string reason = signed_by(call.said.text("reason"), call.account);
  dispatch::Command command = dispatch::CompletePm{station, call.said.text("plan"), reason};
  if (call.operation.id != "completePm") {
    command = dispatch::QualifyTool{station, call.said.text("recipe"),
                                    call.operation.id == "qualifyStation", reason};
  }
  const operators::Person person = user_.person().because(call.said.text("reason"));
  const Result<Message> done =
      co_await in_time(process_, send_command(process_, command, call.request_id, person));
  if (!done && done.error().code != Errc::kRefused) co_return problem(done.error());
  Message::List may_start = done ? done->list("may_start") : Message::List();
  HttpResponse current = co_await describe_station(std::move(call), std::move(may_start));
  if (done || current.status == 404) co_return current;
  const std::optional<HttpResponse> refused =
      co_await refused_by_plant(done.error(), person.logged_in());
  co_return refused.value_or(problem(done.error()));
}

task::Task<std::optional<HttpResponse>> MesGateway::refused_by_plant(Error refusal,
                                                                     bool was_logged_in) {
  const bool was_known = was_logged_in && !user_.is_to_log_in(refusal);
  std::optional<HttpResponse> stranger = co_await refused_as_stranger(was_known);
  if (stranger) co_return stranger;
  const std::string why_not = co_await why_not_serving();
  if (why_not.empty()) co_return std::nullopt;
  co_return problem(503, "unavailable", why_not);
}

task::Task<HttpResponse> MesGateway::acknowledge_alarm(Call call) {
  const std::string alarm = call.said.text("alarm");
  const std::string who = signed_by(call.said.text("who"), call.account);
  if (auto refused = too_long(who, alarms::kMaxTextBytes)) co_return *refused;
  const alarms::AlarmChange change{"acknowledge", alarm, who};
  const bool known = user_.person().logged_in();
  const Result<Message> done =
      co_await in_time(process_, alarms::command(process_, change, user_.person()));
  if (!done && done.error().code != Errc::kRefused) co_return problem(done.error());
  std::optional<HttpResponse> stranger;
  const bool was_known = known && (done || !user_.is_to_log_in(done.error()));
  if (!done) stranger = co_await refused_as_stranger(was_known);
  if (stranger) co_return std::move(*stranger);
  bool is_there = done.has_value();
  if (!done) {
    const auto all = co_await in_time(process_, alarms::ask(process_));
    if (!all) co_return problem(all.error());
    is_there = std::ranges::find(all->alarms, alarm, &alarms::AlarmRow::alarm) != all->alarms.end();
  }
  if (!is_there) co_return problem(404, "not-found", done.error().text);
  // The alarm exists, so a refusal means that it was already acknowledged.
  Message answer;
  answer.set("alarm", alarm);
  co_return described(call.operation, 200, answer);
}

}  // namespace cohort::services::gateways

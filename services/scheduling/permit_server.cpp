#include "services/scheduling/permit_server.h"

#include <algorithm>
#include <chrono>
#include <cmath>

#include "platform/tools/group_rpc.h"
#include "services/dispatch/permits.h"
#include "services/dispatch/recovery.h"
#include "services/scheduling/api.h"
#include "services/station_service/protocol.h"
#include "services/station_service/scheduling_address.h"

namespace cohort::services::scheduling {
static_assert(std::string_view(kGroup) == station_service::kSchedulingGroup);
static_assert(kReadEntry == station_service::kSchedulingReadEntry);

namespace {

/// After a restart, lots wait this long for all tools, and then only for those of their next step.
constexpr Duration kWaitForAllTools = seconds(10);
/// A permit's lifetime, plus the timeouts for the link to the station and for its reply.
constexpr std::chrono::duration<double, std::milli> kMaxStartDelay =
    station_service::kPermitLifetime + seconds(10);

}  // namespace

task::Task<void> PermitServer::serve(client::Delivery request) {
  if (request.call == 0) co_return;
  std::optional<client::Message> answer;
  if (context_->is_active()) answer = co_await decide(request.message);
  if (answer && (answer->flag("granted") || answer->flag("closed") || answer->has("orders"))) {
    const bool is_durable = co_await context_->make_durable();
    if (!is_durable) answer.reset();
  }
  // A reply can only fail if the session is over, which also ends the caller's wait.
  static_cast<void>(answer ? tools::reply(context_->process, request, *answer)
                           : tools::null_reply(context_->process, request));
}

task::Task<std::optional<client::Message>> PermitServer::decide(client::Message request) {
  const std::string kind = request.text("request");
  if (kind == "check") co_return check_orders(request);
  if (kind != "permit" && kind != "return") co_return std::nullopt;
  client::Message answer;
  const dispatch::Order* order = find_order(request);
  if (order == nullptr) co_return answer.set("closed", true);
  dispatch::Command command = dispatch::ReturnPermit{order->id};
  if (kind == "permit") {
    const std::string reason = reason_to_wait(*order);
    if (!reason.empty()) co_return answer.set("reason", reason);
    command = dispatch::PermitStart{
        order->id, request.integer("memory_since_ns"),
        std::llround(kMaxStartDelay.count() * context_->state.clock().factor())};
  }
  const bool is_applied = co_await context_->submit(std::move(command));
  if (!is_applied || !context_->is_active()) co_return std::nullopt;
  order = find_order(request);
  if (order == nullptr) co_return answer.set("closed", true);
  const bool is_permitted = order->start.state == dispatch::StartState::kPermitted;
  co_return answer.set("granted", is_permitted && order->move.withdrawal.empty());
}

client::Message PermitServer::check_orders(const client::Message& request) const {
  const dispatch::Book& book = context_->book();
  client::Message::List changed;
  for (const client::Message& row : request.list("orders")) {
    if (find_order(row) == nullptr) {
      changed.emplace_back().set("key", row.text("key")).set("closed", true);
    } else if (!row.text("stocker").empty()) {
      const dispatch::BookStation* const stocker = book.station(row.text("stocker"));
      if (stocker != nullptr && !dispatch::is_given_up(book, *stocker)) continue;
      changed.emplace_back().set("key", row.text("key")).set("bypass_stocker", true);
    }
  }
  client::Message answer;
  if (!changed.empty()) answer.set("orders", std::move(changed));
  return answer;
}

const dispatch::Order* PermitServer::find_order(const client::Message& message) const {
  const auto& orders = context_->book().orders;
  const auto found = orders.find(static_cast<std::uint64_t>(message.integer("order")));
  if (found == orders.end()) return nullptr;
  return context_->state.key_of(found->first) == message.text("key") ? &found->second : nullptr;
}

std::string PermitServer::reason_to_wait(const dispatch::Order& order) {
  first_request_ = std::min(first_request_, context_->now());
  if (context_->needs_recovery()) return "the plant is recovering from a restart";
  const bool any_family = context_->now() - first_request_ < kWaitForAllTools;
  const std::string tool = dispatch::find_awaited_tool(context_->book(), order, any_family);
  return tool.empty() ? "" : "waiting for the job records of " + tool + " after a restart";
}

}  // namespace cohort::services::scheduling

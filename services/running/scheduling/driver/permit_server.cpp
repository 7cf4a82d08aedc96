#include "services/running/scheduling/driver/permit_server.h"

#include <algorithm>
#include <chrono>
#include <cmath>

#include "platform/tools/group_rpc.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/state/stockers.h"

namespace cohort::services::scheduling {
static_assert(std::string_view(kGroup) == station_service::kSchedulingGroup);
static_assert(kReadEntry == station_service::kSchedulingReadEntry);

using station_service::PermitReply;
using station_service::PermitRequest;

namespace {

/// How long lots wait for all tools to be reconciled after a restart. After this time, a lot waits
/// only for the tools that can run its next step.
constexpr Duration kWaitForAllTools = seconds(10);
/// The permit lifetime plus the station's connection and reply timeouts.
constexpr std::chrono::duration<double, std::milli> kMaxStartDelay =
    station_service::kPermitLifetime + seconds(10);

/// Returns true if the order was created after the book was last loaded from disk. An older order
/// may have had a permit that is missing from a restored backup.
bool is_from_current_life(const DriverContext& context, const dispatch::Order& order) {
  const auto key_prefix = [&context](std::uint64_t number) {
    const std::string key = context.state.key_of(number);
    return key.substr(0, key.rfind('-'));
  };
  return !context.needs_recovery() &&
         key_prefix(order.id) == key_prefix(context.book().counters.orders_created + 1);
}

}  // namespace

task::Task<void> PermitServer::serve(client::Delivery request) {
  if (request.call == 0) co_return;
  std::optional<PermitReply> answer;
  auto parsed = station_service::parse_message<PermitRequest>(request.message);
  if (context_->is_active()) answer = co_await decide(std::move(parsed));
  if (answer && (answer->granted.value_or(false) || answer->closed || !answer->orders.empty())) {
    const bool is_durable = co_await context_->make_durable();
    if (!is_durable) answer.reset();
  }
  // Ignore the result: sending the reply fails only if the session has ended, and in that case the
  // caller is unblocked anyway.
  static_cast<void>(answer ? tools::reply(context_->process, request, wire::to_message(*answer))
                           : tools::null_reply(context_->process, request));
}

task::Task<std::optional<PermitReply>> PermitServer::decide(PermitRequest request) {
  const std::string& kind = request.request;
  if (kind == "check") co_return check_orders(request);
  if (kind != "permit" && kind != "return" && kind != "status") co_return std::nullopt;
  PermitReply answer;
  const dispatch::Order* order = find_order(request.order, request.key);
  answer.closed = order == nullptr;
  if (answer.closed) co_return answer;
  dispatch::Command command = dispatch::ReturnPermit{order->id};
  // The tick orders the read after all earlier updates, and proves that this member still drives.
  if (kind == "status") command = dispatch::Tick{};
  if (kind == "permit") {
    answer.reason = reason_to_wait(*order);
    if (!answer.reason.empty()) co_return answer;
    command = dispatch::PermitStart{
        order->id, request.memory_since_ns,
        std::llround(kMaxStartDelay.count() * context_->state.clock().factor())};
  }
  const bool is_applied = co_await context_->submit(std::move(command));
  if (!is_applied || !context_->is_active()) co_return std::nullopt;
  order = find_order(request.order, request.key);
  answer.closed = order == nullptr;
  if (answer.closed) co_return answer;
  if (kind == "status") {
    if (!dispatch::may_have_begun(*order) && is_from_current_life(*context_, *order))
      answer.granted = false;
    co_return answer;
  }
  const bool is_permitted = order->start.state == dispatch::StartState::kPermitted;
  answer.granted = is_permitted && order->move.withdrawal.empty();
  co_return answer;
}

PermitReply PermitServer::check_orders(const PermitRequest& request) const {
  const dispatch::Book& book = context_->book();
  PermitReply answer;
  for (const PermitRequest::Row& row : request.orders) {
    const dispatch::Order* const order = find_order(row.order, row.key);
    if (order == nullptr) {
      answer.orders.push_back({.key = row.key, .closed = true});
    } else if (order->abort_requests > 0) {
      answer.orders.push_back({.key = row.key, .abort_requests = order->abort_requests});
    } else if (!row.stocker.empty()) {
      const dispatch::BookStation* const stocker = book.station(row.stocker);
      if (stocker != nullptr && !dispatch::is_out_of_use(book, *stocker)) continue;
      answer.orders.push_back({.key = row.key, .bypass_stocker = true});
    }
  }
  return answer;
}

const dispatch::Order* PermitServer::find_order(std::uint64_t number,
                                                const std::string& key) const {
  const auto& orders = context_->book().orders;
  const auto found = orders.find(number);
  // For its station, a job that awaits a track-out is over.
  if (found == orders.end() || found->second.track_in.awaits_track_out) return nullptr;
  return context_->state.key_of(found->first) == key ? &found->second : nullptr;
}

std::string PermitServer::reason_to_wait(const dispatch::Order& order) {
  first_request_ = std::min(first_request_, context_->now());
  if (context_->needs_recovery()) return "the plant is recovering from a restart";
  const bool any_family = context_->now() - first_request_ < kWaitForAllTools;
  const std::string tool = dispatch::find_awaited_tool(context_->book(), order, any_family);
  return tool.empty() ? "" : "waiting for the job records of " + tool + " after a restart";
}

}  // namespace cohort::services::scheduling

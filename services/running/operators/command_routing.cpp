#include "services/running/operators/command_routing.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "platform/tools/group_rpc.h"
#include "platform/tools/replicated_data.h"
#include "sensors/api.h"
#include "services/clients/alarms/api.h"
#include "services/clients/charts/api.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/operators/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/sites/api.h"
#include "services/clients/station_service/api.h"

namespace cohort::services::operators {

namespace {

/// Timeout after which a command's outcome is reported as unknown.
constexpr Duration kDeliveryTimeout = seconds(60);

Address blocked(std::string why) {
  Address address;
  address.obstacle = std::move(why);
  return address;
}

/// Describes how user commands are delivered to a service.
struct Receiver {
  enum class Method : std::uint8_t {
    kUpdate,         ///< Ordered update of the service's data.
    kDurableUpdate,  ///< Ordered update, also written to disk.
    kGroup,          ///< Totally ordered call to all members.
    /// Like kGroup, but every member's site has the call before any member acts on it. A
    /// coordinator that takes over therefore cannot make a tool execute a command twice.
    kSafeGroup,
    kMember,  ///< Call to the member at the site named in the command.
  };
  std::string_view service;
  std::uint8_t entry;
  Method method;
};
using Method = Receiver::Method;

constexpr Receiver kReceivers[] = {
    {scheduling::kGroup, scheduling::kUpdateEntry, Method::kUpdate},
    {emulsion::kGroup, station_service::kRecipeEntry, Method::kSafeGroup},
    {processing::kGroup, station_service::kRecipeEntry, Method::kSafeGroup},
    {recorder::kGroup, recorder::kNoteEntry, Method::kGroup},
    {charts::kGroup, charts::kUpdateEntry, Method::kDurableUpdate},
    {alarms::kGroup, alarms::kUpdateEntry, Method::kDurableUpdate},
    {sensors::protocol::kGroup, sensors::protocol::kChange, Method::kDurableUpdate},
    {remote_execution::kGroup, remote_execution::kCommandEntry, Method::kMember},
};

task::Task<Result<client::Message>> call(client::Process& process, Receiver receiver, Address to,
                                         client::Message sealed) {
  client::Destinations destinations;
  tools::CallOptions options;
  options.timeout = kDeliveryTimeout;
  if (receiver.method == Method::kSafeGroup) options.safety = client::Safety::kSafe;
  if (receiver.method != Method::kMember) {
    destinations.groups.push_back(to.group);
    options.order = client::Order::kTotal;
  } else {
    destinations.processes.push_back(to.process);
  }
  Result<std::vector<tools::Reply>> replies = co_await tools::call(
      process, std::move(destinations), receiver.entry, std::move(sealed), options);
  if (!replies) co_return std::unexpected(replies.error());
  co_return std::move(replies->front().message);
}

}  // namespace

client::Message not_yet(std::string_view why) {
  client::Message answer;
  answer.set("ok", false).set("not_yet", true);
  return answer.set("error", fmt::format("nothing was done: {}; try again in a moment", why));
}

task::Task<Address> address_of(client::Process& process, client::Message body) {
  const std::string service = body.text("service");
  if (service == kGroup || service == sites::kService) co_return Address{};
  const Result<client::GroupView> view = co_await process.look_up(service);
  if (!view) {
    Address address = blocked(fmt::format("the service {} is not running", service));
    address.is_absent = true;
    co_return address;
  }
  Address address;
  address.group = view->group;
  if (service != remote_execution::kGroup) co_return address;
  const client::Message change = body.message("change");
  const std::int64_t site = change.integer("site");
  for (const ProcessId member : view->members) {
    if (member.site().value == site) address.process = member;
  }
  if (!address.process.valid())
    co_return blocked(fmt::format("remote execution is not running at site {}", site));
  const std::string seen = body.text("seen");
  if (!seen.starts_with("view ")) co_return address;
  const std::string target = change.text("service");
  const Result<client::GroupView> now = co_await process.look_up(target);
  const std::uint64_t number = now ? now->number : 0;
  if (seen != fmt::format("view {}", number)) {
    address.obstacle =
        fmt::format("{} has changed since you looked: was {}, now view {} with {} members", target,
                    seen, number, now ? now->members.size() : 0);
  }
  co_return address;
}

task::Task<Result<client::Message>> hand_over(client::Process& process, std::string service,
                                              Address to, client::Message sealed) {
  const Receiver* const receiver = std::ranges::find(kReceivers, service, &Receiver::service);
  if (receiver == std::end(kReceivers)) {
    co_return make_error(Errc::kRefused, "the service " + service + " does not accept commands");
  }
  if (receiver->method != Method::kUpdate && receiver->method != Method::kDurableUpdate) {
    co_return co_await call(process, *receiver, std::move(to), std::move(sealed));
  }
  tools::UpdateOptions options;
  options.timeout = kDeliveryTimeout;
  const auto mode = receiver->method == Method::kUpdate ? tools::UpdateMode::kOrdered
                                                        : tools::UpdateMode::kDurable;
  Result<client::Message> answer = co_await tools::update_data(process, to.group, receiver->entry,
                                                               std::move(sealed), mode, options);
  // The update was refused before it was sent, because newly started members have no log yet.
  if (!answer && answer.error().code == Errc::kRefused) co_return not_yet(answer.error().text);
  co_return answer;
}

}  // namespace cohort::services::operators

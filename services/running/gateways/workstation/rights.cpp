#include "services/running/gateways/workstation/rights.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "platform/client/payload.h"
#include "platform/client/tooling.h"
#include "platform/tools/news.h"
#include "platform/tools/news_protocol.h"
#include "sensors/api.h"
#include "services/clients/alarms/api.h"
#include "services/clients/authorization/workstation.h"
#include "services/clients/charts/api.h"
#include "services/clients/clock/api.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/gateways/forwarding/api.h"
#include "services/clients/operators/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/recipes/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/running/gateways/workstation/limits.h"

namespace cohort::services::workstation {

namespace {

namespace news_protocol = tools::news_protocol;

enum class Access {
  kQuery,        ///< Read-only call. No other kind may address a single member.
  kRecipeQuery,  ///< Read-only use of an entry that also accepts commands.
  kCommand,      ///< Login or user command, which the operators service checks.
  kUpload,       ///< Data that the service accepts only after an authorized command.
  kSubscribe,
  kUnsubscribe,
  kAcknowledge,
};

struct Rule {
  std::string_view group;
  Access access;
  std::uint8_t first_entry;
  std::uint8_t last_entry = first_entry;
};

/// Last of the entries that the sensor store reserves for queries.
constexpr std::uint8_t kLastSensorQuery = 99;

constexpr auto kAllowList = std::to_array<Rule>({
    {operators::kGroup, Access::kCommand, operators::kRequestEntry},
    {operators::kGroup, Access::kQuery, operators::kReadEntry},
    {scheduling::kGroup, Access::kQuery, scheduling::kReadEntry},
    {recipes::kStorageGroup, Access::kUpload, recipes::kBodyEntry},
    {alarms::kGroup, Access::kQuery, alarms::kReadEntry},
    {charts::kGroup, Access::kQuery, charts::kReadEntry},
    {recorder::kGroup, Access::kQuery, recorder::kReadEntry},
    {clock::kGroup, Access::kQuery, clock::kStateEntry},
    {remote_execution::kGroup, Access::kQuery, remote_execution::kListEntry},
    {gateways::kForwardingGroup, Access::kQuery, gateways::kForwardingReadEntry},
    {emulsion::kGroup, Access::kQuery, station_service::kReadEntry},
    {emulsion::kGroup, Access::kRecipeQuery, station_service::kRecipeEntry},
    {processing::kGroup, Access::kQuery, station_service::kReadEntry},
    {processing::kGroup, Access::kRecipeQuery, station_service::kRecipeEntry},
    {transport::kGroup, Access::kQuery, station_service::kReadEntry},
    {sensors::protocol::kGroup, Access::kQuery, client::kFirstApplicationEntry, kLastSensorQuery},
    {sensors::protocol::kGroup, Access::kQuery, sensors::protocol::kDigest},
    {sensors::protocol::kGroup, Access::kQuery, sensors::protocol::kLimits},
    {sensors::protocol::kGroup, Access::kUpload, sensors::protocol::kImport},
    {tools::kNewsGroup, Access::kQuery, news_protocol::kReadEntry},
    {tools::kNewsGroup, Access::kQuery, client::kDescribeEntry},
    {tools::kNewsGroup, Access::kSubscribe, news_protocol::kSubscribeEntry},
    {tools::kNewsGroup, Access::kUnsubscribe, news_protocol::kUnsubscribeEntry},
    {tools::kNewsGroup, Access::kAcknowledge, news_protocol::kAcknowledgeEntry},
});

auto forbidden(std::string_view group, std::uint8_t entry) {
  return make_error(Errc::kRefused,
                    fmt::format("this request ({}, entry {}) is not allowed from a workstation; "
                                "run it on a host, or for a user command, check that the operators "
                                "service is running",
                                group, entry));
}

Result<const Rule*> find_rule(const std::map<std::string, wire::GroupView>& views,
                              const wire::Multicast& multicast) {
  const wire::Destinations& to = multicast.destinations;
  if (to.groups.size() + to.processes.size() != 1) {
    return make_error(Errc::kRefused, "a workstation's message must have exactly one destination");
  }
  const auto found = std::ranges::find_if(views, [&to](const auto& each) {
    const wire::GroupView& view = each.second;
    return to.groups.empty() ? std::ranges::count(view.members, to.processes.front()) > 0
                             : view.group == to.groups.front();
  });
  if (found == views.end()) {
    return make_error(Errc::kUnknownGroup, "the service has stopped or restarted; try again");
  }
  for (const Rule& rule : kAllowList) {
    const bool matches = multicast.entry >= rule.first_entry && multicast.entry <= rule.last_entry;
    if (matches && rule.group == found->first) return &rule;
  }
  return forbidden(found->first, multicast.entry);
}

bool has_only_fields(const wire::Message& message, std::initializer_list<std::string_view> names) {
  return std::ranges::all_of(message.fields(), [names](const auto& field) {
    return std::ranges::count(names, field.first) > 0;
  });
}

/// Rejects other uses of a permitted entry. For example, a durable message would be written to the
/// group's log, and a subscription sent to one member would make the members' states diverge.
bool is_intended_use(Access access, const wire::Multicast& multicast,
                     const client::Payload& payload) {
  const bool is_call = access != Access::kUnsubscribe && access != Access::kAcknowledge;
  const auto kind = is_call ? client::PayloadKind::kRequest : client::PayloadKind::kPlain;
  if (payload.header.kind != kind || (is_call && payload.header.number == 0)) return false;
  const auto safety = access == Access::kCommand ? wire::Safety::kSafe : wire::Safety::kAgreed;
  if (multicast.safety != safety || multicast.order == wire::Order::kGlobal) return false;
  if (multicast.reply) return false;
  if (multicast.destinations.groups.empty()) return access == Access::kQuery;
  switch (access) {
    case Access::kRecipeQuery:
      return has_only_fields(payload.message, {"station", "recipe", "brief"});
    case Access::kCommand:
      return has_only_fields(payload.message, {"body", "seal", "session", "user"});
    case Access::kUpload:
    case Access::kSubscribe:
    case Access::kUnsubscribe:
      return multicast.order == wire::Order::kTotal;
    case Access::kQuery:
    case Access::kAcknowledge:
      return true;
  }
  return false;
}

}  // namespace

bool Rights::is_known(GroupId group) const {
  return std::ranges::any_of(views_,
                             [group](const auto& each) { return each.second.group == group; });
}

Result<Rights::Grant> Rights::authorize(wire::Multicast& multicast) {
  const Result<const Rule*> rule = find_rule(views_, multicast);
  if (!rule) return std::unexpected(rule.error());
  const Access access = (*rule)->access;
  Result<client::Payload> payload = client::decode_payload(multicast.payload);
  if (!payload) return std::unexpected(payload.error());
  if (!is_intended_use(access, multicast, *payload)) {
    return forbidden((*rule)->group, multicast.entry);
  }
  const std::int64_t subscription = payload->message.integer("subscription");
  if (access == Access::kCommand) {
    payload->message.set(operators::kWorkstationField, workstation_);
    multicast.payload = client::encode_payload(payload->header, payload->message);
  } else if (access == Access::kUnsubscribe) {
    subscriptions_.erase(subscription);
  } else if (access == Access::kSubscribe) {
    if (subscriptions_.size() == kMaxSubscriptions && !subscriptions_.contains(subscription)) {
      return make_error(Errc::kRefused,
                        fmt::format("a workstation session is limited to {} news subscriptions",
                                    kMaxSubscriptions));
    }
    subscriptions_.insert(subscription);
  }
  return Grant{payload->header.number, access == Access::kCommand || access == Access::kSubscribe};
}

}  // namespace cohort::services::workstation

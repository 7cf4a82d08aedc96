#include "stations/integration/adapters/subscription_check.h"

#include <algorithm>

#include "stations/host/refusal.h"
#include "stations/host/subscription.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {
namespace {

using secs::Item;
using secs::Message;

/// Returns the RPTID in S2F33 or S2F35: L2 DATAID, L1 of L2 ID, L of IDs.
Item report_in(const Message& request) {
  const Item& row = *request.item->at(1)->at(0);
  return request.function == 33 ? *row.at(0) : *row.at(1)->at(0);
}

bool is_already_defined(const Result<Message>& reply) {
  constexpr std::uint64_t kAlreadyDefined = 3;  // DRACK and LRACK
  const auto refusal = reply && reply->function != 38 ? parse_refusal(*reply) : std::nullopt;
  return refusal && refusal->code == kAlreadyDefined;
}

void delete_own_report(ToolSession& session, const IdFormats& formats, const Item& id,
                       CheckResult& result) {
  const Item rows = Item::list({Item::list({id, Item()})});
  const auto reply =
      session.ask({2, 33, true, Item::list({ToolId(0).to_item(formats.data), rows})});
  if (reply && !parse_refusal(*reply)) return;
  result.unchecked.push_back({"deletion of report " + join_values(flatten(id)),
                              "the tool did not confirm it, so the report may remain defined"});
}

}  // namespace

void check_subscription(ToolSession& session, const ToolProfile& profile, const ToolLists& lists,
                        CheckResult& result) {
  if (!profile.link.persistent) return;
  result.unchecked.push_back(
      {"alarm, trace and spool setup", "left unchanged; cohort tool trial sets them up"});
  Subscription subscription(profile, ExistingReports::kKeep);
  std::vector<Item> own_reports;
  // Only the requests for reports and events have a profile key, and they come first.
  for (std::string key = subscription.next_key(); !key.empty(); key = subscription.next_key()) {
    const Message request = *subscription.next();
    const bool is_skipped =
        request.function == 35 && std::ranges::count(own_reports, report_in(request)) == 0;
    const Result<Message> skipped = make_error(Errc::kRefused, "skipped");
    const Result<Message> reply = is_skipped ? skipped : session.ask(request);
    if (!reply && reply.error().code != Errc::kRefused) {
      result.unchecked.push_back(
          {"subscription from " + key + " onward", reply.error().text, cause_of(reply.error())});
      break;
    }
    // The subscription would resolve a conflict by deleting what another host may be using.
    const bool exists = is_already_defined(reply);
    subscription.on_reply(exists ? skipped : reply);
    const std::vector<std::string> errors = subscription.take_remarks();
    if (exists)
      result.unchecked.push_back(
          {"report of " + key, "the tool already has one, which may be in use"});
    if (errors.empty() && request.function == 33) own_reports.push_back(report_in(request));
    const auto has_key = [&key](const Difference& each) { return each.key.starts_with(key); };
    if (errors.empty() || exists || is_skipped || std::ranges::any_of(result.differences, has_key))
      continue;
    const Error error =
        reply ? Error{Errc::kRefused, {}, tool_cause::kRequestRejected} : reply.error();
    result.differences.push_back(
        {key, errors.front(),
         suggest_id_formats(profile, lists, error, "check the IDs in the tool's manual"),
         cause_of(error)});
  }
  for (const Item& id : own_reports) delete_own_report(session, profile.ids, id, result);
}

}  // namespace cohort::stations

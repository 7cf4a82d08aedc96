#include "platform/core/numbering.h"

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/core/agreed_cursor.h"
#include "platform/core/epochs.h"
#include "platform/core/state_digest.h"
#include "platform/core/total_order.h"

namespace cohort::core {

void Numbering::install(std::uint64_t view, const std::vector<SiteLife>& members,
                        std::size_t rank) {
  view_ = view;
  members_ = members;
  fragments_.install(view, members, rank);
}

wire::SiteSet Numbering::sites_of(const wire::Destinations& destinations) const {
  wire::SiteSet sites = 0;
  const auto add = [this, &sites](ProcessId process) {
    const auto member = std::find(members_.begin(), members_.end(), process.life());
    if (member != members_.end()) {
      sites |= wire::site_bit(static_cast<std::size_t>(member - members_.begin()));
    }
  };
  for (GroupId id : destinations.groups) {
    if (const Group* group = basis_.tables.sending().find(id)) {
      for (ProcessId member : group->members) add(member);
    }
  }
  for (ProcessId process : destinations.processes) add(process);
  return sites;
}

std::vector<ProcessId> Numbering::recipients_of(const wire::Destinations& destinations) const {
  std::vector<ProcessId> recipients;
  const auto add = [&recipients](ProcessId process) {
    if (std::find(recipients.begin(), recipients.end(), process) == recipients.end()) {
      recipients.push_back(process);
    }
  };
  for (GroupId id : destinations.groups) {
    if (const Group* group = basis_.tables.sending().find(id)) {
      for (ProcessId member : group->members) add(member);
    }
  }
  for (ProcessId process : destinations.processes) {
    if (std::find(members_.begin(), members_.end(), process.life()) != members_.end()) {
      add(process);
    }
  }
  return recipients;
}

bool Numbering::may_send(const wire::Multicast& request, std::size_t payload_bytes) const {
  const std::size_t destinations =
      request.destinations.groups.size() + request.destinations.processes.size();
  const std::size_t cost = payload_bytes + limits::kMessageCostBytes + 8 * destinations;
  const std::size_t unstable = multicast_.unstable_bytes();
  if (unstable > 0 && unstable + cost > flow_.limits().unstable &&
      !COHORT_MUTANT("forget_window")) {
    COHORT_PROBE("flow.window_closed");
    return false;
  }
  if (flow_.congested(~wire::SiteSet{0}) && flow_.congested(sites_of(request.destinations))) {
    COHORT_PROBE("flow.site_congested");
    return false;
  }
  if (!flow_.any_slow() || request.reply || COHORT_MUTANT("forget_slow_member")) return true;
  for (ProcessId process : recipients_of(request.destinations)) {
    if (!flow_.slow(process)) continue;
    COHORT_PROBE("flow.waits_for_slow_member");
    return false;
  }
  return true;
}

NumberedMulticast Numbering::number(ProcessId sender, wire::Multicast& request,
                                    FragmentSender::Tail tail) {
  wire::MessageHead head;
  head.order = request.order;
  head.safety = request.safety;
  head.sender = sender;
  head.destination_sites = sites_of(request.destinations);
  head.entry = request.entry;
  NumberedMulticast numbered;
  if (!request.quiet) numbered.recipients = recipients_of(request.destinations);
  head.destinations = request.destinations;
  const std::size_t own = multicast_.rank();
  // If this site is a destination of a durable message, it can log the message before delivery.
  const bool look_ahead =
      request.safety == wire::Safety::kDurable && wire::contains(head.destination_sites, own);
  numbered.id = {self_, view_,
                 multicast_.number(head, request.payload, basis_.epochs.sending(),
                                   basis_.order.passed(), tail)};
  if (look_ahead) agreed_.want(own, numbered.id.number);
  return numbered;
}

NumberedMulticast Numbering::send(ProcessId sender, wire::Multicast& request) {
  return number(sender, request, {});
}

void Numbering::pump_fragments() {
  fragments_.pump([this](const wire::Destinations& to) { return sites_of(to); });
}

bool Numbering::ready(const LargeSend& large) const {
  return fragments_.ready(large, sites_of(large.request.destinations));
}

/// Destinations are resolved in the epoch in which the message receives its sequence number.
/// ready() has confirmed that every destination has all the fragments.
NumberedMulticast Numbering::send(LargeSend& large) {
  const wire::SiteSet sites = sites_of(large.request.destinations);
  const FragmentSender::Tail tail = fragments_.take(large, sites);
  COHORT_PROBE("fragments.numbered");
  return number(large.sender, large.request, tail);
}

void Numbering::add_to(StateDigest& digest) const {
  digest.add(fragments_);
}

}  // namespace cohort::core

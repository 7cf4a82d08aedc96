/// The operators' changes of the plant: its hosts, their addresses, and the timers. A change is
/// decided with a site view, whose value carries the new record. So all members see it at one
/// place, it is durable at a quorum, and it survives a total failure.
///
/// The site that took a request keeps it and repeats it to the coordinator until a view has its
/// outcome. The coordinator drops repeats. Single-threaded. Source: platform/core/hosts.md.
#pragma once

#include <optional>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/wire/peer_protocol.h"
#include "platform/wire/plant_record.h"

namespace cohort::core {

class StateDigest;

/// The record after the change. Pure. Errors: kInvalidArgument, kAlreadyExists, kRefused, kLimit;
/// the text says what is allowed.
Result<wire::PlantRecord> changed(const wire::PlantRecord& record, const wire::PlantChange& change);

class PlantChanges {
 public:
  /// Takes an operator's request. Errors: those of changed(), at once; kLimit.
  Result<wire::PlantRequestId> submit(SiteLife self, const wire::PlantRecord& now,
                                      wire::PlantChange change);
  /// The requests to send to the coordinator now. Empty: there are none, or they were sent a short
  /// time ago.
  std::vector<wire::PlantRequest> due(std::uint64_t view, MonotonicTime now);

  // ---- the coordinator
  void collect(const wire::PlantRequest& request);
  bool wanted() const { return !collected_.empty(); }
  struct Next {
    wire::PlantRecord record;
    std::vector<wire::PlantOutcome> outcomes;
  };
  /// The record after all that is collected, in the order of arrival.
  Next next(const wire::PlantRecord& now) const;

  /// A view is installed. Forgets requests that it decided, and those collected in the view before,
  /// which are sent again. Returns the outcomes of this site's own requests.
  std::vector<wire::PlantOutcome> on_install(const std::vector<wire::PlantOutcome>& outcomes);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  std::vector<wire::PlantRequest> owed_;       ///< taken here, not decided yet
  std::vector<wire::PlantRequest> collected_;  ///< for the next ballot
  std::uint64_t next_number_ = 1;
  MonotonicTime told_{};
};

}  // namespace cohort::core

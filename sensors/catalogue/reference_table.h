/// The saved reference sets, which are part of the sensor service's logged state. Deterministic.
#pragma once

#include "platform/wire/message.h"
#include "sensors/runs/reference_set.h"

namespace cohort::sensors {

class ReferenceTable {
 public:
  /// Returns true if `change` saves or removes a reference set.
  static bool handles(const wire::Message& change);

  /// Applies a change and returns {ok, changes} or {ok, error}. Requires: handles(change).
  wire::Message apply(const wire::Message& change);
  /// Returns the sets of a station, or all sets if `station` is empty.
  ReferencesAnswer list(const std::string& station) const;
  bool empty() const { return sets_.empty(); }

  static void pack(auto& io, auto& x) { io.list(kMaxReferenceSets, x.sets_); }

 private:
  Result<wire::Message::List> execute(const wire::Message& change);

  std::vector<ReferenceSet> sets_;  ///< Sorted by station and recipe.
};

}  // namespace cohort::sensors

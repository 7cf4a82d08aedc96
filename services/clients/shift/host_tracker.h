/// Follows site views and drain commands through record entries, to list host outages.
#pragma once

#include "services/clients/recorder/api.h"
#include "services/clients/shift/report.h"

namespace cohort::services::shift {

class HostTracker {
 public:
  /// `names` has the configured hosts by site number.
  HostTracker(const recorder::Moment& start, std::map<std::int64_t, std::string> names);

  void apply(const recorder::Entry& entry);
  /// Returns the outages that had not ended by `from`, with ongoing outages first.
  std::vector<HostOutage> outages(WallTime from) const;

 private:
  /// Indexes into outages_, by site number.
  using Ongoing = std::map<std::int64_t, std::size_t>;

  void apply_view(const recorder::Entry& entry);
  void add_absent_hosts();
  void begin(Ongoing& ongoing, std::int64_t site, HostOutage outage);
  void end(Ongoing& ongoing, std::int64_t site, WallTime at);

  std::map<std::int64_t, std::string> names_;
  std::map<std::int64_t, std::int64_t> incarnations_;  ///< The current view, by site number.
  std::vector<HostOutage> outages_;
  Ongoing absent_;
  Ongoing drained_;
};

}  // namespace cohort::services::shift

/// Checks guarantees D2 and D4, for which all reports to all processes must be known. When a group
/// restarts after the failure of all members, it must have every update that was or will be
/// reported durable, and no update that members refused. Events must be fed in the order of real
/// time.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "platform/base/ids.h"
#include "platform/sim/checkers/checker.h"

namespace cohort::sim {

class RestartWatch {
 public:
  /// An updater was informed that its update in that group is durable.
  void on_durable(GroupId group, std::uint64_t update);
  /// The group has started, and its first member has these updates. `forced`: by an operator's
  /// decision, without the missing logs.
  void on_restart(GroupId group, std::set<std::uint64_t> updates, bool forced);
  /// An update that all members refuse has changed a state.
  void on_refused_applied(GroupId group, std::uint64_t update);
  /// An update became durable in a view of these sites, the oldest first, while the plant had a
  /// release whose views carry no markers.
  void on_durable_in_old_release(std::vector<SiteId> view) { old_views_.insert(std::move(view)); }
  /// True if a quorum of such a view is absent. Guarantee D2 does not cover a restart then, because
  /// only the absent sites may hold the newest marker (platform/core/durable.md).
  bool marker_may_be_unknown(const std::vector<SiteLife>& present) const;
  const std::vector<checkers::Violation>& violations() const { return violations_; }

 private:
  void judge(GroupId group, std::uint64_t update);

  std::map<std::uint64_t, GroupId> durable_;  ///< each update with its group
  std::set<std::vector<SiteId>> old_views_;
  GroupId newest_;
  std::set<std::uint64_t> begins_with_;
  bool forced_ = false;
  std::vector<checkers::Violation> violations_;
};

}  // namespace cohort::sim

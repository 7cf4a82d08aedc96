/// Tracks which long operations are in progress at each site, so that a run can report what a fault
/// interrupted.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/wire/history.h"

namespace cohort::sim {

class Phases {
 public:
  /// A note of a tool: the start or end of a transfer or a takeover.
  void on_note(ProcessId process, const wire::HistoryRecord& note);
  /// The process ends. Counts the probes "crash.mid-transfer" (it was receiving a state, or had
  /// encoded one that is being received) and "crash.mid-takeover" (it was acting for a failed
  /// coordinator).
  void on_process_end(ProcessId process);
  /// A new life starts. Its site is joining until it installs its first view.
  void on_site_start(SiteId site);
  /// A step of a site's daemon, with the probes that it reached.
  void on_site_step(SiteId site, const std::vector<std::string>& probes, bool installed);
  /// The site's daemon dies. Counts "crash.mid-view-change" if that applies.
  void on_site_end(SiteId site);

  /// Returns whether the site's daemon is running and has installed a view since it started.
  bool is_in_view(SiteId site) const;
  /// Returns the site's current phases, as listed by names(). Returns none if the site is down.
  std::vector<std::string_view> phases_of(SiteId site) const;

  /// Counts the probe "fault.KIND.PHASE" for every phase that the site is in.
  void on_fault(std::string_view kind, SiteId site) const;
  /// The phases in the order of the table of faults by phase.
  static std::vector<std::string> names();

 private:
  struct Where {
    std::string stage = "joining";  ///< one of names(), except the phases of processes
    bool blocked = false;           ///< the site is not serving
    bool in_view = false;
  };

  std::map<SiteId, Where> sites_;
  /// Joiner -> number of the view in which it joined.
  std::map<ProcessId, std::uint64_t> receiving_;
  /// Member -> number of the view for which it encoded its state.
  std::map<ProcessId, std::uint64_t> encoded_;
  std::map<ProcessId, std::set<wire::MessageId>> takeovers_;
};

}  // namespace cohort::sim

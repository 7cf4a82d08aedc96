/// The objects that all parts of a run share: time, network, sites, records, counters, and the
/// digest of all events.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/sim/action.h"
#include "platform/sim/digest.h"
#include "platform/sim/durable_watch.h"
#include "platform/sim/event_queue.h"
#include "platform/sim/history_tap.h"
#include "platform/sim/hold_watch.h"
#include "platform/sim/lease_watch.h"
#include "platform/sim/network.h"
#include "platform/sim/options.h"
#include "platform/sim/phases.h"
#include "platform/sim/place_watch.h"
#include "platform/sim/restart_watch.h"
#include "platform/sim/sim_devices.h"
#include "platform/sim/site.h"

namespace cohort::sim {

/// Counts the events of a run, for its report.
struct Counts {
  std::uint64_t site_crashes = 0;
  std::uint64_t process_crashes = 0;
  std::uint64_t fail_stops = 0;
  std::uint64_t triggers = 0;
  std::uint64_t partitions = 0;
  std::uint64_t clogs = 0;
  std::uint64_t pauses = 0;
  std::uint64_t disk_faults = 0;
  std::uint64_t clock_faults = 0;
  std::uint64_t client_faults = 0;
};

/// An action on the plant, with its time. All of them together describe a run.
struct JournalEntry {
  Duration at{0};
  Action action;
};

class World {
 public:
  explicit World(Options options);
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  const Options& options() const { return options_; }
  EventQueue& queue() { return queue_; }
  Network& network() { return network_; }
  Digest& digest() { return digest_; }
  Recorder& recorder() { return recorder_; }
  Counts& counts() { return counts_; }
  Phases& phases() { return phases_; }
  LeaseWatch& lease_watch() { return lease_watch_; }
  HoldWatch& hold_watch() { return hold_watch_; }
  SimDevices& devices() { return devices_; }
  PlaceWatch& place_watch() { return place_watch_; }
  RestartWatch& restart_watch() { return restart_watch_; }
  DurableWatch& durable_watch() { return durable_watch_; }
  /// True if an operator has formed a view without a quorum. Data that only other sites had may
  /// then be lost.
  bool view_forced() const { return view_forced_; }
  void on_view_forced() { view_forced_ = true; }
  /// A site reports to its client that this update is durable.
  void on_durable(const wire::MessageId& id);
  /// Called before the site's disk, which holds `logs`, is overwritten with an older copy.
  void on_disk_rollback(SiteId site, const GroupLogs& logs);
  Site& site(SiteId id) { return *sites_.at(id); }
  const Site& site(SiteId id) const { return *sites_.at(id); }
  const std::map<SiteId, std::unique_ptr<Site>>& sites() const { return sites_; }

  /// Plans a crash at a rare path: the first site whose step reaches `probe` for the `nth` time
  /// from now on dies among that step's effects.
  void arm(std::string probe, std::uint64_t nth);
  void disarm() { armed_probe_.clear(); }

  /// Adds an action to the journal; only after a call of keep_journal.
  void journal(const Action& action) { journal_at(queue_.now(), action); }
  void journal_at(Duration at, const Action& action) {
    if (journal_) journal_->push_back({at, action});
    if (journal_ && journal_sink) journal_sink(journal_->back());
  }
  void keep_journal() { journal_.emplace(); }
  bool keeps_journal() const { return journal_.has_value(); }
  std::vector<JournalEntry> take_journal() { return std::exchange(journal_, std::nullopt).value(); }
  /// Runs the next event. False if there is none. Records the digest if that is switched on.
  bool step();
  /// The digest after an event, for finding the first difference between two runs of one seed.
  struct Mark {
    Duration at{0};
    std::uint64_t digest = 0;
  };
  void keep_trail() { trail_.emplace(); }
  std::vector<Mark> take_trail() { return std::exchange(trail_, std::nullopt).value(); }
  /// The names of processes in journals and scripts.
  std::map<ProcessId, std::string>& process_names() { return process_names_; }

  // ---- for the sites
  bool trigger_reached(SiteId site) const;
  /// The same for a client process. The plant can always do without one.
  bool trigger_reached() const;
  void on_trigger_fired(SiteId site);
  void on_site_started(SiteId site);
  void on_site_crash(SiteId site, const std::string& why);
  void on_fail_stop(SiteId site, const std::string& reason);
  void on_trace(const std::string& line);
  /// True if the site has been able to hear all others for a while: no link to it was cut, held or
  /// slow, and no other site was paused, slow or just killed.
  bool hears_all(SiteId site);
  void on_beyond_bounds(SiteId site, const std::string& what);
  /// The first case of a daemon that held more than its limits allow (guarantee F1); empty: none.
  const std::string& beyond_bounds() const { return beyond_bounds_; }
  void on_late(std::string what) {
    if (late_.empty()) late_ = std::move(what);
  }
  /// The first case of a view change that took longer than it may (guarantee L1); empty: none.
  const std::string& late() const { return late_; }
  void on_impostor(std::string what) {
    if (impostor_.empty()) impostor_ = std::move(what);
  }
  /// The first case of a host that took part from another's address (guarantee N9); empty: none.
  const std::string& impostor() const { return impostor_; }
  /// Checks guarantee N1: no two sites know different plant records with the same version.
  void on_plant_record(const core::SetHosts& record);

  /// Set by the workload and by `replay --trace`.
  std::function<void(SiteId)> site_started;
  /// Set by the nemesis: returns whether the plant can do without the site at this time.
  std::function<bool(SiteId)> may_crash;
  /// Set by the nemesis: may react to a rare path in another way than by a crash. False: it leaves
  /// the crash to the caller.
  std::function<bool(SiteId, std::uint64_t decision)> other_act;
  std::function<void(const std::string&)> trace_sink;
  /// Receives each entry of the journal immediately, so that it is not lost if an assertion ends
  /// the run.
  std::function<void(const JournalEntry&)> journal_sink;
  /// Called for each step of each daemon, before its first effect is carried out (for scenario
  /// triggers).
  std::function<void(SiteId, const core::Input&, const core::Effects&)> on_step;

 private:
  /// Passes an input from the network to a site.
  void bring(SiteId to, core::Input input);

  Options options_;
  EventQueue queue_;
  Digest digest_;
  Recorder recorder_;
  Counts counts_;
  Phases phases_;
  LeaseWatch lease_watch_;
  HoldWatch hold_watch_;
  SimDevices devices_;
  DurableWatch durable_watch_;
  std::map<SiteLife, GroupLogs> logs_before_rollback_;
  RestartWatch restart_watch_;
  PlaceWatch place_watch_;
  Network network_;
  std::map<SiteId, std::unique_ptr<Site>> sites_;
  std::string beyond_bounds_;
  std::string impostor_;
  std::string late_;
  bool view_forced_ = false;
  std::uint32_t level_ = kFirstLevel;      ///< the highest that a site has come to
  std::map<SiteId, Duration> unheard_at_;  ///< when the site was last unable to hear another one
  std::map<std::uint64_t, std::vector<wire::Host>> plant_records_;  ///< by version
  std::string armed_probe_;
  std::uint64_t armed_at_ = 0;
  std::optional<std::vector<JournalEntry>> journal_;
  std::optional<std::vector<Mark>> trail_;
  std::map<ProcessId, std::string> process_names_;
};

}  // namespace cohort::sim

/// Checks what the plant concludes from SECS/GEM tools. Implements the checkers `values`,
/// `wafer-results` and `job-times`, and `needless-hold` for dialects (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/cluster.h"

namespace cohort::plant_sim {

class EvidenceJudge {
 public:
  EvidenceJudge(Context& context, Floor& floor, Cluster& cluster)
      : context_(context), floor_(floor), cluster_(cluster) {}

  /// Records that a fault affects the plant's hosts until the given time.
  void on_host_fault(Duration until) { host_fault_until_ = std::max(host_fault_until_, until); }
  /// Records the circumstances of the jobs that the plant has closed since the last call.
  void observe(const dispatch::Book& book);
  /// Returns why the plant could have known the outcome of a closed order, or an empty string.
  std::string evidence_for(std::uint64_t order) const;
  /// Checks that every working tool is connected, unless a fault is in effect.
  void check_links(const dispatch::Book& book);
  void check_histories(const std::vector<scheduling::LotDetail>& lots);

 private:
  struct Outcome {
    bool is_closed = false;
    bool was_unresolved = false;       ///< True if the order ended with an unknown outcome.
    const PhysicalJob* job = nullptr;  ///< Null if the tool has not accepted the job.
    bool is_undisturbed = false;
    /// True if every event reached a member that is still running, at least through the spool.
    bool has_all_events = false;
    std::string evidence = {};
    bool is_held = false;  ///< True unless the first lot was free to continue after the job.
  };

  Outcome close(const std::string& key, const JobSetup& setup, const dispatch::Book& book);
  bool has_member_since(const std::string& service, Duration since) const;
  void check_step(const scheduling::LotDetail::Step& step);
  void check_wafers(const scheduling::LotDetail::Step& step, const Outcome& outcome);
  void check_values(const scheduling::LotDetail::Step& step, const Outcome& outcome);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  Duration host_fault_until_ = Duration::min();
  Duration last_old_level_ = Duration::min();  ///< Last time at which the plant was not upgraded.
  std::map<std::string, Outcome> outcomes_;    ///< Keyed by job key.
  std::map<std::string, Duration> unlinked_since_;  ///< Keyed by station name.
};

}  // namespace cohort::plant_sim

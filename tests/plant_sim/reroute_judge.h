/// Follows each `lots change-route` to the waivers that it records. Implements the checker `rework`
/// for lots that leave a rework route, and `confirmed` for unresolved lots
/// (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/plant_sim/cluster.h"
#include "tests/plant_sim/wafer_judge.h"

namespace cohort::plant_sim {

class RerouteJudge {
 public:
  RerouteJudge(Context& context, const Cluster& cluster, WaferJudge& wafers)
      : context_(context), cluster_(cluster), wafers_(wafers) {}

  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const dispatch::Command& command, const dispatch::Book& book);
  void on_refusal(std::uint64_t id, const Error& error);
  void on_data_loss() {
    watches_.clear();
    changes_.clear();
  }
  /// Looks for route changes that have taken effect. Call it after every change of the book.
  void observe(const dispatch::Book& book);

 private:
  /// A lot's state when it was last observed.
  struct Snapshot {
    std::uint16_t step = 0;
    bool is_idle = false;
    bool is_unresolved = false;
    std::size_t notes = 0;  ///< Number of notes, archived ones included.
    std::size_t reroutes = 0;
  };
  /// A lot for which a route change may still take effect.
  struct Watch {
    stations::Route route;  ///< The version that the lot is leaving.
    Snapshot before;
    std::set<std::uint64_t> lifting;     ///< IDs of the commands with --lift-restrictions.
    std::set<std::uint64_t> unresolved;  ///< IDs of those that have only seen the lot unresolved.
  };

  /// A route change whose notes are not checked yet. They may be on their way to the archive.
  struct Change {
    Watch watch;
    dispatch::Lot lot;  ///< The lot just after the change.
    std::vector<std::string> wafers;
    bool leaves_rework = false;
    Duration at{0};
  };

  static Snapshot snapshot_of(const dispatch::Lot& lot);
  /// Returns the waivers that the lot's new notes name, with the step numbers of the old route.
  std::vector<Waiver> read_waivers(const Change& change, std::span<const dispatch::LotNote> notes);
  void record_change(const Watch& watch, const dispatch::Book& book, const dispatch::Lot& lot);
  /// Returns false if the notes of the change cannot be read yet.
  bool check_change(const Change& change, const stations::PlantModel& model);

  Context& context_;
  const Cluster& cluster_;
  WaferJudge& wafers_;
  std::map<std::string, Watch> watches_;  ///< Keyed by lot.
  std::vector<Change> changes_;
};

}  // namespace cohort::plant_sim

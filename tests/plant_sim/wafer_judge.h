/// Tracks each wafer through the jobs that the tools actually ran, using the simulator's reference
/// clock. Implements the checkers `route`, `history`, `queue-time`, `location`, `dedication`,
/// `rework` and `timed-wait` (docs/plant-simulator.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/dispatch/types/command.h"
#include "services/scheduling/api.h"
#include "tests/plant_sim/dedications.h"
#include "tests/plant_sim/floor.h"
#include "tests/plant_sim/route_position.h"

namespace cohort::plant_sim {

/// Tolerance for the plant's clock, which is updated only once per second.
inline constexpr Duration kClockTolerance = seconds(2);

class WaferJudge {
 public:
  explicit WaferJudge(Context& context) : context_(context) {}

  void on_start(const PhysicalJob& job, const dispatch::Book& book);
  void on_end(const PhysicalJob& job);
  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const dispatch::Command& command, const dispatch::Book& book);
  void on_refusal(std::uint64_t id);
  void on_confirmation(std::uint64_t id);
  /// Records new wafers, route edits and automatic holds.
  void observe(const dispatch::Book& book);
  /// Records which wafers the plant has put on hold.
  void observe_holds(const dispatch::Book& book);
  /// Stops tracking wafers that operators started, split, merged or rerouted after `since`, because
  /// the plant may have lost those commands and no tool has a record of them.
  void on_data_loss(Duration since);
  void forget_timers();

  /// Compares the final lot histories reported by the plant with the tools' job records.
  void check_histories(const std::vector<services::scheduling::LotDetail>& lots);
  /// Checks that the plant has reported at least the violations of counted queue-time limits.
  void check_violation_count(std::uint64_t reported);

  /// Returns the lot's actual area, or an empty string if no vehicle has moved the lot.
  std::string area_of(const dispatch::Book& book, const dispatch::Lot& lot);

 private:
  struct QueueTimer {
    stations::QueueLimit limit;
    Duration started_at{0};
    Duration deadline{0};
  };
  struct Wafer {
    std::vector<const PhysicalJob*> steps;  ///< Completed steps.
    const PhysicalJob* running = nullptr;
    RoutePosition position;
    Dedications dedications;
    std::uint16_t first_step = 1;    ///< Highest start step that was requested.
    bool has_route_changed = false;  ///< True after a route change or an edit of the step rules.
    bool has_extra_reworks = false;  ///< True if a command may have raised the rework counts.
    /// True from a data loss until the next step, while the book may lag behind the wafer.
    bool is_recovering = false;
    bool is_late = false;  ///< True if the current step violates a counted limit.
    std::size_t route_length = 0;
    std::string area;
    std::vector<QueueTimer> timers;
    /// An exceeded queue-time limit. If set, the wafer must be put on hold before its next step.
    std::optional<QueueTimer> exceeded;
    Duration held_at{0};     ///< Time of the last automatic hold.
    Duration changed_at{0};  ///< Time of the last start, split, merge or reroute.
    /// True if the wafer may have been scrapped at a plant level that does not record scrapped
    /// wafers.
    bool may_be_scrapped = false;
    bool is_followed = true;

    /// Returns how often the wafer has completed a step.
    std::ptrdiff_t run_count(std::uint16_t step) const;
  };

  Wafer& wafer(const std::string& name);
  void observe_route(Wafer& each, const stations::Route& route);
  void record_lot_command(std::uint64_t id, const dispatch::Command& command,
                          const dispatch::Book& book, const std::string& lot);
  /// Checks that the rules and commands lead the wafer to `step`. Returns the minimum timed wait.
  PlantTime go_to(const std::string& name, std::uint16_t step, const std::string& place);
  void check_rules(const std::string& name, const stations::Job& job, const stations::Route& route,
                   PlantTime wait_ms);
  void complete_step(Wafer& each, const PhysicalJob& job, std::size_t carrier);
  /// Checks that a history has no gaps, and gives a reason for each skipped step.
  void check_skips(const std::string& name,
                   std::span<const services::scheduling::LotDetail::Step> history);
  void start_step(const std::string& name, const PhysicalJob& job, const stations::Route& route);
  void check_held(const std::string& name);
  void check_port(const PhysicalJob& move, const dispatch::Book& book);
  /// Checks a wafer's step history. `step_count` is the number of the lot's own steps that included
  /// the wafer.
  void check_steps(const std::string& name, const services::scheduling::LotDetail& lot,
                   std::int64_t step_count);
  void check_finished(const std::string& name, const std::string& lot);

  Context& context_;
  std::map<std::string, Wafer> wafers_;
  std::map<std::string, std::string> ports_;  ///< Current load port of each lot that is on a port.
  stations::PlantModel observed_model_;
  std::map<std::string, stations::Route> observed_routes_;  ///< Keyed by lot.
  std::map<std::uint64_t, LotStep> start_steps_;  ///< Requested start steps, keyed by command ID.
  /// Job keys and lots of the completed steps that violated a counted limit.
  std::set<std::pair<std::string, std::string>> counted_violations_;
  Duration data_lost_at_{0};  ///< Time of the last restore or forced view.
  /// True if both the plant and a tool may have lost the record of a step.
  bool may_lack_records_ = false;
};

}  // namespace cohort::plant_sim

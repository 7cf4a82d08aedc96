/// Routes a plant's lots through the engine by the book's rules (docs/rules/process.md),
/// with the plant's own draws, and records their progress.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/planning/forecast/engine/tool_states.h"
#include "services/planning/forecast/engine/upstream_lots.h"
#include "services/planning/forecast/engine/vehicle_positions.h"

namespace cohort::services::planning {

class LotScript final : public simulation::PlantScript {
 public:
  /// Records what happens within `length` of the cut, which was taken at `origin_ms`.
  /// Requires: `fab` and `calendars` outlive the script.
  LotScript(const ForecastFab& fab, ToolCalendars& calendars, stations::PlantTime origin_ms,
            Ms length, std::uint64_t max_recorded_jobs);

  /// Adds a lot of the cut. Lots get consecutive IDs. A lot in a job also needs on_track_in().
  simulation::StartingState::Lot add_wip(const dispatch::Lot& source);
  /// Adds a future lot. Batches wait for it before its start only if it `is_planned`.
  simulation::StartingState::Lot add_start(const LotStart& start, bool is_planned);

  /// Returns the fab step that the lot is at, which may be a transfer.
  std::uint32_t fab_step(std::uint32_t lot) const {
    return lots_[lot].fab_step() - (lots_[lot].needs_transfer ? 1 : 0);
  }
  /// Returns true if each of the first `count` lots is finished or blocked.
  bool have_ended(std::size_t count) const;
  /// Returns the lots that were started by `end`, sorted by name. Call once, after the run.
  std::vector<ForecastLot> take_results(Ms end);

  bool is_qualified(std::uint32_t tool, std::uint32_t step) const override;
  Ms wait_limit(std::uint32_t lot) const override;
  bool skips_batch_wait(std::uint32_t lot) const override;
  bool expects_partners(std::uint32_t step) const override { return upstream_.any_before(step); }
  void on_arrival(simulation::Arrival& arrival, Ms now) override;
  Ms on_track_in(std::span<const std::uint32_t> lots, std::uint32_t tool, Ms now) override;
  simulation::NextStep on_track_out(std::uint32_t id, Ms now) override;
  std::optional<Breakdown> next_breakdown(std::uint32_t tool, Ms from) override;

 private:
  static constexpr std::uint16_t kNoHold = 0xffff;
  enum class Phase : std::uint8_t { kInTransit, kQueued, kOnTool, kEnded };

  /// The part of a lot's state that every step uses.
  struct Lot {
    std::uint64_t key = 0;  ///< See stations::LotDraws::key_of().
    Ms since = 0;           ///< Start of the current phase.
    Ms wait_from = 0;       ///< Time from which the wait limit counts.
    Ms ready = 0;           ///< End of the timed wait before the next step.
    Ms queued = 0;
    Ms on_tool = 0;
    std::uint32_t first_step = 0;  ///< The route's first fab step.
    std::uint32_t moves = 0;
    std::uint32_t job = 0;
    std::uint32_t tool = 0;
    std::uint16_t route = 0;
    std::uint16_t last_step = 0;
    std::uint16_t step = 1;
    std::uint16_t pass = 0;
    std::uint16_t area = 0;
    std::uint16_t hold_at = kNoHold;  ///< The lot is blocked once it reaches this step.
    std::uint16_t upstream_of = 0;    ///< Its position in `upstream_`.
    dispatch::Priority priority = dispatch::Priority::kNormal;
    Phase phase = Phase::kInTransit;
    bool needs_transfer = false;  ///< True until a vehicle has brought the lot to `step`.
    bool has_timers = false;
    bool has_manual_dedications = false;

    std::uint32_t fab_step() const { return first_step + step_offset(step); }
  };
  struct LotDetails {
    std::map<std::uint16_t, std::uint16_t> dedications;  ///< Tool within its group, by step.
    std::map<std::uint16_t, std::uint16_t> reworks;
    std::vector<dispatch::QueueTimer> timers;
    ForecastLot result;
    // The following fields are used only with feature::kDerivedRules.
    std::vector<std::uint64_t> sample_keys;  ///< One for each group of wafers.
    /// Steps that run despite sampling. None is ever removed: a lot returns to a step only by
    /// rework, which makes it owe the result again.
    dispatch::StepSet owed;
    std::set<std::uint16_t> manual_dedications;  ///< Steps whose tool a person has chosen.
    /// Time of the last track-out, by step. A rework into a queue-time zone counts from there.
    std::map<std::uint16_t, stations::PlantTime> zone_starts;
  };

  Lot& add_lot(ForecastLot result, std::uint32_t route_version, dispatch::Priority priority);
  simulation::StartingState::Lot starting_state(Lot& lot, std::size_t wafers);
  void add_past(const Lot& lot, const dispatch::Lot& source);
  LotDetails& details_of(const Lot& lot) {
    return details_[static_cast<std::size_t>(&lot - lots_.data())];
  }
  const ForecastFab::Step& step_of(const Lot& lot) const { return fab_.steps[lot.fab_step()]; }
  std::uint16_t index_in_group(std::uint32_t tool) const;
  std::uint16_t index_in_group(const std::string& tool) const;
  std::uint16_t destination_of(const Lot& lot) const { return fab_.steps[lot.fab_step() - 1].area; }
  /// Returns the time by which the lot must start its step, or arrive there if it needs a transfer.
  Ms deadline_of(const Lot& lot);

  void enter(Lot& lot, Phase phase, Ms now) const;
  void set_upstream_of(Lot& lot, int step);
  void dedicate(const Lot& lot, std::uint16_t tool);
  void update_timers(Lot& lot, std::uint16_t completed_step, Ms now);
  /// Sets the timers of the zones that a reworked lot is in.
  void restore_timers(Lot& lot);
  /// Advance the lot to the next step that it runs. Return the timed waits on the way.
  Ms leave_step(Lot& lot);
  Ms step_forward(Lot& lot);
  Ms skip_unsampled_steps(Lot& lot);
  bool is_sampled(const Lot& lot, std::uint32_t rate_ppm);
  /// Starts the next pass of the loop that ends at the step `inspection`.
  void close_loop(Lot& lot, std::uint16_t inspection);
  /// Sends the lot to the queue of its transfer or step, unless it is finished or blocked.
  simulation::NextStep send(Lot& lot, Ms now);

  const ForecastFab& fab_;
  ToolCalendars& calendars_;
  stations::PlantTime origin_ms_;
  Ms length_;
  std::uint64_t max_recorded_jobs_;
  bool derives_rules_;  ///< True with feature::kDerivedRules.
  bool has_vehicles_;
  VehiclePositions vehicles_;
  UpstreamLots upstream_;
  std::vector<Lot> lots_;
  std::vector<LotDetails> details_;
  std::uint32_t job_count_ = 0;
};

}  // namespace cohort::services::planning

/// Prevents lots from entering a queue-time zone until they can pass through it within the limit.
///
/// A zone starts at a step with a queue-time limit (the entrance) and extends through any chained
/// limits. Only the entrance is gated; a lot inside the zone is never stopped.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

class QueueTimeGate {
 public:
  /// Creates a gate with all tools up and all zones empty.
  /// Requires: the fab is valid and outlives the gate.
  explicit QueueTimeGate(const Fab& fab);

  bool is_entrance(std::uint32_t step) const { return at_entrance_[step] != kNone; }

  /// Returns true if a lot may start the entrance step now. Requires: is_entrance(step).
  bool is_open(std::uint32_t step) const;

  void waits(std::uint32_t step) { ++waiting_[step]; }
  void begins(std::uint32_t lot, std::uint32_t step);
  /// Removes a lot that left the fab while queued for the step.
  void withdrawn(std::uint32_t lot, std::uint32_t step);
  /// Removes a lot that was not in a queue when it left the fab.
  void gone(std::uint32_t lot);
  void set_tool_up(std::uint16_t group, bool is_up) { tools_up_[group] += is_up ? 1 : -1; }

  // ---- alternatives to the per-lot calls above, for a live plant that tracks its own lots
  bool is_inside(std::uint32_t step) const { return inside_[step] != kNone; }
  /// Counts a lot whose next step is `next_step`. `waits` is true if it is already queued.
  void add(std::uint32_t next_step, bool waits) { count(next_step, waits, 1); }
  void remove(std::uint32_t next_step, bool waits) { count(next_step, waits, -1); }

  /// Returns the entrance tool group of each queue-time zone that uses `group`. A state change in
  /// `group` may allow lots to enter those zones.
  std::span<const std::uint16_t> entrances_to(std::uint16_t group) const {
    return entrances_to_[group];
  }

 private:
  static constexpr std::uint32_t kNone = 0xffffffff;

  struct QueueTimeZone {
    std::uint32_t entrance = 0;
    std::uint32_t last = 0;
    std::uint32_t batch = kNoStep;   ///< First batch step in the zone.
    std::uint32_t batch_lots = 1;    ///< Minimum number of lots for the zone's first batch step.
    std::uint32_t before_batch = 0;  ///< Lots in the zone that have not started the batch step.
    std::uint32_t lots = 0;          ///< Lots in the zone.
  };

  void add_zone(std::uint32_t entrance);
  bool has_partners(const QueueTimeZone& zone) const;
  bool has_tools(const QueueTimeZone& zone) const;
  void count(std::uint32_t next_step, bool waits, int sign);
  Ms wait_at(std::uint32_t step, Ms from_now) const;
  /// Adds or subtracts one lot's committed tool time for a range of steps.
  void commit(std::uint32_t first, std::uint32_t last, int sign);
  void leave(std::uint32_t lot, std::uint32_t up_to);

  const Fab* fab_;
  std::vector<QueueTimeZone> zones_;
  std::vector<std::uint32_t> at_entrance_;  ///< For each step, the zone that starts at that step.
  /// For each step other than an entrance, the zone that contains it.
  std::vector<std::uint32_t> inside_;
  std::vector<std::uint32_t> waiting_;  ///< Queued lots, by step.
  std::vector<Ms> tool_time_;           ///< Tool time per lot, by step.
  std::vector<Ms> committed_;           ///< Tool time committed to admitted lots, by group.
  std::vector<std::int32_t> tools_up_;
  std::vector<std::uint32_t> next_;  ///< For each lot, the next step in its zone, or kNoStep.
  std::vector<std::vector<std::uint16_t>> entrances_to_;
};

}  // namespace cohort::services::simulation

/// Prepares a plant with manual tools or manual transport for a forecast, and simulates its
/// operators. Without a calendar, an operator is always there.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>
#include "services/plant_book/plant_book.h"
#include "stations/model/work_calendar.h"

namespace cohort::services::planning {

/// Returns true if any job of the plant starts with a track-in.
bool needs_operators(const stations::PlantModel& model);

/// Returns a copy of the book in which every tool gets its jobs from automatic dispatch,
/// hand-loaded tools start without waiting for a full batch and enforce no queue-time limits, and
/// no step needs typed values. Jobs that already await a track-out still do. The copy is for
/// simulation only, and must not be encoded.
dispatch::PlantBook with_simulated_operators(const dispatch::PlantBook& source);

/// Lengthens the jobs that people attend, by a share of the calendar's allowance that depends on
/// the seed. The first three seeds give half, none and all of it.
void apply_allowance(stations::PlantModel& model, std::uint64_t seed);

/// Decides when the jobs of hand-loaded tools are loaded and unloaded. Each crew loads in request
/// order.
class SimulatedOperators {
 public:
  using PlantTime = stations::PlantTime;

  SimulatedOperators() = default;
  SimulatedOperators(const dispatch::Book& book, PlantTime now_ms);

  /// Reserves an operator and returns true if the job can start now. Otherwise, call it again at
  /// next_event().
  bool load(const dispatch::Book& book, const dispatch::Order& order, PlantTime now_ms);
  /// Returns the time at which a job is out of its tool, if it would be at `end_ms` without waiting
  /// for people.
  PlantTime unload(const dispatch::Book& book, const dispatch::Order& order, PlantTime end_ms,
                   PlantTime now_ms);

  /// Returns the next time at which a shift starts or an operator becomes free.
  std::optional<PlantTime> next_event() const;
  /// Returns true if an event was due.
  bool advance(PlantTime now_ms);

 private:
  struct Crew {
    std::vector<PlantTime> free_ms;  ///< End of each person's last task.
    std::vector<std::uint64_t> waiting_orders = {};
  };
  Crew* find_crew(const dispatch::Book& book, const dispatch::BookStation& tool);
  void occupy(Crew& crew, PlantTime until_ms);

  std::vector<stations::WorkCalendar> calendars_;  ///< The distinct hours of the tools.
  std::vector<Crew> crews_;
  std::set<PlantTime> events_;
};

}  // namespace cohort::services::planning

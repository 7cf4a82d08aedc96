/// Assigns operators and technicians to loading, setup and repair work, in request order. The first
/// available worker is chosen; ties are broken by the order in which the crews are listed.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <limits>
#include <vector>

#include "services/plant_book/dispatching/fab_calendar.h"

namespace cohort::services::simulation {

class Crews {
 public:
  /// Creates the crews. Their working time is counted in the period [from, to).
  Crews(const Fab& fab, Ms from, Ms to) : from_(from), to_(to), work_(fab.crews.size()) {
    for (std::size_t at = 0; at < fab.crews.size(); ++at) {
      const Crew& crew = fab.crews[at];
      calendars_.push_back(crew_calendar(fab, at));
      people_.insert(people_.end(), crew.people,
                     Person{.crew = static_cast<CrewSet>(1U << at),
                            .next_break = calendars_.back().after(0, crew.break_every),
                            .break_every = crew.break_every,
                            .break_length = crew.break_length});
    }
  }

  /// Reserves a worker from `crews` for `length` of working time, and returns the start and the end
  /// of the task. Requires: `now` never decreases; `crews` is not empty.
  stations::ShiftTimes begin(CrewSet crews, Ms now, Ms length) {
    Person& person = first_free(crews, now);
    const WorkCalendar& calendar = calendars_[person.crew_index()];
    const Ms begins = calendar.after(std::max(now, person.free), 0);
    person.free = calendar.after(begins, length);
    work_[person.crew_index()] +=
        calendar.worked(std::max(begins, from_), std::min(person.free, to_));
    return {begins, person.free};
  }

  /// Returns the time at which a worker is available, without reserving one.
  /// Requires: same as begin().
  Ms next_free(CrewSet crews, Ms now) { return available_at(first_free(crews, now), now); }

  /// Returns each crew's working time.
  const std::vector<Ms>& work() const { return work_; }

 private:
  struct Person {
    CrewSet crew = 0;
    Ms free = 0;
    Ms next_break = 0;
    Ms break_every = 0;
    Ms break_length = 0;

    std::size_t crew_index() const { return static_cast<std::size_t>(std::countr_zero(crew)); }

    /// Applies all work breaks that are due. A break that falls due during a task is postponed
    /// until the task ends.
    void take_breaks(const WorkCalendar& calendar, Ms now) {
      while (break_every > 0 && next_break <= std::max(now, free)) {
        free = calendar.after(std::max(free, next_break), break_length);
        next_break = calendar.after(next_break, break_every);
      }
    }
  };

  Ms available_at(const Person& person, Ms now) const {
    return calendars_[person.crew_index()].next_open(std::max(now, person.free));
  }

  Person& first_free(CrewSet crews, Ms now) {
    std::size_t first = 0;
    Ms earliest = std::numeric_limits<Ms>::max();
    for (std::size_t at = 0; at < people_.size(); ++at) {
      Person& person = people_[at];
      if ((person.crew & crews) == 0) continue;
      person.take_breaks(calendars_[person.crew_index()], now);
      const Ms available = available_at(person, now);
      if (available < earliest) first = at;
      earliest = std::min(earliest, available);
    }
    return people_[first];
  }

  Ms from_;
  Ms to_;
  std::vector<Ms> work_;
  std::vector<Person> people_;
  std::vector<WorkCalendar> calendars_;  ///< One per crew.
};

}  // namespace cohort::services::simulation

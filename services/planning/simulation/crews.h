/// Assigns operators and technicians to loading, setup and repair work, in request order. The first
/// available worker is chosen; ties are broken by the order in which the crews are listed.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

class Crews {
 public:
  /// Creates the crews. Their working time is counted in the period [from, to).
  Crews(const Fab& fab, Ms from, Ms to) : from_(from), to_(to), work_(fab.crews.size()) {
    for (std::size_t at = 0; at < fab.crews.size(); ++at) {
      const Crew& crew = fab.crews[at];
      people_.insert(people_.end(), crew.people,
                     Person{.crew = static_cast<CrewSet>(1U << at),
                            .next_break = crew.break_every,
                            .break_every = crew.break_every,
                            .break_length = crew.break_length});
    }
  }

  /// Reserves a worker from `crews` for the duration `length` and returns the start time.
  /// Requires: `now` never decreases; `crews` is not empty.
  Ms begin(CrewSet crews, Ms now, Ms length) {
    Person& person = first_free(crews, now);
    const Ms begins = std::max(now, person.free);
    person.free = begins + length;
    work_[static_cast<std::size_t>(std::countr_zero(person.crew))] +=
        std::max<Ms>(0, std::min(person.free, to_) - std::max(begins, from_));
    return begins;
  }

  /// Returns the start time that begin() would return, without reserving a worker.
  /// Requires: same as begin().
  Ms next_free(CrewSet crews, Ms now) { return std::max(now, first_free(crews, now).free); }

  /// Returns each crew's working time.
  const std::vector<Ms>& work() const { return work_; }

 private:
  struct Person {
    CrewSet crew = 0;
    Ms free = 0;
    Ms next_break = 0;
    Ms break_every = 0;
    Ms break_length = 0;

    /// Applies all work breaks that are due. A break that falls due during a task is postponed
    /// until the task ends.
    void take_breaks(Ms now) {
      while (break_every > 0 && next_break <= std::max(now, free)) {
        free = std::max(free, next_break) + break_length;
        next_break += break_every;
      }
    }
  };

  Person& first_free(CrewSet crews, Ms now) {
    std::size_t first = people_.size();
    for (std::size_t at = 0; at < people_.size(); ++at) {
      if ((people_[at].crew & crews) == 0) continue;
      people_[at].take_breaks(now);
      if (first == people_.size() || std::max(now, people_[at].free) < people_[first].free) {
        first = at;
      }
    }
    return people_[first];
  }

  Ms from_;
  Ms to_;
  std::vector<Ms> work_;
  std::vector<Person> people_;
};

}  // namespace cohort::services::simulation

/// A machine's memory as lines of a file: its starts, its refusals and its clocks, in order, so
/// that a restarted station remembers them all (stations/simulated/README.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "stations/model/plant_clock.h"
#include "stations/simulated/machine.h"

namespace cohort::stations::memory_log {

/// One line each, without the line end.
std::string started_line(const JobRecord& record);
std::string refused_line(std::string_view key);
std::string clock_line(const PlantClock& clock);
/// The station has gone down, and is up again.
std::string down_line(const Outage& outage);
std::string repaired_line(PlantTime at_ms);
/// A track's bake plate is so many degrees off from now on.
std::string plate_line(double degrees, PlantTime at_ms);
/// The job on the machine will stand aside (JobRecord::aside_ms); one that does, or is to, goes on;
/// one ends early, as Machine::end_early() says.
std::string aside_line(const JobRecord& record);
std::string taken_up_line(std::string_view key, bool starts, PlantTime at_ms);
std::string ended_line(std::string_view key, JobState end, PlantTime process_ms, PlantTime at_ms);
/// A vehicle's job ends before it has touched the carriers.
std::string withdrawn_line(std::string_view key, PlantTime at_ms);

/// The first lines of a file that goes on where another one ends: what has to be known of all that
/// is in that one. `since`: as in Restored. Requires: the machine is up, and no job is on it.
std::string beginning(const Machine& machine, WallTime since, const PlantClock& clock,
                      PlantTime now);

/// What a file's text has given back.
struct Restored {
  std::size_t kept = 0;
  std::size_t jobs = 0;
  WallTime since{};  ///< of the first clock: the memory begins there; 0: it has none yet
  std::optional<PlantClock> clock;  ///< the last one that the station ran by
};
/// Gives a file's text back to a machine that has not started a job yet, but for those in the files
/// `before`. A last line without a line end was never answered for and is skipped: `kept` is the
/// length of what counts. Errors: kCorrupt; the text names the line.
Result<Restored> restore(std::string_view text, Machine& machine, Restored before = {});

}  // namespace cohort::stations::memory_log

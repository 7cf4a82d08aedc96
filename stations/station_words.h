/// What simulated stations and their hosts call things in SECS/GEM messages
/// (stations/simulated/README.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "stations/equipment.h"
#include "stations/gem/gem300/process_jobs.h"
#include "stations/model/ports.h"

namespace cohort::stations {

// ---- variables
inline constexpr std::uint64_t kStationName = 1;
inline constexpr std::uint64_t kPlantTimeMs = 2;
inline constexpr std::uint64_t kWallNs = 3;  ///< UTC
inline constexpr std::uint64_t kWallErrorNs = 4;
inline constexpr std::uint64_t kCondition = 6;
inline constexpr std::uint8_t kConditionUp = 0;
inline constexpr std::uint8_t kConditionFailed = 1;
inline constexpr std::uint8_t kConditionMaintenance = 2;
inline constexpr std::uint64_t kMemorySinceNs = 5;  ///< UTC: what was before, it does not know
inline constexpr std::uint64_t kRecipesSum = 7;  ///< changes whenever a recipe that it holds does
inline constexpr std::uint64_t kPosition = 8;    ///< vehicles: their area once they are free
inline constexpr std::uint64_t kCarriers = 9;    ///< stockers: the lots inside
/// Vehicles: the last job, and the areas that it has led to so far.
inline constexpr std::uint64_t kWaySoFar = 10;
inline constexpr std::uint64_t kClock = 11;
inline constexpr std::uint64_t kProcessState = 12;  ///< of job_controller.h
inline constexpr std::uint64_t kPreviousProcessState = 13;
inline constexpr std::uint64_t kRecipeAtWork = 14;  ///< PPExecName
/// What kMemorySinceNs and kRecipesSum say, for every host: a text, and a number of four bytes.
inline constexpr std::uint64_t kMemorySince = 15;
inline constexpr std::uint64_t kRecipesChecksum = 16;
/// The StationRecords, without the identity of the memory. Not listed by S1F11.
inline constexpr std::uint64_t kRecordsVariable = 17;
/// From here on those of gem/standard_variables.h.
inline constexpr std::uint64_t kFirstStandard = 20;
/// Of each sensor its value, named as the sensor, and the next one: its error.
inline constexpr std::uint64_t kFirstSensor = 100;

// ---- constants
inline constexpr std::uint64_t kTimeFormat = 50;
/// Its number in the first release; a variable has the same one.
inline constexpr std::uint64_t kTimeFormatBefore = 1;
inline constexpr std::uint64_t kMaxSpoolTransmit = 51;
/// 1: a process job waits until a control job carries it out; 0: it begins at once, as Cohort's own
/// plants want it.
inline constexpr std::uint64_t kJobsAwaitControlJob = 52;

// ---- events
inline constexpr std::uint64_t kOfflineEvent = 10;
inline constexpr std::uint64_t kLocalEvent = 11;
inline constexpr std::uint64_t kRemoteEvent = 12;
inline constexpr std::uint64_t kSpoolingActivated = 13;
inline constexpr std::uint64_t kSpoolingDeactivated = 14;
inline constexpr std::uint64_t kLimitCrossed = 15;
inline constexpr std::uint64_t kProcessStateChanged = 16;
/// A vehicle has come to one more area.
inline constexpr std::uint64_t kAreaReached = 221;

/// The remote command that ends a vehicle's job early, and its one parameter.
inline constexpr const char* kWithdraw = "WITHDRAW";
inline constexpr const char* kJobParameter = "JOB";

// ---- jobs, as process jobs
gem::JobRequest to_request(const Job& job);
/// A host that is not Cohort's gives no Step, which is 0 then, and no Product. Of the carriers
/// LotCarrier::wafers are those that it has chosen; 0: all. Errors: kInvalidArgument, naming what
/// is wrong.
Result<Job> job_of(const gem::JobRequest& request, const std::string& station);
gem::NamedValues to_attributes(const JobStatus& status);
/// Of a job that never was: unknown. Empty: these are no attributes of a station's.
std::optional<JobStatus> status_of(const std::string& key, const gem::NamedValues& attributes);

/// What kWaySoFar says.
struct WaySoFar {
  std::string key;                 ///< of the job
  std::vector<std::string> areas;  ///< in their order
};
secs::Item to_item(const WaySoFar& way);
/// Empty: the item is none.
std::optional<WaySoFar> way_so_far(const secs::Item& item);

secs::Item to_item(const StationRecords& records);
/// Parses kRecordsVariable. Returns no value if the item has another form or exceeds a limit.
std::optional<StationRecords> parse_records(const secs::Item& item);

gem::ObjectError to_error(StartOutcome outcome);
StartOutcome outcome_of(gem::ObjectError error);

}  // namespace cohort::stations

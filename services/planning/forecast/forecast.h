/// Forecasts lot progress in a running plant by simulating forward from a snapshot, using the
/// plant's dispatch rules. Each random seed produces one run; multiple runs show the effect of
/// breakdowns and of the operators' pace.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "services/planning/forecast/offline_plant.h"

namespace cohort::services::planning {

struct StationDown {
  std::string station;
  stations::PlantTime length_ms = 0;  ///< Duration of the outage, which starts immediately.
};

/// A lot that is started during the run, and that the plant knows nothing about until then.
struct LotStart {
  stations::PlantTime at_ms = 0;
  dispatch::ReleaseLots command;  ///< The start of one named lot.
};

struct ForecastOptions {
  /// Duration to simulate. If zero, the run continues until all lots finish, up to one year.
  stations::PlantTime length_ms = 0;
  /// If true, the plant file's weekly lot starts continue after the planned lots.
  bool continue_starts = false;
  std::vector<StationDown> downs;
  std::vector<dispatch::Command> commands;  ///< Commands to apply before the run.
  bool current_wip_only = false;            ///< Ends the run when the current WIP has finished.
  std::stop_token stop = {};                ///< Cancels the run.
  std::vector<LotStart> starts = {};        ///< Additional starts after the cut, sorted by time.
  /// Lead of the simulated stations' clock over plant time. With the right value and their seed, a
  /// large forecast has the stations' own breakdowns (stations::BreakdownCalendar).
  stations::PlantTime station_clock_offset_ms = 0;
  /// Number of jobs whose steps a large forecast records.
  std::uint64_t max_recorded_jobs = 5'000;
  bool needs_stockers = false;  ///< See needs_stockers().
  /// Hours that replace those of the plant, its crews and its tools, except for tools with 24/7.
  std::optional<stations::WorkingHours> hours = {};
};

struct ForecastLot {
  std::string lot;
  std::string product;
  stations::PlantTime released_ms = 0;
  stations::PlantTime due_ms = 0;
  /// Finish time; unset if the lot does not finish during the run.
  std::optional<stations::PlantTime> finished_ms;
  /// Steps that tools completed during the run; see ForecastOptions::max_recorded_jobs.
  std::vector<dispatch::StepRecord> steps = {};
  std::uint32_t moves = 0;            ///< Number of steps that tools completed during the run.
  stations::PlantTime queued_ms = 0;  ///< Time in tool queues, without transfers and timed waits.
  stations::PlantTime on_tool_ms = 0;
  /// The working hours of the plant; null if it has none.
  std::shared_ptr<const stations::WorkCalendar> calendar = {};
};

/// Number of steps from which a forecast is too slow on the plant book.
inline constexpr std::uint64_t kLargeForecastSteps = 50'000;

/// Returns true if the scenario takes a stocker down, which only the plant book can simulate. Copy
/// the result to the baseline's options, so that both sides of a comparison use the same method.
bool needs_stockers(const PlantCut& cut, const ForecastOptions& options);

/// Returns true if the WIP and the future starts have at least kLargeForecastSteps steps left,
/// unless the forecast needs stockers. Commands and other downtime do not affect the result.
bool is_large_forecast(const PlantCut& cut, const ForecastOptions& options = {});

/// Returns a short phrase for each feature of the plant that run_forecast() leaves out. The list is
/// empty unless the forecast is large or the plant needs operators.
std::vector<std::string> forecast_omissions(const PlantCut& cut,
                                            const ForecastOptions& options = {});

/// Simulates one run. Returns the current WIP and the lots started during the run, sorted by name.
/// Large forecasts run on the simulation engine.
/// Has no side effects. Errors: kInvalidArgument (unknown station, invalid start), kLimit, kRefused
/// (refused command), kClosed (cancelled), and those of OfflinePlant::go_on.
Result<std::vector<ForecastLot>> run_forecast(const PlantCut& cut, const ForecastOptions& options,
                                              std::uint64_t seed);

/// A lot's ETA across several runs.
struct LotEstimate {
  std::string lot;
  std::string product;
  stations::PlantTime released_ms = 0;
  stations::PlantTime due_ms = 0;
  struct Ready {
    /// With working hours, the median of the runs, because their mean could fall on a Sunday.
    stations::PlantTime mean_ms = 0;
    stations::PlantTime first_ms = 0;
    stations::PlantTime last_ms = 0;
    std::shared_ptr<const stations::WorkCalendar> calendar = {};  ///< As in ForecastLot.
  };
  std::optional<Ready> ready;  ///< The ETA; unset if the lot fails to finish in at least one run.
};

/// Computes the ETA of each lot that appears in every run.
std::vector<LotEstimate> compute_etas(std::span<const std::vector<ForecastLot>> futures);

}  // namespace cohort::services::planning

/// What a run has seen, and what it means: the facts for the report, and the verdict over them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "platform/base/ids.h"

namespace cohort::deploy {

struct StepRecord {
  std::string step;
  std::string station;
};

struct SkippedStep {
  std::int64_t step = 0;
  std::int64_t pass = 0;
};

struct LotRecord {
  std::string name;
  std::string product;
  std::string state;
  std::int64_t steps = 0;           ///< of its route
  std::vector<StepRecord> history;  ///< Steps run or skipped, without those repeated by rework.
  /// Keys of its orders that people say were not done: what they asked for may be begun again.
  std::vector<std::string> undone = {};
  double cycle_time_h = 0;                ///< in plant hours; 0: it is not finished
  std::vector<SkippedStep> skipped = {};  ///< Steps that a rule or a person skipped, on all passes.
  std::int64_t reworks = 0;
};

struct StationRecord {
  std::string name;
  std::int64_t jobs = 0;
  double utilisation = 0;  ///< 0 to 1
};

struct Takeover {
  std::string service;
  std::string kind;  ///< "step" or "move"
  std::string lots;
  std::string step;
  std::int64_t view = 0;
  std::int64_t from_site = 0;
  std::int64_t to_site = 0;
};

struct Kill {
  std::string what;      ///< "emulsion coordinator at site 1, after-start", "site 3, all processes"
  std::int64_t pid = 0;  ///< of the process, or of the site's daemon
  double after_s = 0;    ///< since the lots' release
  double taken_over_s = -1;   ///< until another member took over its work; -1: it had none
  double whole_again_s = -1;  ///< until all services had all members again; -1: never
  std::string host;           ///< Host name if a whole host was killed, otherwise empty.
};

struct DaemonRecord {
  std::uint16_t site = 0;
  std::int64_t pid = 0;
  std::int64_t incarnation = 0;
  std::int64_t view = 0;
  std::string members;  ///< "1.1 2.1 3.2", oldest first
  std::string host;
  std::int64_t member_count = 0;  ///< Number of sites in the view; zero if there was no reply.
};

struct RunRecord {
  std::int64_t planned = 0;
  std::int64_t released = 0;
  std::int64_t finished = 0;
  std::int64_t short_batches = 0;
  std::int64_t queue_limits_exceeded = 0;
  double mean_cycle_time_h = 0;
  double plant_time_h = 0;
  double clock_factor = 0;
  double wall_s = 0;
  std::int64_t duplicates_refused = 0;
  std::vector<StationRecord> stations;
  std::vector<LotRecord> lots;
  std::map<std::string, double> forecast_h;  ///< at the release: each lot's cycle time
  std::vector<DaemonRecord> daemons;
  std::vector<Takeover> takeovers;
  std::vector<std::string> restarts;  ///< "emulsion at site 1"
  std::vector<Kill> kills;
  std::int64_t news = 0;
  std::string checkers;               ///< the checkers' summary line
  std::vector<std::string> problems;  ///< whatever makes the run a failure
};

/// Objections to what became of the lots: one missing, not finished, a step missed, done twice or
/// out of order. Empty: all is well.
std::vector<std::string> judge_lots(const RunRecord& record);

/// Forecast and actual mean cycle time of the finished lots that were in the forecast.
struct ForecastRow {
  std::string product;
  std::int64_t lots = 0;
  double forecast_h = 0;
  double happened_h = 0;
  double difference() const { return happened_h / forecast_h - 1; }
};

/// Returns a row per product and a total, or no rows if there was no forecast.
std::vector<ForecastRow> forecast_rows(const RunRecord& record);

/// Returns true if the mean cycle time exceeds the forecast by more than 20 %. The forecast assumes
/// that the plant reacts at once, so the usual cause is a machine that is too slow for the clock.
bool fell_behind_forecast(const RunRecord& record);

/// One JSON object.
std::string to_json(const RunRecord& record);

}  // namespace cohort::deploy

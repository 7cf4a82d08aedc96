/// Plant and station statistics, with their message fields (platform/wire/message_fields.h).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/catalog/lost_period.h"
#include "services/plant_book/types/equipment_state.h"

namespace cohort::services::dispatch {

struct StationReport {
  std::string station;
  std::string family;
  std::uint64_t jobs = 0;
  PlantTime busy_ms = 0;     ///< Time spent on ended jobs, including failed and aborted ones.
  PlantTime running_ms = 0;  ///< Time spent so far on the job that is running.
  double utilisation = 0;    ///< Fraction of the report period spent on both, from 0 to 1.
  struct StateTime {
    std::string state;  ///< name of an EquipmentState
    PlantTime spent_ms = 0;
    static void fields(auto& io, auto& x) { io("state", x.state), io("spent_ms", x.spent_ms); }
  };
  std::vector<StateTime> times;  ///< Time spent in each state since the plant was started.
  std::uint64_t failures = 0;
  Reliability reliability;

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("family", x.family), io("jobs", x.jobs), io("busy_ms", x.busy_ms);
    io("utilisation", x.utilisation), io("times", x.times), io("failures", x.failures);
    io.unless_default("running_ms", x.running_ms), io("availability", x.reliability.availability);
    if (x.failures == 0) return;
    io("between_failures_ms", x.reliability.between_failures_ms);
    io("repair_ms", x.reliability.repair_ms);
  }
};

struct PlantReport {
  PlantTime now_ms = 0;
  PlantTime from_ms = 0;  ///< start of the period: the first lot start
  /// End of the period: the current time, or the last lot's completion time if WIP is zero.
  PlantTime to_ms = 0;
  std::uint64_t planned = 0;
  std::uint64_t released = 0;  ///< started + split
  std::uint64_t finished = 0;
  std::uint64_t cancelled = 0;  ///< cancelled_only + scrapped + merged
  std::uint64_t started = 0;
  std::uint64_t split = 0;
  std::uint64_t cancelled_only = 0;
  std::uint64_t scrapped = 0;
  std::uint64_t merged = 0;
  std::uint64_t wafers_scrapped = 0;
  std::uint64_t held = 0;
  std::uint64_t in_progress = 0;  ///< WIP, including held lots
  std::uint64_t short_batches = 0;
  std::uint64_t queue_limits_exceeded = 0;
  std::uint64_t duplicates_refused = 0;
  std::uint64_t results_repeated = 0;
  std::uint64_t orders_done = 0;
  std::uint64_t orders_failed = 0;
  PlantTime mean_cycle_ms = 0;  ///< mean cycle time of the finished lots
  PlantTime longest_cycle_ms = 0;
  std::vector<StationReport> stations;
  std::vector<catalog::LostPeriod> lost_periods = {};  ///< The periods that affect the report.

  static void fields(auto& io, auto& x) {
    io("planned", x.planned), io("released", x.released), io("finished", x.finished);
    io("cancelled", x.cancelled), io("held", x.held), io("in_progress", x.in_progress);
    io("started", x.started), io("split", x.split), io("cancelled_only", x.cancelled_only);
    io("scrapped", x.scrapped), io("merged", x.merged), io("wafers_scrapped", x.wafers_scrapped);
    io("short_batches", x.short_batches), io("queue_limits_exceeded", x.queue_limits_exceeded);
    io("mean_cycle_time_ms", x.mean_cycle_ms), io("longest_cycle_time_ms", x.longest_cycle_ms);
    io("duplicates_refused", x.duplicates_refused), io("results_repeated", x.results_repeated);
    io("orders_done", x.orders_done), io("orders_failed", x.orders_failed);
    io("from_ms", x.from_ms), io("to_ms", x.to_ms), io("stations", x.stations);
    io("plant_time_ms", x.now_ms), io.unless_default("lost_periods", x.lost_periods);
  }
};

}  // namespace cohort::services::dispatch

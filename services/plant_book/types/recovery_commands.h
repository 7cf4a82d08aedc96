/// The commands for start permits (rules/permits.h) and for recovery (rules/recovery.h). See
/// command.h for the conventions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/feature_table.h"
#include "services/catalog/text_list.h"
#include "services/plant_book/types/lot.h"
#include "services/plant_book/types/start_state.h"

namespace cohort::services::dispatch {

/// A request to start a job that its station does not know. The book permits or ends the order.
struct PermitStart {
  std::uint64_t order = 0;
  std::int64_t memory_since_ns = 0;  ///< identity of the station's memory; zero if unknown
  PlantTime valid_ms = 0;            ///< maximum delay until the start reaches the station

  static constexpr Feature kFeature = feature::kPermits;
  static void fields(auto& io, auto& x) { io.own(x.order, x.memory_since_ns, x.valid_ms); }
};
/// A report that the permitted start definitely did not happen.
struct ReturnPermit {
  std::uint64_t order = 0;

  static constexpr Feature kFeature = feature::kPermits;
  static void fields(auto& io, auto& x) { io.own(x.order); }
};
/// A refusal that needs a person's attention: the order fails unstarted, and its lots are held.
struct OrderRejected {
  std::uint64_t order = 0;
  std::string reason;

  static constexpr Feature kFeature = feature::kPermits;
  static void fields(auto& io, auto& x) { io.own(x.order), io.own_text(x.reason); }
};
/// A report of a total restart, after which every tool's records must be read.
struct BeginRecovery {
  std::uint64_t life = 0;

  static constexpr Feature kFeature = feature::kPermits;
  static void fields(auto& io, auto& x) { io.own(x.life); }
};
/// A report that the plant has restarted from a backup, or without some hosts' logs.
struct NoteDataLoss {
  std::int64_t restore_id = 0;  ///< Identifies the restore. Zero if the data was not restored.
  bool pauses = false;          ///< True to start no jobs until ResumePlant.

  static constexpr Feature kFeature = feature::kChangeControl;
  static void fields(auto& io, auto& x) { io.own(x.restore_id, x.pauses); }
};
/// An engineer's confirmation that the plant model is current again after a data loss.
struct ResumePlant {
  /// Tools that were connected or made manual after the restored state.
  catalog::TextList switched_tools = {};
  std::string reason;

  static constexpr const char* kCommand = "resume-plant";
  static void fields(auto& io, auto& x) {
    io("switched_tools", x.switched_tools), io("reason", x.reason);
  }
};
/// A report that entries of a period may be missing, or may have wrong dates.
struct RecordLostPeriod {
  std::string cause;  ///< One of catalog::loss.
  std::int64_t from_ns = 0;
  std::int64_t until_ns = 0;

  static constexpr Feature kFeature = feature::kLostPeriods;
  static void fields(auto& io, auto& x) { io.own(x.cause, x.from_ns, x.until_ns); }
};
/// An engineer's confirmation that the entries of a lost period have been made up.
struct CloseLostPeriod {
  std::uint32_t period = 0;
  std::string reason;

  static constexpr const char* kCommand = "close-period";
  static void fields(auto& io, auto& x) { io("period", x.period), io("reason", x.reason); }
};
/// A correction that keeps the UTC due dates of the WIP after the host clock was set.
struct ShiftDueDates {
  PlantTime by_ms = 0;

  static constexpr Feature kFeature = feature::kClockChecks;
  static void fields(auto& io, auto& x) { io.own(x.by_ms); }
};
/// An engineer's confirmation that the clock is right, although the last entry is dated later.
struct ConfirmClock {
  std::string reason;

  static constexpr const char* kCommand = "confirm-clock";
  static void fields(auto& io, auto& x) { io("reason", x.reason); }
};
/// The result of comparing one tool's records with the book.
struct ReconcileTool {
  std::string station;
  bool is_complete = true;           ///< false if records that the tool should have are missing
  std::int64_t memory_since_ns = 0;  ///< zero if no records were read
  std::uint64_t jobs_started = 0;
  std::vector<LostStep> lost_steps = {};

  static constexpr Feature kFeature = feature::kPermits;
  static void fields(auto& io, auto& x) {
    auto steps = wire::at_most(kMaxLostSteps, x.lost_steps);
    io.own(x.station, x.is_complete, x.memory_since_ns, x.jobs_started, steps);
  }
};

}  // namespace cohort::services::dispatch

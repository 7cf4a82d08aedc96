/// The book's record of which jobs may have started (docs/rules/jobs.md).
#pragma once

#include <compare>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/wire/byte_fields.h"
#include "services/catalog/lost_period.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/plant_time.h"

namespace cohort::services::dispatch {

/// Maximum number of lost steps that the book or a single command can contain.
inline constexpr std::size_t kMaxLostSteps = 20'000;
/// Maximum number of lost periods. A further loss extends and reopens the last period.
inline constexpr std::size_t kMaxLostPeriods = 1'000;

enum class StartState : std::uint8_t {
  /// The order was created without feature::kPermits, so its job may start at any time.
  kUntracked,
  kNotSent,
  kPermitted,
};
constexpr StartState last_of(StartState) {
  return StartState::kPermitted;
}

/// An order's start permit, and the range of possible start times of its job.
struct OrderStart {
  StartState state = StartState::kUntracked;
  stations::PlantTime earliest_ms = 0;
  stations::PlantTime latest_ms = std::numeric_limits<stations::PlantTime>::max();
  /// Time at which the station began keeping job records, as reported for the last permit. Used to
  /// detect that the records were reset.
  std::int64_t memory_since_ns = 0;
  bool operator==(const OrderStart&) const = default;
};
void fields(auto& io, wire::Of<OrderStart> auto& x) {
  io(x.state, x.earliest_ms, x.latest_ms, x.memory_since_ns);
}

/// Details of a lot's OpenQuestion.
struct QuestionDetails {
  stations::PlantTime earliest_ms = 0;  ///< earliest possible start of the job
  bool is_from_recovery = false;
  /// True if the OpenQuestion reuses an existing hold because the lot had reached its hold limit.
  bool shares_hold = false;
  /// True if the start command may have been sent, but no start was reported.
  bool may_still_start = false;
  bool operator==(const QuestionDetails&) const = default;
};
void fields(auto& io, wire::Of<QuestionDetails> auto& x) {
  io(x.earliest_ms, x.is_from_recovery, x.shares_hold, x.may_still_start);
}

/// A step that is in a tool's records but not in the book.
struct LostStep {
  std::string lot;
  std::uint16_t pass = 0;
  std::uint16_t step = 0;
  /// Lot name in the job record. Usually empty; set only if the job ran for a different lot that
  /// may have contained this lot's wafers.
  std::string ran_as = {};
  std::string station = {};
  auto operator<=>(const LostStep&) const = default;
};
void fields(auto& io, wire::Of<LostStep> auto& x) {
  io(x.lot, x.pass, x.step, x.ran_as, x.station);
}

enum class ToolCheck : std::uint8_t { kDone, kPending, kRecordsMissing };
constexpr ToolCheck last_of(ToolCheck) {
  return ToolCheck::kRecordsMissing;
}

/// Progress of reconciling the book with one tool's job records.
struct ToolRecovery {
  ToolCheck check = ToolCheck::kDone;
  /// Time at which the tool began keeping job records; zero if unknown. Used to detect that the
  /// records were reset.
  std::int64_t memory_since_ns = 0;
  /// Number of the tool's job records that have already been compared.
  std::uint64_t jobs_checked = 0;
  bool operator==(const ToolRecovery&) const = default;
};
void fields(auto& io, wire::Of<ToolRecovery> auto& x) {
  io(x.check, x.memory_since_ns, x.jobs_checked);
}

/// State for recovering from full plant restarts and from jobs with an unknown outcome.
struct Recovery {
  std::uint64_t life = 1;  ///< Latest plant incarnation for which recovery was started.
  std::map<std::string, ToolRecovery> tools;
  std::set<std::string> unverified;  ///< lots that have not started a step since the restart
  std::set<LostStep> lost_steps;
  /// Details of open questions, keyed by lot name.
  std::map<std::string, QuestionDetails> questions;
  /// Time at which a restore from backup was last detected.
  std::optional<stations::PlantTime> restored_ms;
  LostStep example;  ///< One of the lost steps that revealed the restore from backup.

  // Level 5 adds the following fields; see manual_fields().
  std::int64_t restore_id = 0;  ///< The last restore that NoteDataLoss has reported.
  bool is_paused = false;       ///< True from a known data loss until ResumePlant.
  /// Tools that were connected or made manual after the restored state. Neither their job records
  /// nor the travelers show all of their lost steps.
  std::set<std::string> switched_tools;

  std::vector<catalog::LostPeriod> lost_periods;  ///< With feature::kLostPeriods. Oldest first.
  /// For each lot that is still unverified from an earlier restart, the tools whose records were
  /// missing then. Needs feature::kLostPeriods.
  std::map<std::string, std::set<std::string>> earlier_doubts;
  bool operator==(const Recovery&) const = default;
};
void fields(auto& io, wire::Of<Recovery> auto& x) {
  io(x.life, wire::at_most(stations::limits::kStations, x.tools));
  io(wire::at_most(limits::kLotsInBook, x.unverified), wire::at_most(kMaxLostSteps, x.lost_steps));
  io(wire::at_most(limits::kLotsInBook, x.questions), x.restored_ms, x.example);
}

/// Serializes or deserializes the book's start permits and recovery state. The book's orders must
/// already be loaded.
void start_fields(auto& io, auto& book) {
  if (!book.rules().has(feature::kPermits)) return;
  for (auto& [id, order] : book.orders) io(order.start);
  io(book.recovery);
}

}  // namespace cohort::services::dispatch

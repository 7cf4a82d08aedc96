/// The facts that exports, reports and certificates derive from a lot's record
/// (docs/guide/lot-records.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/catalog/calendar.h"
#include "services/clients/scheduling/records/api.h"

namespace cohort::cli {

using services::scheduling::LotRecord;

/// The Unix times [from_ms, to_ms).
struct Period {
  std::int64_t from_ms = INT64_MIN;
  std::int64_t to_ms = INT64_MAX;

  static Period of(const services::scheduling::RecordFilter& filter);
  bool contains(std::int64_t utc_ms) const { return from_ms <= utc_ms && utc_ms < to_ms; }
};

/// A step that a tool has run, and that no undo has voided.
struct RunStep {
  const services::dispatch::StepRecord& record;
  std::uint32_t position;
  std::string run_by;  ///< The lot that ran the step; an ancestor if this lot has inherited it.
  /// True if the operation had been run before. Measuring again at once is no rework.
  bool is_rework;
};
/// The result refers to `record`.
std::vector<RunStep> list_run_steps(const LotRecord& record);

/// The operation of a scrap that followed the lot's finish.
inline constexpr const char* kAfterFinish = "after finish";

/// Something other than a step that happened to the lot itself, and not to its parent.
struct LotEvent {
  /// "start", "import", "out", "cancel", or the name of a dispatch::NoteKind.
  std::string kind;
  std::int64_t utc_ms = 0;
  std::optional<std::int64_t> wafers = {};  ///< Each scrapped wafer has an event of its own.
  std::string wafer = {};
  std::string operation = {};
  std::string user = {};
  std::string text = {};
  std::string reason = {};
  /// For a hold: when it stopped the lot, and when it ended or the record was read.
  std::optional<Period> held = {};
};
/// Returns the events in the order of their times.
std::vector<LotEvent> list_events(const LotRecord& record);

/// Returns the event's text, with dates in place of the plant times that the plant has written.
std::string describe_event(const LotEvent& event, const services::catalog::Calendar& calendar);

/// Returns the plant time from start to finish. No value for an unfinished or imported lot.
std::optional<double> cycle_time_hours(const services::dispatch::Lot& lot);

/// Returns a step's quantities. A record from before named quantities yields one, "measured".
std::vector<services::dispatch::QuantityValues> quantities_of(
    const services::dispatch::StepRecord& step);
/// Return "pass", "fail", or an empty string if there is no limit. A wafer's verdict also covers
/// the limits of its mean and range.
std::string judge_value(const services::dispatch::QuantityValues& quantity, double value);
std::string judge_wafer(const services::dispatch::QuantityValues& quantity,
                        const services::dispatch::WaferValues& wafer);

/// Returns the operation label, or a text such as "S3" if the step has none.
std::string operation_of(const services::dispatch::StepRecord& step);

inline WallTime from_unix_ms(std::int64_t utc_ms) {
  return {utc_ms * 1'000'000};
}

}  // namespace cohort::cli

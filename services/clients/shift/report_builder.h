/// Computes a shift report from a snapshot and the record entries that follow it. Performs no I/O
/// and does not store the entries.
#pragma once

#include "services/clients/shift/host_tracker.h"
#include "services/clients/shift/lot_tracker.h"
#include "services/clients/shift/station_tracker.h"
#include "services/clients/shift/tool_tracker.h"

namespace cohort::services::shift {

/// Returns true if the entry came from the news service, and so shows that news was being recorded.
bool is_news(const recorder::Entry& entry);

class ReportBuilder {
 public:
  /// `start` is the state after the last entry at or before `request.from`. If there is no such
  /// entry, pass the earliest state; the report then starts where the lots are first known.
  ReportBuilder(Request request, const recorder::Moment& start);

  /// Requires: entries are added in order, up to the last one at or before `request.to`.
  void add(const recorder::Entry& entry);
  /// Reports that events since the last news item are missing.
  void begin_gap();
  /// Continues from a later snapshot, after entries that could not be read.
  void skip_to(const recorder::Moment& snapshot);

  Report finish() const;

 private:
  /// Extrapolates the plant time from the latest entry.
  std::int64_t plant_ms_at(WallTime time) const;
  static void add_gap(WallTime from, WallTime to, Report& report);
  void add_note(const wire::Message& note);

  Request request_;
  Report report_;
  LotTracker lots_;
  StationTracker stations_;
  ToolTracker tools_;
  HostTracker hosts_;
  bool awaits_record_start_;
  bool has_news_ = false;  ///< True once a news item has been added.
  WallTime last_news_;
  WallTime last_lot_news_;
  std::int64_t last_news_ms_;
  std::optional<WallTime> gap_from_;            ///< Start of the current gap.
  std::optional<std::int64_t> first_known_ms_;  ///< Plant time at which the first gap ended.
};

}  // namespace cohort::services::shift

/// Follows the WIP through record entries, to count production and list holds.
///
/// News that a scheduling member had not sent when it failed leaves no gap in the record. The next
/// member posts a snapshot, so the tracker recovers such events by comparing rows.
#pragma once

#include "services/clients/recorder/api.h"
#include "services/clients/shift/report.h"

namespace cohort::services::shift {

class LotTracker {
 public:
  explicit LotTracker(const recorder::Moment& start);

  /// Applies an entry. Returns false if the entry reveals lost events that cannot be recovered.
  bool apply(const recorder::Entry& entry);
  /// Marks the WIP as unknown until the next complete snapshot.
  void invalidate() { is_known_ = false; }
  void reset_totals() {
    totals_ = {};
    area_moves_.clear();
    area_outs_.clear();
    scraps_.clear();
  }

  /// Returns the number of lots in the plant, if it is known.
  std::optional<std::int64_t> wip() const;
  /// Fills in the totals, the lists of lots, and the lots' figures per area.
  void finish(std::int64_t end_ms, Report& report) const;

 private:
  struct Lot {
    std::int64_t step = 0;
    std::int64_t skipped_steps = 0;
    std::int64_t pass = 0;
    std::int64_t due_ms = 0;
    bool outcome_unknown = false;
    bool is_confirmed = true;  ///< False from the start of a snapshot until the lot's next row.
    std::optional<std::size_t> hold = {};  ///< Index into holds_.
    std::string area = {};
    std::string step_area = {};  ///< The lot's last area while it had a step left.
    std::string operation = {};  ///< Label of `step`; empty if it has none.
    std::string state = {};
    std::string priority = {};
    std::optional<std::int64_t> deadline_ms = {};
  };

  void count_track_out(const wire::Message& body);
  void count_move(const std::string& area);
  bool apply_row(const wire::Message& row);
  /// Counts a move that has no track-out: the news was lost, or a user resolved the step as done.
  /// Returns false if the row does not show how many moves there were.
  bool recover_move(const Lot& lot, const wire::Message& row);
  void update_hold(Lot& lot, const wire::Message& row);
  void close(const std::string& name, const std::string& state, std::int64_t at_ms);
  bool end_snapshot();
  void add_urgent_lots(std::int64_t end_ms, Report& report) const;
  std::vector<AreaFigures> area_figures() const;

  std::map<std::string, Lot> lots_;
  std::vector<Hold> holds_;
  std::vector<Scrap> scraps_;
  Totals totals_;
  std::map<std::string, std::string> station_areas_;
  std::map<std::string, std::int64_t> area_moves_;  ///< Moves minus undone track-outs.
  std::map<std::string, std::int64_t> area_outs_;
  bool is_known_ = false;
  bool is_in_snapshot_ = false;
};

}  // namespace cohort::services::shift

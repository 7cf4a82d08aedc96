/// Follows station states through record entries, to sum up downtime by station and reason.
#pragma once

#include "services/clients/recorder/api.h"
#include "services/clients/shift/report.h"

namespace cohort::services::shift {

class StationTracker {
 public:
  explicit StationTracker(const recorder::Moment& start);

  void apply(const recorder::Entry& entry);
  /// Ends all outages at `at_ms`, where a gap begins. An outage resumes if a later row shows that
  /// it lasted through the gap.
  void invalidate(std::int64_t at_ms);
  /// Reports that rows may have been lost after `at_ms`. Unlike a gap, such a loss is not followed
  /// by a snapshot, so it is applied to each station at its next row.
  void note_loss(std::int64_t at_ms);

  std::vector<Downtime> downtime(std::int64_t from_ms, std::int64_t to_ms) const;

 private:
  struct Outage {
    std::string state;
    std::string reason;
    std::int64_t from_ms = 0;
    std::optional<std::int64_t> to_ms = {};
    std::string alarm = {};  ///< Text of the tool alarm that explains a breakdown.
  };
  struct Station {
    std::vector<Outage> outages;
    std::int64_t since_ms = 0;            ///< `state_since_ms` of the latest row.
    bool is_interrupted = false;          ///< True if invalidate() ended the last outage.
    std::optional<std::int64_t> loss_ms;  ///< Time of the first loss since the latest row.
    recorder::Moment::Rows alarms;        ///< Active tool alarms.
    bool is_down() const { return !outages.empty() && !outages.back().to_ms; }
  };

  void apply_row(const wire::Message& row);
  void apply_alarm(const wire::Message& row);
  static void interrupt(Station& station, std::int64_t at_ms);
  static void explain_breakdown(Station& station);

  std::map<std::string, Station> stations_;
};

}  // namespace cohort::services::shift

#include <algorithm>

#include "platform/base/time.h"
#include "platform/sim/checkers/checker.h"
#include "platform/wire/checked_reasons.h"

namespace cohort::sim::checkers {

namespace {

/// The daemon may end the session just when the process starts to read again.
constexpr Duration kGoodbyeOnItsWay = seconds(1);

/// Tracks whether a process reads its deliveries. It does not while it hangs or pauses, or while it
/// waits for a state, because deliveries after its join have to wait for that.
class Reading {
 public:
  void hear(const HistoryRecord& record) {
    const std::string_view text = record.text;
    const bool reads = text.starts_with("reading.");
    const bool transfers =
        text == "transfer.begin" || text == "transfer.done" || text == "transfer.failed";
    if (record.kind != HistoryKind::kNote || !(reads || transfers)) return;
    if (text == "reading.stopped") ++stops_;
    if (text == "reading.again") stops_ = std::max(0, stops_ - 1);
    if (transfers) waits_for_state_ = text == "transfer.begin";
    says_ = says_ || reads;
    since_ns_ = record.time_ns;
  }
  /// True if it has been reading for long enough for the daemon to notice.
  bool for_long(std::int64_t now_ns) const {
    return says_ && stops_ == 0 && !waits_for_state_ &&
           now_ns - since_ns_ > kGoodbyeOnItsWay.count();
  }

 private:
  bool says_ = false;
  /// Reasons for not reading; there may be two, if the link hangs while the process pauses.
  int stops_ = 0;
  bool waits_for_state_ = false;
  std::int64_t since_ns_ = 0;
};

}  // namespace

/// Checks guarantee F2: if a daemon excluded a process because it did not read, the process was in
/// fact not reading (if it records when it reads). And no client's queue was ever full, because
/// senders stop before.
void check_slow_exclusion(const Index& index, Findings& findings) {
  for (const auto& [process, history] : index.processes()) {
    Reading reading;
    for (std::size_t i = 0; i < history.records.size(); ++i) {
      const HistoryRecord& record = history.records[i];
      reading.hear(record);
      if (record.kind != HistoryKind::kEnd) continue;
      if (record.text.starts_with(wire::kQueueFullReason)) {
        findings.add(to_string(process) + " was excluded because its queue was full",
                     {Place{process, i}});
      } else if (reading.for_long(record.time_ns) &&
                 record.text.starts_with(wire::kNotReadingReason)) {
        findings.add(to_string(process) + " was excluded as slow while it was reading",
                     {Place{process, i}});
      }
    }
  }
}

}  // namespace cohort::sim::checkers

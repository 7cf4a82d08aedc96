#include "services/plant_book/rules/lost_periods.h"

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const RecordLostPeriod& record) {
  if (COHORT_MUTANT("lost_period_not_recorded")) return {};
  std::vector<catalog::LostPeriod>& periods = change.book.recovery.lost_periods;
  catalog::LostPeriod period{static_cast<std::uint32_t>(periods.size() + 1), record.cause,
                             WallTime{record.from_ns}, WallTime{record.until_ns}};
  const bool is_repeat = std::ranges::any_of(periods, [&period](const auto& known) {
    return known.cause == period.cause && known.from == period.from && known.until == period.until;
  });
  if (is_repeat) return {};
  if (periods.size() == kMaxLostPeriods) {
    period.number = periods.back().number;
    period.from = std::min(period.from, periods.back().from);
    period.until = std::max(period.until, periods.back().until);
    periods.pop_back();
  }
  periods.push_back(std::move(period));
  return {};
}

Result<void> carry_out(Change& change, const CloseLostPeriod& close) {
  Book& book = change.book;
  if (auto valid = check_reason(book, close.reason); !valid) return valid;
  std::vector<catalog::LostPeriod>& periods = book.recovery.lost_periods;
  const auto period = std::ranges::find(periods, close.period, &catalog::LostPeriod::number);
  if (period == periods.end() || !period->is_open()) {
    return refused(cause::kPeriodNotOpen,
                   "there is no open lost period {}; to list them, run: cohort plant lost-periods",
                   close.period);
  }
  // A paused plant refuses track-ins, so the travelers cannot have been entered yet.
  if (auto running = check_not_paused(book); !running) return running;
  period->closed = WallTime{std::max<std::int64_t>(to_utc_ms(book, book.now_ms), 1) * 1'000'000};
  period->closed_by = book.origin.user;
  period->reason = close.reason;
  return {};
}

Result<void> carry_out(Change& change, const ShiftDueDates& shift) {
  if (COHORT_MUTANT("due_dates_follow_clock")) return {};
  std::vector<std::string> names;
  for (const auto& [name, lot] : change.book.active) names.push_back(name);
  for (const std::string& name : names) change.book.active.at(name).due_ms += shift.by_ms;
  return {};
}

Result<void> carry_out(Change& /*change*/, const ConfirmClock& /*confirm*/) {
  return refused(cause::kClockNotDoubted,
                 "the plant is not waiting for its clock, so there is nothing to confirm");
}

}  // namespace cohort::services::dispatch

#include "stations/host/job_wafers.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "platform/base/instrument.h"

namespace cohort::stations {
namespace {

bool has_slot_and_lot(const JobValue& report) {
  return report.slot != 0 && report.lot != JobValue::kUnknownLot;
}

/// Combines two reports of one wafer. A failure is never undone, but a skipped wafer can be
/// processed later in the job.
WaferOutcome combine_outcomes(WaferOutcome earlier, WaferOutcome later) {
  if (earlier == WaferOutcome::kFailed || later == WaferOutcome::kSkipped) return earlier;
  return later;
}

/// The reports of one lot, or those whose lot is unknown.
struct WaferTally {
  std::map<std::uint8_t, WaferOutcome> by_slot;
  /// Wafers whose slot is unknown, by the hash of their ID or else by a serial number.
  std::map<std::uint64_t, WaferOutcome> others;

  int count_others(WaferOutcome outcome) const {
    return static_cast<int>(std::ranges::count_if(
        others, [outcome](const auto& each) { return each.second == outcome; }));
  }
  int size() const { return static_cast<int>(by_slot.size() + others.size()); }
  /// Returns the number of wafers that the tool has processed, with or without success.
  int touched() const {
    const auto is_skipped = [](const auto& each) { return each.second == WaferOutcome::kSkipped; };
    return size() - count_others(WaferOutcome::kSkipped) -
           static_cast<int>(std::ranges::count_if(by_slot, is_skipped));
  }
};

class OutcomeResolver {
 public:
  OutcomeResolver(const ToolProfile& profile, const Job& job, std::span<const JobValue> reports,
                  EventLoss loss)
      : job_(job),
        tallies_(job.lots.size() + 1),
        counts_(profile.job.count_wafers && reports_wafers(profile)),
        holds_unverified_(profile.job.hold_unverified),
        is_uncertain_(loss == EventLoss::kExpected),
        suspects_loss_(loss == EventLoss::kSuspected) {
    int report_count = 0;
    for (const JobValue& each : reports) {
      if (each.outcome) add(each, *each.outcome, ++report_count);
    }
    choose_sample(profile.job);
    int wafers = 0;
    for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
      wafers += wafer_count(lot);
      shortfall_ += shortfall_of(lot);
    }
    shortfall_ = std::max(0, shortfall_ - unassigned().touched());
    // A tool that was told only one lot of a batch reports all wafers under that lot's name.
    is_uncertain_ |= job.lots.size() > 1 && profile.job.by == JobMethod::kRemoteCommand &&
                     !profile.job.end_names_all_lots && report_count >= wafers &&
                     std::ranges::count(tallies_, 0, &WaferTally::size) == std::ssize(job.lots);
  }

  LotOutcomes judge(std::size_t lot) const {
    const WaferTally& own = tallies_[lot];
    const int failed =
        own.count_others(WaferOutcome::kFailed) + unassigned().count_others(WaferOutcome::kFailed);
    const int missing = counts_ ? std::min(shortfall_of(lot), shortfall_) : 0;
    const std::optional<WaferOutcome> unnamed = judge_unnamed(lot, failed, missing);
    // If every slot has been reported, a failure without a slot can be that of any wafer.
    const bool doubts_all = std::cmp_equal(own.by_slot.size(), wafer_count(lot)) && failed > 0;
    LotOutcomes result{job_.lots[lot]};
    for (std::uint8_t slot = 1; slot <= limits::kMaxSampledWafers; ++slot) {
      if ((job_.carrier_of(lot).wafers >> (slot - 1) & 1U) == 0) continue;
      const auto reported = own.by_slot.find(slot);
      const bool is_named = reported != own.by_slot.end();
      std::optional<WaferOutcome> outcome = is_named ? std::optional(reported->second) : unnamed;
      if (doubts_all && outcome == WaferOutcome::kProcessed) outcome = WaferOutcome::kInDoubt;
      const bool may_skip = (sample_ && (missing == 0 || is_uncertain_)) || !counts_;
      if (outcome == WaferOutcome::kSkipped && may_skip) continue;
      if (outcome) result.wafers.push_back({slot, *outcome});
    }
    if (doubts_all || unnamed == WaferOutcome::kInDoubt) {
      result.unidentified_failed = static_cast<std::uint16_t>(failed);
      result.unidentified_skipped = static_cast<std::uint16_t>(
          is_uncertain_ || suspects_loss_ ? reported_skips(lot) : missing);
    }
    return result;
  }

 private:
  const WaferTally& unassigned() const { return tallies_.back(); }
  int wafer_count(std::size_t lot) const { return std::popcount(job_.carrier_of(lot).wafers); }

  void add(const JobValue& report, WaferOutcome outcome, int serial) {
    const std::size_t lot = job_.lots.size() == 1 ? 0 : report.lot;
    WaferTally& tally = tallies_[std::min(lot, job_.lots.size())];
    const std::uint64_t key = report.wafer != 0 ? report.wafer : static_cast<std::uint64_t>(serial);
    WaferOutcome& known = report.slot != 0 && lot < job_.lots.size()
                              ? tally.by_slot.try_emplace(report.slot, outcome).first->second
                              : tally.others.try_emplace(key, outcome).first->second;
    known = combine_outcomes(known, outcome);
  }

  void choose_sample(const JobRules& rules) {
    if (job_.wafer_check == WaferCheck::kSample) {
      int size = 0;
      for (const QuantitySample& each : job_.samples) size = std::max<int>(size, each.wafers);
      // Without a stated size, the check for missing values decides whether a sample is enough.
      sample_ = size != 0 ? size : rules.measured_wafers.value_or(1);
      return;
    }
    if (!rules.measured_wafers) return;
    // Any other tool reports either all wafers, or exactly the sample that its profile states.
    int expected = 0;
    int touched = unassigned().touched();
    for (std::size_t lot = 0; lot < job_.lots.size(); ++lot) {
      expected += std::min<int>(wafer_count(lot), *rules.measured_wafers);
      touched += tallies_[lot].touched();
    }
    if (touched == expected) sample_ = *rules.measured_wafers;
  }

  /// Returns how many more wafers the lot needs, apart from those that are skipped by slot.
  int shortfall_of(std::size_t lot) const {
    const WaferTally& own = tallies_[lot];
    if (sample_) return std::max(0, std::min(*sample_, wafer_count(lot)) - own.touched());
    return std::max(0, wafer_count(lot) - own.size() + own.count_others(WaferOutcome::kSkipped));
  }

  /// Returns the number of unidentified wafers that the tool should not have skipped, but did.
  int reported_skips(std::size_t lot) const {
    if (sample_ || !counts_) return 0;
    return tallies_[lot].count_others(WaferOutcome::kSkipped) +
           unassigned().count_others(WaferOutcome::kSkipped);
  }

  /// Returns the outcome of the lot's wafers whose slots no report names, if they have one.
  std::optional<WaferOutcome> judge_unnamed(std::size_t lot, int failed, int missing) const {
    const WaferTally& own = tallies_[lot];
    const int unnamed = wafer_count(lot) - static_cast<int>(own.by_slot.size());
    if (failed > 0) return WaferOutcome::kInDoubt;
    if (missing > 0 && reported_skips(lot) > 0) return WaferOutcome::kInDoubt;
    if (missing > 0 && is_uncertain_)
      return holds_unverified_ ? WaferOutcome::kInDoubt : WaferOutcome::kUnverified;
    if (missing > 0 && suspects_loss_) return WaferOutcome::kInDoubt;
    const bool has_other_reports = !own.others.empty() || !unassigned().others.empty();
    if (missing > 0) return has_other_reports ? WaferOutcome::kInDoubt : WaferOutcome::kSkipped;
    const bool is_complete =
        (counts_ && !sample_) || own.count_others(WaferOutcome::kProcessed) >= unnamed;
    return is_complete ? std::optional(WaferOutcome::kProcessed) : std::nullopt;
  }

  const Job& job_;
  std::vector<WaferTally> tallies_;  ///< One for each lot, and a last one for an unknown lot.
  bool counts_;                      ///< True if too few reports hold a lot.
  bool holds_unverified_;            ///< True if a report that may have been lost holds a lot too.
  bool is_uncertain_;                ///< True if a missing report proves nothing.
  bool suspects_loss_;               ///< True for EventLoss::kSuspected.
  std::optional<int> sample_;        ///< Wafers to report in each lot; unset for all.
  int shortfall_ = 0;                ///< Number of reports that the whole job lacks.
};

}  // namespace

bool reports_wafers(const ToolProfile& profile) {
  const auto has_result = [](const ConversationStep& step) {
    return step.record && step.record->result;
  };
  const auto results = profile.steps.find("results");
  return find_event(profile, Meaning::kWaferDone) != nullptr ||
         (results != profile.steps.end() && std::ranges::any_of(results->second, has_result));
}

std::vector<LotOutcomes> judge_wafers(const ToolProfile& profile, const Job& job,
                                      std::span<const JobValue> reports, EventLoss loss) {
  if (job.wafer_check == WaferCheck::kNone) return {};
  const OutcomeResolver resolver(
      profile, job, reports, COHORT_MUTANT("skipped_wafers_pass") ? EventLoss::kExpected : loss);
  std::vector<LotOutcomes> lots;
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    LotOutcomes outcomes = resolver.judge(lot);
    if (!outcomes.wafers.empty()) lots.push_back(std::move(outcomes));
  }
  return lots;
}

void add_wafer_results(std::vector<JobValue>& reports, std::span<const JobValue> results) {
  if (results.empty()) return;
  const auto is_same_wafer_known = [&results](const JobValue& report) {
    return has_slot_and_lot(report) ? std::ranges::all_of(results, has_slot_and_lot)
                                    : report.wafer != 0 && results.front().wafer != 0;
  };
  if (std::ranges::all_of(reports, is_same_wafer_known)) {
    reports.insert(reports.end(), results.begin(), results.end());
    return;
  }
  // The two lists cannot be matched, and a wafer must not count twice. A failure in either counts.
  std::vector<JobValue> shorter(results.begin(), results.end());
  if (shorter.size() >= reports.size()) std::swap(shorter, reports);
  const auto has_failed = [](const JobValue& each) {
    return each.outcome == WaferOutcome::kFailed;
  };
  if (std::ranges::count_if(shorter, has_failed) > std::ranges::count_if(reports, has_failed))
    std::ranges::copy_if(shorter, std::back_inserter(reports), has_failed);
}

bool lacks_wafer_reports(const JobResults& results) {
  return std::ranges::any_of(results.outcomes, [](const LotOutcomes& lot) {
    return std::ranges::any_of(lot.wafers, [](const SlotOutcome& each) {
      return each.outcome != WaferOutcome::kProcessed && each.outcome != WaferOutcome::kFailed;
    });
  });
}

}  // namespace cohort::stations

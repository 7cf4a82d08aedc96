#include "services/running/scheduling/queries/job_matcher.h"

#include <algorithm>
#include <limits>

#include "platform/base/instrument.h"
#include "services/catalog/scanned_id.h"

namespace cohort::services::scheduling {
namespace {

constexpr std::int64_t kNsPerMs = 1'000'000;
constexpr std::int64_t kMaxUnixMs = std::numeric_limits<std::int64_t>::max() / kNsPerMs;

constexpr std::int64_t kMaxDateErrorMs = 24 * stations::kPlantHour;

WallTime from_unix_ms(std::int64_t ms) {
  return {std::clamp(ms, -kMaxUnixMs, kMaxUnixMs) * kNsPerMs};
}

}  // namespace

JobMatcher::JobMatcher(const TraceFilter& filter, const stations::PlantClock& clock,
                       const std::vector<catalog::LostPeriod>& periods)
    : filter_(filter),
      clock_(clock),
      material_(catalog::normalize_id(filter.material)),
      period_{-kMaxUnixMs, kMaxUnixMs} {
  if (filter.from) period_.first_ms = filter.from->ns / kNsPerMs;
  if (filter.to) period_.last_ms = (filter.to->ns / kNsPerMs) - (filter.to->ns % kNsPerMs == 0);
  for (const catalog::LostPeriod& period : periods) {
    if (period.cause == catalog::loss::kClock)
      setbacks_.push_back({period.from.ns / kNsPerMs, period.until.ns / kNsPerMs});
  }
}

bool JobMatcher::may_be_misdated(const TimeSpan& utc_times) const {
  return std::ranges::any_of(setbacks_,
                             [&](const TimeSpan& each) { return each.overlaps(utc_times); });
}

TimeSpan JobMatcher::trusted_times(const JobView& job) const {
  const TimeSpan recorded = job.utc_times();
  if (!may_be_misdated(recorded)) return recorded;
  const auto [latest_start_ms, end_ms] = estimate_utc(job.plant_times);
  std::int64_t earliest_start_ms = latest_start_ms;
  if (job.earliest_start_ms && !COHORT_MUTANT("unfinished_job_dated_by_its_end"))
    earliest_start_ms = std::min(latest_start_ms, estimate_utc_ms(*job.earliest_start_ms));
  // A recall must not miss a wafer, so a wrong start is replaced by the earliest possible one.
  const auto corrected = [](std::int64_t utc_ms, std::int64_t first_ms, std::int64_t last_ms) {
    const bool is_wrong = utc_ms < first_ms - kMaxDateErrorMs || utc_ms > last_ms + kMaxDateErrorMs;
    const std::int64_t time_ms = is_wrong ? first_ms : utc_ms;
    return TimeSpan{time_ms, time_ms};
  };
  TimeSpan times = corrected(job.details.started_utc_ms, earliest_start_ms, latest_start_ms);
  times.extend(corrected(job.details.completed_utc_ms, end_ms, end_ms));
  return times;
}

std::int64_t JobMatcher::estimate_utc_ms(stations::PlantTime at_ms) const {
  const double elapsed_ms =
      (static_cast<double>(at_ms) - static_cast<double>(clock_.plant_start())) / clock_.factor();
  const std::int64_t start_ms = clock_.wall_start().ns / kNsPerMs;
  const auto limit = static_cast<double>(kMaxUnixMs);
  return start_ms + static_cast<std::int64_t>(std::clamp(elapsed_ms, -limit, limit));
}

TimeSpan JobMatcher::estimate_utc(const TimeSpan& plant_times) const {
  if (plant_times.empty()) return {};
  return {estimate_utc_ms(plant_times.first_ms), estimate_utc_ms(plant_times.last_ms)};
}

void JobMatcher::note_undetailed(const TimeSpan& plant_times) {
  if (filter_.material.empty() && filter_.recipe.empty()) return;
  const TimeSpan times = estimate_utc(plant_times);
  if (times.overlaps(period_)) unchecked_.extend(times);
}

void JobMatcher::note_similar_materials(const JobView& job) {
  const TimeSpan utc = trusted_times(job);
  if (job.details.materials.empty() || !overlaps(utc.empty() ? estimate_utc(job.plant_times) : utc))
    return;
  const std::string key = catalog::similarity_key(material_);
  for (const dispatch::Material& each : job.details.materials) {
    if (catalog::similarity_key(each.name) == key) similar_materials_.insert(each.name);
  }
}

std::int64_t JobMatcher::date_of(std::int64_t utc_ms, stations::PlantTime plant_ms) const {
  if (utc_ms != 0 && !may_be_misdated({utc_ms, utc_ms})) return utc_ms;
  const std::int64_t estimate = estimate_utc_ms(plant_ms);
  return utc_ms == 0 || std::abs(estimate - utc_ms) > kMaxDateErrorMs ? estimate : utc_ms;
}

bool JobMatcher::matches(const JobView& job) {
  if (!filter_.station.empty() && job.station != filter_.station) return false;
  const auto& materials = job.details.materials;
  const bool has_material =
      filter_.material.empty() || std::ranges::any_of(materials, [this](const auto& each) {
        return catalog::normalize_id(each.name) == material_;
      });
  if (!has_material && (filter_.recipe.empty() || job.details.recipe == filter_.recipe))
    note_similar_materials(job);
  if (!has_material || (!filter_.recipe.empty() && job.details.recipe != filter_.recipe)) {
    if (job.lacks_details()) note_undetailed(job.plant_times);
    return false;
  }
  if (const TimeSpan utc = trusted_times(job); !utc.empty()) return utc.overlaps(period_);
  const TimeSpan times = estimate_utc(job.plant_times);
  if (!times.overlaps(period_)) return false;
  estimated_.extend(times);
  return true;
}

bool JobMatcher::may_match(const JobSummary& summary) {
  using Key = JobSummary::Key;
  const auto allows = [&summary](Key key, const std::string& name) {
    return name.empty() || summary.may_contain(key, name);
  };
  if (!allows(Key::kStation, filter_.station)) return false;
  TimeSpan times = estimate_utc(summary.undated);
  times.extend(summary.dated);
  if (allows(Key::kMaterial, filter_.material) && allows(Key::kRecipe, filter_.recipe) &&
      (times.overlaps(period_) || may_be_misdated(summary.dated))) {
    return true;
  }
  note_undetailed(summary.undetailed);
  return false;
}

WallTime JobMatcher::start_of(const JobView& job) const {
  const TimeSpan utc = trusted_times(job);
  return from_unix_ms(utc.empty() ? estimate_utc_ms(job.plant_times.first_ms) : utc.first_ms);
}

void JobMatcher::add_warnings(Trace& trace) const {
  for (const std::string& id : similar_materials_) trace.add_near_match(id);
  if (!unchecked_.empty()) {
    trace.add_warning({"details-missing",
                       "some older steps have no record of their materials or recipe and were not "
                       "checked; to include them, trace by station and period only",
                       from_unix_ms(unchecked_.last_ms)});
  }
  if (!estimated_.empty()) {
    trace.add_warning({"times-estimated",
                       "some older steps have no dates, so their times were estimated from the "
                       "plant clock; allow a margin around the period",
                       from_unix_ms(estimated_.last_ms)});
  }
}

void JobMatcher::add_purge_warning(Trace& trace, stations::PlantTime purged_ms) const {
  const std::int64_t until_ms = estimate_utc_ms(purged_ms);
  if (period_.first_ms > until_ms) return;
  trace.add_warning({"archive-purged",
                     "lots older than plant.lot_retention_years were purged from the archive and "
                     "are not listed",
                     from_unix_ms(until_ms)});
}

}  // namespace cohort::services::scheduling

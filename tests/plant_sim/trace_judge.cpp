#include "tests/plant_sim/trace_judge.h"

#include "platform/base/feature_table.h"

namespace cohort::plant_sim {

namespace {

using scheduling::TraceFilter;

constexpr int kSampledJobs = 4;
constexpr Duration kTraceTimeout = seconds(10);
/// Maximum difference between a job's real start and the start that the plant records.
constexpr Duration kPeriodMargin = seconds(10);

bool meets_subject(const TraceFilter& filter, const PhysicalJob& job, const Carrier& carrier) {
  return !job.is_move() && (filter.station.empty() || filter.station == job.job.station) &&
         (filter.recipe.empty() || filter.recipe == job.job.recipe) &&
         (filter.material.empty() || job.materials_of(carrier).contains(filter.material));
}

}  // namespace

std::vector<TraceFilter> TraceJudge::choose_filters() {
  std::vector<const PhysicalJob*> jobs;
  std::set<std::string> materials;
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.is_move() || job.carriers.empty()) continue;
    jobs.push_back(&job);
    for (const Carrier& carrier : job.carriers) materials.merge(job.materials_of(carrier));
  }
  Random random(context_.scenario.seed, "recalls");
  std::vector<TraceFilter> filters;
  for (int i = 0; i < kSampledJobs && !jobs.empty(); ++i) {
    const PhysicalJob& job = *random.pick(jobs);
    filters.push_back({.station = job.job.station});
    if (!materials.empty()) filters.push_back({.material = random.pick(materials)});
    TraceFilter narrow{.station = random.chance(0.5) ? job.job.station : "",
                       .recipe = job.job.recipe};
    if (random.chance(0.4)) narrow.from = Context::wall_time(job.sent_at - kPeriodMargin);
    if (random.chance(0.4)) narrow.to = Context::wall_time(job.ended_at + kPeriodMargin);
    filters.push_back(std::move(narrow));
  }
  return filters;
}

void TraceJudge::start(Program& terminal, const std::vector<scheduling::LotDetail>& lots) {
  if (!FeatureSet(context_.options.level).has(feature::kCompleteHistory)) return;
  for (const scheduling::LotDetail& lot : lots) {
    const std::string status = lot.awaits_shipment       ? "finished"
                               : lot.state == "finished" ? "shipped"
                                                         : lot.state;
    for (const auto& slot : lot.wafer_slots) whereabouts_[slot.wafer] = status + " in " + lot.lot;
    for (const auto& scrap : lot.scraps) {
      whereabouts_[scrap.wafer] = "scrapped in " + lot.lot;
      if (!scrap.station.empty()) scrapped_in_step_.emplace(scrap.wafer, scrap.step, scrap.station);
    }
  }
  for (const TraceFilter& filter : choose_filters()) {
    ++open_queries_;
    terminal.scheduler.spawn(
        when_done(scheduling::trace_all(*terminal.process, filter, kTraceTimeout),
                  [this, filter](const Result<scheduling::Trace>& trace) {
                    --open_queries_;
                    if (trace) return check(filter, *trace);
                    context_.fail("trace", "cannot trace: {}", trace.error().text);
                  }));
  }
}

const char* TraceJudge::find_exemption(const TraceFilter& filter, const TrackedWafer& wafer,
                                       const PhysicalJob& job) const {
  const bool is_recorded = wafer.recorded_jobs.contains(&job);
  if (!is_recorded && job.sent_at < context_.data_lost_at) return "the job preceded a data loss";
  const bool needs_details = !filter.material.empty() || !filter.recipe.empty() || !is_recorded;
  if (needs_details && job.sent_at - kClockTolerance <= context_.upgraded_at)
    return "the step ran before the upgrade";
  return nullptr;
}

std::map<std::string, TraceJudge::Expectation> TraceJudge::expect_wafers(
    const TraceFilter& filter) {
  std::map<std::string, Expectation> expected;
  for (const PhysicalJob& job : floor_.jobs()) {
    const WallTime earliest = Context::wall_time(job.sent_at - kPeriodMargin);
    const WallTime latest = Context::wall_time(job.ended_at + kPeriodMargin);
    const bool is_in_period =
        filter.from.value_or(earliest) <= earliest && latest <= filter.to.value_or(latest);
    for (const Carrier& carrier : job.carriers) {
      if (!meets_subject(filter, job, carrier)) continue;
      for (const std::string& name : carrier.wafers) {
        const TrackedWafer* const wafer = wafers_.find(name);
        if (wafer == nullptr || !wafer->is_followed) continue;
        Expectation& each = expected[name];
        // Without the tool's report, the plant assumes the longest possible job.
        each.is_allowed |=
            !filter.to || earliest < *filter.to || !wafer->recorded_jobs.contains(&job);
        if (!is_in_period || job.run_key.empty()) continue;
        const char* const exemption = find_exemption(filter, *wafer, job);
        if (exemption == nullptr) ++each.min_jobs;
        if (exemption != nullptr) each.exemption = exemption;
      }
    }
  }
  return expected;
}

void TraceJudge::check(const TraceFilter& filter, const scheduling::Trace& trace) {
  const std::string query = wire::to_message(filter).to_json();
  context_.trace("trace {}: {} wafers", query, trace.wafers.size());
  context_.count("recalls checked");
  std::map<std::string, Expectation> expected = expect_wafers(filter);
  for (scheduling::Trace::Wafer row : trace.wafers) {
    row.wafer = unmarked(row.wafer);
    const TrackedWafer* const wafer = wafers_.find(row.wafer);
    if (wafer != nullptr && !wafer->is_followed) continue;
    Expectation each = expected[row.wafer];
    // The plant cannot know whether a wafer broke before or after the tracked-in tool started.
    each.is_allowed |= row.jobs == 1 && scrapped_in_step_.contains(
                                            {row.wafer, row.first_job.step, row.first_job.station});
    expected.erase(row.wafer);
    if (row.status + " in " + row.lot != whereabouts_[row.wafer]) {
      context_.fail("trace", "{} lists wafer {} as {} in {}, but it is {}", query, row.wafer,
                    row.status, row.lot, whereabouts_[row.wafer]);
    } else if (row.jobs < each.min_jobs) {
      context_.fail("trace", "{} counts {} of the {} jobs of wafer {}", query, row.jobs,
                    each.min_jobs, row.wafer);
    } else if (!each.is_allowed && row.first_job.outcome == "unfinished") {
      context_.exempt("trace", "an unresolved job had not reached the wafer", row.wafer);
    } else if (!each.is_allowed && wafer != nullptr &&
               wafer->recorded_jobs.size() < wafer->state.jobs.size() &&
               wafer->first_seen_at < context_.data_lost_at) {
      context_.exempt("trace", "the job preceded a data loss", row.wafer);
    } else if (!each.is_allowed) {
      context_.fail("trace", "{} lists wafer {} for step {} at {}, which does not match", query,
                    row.wafer, row.first_job.step, row.first_job.station);
    }
  }
  for (const auto& [name, each] : expected) {
    if (each.min_jobs > 0) context_.fail("trace", "{} omits wafer {}", query, name);
    if (each.exemption != nullptr) context_.exempt("trace", each.exemption, name);
  }
}

}  // namespace cohort::plant_sim

#include "tests/plant_sim/evidence_judge.h"

#include <cmath>

#include "platform/base/feature_table.h"
#include "services/clients/station_service/api.h"
#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

namespace {

/// Time that both ends may need to notice a broken link and to replace it.
constexpr Duration kRelinkTime = seconds(10);
constexpr Duration kMaxUnlinkedTime = seconds(30);
constexpr Duration kProfileT3 = seconds(3);
constexpr double kValueTolerance = 1e-6;

bool is_stopped_by_plant(const dispatch::Lot* lot) {
  if (lot == nullptr) return true;
  if (is_over(lot->state)) return lot->state != dispatch::LotState::kFinished;
  // Hold reasons from the command generator start with '<'.
  return lot->question.order != 0 ||
         std::ranges::any_of(
             lot->holds, [](const dispatch::Hold& hold) { return !hold.reason.starts_with('<'); });
}

}  // namespace

void EvidenceJudge::observe(const dispatch::Book& book) {
  if (!context_.scenario.has("dialects")) return;
  on_host_fault(cluster_.is_complete() ? cluster_.last_exit() : context_.now());
  if (!book.rules().has(feature::kPermits)) last_old_level_ = context_.now();
  std::set<std::string> open;
  for (const auto& [id, order] : book.orders) open.insert(cluster_.state().key_of(id));
  std::set<std::string> unresolved;
  for (const auto& [id, lot] : book.active) {
    if (lot.question.order != 0) unresolved.insert(cluster_.state().key_of(lot.question.order));
  }
  for (const auto& [key, setup] : cluster_.dialects().setups()) {
    Outcome& outcome = outcomes_[key];
    // A power failure can reopen an order whose result was not yet on disk.
    if (open.contains(key)) {
      outcome = {};
      continue;
    }
    // The order can also be reopened and closed again between two calls.
    const bool is_unresolved = unresolved.contains(key);
    if (outcome.is_closed && (outcome.was_unresolved || !is_unresolved)) continue;
    outcome = close(key, setup, book);
    outcome.was_unresolved = is_unresolved;
    if (is_unresolved) outcome.is_held = true;
  }
}

bool EvidenceJudge::has_member_since(const std::string& service, Duration since) const {
  return std::ranges::any_of(cluster_.find(service), [since](const Program* member) {
    // A member on an excluded host is still running, but its notes are lost to the group.
    return member->ready_at < since && member->process->may_act();
  });
}

EvidenceJudge::Outcome EvidenceJudge::close(const std::string& key, const JobSetup& setup,
                                            const dispatch::Book& book) {
  using enum Trait;
  Outcome outcome{.is_closed = true};
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.job.key == key) outcome.job = &job;
  }
  outcome.is_held =
      outcome.job == nullptr || is_stopped_by_plant(book.lot(outcome.job->job.lots.front()));
  const DialectTool& tool = cluster_.dialects().tool(setup.station);
  const Dialect& dialect = tool.dialect();
  const Duration since = setup.began_at - kRelinkTime;
  if (tool.unreliable_at() > since || last_old_level_ > since) return outcome;
  const auto kind = floor_.tool(setup.station).model.family.kind;
  const bool has_survivor =
      has_member_since(services::station_service::owner_of(kind), setup.began_at);
  outcome.is_undisturbed = std::max(host_fault_until_, tool.disconnected_at()) < since;
  outcome.has_all_events = outcome.is_undisturbed || (has_survivor && dialect.has(kSpool));
  if (outcome.job == nullptr) {
    if (outcome.is_undisturbed ||
        (!setup.is_complete && has_survivor && has_member_since(scheduling::kGroup, since)))
      outcome.evidence = "was not told to start the job";
  } else if (outcome.job->state == stations::JobState::kCompleted) {
    const Duration deleted_at = tool.gem().report_deleted_at();
    if (has_survivor && deleted_at > outcome.job->sent_at && deleted_at < outcome.job->ended_at)
      context_.fail("secs", "a report of {} was deleted during job {}", setup.station, key);
    if (outcome.is_undisturbed && (!dialect.has(kNoEvents) || dialect.has(kKeepsEndedJobs)))
      outcome.evidence = "completed the job without any fault";
    if (outcome.has_all_events && dialect.has(kJobNames, kLotLists))
      outcome.evidence = "reported the job's end by name";
    if (has_survivor && dialect.has(kRunLog)) outcome.evidence = "has the job in its run log";
  }
  return outcome;
}

std::string EvidenceJudge::evidence_for(std::uint64_t order) const {
  const auto found = outcomes_.find(cluster_.state().key_of(order));
  return found == outcomes_.end() ? "" : found->second.evidence;
}

void EvidenceJudge::check_links(const dispatch::Book& book) {
  const Duration now = context_.now();
  if (!context_.scenario.has("dialects") || !book.rules().has(feature::kPermits)) return;
  floor_.install(book.model);
  const auto earlier = std::exchange(unlinked_since_, {});
  for (const stations::Station& station : book.model.stations) {
    const std::string& name = station.name;
    const Tool& tool = floor_.tool(name);
    if (station.is_manual || !tool.has_dialect || !tool.is_reachable ||
        now <= std::max(host_fault_until_, tool.lossy_until))
      continue;
    if (cluster_.dialects().tool(name).gem().is_communicating()) continue;
    // This check does not run during an outage, so an earlier entry may predate one.
    unlinked_since_[name] =
        earlier.contains(name) ? std::max(earlier.at(name), host_fault_until_) : now;
    if (now - unlinked_since_[name] > kMaxUnlinkedTime)
      context_.fail("liveness", "{} is reachable, but has no link to the plant", name);
  }
}

void EvidenceJudge::check_histories(const std::vector<scheduling::LotDetail>& lots) {
  for (const scheduling::LotDetail& lot : lots) {
    for (const auto& step : lot.history) check_step(step);
    for (const auto& group : lot.wafer_groups) {
      for (const auto& step : group.history) check_step(step);
    }
  }
}

void EvidenceJudge::check_step(const scheduling::LotDetail::Step& step) {
  const auto found = outcomes_.find(step.key);
  if (found == outcomes_.end() || found->second.job == nullptr) return;
  const Outcome& outcome = found->second;
  const PhysicalJob& job = *outcome.job;
  if (job.sent_at - kRelinkTime < last_old_level_)
    return context_.exempt("values", "the step ran before the upgrade", step.key);
  if (!job.values.empty()) check_values(step, outcome);
  if (job.reports_wafers) check_wafers(step, outcome);
  const Dialect& dialect = cluster_.dialects().tool(job.job.station).dialect();
  const bool hides_aborts =
      dialect.has(Trait::kNoEvents) && !dialect.has(Trait::kRunLog, Trait::kKeepsEndedJobs);
  if (hides_aborts && !outcome.is_held) {
    context_.fail("history", "job {} counts as complete, but an abort at {} would look the same",
                  step.key, step.station);
  }
  const Duration recorded = true_duration(step.completed_ms - step.started_ms);
  const Duration actual = job.ended_at - job.sent_at;
  // Without events, a job is dated by the last poll that found it running.
  const bool may_miss_poll = dialect.has(Trait::kNoEvents) && dialect.has(Trait::kSlowReplies);
  const Duration tolerance = kClockTolerance + (may_miss_poll ? kProfileT3 : Duration(0));
  if (recorded + tolerance >= actual) return;
  if (!outcome.is_undisturbed || outcome.is_held)
    return context_.exempt("job-times", "a fault touched the job, or the lot was held", step.key);
  context_.fail("job-times", "job {} took {} ms at {}, but the history shows {} ms", step.key,
                to_millis(actual), step.station, to_millis(recorded));
}

void EvidenceJudge::check_wafers(const scheduling::LotDetail::Step& step, const Outcome& outcome) {
  constexpr const char* kChecker = "wafer-results";
  const PhysicalJob& job = *outcome.job;
  if (step.wafer_outcomes.empty() && step.omitted_outcomes == 0 && !step.details_omitted) {
    if (outcome.was_unresolved) return context_.count("wafers resolved with their job");
    // A measurement may be a sample, and a count of wafers does not say which ones were in it.
    const bool has_failures = std::ranges::any_of(job.bad_wafers, [](const auto& each) {
      return each.second == stations::WaferOutcome::kFailed;
    });
    if (step.missing_values > 0 && outcome.is_held && !has_failures && !job.bad_wafers.empty() &&
        cluster_.dialects().tool(job.job.station).dialect().has(Trait::kWafersByCount))
      return;
    if (job.sent_at - kRelinkTime <= context_.upgraded_at || !outcome.is_undisturbed)
      return context_.exempt(kChecker, "the job ran before the upgrade, or was recovered",
                             step.key);
    return context_.fail(kChecker, "job {} has no wafer outcomes", step.key);
  }
  const Dialect& dialect = cluster_.dialects().tool(job.job.station).dialect();
  const bool is_named = dialect.has(Trait::kWafersBySlot) || !dialect.has(Trait::kUnnamedEvents);
  const bool is_alone =
      !dialect.has(Trait::kOperatorRuns) && !floor_.tool(job.job.station).has_run_other_material;
  const bool may_lack_reports = !outcome.is_undisturbed || (!is_named && !is_alone);
  const bool holds_unverified = dialect.has(Trait::kHoldsUnverified);
  for (const auto& [wafer, slot, recorded] : step.wafer_outcomes) {
    context_.count("wafer outcomes checked");
    const auto bad = job.bad_wafers.find(wafer);
    const std::string_view actual =
        bad == job.bad_wafers.end() ? "processed" : to_string(bad->second);
    if (recorded == "unverified") {
      if (holds_unverified)
        context_.fail(kChecker, "wafer {} of job {} is unverified, but not held", wafer, step.key);
      if (!may_lack_reports)
        context_.fail(kChecker, "wafer {} is unverified, but job {} lost no event", wafer,
                      step.key);
      if (actual != "processed")
        context_.exempt(kChecker, "the report was lost, and job.hold_unverified is off", wafer);
    } else if (job.unwaived_wafers.contains(wafer)) {
      context_.fail(kChecker, "wafer {} was {} in job {}, and went on without a decision", wafer,
                    actual, step.key);
    } else if (recorded == "in-doubt" && holds_unverified && may_lack_reports) {
      context_.count("wafers held for a lost report");
    } else if (recorded == "in-doubt" ? job.bad_wafers.empty() : recorded != actual) {
      context_.fail(actual == "processed" ? "needless-hold" : kChecker,
                    "wafer {} was {} in job {}, but is recorded as {}", wafer, actual, step.key,
                    recorded);
    }
  }
}

void EvidenceJudge::check_values(const scheduling::LotDetail::Step& step, const Outcome& outcome) {
  const PhysicalJob& job = *outcome.job;
  std::map<std::uint8_t, double> missing = job.values;
  const std::vector<std::string>& wafers = job.carriers.front().wafers;
  double sum = 0;
  for (const auto& [wafer, slot, value, site, verdict] : step.wafer_values) {
    const auto real = job.values.find(static_cast<std::uint8_t>(slot));
    const auto index = static_cast<std::size_t>(std::distance(job.values.begin(), real));
    if (real == job.values.end() || std::abs(real->second - value) > kValueTolerance ||
        index >= wafers.size() || wafers[index] != wafer) {
      return context_.fail(
          "values", "job {} shows {} for wafer {} in slot {}, which {} did not measure in that job",
          step.key, value, wafer, slot, step.station);
    }
    missing.erase(real->first);
    sum += value;
    context_.count("values checked");
  }
  if (std::abs(step.measured.value_or(0) * static_cast<double>(step.wafer_values.size()) - sum) >
      kValueTolerance)
    context_.fail("values", "the mean of job {} differs from that of its wafers", step.key);
  const bool is_outside = std::ranges::any_of(job.values, [&](const auto& each) {
    return job.limits && !job.limits->is_within(each.second);
  });
  if (!outcome.is_held && (is_outside || !missing.empty())) {
    context_.fail("values", "lot {} was not held after job {}, although values are {}",
                  job.job.lots.front(), step.key, missing.empty() ? "out of limits" : "missing");
  }
  const Dialect& dialect = cluster_.dialects().tool(job.job.station).dialect();
  const bool has_names =
      dialect.has(Trait::kValuesByCarrier, Trait::kValuesByWaferId, Trait::kNestedValues);
  // An operator's run overwrites the results, and its unnamed values are ambiguous.
  const bool is_alone = outcome.is_undisturbed && !dialect.has(Trait::kOperatorRuns) &&
                        !floor_.tool(job.job.station).has_run_other_material;
  if (step.missing_values == 0) return;
  if (has_names ? !outcome.has_all_events : !is_alone)
    return context_.exempt("needless-hold", "the values may have been lost or ambiguous", step.key);
  // A value that equals the wafer's row from the tool's previous job looks like that old row.
  const PhysicalJob* previous = nullptr;
  for (const PhysicalJob& other : floor_.jobs()) {
    if (&other == &job) break;
    if (other.job.station == job.job.station && !other.values.empty()) previous = &other;
  }
  const auto is_repeated = [previous](const auto& each) {
    return previous != nullptr && std::ranges::count(previous->values, each) > 0;
  };
  if (!missing.empty() && std::ranges::all_of(missing, is_repeated))
    return context_.exempt("needless-hold", "the tool repeated a value exactly", step.key);
  context_.fail("needless-hold", "job {} lacks {} values that {} has reported", step.key,
                step.missing_values, step.station);
}

}  // namespace cohort::plant_sim

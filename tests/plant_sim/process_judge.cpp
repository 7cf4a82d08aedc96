#include "tests/plant_sim/process_judge.h"

namespace cohort::plant_sim {
namespace {

bool is_within_limits(const Reading& reading) {
  return std::ranges::all_of(reading.sites,
                             [&](double value) { return reading.quantity.is_within(value); });
}

/// Returns true if a person has decided to leave the wafer's present resist on it.
bool is_strip_waived(const TrackedWafer& wafer) {
  return std::ranges::any_of(wafer.waivers, [&](const Waiver& waiver) {
    return waiver.at >= wafer.state.coat->sent_at &&
           (waiver.kind == WaiverKind::kBypass || waiver.process == Process::kStrip);
  });
}

}  // namespace

void ProcessJudge::on_start(TrackedWafer& wafer, const PhysicalJob& job) {
  check_defects(wafer);
  if (process_of(job.job.recipe) != Process::kCoat) return;
  context_.count("coats checked");
  if (wafer.state.coat == nullptr) return;
  if (is_strip_waived(wafer)) return context_.count("waived resist");
  context_.fail("resist", "{} coats wafer {}, which still has the resist from {} ms",
                job.job.station, wafer.name, to_millis(wafer.state.coat->ended_at));
}

void ProcessJudge::on_completion(TrackedWafer& wafer) {
  const PhysicalJob& job = *wafer.state.jobs.back();
  if (wafer.state.is_exposed && process_of(job.job.recipe) == Process::kExpose)
    check_exposure(wafer, job);
  wafer.resist_limit_ms.reset();
  check_readings(wafer, job);
  if (job.bad_wafers.contains(wafer.name))
    wafer.defects.push_back(
        {"wafer-results", {}, job.sent_at, {WaiverKind::kWaferResult}, false, &job});
  if (!job.limits || !wafer.state.result) return;
  context_.count("results checked");
  if (job.limits->is_within(*wafer.state.result)) return;
  wafer.defects.push_back({"result",
                           fmt::format("measured {:.4g} at step {}, outside the limits",
                                       *wafer.state.result, job.job.step),
                           job.sent_at,
                           {WaiverKind::kBadResult, WaiverKind::kMissingResult}});
}

/// A sample stands for all wafers of its box.
void ProcessJudge::check_readings(TrackedWafer& wafer, const PhysicalJob& job) {
  const Carrier& box = job.carrier_with(wafer.name);
  for (const Reading& reading : box.readings) {
    if (is_within_limits(reading)) continue;
    wafer.defects.push_back(
        {"result",
         fmt::format("has {} outside its limits at step {}", reading.quantity.name, job.job.step),
         job.sent_at,
         {WaiverKind::kBadResult, WaiverKind::kMissingResult},
         false,
         nullptr,
         &box});
  }
}

void ProcessJudge::check_exposure(TrackedWafer& wafer, const PhysicalJob& job) {
  const PhysicalJob& coat = *wafer.state.coat;
  Defect defect{"resist", {}, coat.sent_at, {WaiverKind::kQueueTime}, true};
  const auto limit =
      std::ranges::find(wafer.route.queue_limits, job.job.step, &stations::QueueLimit::to_step);
  std::optional<PlantTime> max_age_ms = wafer.resist_limit_ms;
  if (limit == wafer.route.queue_limits.end()) {
    defect.waived_by.push_back(WaiverKind::kModelLift);
  } else {
    max_age_ms = limit->limit_ms;
  }
  if (!max_age_ms) return;
  context_.count("exposures checked");
  const Duration age = job.sent_at - coat.ended_at;
  if (age <= true_duration(*max_age_ms) + kClockTolerance) return;
  const auto coat_step = static_cast<std::uint16_t>(job.job.step - 1);
  if (wafer.is_lifted(WaiverKind::kLiftedLimit, coat_step, job.job.step, coat.sent_at))
    return context_.count("waived resist");
  const bool is_from_other_layer = wafer.last_run(coat_step) != &coat;
  if (is_from_other_layer && is_strip_waived(wafer)) return context_.count("waived resist");
  defect.text = fmt::format("was exposed with resist that was {} ms old, against a limit of {} ms",
                            to_millis(age), to_millis(true_duration(*max_age_ms)));
  wafer.defects.push_back(std::move(defect));
}

void ProcessJudge::check_defects(TrackedWafer& wafer) {
  for (const Defect& defect : std::exchange(wafer.defects, {})) {
    // The operator takes the readings at the track-out, and an edit may have removed one by then.
    const Carrier* const box = defect.measured_box;
    if (box != nullptr && std::ranges::all_of(box->readings, is_within_limits)) continue;
    const PhysicalJob& job = *wafer.state.jobs.back();
    const auto is_given = [&](WaiverKind kind) { return wafer.has_waiver(kind, defect.since); };
    if (std::ranges::any_of(defect.waived_by, is_given)) {
      context_.count(fmt::format("waived {}", defect.checker));
    } else if (defect.bad_job != nullptr) {
      // EvidenceJudge knows whether the plant could have known.
      defect.bad_job->unwaived_wafers.insert(wafer.name);
    } else if (defect.depends_on_route && wafer.route_edited_at >= job.sent_at) {
      context_.exempt(defect.checker, "the limit was edited during the step", wafer.name);
    } else if (job.sent_at <= context_.upgraded_at) {
      context_.exempt(defect.checker, "the step ran before the upgrade", wafer.name);
    } else {
      context_.fail(defect.checker, "wafer {} {}, and goes on without a waiver", wafer.name,
                    defect.text);
    }
  }
}

void ProcessJudge::check_record(const TrackedWafer& wafer, std::size_t n,
                                const services::scheduling::LotDetail::Step& record,
                                bool is_shipped) {
  const std::vector<const PhysicalJob*>& jobs = wafer.state.jobs;
  const PhysicalJob& job = *jobs[n];
  const bool is_last = n + 1 == jobs.size();
  if (!job.measures() || (record.measured && record.missing_values == 0)) return;
  if (is_last && !is_shipped) return;
  const Duration until = is_last ? Duration::max() : jobs[n + 1]->sent_at;
  if (wafer.has_waiver(WaiverKind::kMissingResult, job.sent_at, until))
    return context_.count("waived result");
  if (job.sent_at <= context_.upgraded_at)
    return context_.exempt("result", "the step ran before the upgrade", wafer.name);
  // A data loss can remove the result of a step that the wafer has left long ago.
  const auto loss = std::ranges::upper_bound(context_.data_losses, job.sent_at);
  if (loss != context_.data_losses.end() && wafer.has_waiver(WaiverKind::kMissingResult, *loss))
    return context_.count("waived result");
  context_.fail("result", "wafer {} has no result for step {}, and went on without a waiver",
                wafer.name, record.step);
}

void ProcessJudge::check_shipment(TrackedWafer& wafer, const stations::PlantModel& model) {
  check_defects(wafer);
  check_owed_results(wafer);
  check_layers(wafer, model);
}

void ProcessJudge::check_owed_results(const TrackedWafer& wafer) {
  Duration processed_at = Duration::min();  // Latest start of any earlier step.
  for (const auto& [step, run] : wafer.runs) {
    const bool is_outdated = run.job->measures() && run.job->sent_at < processed_at;
    processed_at = std::max(processed_at, run.job->sent_at);
    if (!is_outdated || run.is_rework_only || wafer.route.rework_origin(step) != 0) continue;
    const bool is_waived = std::ranges::any_of(wafer.waivers, [&](const Waiver& waiver) {
      return waiver.at >= processed_at &&
             (waiver.kind == WaiverKind::kOwedResult ||
              (waiver.kind == WaiverKind::kSkip && waiver.step == step));
    });
    if (is_waived) {
      context_.count("waived result");
    } else if (run.job->sent_at <= context_.upgraded_at) {
      context_.exempt("result", "the step ran before the upgrade", wafer.name);
    } else {
      context_.fail("result", "wafer {} was reworked after step {}, and ships without a new result",
                    wafer.name, step);
    }
  }
}

void ProcessJudge::check_layers(const TrackedWafer& wafer, const stations::PlantModel& model) {
  const auto needed = std::ranges::count(
      wafer.route.steps, Process::kEtch,
      [&](std::size_t recipe) { return process_of(model.recipes[recipe].name); });
  if (needed == 0) return;
  context_.count("layers checked");
  if (wafer.state.layers >= needed) return;
  const auto skips = std::ranges::count_if(wafer.waivers, [](const Waiver& waiver) {
    return waiver.process != Process::kOther && waiver.process != Process::kStrip;
  });
  // A lot that starts at a later step has had a part of its first layer elsewhere.
  if (wafer.state.layers + skips + (wafer.first_step > 1 ? 1 : 0) >= needed)
    return context_.count("waived layers");
  context_.fail("layers", "wafer {} ships with {} of its {} layers", wafer.name, wafer.state.layers,
                needed);
}

}  // namespace cohort::plant_sim

#include "tests/plant_sim/chart_wait_judge.h"

#include <algorithm>

#include "sensors/runs/run_record.h"
#include "services/clients/charts/api.h"

namespace cohort::plant_sim {
namespace {

constexpr std::size_t kMaxWaitCharts = 4;

sensors::SensorInfo gauge_of(const std::string& station) {
  return {station + ".gauge", station, "gauge", "Pa"};
}

bool names_check_of(const std::string& waiver_text, const PhysicalJob& job) {
  return waiver_text.ends_with(fmt::format("for job {}", job.run_id));
}

/// Returns true for the release of the run's hold, and for a waiver of its check.
bool is_waiver_for(const dispatch::LotNote& note, const PhysicalJob& job) {
  return note.text.contains("run " + job.job.key + ",") ||
         note.text.contains("run " + job.job.key + " skipped") ||
         (names_check_of(note.text, job) && !note.reason.starts_with("the chart was removed"));
}

}  // namespace

void ChartWaitJudge::save_charts() {
  const stations::PlantModel& model = cluster_.book().model;
  const stations::Route& route = model.route_of(model.products.front());
  std::size_t count = 0;
  for (const std::size_t index : std::set{route.steps.front(), route.steps.back()}) {
    const stations::Recipe& recipe = model.recipes[index];
    for (const stations::Station& station : model.stations) {
      if (station.family != recipe.family || ++count > kMaxWaitCharts) continue;
      save_chart(station.name, recipe.name);
    }
  }
}

void ChartWaitJudge::save_chart(const std::string& station, const std::string& recipe) {
  const sensors::SensorInfo gauge = gauge_of(station);
  if (!cluster_.history().declare(gauge)) return;  // The station's name is too long for a sensor.
  services::charts::SaveChart command;
  command.chart.name = fmt::format("gate{}", random_.between(0, 999'999'999));
  command.chart.spec.source = {.sensor = gauge.name, .recipe = recipe, .station = station};
  command.chart.spec.rules = sensors::spc::rule_bit(1);
  command.chart.baseline = {.process = {0, 1}, .unit = gauge.unit};
  command.chart.holds_lots = true;
  Program& terminal = *people_.terminal(random_);
  terminal.scheduler.spawn(
      when_done(services::charts::save(*terminal.process, command, people_.engineer()),
                [=, this](const auto& reply) {
                  if (!reply)
                    return context_.fail("chart-wait", "cannot save: {}", reply.error().text);
                  saved_at_[{station, recipe}] = context_.now();
                }));
}

void ChartWaitJudge::on_completed(const PhysicalJob& job) {
  const auto saved = saved_at_.find({job.job.station, job.job.recipe});
  if (saved == saved_at_.end()) return;
  Run run{&job};
  if (random_.chance(0.2))
    run.fate = random_.pick({Fate::kViolation, Fate::kNoReadings, Fate::kLost});
  const Duration delay = random_.chance(0.3) ? random_.duration_ms(0, 4'000) : Duration(0);
  run.stored_at = context_.now() + delay;
  if (run.fate != Fate::kLost) context_.after(delay, [this, run] { store_run(run); });
  if (job.sent_at <= saved->second) return;
  context_.count("chart results owed");
  for (const Carrier& carrier : job.carriers) {
    for (const std::string& wafer : carrier.wafers) owed_[wafer].push_back(run);
  }
  // A user can waive the check before poll() notices the job's end, so read such waivers again.
  std::erase_if(seen_waivers_,
                [&job](const auto& seen) { return names_check_of(std::get<2>(seen), job); });
  if (random_.chance(0.1)) context_.after(seconds(1), [this] { waive_a_check(); });
}

void ChartWaitJudge::store_run(const Run& run) {
  const stations::Job& job = run.job->job;
  // The offset keeps the readings of simultaneous runs apart.
  const WallTime end{context_.wall_now().ns + (10 * static_cast<std::int64_t>(run.job->run_id))};
  sensors::Run stored{job.key, job.station, job.recipe, {end.ns - 1}, end};
  stored.route_step = job.step;
  for (const Carrier& carrier : run.job->carriers) stored.lots.push_back({carrier.lot});
  sensors::Store& history = cluster_.history();
  const sensors::SensorId sensor = history.find(gauge_of(job.station).name).value();
  if (run.fate != Fate::kNoReadings) {
    history.append(sensor, {.time = end, .value = run.fate == Fate::kGood ? 0.5 : 4.0}).value();
  }
  history.append_progress({{sensor, {{end.ns + 1}, ""}}}).value();
  sensors::append_run(history, stored).value();
  context_.trace("chart: run {} of {} is stored; {}", job.key, stored.lot_names(),
                 run.fate == Fate::kGood ? "good" : "bad or empty");
}

void ChartWaitJudge::waive_a_check() {
  for (const auto& [name, lot] : cluster_.book().active) {
    if (awaited_check(lot) == nullptr) continue;
    people_.send({dispatch::WaiveChartCheck{name, "<urgent>"}},
                 {random_.between<std::uint64_t>(0, 999'999), "waive"});
    return;
  }
}

void ChartWaitJudge::poll() {
  if (saved_at_.empty()) return;
  std::erase_if(suspicions_, [this](const Suspicion& each) { return check_suspicion(each); });
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.is_move() || job.state != stations::JobState::kCompleted || job.awaits_entry) continue;
    if (completed_jobs_.insert(&job).second) on_completed(job);
  }
  for (; checked_jobs_ < floor_.jobs().size(); ++checked_jobs_) {
    const PhysicalJob& job = floor_.jobs()[checked_jobs_];
    if (job.is_move() || job.order == 0) continue;
    for (const Carrier& carrier : job.carriers) {
      for (const std::string& wafer : carrier.wafers) {
        check_wafer(wafer, cluster_.book().lot(carrier.lot), job.sent_at,
                    "starts job " + job.job.key);
      }
    }
  }
}

void ChartWaitJudge::observe(const dispatch::Book& book) {
  if (owed_.empty()) return;
  for (const auto& [name, lot] : book.active) observe_lot(book, lot);
  for (const auto& [name, lot] : book.past) {
    if (lot.state != dispatch::LotState::kFinished || !finished_lots_.insert(lot.serial).second)
      continue;
    observe_lot(book, lot);
    for (const std::string& wafer : wafer_names(book, lot)) {
      check_wafer(wafer, &lot, context_.now(), "ships in lot " + name);
    }
  }
}

void ChartWaitJudge::observe_lot(const dispatch::Book& book, const dispatch::Lot& lot) {
  const auto settle = [&](const auto& is_settled) {
    for (const std::string& wafer : wafer_names(book, lot)) {
      if (owed_.contains(wafer)) std::erase_if(owed_.at(wafer), is_settled);
    }
  };
  const auto read = [&](const std::vector<dispatch::LotNote>& notes) {
    for (const dispatch::LotNote& note : notes) {
      if (note.kind != dispatch::NoteKind::kWaiver) continue;
      if (!seen_waivers_.emplace(lot.serial, note.at_ms, note.text).second) continue;
      settle([&note](const Run& run) { return is_waiver_for(note, *run.job); });
    }
  };
  // A note can move to the archive between two observations.
  if (std::size_t& count = archived_note_counts_[lot.serial]; count != lot.earlier.notes) {
    const std::vector<dispatch::LotNote> archived = cluster_.archived_notes(lot);
    count = archived.size();
    read(archived);
  }
  read(lot.notes);
  if (lot.undone.empty()) return;
  // A person has stated that the job did not run, so the plant repeats its step.
  settle([&](const Run& run) {
    const bool is_undone = std::ranges::count(lot.undone, run.job->order) > 0;
    if (is_undone)
      context_.exempt("chart-wait", "the job was resolved as not done", run.job->job.key);
    return is_undone;
  });
}

bool ChartWaitJudge::check_suspicion(const Suspicion& suspicion) {
  if (suspicion.job->sent_at < context_.data_lost_at) {
    context_.exempt("chart-wait", "the run preceded a data loss", suspicion.lot.id);
    return true;
  }
  std::vector<dispatch::LotNote> notes = cluster_.archived_notes(suspicion.lot);
  if (notes.size() < suspicion.lot.earlier.notes) return false;
  notes.resize(suspicion.lot.earlier.notes);
  const auto waives = [&](const dispatch::LotNote& note) {
    return note.kind == dispatch::NoteKind::kWaiver && is_waiver_for(note, *suspicion.job);
  };
  if (std::ranges::none_of(notes, waives)) context_.fail("chart-wait", "{}", suspicion.violation);
  return true;
}

void ChartWaitJudge::check_wafer(const std::string& wafer, const dispatch::Lot* lot, Duration at,
                                 const std::string& action) {
  const auto owed = owed_.find(wafer);
  if (owed == owed_.end()) return;
  std::erase_if(owed->second, [&](const Run& run) {
    if (run.job->sent_at >= at) return false;  // The job that is being checked, or a later one.
    if (run.fate == Fate::kGood && run.stored_at <= at) return true;
    if (run.job->sent_at < context_.data_lost_at) {
      context_.exempt("chart-wait", "the run preceded a data loss", wafer);
      return true;
    }
    std::string violation = fmt::format(
        "wafer {} {}, but its run {} {} and there is no waiver", wafer, action, run.job->job.key,
        run.fate == Fate::kViolation ? "violates the chart" : "is not checked");
    if (lot != nullptr && archived_note_counts_[lot->serial] < lot->earlier.notes) {
      suspicions_.push_back({run.job, *lot, std::move(violation)});
    } else {
      context_.fail("chart-wait", "{}", violation);
    }
    return true;
  });
}

}  // namespace cohort::plant_sim

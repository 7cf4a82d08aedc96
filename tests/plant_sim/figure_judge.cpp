#include "tests/plant_sim/figure_judge.h"

#include <algorithm>
#include <ranges>

#include "platform/base/feature_table.h"
#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

namespace {

/// Returns true if the lot's history has a valid record of the job. A manual job has no key unless
/// its track-out was confirmed.
bool has_record_of(const std::vector<services::scheduling::LotDetail>& lots,
                   const std::string& name, const PhysicalJob& job) {
  const auto lot = std::ranges::find(lots, name, &services::scheduling::LotDetail::lot);
  return lot != lots.end() && std::ranges::any_of(lot->history, [&job](const auto& record) {
           return record.key == job.job.key && record.station == job.job.station && !record.is_void;
         });
}

}  // namespace

void FigureJudge::note_installations(const dispatch::Book& book) {
  for (const dispatch::BookStation& tool : book.stations) {
    installations_.try_emplace(tool.name, Installation{book.family_of(tool).name});
  }
  for (auto& [name, installation] : installations_) {
    const dispatch::BookStation* const tool = book.station(name);
    const std::string_view family =
        tool == nullptr ? std::string_view() : book.family_of(*tool).name;
    if (installation.family != family) installation = {std::string(family), context_.now()};
  }
}

void FigureJudge::observe(const dispatch::Book& book) {
  note_installations(book);
  std::erase_if(running_, [&](const auto& entry) {
    if (book.orders.contains(entry.second.order)) return false;
    if (const auto* const tool = book.station(entry.first))
      check_busy_time(book, *tool, entry.second);
    return true;
  });
  if (!book.rules().has(feature::kCompleteHistory)) return;
  for (const auto& [id, order] : book.orders) {
    if (order.kind != dispatch::OrderKind::kStep || !order.started) continue;
    const dispatch::BookStation& tool = *book.station(order.station);
    const RunningJob first{.order = id,
                           .life = book.recovery.life,
                           .jobs = tool.jobs,
                           .busy_ms = tool.busy_ms,
                           .first_seen_at = context_.now(),
                           .first_seen_ms = book.now_ms,
                           .is_tracked_in = order.track_in.is_tracked_in};
    RunningJob& job = running_.try_emplace(tool.name, first).first->second;
    job.last_seen_ms = book.now_ms;
    job.is_shared |= tool.next_order != 0 || (job.is_tracked_in && order.lots.size() > 1);
  }
}

std::pair<stations::JobState, Duration> FigureJudge::current_outcome(const PhysicalJob& job) {
  if (job.state != stations::JobState::kRunning) return {job.state, job.ended_at};
  if (job.is_manual) return {job.state, std::min(context_.now(), job.planned_end)};
  const stations::JobStatus status = floor_.tool(job.job.station).query(job.run_key);
  const bool has_end =
      status.state != stations::JobState::kRunning && status.state != stations::JobState::kUnknown;
  return {status.state,
          context_.now() - true_duration(has_end ? floor_.clock() - status.completed_ms : 0)};
}

void FigureJudge::check_busy_time(const dispatch::Book& book, const dispatch::BookStation& tool,
                                  const RunningJob& seen) {
  const auto exempt = [&](const char* reason) {
    context_.exempt("utilization", reason, std::to_string(seen.order));
  };
  if (seen.is_shared) return exempt("the job shared its tool or its track-out");
  const auto jobs = std::views::reverse(floor_.jobs());
  const auto job = std::ranges::find_if(
      jobs, [&](const PhysicalJob& each) { return each.job.station == tool.name; });
  if (job == jobs.end() || job->order != seen.order || job->run_key.empty())
    return exempt("the job is not the last one that its tool ran");
  // The inspected member can change to one that lags behind.
  if (book.recovery.life != seen.life || job->sent_at < context_.data_lost_at ||
      book.now_ms < seen.last_seen_ms || seen.order > book.counters.orders_created) {
    return exempt("the book was restarted, restored or read from another member");
  }
  const Tool& machine = floor_.tool(tool.name);
  const bool has_failed = tool.jobs == seen.jobs;
  const auto [state, end] = current_outcome(*job);
  const bool is_completed = state == stations::JobState::kCompleted;
  const bool has_job_times = !machine.is_third_party && !job->is_manual && !seen.is_tracked_in;
  if (has_failed ? is_completed : !is_completed || !has_job_times)
    return exempt("the plant cannot know the times of the job");
  // A failed job counts from the report of its start to the report of its failure.
  const Duration ran = end - std::max(job->sent_at, seen.first_seen_at);
  const Duration min_time =
      has_failed ? std::min(ran, true_duration(seen.last_seen_ms - seen.first_seen_ms)) -
                       kClockTolerance / 4
                 : ran - kClockTolerance;
  const Duration max_time = (has_failed ? context_.now() : end) -
                            std::min(job->sent_at, seen.first_seen_at) + 2 * kClockTolerance;
  const Duration counted = true_duration(tool.busy_ms - seen.busy_ms);
  context_.count(has_failed ? "busy times of failed jobs checked" : "busy times checked");
  if (min_time <= counted && counted <= max_time) return;
  context_.fail("utilization", "job {} kept {} busy for {} to {} ms, but {} ms were counted",
                job->job.key, tool.name, to_millis(min_time), to_millis(max_time),
                to_millis(counted));
}

void FigureJudge::check_moves(const dispatch::Book& book,
                              const std::vector<services::scheduling::LotDetail>& lots) {
  if (!book.rules().has(feature::kCompleteHistory)) return;
  std::map<std::string, std::uint64_t> min_moves;
  std::map<std::string, std::uint64_t> max_moves;
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.is_move() || job.state != stations::JobState::kCompleted) continue;
    const std::string& tool = job.job.station;
    max_moves[tool] += job.job.lots.size();
    if (job.sent_at <=
        std::max({context_.upgraded_at, context_.data_lost_at, installations_[tool].since})) {
      context_.exempt("moves", "the job preceded an upgrade, a data loss or a change of its tool",
                      job.job.key);
      continue;
    }
    for (const std::string& lot : job.job.lots) {
      if (has_record_of(lots, lot, job)) {
        ++min_moves[tool];
      } else {
        context_.exempt("moves", "the job was not recorded as a step", job.job.key);
      }
    }
  }
  for (const dispatch::BookStation& tool : book.stations) {
    // After a data loss, people resolve steps whose tool the plant can only guess.
    const std::uint64_t max = context_.data_losses.empty()
                                  ? max_moves[tool.name]
                                  : std::max(tool.moves, max_moves[tool.name]);
    if (tool.moves > 0 && min_moves[tool.name] == max)
      context_.count("move counts checked exactly");
    if (min_moves[tool.name] <= tool.moves && tool.moves <= max) continue;
    context_.fail("moves", "{} completed {} to {} lot steps, but {} moves were counted", tool.name,
                  min_moves[tool.name], max, tool.moves);
  }
}

}  // namespace cohort::plant_sim

#include "deploy/driver/script.h"

#include <fmt/format.h>

#include <fstream>
#include <utility>

#include "services/clients/emulsion/api.h"

namespace cohort::deploy {
namespace {

constexpr Duration kTourLimit = seconds(60);
constexpr Duration kPollPeriod = seconds(1);
constexpr Duration kStep = millis(100);
constexpr int kAskAttempts = 30;  ///< questions that fail in a row before the run gives up
/// Shares of the lots finished at which the disturbances come.
constexpr double kKillCoordinatorAt = 0.08;
constexpr double kKillSiteAt = 0.35;
constexpr int kScriptedKills = 2;
/// The tour follows the host failure directly, while lots are still being started.
constexpr double kTourAt = kKillSiteAt;
/// The warm-up plans kWarmUpBatchLots more lots whenever WIP is below kWarmUpWip.
constexpr std::int64_t kWarmUpBatchLots = 6;
constexpr std::int64_t kWarmUpWip = 12;
/// Limits the history that a very slow build leaves for the checkers.
constexpr std::int64_t kMaxWarmUpLots = 600;

void call_once(std::function<void()>& callback) {
  if (callback) std::exchange(callback, nullptr)();
}

}  // namespace

Script::Script(const Options& options, Tools tools, Terminal& terminal)
    : options_(options),
      tools_(std::move(tools)),
      terminal_(terminal),
      observer_(tools_.host.process(), tools_.runner.plant(), tools_.record),
      disturbances_(options, tools_, observer_) {}

task::Task<int> Script::run() {
  const Result<void> done = co_await course();
  if (!done) tools_.record.problems.push_back(done.error().text);
  co_return done ? client::kExitOk : client::kExitFailed;
}

task::Task<Result<void>> Script::course() {
  if (Result<void> whole = co_await disturbances_.wait_until_whole("starting"); !whole) {
    co_return whole;
  }
  if (Result<void> watching = co_await observer_.watch_news(); !watching) co_return watching;
  if (Result<void> released = co_await release(); !released) co_return released;
  call_once(on_ready);
  if (Result<void> finished = co_await wait_for_lots(); !finished) co_return finished;
  tools_.record.wall_s = elapsed_s();
  if (Result<void> whole = co_await disturbances_.wait_until_whole("collecting"); !whole) {
    co_return whole;
  }
  if (Result<void> built = co_await wait_for_builder(); !built) co_return built;
  call_once(on_console_due);
  if (Result<void> toured = start_tour(); !toured) co_return toured;
  if (Result<void> toured = co_await wait_for_tour(); !toured) co_return toured;
  co_return co_await observer_.collect();
}

double Script::elapsed_s() const {
  return to_seconds(tools_.since(released_at_));
}

task::Task<Result<void>> Script::release() {
  if (Result<void> open = co_await disturbances_.wait_until_open(); !open) co_return open;
  released_at_ = tools_.host.scheduler().now();
  disturbances_.begin_at(released_at_);
  if (options_.start == Start::kContinue) co_return Result<void>();
  if (options_.warm_up) {
    if (Result<void> warm = co_await warm_up(); !warm) co_return warm;
  }
  if (Result<void> released = co_await observer_.release_week(options_.lots); !released) {
    co_return released;
  }
  co_return co_await observer_.forecast();
}

task::Task<Result<void>> Script::warm_up() {
  while (is_building(options_)) {
    const Result<Progress> progress = co_await poll_progress();
    if (!progress) co_return std::unexpected(progress.error());
    const bool needs_lots = progress->released == progress->planned && progress->wip() < kWarmUpWip;
    if (needs_lots && progress->planned < kMaxWarmUpLots) {
      const Result<void> planned = co_await observer_.release_week(kWarmUpBatchLots);
      if (!planned) co_return planned;
    }
    call_once(on_ready);
    warm_up_outs_ = progress->finished;
    show_build(fmt::format("WIP {}, outs {}", progress->wip(), progress->finished));
    if (Result<void> alive = co_await pause(tools_, kPollPeriod); !alive) co_return alive;
  }
  warm_up_s_ = elapsed_s();
  next_kill_s_ = warm_up_s_;
  terminal_.say("The console is built. Starting the week's lots.");
  co_return Result<void>();
}

task::Task<Result<Progress>> Script::poll_progress() {
  for (int attempt = 1;; ++attempt) {
    const Result<Progress> progress = co_await observer_.progress();
    if (progress || attempt == kAskAttempts) co_return progress;
    const Result<void> alive = co_await pause(tools_, kPollPeriod);
    if (!alive) co_return std::unexpected(alive.error());
  }
}

task::Task<Result<void>> Script::wait_for_lots() {
  for (;;) {
    const Result<Progress> progress = co_await poll_progress();
    if (!progress) co_return std::unexpected(progress.error());
    show(*progress);
    const bool over = progress->finished + progress->cancelled >= progress->planned;
    if (progress->planned > 0 && over) co_return Result<void>();
    if (elapsed_s() - warm_up_s_ > options_.timeout_s) {
      co_return make_error(Errc::kTimedOut,
                           fmt::format("timed out after {} s with {} of {} lots completed",
                                       options_.timeout_s, progress->finished, progress->planned));
    }
    if (Result<void> moved = co_await advance(*progress); !moved) co_return moved;
    if (Result<void> alive = co_await pause(tools_, kPollPeriod); !alive) co_return alive;
  }
}

task::Task<Result<void>> Script::advance(Progress progress) {
  const auto lots = static_cast<double>(progress.planned - warm_up_outs_);
  const double share =
      lots == 0 ? 0 : static_cast<double>(progress.finished - warm_up_outs_) / lots;
  if (options_.kills) {
    if (Result<void> disturbed = co_await disturb(share); !disturbed) co_return disturbed;
  }
  const bool kill_pending = options_.has_scripted_kills() && stage_ < kScriptedKills;
  if (kill_pending || is_building(options_)) co_return Result<void>();
  call_once(on_console_due);
  if (share >= kTourAt) co_return start_tour();
  co_return Result<void>();
}

task::Task<Result<void>> Script::disturb(double share) {
  if (options_.kill_every_s > 0) {
    if (elapsed_s() < next_kill_s_ + options_.kill_every_s) co_return Result<void>();
    next_kill_s_ += options_.kill_every_s;
    co_return co_await disturbances_.kill_next();
  }
  if (stage_ == 0 && share >= kKillCoordinatorAt) {
    ++stage_;
    co_return co_await disturbances_.kill_coordinator(services::emulsion::kGroup);
  }
  if (stage_ == 1 && share >= kKillSiteAt) {
    ++stage_;
    co_return co_await disturbances_.kill_and_restart_site();
  }
  co_return Result<void>();
}

task::Task<Result<void>> Script::wait_for_builder() {
  while (is_building(options_)) {
    show_build("all lots completed");
    if (Result<void> alive = co_await pause(tools_, kPollPeriod); !alive) co_return alive;
  }
  co_return Result<void>();
}

/// Has no effect if the tour was started before, or is not asked for.
Result<void> Script::start_tour() {
  if (tour_ || !options_.tour || !has_console(options_)) return {};
  const Result<pid_t> tour =
      tools_.runner.start_tour(tools_.host.site().number, options_.directory / "tour");
  if (!tour) return std::unexpected(tour.error());
  tour_ = *tour;
  return {};
}

task::Task<Result<void>> Script::wait_for_tour() {
  const MonotonicTime begin = tools_.host.scheduler().now();
  while (tour_ && !tools_.runner.ending(*tour_)) {
    tools_.show("waiting for the console screenshots");
    if (tools_.since(begin) > kTourLimit) {
      co_return make_error(Errc::kTimedOut, "the console tour timed out");
    }
    if (Result<void> alive = co_await pause(tools_, kStep); !alive) co_return alive;
  }
  if (tour_ && tools_.runner.ending(*tour_)->exit_code != 0) {
    tools_.record.problems.push_back("the console tour failed: " +
                                     to_string(*tools_.runner.ending(*tour_)));
  }
  co_return Result<void>();
}

void Script::show(const Progress& progress) {
  constexpr double kMillisPerHour = 3'600'000.0;
  tools_.show(fmt::format(
      "{:>4.0f} s  plant hour {:>5.1f}  starts {}/{}  WIP {}  outs {}  "
      "failures {}",
      elapsed_s(), static_cast<double>(progress.plant_time_ms) / kMillisPerHour, progress.released,
      progress.planned, progress.wip(), progress.finished, tools_.record.kills.size()));
}

void Script::show_build(const std::string& plant_status) {
  std::ifstream log(options_.project / "build/demo-build.log");  // Written by deploy/demo.
  std::string progress = "build: starting";
  int updates = 0;
  // A last line without a newline is still being written.
  for (std::string line; std::getline(log, line) && !log.eof(); ++updates) progress = line;
  terminal_.progress(progress + "; " + plant_status, updates);
}

}  // namespace cohort::deploy

#include "services/running/station_service/equipment_calls.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/task/one_shot.h"
#include "services/clients/station_service/protocol.h"
#include "stations/host/tool_profile.h"

namespace cohort::services::station_service {

namespace {
constexpr Duration kPauseLeast = millis(10);
constexpr Duration kPauseMost = seconds(1);
/// A failed preparation is retried slowly, because each attempt may move parts of the tool.
constexpr Duration kMinPrepareDelay = millis(500);
constexpr Duration kMaxPrepareDelay = seconds(5);
constexpr Duration kInterestCheckInterval = millis(250);
constexpr const char* kWithdrawnText = "the job was withdrawn before it started";
}  // namespace

task::Task<Result<stations::JobStatus>> query(task::Scheduler& scheduler,
                                              stations::Equipment& station, std::string key) {
  task::OneShot<Result<stations::JobStatus>> answer(scheduler);
  station.query(
      key, [answer](Result<stations::JobStatus> status) mutable { answer.set(std::move(status)); });
  co_return co_await answer.wait();
}

task::Task<Result<stations::StartReply>> start(task::Scheduler& scheduler,
                                               stations::Equipment& station, stations::Job job) {
  task::OneShot<Result<stations::StartReply>> answer(scheduler);
  station.start(
      job, [answer](Result<stations::StartReply> reply) mutable { answer.set(std::move(reply)); });
  co_return co_await answer.wait();
}

namespace {

/// One try to start a job that the station does not know.
struct Attempt {
  std::optional<Result<Started>> over;  ///< empty: it is to be tried again
  Error hindrance = {};                 ///< why
  bool was_sent = false;                ///< and the job may have begun
  bool has_failed_preparation = false;
};

Attempt later(Error hindrance, bool was_sent = false) {
  return {std::nullopt, std::move(hindrance), was_sent};
}

Attempt judge(const stations::StartReply& reply, std::string remark) {
  const bool is_remembered = reply.status.state != stations::JobState::kUnknown;
  if (reply.outcome == stations::StartOutcome::kStarted || is_remembered) {
    return {Result<Started>(Started{reply.status, std::move(remark)})};
  }
  if (reply.outcome == stations::StartOutcome::kRefusedBusy)
    return later({Errc::kLimit, reply.reason, stations::refusal_cause(reply.outcome)});
  const bool was_done = reply.outcome == stations::StartOutcome::kRefusedDuplicate;
  const Errc code = was_done ? Errc::kRefused : Errc::kInvalidArgument;
  return {Result<Started>(make_error(code, reply.reason, stations::refusal_cause(reply.outcome)))};
}

task::Task<Attempt> send_start(client::Process& process, stations::Equipment& station,
                               stations::Job job, std::string remark, MonotonicTime deadline) {
  // The questions may have taken their time.
  if (!process.may_act()) co_return later({Errc::kNotServing, "this site has no quorum"});
  if (process.scheduler().now() > deadline)
    co_return later({Errc::kTimedOut, "the start permit has expired"});
  const Result<stations::StartReply> reply = co_await start(process.scheduler(), station, job);
  if (reply) co_return judge(*reply, std::move(remark));
  co_return later(reply.error(), reply.error().code == Errc::kOutcomeUnknown);
}

/// Prepares the job, but stops waiting as soon as the job is no longer wanted.
task::Task<Result<void>> prepare(task::Scheduler& scheduler, stations::Equipment& station,
                                 stations::Job job, const StartTerms* terms) {
  task::OneShot<Result<void>> answer(scheduler);
  auto done = [answer, &station, key = job.key](Result<void> result) mutable {
    // A preparation that was waiting for the link has missed the caller's abandon().
    if (answer.is_set()) return station.abandon(key);
    answer.set(std::move(result));
  };
  if (!station.prepare(job, terms->is_resumed, std::move(done))) co_return Result<void>();
  while (true) {
    const MonotonicTime next_check = scheduler.now() + kInterestCheckInterval;
    std::optional<Result<void>> result = co_await answer.wait_until(next_check);
    if (result) co_return std::move(*result);
    if (terms->interest() != Interest::kWanted)
      answer.set(make_error(Errc::kClosed, kWithdrawnText));
  }
}

task::Task<Attempt> try_start(client::Process& process, stations::Equipment& station,
                              stations::Job job, const StartTerms* terms) {
  RecipeRequirement recipe = terms->recipe;
  VerifiedRecipe held;
  if (!recipe.recipe.empty()) {
    Result<VerifiedRecipe> looked = co_await ensure_recipe(process, station, std::move(recipe));
    const Errc code = looked ? Errc::kOk : looked.error().code;
    if (code == Errc::kInvalidArgument || code == Errc::kCorrupt) {
      Attempt refused;
      refused.over = std::unexpected(looked.error());
      co_return refused;
    }
    if (!looked) co_return later(looked.error());
    held = std::move(*looked);
    job.recipe_version = held.version;
  }
  // The permit follows the preparation, so that a hold still takes effect during a long setup.
  const Result<void> prepared = co_await prepare(process.scheduler(), station, job, terms);
  if (!prepared) {
    Attempt failed = later(prepared.error());
    failed.has_failed_preparation = true;
    const Errc code = prepared.error().code;
    if (code == Errc::kInvalidArgument || code == Errc::kRefused ||
        terms->interest() != Interest::kWanted)
      failed.over = std::unexpected(prepared.error());
    co_return failed;
  }
  const MonotonicTime deadline = process.scheduler().now() + kPermitLifetime;
  if (terms->acquire_permit) {
    const Result<void> permit = co_await terms->acquire_permit(terms->memory_since_ns);
    if (!permit) co_return later(permit.error());
  }
  Attempt attempt = co_await send_start(process, station, job, held.remark, deadline);
  if (terms->return_permit && !attempt.over && !attempt.was_sent) co_await terms->return_permit();
  co_return attempt;
}

bool forgets_jobs(const stations::Equipment& station) {
  return station.profile() != nullptr && !station.profile()->job.keeps_history;
}

/// Takes over a process job as soon as the tool confirms it, without waiting for scheduling. Values
/// that name only a carrier cannot be replicated until this member has the job.
void take_over_if_known(stations::Equipment& station, const stations::Job& job) {
  if (station.profile()->job.by == stations::JobMethod::kRemoteCommand) return;
  if (COHORT_MUTANT("takeover_waits_for_scheduling")) return;
  station.query(job.key, [&station, job](const Result<stations::JobStatus>& status) {
    if (status && status->state != stations::JobState::kUnknown) station.take_over(job);
  });
}

/// A station that forgets jobs is not asked for one that no member can have started.
task::Task<Result<stations::JobStatus>> look_up(task::Scheduler& scheduler,
                                                stations::Equipment& station, std::string key,
                                                const StartTerms* terms) {
  if (!forgets_jobs(station) || terms->may_have_begun) {
    co_return co_await query(scheduler, station, std::move(key));
  }
  stations::JobStatus unknown;
  unknown.key = std::move(key);
  unknown.forgets = true;
  unknown.memory_since_ns = terms->memory_since_ns;
  co_return unknown;
}

void tell(const Hindered& hindered, const Error& why) {
  if (hindered && !why.text.empty()) hindered(why);
}

}  // namespace

task::Task<Result<stations::Materials>> materials_of(task::Scheduler& scheduler,
                                                     stations::Equipment& station,
                                                     stations::Job job) {
  task::OneShot<Result<stations::Materials>> answer(scheduler);
  station.look_at_materials(job, [answer](Result<stations::Materials> materials) mutable {
    answer.set(std::move(materials));
  });
  co_return co_await answer.wait();
}

std::string unknown_reason(const stations::JobStatus& status) {
  return status.reason.empty() ? "the station no longer has a record of the job" : status.reason;
}

std::string words_for(const stations::Materials& materials) {
  switch (materials.progress) {
    case stations::Progress::kUntouched:
      return "the wafers are unprocessed";
    case stations::Progress::kBegun:
      return materials.wafers.empty() ? "the wafers are partially processed" : materials.wafers;
    case stations::Progress::kProcessed:
      return "the wafers are processed";
    case stations::Progress::kUnclear:
      break;
  }
  return "the wafer status is unknown";
}

task::Task<Result<Started>> ensure_started(client::Process& process, stations::Equipment& station,
                                           stations::Job job, StartTerms terms) {
  task::Scheduler& scheduler = process.scheduler();
  if (terms.may_have_begun && terms.may_have_permit && forgets_jobs(station)) {
    if (process.may_act()) take_over_if_known(station, job);
    terms.may_have_begun = co_await terms.may_have_permit();
  }
  Duration prepare_delay = kMinPrepareDelay;
  for (Duration pause = kPauseLeast;; pause = std::min(2 * pause, kPauseMost)) {
    const bool may = co_await process.until_may_act();
    if (!may) co_return make_error(Errc::kClosed, "the connection to the site daemon is closed");
    if (terms.may_have_begun) station.take_over(job);
    const Result<stations::JobStatus> known = co_await look_up(scheduler, station, job.key, &terms);
    if (known && known->state != stations::JobState::kUnknown) {
      if (!terms.may_have_begun) station.take_over(job);
      co_return Started{*known, {}};
    }
    if (!known && terms.interest() == Interest::kGivenUp) {
      co_return make_error(Errc::kOutcomeUnknown, "stopped waiting for the station");
    }
    if (known && terms.memory_since_ns != 0 && known->memory_since_ns != terms.memory_since_ns) {
      co_return make_error(Errc::kOutcomeUnknown,
                           "the station has lost its job records since the job was dispatched");
    }
    if (known && known->forgets && terms.may_have_begun) {
      // Untouched wafers are no proof: a carrier that was put down again has new states.
      const Result<stations::Materials> seen = co_await materials_of(scheduler, station, job);
      co_return make_error(Errc::kOutcomeUnknown,
                           fmt::format("{}; {}", unknown_reason(*known),
                                       words_for(seen.value_or(stations::Materials()))));
    }
    if (known && terms.interest() != Interest::kWanted) {
      co_return make_error(Errc::kClosed, kWithdrawnText);
    }
    if (known && terms.memory_since_ns == 0 && known->memory_since_ns != 0) {
      terms.memory_since_ns = known->memory_since_ns;
      if (terms.announce_memory) co_await terms.announce_memory(known->memory_since_ns);
    }
    if (known) {
      Attempt attempt = co_await try_start(process, station, job, &terms);
      if (attempt.over) co_return std::move(*attempt.over);
      terms.may_have_begun = attempt.was_sent;
      tell(terms.hindered, attempt.hindrance);
      if (attempt.has_failed_preparation) {
        pause = std::exchange(prepare_delay, std::min(2 * prepare_delay, kMaxPrepareDelay));
      }
    } else {
      tell(terms.hindered, known.error());
    }
    co_await scheduler.sleep_for(pause);
  }
}

task::Task<std::optional<std::int64_t>> memory_since(client::Process& process,
                                                     stations::Equipment& station, std::string key,
                                                     std::function<bool()> goes_on,
                                                     Hindered hindered) {
  for (Duration pause = kPauseLeast; !process.closed(); pause = std::min(2 * pause, kPauseMost)) {
    if (!goes_on()) co_return std::nullopt;
    const Result<stations::JobStatus> known = co_await query(process.scheduler(), station, key);
    if (known) co_return known->memory_since_ns;
    tell(hindered, known.error());
    co_await process.scheduler().sleep_for(pause);
  }
  co_return 0;
}

task::Task<Result<std::string>> locate(task::Scheduler& scheduler, stations::Equipment& vehicle) {
  task::OneShot<Result<std::string>> answer(scheduler);
  vehicle.locate([answer](Result<std::string> area) mutable { answer.set(std::move(area)); });
  co_return co_await answer.wait();
}

task::Task<Result<void>> withdraw(task::Scheduler& scheduler, stations::Equipment& vehicle,
                                  std::string key) {
  task::OneShot<Result<void>> answer(scheduler);
  vehicle.withdraw(key, [answer](Result<void> done) mutable { answer.set(std::move(done)); });
  co_return co_await answer.wait();
}

}  // namespace cohort::services::station_service

// The LiveSession methods that query the scheduling service.
#include <algorithm>
#include <chrono>

#include "console/bridge/convert/family_conversion.h"
#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/live/live_session.h"
#include "console/bridge/live/model_follower.h"
#include "console/bridge/polling/polling.h"
#include "console/models/common/sample.h"
#include "platform/client/adapters/loop.h"
#include "platform/task/timeout.h"
#include "services/catalog/calendar.h"
#include "services/clients/commands/plant_origin.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

namespace {

constexpr std::int64_t kMaxPastCuts = 10;
constexpr std::int64_t kPollsPerOriginQuery = 10;

template <typename Answer>
task::Task<Result<Answer>> withTimeout(task::Scheduler& scheduler,
                                       task::Task<Result<Answer>> asked) {
  std::optional<Result<Answer>> answer =
      co_await task::within(scheduler, std::move(asked), seconds(5));
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kTimedOut, "the scheduling service did not respond");
}

}  // namespace

task::Task<void> LiveSession::pollScheduling() {
  client::Process& process = host_.process();
  task::Scheduler& scheduler = host_.scheduler();
  const auto start = [&scheduler](auto query) {
    return startQuery(scheduler, withTimeout(scheduler, std::move(query)));
  };
  scheduling::RowFollower rows;
  ModelFollower model;
  scheduling::Report report;
  FamilyCache families;
  services::catalog::Calendar calendar;
  for (std::int64_t poll = 0; !host_.stopping(); ++poll) {
    scheduling::Report::Question question;
    question.totals_only = poll % periodFactor(std::ssize(report.stations)) != 0;
    const auto reportQuery = start(scheduling::ask<scheduling::Report>(process, question));
    const auto transportQuery = start(scheduling::ask<scheduling::Transport>(process));
    std::optional<task::OneShot<Result<scheduling::Families>>> familyQuery;
    const auto size =
        std::max<std::int64_t>(std::ssize(report.stations), families.queuedLotCount() / 2);
    if (poll % periodFactor(size) == 0) {
      familyQuery = start(scheduling::ask<scheduling::Families>(process, {.with_queues = true}));
    }
    std::optional<task::OneShot<Result<scheduling::ModelVersions>>> modelQuery;
    const MonotonicTime now = scheduler.now();
    if (model.isDue(now)) modelQuery = start(scheduling::ask_model(process, model.digest()));
    const auto changes = co_await rows.update(process);
    auto totals = co_await reportQuery.wait();
    const auto transport = co_await transportQuery.wait();
    if (familyQuery) {  // An error drops the figures, because their age is not shown.
      auto answer = co_await familyQuery->wait();
      families.update(std::move(answer).value_or(scheduling::Families()));
    }
    if (modelQuery) {  // The model goes first, so that no lot is shown with the file's route.
      const auto versions = co_await modelQuery->wait();
      if (std::optional<FabInfo> fab = model.update(versions, changes.has_value(), now)) {
        PlantInfo info = plantInfoFrom(host_.plant(), kPollMs);
        info.fab = std::move(*fab);
        tell(std::move(info));
      }
    }
    if (changes && totals && transport) {
      if (question.totals_only) totals->stations = std::move(report.stations);
      report = std::move(*totals);
      Figures figures = figuresFrom(report, rows.stations());
      addTransport(*transport, figures);
      families.addTo(figures);
      figures.takeovers = takeovers_;
      if (host_.plant().plant.clock_factor == 1 &&
          (!calendar.has_origin() || poll % kPollsPerOriginQuery == 0)) {
        const auto origin = co_await withTimeout(
            scheduler, services::commands::ask_origin(process, client::Loop::wall_now()));
        if (origin) calendar.set_origin(*origin);
      }
      figures.originMs = calendar.to_utc(0).value_or(WallTime()).ns / kNsPerMs;
      tell(figures);
    }
    if (changes) {
      lots_.apply(*changes);
      tell(LotTable{lots_.all(), {}});
      if (!changes->removed_lots.empty()) scheduler.spawn(readArchivedLots(changes->removed_lots));
    } else if (changes.error().code == Errc::kNotServing) {
      tell(LotTable{{}, textFrom(changes.error().text)});
    }
    co_await sleepUntilNextPoll(scheduler, millis(kPollMs));
  }
}

/// Loads the final rows of lots that were closed and archived between two polls.
task::Task<void> LiveSession::readArchivedLots(std::vector<std::string> names) {
  while (!names.empty() && !host_.stopping()) {
    const scheduling::LotDetail::Question question{names.back()};
    const auto lot = co_await withTimeout(
        host_.scheduler(), scheduling::ask<scheduling::LotDetail>(host_.process(), question));
    if (lot) lots_.addCompleted(*lot);
    if (lot || lot.error().code == Errc::kRefused) {  // A restored plant may not know the lot.
      names.pop_back();
    } else {
      co_await sleepUntilNextPoll(host_.scheduler(), millis(kPollMs));
    }
  }
}

/// Loads the completed lots page by page in the background. The list can be long, but it is read
/// only once because completed lots never change.
task::Task<void> LiveSession::readOlderLots() {
  scheduling::Lots::Question question;
  bool begun = false;
  while (!host_.stopping()) {
    const auto page = co_await withTimeout(
        host_.scheduler(), scheduling::ask<scheduling::Lots>(host_.process(), question));
    if (!page) {
      co_await sleepUntilNextPoll(host_.scheduler(), millis(kPollMs));
      continue;
    }
    for (const scheduling::LotRow& lot : page->lots) lots_.addCompleted(lot);
    if (begun && page->lots.empty()) co_return;
    constexpr auto kLimit = std::int64_t{LotCache::kMaxCompletedLots};
    question.offset = begun ? question.offset + std::ssize(page->lots)
                            : std::max<std::int64_t>(0, page->total - kLimit);
    begun = true;
  }
}

/// Fetches earlier snapshots for the back-test. Older releases of the scheduling service do not
/// provide them.
task::Task<Forecaster::PastCuts> LiveSession::pastCuts() {
  Forecaster::PastCuts cuts;
  scheduling::PastCut::Question question;
  for (; question.number < kMaxPastCuts; ++question.number) {
    auto cut = co_await withTimeout(
        host_.scheduler(), scheduling::ask<scheduling::PastCut>(host_.process(), question));
    if (!cut || cut->book.empty()) break;
    if (!cut->finished.empty()) cuts.push_back(std::move(*cut));
  }
  co_return cuts;
}

/// Fetches snapshots and passes them to the forecaster, which runs the simulation on its own
/// thread.
task::Task<void> LiveSession::lookAhead() {
  while (!host_.stopping()) {
    const auto now = std::chrono::steady_clock::now();
    if (forecaster_.isDue(now)) {
      auto cut = co_await withTimeout(host_.scheduler(),
                                      scheduling::ask<scheduling::Cut>(host_.process()));
      Forecaster::PastCuts past;
      if (cut && forecaster_.isBackTestDue()) past = co_await pastCuts();
      if (cut) forecaster_.run(std::move(*cut), std::move(past), now);
    }
    co_await sleepUntilNextPoll(host_.scheduler(), millis(kPollMs));
  }
}

}  // namespace cohort::console

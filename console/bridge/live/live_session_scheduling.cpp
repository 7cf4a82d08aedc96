// The LiveSession methods that query the scheduling service.
#include <chrono>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/live/live_session.h"
#include "console/bridge/polling/polling.h"
#include "platform/task/timeout.h"
#include "services/scheduling/api.h"

namespace cohort::console {

namespace {

namespace scheduling = services::scheduling;

constexpr std::int64_t kMaxPastCuts = 10;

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
  scheduling::Lots::Question recent;
  recent.recent = true;
  const auto start = [&scheduler](auto query) {
    return startQuery(scheduler, withTimeout(scheduler, std::move(query)));
  };
  while (!host_.stopping()) {
    const auto reportQuery = start(scheduling::ask<scheduling::Report>(process));
    const auto stationsQuery = start(scheduling::ask<scheduling::Stations>(process));
    const auto transportQuery = start(scheduling::ask<scheduling::Transport>(process));
    const auto lotsQuery = start(scheduling::ask_all_lots(process, recent));
    const auto report = co_await reportQuery.wait();
    const auto stations = co_await stationsQuery.wait();
    const auto transport = co_await transportQuery.wait();
    if (report && stations && transport) {
      Figures figures = figuresFrom(*report, *stations);
      addTransport(*transport, figures);
      figures.takeovers = takeovers_;
      tell(figures);
    }
    const auto lots = co_await lotsQuery.wait();
    if (lots) {
      lots_.takeRecent(*lots);
      tell(LotTable{lotsFrom(lots_.all()), {}});
    }
    const bool starts = !lots && lots.error().code == Errc::kNotServing;
    if (starts) tell(LotTable{{}, QString::fromStdString(lots.error().text)});
    co_await sleepUntilNextPoll(scheduler, millis(kPollMs));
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
    if (begun) lots_.takeOlder(*page);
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

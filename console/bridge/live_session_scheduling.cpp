// The members of LiveSession that ask the scheduling service.
#include <chrono>

#include "console/bridge/live_session.h"
#include "console/bridge/plant_reading.h"
#include "platform/task/timeout.h"
#include "services/scheduling/api.h"

namespace cohort::console {

namespace {

namespace scheduling = services::scheduling;

constexpr std::int64_t kPastCutsMost = 10;

template <typename Answer>
task::Task<Result<Answer>> inTime(task::Scheduler& scheduler, task::Task<Result<Answer>> asked) {
  std::optional<Result<Answer>> answer =
      co_await task::within(scheduler, std::move(asked), seconds(5));
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kTimedOut, "scheduling did not answer");
}

}  // namespace

task::Task<void> LiveSession::pollScheduling() {
  client::Process& process = host_.process();
  task::Scheduler& scheduler = host_.scheduler();
  scheduling::Lots::Question recent;
  recent.recent = true;
  while (!host_.stopping()) {
    const auto report = co_await inTime(scheduler, scheduling::ask<scheduling::Report>(process));
    const auto stations =
        co_await inTime(scheduler, scheduling::ask<scheduling::Stations>(process));
    const auto transport =
        co_await inTime(scheduler, scheduling::ask<scheduling::Transport>(process));
    if (report && stations && transport) {
      Figures figures = figuresFrom(*report, *stations);
      addTransport(*transport, figures);
      figures.takeovers = takeovers_;
      tell(figures);
    }
    const auto lots = co_await inTime(scheduler, scheduling::ask_all_lots(process, recent));
    if (lots) {
      lots_.takeRecent(*lots);
      tell(LotTable{lotsFrom(lots_.all()), {}});
    }
    const bool starts = !lots && lots.error().code == Errc::kNotServing;
    if (starts) tell(LotTable{{}, QString::fromStdString(lots.error().text)});
    co_await scheduler.sleep_for(millis(kPollMs));
  }
}

/// Page by page beside everything else: there may be many, and they do not change.
task::Task<void> LiveSession::readOlderLots() {
  scheduling::Lots::Question question;
  bool begun = false;
  while (!host_.stopping()) {
    const auto page = co_await inTime(host_.scheduler(),
                                      scheduling::ask<scheduling::Lots>(host_.process(), question));
    if (!page) {
      co_await host_.scheduler().sleep_for(millis(kPollMs));
      continue;
    }
    if (begun) lots_.takeOlder(*page);
    if (begun && page->lots.empty()) co_return;
    constexpr auto kMost = std::int64_t{KnownLots::kOverMost};
    question.offset = begun ? question.offset + std::ssize(page->lots)
                            : std::max<std::int64_t>(0, page->total - kMost);
    begun = true;
  }
}

/// Moments of which it can be said by now when their lots have finished. A plant of an older
/// release has none.
task::Task<Forecaster::PastCuts> LiveSession::pastCuts() {
  Forecaster::PastCuts cuts;
  scheduling::PastCut::Question question;
  for (; question.number < kPastCutsMost; ++question.number) {
    auto cut = co_await inTime(host_.scheduler(),
                               scheduling::ask<scheduling::PastCut>(host_.process(), question));
    if (!cut || cut->book.empty()) break;
    if (!cut->finished.empty()) cuts.push_back(std::move(*cut));
  }
  co_return cuts;
}

/// Only the questions are asked here: the plant is run forward on another thread.
task::Task<void> LiveSession::lookAhead() {
  while (!host_.stopping()) {
    const auto now = std::chrono::steady_clock::now();
    if (forecaster_.isDue(now)) {
      auto cut =
          co_await inTime(host_.scheduler(), scheduling::ask<scheduling::Cut>(host_.process()));
      Forecaster::PastCuts past;
      if (cut && forecaster_.looksBack()) past = co_await pastCuts();
      if (cut) forecaster_.run(std::move(*cut), std::move(past), now);
    }
    co_await host_.scheduler().sleep_for(millis(kPollMs));
  }
}

}  // namespace cohort::console

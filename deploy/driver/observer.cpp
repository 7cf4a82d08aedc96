#include "deploy/driver/observer.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/clients/alarms/api.h"
#include "services/clients/emulsion/api.h"
#include "services/clients/news/api.h"
#include "services/clients/operators/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/planning/forecast/forecast.h"

namespace cohort::deploy {
namespace {

namespace scheduling = services::scheduling;
namespace station_service = services::station_service;
namespace news = services::news;

constexpr double kMillisPerHour = 3'600'000.0;
constexpr std::uint64_t kForecastSeeds = 3;
constexpr std::int64_t kPage = 100;  ///< what one answer holds at most

/// "S3" of a step, "out" of the move that leads out of the plant.
std::string step_text(const client::Message& message) {
  return message.flag("out") ? std::string("out") : fmt::format("S{}", message.integer("step"));
}

std::string lots_text(const client::Message& message) {
  std::string text;
  for (const std::string& name : station_service::lots_of(message)) {
    text += (text.empty() ? "" : "+") + name;
  }
  return text;
}

}  // namespace

task::Task<Result<void>> Observer::watch_news() {
  news_ = std::make_unique<tools::NewsSubscription>(
      process_, "*", 0, [this](const tools::NewsItem& item) { on_news(item); });
  co_return co_await news_->enrol();
}

void Observer::on_news(const tools::NewsItem& item) {
  ++record_.news;
  const std::uint64_t expected = last_news_ + 1 + (may_fall_behind ? item.missed : 0);
  if (last_news_ != 0 && item.number != expected) {
    record_.problems.push_back(
        fmt::format("news out of sequence: item {} followed item {}", item.number, last_news_));
  }
  last_news_ = item.number;
  if (item.subject == news::Restart::kSubject) {
    record_.restarts.push_back(
        fmt::format("{} at site {}", item.body.text("service"), item.body.integer("site")));
  } else if (item.subject == news::RestartAbandoned::kSubject) {
    record_.problems.push_back(fmt::format("{} at site {} could not be restarted: {}",
                                           item.body.text("service"), item.body.integer("site"),
                                           item.body.text("reason")));
  } else if (item.subject == news::kTakeover && on_takeover) {
    on_takeover();
  } else if (item.subject == news::kDrillReached && on_drill) {
    on_drill(item.body.integer("unix_pid"), item.body.integer("site"));
  }
}

task::Task<std::vector<std::string>> Observer::incomplete_services() {
  std::vector<std::string> incomplete;
  for (const config::Service& service : plant_.services) {
    const Result<client::GroupView> view = co_await process_.look_up(service.name);
    const std::size_t members = view ? view->members.size() : 0;
    if (members != service.sites.size()) {
      incomplete.push_back(fmt::format("{} {}/{}", service.name, members, service.sites.size()));
    }
  }
  co_return incomplete;
}

task::Task<Result<SiteId>> Observer::oldest_member(std::string service) {
  const Result<client::GroupView> view = co_await process_.look_up(service);
  if (!view) co_return std::unexpected(view.error());
  co_return view->members.front().site();
}

task::Task<std::optional<std::string>> Observer::starting_service() {
  const auto answer = co_await scheduling::ask<scheduling::State>(process_);
  const Result<client::Message> table = co_await process_.inspect("groups");
  if (!answer || !answer->open || !table) co_return scheduling::kGroup;
  // A member of these services is in the view before its log is on disk.
  std::set<std::string> logged{services::operators::kGroup, services::alarms::kGroup};
  const FeatureSet features = co_await tools::plant_features(process_);
  if (features.has(feature::kGroupLog)) logged.insert(scheduling::kGroup);
  for (const client::Message& group : table->list("groups")) {
    const std::string name = group.text("name");
    const bool all_log = group.list("loggers").size() == group.list("members").size();
    if (logged.contains(name) && !all_log) co_return name;
  }
  co_return std::nullopt;
}

task::Task<Result<void>> Observer::give(services::dispatch::Command command) {
  const auto answer = co_await scheduling::command(process_, std::move(command));
  if (!answer) co_return std::unexpected(answer.error());
  co_return Result<void>();
}

task::Task<Result<void>> Observer::release_week(std::int64_t lots) {
  services::dispatch::ReleasePlan plan;
  plan.lots_most = static_cast<std::uint32_t>(lots);
  co_return co_await give(plan);
}

task::Task<Result<void>> Observer::forecast() {
  const auto answer = co_await scheduling::ask<scheduling::Cut>(process_);
  if (!answer) co_return std::unexpected(answer.error());
  auto book = services::dispatch::PlantBook::decode(answer->book);
  if (!book) co_return std::unexpected(book.error());
  const services::planning::PlantCut cut{std::move(*book), answer->plant_time_ms};
  std::vector<std::vector<services::planning::ForecastLot>> futures;
  for (std::uint64_t seed = 1; seed <= kForecastSeeds; ++seed) {
    auto future = services::planning::run_forecast(cut, {}, seed);
    if (!future) co_return std::unexpected(future.error());
    futures.push_back(std::move(*future));
  }
  for (const services::planning::LotEstimate& lot : services::planning::compute_etas(futures)) {
    if (!lot.ready) continue;
    record_.forecast_h[lot.lot] =
        static_cast<double>(lot.ready->mean_ms - lot.released_ms) / kMillisPerHour;
  }
  co_return Result<void>();
}

task::Task<Result<void>> Observer::release_now(std::string product, std::int64_t lots) {
  services::dispatch::ReleaseLots release;
  release.product = std::move(product);
  release.count = static_cast<std::uint32_t>(lots);
  co_return co_await give(std::move(release));
}

task::Task<Result<void>> Observer::arm_drill(std::string service, std::string phase) {
  co_return co_await station_service::arm_drill(process_, std::move(service), std::move(phase));
}

task::Task<Result<Progress>> Observer::progress() {
  const auto report = co_await scheduling::ask<scheduling::Report>(process_);
  if (!report) co_return std::unexpected(report.error());
  Progress progress;
  // The report's "planned" are those still to be released.
  progress.released = static_cast<std::int64_t>(report->released);
  progress.planned = static_cast<std::int64_t>(report->planned) + progress.released;
  progress.finished = static_cast<std::int64_t>(report->finished);
  progress.cancelled = static_cast<std::int64_t>(report->cancelled);
  progress.plant_time_ms = report->now_ms;
  co_return progress;
}

task::Task<Result<void>> Observer::collect() {
  if (Result<void> done = co_await collect_report(); !done) co_return done;
  co_await collect_takeovers();
  co_return co_await collect_lots();
}

task::Task<Result<void>> Observer::collect_report() {
  const auto report = co_await scheduling::ask<scheduling::Report>(process_);
  if (!report) co_return std::unexpected(report.error());
  record_.released = static_cast<std::int64_t>(report->released);
  record_.planned = static_cast<std::int64_t>(report->planned) + record_.released;
  record_.finished = static_cast<std::int64_t>(report->finished);
  record_.short_batches = static_cast<std::int64_t>(report->short_batches);
  record_.queue_limits_exceeded = static_cast<std::int64_t>(report->queue_limits_exceeded);
  record_.duplicates_refused = static_cast<std::int64_t>(report->duplicates_refused);
  record_.mean_cycle_time_h = static_cast<double>(report->mean_cycle_ms) / kMillisPerHour;
  record_.plant_time_h = static_cast<double>(report->now_ms) / kMillisPerHour;
  for (const auto& station : report->stations) {
    record_.stations.push_back(
        {station.station, static_cast<std::int64_t>(station.jobs), station.utilisation});
  }
  co_return Result<void>();
}

task::Task<Result<void>> Observer::collect_lots() {
  const scheduling::Lots::Question every;
  const auto answer = co_await scheduling::ask_all_lots(process_, every);
  if (!answer) co_return std::unexpected(answer.error());
  for (const scheduling::LotRow& row : answer->lots) {
    Result<LotRecord> lot = co_await collect_lot(row.lot);
    if (!lot) co_return std::unexpected(lot.error());
    record_.lots.push_back(std::move(*lot));
  }
  co_return Result<void>();
}

task::Task<Result<LotRecord>> Observer::collect_lot(std::string name) {
  scheduling::LotDetail::Question question;
  question.lot = std::move(name);
  const auto answer =
      co_await scheduling::ask<scheduling::LotDetail>(process_, std::move(question));
  if (!answer) co_return std::unexpected(answer.error());
  LotRecord lot{answer->lot, answer->product, answer->state, answer->steps.value_or(0), {}};
  if (answer->state == "finished") {
    const std::int64_t finished_ms = answer->finished_ms.value_or(answer->released_ms);
    lot.cycle_time_h = static_cast<double>(finished_ms - answer->released_ms) / kMillisPerHour;
  }
  std::int64_t pass = 0;
  for (const scheduling::LotDetail::Step& entry : answer->history) {
    // A lot that was sent back does again what it did from there on: that counts.
    const auto before = static_cast<std::size_t>(std::max<std::int64_t>(1, entry.step)) - 1;
    const bool goes_back = entry.pass.value_or(0) > std::exchange(pass, entry.pass.value_or(0));
    if (goes_back && before < lot.history.size()) lot.history.resize(before);
    lot.history.push_back({fmt::format("S{}", entry.step), entry.station});
    if (entry.is_skipped()) lot.skipped.push_back({entry.step, pass});
  }
  lot.reworks = pass;
  for (const auto& order : answer->undone) lot.undone.push_back(order.key);
  co_return lot;
}

task::Task<void> Observer::collect_takeovers() {
  for (const char* group :
       {services::emulsion::kGroup, services::processing::kGroup, services::transport::kGroup}) {
    std::int64_t total = 1;
    for (std::int64_t offset = 0; offset < total; offset += kPage) {
      const station_service::TakeoversQuery question{offset};
      const Result<client::Message> answer =
          co_await station_service::ask(process_, group, question);
      if (!answer) {
        record_.problems.push_back(
            fmt::format("cannot read the failovers of {}: {}", group, answer.error().text));
        break;
      }
      total = answer->integer("total");
      for (const client::Message& entry : answer->list("takeovers")) {
        record_.takeovers.push_back({group, entry.text("kind"), lots_text(entry), step_text(entry),
                                     entry.integer("view"), entry.integer("from_site"),
                                     entry.integer("to_site")});
      }
    }
  }
}

}  // namespace cohort::deploy

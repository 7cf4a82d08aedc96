/// The run seen from one site: the driver's own session with the plant. Counts what the news say
/// and asks scheduling for figures.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "deploy/driver/run_record.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/config/plant_file.h"
#include "platform/task/task.h"
#include "platform/tools/news.h"
#include "services/plant_book/types/command.h"

namespace cohort::deploy {

/// Progress of the lots.
struct Progress {
  std::int64_t planned = 0;
  std::int64_t released = 0;
  std::int64_t finished = 0;
  std::int64_t cancelled = 0;
  std::int64_t plant_time_ms = 0;

  std::int64_t wip() const { return released - finished - cancelled; }
};

class Observer {
 public:
  /// Requires: both outlive the observer; the process is connected.
  Observer(client::Process& process, const config::PlantFile& plant, RunRecord& record)
      : process_(process), plant_(plant), record_(record) {}

  /// Enrols for the news. Called for each drill that a service reached: its unix pid and site.
  task::Task<Result<void>> watch_news();
  std::function<void(std::int64_t unix_pid, std::int64_t site)> on_drill;
  /// Called when a member has taken an order over from one that died.
  std::function<void()> on_takeover;
  /// If set, a gap in the news is accepted if the news service reports its exact size.
  bool may_fall_behind = false;

  /// Names of the services that have fewer members than the plant file gives them sites.
  task::Task<std::vector<std::string>> incomplete_services();
  /// The site of the member that decides for the group.
  task::Task<Result<SiteId>> oldest_member(std::string service);

  /// Returns the name of a service that has its members but does not accept commands yet.
  task::Task<std::optional<std::string>> starting_service();
  task::Task<Result<void>> release_week(std::int64_t lots);
  /// Notes the cycle times that the plant's own rules foresee for all lots, planned ones included.
  /// Blocks: some ten milliseconds.
  task::Task<Result<void>> forecast();
  task::Task<Result<void>> release_now(std::string product, std::int64_t lots);
  task::Task<Result<void>> arm_drill(std::string service, std::string phase);
  task::Task<Result<Progress>> progress();
  /// Fills the figures, the stations and every lot's history into the record.
  task::Task<Result<void>> collect();

 private:
  void on_news(const tools::NewsItem& item);
  task::Task<Result<void>> give(services::dispatch::Command command);
  task::Task<Result<void>> collect_report();
  task::Task<Result<void>> collect_lots();
  task::Task<Result<LotRecord>> collect_lot(std::string name);
  task::Task<void> collect_takeovers();

  client::Process& process_;
  const config::PlantFile& plant_;
  RunRecord& record_;
  std::unique_ptr<tools::NewsSubscription> news_;
  std::uint64_t last_news_ = 0;
};

}  // namespace cohort::deploy

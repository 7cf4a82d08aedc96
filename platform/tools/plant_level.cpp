#include "platform/tools/plant_level.h"

#include <algorithm>
#include <memory>

#include "platform/client/tooling.h"

namespace cohort::tools {
namespace {

constexpr Duration kLevelCheckInterval = millis(500);

/// The level that a process last received. Only a new site view can raise it.
struct LevelWatcher {
  std::uint32_t level = kFirstLevel;
  std::uint64_t site_view = 0;  ///< View for which `level` is valid; zero if there is none.
};

std::shared_ptr<LevelWatcher> level_watcher_of(client::Process& process) {
  std::shared_ptr<void>& slot = client::Tooling(process).shared("level");
  if (!slot) slot = std::make_shared<LevelWatcher>();
  return std::static_pointer_cast<LevelWatcher>(slot);
}

}  // namespace

task::Task<std::uint32_t> plant_level(client::Process& process) {
  const std::shared_ptr<LevelWatcher> watcher = level_watcher_of(process);
  // Read before the query, because the answer may not cover a view that arrives in the meantime.
  const std::uint64_t site_view = process.sites().number;
  if (site_view != 0 && site_view == watcher->site_view) co_return watcher->level;
  const Result<client::Message> sites = co_await process.inspect("sites");
  if (sites) {
    watcher->level = std::max(watcher->level, static_cast<std::uint32_t>(sites->integer("level")));
    watcher->site_view = site_view;
  }
  co_return watcher->level;
}

task::Task<FeatureSet> plant_features(client::Process& process) {
  const std::uint32_t level = co_await plant_level(process);
  co_return FeatureSet(level);
}

task::Task<bool> until_plant_has(client::Process& process, Feature feature) {
  while (!process.closed()) {
    const FeatureSet features = co_await plant_features(process);
    if (features.has(feature)) co_return true;
    co_await process.scheduler().sleep_for(kLevelCheckInterval);
  }
  co_return false;
}

}  // namespace cohort::tools

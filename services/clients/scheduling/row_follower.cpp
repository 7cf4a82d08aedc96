#include "services/clients/scheduling/row_follower.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "platform/task/timeout.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::scheduling {
namespace {

template <typename Answer>
task::Task<Result<Answer>> with_timeout(client::Process& process,
                                        task::Task<Result<Answer>> query) {
  auto answer = co_await task::within(process.scheduler(), std::move(query), RowFollower::kTimeout);
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kTimedOut, "the scheduling service did not respond");
}

/// Fetches an update with all its pages. The earliest page determines the cursor, so the next
/// update repeats whatever changed in the meantime.
task::Task<Result<RowUpdate>> fetch_update(client::Process& process, RowUpdate::Question question) {
  auto all = co_await with_timeout(process, ask<RowUpdate>(process, question));
  question.since.reset();
  while (all && !all->last_lot.empty()) {
    question.after_lot = all->last_lot;
    auto page = co_await with_timeout(process, ask<RowUpdate>(process, question));
    if (!page) co_return page;
    all->cursor.position = std::min(all->cursor.position, page->cursor.position);
    all->last_lot = page->last_lot;
    std::ranges::move(page->lots, std::back_inserter(all->lots));
  }
  co_return all;
}

/// Builds a snapshot from the queries that releases 0.1 and 0.2 know.
task::Task<Result<RowUpdate>> fetch_legacy_snapshot(client::Process& process, bool stations_only) {
  auto list = co_await with_timeout(process, ask<Stations>(process));
  if (!list) co_return std::unexpected(list.error());
  RowUpdate all;
  all.is_snapshot = true;
  all.plant_time_ms = list->plant_time_ms;
  for (StationRow& row : list->stations)
    all.stations.push_back({all.stations.size(), std::move(row)});
  if (stations_only) co_return all;
  Lots::Question question;
  question.recent = true;
  auto lots = co_await with_timeout(process, ask_all_lots(process, question));
  if (!lots) co_return std::unexpected(lots.error());
  all.lots = std::move(lots->lots);
  co_return all;
}

}  // namespace

task::Task<Result<RowFollower::Changes>> RowFollower::update(client::Process& process) {
  RowUpdate::Question question;
  question.since = cursor_;
  question.stations_only = scope_ == Scope::kStationsOnly;
  Result<RowUpdate> fetched = co_await fetch_update(process, question);
  const bool is_legacy = !fetched && fetched.error().code == Errc::kRefused;
  if (is_legacy) fetched = co_await fetch_legacy_snapshot(process, question.stations_only);
  if (!fetched) co_return std::unexpected(fetched.error());
  Changes changes = apply(std::move(*fetched));
  if (is_legacy) reset();
  co_return changes;
}

RowFollower::Changes RowFollower::apply(RowUpdate update) {
  Changes changes;
  changes.is_snapshot = update.is_snapshot;
  cursor_ = update.cursor;
  plant_time_ms_ = update.plant_time_ms;
  apply_lots(update, changes);
  apply_stations(update, changes);
  return changes;
}

void RowFollower::apply_lots(RowUpdate& update, Changes& changes) {
  if (update.is_snapshot) {
    for (const LotRow& row : update.lots) lots_.erase(row.lot);
    for (const auto& [name, row] : lots_) update.removed_lots.push_back(name);
  }
  for (std::string& name : update.removed_lots) {
    if (lots_.erase(name) > 0) changes.removed_lots.push_back(std::move(name));
  }
  for (LotRow& row : update.lots) {
    if (row.finished_ms) {
      lots_.erase(row.lot);
    } else if (std::exchange(lots_[row.lot], row) == row) {
      continue;
    }
    changes.lots.push_back(std::move(row));
  }
}

void RowFollower::apply_stations(RowUpdate& update, Changes& changes) {
  if (update.is_snapshot) stations_.assign(update.stations.size(), {});
  std::set<std::size_t> changed;
  for (auto& [index, row] : update.stations) {
    if (index >= stations_.size()) continue;
    if (!row.waiting) row.waiting = stations_[index].waiting;
    if (row != stations_[index]) changed.insert(index);
    stations_[index] = std::move(row);
  }
  std::size_t end = stations_.size();
  for (auto queue = update.queues.rbegin(); queue != update.queues.rend(); ++queue) {
    for (; end > queue->first; --end) {
      const auto before = std::exchange(stations_[end - 1].waiting, queue->waiting);
      if (before != queue->waiting) changed.insert(end - 1);
    }
  }
  changes.stations.assign(changed.begin(), changed.end());
}

}  // namespace cohort::services::scheduling

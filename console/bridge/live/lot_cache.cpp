#include "console/bridge/live/lot_cache.h"

#include "console/bridge/convert/lot_conversion.h"

namespace cohort::console {

using services::scheduling::LotRow;

void LotCache::apply(const services::scheduling::RowFollower::Changes& changes) {
  for (const std::string& name : changes.removed_lots) remove(name);
  for (const LotRow& row : changes.lots) put(row);
}

void LotCache::addCompleted(const LotRow& row) {
  if (!row.finished_ms || startTimes_.contains(row.lot)) return;
  // A held finished lot is not WIP. Its alarm shows the hold.
  LotRow closed = row;
  if (closed.state == "held") closed.state = "finished";
  put(closed);
}

void LotCache::put(const LotRow& row) {
  remove(row.lot);  // A merge or a restore can change the start time.
  const Key key{row.released_ms, row.lot};
  lots_[key] = lotFrom(row);
  startTimes_[row.lot] = row.released_ms;
  if (row.finished_ms) completed_.insert(key);
  if (completed_.size() > kMaxCompletedLots) remove(completed_.begin()->second);
}

void LotCache::remove(const std::string& name) {
  list_.reset();
  const auto start = startTimes_.extract(name);
  if (!start) return;
  const Key key{start.mapped(), name};
  lots_.erase(key);
  completed_.erase(key);
}

const LotList& LotCache::all() {
  if (list_) return *list_;
  list_.emplace();
  for (const auto& [key, lot] : lots_) list_->append(lot);
  return *list_;
}

}  // namespace cohort::console

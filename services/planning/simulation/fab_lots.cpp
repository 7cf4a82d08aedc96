#include "services/planning/simulation/fab_lots.h"

#include <fmt/format.h>

#include <algorithm>

#include "services/plant_book/dispatching/lot_queue.h"

namespace cohort::services::simulation {

std::uint32_t FabLots::add(const Lot& lot, Ms now) {
  std::uint32_t id = free_;
  if (id == kNoStep) {
    id = static_cast<std::uint32_t>(lots_.size());
    lots_.emplace_back();
    limits_from_.emplace_back();
    dedicated_tools_.resize(dedicated_tools_.size() + slots_);
  } else {
    free_ = lots_[id].next;
  }
  lots_[id] = lot;
  std::fill_n(dedicated_tools_.begin() + static_cast<std::ptrdiff_t>(std::size_t{id} * slots_),
              slots_, kAnyTool);
  ledger_.enters(now, lot.wafers);
  return id;
}

void FabLots::remove(std::uint32_t id, Ms now) {
  Lot& lot = lots_[id];
  ledger_.leaves(now, lot.entered, lot.wafers);
  lot.place = Place::kNone;
  lot.until = kNoStep;
  lot.next = free_;
  free_ = id;
}

Result<void> FabLots::audit(std::uint64_t queued, std::uint64_t seed, Ms now) {
  const Ms lot_time = ledger_.flow(now).lot_time;
  LotLedger::Found found;
  std::uint64_t waiting = 0;
  for (const Lot& lot : lots_) {
    if (lot.place == Place::kNone) continue;
    ++found.lots;
    found.wafers += lot.wafers;
    found.time += now - std::max<Ms>(0, lot.entered);
    waiting += lot.place == Place::kQueue ? 1 : 0;
  }
  if (ledger_.is_balanced(found) && queued == waiting) return {};
  return make_error(
      Errc::kCorrupt,
      fmt::format("internal error: inconsistent simulation counts (seed {}, lots {}, wafers {}, "
                  "waiting {}, queued {}, lot time {} of {}); please report this bug",
                  seed, found.lots, found.wafers, waiting, queued, found.time, lot_time));
}

}  // namespace cohort::services::simulation

/// Tracks how many lots and wafers enter and leave the fab and how long they stay. Used to verify
/// that no lot or wafer is lost or counted twice during a run.
#pragma once

#include <algorithm>
#include <cstdint>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Arrivals, departures and WIP during a period.
struct LotFlow {
  std::uint64_t lots_in = 0;
  std::uint64_t wafers_in = 0;
  std::uint64_t lots_out = 0;       ///< Completed and scrapped lots.
  Ms lot_time = 0;                  ///< WIP integrated over time.
  std::uint64_t wafer_seconds = 0;  ///< WIP in wafers, integrated over time.

  LotFlow since(const LotFlow& start) const {
    return {lots_in - start.lots_in, wafers_in - start.wafers_in, lots_out - start.lots_out,
            lot_time - start.lot_time, wafer_seconds - start.wafer_seconds};
  }
  bool operator==(const LotFlow&) const = default;
};

class LotLedger {
 public:
  void enters(Ms now, std::uint32_t wafers) {
    count_time(now);
    ++lots_;
    ++lots_in_;
    wafers_in_ += wafers;
  }
  /// Records a departure. `entered` is negative for initial WIP.
  void leaves(Ms now, Ms entered, std::uint32_t wafers) {
    count_time(now);
    --lots_;
    ++lots_out_;
    wafers_out_ += wafers;
    departed_time_ += now - std::max<Ms>(0, entered);
  }
  std::uint64_t lots() const { return lots_; }  ///< Returns the current WIP.

  /// Returns the totals since the start of the run.
  LotFlow flow(Ms now) {
    count_time(now);
    return {lots_in_, wafers_in_, lots_out_, lot_time_, wafer_seconds_};
  }

  /// Totals obtained by counting the lots currently in the fab. `time` is the sum of their ages.
  struct Found {
    std::uint64_t lots = 0;
    std::uint64_t wafers = 0;
    Ms time = 0;
  };
  /// Checks the inventory against the counts and Little's law.
  /// Requires: flow() has just been called.
  bool is_balanced(const Found& found) const {
    return lots_in_ == lots_out_ + found.lots && found.lots == lots_ &&
           wafers_in_ == wafers_out_ + found.wafers && lot_time_ == departed_time_ + found.time;
  }

 private:
  void count_time(Ms now) {
    lot_time_ += static_cast<Ms>(lots_) * (now - counted_until_);
    wafer_seconds_ +=
        (wafers_in_ - wafers_out_) * static_cast<std::uint64_t>(now / 1000 - counted_until_ / 1000);
    counted_until_ = now;
  }

  std::uint64_t lots_ = 0;
  std::uint64_t lots_in_ = 0;
  std::uint64_t lots_out_ = 0;
  std::uint64_t wafers_in_ = 0;
  std::uint64_t wafers_out_ = 0;
  Ms lot_time_ = 0;
  std::uint64_t wafer_seconds_ = 0;
  Ms counted_until_ = 0;
  Ms departed_time_ = 0;  ///< Total time that departed lots spent in the fab.
};

}  // namespace cohort::services::simulation

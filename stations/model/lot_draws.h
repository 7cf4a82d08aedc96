/// Random decisions about a lot at a step. Each depends only on the lot's name, pass and step, so
/// the plant, the simulated tools and the forecasts get the same result without sharing any state.
/// The results are replicated decisions and must not change once released.
#pragma once

#include <cstdint>
#include <string_view>

#include "platform/base/rng.h"
#include "stations/model/process_rules.h"

namespace cohort::stations {

class LotDraws {
 public:
  /// Returns the key that stands for a lot's name.
  static std::uint64_t key_of(std::string_view lot) { return Rng(0).fork(lot).next(); }

  LotDraws(std::uint64_t lot_key, std::uint16_t pass, std::uint16_t step)
      : seed_(mix64(lot_key ^ (std::uint64_t{pass} << 16U | step))) {}

  bool is_sampled(std::uint32_t rate_ppm) const { return mix64(seed_) % kAlwaysPpm < rate_ppm; }
  bool is_reworked(std::uint32_t rate_ppm) const {
    return mix64(seed_ + 1) % kAlwaysPpm < rate_ppm;
  }
  /// Returns a simulated process time in `mean_ms` ± `spread_ms`. A batch uses its first lot.
  PlantTime process_ms(PlantTime mean_ms, PlantTime spread_ms) const {
    const auto count = static_cast<std::uint64_t>((2 * spread_ms) + 1);
    return mean_ms - spread_ms + static_cast<PlantTime>(mix64(seed_ + 2) % count);
  }

 private:
  std::uint64_t seed_;
};

}  // namespace cohort::stations

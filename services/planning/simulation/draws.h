/// Integer-valued random sampling.
#pragma once

#include <cmath>
#include <cstdint>

#include "platform/base/rng.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Draws uniformly from [0, count). Requires: 0 < count < 2^32.
inline std::uint64_t below(Rng& rng, std::uint64_t count) {
  return ((rng.next() >> 32) * count) >> 32;
}

/// Returns true with probability `share`, in millionths.
inline bool happens(Rng& rng, std::uint32_t share) {
  return below(rng, kWhole) < share;
}

inline Ms draw_exponential(Rng& rng, Ms mean) {
  return std::llround(-std::log1p(-rng.unit()) * static_cast<double>(mean));
}

inline Ms draw(Rng& rng, const Distribution& spread) {
  if (spread.half == Distribution::kExponential) return draw_exponential(rng, spread.mean);
  const auto count = static_cast<std::uint64_t>(2 * spread.half + 1);
  return spread.mean - spread.half + static_cast<Ms>(below(rng, count));
}

}  // namespace cohort::services::simulation

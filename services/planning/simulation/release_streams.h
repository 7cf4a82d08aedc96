/// Generates lot starts for each lot type. Every type and lot has its own random number stream, so
/// all dispatch rules are simulated with the same samples.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "services/planning/simulation/draws.h"
#include "services/planning/simulation/fab_lots.h"
#include "services/plant_book/dispatching/lot_starts.h"

namespace cohort::services::simulation {

class ReleaseStreams {
 public:
  /// Requires: the fab is valid and outlives this object.
  ReleaseStreams(const Fab& fab, std::uint64_t seed) : fab_(&fab), seed_(seed) {
    const std::uint64_t seeds = Rng(seed).fork("releases").next();
    for (std::size_t type = 0; type < fab.lots.size(); ++type) {
      streams_.push_back({.rng = Rng(mix64(seeds + type)),
                          .planned = fab.lots[type].first_release,
                          .interval = static_cast<Ms>(mean_start_interval_ms(fab.lots[type]))});
    }
  }

  /// Samples the next start time for a lot type. Returns nullopt after the type's last lot. Call
  /// once per lot.
  std::optional<Ms> plan(std::uint32_t number) {
    const LotType& type = fab_->lots[number];
    Stream& stream = streams_[number];
    if (!type.listed.empty()) {
      if (stream.lots == type.listed.size()) return std::nullopt;
      return type.listed[stream.lots].start;
    }
    if (stream.lots >= type.max_lots) return std::nullopt;
    if (stream.lots > 0) stream.planned += draw(stream.rng, type.between);
    const auto max_delay = static_cast<std::uint64_t>(type.max_delay);
    return stream.planned + static_cast<Ms>(max_delay > 0 ? below(stream.rng, max_delay) : 0);
  }

  /// Returns the start time that the next lot would have if starts were evenly spaced.
  Ms evenly(std::uint32_t number) const {
    const LotType& type = fab_->lots[number];
    const Ms first = type.listed.empty() ? type.first_release : type.listed.front().start;
    return first + static_cast<Ms>(streams_[number].lots) * streams_[number].interval;
  }

  FabLots::Lot release(std::uint32_t number, Ms now) {
    const LotType& type = fab_->lots[number];
    const ListedLot given = type.listed.empty() ? ListedLot{now, type.due_after, type.wafers}
                                                : type.listed[streams_[number].lots];
    FabLots::Lot lot;
    lot.rng = Rng(mix64(mix64(mix64(seed_) + number + 1) + streams_[number].lots++));
    lot.entered = now;
    lot.due = now + given.due_after;
    lot.type = static_cast<std::uint16_t>(number);
    lot.wafers = given.wafers;
    lot.priority = type.priority;
    return lot;
  }

 private:
  struct Stream {
    Rng rng{0};
    Ms planned = 0;          ///< Planned time of the next start.
    Ms interval = 0;         ///< Mean time between starts.
    std::uint64_t lots = 0;  ///< Lots started so far.
  };

  const Fab* fab_;
  std::uint64_t seed_;
  std::vector<Stream> streams_;
};

}  // namespace cohort::services::simulation

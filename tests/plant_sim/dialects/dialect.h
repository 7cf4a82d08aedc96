/// A tool's SECS/GEM dialect, drawn from independent traits (tests/plant_sim/README.md#dialects).
#pragma once

#include <bitset>
#include <cstdint>
#include <string>
#include <vector>

#include "stations/secs/item.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim {

enum class Trait : std::uint8_t {
  kU2Ids,
  kU4Ids,
  kI8Ids,
  kTextIds,
  kNeedsHostName,      ///< Denies an S1F13 with an empty list.
  kGreetingInProfile,  ///< The profile spells out S1F13.
  kListens,
  kConnectsToAnyHost,
  kConnectsToOneHost,
  kSlowReplies,
  kProcessJobs,
  kControlJobs,
  kRemoteCommands,
  kWaitsForStart,  ///< Control jobs need S16F27.
  kKeepsEndedJobs,
  kCarrierEvents,   ///< Only events show that a carrier is waiting for the host.
  kCarrierObjects,  ///< Only S14F1 shows that a carrier is waiting for the host.
  kLotCommands,     ///< Each lot of a batch is added by its own command.
  kAppendsLots,     ///< Adds a lot even if its position is already taken.
  kSelectEvent,     ///< An event signals that the recipe has been loaded.
  kSelectVariable,  ///< The state variable shows that the recipe has been loaded.
  kSelectOnce,      ///< Selecting the current recipe again returns HCACK 5.
  kEnhancedCommands,
  kOwnCodes,
  kUnlistedNotFound,  ///< The profile omits the tool's code for an unknown object.
  kJobNames,
  kLotLists,
  kUnnamedEvents,
  kNoEvents,
  kNoStartEvent,
  kResultCodes,  ///< One event reports both completions and aborts.
  kSpool,
  kPersistentReports,  ///< Report definitions outlive a connection.
  kRunLog,
  kLoadedLots,
  kValuesByCarrier,
  kValuesByWaferId,
  kValuesBySlot,  ///< Measurements identify neither the job nor the carrier.
  kNestedValues,
  kResults,
  kOperatorRuns,
  kWafersBySlot,     ///< An event reports each wafer's carrier, slot and result.
  kWafersByCount,    ///< An event reports each wafer's result, but does not identify the wafer.
  kOldRows,          ///< The result list keeps the rows of earlier runs.
  kHoldsUnverified,  ///< The profile sets job.hold_unverified.
  kCount
};

/// The variables, events and alarms of every dialect.
enum class GemId : std::uint8_t {
  kState = 1,
  kJob,
  kLots,
  kResult,
  kCarrier,
  kSlotMap,
  kSlot,
  kWafer,
  kValue,
  kResults,
  kRunLog,
  kLoadedLots,
  kResultLog,
  kStarted = 101,
  kCompleted,
  kAborted,
  kSelected,
  kIdWaiting,
  kSlotMapWaiting,
  kWaferDone,
  kMeasured,
  kBreakdown = 201,
};

inline constexpr std::uint8_t kOwnBusyCode = 0x41;
inline constexpr std::uint16_t kOwnNotFoundCode = 32'770;

class Dialect {
 public:
  Dialect(Random random, bool measures);
  /// Draws the traits of the feature `wafer-faults`. A metrology tool reports no wafer results.
  void add_wafer_traits(Random random, bool is_metrology);

  /// Returns true if the dialect has at least one of the traits.
  bool has(auto... traits) const { return (traits_[static_cast<std::size_t>(traits)] || ...); }
  bool measures() const { return measures_; }
  std::vector<std::string> trait_names() const;
  static std::vector<std::string> all_trait_names();

  /// Returns the only format that the tool accepts for IDs.
  secs::Format id_format() const;
  secs::Item item(GemId id) const;
  /// Returns the TOML profile that an integrator would write for the tool.
  std::string profile() const;

 private:
  std::bitset<static_cast<std::size_t>(Trait::kCount)> traits_;
  bool measures_;
};

}  // namespace cohort::plant_sim

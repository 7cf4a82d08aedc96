/// Wafers at equipment, each followed by itself (SEMI E90): its place, and the state of its
/// processing. State tables: stations/gem/README.md. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "stations/gem/named_values.h"
#include "stations/gem/transition.h"

namespace cohort::gem {

enum class SubstratePlace : std::uint8_t {
  kAtSource = 0,
  kAtWork = 1,
  kAtDestination = 2,
  kNone = 255,
};
enum class SubstrateMove : std::uint8_t { kAppear, kToWork, kToSource, kToDestination, kVanish };
using SubstratePlaceTransition = Transition<SubstratePlace, SubstrateMove>;
extern const std::array<SubstratePlaceTransition, 9> kSubstratePlaceTransitions;

enum class SubstrateState : std::uint8_t {
  kNeedsProcessing = 0,
  kInProcess = 1,
  kProcessed = 2,
  kAborted = 3,
  kStopped = 4,
  kRejected = 5,
  kLost = 6,
  kSkipped = 7,
  kNone = 255,
};
enum class SubstrateTrigger : std::uint8_t {
  kAppear,
  kBegin,
  kProcess,  ///< it was processed, and so on: its last state
  kAbort,
  kStop,
  kReject,
  kLose,
  kSkip,
};
using SubstrateTransition = Transition<SubstrateState, SubstrateTrigger>;
extern const std::array<SubstrateTransition, 9> kSubstrateTransitions;

struct Substrate {
  std::string id;
  std::string lot;
  std::string carrier;    ///< that it came in
  std::uint8_t slot = 0;  ///< from 1
  SubstratePlace place = SubstratePlace::kNone;
  SubstrateState state = SubstrateState::kNone;
};

inline constexpr std::size_t kSubstrates = 10'000;

class Substrates {
 public:
  /// After every transition. It may not call functions of this class that change it.
  std::function<void(const Substrate&, std::uint8_t transition)> on_change = nullptr;

  /// It is at its source, and needs processing. Refused: it is here already, or there is no room.
  Outcome add(Substrate substrate);
  /// Ensures: refused if the table does not allow it. One that vanishes is forgotten.
  Outcome move(const std::string& id, SubstrateMove where);
  Outcome change(const std::string& id, SubstrateTrigger trigger);

  /// Null: there is none.
  const Substrate* find(const std::string& id) const;
  std::vector<std::string> ids() const;
  std::vector<std::string> of_carrier(const std::string& carrier) const;

 private:
  std::map<std::string, Substrate> all_;
};

/// The type of these objects, and their attributes.
inline constexpr std::string_view kSubstrateType = "Substrate";
NamedValues attributes_of(const Substrate& substrate);

}  // namespace cohort::gem

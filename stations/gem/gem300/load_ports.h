/// Load ports (SEMI E87): where carriers come to equipment, and go. The equipment's program says
/// what happens at each; a host takes them out of service, reserves them, and says whether people
/// or vehicles serve them. S3F25 and S3F27. State table: stations/gem/README.md. Pure.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "stations/gem/named_values.h"
#include "stations/gem/transition.h"

namespace cohort::gem {

/// The values are those that a host reads.
enum class PortState : std::uint8_t {
  kOutOfService = 0,
  kTransferBlocked = 1,  ///< a carrier is on it, or comes, or goes
  kReadyToLoad = 2,
  kReadyToUnload = 3,
  kInService = 4,      ///< passed through
  kTransferReady = 5,  ///< passed through
  kNone = 255,
};
std::string_view to_string(PortState state);

enum class PortTrigger : std::uint8_t {
  kCreate,
  kPutInService,
  kPutOutOfService,
  kFree,      ///< it can give or take a carrier
  kOccupied,  ///< it cannot now
  kLoad,      ///< a carrier may come
  kUnload,    ///< a carrier waits to be fetched
  kPlaced,    ///< a carrier has come
  kFetch,     ///< it is being fetched
  kGone,      ///< it is empty again
  kDone,      ///< the equipment has finished with its carrier
  kFailed,    ///< the hand-off has failed
};

using PortTransition = Transition<PortState, PortTrigger>;
/// The 10 of the standard.
extern const std::array<PortTransition, 16> kPortTransitions;

using PortNumber = std::uint8_t;
inline constexpr std::size_t kLoadPorts = 64;

struct LoadPort {
  PortNumber number = 0;
  PortState state = PortState::kNone;
  PortState before = PortState::kNone;  ///< it was taken out of service
  bool is_automatic = false;            ///< vehicles serve it, not people
  bool is_reserved = false;
};

/// CAACK.
enum class CarrierCode : std::uint8_t {
  kDone = 0,
  kNoSuchAction = 1,
  kNotNow = 2,
  kBadData = 3,
  kWrongState = 5,
  kPartly = 6,  ///< done for some of the ports
};
CarrierCode carrier_code_of(ObjectError error);
/// L2 CAACK, errors.
Answer carrier_answer(const Outcome& outcome);

class LoadPorts {
 public:
  /// After every transition.
  std::function<void(PortNumber port, PortState state, std::uint8_t transition)> on_change =
      nullptr;

  /// Adds the next port, in service and ready to load. Requires: fewer than kLoadPorts.
  PortNumber add();
  /// Ensures: refused if the table does not allow it, or there is no such port.
  Outcome change(PortNumber port, PortTrigger trigger);

  /// kNone: there is no such port.
  PortState state(PortNumber port) const;
  std::vector<PortNumber> all() const;
  /// By its number as a text. Null: there is none.
  const LoadPort* find(const std::string& id) const;
  std::vector<std::string> ids() const;

  // ---- the host's messages
  Answer s3f25(const secs::Item* item);  ///< an action at a port
  Answer s3f27(const secs::Item* item);  ///< the access mode of some ports, or of all

 private:
  Outcome obey(const std::string& action, PortNumber port, const NamedValues& parameters);
  Outcome reserve(LoadPort& port, bool is_reserved);
  Outcome serve(PortNumber port, bool is_in_service);

  std::map<PortNumber, LoadPort> all_;
};

/// The type of these objects, and their attributes.
inline constexpr std::string_view kPortType = "LoadPort";
NamedValues attributes_of(const LoadPort& port);

}  // namespace cohort::gem

/// Carriers at equipment (SEMI E87): a host announces the next one and its content; the equipment
/// reads its id and looks into its slots; if that differs from the announcement, the host has to
/// decide, and until then no wafer may be taken out. S3F17. State tables: stations/gem/README.md.
/// Pure.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stations/gem/gem300/load_ports.h"

namespace cohort::gem {

/// What is in a slot, as a host reads it; the first slot is the lowest.
enum class Slot : std::uint8_t {
  kUndefined = 0,
  kEmpty = 1,
  kNotEmpty = 2,
  kOccupied = 3,  ///< by one wafer, as it should be
  kDouble = 4,
  kCrossed = 5,
};
using SlotMap = std::vector<Slot>;
inline constexpr std::size_t kSlots = 25;
/// So many wafers in the lowest slots.
SlotMap slots_with(std::size_t wafers);

/// Of a carrier's id, and of its slot map.
enum class Verification : std::uint8_t {
  kNotRead = 0,
  kWaitingForHost = 1,
  kOk = 2,
  kFailed = 3,
  kNone = 255,
};
enum class VerificationTrigger : std::uint8_t {
  kExpect,     ///< announced, not yet here
  kReadRight,  ///< as announced
  kReadWrong,  ///< not as announced, or not announced, or cannot be read
  kProceed,    ///< the host takes it as it is
  kCancel,     ///< the host does not
};
using VerificationTransition = Transition<Verification, VerificationTrigger>;
extern const std::array<VerificationTransition, 6> kCarrierIdTransitions;
extern const std::array<VerificationTransition, 5> kSlotMapTransitions;

enum class Access : std::uint8_t {
  kNotAccessed = 0,
  kInAccess = 1,
  kComplete = 2,
  kStopped = 3,
  kNone = 255
};
enum class AccessTrigger : std::uint8_t { kCreate, kBegin, kEnd, kStop };
using AccessTransition = Transition<Access, AccessTrigger>;
extern const std::array<AccessTransition, 4> kAccessTransitions;
inline constexpr std::uint8_t kCarrierGone = 21;  ///< the number of a carrier's last transition

struct Carrier {
  std::string id;
  PortNumber port = 0;              ///< 0: it is not here yet
  std::optional<SlotMap> expected;  ///< as announced
  SlotMap slot_map;                 ///< as read
  Verification id_status = Verification::kNone;
  Verification slot_status = Verification::kNone;
  Access access = Access::kNone;

  bool is_verified() const {
    return id_status == Verification::kOk && slot_status == Verification::kOk;
  }
};

/// Announced, and here; the oldest that was announced and has not come makes room.
inline constexpr std::size_t kCarriers = 1000;

class Carriers {
 public:
  explicit Carriers(LoadPorts& ports) : ports_(ports) {}

  /// After every transition. It may not call functions of this class that change it.
  std::function<void(const Carrier&, std::uint8_t transition)> on_change = nullptr;

  // ---- what happens at the equipment
  /// A carrier stands on the port, and its id has been read. Refused: the port cannot take one, or
  /// the same carrier is here already.
  Outcome place(PortNumber port, const std::string& id);
  /// Its slots have been looked into. Requires: id_status is kOk.
  void read_slots(const std::string& id, SlotMap slot_map);
  /// Refused: it is not verified.
  Outcome begin_access(const std::string& id);
  /// The equipment has finished with it: it can be fetched.
  void end_access(const std::string& id, bool is_complete = true);
  /// It has left the port.
  void fetch(const std::string& id);

  /// Null: there is none.
  const Carrier* find(const std::string& id) const;
  const Carrier* at(PortNumber port) const;
  /// It can take a carrier, and waits for no certain one.
  bool is_free(PortNumber port) const;
  std::vector<std::string> ids() const;
  /// Why it may not be taken from, for people: not here, another one there, its slots. Empty: it
  /// may.
  std::string fault_of(const std::string& id) const;

  /// L5 DATAID, CARRIERACTION, CARRIERID, PTN, attributes. Actions: CarrierNotification,
  /// CancelCarrierNotification, Bind, CancelBind, ProceedWithCarrier, CancelCarrier,
  /// CancelCarrierAtPort.
  Answer s3f17(const secs::Item* item);

 private:
  struct Request;
  Outcome obey(const std::string& action, const Request& request);
  Outcome announce(const Request& request, bool binds);
  Outcome forget(const std::string& id);
  Outcome proceed(const Request& request);
  Outcome cancel(const std::string& id);
  Outcome unknown(const std::string& id) const;
  Carrier* changeable(const std::string& id);
  Carrier& create(const std::string& id);
  void verify_id(Carrier& carrier, VerificationTrigger trigger);
  void verify_slots(Carrier& carrier, VerificationTrigger trigger);
  void change_access(Carrier& carrier, AccessTrigger trigger);
  void tell(const Carrier& carrier, std::uint8_t transition) const;
  void erase(const std::string& id);

  LoadPorts& ports_;
  std::vector<Carrier> all_;  ///< in the order in which they were announced or came
};

/// The type of these objects, and their attributes.
inline constexpr std::string_view kCarrierType = "Carrier";
NamedValues attributes_of(const Carrier& carrier);
secs::Item to_item(const SlotMap& slot_map);

// ---- the host's side
/// The text of S3F17. `slot_map`: the expected content; empty: the host
/// decides once it has been seen.
secs::Item carrier_action(std::string_view action, const std::string& carrier, PortNumber port = 0,
                          const std::optional<SlotMap>& slot_map = std::nullopt);
struct CarrierAnswer {
  CarrierCode code = CarrierCode::kDone;
  std::string text = {};  ///< refused: why
};
/// Of S3F18. Empty: it is none.
std::optional<CarrierAnswer> carrier_answer_of(const secs::Item& item);

}  // namespace cohort::gem

/// The control states of GEM: the equipment is controlled by its operators alone, by its operators
/// with the host looking on, or by the host. Pure. State table: stations/gem/README.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace cohort::gem {

/// The values are those that a host reads.
enum class ControlState : std::uint8_t {
  kEquipmentOffline = 1,
  kAttemptOnline = 2,  ///< S1F1 is sent: does a host answer?
  kHostOffline = 3,
  kOnlineLocal = 4,
  kOnlineRemote = 5,
};
std::string_view to_string(ControlState state);

/// The event for the host after a change of state.
enum class ControlEvent : std::uint8_t { kOffline, kLocal, kRemote };

class Control {
 public:
  /// `remote`: the state that it enters when it goes on-line.
  Control(ControlState at_first, bool remote) : state_(at_first), is_remote_(remote) {}

  ControlState state() const { return state_; }
  bool is_online() const { return state_ >= ControlState::kOnlineLocal; }
  bool is_remote() const { return state_ == ControlState::kOnlineRemote; }

  // ---- operators. Nothing: it changes nothing that a host hears of.
  /// True: S1F1 is to be sent, and on_attempt() is owed its outcome.
  bool operator_online();
  std::optional<ControlEvent> on_attempt(bool is_answered);
  std::optional<ControlEvent> operator_offline();
  std::optional<ControlEvent> operator_switch(bool remote);

  // ---- the host
  /// S1F15.
  std::optional<ControlEvent> host_offline();
  /// S1F17; ONLACK: 0 it is, 1 not allowed, 2 it was so already.
  std::uint8_t host_online(std::optional<ControlEvent>& event);

 private:
  ControlEvent enter_online();

  ControlState state_;
  bool is_remote_;
};

}  // namespace cohort::gem

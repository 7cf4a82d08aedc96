/// The door of a service that takes people's commands. If the plant has the service operators, the
/// door is closed: only messages with the services' seal are accepted, that is commands from
/// operators, which has identified the user, and messages of the service's own members.
///
/// Replicated state, changed at one place of the order only: it belongs to what joiners receive.
#pragma once

#include <cstdint>
#include <functional>
#include <map>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/wire/message.h"

namespace cohort::services::operators {

/// One command as operators passes it on. The number is its own in the series (of the process that
/// began the group operators), and the same if it is sent again; 0: a service's own. With the field
/// `tell_changes` its answer has the values that it changed, as `changes` (platform/wire/values.h):
/// from level 2 on, because all members remember the same answer. Likewise, a refusal keeps its
/// `cause` only with the field `tell_cause` (feature::kCauses).
wire::Message passed_on(const wire::Message& change, ProcessId series, std::uint64_t number);

/// Flag that operators sets in a logged-in user's command for scheduling, whose state decides
/// whether the command needs an engineer. Absent if the plant has no users.
inline constexpr const char* kEngineerField = "is_engineer";
/// Flag that operators sets likewise, with feature::kPastRestrictions, if the plant has the
/// two-person rule.
inline constexpr const char* kTwoPersonField = "two_person";

/// Returns the reply {ok: false, error, cause} to a refused command.
wire::Message refusal(const Error& error);

/// {ok: false, error}: the answer to a direct command while the door is closed.
wire::Message come_through_operators();

class Gate {
 public:
  using Apply = std::function<wire::Message(const wire::Message& change)>;

  /// From now on only what is sealed by the holder of this key's secret gets in; no key: anything.
  void guard(ByteView key) { key_.assign(key.begin(), key.end()); }
  bool is_closed() const { return !key_.empty(); }

  /// The answer to a change: what `apply` says; the same as before for a command that has been
  /// here; {ok: false, error} for one that may not get in.
  wire::Message pass(const wire::Message& message, const Apply& apply);

  Bytes encode() const;
  /// Errors: kMalformed; then the gate is as it was.
  Result<void> decode(ByteView bytes);

 private:
  void remember(std::uint64_t number, const wire::Message& answer);

  Bytes key_;         ///< empty: open
  ProcessId series_;  ///< of the numbers below
  std::map<std::uint64_t, Bytes> answers_;
  std::uint64_t forgotten_ = 0;  ///< the last number whose answer is not known any more
};

}  // namespace cohort::services::operators

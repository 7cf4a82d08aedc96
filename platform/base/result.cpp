#include "platform/base/result.h"

#include <array>

namespace cohort {

std::string_view to_string(Errc code) {
  switch (code) {
    case Errc::kOk:
      return "ok";
    case Errc::kMalformed:
      return "malformed";
    case Errc::kLimit:
      return "beyond a limit";
    case Errc::kNotMember:
      return "not a member";
    case Errc::kUnknownGroup:
      return "unknown group";
    case Errc::kAlreadyExists:
      return "already exists";
    case Errc::kRefused:
      return "refused";
    case Errc::kNoReplyPossible:
      return "no reply possible";
    case Errc::kTimedOut:
      return "timed out";
    case Errc::kOutcomeUnknown:
      return "outcome unknown";
    case Errc::kNotServing:
      return "not serving";
    case Errc::kTotalFailure:
      return "total failure";
    case Errc::kClosed:
      return "closed";
    case Errc::kIo:
      return "input/output error";
    case Errc::kCorrupt:
      return "corrupt";
    case Errc::kInvalidArgument:
      return "invalid argument";
    case Errc::kDeadlock:
      return "deadlock";
    case Errc::kVersion:
      return "no common version";
  }
  return "unknown error";
}

std::string cause_of(const Error& error) {
  constexpr auto kGenericCauses = std::to_array<std::string_view>(
      {"ok", "malformed", "limit-exceeded", "not-a-member", "group-unknown", "already-exists",
       "refused", "no-reply", "timed-out", "outcome-unknown", "not-serving", "total-failure",
       "closed", "io-error", "corrupt", "invalid-argument", "version-mismatch", "deadlock"});
  static_assert(kGenericCauses.size() == static_cast<std::size_t>(kLastErrc) + 1);
  if (!error.cause.empty()) return error.cause;
  const auto index = static_cast<std::size_t>(error.code);
  return std::string(index < kGenericCauses.size() ? kGenericCauses[index] : "unknown");
}

bool retryable(Errc code) {
  return code == Errc::kNotServing || code == Errc::kTimedOut;
}

}  // namespace cohort

/// The result of an operation that can fail: a value or an Error. Callers never ignore it.
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>

namespace cohort {

/// Why something was refused or failed. The numbers are used on the wire and in exit reports, so
/// new ones are only appended.
enum class Errc : std::uint8_t {
  kOk = 0,
  kMalformed = 1,         ///< bytes that no encoder of Cohort wrote
  kLimit = 2,             ///< above a limit of limits.h
  kNotMember = 3,         ///< the caller is no member of the group
  kUnknownGroup = 4,      ///< no group of that name or id
  kAlreadyExists = 5,     ///< the name is taken, or the caller is a member already
  kRefused = 6,           ///< forbidden by a rule, a filter or a role; the text names it
  kNoReplyPossible = 7,   ///< every remaining destination failed or sent a null reply
  kTimedOut = 8,          ///< no answer within the time that the caller allowed
  kOutcomeUnknown = 9,    ///< it may or may not have happened; check before you repeat it
  kNotServing = 10,       ///< the site has no quorum (retry when it serves again)
  kTotalFailure = 11,     ///< every member failed
  kClosed = 12,           ///< the session with the daemon is over
  kIo = 13,               ///< the operating system reported an error; the text has it
  kCorrupt = 14,          ///< stored data fails its check
  kInvalidArgument = 15,  ///< an argument is invalid; the text says which
  kVersion = 16,          ///< no common protocol version
  kDeadlock = 17,         ///< the wait is part of a cycle; release something and try again
};

inline constexpr Errc kLastErrc = Errc::kDeadlock;

/// The enumerator's name for people, for example "not a member".
std::string_view to_string(Errc code);

/// True if the same call may succeed later without a change by the caller.
bool retryable(Errc code);

struct Error {
  Errc code = Errc::kOk;
  std::string text;  ///< what, where, why, and what to do; for people, not to be parsed
  /// Stable identifier for programs, such as "lot-unknown". Empty if `code` says all that is known.
  std::string cause = {};
};

/// Returns the error's cause, or else a generic one for its code, such as "invalid-argument".
std::string cause_of(const Error& error);

template <typename T>
using Result = std::expected<T, Error>;

inline std::unexpected<Error> make_error(Errc code, std::string text) {
  return std::unexpected<Error>(Error{code, std::move(text)});
}

inline std::unexpected<Error> make_error(Errc code, std::string text, std::string_view cause) {
  return std::unexpected<Error>(Error{code, std::move(text), std::string(cause)});
}

}  // namespace cohort

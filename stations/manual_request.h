/// Validates the messages that people send to a tool in production (docs/guide/tool-access.md).
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::stations {

/// Maximum length of a request on one line. A record of the audit trail holds all of it.
inline constexpr std::size_t kMaxRequestBytes = 800;
inline constexpr std::size_t kMaxTerminalCharacters = 160;

struct ManualRequest {
  std::string sml;        ///< The message on one line.
  bool modifies = false;  ///< False only for messages that are known to change nothing.
};

/// Parses a primary message. Errors: kInvalidArgument if it is malformed or too long, would change
/// the host's own setup, or may change the tool although `may_modify` is false.
Result<ManualRequest> parse_manual_request(std::string_view sml, bool may_modify);

/// Returns the S10F3 that shows a text on the tool's main terminal. Errors: kInvalidArgument.
Result<ManualRequest> terminal_request(std::string_view text);

struct LogEntry;
/// Returns a logged message as SML, without its body if that was not stored.
std::string sml_of(const LogEntry& entry);

/// Puts the output of secs::to_sml() on one line.
std::string sml_on_one_line(std::string_view sml);

}  // namespace cohort::stations

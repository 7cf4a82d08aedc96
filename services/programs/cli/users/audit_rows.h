/// Formats the audit trail for display, with each command and its outcome in one row.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/wire/message.h"

namespace cohort::cli {

/// Replaces nanosecond fields in `text` with readable times: "until_ns 1795344373250000000" becomes
/// "until 2026-11-23 10:46:13.250 UTC".
std::string format_timestamps(std::string_view text);

/// Formats changes as "priority normal → hot, due – → 2 d 03:12:10". Long lists are truncated and
/// end with the number of omitted changes.
std::string changes_text(const wire::Message::List& changes);

/// Returns a row {numbers: "27, 28", at_ns, who, service, command, what, reason, changes, outcome}
/// for each command that has a record numbered `first` or higher. `records` must be in order,
/// starting at services::operators::first_wanted().
wire::Message::List audit_rows(const std::vector<wire::Message>& records, std::int64_t first = 1);

}  // namespace cohort::cli

/// Formats an object's values as text and lists those that a command changed, for the audit trail
/// (services/running/operators/audit.md). The output is identical on all members.
///
///     Values before = values_of(alarm);
///     alarm.acknowledge("anna");
///     answer.set("changes", changed_values(before, values_of(alarm)));
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/time.h"
#include "platform/wire/message.h"

namespace cohort::wire {

/// Formats a time as "2026-11-23 10:46:13.250 UTC", with more digits if needed.
std::string format_timestamp(WallTime moment);

class Values {
 public:
  /// Adds a value, unless `text` is empty.
  Values& set(std::string name, std::string text);
  /// Adds each field as text. Timestamps (`*_ns`) and durations (`*_ms`) are formatted with their
  /// units, lists and messages are parenthesized, and binary fields are omitted.
  Values& add(const Message& fields);

  const std::vector<std::pair<std::string, std::string>>& all() const { return all_; }
  /// Formats all values, as in "lot A-007, slots (3; 4)".
  std::string text() const;

 private:
  std::vector<std::pair<std::string, std::string>> all_;
};

/// Maximum encoded size of one command's changes.
inline constexpr std::size_t kChangesBytes = 2'560;

/// Returns a {value, before, after} row for each value that differs, omitting `before` or `after`
/// if unset. If the rows exceed the size limit, the last row gives the number of omitted rows.
Message::List changed_values(const Values& before, const Values& after);

}  // namespace cohort::wire

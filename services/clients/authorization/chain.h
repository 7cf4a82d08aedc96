/// The audit trail's hash chain, which reveals any modified, removed or inserted record
/// (services/running/operators/audit.md). Does no I/O.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/bytes.h"
#include "platform/base/result.h"

namespace cohort::services::operators {

/// Text that precedes the hash, which is the last field in each record.
inline constexpr std::string_view kHashField = ",\"hash\":\"";
inline constexpr std::size_t kHashBytes = 32;

/// Computes a record's hash: SHA-256 of the previous hash (64 hex digits) followed by the JSON
/// text. For the first record, the previous hash is all zeros.
Bytes chained(const Bytes& before, const std::string& json);

/// Verifies the lines of an audit file in order.
class ChainCheck {
 public:
  /// Verifies the next line. Errors: kCorrupt, naming the record.
  Result<void> next(std::string_view line);
  std::uint64_t records() const { return records_; }
  std::uint64_t last() const { return last_; }

 private:
  Bytes hash_;  ///< Previous record's hash; empty before the first line.
  std::uint64_t records_ = 0;
  std::uint64_t last_ = 0;
};

}  // namespace cohort::services::operators

/// Compares the members' individual logs when a group starts without a group log, and distributes
/// the longest log to all members (services/running/scheduling/README.md). The state is replicated:
/// all members make the same calls in the same order.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/limits.h"
#include "platform/base/result.h"
#include "platform/wire/byte_fields.h"

namespace cohort::services::scheduling {

/// The end position of a log: the group incarnation (`life`) that wrote it and the number of
/// commands applied. Each start of the group begins a new incarnation. Later positions compare
/// greater.
struct LogPosition {
  std::uint64_t life = 0;
  std::uint64_t position = 0;
  auto operator<=>(const LogPosition&) const = default;
};
void fields(auto& io, wire::Of<LogPosition> auto& x) {
  io(x.life, x.position);
}

class LogComparison {
 public:
  static constexpr std::size_t kPartBytes = 32 * 1024;
  /// Maximum size of a log snapshot, which is half the size limit of a state transfer.
  static constexpr std::size_t kLogBytes = std::size_t{1024} * 1024 * 1024;

  void report(ProcessId member, LogPosition stored);
  /// Discards the reports of members that have left. If the donor has left, resets the log transfer
  /// so that a new donor can be elected.
  void keep_members(const std::vector<ProcessId>& members);
  const std::map<ProcessId, LogPosition>& reports() const { return reports_; }

  /// Returns the member elected to send its log, or an invalid ID if there is none.
  ProcessId donor() const { return donor_; }
  void elect(ProcessId donor);
  static std::uint64_t parts_of(std::size_t log_bytes);
  /// Requires: part < parts_of(log.size()).
  static ByteView part_of(ByteView log, std::uint64_t part);
  /// Appends the next part of the donor's log. Returns the complete log after the last part.
  /// Errors: kRefused (wrong sender or part), kLimit.
  Result<std::optional<Bytes>> take(ProcessId sender, std::uint64_t part, std::uint64_t parts,
                                    ByteView bytes);
  /// Returns true once the donor's log has been adopted.
  bool adopted() const { return adopted_; }
  void adopt();
  /// Ends the log comparison when the group starts serving requests.
  void end();

  /// Describes the startup progress for display. `places` lists the sites that should have a
  /// member.
  std::string waits_for(const std::vector<SiteId>& places) const;

  /// Encodes or decodes the state.
  static void describe(auto& io, auto& x) {
    io(wire::at_most(limits::kMembersPerGroup, x.reports_), x.donor_);
    io(wire::at_most(kLogBytes, x.offered_), x.parts_received_, x.adopted_);
  }

 private:
  std::map<ProcessId, LogPosition> reports_;
  ProcessId donor_;
  Bytes offered_;
  std::uint64_t parts_received_ = 0;
  bool adopted_ = false;
  std::uint64_t parts_ = 0;  ///< Total parts in the donor's log. Used for display only.
};

}  // namespace cohort::services::scheduling

/// After a start of a group that has no group log yet: how far each member's log goes, and the
/// longest one on its way to all of them (docs/protocol/scheduling.md). Pure; changed by the same
/// calls in the same order at all members.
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

/// How far a log goes: the life that wrote it (a life begins when a group opens), then the commands
/// applied. The greater one has seen more.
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
  /// The longest log as one snapshot. A state transfer carries twice as much.
  static constexpr std::size_t kLogBytes = std::size_t{1024} * 1024 * 1024;

  void report(ProcessId member, LogPosition stored);
  /// Forgets all others. If the donor is gone, another one can be elected, which begins again.
  void keep_members(const std::vector<ProcessId>& members);
  const std::map<ProcessId, LogPosition>& reports() const { return reports_; }

  /// The member that is to offer its log; none: no member yet.
  ProcessId donor() const { return donor_; }
  void elect(ProcessId donor);
  static std::uint64_t parts_of(std::size_t log_bytes);
  /// Requires: part < parts_of(log.size()).
  static ByteView part_of(ByteView log, std::uint64_t part);
  /// Takes the next part of the donor's log; gives the whole log once it has the last one.
  /// Errors: kRefused (not the donor, not the next part), kLimit.
  Result<std::optional<Bytes>> take(ProcessId sender, std::uint64_t part, std::uint64_t parts,
                                    ByteView bytes);
  /// True once the whole log has been taken over.
  bool adopted() const { return adopted_; }
  void adopt();
  /// It is over: the group serves.
  void end();

  /// What the group waits for, for people. `places`: the sites that are to have a member.
  std::string waits_for(const std::vector<SiteId>& places) const;

  /// Its fields as bytes, for both directions.
  static void describe(auto& io, auto& x) {
    io(wire::at_most(limits::kMembersPerGroup, x.reports_), x.donor_);
    io(wire::at_most(kLogBytes, x.offered_), x.parts_taken_, x.adopted_);
  }

 private:
  std::map<ProcessId, LogPosition> reports_;
  ProcessId donor_;
  Bytes offered_;
  std::uint64_t parts_taken_ = 0;
  bool adopted_ = false;
  std::uint64_t parts_ = 0;  ///< of the donor's log, as it said last; for people alone
};

}  // namespace cohort::services::scheduling

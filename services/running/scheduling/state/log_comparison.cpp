#include "services/running/scheduling/state/log_comparison.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

namespace cohort::services::scheduling {

namespace {

constexpr std::uint64_t kMiB = 1024 * 1024;

std::uint64_t mib_of(std::uint64_t parts) {
  return (parts * LogComparison::kPartBytes + kMiB - 1) / kMiB;
}

}  // namespace

void LogComparison::report(ProcessId member, LogPosition stored) {
  if (reports_.size() < limits::kMembersPerGroup) reports_[member] = stored;
}

void LogComparison::keep_members(const std::vector<ProcessId>& members) {
  const auto is_gone = [&members](ProcessId process) {
    return std::ranges::find(members, process) == members.end();
  };
  std::erase_if(reports_, [&](const auto& report) { return is_gone(report.first); });
  if (donor_.valid() && is_gone(donor_)) elect(ProcessId{});
}

void LogComparison::elect(ProcessId donor) {
  donor_ = donor;
  offered_ = {};
  parts_received_ = 0;
  parts_ = 0;
}

std::uint64_t LogComparison::parts_of(std::size_t log_bytes) {
  return (log_bytes + kPartBytes - 1) / kPartBytes;
}

ByteView LogComparison::part_of(ByteView log, std::uint64_t part) {
  const std::size_t from = part * kPartBytes;
  return log.subspan(from, std::min(kPartBytes, log.size() - from));
}

Result<std::optional<Bytes>> LogComparison::take(ProcessId sender, std::uint64_t part,
                                                 std::uint64_t parts, ByteView bytes) {
  if (adopted_ || sender != donor_ || part != parts_received_) {
    return make_error(Errc::kRefused, "unexpected log chunk");
  }
  if (offered_.size() + bytes.size() > kLogBytes) {
    return make_error(Errc::kLimit, "the offered log is too large");
  }
  parts_ = parts;
  offered_.insert(offered_.end(), bytes.begin(), bytes.end());
  if (++parts_received_ < parts) return std::optional<Bytes>();
  std::optional<Bytes> whole = std::move(offered_);
  elect(ProcessId{});
  return whole;
}

void LogComparison::adopt() {
  adopted_ = true;
}

void LogComparison::end() {
  reports_.clear();
  elect(ProcessId{});
}

std::string LogComparison::waits_for(const std::vector<SiteId>& places) const {
  if (donor_.valid()) {
    const std::string begins = fmt::format("copying the log from site {}", donor_.site().value);
    if (parts_ == 0) return begins;
    return fmt::format("{} ({} of {} MiB)", begins, mib_of(parts_received_), mib_of(parts_));
  }
  std::vector<std::uint16_t> missing;
  for (const SiteId place : places) {
    const auto is_there = [place](const auto& report) { return report.first.site() == place; };
    if (std::ranges::none_of(reports_, is_there)) missing.push_back(place.value);
  }
  if (adopted_ || missing.empty()) return "comparing logs";
  return fmt::format("comparing logs, waiting for the {} {}",
                     missing.size() == 1 ? "member at site" : "members at sites",
                     fmt::join(missing, ", "));
}

}  // namespace cohort::services::scheduling

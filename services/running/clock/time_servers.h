/// The plant's time servers as sources of one site's reference clock, asked as RFC 5905 has it: a
/// burst at first, then seldom, and less often still if a server says so. Pure.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "sensors/clock/cluster_clock.h"
#include "services/running/clock/ntp.h"

namespace cohort::services::clock {

class TimeServers {
 public:
  /// `addresses`: IPv4 ones as numbers, 0 for others: they show which server follows which.
  TimeServers(std::vector<std::uint32_t> addresses, Rng random);

  /// At first, and after the host has slept: so many questions, so far apart.
  static constexpr int kBurst = 8;
  static constexpr Duration kBurstPause = seconds(2);
  static constexpr Duration kPeriod = seconds(16);  ///< from then on; doubled by each refusal
  static constexpr Duration kLongestPeriod = seconds(1024);

  struct Asked {
    std::size_t server = 0;
    Bytes packet;
  };
  /// Returns the questions that are due now.
  std::vector<Asked> tick(const cohort::clock::HostTime& at);
  /// An answer of that server; what is none is ignored. Returns what people should know, once: the
  /// server refuses to be asked, or asks to be asked less often. Else empty.
  std::string take(std::size_t server, ByteView packet, const cohort::clock::HostTime& back,
                   cohort::clock::ClusterClock& reference);

 private:
  struct Server {
    std::uint32_t address = 0;
    std::uint64_t number = 0;  ///< of the question under way
    cohort::clock::HostTime asked;
    std::int64_t due_ns = std::numeric_limits<std::int64_t>::min();
    int burst = kBurst;  ///< questions left of it
    int unanswered = 0;  ///< in a row
    Duration period = kPeriod;
    bool refuses = false;  ///< it must not be asked any more
    std::optional<NtpAnswer> last;
    std::int64_t heard_ns = 0;
  };
  static Duration patience(const Server& server);
  std::string take_refusal(Server& from, const NtpRefusal& refusal);
  std::size_t source_of(std::size_t server, std::int64_t local_ns) const;
  Duration period_of_most() const;

  std::vector<Server> servers_;
  Rng random_;
  std::optional<cohort::clock::HostTime> last_tick_;
};

}  // namespace cohort::services::clock

/// The plant's time: what is asked of the service's members (sensors/clock/README.md). Local
/// processes read it from their site's page instead (sensors/clock/adapters/clock_page.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::services::clock {

inline constexpr const char* kGroup = "clock";

/// An ABCAST of a member: {address, port, key, has_reference}
inline constexpr std::uint8_t kAnnounceEntry = 16;
/// {} -> a SiteClock from each member
inline constexpr std::uint8_t kStateEntry = 17;

struct SiteClock {
  std::uint16_t site = 0;
  std::string state = {};  ///< sensors/clock/reckoning.h
  std::int64_t epoch = 0;
  bool defines = false;                   ///< the plant's time is by this site's own clock
  std::optional<WallTime> earliest = {};  ///< absent: it has no time
  std::optional<WallTime> latest = {};
  std::vector<std::uint16_t> sources = {};  ///< sites
  std::vector<std::string> suspects = {};
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("state", x.state), io("epoch", x.epoch), io("defines", x.defines);
    io("earliest_ns", x.earliest), io("latest_ns", x.latest);
    io.each("sources", "site", x.sources), io.each("suspects", "name", x.suspects);
  }
};

/// What every member knows of the time, by site. Errors: kUnknownGroup (the service does not run),
/// those of call().
task::Task<Result<std::vector<SiteClock>>> ask_all(client::Process& process);

}  // namespace cohort::services::clock

/// One event that a run causes in its plant: a fault, the end of a fault, or an operation of a
/// process. The nemesis, the workloads and a scenario's script all act through Actions. So the run
/// of a seed can be written down as a scenario and then reduced (platform/sim/scenario.md).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/time.h"
#include "platform/wire/client_protocol.h"

namespace cohort::sim {

enum class Verb : std::uint8_t {
  // ---- sites
  kStartSite,
  kCrashSite,  ///< after `number` more effects; `duration` until the restart, 0: no restart
  kPauseSite,  ///< for `duration`; 0: until kResumeSite
  kResumeSite,
  kUpgradeSite,  ///< the daemon is killed and restarted as the next release
  kForceForm,    ///< an operator forms a view at this site without a quorum
  kLeaveSite,    ///< the daemon leaves the plant in order
  // ---- links, given by `directions`
  kReset,     ///< `channel`: 0 control, 1 data, 2 all
  kHalfOpen,  ///< the first site of the pair loses the connection; the other one does not notice
  kCut,       ///< frames are held back, not lost
  kHeal,      ///< ends the cut; without directions: all cuts
  kSlow,      ///< limit of `number` bytes a second; 0: no limit
  kHold,      ///< `label` is a kind of frame: the connection stops at the next such frame
  kRelease,
  // ---- the host
  /// `label`: ok, stall, fail, full, slow (`duration` for each write), new (an empty disk), backup
  /// (makes a copy), old (replaces the disk by the copy).
  kDisk,
  kClockRate,  ///< drift of `number` parts per million, signed
  kAddress,    ///< from its next start, the host has the address of site `number`; 0: its own
  kCpu,        ///< each input takes `duration`; 0: no time
  // ---- processes
  kStartProcess,  ///< a process that speaks the client protocol directly
  kStartTool,     ///< a process with the client library and the tools
  kCrashProcess,
  kCreate,
  kJoin,
  kLeaveGroup,
  kKillGroup,
  kLookup,
  kMonitor,
  kMulticast,  ///< `label` is the message's name, `number` its size
  kFlush,
  kHang,  ///< the process stops reading
  kGoOn,
  kGarbage,  ///< sends `number` invalid bytes
  kUpdate,   ///< of a tool process: updates replicated data
  kAskCohort,
  kAskAll,
  kLeaveAndReturn,
  kUseTool,  ///< `label` names the tool
};

struct Direction {
  SiteId from;
  SiteId to;
  auto operator<=>(const Direction&) const = default;
};

struct Action {
  Verb verb = Verb::kStartSite;
  std::vector<SiteId> sites;
  std::vector<Direction> directions;
  std::string process;             ///< the process that acts or is affected
  std::vector<std::string> names;  ///< the groups and processes concerned
  std::string label;
  wire::Order order = wire::Order::kCausal;
  bool safe = false;
  bool power = false;  ///< kCrashSite: the whole host fails, not only the daemon
  std::uint8_t channel = 2;
  std::int64_t number = 0;
  Duration duration{0};
  bool operator==(const Action&) const = default;
};

/// The action as written in a scenario, without its time.
std::string to_text(const Action& action);
/// The shortest exact form, for example "1.5ms" for 1500 us.
std::string to_text(Duration duration);

/// The invalid bytes that a process sends. The same action and seed give the same bytes.
Bytes garbage_of(const Action& action, std::uint64_t seed);

/// True for misbehaviour of a process towards its daemon: it stops or resumes reading, or sends
/// invalid bytes.
bool is_misbehaviour(Verb verb);

/// True for operations of a process and for its creation, but not for its crash.
bool is_operation(Verb verb);

}  // namespace cohort::sim

/// The properties of a run, which its seed decides before the start. Each kind of fault is absent
/// from half of the runs, so that most runs combine only two or three kinds, but many of these
/// ("swarm testing").
#pragma once

#include <cstdint>
#include <string>

#include "platform/base/ids.h"
#include "platform/base/levels.h"
#include "platform/base/time.h"
#include "platform/core/flow_limits.h"

namespace cohort::sim {

struct NetworkOptions {
  Duration base{0};     ///< minimum delay of each frame
  Duration jitter{0};   ///< mean additional delay
  double tail = 0.001;  ///< share of frames that take a hundred times as long
  double loss = 0;      ///< share of frames that have to be retransmitted
};

/// Mean times between two faults of a kind, in the whole plant; 0: none.
struct FaultOptions {
  Duration site_crash{0};
  Duration process_crash{0};
  Duration link_reset{0};
  Duration partition{0};
  Duration clog{0};   ///< one direction between two sites delivers no frames for a while
  Duration pause{0};  ///< a daemon is stopped and continued
  /// One end of a pair's connections is lost, and the other end does not notice.
  Duration half_open{0};
  Duration split{0};           ///< partitions that may leave no quorum
  Duration flap{0};            ///< a link fails and recovers repeatedly
  Duration slow_link{0};       ///< a link with some kilobytes a second
  Duration disk{0};            ///< stalled, slow, full, failing
  Duration new_disk{0};        ///< a host fails and returns with an empty disk
  bool old_disk = false;       ///< or with an earlier copy of its own
  bool forgets_lives = false;  ///< the numbers of its lives start from 1 again
  Duration clock{0};           ///< drift, or slewing
  Duration address{0};         ///< a host starts with the address of another one
  Duration processor{0};       ///< every input takes some time
  Duration client{0};          ///< processes stop reading or send invalid bytes
  Duration total_failure{0};   ///< all sites crash almost at once
  Duration upgrade{0};         ///< a host is upgraded from the first release to the present one
  /// Most hosts are lost for a long time, and an operator forces a view of the others.
  Duration forced_view{0};
  Duration others_restart{0};    ///< a site is cut off, and all others start again
  Duration other_disks{0};       ///< all hosts but one get new disks
  Duration interrupted_join{0};  ///< the eldest site crashes while it lets another one in
  Duration half_heard{0};        ///< a daemon is killed, and one site lacks its last messages
  bool trigger = false;          ///< crashes when a rare path is reached
  bool isolation = false;        ///< the site is cut off there, whether it crashes or not
  bool quorum_too = false;       ///< the plant may lose its quorum for a while
  bool lose_for_good = false;    ///< a minority is still down when the faults end
};

/// What the plant has as many of as its limits allow (crowd.h).
enum class Crowding : std::uint8_t { kNone, kGroups, kMembers, kClients };

struct Options {
  std::uint64_t seed = 0;
  std::uint32_t sites = 3;
  bool witness = false;  ///< the last site votes, but hosts no processes
  std::uint32_t clients_per_site = 2;
  std::uint32_t groups = 2;
  double tool_share = 0;  ///< share of the clients that use the client library and the tools
  bool toolkit = false;   ///< these clients use all tools, not only the ledger's
  bool logged = false;    ///< they also have a group that survives the failure of all its members
  bool transactions = false;  ///< they also have two such groups, with transactions over both
  Duration fault_phase{0};    ///< duration of faults and operations
  Duration work_period{0};    ///< mean time between two operations of a client
  Duration client_delay{0};   ///< mean delay of a record between client and daemon
  std::uint32_t payload_max = 64;
  Duration reader_pause{0};     ///< mean time for which a client sometimes stops reading
  bool first_release = false;   ///< all sites start with the first release, 27fe7dc (base/levels.h)
  bool busy_operators = false;  ///< operators often change all timers
  bool changing_lease = false;  ///< and the lease, still more often
  bool huge = false;            ///< tool workers sometimes send messages of up to 16 MiB
  Crowding crowd = Crowding::kNone;
  bool late_numbers = false;  ///< the numbers of lives and processes wrap around during the run
  core::FlowLimits flow;
  NetworkOptions network;
  bool buggify = false;  ///< takes slow and rare paths on purpose (base/instrument.h)
  FaultOptions faults;
  std::uint32_t old_level = kFirstLevel;  ///< with `first_release`: the level before the upgrade
  /// The run lasts minutes and is judged above the platform. It skips the bookkeeping whose cost
  /// grows with the length of a run: histories, the durable watch and redundant turns.
  bool long_run = false;
};

inline bool is_witness(const Options& options, SiteId site) {
  return options.witness && site.value == options.sites;
}

/// The options of a seed.
/// - "swarm": all kinds of faults
/// - "calm": no faults
/// - "views": only site crashes and crashes at rare paths
/// - "tools": most clients run the tools
/// - "toolkit": the same with all tools
/// - "storm": all kinds of faults, often
/// - "total": sometimes all sites crash
/// - "quorum": as swarm, but the plant may lose its quorum for a while
/// - "flow": large messages, small windows, clients that do not read
/// - "crowd": as many groups, members of one group or clients as the limits allow
/// - "disks": as total, and one host returns with a new disk, or all but one do
/// - "leases": as quorum, with logged groups; operators raise and lower the lease all the time
/// - "flood": daemons are killed when one site lacks more messages than one request fetches
Options options_of(std::uint64_t seed, const std::string& profile);

}  // namespace cohort::sim

/// The blocks of the vehicles' ways (fab.layout.paths of the plant file): one vehicle at a time is
/// on the paths of a block. Each is a replicated semaphore of the transport group.
///
/// A vehicle departs only once its job has all blocks of its whole way, taken one after the other
/// in the order of their names, and from then on only gives back: so of any vehicles that wait for
/// each other one has them all, and no circle can form (guarantee G8).
///
/// A member's death frees no block: the vehicle goes on. The job keeps each block until the vehicle
/// has reported that it has left it, to its present host, or the end of the job.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/tools/semaphores.h"

namespace cohort::services::transport {

struct BlockRow {
  std::string block;
  std::vector<std::uint64_t> holders;  ///< agent_of() their jobs; at most one
  std::vector<std::uint64_t> waiting;  ///< first to last
};
/// How the semaphores know a job.
std::uint64_t agent_of(std::string_view job);

class Blocks {
 public:
  /// The blocks that each job still needs, by the keys of the jobs that are not over.
  using Needed = std::map<std::string, std::vector<std::string>>;
  /// `needed`: the blocks that are needed now. Requires: `process` outlives the blocks.
  Blocks(client::Process& process, tools::SemaphoreEntries entries, std::function<Needed()> needed);
  ~Blocks();
  Blocks(const Blocks&) = delete;
  Blocks& operator=(const Blocks&) = delete;

  // ---- as a domain of the state transfer
  void attach(GroupId group);
  Bytes encode_state() const;
  Result<void> decode_state(ByteView state);

  /// Waits until the job has all of these blocks, those included that a member which has gone took
  /// for it. Requires: sorted, each once. False: `is_wanted` has become false (look() asks it), or
  /// the session is over; the job may have some of them until it is over.
  task::Task<bool> take(std::string job, std::vector<std::string> blocks,
                        std::function<bool()> is_wanted);

  /// To be called whenever a job needs less, is no longer wanted, or a member has gone: gives back
  /// what no job needs any more.
  void look();

  std::vector<BlockRow> rows() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::services::transport

/// The right of way of vehicles that share blocks: the rules of the transport service's replicated
/// semaphores (blocks.h), on one copy of the same table and without a plant around it. For plans
/// and tests. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "platform/tools/semaphore_table.h"

namespace cohort::services::transport {

class RightOfWay {
 public:
  /// A job wants to depart over these blocks. Requires: sorted, each once; a job asks once.
  /// True: it may now; else a later leave() names it.
  bool ask(std::uint64_t job, std::vector<std::string> blocks);
  /// The job, which has departed, needs only these blocks any more. The jobs that may depart by
  /// that, in the order in which they got their last block.
  std::vector<std::uint64_t> keep(std::uint64_t job, const std::vector<std::string>& blocks);
  /// The job is over. Returns as keep().
  std::vector<std::uint64_t> leave(std::uint64_t job);

  const tools::SemaphoreTable& table() const { return table_; }

 private:
  struct Claim {
    std::vector<std::string> blocks;
    std::size_t taken = 0;  ///< the first so many; it waits for the next one
  };
  /// Asks for one block after the other, until one is not free. True: it has them all.
  bool go_on(std::uint64_t job);
  void give_back(std::uint64_t job, std::size_t block, std::vector<std::uint64_t>& departing);
  client::MessageId request_of(std::uint64_t job, std::size_t block) const;

  tools::SemaphoreTable table_;
  std::map<std::uint64_t, Claim> claims_;
};

}  // namespace cohort::services::transport

#include "services/clients/transport/blocks/right_of_way.h"

#include <algorithm>

#include "platform/base/assert.h"
#include "platform/base/limits.h"

namespace cohort::services::transport {

bool RightOfWay::ask(std::uint64_t job, std::vector<std::string> blocks) {
  const bool fresh = claims_.emplace(job, Claim{std::move(blocks), 0}).second;
  COHORT_ASSERT(fresh, "a job must request its path only once");
  return go_on(job);
}

/// The requests of a job need names of their own, as messages would have them.
client::MessageId RightOfWay::request_of(std::uint64_t job, std::size_t block) const {
  client::MessageId id;
  id.view = job;
  id.number = block + 1;
  return id;
}

bool RightOfWay::go_on(std::uint64_t job) {
  Claim& claim = claims_.at(job);
  while (claim.taken < claim.blocks.size()) {
    const std::string& block = claim.blocks[claim.taken];
    if (!table_.semaphores().contains(block)) {
      const bool made = table_.define(block, 1).has_value();
      COHORT_ASSERT(made, "the block count must be within the semaphore limit");
    }
    tools::SemaphoreRequest request;
    request.asker.request = request_of(job, claim.taken);
    request.agent = job;
    const auto grants = table_.acquire(block, request);
    COHORT_ASSERT(grants.has_value(),
                  "the vehicle count must be within the semaphore's queue limit");
    if (grants->empty()) return false;
    ++claim.taken;
  }
  return true;
}

void RightOfWay::give_back(std::uint64_t job, std::size_t block,
                           std::vector<std::uint64_t>& departing) {
  for (const tools::SemaphoreGrant& grant : table_.end(request_of(job, block))) {
    ++claims_.at(grant.request.agent).taken;
    if (go_on(grant.request.agent)) departing.push_back(grant.request.agent);
  }
}

std::vector<std::uint64_t> RightOfWay::keep(std::uint64_t job,
                                            const std::vector<std::string>& blocks) {
  std::vector<std::uint64_t> departing;
  const auto found = claims_.find(job);
  if (found == claims_.end()) return departing;
  const std::vector<std::string> taken = found->second.blocks;
  for (std::size_t block = 0; block < taken.size(); ++block) {
    if (std::ranges::find(blocks, taken[block]) == blocks.end()) give_back(job, block, departing);
  }
  return departing;
}

std::vector<std::uint64_t> RightOfWay::leave(std::uint64_t job) {
  std::vector<std::uint64_t> departing;
  const auto found = claims_.find(job);
  if (found == claims_.end()) return departing;
  const std::size_t asked = std::min(found->second.taken + 1, found->second.blocks.size());
  claims_.erase(found);
  for (std::size_t block = 0; block < asked; ++block) give_back(job, block, departing);
  return departing;
}

}  // namespace cohort::services::transport

#include "services/clients/transport/blocks/blocks.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "platform/task/event.h"
#include "platform/wire/history.h"

namespace cohort::services::transport {

namespace {

constexpr Duration kRetryPause = millis(100);

}  // namespace

std::uint64_t agent_of(std::string_view job) {
  return wire::history_digest(
      ByteView(reinterpret_cast<const std::uint8_t*>(job.data()), job.size()));
}

struct Blocks::Parts : std::enable_shared_from_this<Blocks::Parts> {
  using Claim = std::pair<std::string, std::string>;  ///< job, block

  Parts(client::Process& owner, tools::SemaphoreEntries numbers, std::function<Needed()> needs)
      : process(owner),
        entries(numbers),
        needed(std::move(needs)),
        semaphores(owner, numbers),
        changed(owner.scheduler()) {}

  client::Process& process;
  tools::SemaphoreEntries entries;
  std::function<Needed()> needed;
  tools::Semaphores semaphores;
  GroupId group;
  task::Event changed;  ///< pulsed by look() and when a claim has been answered
  std::map<Claim, tools::SemaphoreHold> held;  ///< by this process
  std::set<Claim> asked;                       ///< and not answered yet

  bool has(const Claim& claim) const;
  void sweep();
  bool is_oldest() const;
  static task::Task<void> ask(std::shared_ptr<Parts> parts, Claim claim);
  static task::Task<void> sweep_soon(std::shared_ptr<Parts> parts);
};

/// This process took it for the job, or one that has gone did.
bool Blocks::Parts::has(const Claim& claim) const {
  if (held.contains(claim)) return true;
  const auto& all = semaphores.table().semaphores();
  const auto found = all.find(claim.second);
  if (found == all.end()) return false;
  const std::uint64_t agent = agent_of(claim.first);
  return std::ranges::any_of(found->second.held, [agent](const auto& holding) {
    return holding.is_orphan && holding.request.agent == agent;
  });
}

task::Task<void> Blocks::Parts::ask(std::shared_ptr<Parts> parts, Claim claim) {
  tools::AcquireOptions options;
  options.agent = agent_of(claim.first);
  options.kept_on_failure = true;
  auto hold = co_await parts->semaphores.acquire(claim.second, options);
  if (hold) {
    parts->held.emplace(claim, std::move(*hold));
  } else if (hold.error().code == Errc::kInvalidArgument) {  // the first vehicle that comes there
    const auto made = co_await parts->semaphores.define(claim.second, 1);
    if (!made) co_await parts->process.scheduler().sleep_for(kRetryPause);
  } else {
    co_await parts->process.scheduler().sleep_for(kRetryPause);
  }
  parts->asked.erase(claim);
  parts->sweep();  // the job may be over meanwhile
  parts->changed.pulse();
}

bool Blocks::Parts::is_oldest() const {
  const client::GroupView* const view = process.view_of(group);
  return view != nullptr && !view->members.empty() && view->members.front() == process.id();
}

void Blocks::Parts::sweep() {
  std::set<Claim> claims;
  std::set<std::pair<std::uint64_t, std::string>> by_agent;
  for (const auto& [job, blocks] : needed()) {
    for (const std::string& block : blocks) {
      claims.emplace(job, block);
      by_agent.emplace(agent_of(job), block);
    }
  }
  std::erase_if(held, [&claims](const auto& each) { return !claims.contains(each.first); });
  if (!is_oldest()) return;
  std::vector<client::MessageId> left;  // first all of them: a release changes the table
  for (const auto& [block, semaphore] : semaphores.table().semaphores()) {
    for (const auto& holding : semaphore.held) {
      const bool is_left = holding.is_orphan && !by_agent.contains({holding.request.agent, block});
      if (is_left) left.push_back(holding.request.asker.request);
    }
  }
  for (const client::MessageId& request : left) {
    // What does not get out is sent again at the next look.
    static_cast<void>(tools::release_orphan(process, group, entries, request));
  }
}

/// In a later turn: by then the semaphores know of the member that has gone.
task::Task<void> Blocks::Parts::sweep_soon(std::shared_ptr<Parts> parts) {
  co_await parts->process.scheduler().sleep_for(Duration(1));
  if (parts->process.closed()) co_return;
  parts->sweep();
  parts->changed.pulse();
}

Blocks::Blocks(client::Process& process, tools::SemaphoreEntries entries,
               std::function<Needed()> needed)
    : parts_(std::make_shared<Parts>(process, entries, std::move(needed))) {}
Blocks::~Blocks() = default;

void Blocks::attach(GroupId group) {
  parts_->group = group;
  parts_->semaphores.attach(group);
}

Bytes Blocks::encode_state() const {
  return parts_->semaphores.encode_state();
}

Result<void> Blocks::decode_state(ByteView state) {
  return parts_->semaphores.decode_state(state);
}

task::Task<bool> Blocks::take(std::string job, std::vector<std::string> blocks,
                              std::function<bool()> is_wanted) {
  const std::shared_ptr<Parts> parts = parts_;
  for (const std::string& block : blocks) {
    const Parts::Claim claim(job, block);
    while (!parts->has(claim)) {
      if (parts->process.closed() || !is_wanted()) co_return false;
      if (parts->asked.insert(claim).second) {
        parts->process.scheduler().spawn(Parts::ask(parts, claim));
      }
      co_await parts->changed.wait();
    }
  }
  co_return is_wanted();
}

void Blocks::look() {
  parts_->process.scheduler().spawn(Parts::sweep_soon(parts_));
}

std::vector<BlockRow> Blocks::rows() const {
  std::vector<BlockRow> rows;
  for (const auto& [block, semaphore] : parts_->semaphores.table().semaphores()) {
    BlockRow row{block, {}, {}};
    for (const auto& holding : semaphore.held) row.holders.push_back(holding.request.agent);
    for (const auto& waiting : semaphore.waiting) row.waiting.push_back(waiting.agent);
    rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace cohort::services::transport

/// Completes a member's store: compares the digests of all hours with the other members', at one
/// place in the order of all batches, and fetches the parts that differ, page by page.
#pragma once

#include <functional>
#include <set>
#include <utility>

#include "platform/client/process.h"
#include "sensors/protocol/members.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

class CatchUp {
 public:
  struct Handlers {
    std::function<void()> on_whole;  ///< the store lacks no reading; called after each comparison
    std::function<void(const Error&)> on_broken;  ///< the store cannot be written
    std::function<void(std::string_view)> log;    ///< one line for people
    std::function<std::int64_t()> withdrawn;      ///< the last withdrawal that this member knows
  };
  /// How often stores are compared without a known difference.
  static constexpr Duration kPeriod = std::chrono::minutes(10);

  /// Requires: process and store outlive it.
  CatchUp(client::Process& process, Store& store, Handlers handlers);

  /// Begins to compare with the group's members; after the join.
  void start(GroupId group);
  /// Compares soon, because another store may hold more.
  void look() { is_due_ = true; }

 private:
  task::Task<void> run();
  task::Task<Result<void>> until_equal();
  task::Task<Result<std::uint64_t>> compare();
  task::Task<Result<std::uint64_t>> fetch(ProcessId from, PageQuery question);

  client::Process& process_;
  Store& store_;
  Handlers handlers_;
  GroupId group_;
  bool is_due_ = true;
  std::set<std::pair<std::int64_t, std::uint64_t>> fetched_;  ///< hours, and others' sums of them
};

/// What a store holds of one hour, for a member that lacks it. Requires: an hour of 1970 to 2100.
/// Errors: those of the store. Blocks: for the store's disk.
Result<PageAnswer> read_page(const Store& store, const PageQuery& question);

/// Waits for an answer of the store's own thread.
task::Task<Result<StoreDigest>> digest_of(client::Process& process, Store& store);

}  // namespace cohort::sensors

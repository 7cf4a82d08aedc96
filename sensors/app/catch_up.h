/// Completes a member's store: compares the digests of all hours with the other members', at one
/// place in the order of all batches, and fetches the parts that differ, page by page.
#pragma once

#include <functional>
#include <vector>

#include "platform/client/process.h"
#include "sensors/app/copy_pages.h"

namespace cohort::sensors {

class CatchUp {
 public:
  struct Handlers {
    std::function<void()> on_whole;  ///< the store lacks no reading; called after each comparison
    std::function<void(const Error&)> on_broken;  ///< the store cannot be written
    std::function<void(std::string_view)> log;    ///< one line for people
    std::function<std::int64_t()> withdrawn;      ///< the last withdrawal that this member knows
    std::function<void()> on_gaps_stored;  ///< The other members must fetch new gaps from this one.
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
  /// The state of one comparison, which takes rounds until one of them finds nothing new.
  struct Comparison {
    FetchedHours fetched;
    std::vector<MemberDigest> members;  ///< The latest replies.
    std::uint64_t received = 0;         ///< Readings and events in the current round.
    bool is_converged = false;
  };

  task::Task<void> run();
  task::Task<Result<void>> until_equal();
  task::Task<Result<void>> compare(Comparison& comparison);
  task::Task<Result<void>> fetch_from(const MemberDigest& own, const MemberDigest& other,
                                      std::int64_t last, Comparison& comparison);
  task::Task<Result<std::uint64_t>> fetch(ProcessId from, CopyQuery query);
  task::Task<Result<std::uint64_t>> fetch(ProcessId from, PageQuery question);
  Result<void> check_withdrawn(std::int64_t page_withdrawn) const;
  /// Returns the horizons that are in effect afterwards.
  PerClass<WallTime> adopt_horizons(const Comparison& comparison);
  void resolve_damage(const StoreDigest& before, const Comparison& comparison,
                      const PerClass<WallTime>& horizons);

  client::Process& process_;
  Store& store_;
  Handlers handlers_;
  GroupId group_;
  bool is_due_ = true;
  bool has_caught_up_ = false;
  /// True if another store has had more of some hour since the last finished comparison.
  bool has_missed_data_ = false;
  PerClass<WallTime> inherited_;  ///< The sources' horizons when there last were any.
};

/// Selects no hours, for a digest that only waits for the disk or reads the usage.
inline constexpr HourPage kNoHours{limits::kTimeNs};

/// Waits for an answer of the store's own thread.
task::Task<Result<StoreDigest>> digest_of(client::Process& process, Store& store, HourPage page);

}  // namespace cohort::sensors

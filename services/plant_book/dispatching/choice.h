/// The dispatching core, which chooses the next job for a free tool in both the live plant and the
/// simulation. It has no state. Each caller stores its own queues and describes the tool through
/// one of the concepts below; value.h has the dispatch rules that the ranks are built from.
#pragma once

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <ranges>

#include "services/plant_book/dispatching/rule.h"

namespace cohort::services::simulation {

// ---- ranking

template <typename Tool, typename Lot>
concept RanksLots = requires(const Tool& tool, const Lot& lot) {
  /// The lot's rank at this tool. The lowest goes first, and the first in the queue wins a tie.
  { tool.rank(lot) } -> std::totally_ordered;
  /// True if the queue is sorted such that no lot from the third argument on can beat the first.
  { tool.outranks_rest(lot, tool.rank(lot), lot) } -> std::same_as<bool>;
};

/// Returns the best-ranked eligible lot, or null. Tests only lots that beat the best one so far.
template <std::ranges::range Queue, RanksLots<std::ranges::range_value_t<Queue>> Tool>
const auto* find_best(const Queue& queue, const Tool& tool, const auto& is_eligible) {
  const std::ranges::range_value_t<Queue>* best = nullptr;
  decltype(tool.rank(*best)) best_rank{};
  for (const auto& lot : queue) {
    if (best != nullptr && tool.outranks_rest(*best, best_rank, lot)) break;
    const auto rank = tool.rank(lot);
    if ((best != nullptr && !(rank < best_rank)) || !is_eligible(lot)) continue;
    best = &lot;
    best_rank = rank;
  }
  return best;
}

const auto* find_best(const auto& queue, const auto& tool) {
  return find_best(queue, tool, [](const auto&) { return true; });
}

// ---- single lots

/// Returns true if the rule makes a tool finish the lots of its setup first. The planned-clock rule
/// does so for a group's only tool, because no other tool can take those lots.
constexpr bool keeps_setup(Rule rule, std::size_t tools_in_group) {
  return rule == Rule::kPlannedClock && tools_in_group == 1;
}

struct SetupDemand {
  std::size_t lots = 0;   ///< Queued lots that need the setup.
  std::size_t tools = 0;  ///< Available tools that have it.
};

template <typename Tool, typename Lot>
concept SingleLotTool = RanksLots<Tool, Lot> && requires(const Tool& tool, const Lot& lot) {
  /// True if qualification, dedication and the queue-time gate allow the job.
  { tool.admits(lot) } -> std::same_as<bool>;
  { tool.has_materials(lot) } -> std::same_as<bool>;
  { tool.needs_setup(lot) } -> std::same_as<bool>;
  /// True if the lot must wait until the tool has completed the minimum run of its setup.
  { tool.is_in_min_run(lot) } -> std::same_as<bool>;
  /// True if the lot must wait until the previous one has left a cascading tool.
  { tool.must_drain(lot) } -> std::same_as<bool>;
  /// True if the lot's setup may be put off until more lots need it.
  { tool.may_defer_setup(lot) } -> std::same_as<bool>;
  { tool.setup_demand(lot) } -> std::same_as<SetupDemand>;
};

template <typename Lot, SingleLotTool<Lot> Tool>
bool may_change_setup(const Tool& tool, const Lot& lot) {
  constexpr std::size_t kLotsPerTool = 2;  // Queue length that justifies setting up another tool.
  if (tool.is_in_min_run(lot) || tool.must_drain(lot)) return false;
  if (!tool.may_defer_setup(lot)) return true;
  const SetupDemand demand = tool.setup_demand(lot);
  return demand.lots >= kLotsPerTool * demand.tools;
}

/// Returns true if the tool may start the lot now.
template <typename Lot, SingleLotTool<Lot> Tool>
bool may_take(const Tool& tool, const Lot& lot) {
  return tool.admits(lot) && (!tool.needs_setup(lot) || may_change_setup(tool, lot)) &&
         tool.has_materials(lot);
}

/// Returns the lot that the tool should start, or null.
const auto* choose_lot(const auto& queue, const auto& tool) {
  return find_best(queue, tool, [&tool](const auto& lot) { return may_take(tool, lot); });
}

// ---- batches

/// Sizes of a batch, in the unit of BatchTool's size_of().
struct BatchSize {
  std::size_t queued = 0;
  std::size_t min = 0;
  std::size_t max = 0;
};

/// `Batch::lots` is a queue of lots that can run together.
template <typename Tool, typename Batch>
concept BatchTool = requires(const Tool& tool, const Batch& batch) {
  { tool.batch_size(batch) } -> std::same_as<BatchSize>;
  { tool.size_of(*batch.lots.begin()) } -> std::same_as<std::size_t>;
  /// True if a batch below its minimum size should start anyway.
  { tool.may_run_partial(batch) } -> std::same_as<bool>;
  /// True if a batch should wait although it is large enough.
  { tool.holds_back(batch) } -> std::same_as<bool>;
  /// The batch's rank, given its best lot. The lowest goes first.
  { tool.batch_rank(batch, *batch.lots.begin()) } -> std::totally_ordered;
};

template <typename Batch, BatchTool<Batch> Tool>
bool may_start_batch(const Tool& tool, const Batch& batch) {
  if (batch.lots.empty()) return false;
  const BatchSize size = tool.batch_size(batch);
  return (size.queued >= size.min || tool.may_run_partial(batch)) && !tool.holds_back(batch);
}

/// Returns the batch that the tool should start, or null.
template <std::ranges::range Batches>
auto* choose_batch(Batches& batches, const auto& tool) {
  std::ranges::range_value_t<Batches>* best = nullptr;
  decltype(tool.batch_rank(*best, *best->lots.begin())) best_rank{};
  for (auto& batch : batches) {
    if (!may_start_batch(tool, batch)) continue;
    const auto rank = tool.batch_rank(batch, *find_best(batch.lots, tool));
    if (best != nullptr && !(rank < best_rank)) continue;
    best = &batch;
    best_rank = rank;
  }
  return best;
}

/// Passes the batch's best lots to `take`, which must remove each from `batch.lots`, until the next
/// one does not fit. The first lot is taken even if it is too large.
void fill_batch(const auto& batch, const auto& tool, const auto& take) {
  const std::size_t capacity = tool.batch_size(batch).max;
  for (std::size_t used = 0; !batch.lots.empty();) {
    const auto* const next = find_best(batch.lots, tool);
    const std::size_t size = tool.size_of(*next);
    if (used > 0 && used + size > capacity) return;
    used += size;
    take(next);
  }
}

}  // namespace cohort::services::simulation

#include "services/programs/cli/lots/lot_comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "services/plant_book/types/limits.h"

namespace cohort::cli {
namespace {

using services::scheduling::LotDetail;
using services::scheduling::QuantityRow;
using services::scheduling::StepRow;

struct ComparedWafer {
  std::string name;
  std::int64_t slot = 0;
  std::string group;                                  ///< Empty if the wafer is left out.
  std::map<std::string, const StepRow*> latest = {};  ///< Valid records, by operation.
};

std::string operation_key(const StepRow& step) {
  return step.details.operation.empty() ? fmt::format("S{}", step.step) : step.details.operation;
}

ComparedWafer trace_compared_wafer(const LotDetail& lot, const std::string& name, std::int64_t slot,
                                   std::size_t own_steps) {
  ComparedWafer wafer{name, slot, lot.lot};
  auto history = std::span(lot.history).first(std::min(own_steps, lot.history.size()));
  for (const LotDetail::WaferGroup& merged : lot.wafer_groups) {
    if (std::ranges::count(merged.wafers, name) == 0) continue;
    history = merged.history;
    if (!merged.lots.empty()) wafer.group = merged.lots.back();
  }
  for (const StepRow& step : history) {
    if (!step.is_skipped() && !step.is_void) wafer.latest[operation_key(step)] = &step;
  }
  return wafer;
}

std::vector<ComparedWafer> list_compared_wafers(std::span<const LotDetail> lots) {
  std::vector<ComparedWafer> wafers;
  for (const LotDetail& lot : lots) {
    for (const LotDetail::Slot& each : lot.wafer_slots) {
      wafers.push_back(trace_compared_wafer(lot, each.wafer, each.slot, lot.history.size()));
    }
    for (const LotDetail::Scrap& each : lot.scraps) {
      wafers.push_back(trace_compared_wafer(lot, each.wafer, each.slot,
                                            static_cast<std::size_t>(each.history_size)));
    }
  }
  return wafers;
}

Result<void> group_by_recipe(std::vector<ComparedWafer>& wafers, const std::string& operation) {
  bool has_run = false;
  for (ComparedWafer& wafer : wafers) {
    const auto step = wafer.latest.find(operation);
    has_run = has_run || step != wafer.latest.end();
    wafer.group = step == wafer.latest.end() ? "(not run)" : step->second->details.recipe;
    if (wafer.group.empty()) wafer.group = "(unknown recipe)";
  }
  if (has_run) return {};
  return make_error(Errc::kInvalidArgument,
                    fmt::format("none of the wafers has completed operation '{}'; cohort lots show "
                                "lists the operations",
                                operation));
}

Result<void> group_by_slot(std::vector<ComparedWafer>& wafers,
                           const std::vector<WaferGrouping::SlotGroup>& groups) {
  std::map<std::int64_t, std::string> names;
  for (const WaferGrouping::SlotGroup& group : groups) {
    for (const std::int64_t slot : group.members) {
      if (names.emplace(slot, group.name).second) continue;
      return make_error(Errc::kInvalidArgument, fmt::format("slot {} is in two groups", slot));
    }
    const auto is_member = [&group](const ComparedWafer& each) {
      return group.members.contains(each.slot);
    };
    if (std::ranges::any_of(wafers, is_member)) continue;
    return make_error(Errc::kInvalidArgument, fmt::format("there is no wafer in {}", group.name));
  }
  for (ComparedWafer& wafer : wafers) wafer.group = names[wafer.slot];
  return {};
}

/// A step record, and the wafers for which it is the latest one of its operation.
struct ComparedJob {
  const StepRow* step = nullptr;
  std::map<std::string, std::string> groups = {};  ///< Keyed by wafer name.
};

/// Returns the measuring jobs, oldest first. A job from before a split is in several histories.
std::vector<ComparedJob> list_compared_jobs(const std::vector<ComparedWafer>& wafers) {
  std::multimap<std::pair<std::int64_t, std::int64_t>, ComparedJob> by_time;
  for (const ComparedWafer& wafer : wafers) {
    for (const auto& entry : wafer.latest) {
      const StepRow* const step = entry.second;
      if (step->quantities.empty()) continue;
      const std::pair key(step->completed_ms, step->order);
      // The lots of a batch share their job number, but not their values.
      auto [job, end] = by_time.equal_range(key);
      while (job != end && job->second.step->quantities != step->quantities) ++job;
      if (job == end) job = by_time.emplace(key, ComparedJob{step});
      job->second.groups[wafer.name] = wafer.group;
    }
  }
  std::vector<ComparedJob> jobs;
  jobs.reserve(by_time.size());
  for (auto& [key, job] : by_time) jobs.push_back(std::move(job));
  return jobs;
}

/// Returns the group to which a value belongs, or an empty string if it is left out.
std::string group_of_value(const ComparedJob& job, const std::string& wafer) {
  if (!wafer.empty()) {
    const auto found = job.groups.find(wafer);
    return found == job.groups.end() ? std::string() : found->second;
  }
  const std::string& first = job.groups.begin()->second;
  const auto is_in_first = [&first](const auto& entry) { return entry.second == first; };
  return std::ranges::all_of(job.groups, is_in_first) ? first : LotComparison::kUnassigned;
}

struct GroupSample {
  LotComparison::Row row;
  double squares = 0;  ///< Sum of the squared deviations from the mean.
  std::set<std::string> wafers = {};

  void add(const QuantityRow& quantity, const std::string& wafer, double value) {
    row.min = row.count == 0 ? value : std::min(row.min, value);
    row.max = row.count == 0 ? value : std::max(row.max, value);
    const double difference = value - row.mean;
    row.mean += difference / static_cast<double>(++row.count);
    squares += difference * (value - row.mean);
    if (row.count > 1) row.deviation = std::sqrt(squares / static_cast<double>(row.count - 1));
    if (value < quantity.low.value_or(value) || value > quantity.high.value_or(value))
      ++row.out_of_limits;
    if (!wafer.empty()) wafers.insert(wafer);
    row.wafers = std::ssize(wafers);
  }
};

std::vector<LotComparison::Row> summarize_jobs(const std::vector<ComparedJob>& jobs,
                                               const std::vector<LotComparison::Group>& groups) {
  // These maps number the operations and quantities in the order of their first appearance.
  std::map<std::string, std::size_t> operations;
  std::map<std::tuple<std::string, std::string, std::string>, std::size_t> quantities;
  std::map<std::tuple<std::size_t, std::size_t, std::ptrdiff_t>, GroupSample> samples;
  for (const ComparedJob& job : jobs) {
    const std::string operation = operation_key(*job.step);
    const std::size_t operation_rank =
        operations.try_emplace(operation, operations.size()).first->second;
    for (const QuantityRow& quantity : job.step->quantities) {
      const std::size_t quantity_rank =
          quantities.try_emplace({operation, quantity.name, quantity.unit}, quantities.size())
              .first->second;
      for (const services::scheduling::ValueRow& value : quantity.values) {
        const std::string group = group_of_value(job, value.wafer);
        if (group.empty()) continue;
        const std::ptrdiff_t group_rank =
            std::ranges::find(groups, group, &LotComparison::Group::group) - groups.begin();
        const auto sample =
            samples.try_emplace({operation_rank, quantity_rank, group_rank},
                                GroupSample{{operation, quantity.name, quantity.unit, group}});
        sample.first->second.add(quantity, value.wafer, value.value);
      }
    }
  }
  std::vector<LotComparison::Row> rows;
  rows.reserve(samples.size());
  for (auto& [key, sample] : samples) rows.push_back(std::move(sample.row));
  return rows;
}

}  // namespace

Result<WaferGrouping::SlotGroup> parse_slot_group(const std::string& text) {
  constexpr auto kMaxSlot = static_cast<std::int64_t>(services::dispatch::limits::kWafersPerLot);
  WaferGrouping::SlotGroup group{"slots " + text, {}};
  const char* const end = text.data() + text.size();
  for (const char* at = text.data();; ++at) {
    std::int64_t first = 0;
    auto read = std::from_chars(at, end, first);
    std::int64_t last = first;
    if (read.ec == std::errc() && read.ptr != end && *read.ptr == '-') {
      read = std::from_chars(read.ptr + 1, end, last);
    }
    at = read.ptr;
    if (read.ec != std::errc() || first < 1 || last < first || last > kMaxSlot) break;
    for (std::int64_t slot = first; slot <= last; ++slot) group.members.insert(slot);
    if (at == end) return group;
    if (*at != ',') break;
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("--slots: cannot read '{}'; give slots from 1 to {}, such as 1-3,6",
                                text, kMaxSlot));
}

Result<LotComparison> compare_wafers(std::span<const LotDetail> lots,
                                     const WaferGrouping& grouping) {
  std::vector<ComparedWafer> wafers = list_compared_wafers(lots);
  Result<void> grouped;
  if (!grouping.operation.empty()) grouped = group_by_recipe(wafers, grouping.operation);
  if (!grouping.slot_groups.empty()) grouped = group_by_slot(wafers, grouping.slot_groups);
  if (!grouped) return std::unexpected(grouped.error());
  LotComparison comparison;
  std::vector<LotComparison::Group>& groups = comparison.groups;
  for (const ComparedWafer& wafer : wafers) {
    if (wafer.group.empty()) continue;
    auto group = std::ranges::find(groups, wafer.group, &LotComparison::Group::group);
    if (group == groups.end()) group = groups.insert(group, {wafer.group});
    group->wafers.push_back(wafer.name);
  }
  comparison.rows = summarize_jobs(list_compared_jobs(wafers), groups);
  return comparison;
}

}  // namespace cohort::cli

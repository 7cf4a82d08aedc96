/// Compares the measurements of groups of wafers, from the replies that `lots show` also uses.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/clients/scheduling/api.h"

namespace cohort::cli {

/// How wafers are divided into groups. By default, a wafer belongs to the lot from which it was
/// last merged, or else to its own lot.
struct WaferGrouping {
  std::string operation = {};  ///< If set, wafers are grouped by the recipe that they ran there.
  struct SlotGroup {
    std::string name;
    std::set<std::int64_t> members;
  };
  std::vector<SlotGroup> slot_groups = {};  ///< If set, wafers in other slots are left out.
};

/// Parses a list of slots such as "1-3,6". Errors: kInvalidArgument.
Result<WaferGrouping::SlotGroup> parse_slot_group(const std::string& text);

struct LotComparison {
  struct Group {
    std::string group;
    std::vector<std::string> wafers = {};
    static void fields(auto& io, auto& x) {
      io("group", x.group), io.each("wafers", "name", x.wafers);
    }
  };
  /// The values of one quantity at one operation, for one group.
  struct Row {
    std::string operation;  ///< The step's label, or "S12" if it has none.
    std::string quantity;
    std::string unit;
    std::string group;
    std::int64_t wafers = 0;  ///< Number of identified wafers that have values.
    std::int64_t count = 0;
    double mean = 0;                       ///< For a pass/fail quantity, the fraction of passes.
    std::optional<double> deviation = {};  ///< Sample standard deviation; unset for a single value.
    double min = 0;
    double max = 0;
    std::int64_t out_of_limits = 0;  ///< By the limits that applied to each value.
    static void fields(auto& io, auto& x) {
      io("operation", x.operation), io("quantity", x.quantity), io.unless_default("unit", x.unit);
      io("group", x.group), io("wafers", x.wafers), io("count", x.count), io("mean", x.mean);
      io("deviation", x.deviation), io("min", x.min), io("max", x.max);
      io("out_of_limits", x.out_of_limits);
    }
  };
  /// Name of the group for values that have no slot, and whose job had wafers of several groups.
  static constexpr const char* kUnassigned = "(no slot)";

  std::vector<Group> groups;
  std::vector<Row> rows;  ///< Operations in the order in which they were first measured.
  static void fields(auto& io, auto& x) { io("groups", x.groups), io("rows", x.rows); }
};

/// Uses each wafer's latest valid record of each operation, including scrapped wafers.
/// Requires: the lots are distinct, and no details or values are omitted from their steps.
/// Errors: kInvalidArgument if no wafer has run the operation, or a slot is in two groups.
Result<LotComparison> compare_wafers(std::span<const services::scheduling::LotDetail> lots,
                                     const WaferGrouping& grouping);

}  // namespace cohort::cli

/// Parses the measurements that a person enters at track-out (docs/rules/jobs.md).
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

#include "platform/base/result.h"
#include "services/plant_book/types/lot.h"
#include "stations/job_results.h"
#include "stations/model/step_spec.h"

namespace cohort::services::dispatch {

/// The parts of an item "NAME[@SLOT]=VALUES".
struct ValueItem {
  std::string name;
  std::string slot;
  std::string values;
  bool has_slot = false;
};
/// Returns no value if the item has no "=".
std::optional<ValueItem> split_value_item(std::string_view item);

/// Parses one wafer's values, which are separated by commas. Errors: kInvalidArgument.
Result<std::vector<stations::SiteResult>> parse_sites(const stations::PlannedMeasurement& planned,
                                                      std::string_view text);

/// Parses a catalog::TextList of items "NAME[@SLOT]=VALUE[,VALUE...]", with one value per site. A
/// verdict is "pass" or "fail". Without a slot, a verdict applies to all wafers that have none of
/// their own, and numbers belong to one unidentified wafer.
///
/// Errors: kInvalidArgument, unless the items cover the whole plan and nothing else. Values outside
/// their limits are not an error.
Result<stations::JobResults> parse_typed_values(
    std::string_view list, std::span<const stations::PlannedMeasurement> plan, const Lot& lot,
    std::size_t max_values = stations::limits::kMaxValuesPerStep);

/// Joins the names of quantities for an error message. Shortens a very long list.
std::string list_quantity_names(std::vector<std::string> names, std::string_view separator);

}  // namespace cohort::services::dispatch

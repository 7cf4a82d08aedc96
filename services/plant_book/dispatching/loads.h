/// Static capacity analysis: computes the load of each tool group and crew from the start rates.
/// docs/simulation.md lists the assumptions.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "services/plant_book/dispatching/fab.h"
#include "services/plant_book/dispatching/rule.h"

namespace cohort::services::simulation {

/// Returns the tool time that one lot consumes; for a batch tool, its share of a full batch.
double tool_ms(const ToolGroup& group, const Step& step, int wafers);

/// Returns the fraction of the period [from, to) in which a crew can work.
double crew_availability(const Fab& fab, std::size_t index, Ms from, Ms to);

/// The expected load of a tool group or crew.
struct ResourceLoad {
  static constexpr double kUnlimited = std::numeric_limits<double>::infinity();

  std::string name;
  bool is_crew = false;
  std::uint16_t index = 0;  ///< Index into Fab::groups or Fab::crews.
  std::uint32_t count = 0;  ///< Number of tools or people.
  double lots_per_day = 0;  ///< Track-ins per day; zero for a crew.
  /// Processing time, or a crew's working time. This field and the next three are fractions of
  /// total time.
  double productive = 0;
  double setup = 0;
  /// Upper estimate for setups that the dispatch rule avoids as queues grow. Not part of the load.
  double avoidable_setup = 0;
  double unavailable = 0;  ///< Repairs, PM, breaks and off-shift time.
  /// Required capacity as a fraction of available capacity; kUnlimited if none is available.
  double load = 0;
  /// Factor by which all starts can grow until this resource is saturated.
  double max_factor = kUnlimited;

  bool is_overloaded() const { return load > 1.0005; }
};

struct Capacity {
  /// All crews and tool groups except pure delays, in the order in which they limit the starts.
  std::vector<ResourceLoad> resources;
  double lots_per_week = 0;  ///< Planned starts.
  double wafers_per_week = 0;

  /// Returns the factor by which all starts can grow, or nullopt if no resource limits them.
  std::optional<double> max_factor() const;
};

struct CapacityOptions {
  Ms horizon = 730 * kDay;  ///< Period over which finite lot streams are averaged.
  Rule rule = Rule::kAsGiven;
  /// Each group's setup time per lot in a simulation; may be empty. Replaces a lower estimate.
  std::vector<double> observed_setup_ms = {};
};

/// Computes all loads, assuming full batches and lots that arrive in random order.
/// Requires: a valid fab and a positive horizon.
Capacity analyze_capacity(const Fab& fab, const CapacityOptions& options = {});

/// Returns one warning for each unused group, each overloaded group or crew, and each crew whose
/// hours are doubtful.
std::vector<std::string> load_warnings(const Fab& fab, const Capacity& capacity);

}  // namespace cohort::services::simulation

/// A reference model of the steps that a wafer may run next (docs/rules/process.md).
/// It shares only the hash function with the plant. More than one step can be valid, because the
/// time at which a command or a model edit took effect is unknown.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/plant_book/state/book.h"
#include "stations/model/plant_model.h"

namespace cohort::plant_sim {

/// A step of a lot on one pass.
struct LotStep {
  std::string lot = {};
  std::uint16_t pass = 0;
  std::uint16_t step = 0;
};

/// A command that skips a step, or sends the lot to it.
struct StepRequest {
  LotStep target;
  bool is_skip = false;
};

/// One way to get from a wafer's last step to its next.
struct RoutePath {
  std::uint16_t step = 0;                  ///< The next step.
  std::vector<std::uint16_t> passed = {};  ///< The steps whose timed waits apply.
  std::set<std::uint64_t> requests = {};   ///< IDs of the commands that the path needs.
  bool omits_rework = false;  ///< True if the path is valid only at a rework loop's limit.
};

struct NextSteps {
  std::vector<RoutePath> paths;
  std::set<std::uint16_t> skipped;  ///< Steps that at least one path skips.
};

struct RoutePosition {
  LotStep last;  ///< The last completed step; step zero for a new wafer.
  /// A later step that was started and may be repeated; zero if there is none.
  std::uint16_t open_step = 0;
  /// Versions of the route that the wafer has been on since it last started a step.
  std::vector<stations::Route> routes;
  /// Commands that were not refused, keyed by ID. Each can be used once.
  std::map<std::uint64_t, StepRequest> requests;
  /// The lot in which the wafer started. From level 5 on, its name determines the sampling.
  std::string origin;
  bool samples_by_origin = true;
  bool samples_by_pass = false;  ///< True if the lot's present name and pass may determine it.
  /// True if the wafer may run a step for which it was not drawn, because its lot owes a result.
  bool may_owe_results = false;
  /// The steps that the wafer owes after a rework, even if it was not drawn.
  std::set<std::uint16_t> repeated_steps;

  NextSteps next_steps() const;
};

/// Returns the steps that a rework to `to_step` repeats, if they all only measure or inspect.
std::vector<std::uint16_t> remeasured_steps(const services::dispatch::Book& book,
                                            const services::dispatch::Lot& lot,
                                            std::uint16_t to_step);

}  // namespace cohort::plant_sim

/// What-if scenarios: variants of a fab model with different starts, tools, crews, hours or rules.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "platform/base/result.h"
#include "services/plant_book/dispatching/loads.h"

namespace cohort::services::simulation {

struct Scenario {
  std::string name;
  std::shared_ptr<const Fab> fab;  ///< A valid fab; never null.
  RuleSet rule;
  Ms horizon = 0;  ///< Length of a run.

  Capacity capacity() const {
    return analyze_capacity(*fab, {.horizon = horizon, .rule = rule.order});
  }
};

/// Applies changes such as "starts +10%", "starts Logic 30/week", "tools Litho +1", "crew loaders
/// 3", "hours Mon-Fri 08:00-16:00" and "rule fifo", in order. The result is named after the
/// changes, and keeps the indices of all groups, crews and lot types. Errors: kInvalidArgument,
/// quoting the change and listing the allowed values.
Result<Scenario> apply_changes(const Scenario& base, std::span<const std::string> changes);

}  // namespace cohort::services::simulation

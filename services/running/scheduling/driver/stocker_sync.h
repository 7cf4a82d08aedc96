/// Synchronizes each stocker's inventory with the book. It compares complete inventories, so it
/// works regardless of how a lot entered or left the stocker (docs/rules/jobs.md).
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "services/running/scheduling/driver/driver_context.h"

namespace cohort::services::scheduling {

class StockerSync : public std::enable_shared_from_this<StockerSync> {
 public:
  explicit StockerSync(std::shared_ptr<DriverContext> context) : context_(std::move(context)) {}

  /// Starts any inventory comparisons that are due.
  /// Requires: the context is active.
  void update();
  /// Returns the error from the last inventory comparison, keyed by stocker.
  std::map<std::string, std::string> faults() const;

 private:
  struct Stocker {
    std::set<std::string> lots;  ///< Inventory recorded in the book at the last comparison.
    MonotonicTime due{};
    bool is_running = false;
    std::string fault;
  };
  static task::Task<void> run(std::shared_ptr<StockerSync> self, std::string name);
  task::Task<Result<void>> synchronize(std::string name);

  std::shared_ptr<DriverContext> context_;
  std::map<std::string, Stocker> stockers_;
};

}  // namespace cohort::services::scheduling

/// State shared by all components of a simulation run: the reference clock, the trace and the
/// result.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "platform/sim/world.h"
#include "services/plant_book/state/book.h"
#include "tests/plant_sim/random.h"
#include "tests/plant_sim/run.h"

namespace cohort::plant_sim {

namespace dispatch = services::dispatch;
using stations::PlantTime;

/// Plant seconds per simulated second. The value is chosen so that a job takes about as long as a
/// failover.
inline constexpr int kClockFactor = 300;

inline Duration true_duration(PlantTime plant_ms) {
  return Duration(plant_ms * 1'000'000 / kClockFactor);
}

struct Context {
  const Scenario& scenario;
  const RunOptions& options;
  sim::World world;
  RunResult result = {};
  /// Time from which an upgraded plant is known to follow the rules of the new level.
  Duration upgraded_at = Duration::min();
  Duration data_lost_at = Duration::min();     ///< Time of the last restore or forced view.
  Duration data_lost_since = Duration::min();  ///< Start of the period that was lost then.
  Duration model_edited_at =
      Duration::min();  ///< Time at which an edit of the plant was last sent.
  /// The outages that the plant cannot measure, because its clock changed meanwhile.
  std::vector<Duration> unmeasured_outages = {};
  std::vector<Duration> data_losses = {};  ///< All values that `data_lost_at` has had.
  std::set<std::pair<std::string, std::string>> exemptions = {};
  Duration clock_error{0};  ///< How far all hosts' clocks are ahead of the true time.

  Duration now() { return world.queue().now(); }
  static WallTime wall_time(Duration at) { return {1'800'000'000'000'000'000 + at.count()}; }
  WallTime wall_now() { return wall_time(now() + clock_error); }
  void after(Duration delay, std::function<void()> action) {
    world.queue().after(delay, std::move(action));
  }
  void count(const std::string& name) { ++result.counts[name]; }
  /// Records that a checker lets `subject` pass unchecked. Each subject counts once per reason.
  void exempt(const char* checker, const char* reason, const std::string& subject) {
    const std::string name = fmt::format("exempt {}: {}", checker, reason);
    if (exemptions.emplace(name, subject).second) count(name);
  }

  template <typename... Args>
  void trace(fmt::format_string<Args...> text, Args&&... args) {
    if (!options.trace) return;
    options.trace(fmt::format("{:8.3f} {}", std::chrono::duration<double>(now()).count(),
                              fmt::format(text, std::forward<Args>(args)...)));
  }

  /// Records a checker violation. The first violation ends the run.
  template <typename... Args>
  void fail(const char* checker, fmt::format_string<Args...> text, Args&&... args) {
    if (!result.passed()) return;
    result.checker = checker;
    result.violation = fmt::format(text, std::forward<Args>(args)...);
    trace("VIOLATION {}: {}", checker, result.violation);
  }
};

}  // namespace cohort::plant_sim

/// What equipment spends its time with (SEMI E116): idle, busy with what, or blocked by what. State
/// table: stations/gem/README.md. Pure: the time is handed in.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <string>

#include "platform/base/time.h"
#include "stations/gem/transition.h"

namespace cohort::gem {

enum class PerformanceState : std::uint8_t { kIdle = 0, kBusy = 1, kBlocked = 2, kNone = 255 };
using PerformanceTransition = Transition<PerformanceState, PerformanceState>;
/// The trigger is the state that it enters; the 9 of the standard.
extern const std::array<PerformanceTransition, 11> kPerformanceTransitions;

enum class TaskType : std::uint8_t {
  kNone = 0,
  kUnspecified = 1,
  kProcess = 2,
  kSupport = 3,
  kMaintenance = 4,
  kDiagnostics = 5,
  kWaiting = 6,
};
enum class BlockedReason : std::uint8_t {
  kNotBlocked = 0,
  kUnknown = 1,
  kSafety = 2,
  kError = 3,
  kParametric = 4,
  kAbort = 5,
  kPause = 6,
};

struct PerformanceMoment {
  PerformanceState state = PerformanceState::kNone;
  TaskType task = TaskType::kNone;
  std::string task_name = {};  ///< of the task: a recipe, for people
  BlockedReason reason = BlockedReason::kNotBlocked;
  std::string reason_text = {};
  bool operator==(const PerformanceMoment&) const = default;
};

class Performance {
 public:
  /// After every transition; `lasted`: how long the state before did.
  std::function<void(const PerformanceMoment& before, const PerformanceMoment& now, Duration lasted,
                     std::uint8_t transition)>
      on_change = nullptr;

  void idle(MonotonicTime now) { enter({PerformanceState::kIdle}, now); }
  void busy(TaskType task, std::string name, MonotonicTime now);
  void blocked(BlockedReason reason, std::string text, MonotonicTime now);

  const PerformanceMoment& moment() const { return moment_; }

 private:
  /// The same again is no transition.
  void enter(PerformanceMoment next, MonotonicTime now);

  PerformanceMoment moment_;
  MonotonicTime since_{};
};

}  // namespace cohort::gem

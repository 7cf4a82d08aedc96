/// Driver state shared with its helper classes. Helper tasks may outlive the driver, so they check
/// is_active() after each suspension point.
#pragma once

#include <functional>

#include "platform/base/feature_table.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

struct DriverContext {
  client::Process& process;
  const SchedulingState& state;
  std::function<bool()> drives;
  /// Applies a command at all members. Returns false if the outcome is unknown.
  std::function<task::Task<bool>(dispatch::Command)> submit;
  std::function<task::Task<bool>()> make_durable;
  bool stopped = false;
  /// Set when a command may have added tools, or has made their job records due for a check.
  bool have_tools_changed = true;

  const dispatch::Book& book() const { return state.book().book(); }
  MonotonicTime now() const { return process.scheduler().now(); }
  /// Returns true if this member is the driver and the plant uses start permits.
  bool is_active() const {
    return !stopped && !process.closed() && drives() && book().rules().has(feature::kPermits);
  }
  /// Returns true if the latest total restart has not yet been recorded in the book.
  bool needs_recovery() const { return book().recovery.life != state.position().life; }
};

}  // namespace cohort::services::scheduling

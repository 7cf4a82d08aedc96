/// Injects the faults of a scenario. Faults clear automatically, with two exceptions: the plant
/// must replace hung members, and failed tools are repaired only after an alarm requests the
/// repair.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "platform/sim/faults.h"
#include "tests/plant_sim/judge.h"

namespace cohort::plant_sim {

struct DueDate {
  WallTime date;
  std::vector<dispatch::Wafer> wafers;
};
/// The due date and the wafers of each active lot, by lot name.
using DueDates = std::map<std::string, DueDate>;

class Faults {
 public:
  Faults(Context& context, Floor& floor, Cluster& cluster, Judge& judge)
      : context_(context), floor_(floor), cluster_(cluster), judge_(judge), links_(context.world) {}

  static std::vector<std::string> names();
  /// Returns true if the fault applies only to plants with the feature `dialects`.
  static bool needs_dialects(const std::string& name);
  /// Injects a fault. Does nothing if the fault is not applicable in the current state.
  /// Requires: the event's name is in names().
  void inject(const Event& event);
  bool are_over() const { return pending_actions_ == 0; }
  /// Returns true while the plant is recovering from data loss. No commands are sent during
  /// recovery.
  bool is_recovering() const { return is_recovering_; }

 private:
  /// A function that injects a fault. It returns false if the fault is not applicable in the
  /// current state.
  using Injector = bool (Faults::*)(Random&);
  enum class Scope : std::uint8_t {
    kTool,
    kDialect,
    kHost,
    /// A fault that destroys stored data. It never overlaps other host faults, so that the checkers
    /// can determine which data was lost.
    kData,
  };
  static const std::map<std::string, std::pair<Scope, Injector>>& injectors();

  bool kill_member(Random& random);
  bool kill_service(Random& random);
  bool edit_plant_file(Random& random);
  bool hang_member(Random& random);
  bool kill_daemon(Random& random);
  bool lose_host(Random& random);
  bool isolate_host(Random& random);
  bool cut_power(Random& random);
  bool fill_disk(Random& random);
  bool slow_disks(Random& random);

  bool replace_disk(Random& random);
  bool damage_archive(Random& random);
  bool restore_backup(Random& random);
  bool force_view(Random& random);

  bool set_clocks_ahead(Random& random);
  bool boot_with_dead_battery(Random& random);
  void restart_with_clock_error(Duration error);
  void check_due_dates(const DueDates& before);
  /// Ends a clock fault once the plant is up, and checks that the due dates are still `before`.
  void end_clock_fault(const DueDates& before);
  /// Checks that the plant, once it is up, has an open period of this cause from `since` until now.
  void expect_lost_period(std::string_view cause, WallTime since);

  bool disconnect_tool(Random& random);
  bool break_tool(Random& random);
  bool kill_tool(Random& random);
  bool abort_job(Random& random);
  bool erase_tool_memory(Random& random);
  bool lose_replies(Random& random);
  bool drift_tool(Random& random);

  bool drop_link(Random& random);
  bool abort_unseen(Random& random);
  bool run_other_material(Random& random);
  bool restart_tool(Random& random);
  bool kill_link_owner(Random& random);
  bool switch_offline(Random& random);
  bool restart_on_connection(Random& random);

  using ToolAction = std::function<void(const std::string& tool, Random&)>;
  /// Calls `action` once a dialect tool is setting up or running a job. Returns false if the plant
  /// has no dialects.
  bool at_busy_tool(Random& random, bool is_in_setup, const ToolAction& action, int attempts = 60);
  void disconnect(const std::string& name, Duration length);

  void later(Duration delay, std::function<void()> action);
  /// Schedules the action that ends a host fault. Otherwise behaves like later().
  void end_host_fault(Duration delay, std::function<void()> action);
  /// Evaluates `condition` every second, and calls `action` once it holds.
  void when(const std::function<bool()>& condition, const std::function<void()>& action);
  void end_data_fault();
  void override_lost_logs();
  void expect_restore_alarm(const dispatch::Book& backup, Duration since);
  Program* pick_member(Random& random);
  std::string pick_tool(Random& random);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  Judge& judge_;
  sim::Faults links_;
  int pending_actions_ = 0;
  Duration host_faults_until_{0};
  bool has_data_fault_ = false;
  bool is_recovering_ = false;
};

}  // namespace cohort::plant_sim

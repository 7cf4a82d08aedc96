/// The work of the oldest member: finds new runs, sends holds and results, and confirms alarms. The
/// monitor reports every result as a ChartProgress, so another member can take over at any time.
#pragma once

#include "platform/tools/replicated_data.h"
#include "sensors/api.h"
#include "sensors/runs/run.h"
#include "services/running/charts/chart_table.h"
#include "services/running/member/service_member.h"

namespace cohort::services::charts {

class ChartMonitor {
 public:
  /// Requires: the referenced objects outlive the monitor.
  ChartMonitor(ServiceMember& member, const ChartTable& table, tools::ReplicatedData& updates,
               const operators::Seal& seal, sensors::Client history)
      : member_(member),
        table_(table),
        updates_(updates),
        seal_(seal),
        history_(std::move(history)) {}

  /// Polls the charts whenever this member is the oldest, until the process closes.
  task::Task<void> run();

 private:
  /// Start times of a chart's current waits. After a failover the waits start again.
  struct Waits {
    std::optional<MonotonicTime> failing_since;
    std::optional<MonotonicTime> incomplete_since;
    std::optional<MonotonicTime> idle_since;  ///< Set while polls find no new runs.
    /// Runs whose result lots await, and which the chart has not read yet.
    std::map<std::string, std::optional<MonotonicTime>> awaited_since;
  };
  using Checks = std::vector<scheduling::ChartChecks::Check>;

  // The tasks take copies of a chart's state, because updates arrive while they are suspended.
  /// Polls the charts whose results lots await, and with `polls_all` the others too.
  task::Task<void> poll_charts(bool polls_all);
  /// Brings scheduling's list of charts up to date. Returns the outstanding checks, or none if
  /// scheduling does not answer.
  task::Task<Checks> sync_with_scheduling();
  task::Task<void> poll(std::string name, Checks checks);
  task::Task<Result<void>> check_runs(ChartState state, Checks checks);
  /// Looks up by name the runs that lots have awaited for too long, and adds them to `progress`.
  task::Task<Result<ChartProgress>> add_overdue_runs(ChartState state, Checks checks,
                                                     ChartProgress progress);
  task::Task<Result<std::vector<spc::RunSample>>> read_samples(SavedChart chart,
                                                               std::vector<sensors::Run> runs);
  /// Also adds the chart's points whose runs have become void to `void_runs`.
  task::Task<Result<std::vector<spc::RunSample>>> read_new_runs(
      ChartState state, std::vector<std::string>* void_runs);
  task::Task<Result<ChartProgress::HoldResult>> send_hold(PendingHold hold, SavedChart chart);
  task::Task<Result<void>> send_results(ChartState state, Checks checks);
  task::Task<Result<wire::Message>> send_to_scheduling(wire::Message command);
  task::Task<std::vector<std::string>> find_listed_alarms(ChartState state);
  task::Task<void> report(ChartProgress progress);
  /// Returns true once `is_waiting` has been true for the timeout without interruption.
  bool has_timed_out(std::optional<MonotonicTime>& since, bool is_waiting, Duration timeout) const;

  ServiceMember& member_;
  const ChartTable& table_;
  tools::ReplicatedData& updates_;
  const operators::Seal& seal_;
  sensors::Client history_;
  std::map<std::string, Waits> waits_;  ///< Keyed by chart name.
  bool has_chart_checks_ = false;       ///< True once the plant has feature::kChartChecks.
};

}  // namespace cohort::services::charts

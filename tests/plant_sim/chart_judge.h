/// The feature `charts` and its checker `chart` (guarantee G45). Saves a chart, adds a run to the
/// sensor history for each completed job, and checks the resulting holds and alarms. No lot waits
/// for this chart, whose station does not exist; ChartWaitJudge checks the waits.
#pragma once

#include "services/clients/charts/api.h"
#include "tests/plant_sim/chart_wait_judge.h"
#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class ChartJudge {
 public:
  ChartJudge(Context& context, Floor& floor, Cluster& cluster, Judge& judge, People& people)
      : context_(context), floor_(floor), cluster_(cluster), judge_(judge), people_(people) {}

  /// Saves the chart. Until it is saved, the other methods do nothing.
  void save_chart();
  /// Adds new runs, and reads the chart's status and alarms.
  void poll();
  /// Looks for holds in the book. Call it after every event, because a hold may be brief.
  void observe_holds();
  /// Describes the first end-of-run condition that is not met, or returns an empty string.
  std::string unsettled() const;

 private:
  struct ExpectedHold {
    bool is_seen = false;
    std::optional<Duration> released_at;  ///< Set once this checker's release is confirmed.
  };

  void add_run(const PhysicalJob& job);
  void observe_hold(const std::string& run, const std::string& lot, const dispatch::Hold& hold);
  /// Provokes a repeated hold: releases a new hold, and kills members before they record it.
  void disturb(ExpectedHold& expected, const dispatch::ReleaseHold& release);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  Judge& judge_;
  People& people_;
  Random random_{context_.scenario.seed, "chart runs"};
  ChartWaitJudge waits_{context_, floor_, cluster_, people_};
  bool is_saved_ = false;
  int kills_left_ = 2;
  std::set<const PhysicalJob*> reported_jobs_;
  std::uint64_t runs_without_readings_ = 0;
  /// Expected holds by violating run and lot.
  std::map<std::string, std::map<std::string, ExpectedHold>> violations_;
  std::string awaited_alarm_;  ///< Part of the text of the newest violation, until it is listed.
  Duration last_violation_at_{0};
  bool has_hold_alarm_ = false;
  scheduling::LogPosition observed_position_;
  Duration next_read_{0};
  services::charts::ChartStatus status_;
};

}  // namespace cohort::plant_sim

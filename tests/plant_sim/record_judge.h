/// The feature `records` and its checkers `notes`, `runs` and `events` (guarantees G46, G47 and
/// G59). Signs handover notes during the faults, and compares the recorded runs and track-outs with
/// the tools' jobs.
#pragma once

#include "services/clients/recorder/api.h"
#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class RecordJudge {
 public:
  RecordJudge(Context& context, Floor& floor, Cluster& cluster, Judge& judge, People& people)
      : context_(context), floor_(floor), cluster_(cluster), judge_(judge), people_(people) {}

  /// Call once the plant is at level 4. Until then, the other methods do nothing.
  void start() { started_at_ = context_.now(); }
  /// Signs a note at random, unless `is_calm`.
  void poll(bool is_calm);
  /// Starts reading the record if necessary. Returns true once its notes have been checked.
  bool check_notes();
  void check_runs(const std::vector<scheduling::LotDetail>& lots);

 private:
  void sign_note();
  void compare_notes(const std::vector<services::recorder::Entry>& entries);
  /// Checks that a job from a lot's history has a track-out event and a run.
  void check_job(const PhysicalJob& job);
  void collect_events(const std::vector<services::recorder::Entry>& entries);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  Judge& judge_;
  People& people_;
  Random random_{context_.scenario.seed, "notes"};
  std::optional<Duration> started_at_;
  std::map<std::string, bool> is_confirmed_;  ///< Keyed by the note's text.
  std::map<std::string, Duration> sent_at_;   ///< Keyed by the note's text.
  std::set<std::int64_t> track_outs_;         ///< Numbers of the orders with a recorded track-out.
  Duration incomplete_until_{0};              ///< Time of the record's last gap or data loss.
  Duration next_note_{0};
  Duration next_read_{0};
  bool are_notes_checked_ = false;
  Duration sensors_last_down_{0};
};

}  // namespace cohort::plant_sim

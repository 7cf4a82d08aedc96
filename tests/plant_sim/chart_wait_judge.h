/// The checker `chart-wait` (guarantee G45). Saves holding charts for real tools, decides the fate
/// of each run, and checks that no wafer goes on before a good result or a recorded waiver.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class ChartWaitJudge {
 public:
  ChartWaitJudge(Context& context, Floor& floor, Cluster& cluster, People& people)
      : context_(context), floor_(floor), cluster_(cluster), people_(people) {}

  /// Saves a chart for the first and the last step of a route, at each of their tools.
  void save_charts();
  /// Adds the runs of completed jobs, and checks the jobs that have started.
  void poll();
  /// Looks for waivers and finished lots. Call it whenever the book has changed.
  void observe(const dispatch::Book& book);
  /// Returns true if a verdict still waits for notes to reach the archive.
  bool awaits_notes() const { return !suspicions_.empty(); }

 private:
  enum class Fate : std::uint8_t { kGood, kViolation, kNoReadings, kLost };
  struct Run {
    const PhysicalJob* job = nullptr;
    Fate fate = Fate::kGood;
    Duration stored_at{0};  ///< Time at which the run reaches the sensor history.
  };

  /// A wafer that went on while some of its lot's notes were on their way to the archive.
  struct Suspicion {
    const PhysicalJob* job = nullptr;
    dispatch::Lot lot;  ///< The lot at that time.
    std::string violation;
  };

  void save_chart(const std::string& station, const std::string& recipe);
  void on_completed(const PhysicalJob& job);
  void store_run(const Run& run);
  void observe_lot(const dispatch::Book& book, const dispatch::Lot& lot);
  /// Fails unless all of the wafer's runs had passed by `at`, or are waived.
  void check_wafer(const std::string& wafer, const dispatch::Lot* lot, Duration at,
                   const std::string& action);
  /// Fails unless the notes that were in transit contain the waiver. Returns false if they are not
  /// in the archive yet.
  bool check_suspicion(const Suspicion& suspicion);
  void waive_a_check();

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  People& people_;
  Random random_{context_.scenario.seed, "chart waits"};
  /// Time at which each chart was confirmed, by station and recipe.
  std::map<std::pair<std::string, std::string>, Duration> saved_at_;
  std::set<const PhysicalJob*> completed_jobs_;
  std::size_t checked_jobs_ = 0;
  std::map<std::string, std::vector<Run>> owed_;  ///< Keyed by wafer.
  /// Waivers that have been applied, by lot serial, time and text.
  std::set<std::tuple<std::uint64_t, PlantTime, std::string>> seen_waivers_;
  std::map<std::uint64_t, std::size_t> archived_note_counts_;  ///< Keyed by lot serial.
  std::set<std::uint64_t> finished_lots_;
  std::vector<Suspicion> suspicions_;
};

}  // namespace cohort::plant_sim

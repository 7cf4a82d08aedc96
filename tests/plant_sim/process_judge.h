/// Asks what a process engineer would ask about a wafer, from its physical state. Implements the
/// checkers `resist`, `layers` and `result` (tests/plant_sim/README.md). Only a waiver for that
/// wafer excuses a bad outcome.
#pragma once

#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

class ProcessJudge {
 public:
  explicit ProcessJudge(Context& context) : context_(context) {}

  /// Checks that the wafer is fit for a process job that starts now.
  void on_start(TrackedWafer& wafer, const PhysicalJob& job);
  /// Records the defects of the job that was just applied to the wafer's state.
  void on_completion(TrackedWafer& wafer);
  /// Checks that a result that is missing from the record of the wafer's n-th job was waived.
  void check_record(const TrackedWafer& wafer, std::size_t n,
                    const services::scheduling::LotDetail::Step& record, bool is_shipped);
  void check_shipment(TrackedWafer& wafer, const stations::PlantModel& model);

 private:
  void check_defects(TrackedWafer& wafer);
  static void check_readings(TrackedWafer& wafer, const PhysicalJob& job);
  void check_exposure(TrackedWafer& wafer, const PhysicalJob& job);
  void check_owed_results(const TrackedWafer& wafer);
  void check_layers(const TrackedWafer& wafer, const stations::PlantModel& model);

  Context& context_;
};

}  // namespace cohort::plant_sim

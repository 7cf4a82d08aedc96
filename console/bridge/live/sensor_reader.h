/// Asks the plant's sensor store again and again which sensors there are and what they read now.
/// For a recording it also reads on, every reading.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "console/models/state/plant_event.h"
#include "platform/client/adapters/host.h"
#include "sensors/api.h"

namespace cohort::console {

class SensorReader {
 public:
  /// `reads_on`: every reading of the last hour, and each new one, becomes an event.
  SensorReader(client::Host& host, sensors::Client store, std::function<void(PlantEvent)> tell,
               bool reads_on)
      : host_(host), store_(std::move(store)), tell_(std::move(tell)), reads_on_(reads_on) {}

  /// Reads until the host stops; waits while no sensor store runs.
  task::Task<void> run();

 private:
  /// Sensors that are read on together, as many as one question may name.
  struct Tail {
    std::vector<std::string> sensors;
    std::vector<WallTime> newest;  ///< of each of them, the last one sent
    WallTime from;                 ///< everything before has been read
  };

  task::Task<void> readCatalogue();
  void follow(const std::string& sensor);
  static void goBack(Tail& tail, WallTime to);
  /// Returns true if more is waiting than one answer holds.
  task::Task<bool> readOn(Tail& tail);
  void take(Tail& tail, const sensors::IntervalAnswer& answer, WallTime asked);

  client::Host& host_;
  const sensors::Client store_;
  std::function<void(PlantEvent)> tell_;
  bool reads_on_;
  std::vector<Tail> tails_;
  std::set<std::string> followed_;
  std::int64_t sensorCount_ = 0;
};

}  // namespace cohort::console

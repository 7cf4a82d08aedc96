/// Finds the lots that cannot go on until a person acts, and the command that helps
/// (docs/protocol/waits.md). Held lots and orders that do not start have alarms of their own.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "services/dispatch/book.h"

namespace cohort::services::dispatch {

/// A cause that stops lots.
struct Stall {
  std::string kind;    ///< recipe, reticle, resist, station, vehicle, full-stocker or ports
  std::string source;  ///< name of the recipe, material or station
  std::string cause;
  std::string command;                 ///< the command line that helps next
  std::vector<std::string> lots = {};  ///< filled in by find_stalls()
};

/// Returns one stall per kind and source. Lots that only queue behind stalled lots are not listed.
/// Looks at every lot in the plant.
std::vector<Stall> find_stalls(const Book& book);

/// Diagnoses single lots and caches the results. The book must not change between calls.
class StallFinder {
 public:
  explicit StallFinder(const Book& book);

  /// Returns what blocks the lot's next move or step, or a step that must follow within a queue
  /// time.
  std::optional<Stall> find(const Lot& lot);

 private:
  /// Requires: the lot's route has the step.
  std::optional<Stall> find_at_step(const Lot& lot, std::uint16_t step);
  std::optional<Stall> find_on_way(const Lot& lot, std::uint16_t step) const;

  /// All that find_at_step() depends on: recipe, number of wafers, the tool at whose port the lot
  /// waits, and the serial of a test wafer lot.
  using StepKey = std::tuple<std::size_t, std::size_t, std::string, std::uint64_t>;

  const Book& book_;
  std::optional<Stall> vehicles_;
  std::map<std::string, Stall> stockers_;  ///< by area
  std::map<StepKey, std::optional<Stall>> steps_;
};

}  // namespace cohort::services::dispatch

/// Finds the lots that are blocked until an operator acts, and suggests a command for each cause
/// (docs/rules/lots.md). Held lots and stalled orders have separate alarms.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "services/catalog/facts.h"
#include "services/plant_book/queues/queues.h"

namespace cohort::services::dispatch {

inline constexpr std::string_view kLongWait = "long-wait";

/// A condition that blocks lots.
struct Stall {
  /// Stall type: "recipe", "reticle", "resist", "station", "vehicle", "full-stocker", "ports",
  /// "dedication", "qualification", "pm" or kLongWait.
  std::string kind;
  std::string source;  ///< name of the recipe, material, station or family
  std::string cause;
  catalog::Recommendation recommended;
  std::vector<std::string> lots = {};  ///< The blocked lots; set by find_stalls().
};

/// Returns one stall per kind and source. Omits lots that merely queue behind blocked lots. Scans
/// every active lot.
std::vector<Stall> find_stalls(const Book& book);

// ---- single conditions, shared with zone admission. `step` must exist in the lot's route.

/// Returns the condition that keeps the lot from running the step on any tool.
std::optional<Stall> find_step_stall(const Book& book, const Lot& lot, std::uint16_t step);
/// Returns the condition that keeps one tool from running the step: its state, ports or resist.
std::optional<Stall> find_tool_stall(const Book& book, const BookStation& tool, const Lot& lot,
                                     std::uint16_t step);
/// Returns the condition that keeps lots out of the area's stocker.
std::optional<Stall> find_stocker_stall(const Book& book, const Queues& queues,
                                        const std::string& area);
/// Returns a stall if no vehicle is usable.
std::optional<Stall> find_transport_stall(const Book& book);
/// Returns the resist that the recipe needs, or null.
const stations::Resist* resist_of(const Book& book, std::size_t recipe);

/// Determines why individual lots are blocked, and caches the results. The book must not change
/// between calls.
class StallFinder {
 public:
  StallFinder(const Book& book, const Queues& queues);

  /// Returns the condition that blocks the lot's next transfer, its next step, or a later step that
  /// must start within a queue-time limit.
  std::optional<Stall> find(const Lot& lot);
  /// Returns a stall without a recommended command if, for whatever reason, the lot has exceeded
  /// its maximum wait beside an idle tool. Its source is the tool family.
  std::optional<Stall> find_long_wait(const Lot& lot) const;

 private:
  /// Requires: `step` exists in the lot's route.
  std::optional<Stall> find_at_step(const Lot& lot, std::uint16_t step);
  std::optional<Stall> find_en_route(const Lot& lot, std::uint16_t step) const;

  /// Cache key for find_at_step(): the recipe, the wafer count, the tool at which the lot is
  /// loaded, and (for test wafer lots only) the lot's serial number.
  using StepKey = std::tuple<std::size_t, std::size_t, std::string, std::uint64_t>;

  const Book& book_;
  const Queues& queues_;
  std::optional<Stall> vehicles_;
  std::map<std::string, Stall> stockers_;  ///< Stocker stalls, keyed by area.
  std::map<StepKey, std::optional<Stall>> steps_;
};

}  // namespace cohort::services::dispatch

/// Reference sets: the known good runs of a recipe at a station (docs/guide/runs.md).
#pragma once

#include <string>
#include <vector>

#include "sensors/runs/queries.h"

namespace cohort::sensors {

/// Minimum number of runs in a baseline, and so in a reference set.
inline constexpr std::size_t kMinBaselineRuns = 5;
inline constexpr std::size_t kMaxReferenceSets = 500;
inline constexpr std::size_t kMaxExcludedRuns = 100;

/// Values of the field "change" in messages for protocol::kChange, from level 5. The other fields
/// are those of a ReferenceSet; a removal needs only the station and the recipe.
inline constexpr const char* kSaveReference = "save-reference";
inline constexpr const char* kRemoveReference = "remove-reference";

/// The runs from `first_run` to `last_run` that match the filters and are not excluded.
struct ReferenceSet {
  std::string station = {};
  std::string recipe = {};  ///< Empty for the runs without a recipe.
  std::string first_run = {};
  std::string last_run = {};
  WallTime from = {};        ///< Track-out of the first run.
  WallTime to = {};          ///< Track-out of the last run.
  std::string pattern = {};  ///< Filter for run names, as in RunsQuery::name.
  std::string label = {};
  std::vector<std::string> excluded_runs = {};
  std::uint64_t run_count = 0;  ///< Number of runs when the set was saved.
  std::string who = {};
  WallTime saved = {};
  bool operator==(const ReferenceSet&) const = default;

  /// Returns the query for the set's runs, including the excluded ones.
  RunsQuery query() const {
    return {.station = station,
            .recipe = recipe,
            .name = pattern,
            .label = label,
            .after = {from.ns - 1},
            .to = to};
  }

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("recipe", x.recipe), io("first_run", x.first_run);
    io("last_run", x.last_run), io("from_ns", x.from), io("to_ns", x.to);
    io.unless_default("run", x.pattern), io.unless_default("label", x.label);
    io.each("excluded", "run", x.excluded_runs), io("runs", x.run_count);
    io("who", x.who), io("at_ns", x.saved);
  }
  static void pack(auto& io, auto& x) {
    constexpr std::size_t kBytes = cohort::limits::kNameBytes;
    io.text(kBytes, x.station, x.recipe, x.first_run, x.last_run, x.pattern, x.label, x.who);
    io(x.from, x.to, x.run_count, x.saved);
    io.list(kMaxExcludedRuns, x.excluded_runs,
            [](auto& each, auto& name) { each.text(cohort::limits::kNameBytes, name); });
  }
};

struct ReferencesAnswer {
  std::vector<ReferenceSet> sets;  ///< Sorted by station and recipe.
  static void fields(auto& io, auto& x) { io("references", x.sets); }
};

/// Lists reference sets. Members of release 0.3 and stores without a plant reply with none.
struct ReferencesQuery {
  static constexpr std::uint8_t kEntry = 206;
  using Answer = ReferencesAnswer;
  std::string station = {};  ///< Empty for all stations.
  std::string question = "references";
  static void fields(auto& io, auto& x) { io("question", x.question), io("station", x.station); }
};

}  // namespace cohort::sensors

/// A run: one job at one station, or one run from a tool's own log (sensors/runs/README.md).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/limits.h"
#include "platform/base/result.h"
#include "platform/base/time.h"

namespace cohort::sensors {

inline constexpr std::size_t kMaxLotsPerRun = 24;
inline constexpr std::size_t kMaxRecipeSteps = 256;
inline constexpr std::size_t kMaxWaferListBytes = 400;

struct RunLot {
  std::string name;         ///< Empty if an imported log names only the wafer.
  std::string wafers = {};  ///< Slots such as "1-12,14", or the wafer ID from an imported log.
  bool operator==(const RunLot&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.name), io.text(kMaxWaferListBytes, x.wafers);
  }
};

/// A phase of a run. It lasts until the next recipe step starts, or until the run ends.
struct RecipeStep {
  std::string name;  ///< Unique within the run.
  WallTime from;
  bool operator==(const RecipeStep&) const = default;

  static void pack(auto& io, auto& x) { io.text(cohort::limits::kNameBytes, x.name), io(x.from); }
};

struct Run {
  std::string name;  ///< The job's key, or the name in an imported log. Unique per station.
  std::string station;
  std::string recipe = {};  ///< Empty if an imported log names none.
  WallTime from = {};       ///< Track-in.
  WallTime to = {};         ///< Track-out. A reading at this time belongs to the run.
  std::vector<RunLot> lots = {};
  std::uint32_t route_step = 0;               ///< Zero for an imported run.
  std::vector<RecipeStep> recipe_steps = {};  ///< Sorted by time. Empty if unknown.
  std::string label = {};                     ///< Free text from an imported log.
  /// Time range of the job's wafer values (protocol/measurements.h). Zero if it has none.
  WallTime measured_from = {};
  WallTime measured_to = {};
  /// Time of the import that can withdraw this run, or zero. Set by the sensor service.
  WallTime imported_at = {};
  /// True if the run's track-out was undone. It is not packed: queries derive it from a VoidRun.
  bool is_void = false;
  bool operator==(const Run&) const = default;

  bool has_lot(const std::string& lot) const;
  /// Returns the lots' names, separated by spaces.
  std::string lot_names() const;
  /// Returns the lots' wafer lists, separated by spaces.
  std::string wafer_lists() const;
  /// Returns a text such as "k3x-17 at ETC1, recipe etch, lot A-001, step S3".
  std::string describe() const;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.name, x.station, x.recipe, x.label);
    io(x.from, x.to, x.route_step, x.measured_from, x.measured_to, x.imported_at);
    io.list(kMaxLotsPerRun, x.lots), io.list(kMaxRecipeSteps, x.recipe_steps);
  }
};

/// Checks the texts, times and limits of a run. Errors: kInvalidArgument.
Result<void> check_run(const Run& run);

/// A mark that a run's track-out was undone or corrected. Requires feature::kVoidRuns.
struct VoidRun {
  std::string name;
  std::string station;
  WallTime time;  ///< No earlier than the run's track-out.
  /// If set, a batch's run stays valid for its other lots. Requires feature::kLotRecords.
  std::string lot = {};
  bool operator==(const VoidRun&) const = default;

  static void fields(auto& io, auto& x) {
    io("run", x.name), io("station", x.station), io("time_ns", x.time),
        io.unless_default("lot", x.lot);
  }
};

/// A message with runs to store.
struct RunBatch {
  /// ABCAST from scheduling. Importers add these fields to a protocol::kImport message instead.
  static constexpr std::uint8_t kEntry = 211;
  static constexpr std::size_t kMaxSize = 32;  ///< Keeps the largest batch below 1 MiB.
  std::vector<Run> runs;
  std::int64_t import = 0;  ///< Number of the import, or zero.
  std::vector<VoidRun> void_runs = {};

  static void fields(auto& io, auto& x) {
    io.packed("runs", [&x](auto& row) { row.list(kMaxSize, x.runs), row(x.import); });
    io.unless_default("void_runs", x.void_runs);
  }
};

}  // namespace cohort::sensors

/// The commands with which people report their work at a tool (docs/rules/jobs.md). See
/// command.h for the conventions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/feature_table.h"
#include "services/catalog/text_list.h"
#include "stations/model/plant_time.h"

namespace cohort::services::dispatch {

/// A request to start one job for a lot or a batch. All of its lots are accepted, or none.
struct TrackIn {
  std::string lot;
  std::string station;
  /// The lots' next steps as the operator saw them, by label or by number. Each of these lists has
  /// one item per lot, or one for all lots. Exactly one of the two is required.
  catalog::TextList operations = {};
  catalog::TextList steps = {};
  catalog::TextList passes = {};     ///< Optional; values of Lot::pass, listed like `steps`.
  catalog::TextList more_lots = {};  ///< The other lots of the batch.
  /// Items such as "HPR504=B-1207". The name may be left out if the step has only one material.
  catalog::TextList materials = {};
  std::string mask = {};         ///< Optional; the mask in the tool, which must be the step's.
  catalog::TextList ports = {};  ///< The load port of each lot, at a connected tool.
  /// True if the operator has compared the lots' last steps with their travelers after a restart.
  bool is_traveler_checked = false;
  std::optional<stations::PlantTime> at_ms = std::nullopt;  ///< The real time of a late entry.
  std::string reason = {};                                  ///< Required for a late entry.

  static constexpr const char* kCommand = "track-in";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("station", x.station), io.unless_default("operations", x.operations);
    io.unless_default("steps", x.steps), io.unless_default("passes", x.passes);
    io.unless_default("more_lots", x.more_lots), io.unless_default("materials", x.materials);
    io.unless_default("mask", x.mask), io.unless_default("ports", x.ports);
    io.unless_default("traveler_checked", x.is_traveler_checked), io("at_ms", x.at_ms);
    io.unless_default("reason", x.reason);
  }
};

/// A report that a lot has completed its step. The other lots of its batch stay in the tool.
struct TrackOut {
  std::string lot;
  std::uint16_t step = 0;
  std::optional<std::uint16_t> pass = std::nullopt;
  /// Items of the form "NAME[@SLOT]=VALUE[,VALUE...]", with one value per site (typed_values.h).
  catalog::TextList values = {};
  std::string comment = {};
  std::optional<stations::PlantTime> at_ms = std::nullopt;  ///< The real time of a late entry.
  std::string reason = {};  ///< Required for a late entry, and to resolve an aborted step.
  /// True if the track-out resolves the step, and has a second person's approval where one is
  /// needed.
  bool resolves = false;
  std::string source =
      {};  ///< The file that the values were read from. Needs feature::kLotRecords.

  static constexpr const char* kCommand = "track-out";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.step), io("pass", x.pass), io.unless_default("values", x.values);
    io.unless_default("comment", x.comment), io("at_ms", x.at_ms);
    io.unless_default("reason", x.reason);
    if constexpr (!requires { io.kIsBinary; }) {
      io.unless_default("resolve", x.resolves), io.unless_default("source", x.source);
    }
  }
};

/// A report that a lot has left the tool without completing its step, or a request to abort the job
/// that a connected tool is running.
struct AbortStep {
  std::string lot;
  std::uint16_t step = 0;  ///< May be zero for a job at a connected tool.
  std::optional<std::uint16_t> pass = std::nullopt;
  bool is_not_started = false;  ///< True if the wafers are untouched. Otherwise the lot is held.
  std::string reason = {};

  static constexpr const char* kCommand = "abort";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.step), io("pass", x.pass);
    io.unless_default("not_started", x.is_not_started), io("reason", x.reason);
  }
};

/// A decision that a lot's last track-out was a mistake.
struct UndoTrackOut {
  std::string lot;
  std::uint16_t step = 0;  ///< The step that was tracked out.
  std::string reason;

  static constexpr const char* kCommand = "undo-track-out";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.step), io("reason", x.reason);
  }
};

/// A report that the oldest of ManualState::unsent_runs has been sent to the sensor history. It has
/// no effect if that run is another one.
struct ConfirmRun {
  std::uint64_t run = 0;
  bool is_void = false;

  static constexpr Feature kFeature = feature::kManualJobs;
  static void fields(auto& io, auto& x) { io.own(x.run, x.is_void); }
};

}  // namespace cohort::services::dispatch

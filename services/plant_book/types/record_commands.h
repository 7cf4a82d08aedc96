/// The commands that correct and complete a lot's record, and the state that they need
/// (docs/rules/lots.md). See command.h for the conventions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/feature_table.h"
#include "platform/base/result.h"
#include "services/catalog/text_list.h"
#include "services/plant_book/types/lot.h"

namespace cohort::services::dispatch {

/// An engineer's correction of a recorded step. Empty fields stay as they were recorded.
struct CorrectStep {
  std::string lot;
  /// The step as the history names it. The route may have changed since.
  std::string operation = {};
  std::uint16_t step = 0;
  std::optional<std::uint16_t> pass = std::nullopt;  ///< Unset for the step's last run.
  catalog::TextList values = {};                     ///< As in TrackOut.
  catalog::TextList materials = {};                  ///< As in TrackIn.
  std::string mask = {};
  std::string station = {};
  std::optional<PlantTime> started_ms = std::nullopt;
  std::optional<PlantTime> ended_ms = std::nullopt;
  std::string reason = {};
  std::string source = {};  ///< As in TrackOut.

  static constexpr const char* kCommand = "correct";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("op", x.operation), io("step", x.step), io("pass", x.pass);
    io("values", x.values), io("materials", x.materials), io("mask", x.mask);
    io("station", x.station), io("started_ms", x.started_ms), io("ended_ms", x.ended_ms);
    io("reason", x.reason), io("source", x.source);
  }
};

struct ShipLot {
  std::string lot;
  std::string recipient;
  std::string reference = {};
  std::optional<PlantTime> at_ms = std::nullopt;  ///< Unset for now.
  std::string correction = {};                    ///< The reason for replacing a recorded shipment.

  static constexpr const char* kCommand = "ship";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("recipient", x.recipient), io("reference", x.reference);
    io("at_ms", x.at_ms), io("correction", x.correction);
  }
};

struct SetAttributes {
  std::string lot;
  catalog::TextList attributes;  ///< Items of the form "KEY=VALUE". An empty value removes the key.

  static constexpr const char* kCommand = "set-attributes";
  static void fields(auto& io, auto& x) { io("lot", x.lot), io("attributes", x.attributes); }
};

struct BlockMaterial {
  std::string material;
  std::string reason;
  bool is_recall = false;  ///< True if a recall sends the command; see strict::kRecallBlocks.

  static constexpr const char* kCommand = "block-material";
  static void fields(auto& io, auto& x) {
    io("material", x.material), io("reason", x.reason), io.unless_default("recall", x.is_recall);
  }
};

struct UnblockMaterial {
  std::string material;
  std::string reason;

  static constexpr const char* kCommand = "unblock-material";
  static void fields(auto& io, auto& x) { io("material", x.material), io("reason", x.reason); }
};

struct SetMaterialExpiry {
  std::string material;
  std::optional<PlantTime> expires_ms = std::nullopt;
  bool clears = false;
  std::string reason = {};

  static constexpr const char* kCommand = "set-expiry";
  static void fields(auto& io, auto& x) {
    io("material", x.material), io("expires_ms", x.expires_ms);
    io.unless_default("clear", x.clears), io("reason", x.reason);
  }
};

/// The tool and times of one step that a lot has run.
struct StepTimes {
  std::uint32_t position = 0;  ///< In the lot's history.
  std::uint16_t step = 0;
  std::string operation;
  std::string station;
  PlantTime started_ms = 0;
  PlantTime completed_ms = 0;
  bool operator==(const StepTimes&) const = default;
};

/// The parts of the archive that one command needs, because the book cannot read the archive.
struct RecordBasis {
  /// A lot that a correction can affect.
  struct Relative {
    std::string lot;
    bool has_record = false;  ///< False if the lot has only received wafers by a merge.
    /// The lot's steps, if the correction changes a tool or a time.
    std::vector<StepTimes> steps = {};
    bool operator==(const Relative&) const = default;
  };
  std::uint64_t revision = 0;  ///< RecordState::revision at the time of reading.
  /// The closed lots that the command can change. Their steps and notes count as archived.
  std::vector<Lot> closed_lots = {};

  // The remaining fields are set only for CorrectStep.
  std::vector<Relative> relatives = {};  ///< The command's own lot is the first.
  std::uint32_t position = 0;            ///< Of the record, in each history that has it.
  StepRecord record = {};                ///< With all earlier corrections.
  std::string original_lot = {};         ///< The lot that ran the step.
  bool operator==(const RecordBasis&) const = default;
};

Bytes encode_basis(const RecordBasis& basis);
/// Errors: kMalformed.
Result<RecordBasis> decode_basis(ByteView bytes);

/// Supplies the basis of the next command.
struct LoadRecords {
  Bytes basis;

  static constexpr Feature kFeature = feature::kLotRecords;
  static void fields(auto& io, auto& x) { io("basis", x.basis); }
};

/// The restrictions on one batch or mask.
struct MaterialRule {
  std::string id;      ///< As it was first entered.
  std::string reason;  ///< Empty unless the material is blocked.
  bool is_recall = false;
  PlantTime blocked_ms = 0;
  std::optional<PlantTime> expires_ms = std::nullopt;
  bool operator==(const MaterialRule&) const = default;
};

/// The book's state for these commands. Empty without feature::kLotRecords.
struct RecordState {
  /// Counts the changes that outdate a RecordBasis: amendments, undos, splits and merges.
  std::uint64_t revision = 0;
  Bytes basis;  ///< Set only between LoadRecords and the next command.
  /// A copy of the holds of each finished lot that has any, so that no alarm needs the archive.
  std::map<std::string, std::vector<Hold>> finished_holds;
  std::map<std::string, MaterialRule> materials;  ///< Keyed by catalog::normalize_id().
  bool operator==(const RecordState&) const = default;
};

}  // namespace cohort::services::dispatch

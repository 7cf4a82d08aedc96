/// The commands that import existing WIP and set the fab's own IDs (docs/guide/travelers.md). See
/// command.h for the conventions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "services/catalog/text_list.h"
#include "services/plant_book/types/lot.h"

namespace cohort::services::dispatch {

/// A request to set or correct the IDs of an active lot's box and wafers.
struct LabelLot {
  std::string lot;
  std::string box = {};  ///< Empty to keep the current box.
  /// Items of the form "SLOT=ID". An empty ID removes the wafer's ID. Other wafers keep theirs.
  catalog::TextList wafer_ids = {};
  bool clears_box = false;  ///< True to free the box, so that the plant's carrier name applies.
  std::string reason = {};  ///< Optional.

  static constexpr const char* kCommand = "label";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io.unless_default("box", x.box), io.unless_default("wafer_ids", x.wafer_ids);
    io.unless_default("clear_box", x.clears_box), io.unless_default("reason", x.reason);
  }
};

/// A lot whose earlier steps were done before the plant knew it. Zero or empty means "not given".
struct ImportedLot {
  std::string lot;
  std::string product;
  /// The next step, by label or by number. Exactly one of the two is required. In a route
  /// without labels, `operation` may hold the number.
  std::string operation = {};
  std::uint16_t step = 0;
  std::vector<std::uint8_t> wafer_slots = {};  ///< Required. A wafer's number is its slot.
  catalog::TextList wafer_ids = {};  ///< One ID per slot, in the same order, or none at all.
  std::string box = {};
  /// The end of the previous step, as the time since then or as Unix time.
  PlantTime idle_ms = 0;
  std::int64_t last_step_utc_ms = 0;
  /// The start of the queue-time limits that began before the previous step, in the same two forms.
  /// A lot is held for each enforced limit that has expired, or whose start is not given.
  PlantTime in_zone_ms = 0;
  std::int64_t zone_start_utc_ms = 0;
  std::string hold = {};  ///< The reason of a hold.
  Priority priority = Priority::kNormal;
  std::int64_t due_utc_ms = 0;
  std::string comment = {};
  bool operator==(const ImportedLot&) const = default;

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("product", x.product), io("operation", x.operation), io("step", x.step);
    io("slots", x.wafer_slots), io("wafer_ids", x.wafer_ids), io("box", x.box);
    io("idle_ms", x.idle_ms), io("last_step_utc_ms", x.last_step_utc_ms);
    io("in_zone_ms", x.in_zone_ms), io("zone_start_utc_ms", x.zone_start_utc_ms);
    io("hold", x.hold), io.unless_default("priority", x.priority), io("due_utc_ms", x.due_utc_ms);
    io("comment", x.comment);
  }
};

/// A request to load existing WIP. All of its lots are accepted, or none. A row that equals one of
/// an earlier import is skipped, whatever has become of its lot.
struct ImportLots {
  static constexpr std::size_t kMaxLots = 500;  ///< Maximum per command.
  /// Maximum number of lots that a plant imports in its lifetime.
  static constexpr std::size_t kMaxLotsEver = 100'000;

  std::vector<ImportedLot> rows;
  /// Unix time of plant time zero. Required if a row has a Unix time.
  std::int64_t origin_utc_ms = 0;

  static constexpr const char* kCommand = "import";
  static void fields(auto& io, auto& x) {
    io("rows", x.rows), io("origin_utc_ms", x.origin_utc_ms);
  }
};

}  // namespace cohort::services::dispatch

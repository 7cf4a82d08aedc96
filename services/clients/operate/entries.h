/// What an operator enters for a track-in or track-out, and the commands that result.
#pragma once

#include "services/clients/operate/text.h"

namespace cohort::services::operate {

/// Lists a map of texts as a message field (platform/wire/message_fields.h).
template <typename Map>
void text_map_field(auto& io, std::string_view name, Map& map) {
  std::vector<std::string> flat;
  for (const auto& [key, text] : map) flat.push_back(key), flat.push_back(text);
  io.each(name, "text", flat);
  if constexpr (!std::is_const_v<Map>) {
    for (std::size_t i = 0; i + 1 < flat.size(); i += 2) map[flat[i]] = flat[i + 1];
  }
}

/// The catalog's names for the commands of the Operate screen.
namespace command {
inline constexpr std::string_view kTrackIn = "lots track-in";
inline constexpr std::string_view kTrackOut = "lots track-out";
inline constexpr std::string_view kAbort = "lots abort";
inline constexpr std::string_view kUndo = "lots undo-track-out";
inline constexpr std::string_view kResolve = "lots resolve";
inline constexpr std::string_view kHold = "lots hold";
inline constexpr std::string_view kScrap = "lots scrap";
inline constexpr std::string_view kLogDown = "stations log-down";
inline constexpr std::string_view kLogUp = "stations return";
}  // namespace command

struct Command {
  std::string name;  ///< The name in the catalog.
  catalog::Arguments arguments;
  std::int64_t request_id = 0;  ///< Makes the plant execute the command at most once.

  const catalog::Command& description() const;
  static void fields(auto& io, auto& x) {
    io("name", x.name), text_map_field(io, "arguments", x.arguments), io("id", x.request_id);
  }
};

/// Returns a command that the plant refuses unless the lot is still at this position.
Command command_at(std::string_view name, const std::string& lot, const StepPosition& position);

/// Returns the materials whose batch IDs a track-in of these lots must supply.
std::vector<std::string> materials_of(const SelectedLots& lots);
/// Returns the batch ID that was used last for a material of these lots, or an empty string.
std::string last_batch_of(const SelectedLots& lots, const std::string& material);

struct TrackInEntries {
  catalog::Arguments batches;  ///< Batch IDs, keyed by material.
  /// Texts in the batch fields that have not been checked yet, keyed by material.
  catalog::Arguments typed_batches;
  std::string last_material;  ///< The material whose batch was scanned last.
  catalog::Arguments ports;   ///< Load port numbers, keyed by lot.
  std::string mask;           ///< The mask that was scanned last, even if it is the wrong one.
  std::vector<std::string> checked_travelers;  ///< Lots whose travelers the operator has checked.

  bool has_wrong_mask(const LotStep& lot) const {
    return !mask.empty() && mask != lot.next_step.mask;
  }
  /// Returns the materials whose batch differs from the one that was used last.
  std::vector<std::string> materials_with_new_batch(const SelectedLots& lots) const;
  /// Says what the operator must enter next. Returns an empty string if nothing remains.
  std::string missing(const scheduling::StationQueue& station, const SelectedLots& lots) const;
  /// Requires: `lots` is not empty.
  Command to_command(const scheduling::StationQueue& station, const SelectedLots& lots) const;

  static void fields(auto& io, auto& x) {
    text_map_field(io, "batches", x.batches), text_map_field(io, "typed", x.typed_batches);
    io("last_material", x.last_material), text_map_field(io, "ports", x.ports), io("mask", x.mask);
    io.each("travelers", "lot", x.checked_travelers);
  }
};

/// The end of a step, as a track-out states it.
struct StepEnd {
  std::optional<std::int64_t> utc_ms = {};  ///< Unset unless the track-out is a late entry.
  std::string problem = {};                 ///< What the operator must do first, if anything.
};

struct TrackOutEntries {
  std::string lot;
  StepPosition position;  ///< The step for which the values were typed.
  ValueSheet values = {};
  std::string source = {};  ///< Name and checksum of the result file, until a value is edited.
  std::string comment = {};
  // At most one of these is set; neither until the operator has chosen an end time.
  std::optional<std::int64_t> minutes_ago = {};
  std::string typed_time = {};

  StepEnd end(const LotStep& step, const Clock& clock) const;
  Command to_command(const LotStep& step, const StepEnd& step_end) const;

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("position", x.position), io("values", x.values), io("source", x.source);
    io("comment", x.comment), io("minutes_ago", x.minutes_ago), io("typed_time", x.typed_time);
  }
};

}  // namespace cohort::services::operate

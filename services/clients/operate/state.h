/// The state of one Operate screen. It converts to a message, so that a browser can keep it between
/// requests. Only the Session changes it.
#pragma once

#include "services/clients/operate/entries.h"

namespace cohort::services::operate {

/// A form that takes the place of the lot. Unlike in a dialog, Enter never confirms it.
struct Panel {
  enum class Kind : std::uint8_t {
    kNone,
    kAbort,
    kUndo,
    kNotDone,
    kProblem,
    kHold,
    kBrokenWafer,
    kToolDown,
    kToolUp
  };
  static constexpr std::array<std::string_view, 9> kKindNames = {
      "none", "abort",        "undo",      "not-done", "problem",
      "hold", "broken-wafer", "tool-down", "tool-up"};

  Kind kind = Kind::kNone;
  std::string reason = {};
  std::vector<std::int64_t> broken_slots = {};

  static void fields(auto& io, auto& x) {
    io.word("kind", x.kind, kKindNames), io("reason", x.reason);
    io.each("slots", "slot", x.broken_slots);
  }
};

/// A command that awaits its reply.
struct PendingCommand {
  Command command;
  std::string confirmation;                      ///< The message to show if the command succeeds.
  std::vector<std::string> other_job_lots = {};  ///< The rest of the lot's batch at the time.
  bool is_sent = false;
  bool is_repeated = false;
  bool is_outcome_unknown = false;

  static void fields(auto& io, auto& x) {
    io("command", x.command), io("confirmation", x.confirmation);
    io.each("other_job_lots", "lot", x.other_job_lots), io("sent", x.is_sent);
    io("repeated", x.is_repeated), io("unknown", x.is_outcome_unknown);
  }
};

struct SessionState {
  std::string station_name;
  std::vector<std::string> lot_names;
  /// A lot that has just been selected. Its data decides whether it joins or replaces `lot_names`.
  std::string new_lot;
  std::int64_t selected_ms = 0;
  bool has_sent_command = false;  ///< True if a command for the selected lots has succeeded.
  /// The lots that were still in the tool when the selected lot left their batch.
  std::vector<std::string> remaining_batch_lots;

  scheduling::StationQueue station;  ///< Its name is empty until its data has arrived.
  SelectedLots lots;
  std::int64_t plant_ms = 0;  ///< Plant time of `station` and `lots`.
  bool is_data_current =
      true;  ///< False from a change of selection or a command to the next reply.
  std::int64_t external_changes = 0;  ///< Number of times that someone else changed a selected lot.

  TrackInEntries track_in;
  std::vector<TrackOutEntries> track_outs;  ///< One per lot; the latest one is last.
  Panel panel;
  std::optional<PendingCommand> pending;
  Message message;  ///< The result of the last scan or command, if there is one to show.
  std::int64_t message_ms = 0;
  std::string confirmed_command;  ///< Name of the command that `message` confirms, if any.

  static void fields(auto& io, auto& x) {
    io("station_name", x.station_name), io.each("lot_names", "lot", x.lot_names);
    io("new_lot", x.new_lot), io("selected_ms", x.selected_ms), io("sent", x.has_sent_command);
    io.each("remaining", "lot", x.remaining_batch_lots), io("station", x.station),
        io("lots", x.lots);
    io("plant_ms", x.plant_ms), io("current", x.is_data_current), io("changes", x.external_changes);
    io("track_in", x.track_in), io("track_outs", x.track_outs), io("panel", x.panel);
    io("pending", x.pending), io("message", x.message), io("message_ms", x.message_ms);
    io("confirmed", x.confirmed_command);
  }
};

}  // namespace cohort::services::operate

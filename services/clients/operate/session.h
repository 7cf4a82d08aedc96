/// The rules of the Operate screen (docs/guide/operate.md), for the console and the browser alike.
///
/// A session performs no I/O. Its terminal passes in the operator's input, then answers what the
/// session needs from the plant, and draws screen(). A scan only changes the selection or fills in
/// a field, so repeating it has no effect; only a tap on a button sends a command.
#pragma once

#include <deque>
#include <utility>

#include "services/clients/operate/state.h"

namespace cohort::services::operate {

/// What a session knows about its terminal. All functions must be set.
struct Environment {
  Clock clock = {};
  /// Returns the reason why the user cannot send a command at present, or an empty string.
  std::function<std::string(const catalog::Command&)> refusal = {};
  /// Returns a new, nonzero request ID.
  std::function<std::int64_t(const Command&)> request_id = {};
  /// A reason why the data may be out of date. It disables all commands and replaces the message.
  Message problem = {};
  bool is_connected = true;
  bool needs_login = false;
};

struct CommandReply {
  enum class Outcome : std::uint8_t { kDone, kRefused, kAwaitsApproval, kUnknown };
  Outcome outcome = Outcome::kDone;
  std::string text = {};  ///< The plant's notice, the reason for a refusal, or how to get approval.
  std::optional<std::int64_t> at_ms = {};  ///< Unix time of the reply, if it is not the present.
};

class Session {
 public:
  explicit Session(SessionState state = {});
  /// Must be called before any other function, and again whenever the environment changes.
  void update(Environment environment);
  const SessionState& state() const { return state_; }

  // ---- The operator's input. While a command is being sent, the selection cannot change.
  void scan(const std::string& text);
  /// Selects a tool, or none if the name is empty.
  void select_station(const std::string& name);
  /// Deselects the lot if it is part of a batch; otherwise works like scanning it.
  void tap_lot(const std::string& name);
  /// Presses the button with this Control::name. Does nothing if it is absent or disabled.
  void tap(const std::string& name);
  /// Sets the texts of fields, by Control::name. Ignores unknown names and unchanged texts.
  void edit(const std::map<std::string, std::string>& texts);
  /// Handles Enter in a field. `keys` are the last keys that arrived without a pause. If they are a
  /// known ID, they count as a scan, and a value cell or the comment gets `text_before` back.
  void enter(const std::string& name, const std::string& keys, const std::string& text_before);
  /// Enters the values of a result file, or shows why they cannot be used.
  void load_results(const Result<std::vector<WaferValues>>& results, const std::string& source);
  /// Closes the panel, or else deselects the lots. Returns false if there was neither.
  bool go_back();

  // ---- What the session needs from the plant.
  /// Returns the query for the selection, or no value if nothing is selected. The terminal polls
  /// it.
  std::optional<scheduling::OperateView::Question> view_query() const;
  /// Returns true, once, if the query must be sent now. Replies to earlier ones must be discarded.
  bool take_view_request() { return std::exchange(needs_view_, false); }
  void take_view(Result<scheduling::OperateView> view);
  /// Returns, once, a text to look up. The next one follows after take_scan().
  std::optional<std::string> take_scan_request();
  void take_scan(const Result<scheduling::ScanMatch>& match);
  /// Returns, once, a command to send. After Send again, returns it again with the same request ID.
  std::optional<Command> take_command_request();
  void take_reply(const CommandReply& reply);

  // ---- What the terminal shows.
  /// `focused` is the name of the field that has the cursor, if any.
  Screen screen(const std::string& focused = {});
  /// Returns, once, the name of the field that should get the cursor; empty for the scan field.
  std::optional<std::string> take_focus_request() { return std::exchange(focus_, std::nullopt); }
  /// Returns true if the data may be out of date.
  bool is_outdated() const { return !environment_.problem.text.empty() || !fault_.empty(); }

 private:
  friend class Form;

  /// A text that was scanned or typed, and ended with Enter.
  struct ScanInput {
    enum class Field : std::uint8_t { kScan, kBatch, kValue, kComment };
    std::string text;
    Field field = Field::kScan;
    std::string material = {};  ///< Set for kBatch.
    // The remaining fields serve to take a barcode out of a value cell or the comment again.
    ValueCell cell = {};
    std::string text_before = {};
    std::string text_after = {};
  };

  // Defined in session.cpp:
  bool begin_selection();
  void select_lot(const std::string& name);
  void clear_lots();
  void request_view();
  void place_new_lot(SelectedLots& lots);
  void note_external_changes(const SelectedLots& lots);
  void update_track_out_entries();
  bool is_selection_stale() const;
  /// Returns true if the selected lots wait for a track-in, even if it would be refused at present.
  bool is_ready_for_track_in() const;
  const LotStep* single_lot() const;
  /// Returns the entries for a track-out of the selected lot, or null if none is possible.
  TrackOutEntries* track_out_entries();
  const TrackOutEntries* track_out_entries() const;
  void set_message(Tone tone, std::string text);
  void dismiss_message() { set_message(Tone::kPrompt, {}); }

  // Defined in scans.cpp:
  void queue_scan(ScanInput input);
  void enter_batch(const std::string& material);
  void enter_value(const ValueCell& cell, const std::string& keys, const std::string& text_before);
  void take_plain_scan(const std::string& text, const scheduling::ScanMatch& match);
  void take_misplaced_scan(const ScanInput& input, const scheduling::ScanMatch& match);
  void take_selection_scan(const std::string& text, const scheduling::ScanMatch& match);
  void take_supply_scan(const std::string& text, const scheduling::ScanMatch& match);
  void take_mask_scan(const std::string& text);
  void take_batch_field(const ScanInput& input, const scheduling::ScanMatch& match);
  void set_batch(const std::string& material, const std::string& batch);

  // Defined in commands.cpp:
  std::string refusal_of(std::string_view name) const;
  /// Returns true if the command applies to the selection and its required fields are filled in.
  bool can_send(std::string_view name) const;
  void track_in();
  void track_out();
  void send(Command request, std::string confirmation);
  void discard_scans();
  void confirm(const PendingCommand& pending, const CommandReply& reply);

  // Defined in guidance.cpp:
  Message message(const std::optional<ValueCell>& cursor) const;
  Message pending_message(const PendingCommand& pending) const;
  Message confirmation() const;
  Message guidance(const std::optional<ValueCell>& cursor) const;
  Message track_in_guidance() const;
  Message track_out_guidance(const TrackOutEntries& entries,
                             const std::optional<ValueCell>& cursor) const;

  SessionState state_;
  Environment environment_;
  std::deque<ScanInput> scans_;     ///< Scans that have not been processed yet, oldest first.
  bool is_scan_requested_ = false;  ///< True while the first of `scans_` is being looked up.
  bool needs_view_ = false;
  std::string fault_;  ///< Reason why the last query for the selection failed.
  std::optional<std::string> focus_;
};

}  // namespace cohort::services::operate

/// What the Operate screen shows, as plain data that each terminal draws with its own widgets.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::services::operate {

enum class Tone : std::uint8_t { kPrompt, kDone, kWarning, kError };
inline constexpr std::array<std::string_view, 4> kToneNames = {"prompt", "done", "warning",
                                                               "error"};

/// The message at the top of the screen.
struct Message {
  Tone tone = Tone::kPrompt;
  std::string text = {};
  bool operator==(const Message&) const = default;
  static void fields(auto& io, auto& x) { io.word("tone", x.tone, kToneNames), io("text", x.text); }
};

enum class ValueStatus : std::uint8_t {
  kEmpty,
  kInvalid,
  kWithinLimits,
  kTooLow,
  kTooHigh,
  kFailed
};

/// A label, a button or a text field.
struct Control {
  enum class Kind : std::uint8_t {
    kHeading,
    kLabel,
    kButton,
    kPrimaryButton,
    kFailureButton,  ///< A choice that records a failure.
    kTextField,
    kIdField,  ///< A field whose text is replaced instead of edited.
    kNumberField,
  };

  Kind kind = Kind::kLabel;
  /// The accessible name, which also identifies a button or a field in calls to the Session.
  std::string name = {};
  std::string text = {};  ///< The caption, or the content of a field.
  int span = 1;           ///< Width in columns.
  bool starts_line = false;
  std::string hint = {};  ///< A field's placeholder, or the reason why a button is disabled.
  bool is_enabled = true;
  std::optional<bool> is_chosen = {};  ///< Set for a button that toggles.
  bool sends_command = false;
  std::string key = {};  ///< The function key that presses the button, such as "F7".
  ValueStatus status = ValueStatus::kEmpty;

  bool is_field() const { return kind >= Kind::kTextField; }
  bool is_button() const { return kind >= Kind::kButton && !is_field(); }
};

/// Controls that flow from left to right, and wrap when a line's columns are full.
struct Grid {
  int columns = 1;
  std::vector<Control> controls = {};
};

/// A row of the list beside the lot: a tool, a running lot or a queued lot.
struct Row {
  std::string name = {};
  bool is_station = false;
  std::string status = {};  ///< Short text beside the name.
  std::string detail = {};
  std::string note = {};  ///< A third line; usually empty.
  bool is_urgent = false;
  bool is_blocked = false;  ///< True if the lot could not be tracked in even if the tool were free.
  bool is_selected = false;
  bool operator==(const Row&) const = default;
};

struct Screen {
  Message message;
  std::string title;
  std::string facts;
  std::string instructions;
  /// Identifies what `form` is for. If it changes, no field may keep its text or the focus.
  std::string subject;
  std::vector<Grid> form;
  Grid actions;  ///< The row of buttons that is always visible.
  /// The selected tool's jobs and dispatch list. Without a tool, the terminal lists the tools.
  std::vector<Row> rows;
  std::string list_note;
  bool accepts_result_file = false;
};

}  // namespace cohort::services::operate

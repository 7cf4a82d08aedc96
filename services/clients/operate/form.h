/// Lays out a session's controls, and knows what each of them does. Private to this folder.
#pragma once

#include "services/clients/operate/session.h"

namespace cohort::services::operate {

/// A snapshot of the controls. After a button has been pressed, the form is out of date.
class Form {
 public:
  using Kind = Control::Kind;
  using Edit = std::function<void(const std::string& text)>;
  using Enter = std::function<void(const std::string& keys, const std::string& text_before)>;

  struct Field {
    std::string text;
    Edit edit;
    Enter enter = {};                    ///< May be empty.
    std::optional<ValueCell> cell = {};  ///< Set for a value cell.
  };

  /// Requires: the session outlives the form.
  explicit Form(Session& session);
  Form(const Form&) = delete;
  Form& operator=(const Form&) = delete;

  std::vector<Grid> grids;
  Grid actions;
  std::map<std::string, std::function<void()>> enabled_buttons;  ///< Keyed by Control::name.
  std::map<std::string, Field> fields;                           ///< Keyed by Control::name.

 private:
  static constexpr int kColumns = 6;

  // Defined in form.cpp. These functions add to the last grid, and return the new control.
  Control& add(Control control);
  Control& add_button(Control control, std::function<void()> press);
  Control& add_choice(const std::string& name, const std::string& text, bool is_chosen,
                      std::function<void()> choose);
  Control& add_field(Control control, Edit edit, Enter enter = {});
  void add_grid(int columns) { grids.push_back({columns}); }
  void add_heading(const std::string& text);

  void add_remaining_lots();
  void add_track_in_fields();
  void add_material_field(const std::string& material);
  void add_port_and_traveler_buttons(const LotStep& lot);
  void add_track_out_fields(TrackOutEntries& entries);
  void add_slot_buttons(ValueSheet& sheet, const PlannedValueRow& planned);
  void add_number_cells(ValueSheet& sheet, const PlannedValueRow& planned);
  void add_verdict_buttons(ValueSheet& sheet, const PlannedValueRow& planned);
  void add_end_time(TrackOutEntries& entries);
  void focus_after(const ValueCell& cell);
  /// Moves the cursor to the first incomplete cell, of `quantity` unless that is empty.
  void focus_incomplete_cell(const std::string& quantity);

  // Defined in panels.cpp:
  void add_actions();
  Control& add_panel_button(const std::string& text, Panel::Kind kind, std::string_view name);
  void add_panel();
  void add_problem_choices();
  void add_reason(const std::string& heading, const std::string& effect,
                  const std::vector<std::string>& suggestions);
  void add_confirm_button(const std::string& text, Command request, std::string confirmation);
  void add_correction_panel(const LotStep& lot);
  void add_broken_wafer_panel(const LotStep& lot);
  void add_tool_panel();

  Session& session_;
  SessionState& state_;
};

}  // namespace cohort::services::operate

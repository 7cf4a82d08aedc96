/// The texts and list rows of the Operate screen.
#pragma once

#include <functional>

#include "services/catalog/arguments.h"
#include "services/clients/operate/value_sheet.h"

namespace cohort::services::operate {

using SelectedLots = std::vector<LotStep>;

inline constexpr std::int64_t kMsPerMinute = 60'000;

/// A terminal's clock and its way of writing times.
struct Clock {
  std::int64_t now_ms = 0;  ///< Unix time.
  /// Unix time of plant time zero. Unset unless the plant runs in real time.
  std::optional<std::int64_t> origin_ms = {};
  std::function<std::string(std::int64_t plant_ms)> format = {};
  /// Returns the Unix time of a text such as "14:30", or no value if the text is malformed.
  std::function<std::optional<std::int64_t>(const std::string& text)> parse = {};

  /// Applies `format` to the plant times in a service's text.
  std::string with_times(std::string_view text) const;
};

/// A lot's position in its route.
struct StepPosition {
  std::int64_t step = 0;
  std::int64_t pass = 0;
  std::string operation = {};  ///< Empty if the step has no label.
  std::string recipe = {};     ///< Empty if the lot has no step left.
  bool operator==(const StepPosition&) const = default;
  static void fields(auto& io, auto& x) {
    io("step", x.step), io("pass", x.pass), io("operation", x.operation), io("recipe", x.recipe);
  }
};

/// Returns the position of a queued or running lot.
StepPosition position_of(const auto& lot) {
  return {lot.step, lot.pass, lot.operation, lot.recipe};
}
/// Returns the step whose track-out can be undone.
inline StepPosition undoable_step(const LotStep& lot) {
  return {lot.undoable_step, 0, lot.undoable_operation};
}

std::string trimmed(std::string_view text);
std::string joined(const std::vector<std::string>& items, std::string_view separator = ", ");
std::string join_sentences(const std::string& first, const std::string& second);
/// Capitalizes a service's text, and ends it with a period.
std::string as_sentence(std::string text);
/// Formats a duration as "45 min", "1.5 h" or "3 d".
std::string duration_text(std::int64_t ms);
std::string queue_time_text(std::int64_t left_ms);

/// Names a step: "op 1090", or "step 5" if it has no label.
std::string step_name(const StepPosition& position);
/// Names a step with its recipe, such as "op 1090, GATE-OX". The pass is left out, because it stays
/// raised for all steps after an undo or rework.
std::string position_text(const StepPosition& position);
/// Lists the tools that may run the lot's step, such as "WET-1 or WET-2".
std::string allowed_tools_text(const LotStep& lot);
/// Describes the lot's situation, without advice for the command line.
std::string lot_status_text(const LotStep& lot);
/// Names the selected lots and their step, such as "2649-01 · op 1090, GATE-OX".
std::string lots_title(const SelectedLots& lots);
/// Describes each lot's product, box, slots and times, and where it is being processed or must go.
std::string facts_text(const SelectedLots& lots, std::int64_t plant_ms, const Clock& clock);
/// Returns the instructions for a batch. If they differ, each is preceded by its lot's name.
std::string instructions_text(const SelectedLots& lots);
/// Formats a heading such as "thickness: 9 to 11 nm, target 10".
std::string planned_value_text(const PlannedValueRow& planned);

/// Lists the running lots, then the dispatch list.
std::vector<Row> queue_rows(const scheduling::StationQueue& station, const Clock& clock);
/// Returns the text below these rows, which says why the list is empty or incomplete.
std::string queue_note(const scheduling::StationQueue& station);

}  // namespace cohort::services::operate

/// The measurements that an operator types for a track-out.
#pragma once

#include <map>
#include <type_traits>

#include "platform/base/result.h"
#include "services/clients/operate/screen.h"
#include "services/clients/scheduling/replies/api.h"

namespace cohort::services::operate {

using scheduling::LotStep;
using scheduling::PlannedValueRow;

/// Wafer IDs with their slots, sorted by slot.
using WaferSlots = std::vector<LotStep::Wafer>;

/// Returns true if the quantity is a verdict instead of a number.
bool is_pass_fail(const PlannedValueRow& planned);
/// Parses a number with a decimal point or a decimal comma, and without digit grouping.
std::optional<double> parse_typed_number(std::string_view text);

/// The position of one value.
struct ValueCell {
  std::string quantity;
  std::int64_t slot = 0;
  std::int64_t site = 1;
  auto operator<=>(const ValueCell&) const = default;
  static void fields(auto& io, auto& x) {
    io("quantity", x.quantity), io("slot", x.slot), io("site", x.site);
  }
};

/// One wafer's values of one quantity, from a result file.
struct WaferValues {
  std::string quantity;
  std::int64_t slot = 0;            ///< Zero if the file does not name its wafers.
  std::vector<std::string> values;  ///< One per site.
};

class ValueSheet {
 public:
  static constexpr std::int64_t kSitesPerLine = 5;

  /// Sets what is to be measured. The values that have been typed remain.
  void set_plan(const std::vector<PlannedValueRow>& plan, const WaferSlots& wafers);
  const std::vector<PlannedValueRow>& plan() const { return plan_; }
  const WaferSlots& wafers() const { return wafers_; }
  bool is_empty() const { return texts_.empty() && chosen_.empty(); }

  /// Returns true if only some wafers need values, so that the operator must choose them.
  bool is_sampled(const PlannedValueRow& planned) const {
    return planned.wafers < std::ssize(wafers_);
  }
  /// Returns the wafers that need values: all of them, or the chosen ones.
  WaferSlots measured_wafers(const PlannedValueRow& planned) const;
  void toggle_wafer(const std::string& quantity, std::int64_t slot);
  /// Returns the number of cells to offer. If any number of sites is allowed, the count grows by a
  /// line as the cells fill up.
  std::int64_t site_count(const PlannedValueRow& planned, std::int64_t slot) const;

  /// Returns a value as it was typed, or "pass" or "fail".
  std::string text(const ValueCell& cell) const;
  void set_text(const ValueCell& cell, const std::string& text);
  void set_verdict(const ValueCell& cell, bool passes) { set_text(cell, passes ? "pass" : "fail"); }
  /// Sets the verdicts that are still empty to "pass".
  void pass_remaining(const std::string& quantity);

  /// Enters the values of a track-out that was undone, and chooses their wafers.
  void restore(const std::vector<LotStep::Value>& values);
  /// Replaces the values of the quantities in a result file.
  /// Errors: kInvalidArgument if any value has no cell; the sheet is then unchanged.
  Result<void> load(const std::vector<WaferValues>& results);

  ValueStatus status(const ValueCell& cell) const;
  /// Returns the number of values that are outside their limits or have failed.
  int count_violations() const;
  /// Returns the required cells that are empty or invalid, in the order of the screen.
  std::vector<ValueCell> incomplete_cells() const;
  /// Says what the operator must enter or correct next. Returns an empty string if nothing remains.
  /// If the cursor is in a cell, the text names that cell, because typed values go there.
  std::string missing(const std::optional<ValueCell>& cursor = std::nullopt) const;
  /// Returns the items of the track-out's `values`. Requires: missing() is empty.
  std::vector<std::string> items() const;

  /// Stores the entries, but not the plan.
  template <typename Self>
  static void fields(auto& io, Self& x) {
    std::vector<ValueCell> cells;
    std::vector<std::string> texts;
    for (const auto& [cell, text] : x.texts_) cells.push_back(cell), texts.push_back(text);
    io("cells", cells), io.each("texts", "text", texts), io("chosen", x.chosen_);
    if constexpr (!std::is_const_v<Self>) {
      for (std::size_t i = 0; i < cells.size() && i < texts.size(); ++i)
        x.texts_[cells[i]] = texts[i];
    }
  }

 private:
  /// Returns null if the plan has no such quantity.
  const PlannedValueRow* find_planned(const std::string& quantity) const;
  /// Returns the cells of a wafer that must have a value.
  std::vector<ValueCell> required_cells(const PlannedValueRow& planned, std::int64_t slot) const;
  std::vector<ValueCell> required_cells() const;
  Result<void> load_wafer(const WaferValues& wafer, const ValueSheet& before);
  void choose_wafer(const std::string& quantity, std::int64_t slot);
  std::string place_text(const ValueCell& cell) const;
  std::int64_t last_filled_site(const std::string& quantity, std::int64_t slot) const;

  std::vector<PlannedValueRow> plan_;
  WaferSlots wafers_;
  std::vector<ValueCell> chosen_;  ///< The first cell of each wafer that is in a sample.
  std::map<ValueCell, std::string> texts_;
};

}  // namespace cohort::services::operate

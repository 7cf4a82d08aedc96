/// The measurements that an operator types for a track-out.
#pragma once

#include <QMap>
#include <tuple>

#include "console/models/history/operate_queries.h"

namespace cohort::console {

/// Wafer IDs with their slots, sorted by slot.
using WaferSlots = std::vector<scheduling::LotStep::Wafer>;

/// Returns true if the quantity is a verdict instead of a number.
bool isPassFail(const scheduling::PlannedValueRow& planned);
/// Parses a number with a decimal point or a decimal comma, and without digit grouping.
std::optional<double> parseTypedNumber(const QString& text);

/// The position of one value.
struct ValueCell {
  QString quantity;
  int slot = 0;
  int site = 1;
  bool operator==(const ValueCell&) const = default;
  bool operator<(const ValueCell& other) const {
    return std::tie(quantity, slot, site) < std::tie(other.quantity, other.slot, other.site);
  }
};

enum class ValueStatus { kEmpty, kInvalid, kWithinLimits, kTooLow, kTooHigh, kFailed };

class ValueSheet {
 public:
  static constexpr int kSitesPerLine = 5;

  /// Sets what is to be measured. The values that have been typed remain.
  void setPlan(const std::vector<scheduling::PlannedValueRow>& plan, const WaferSlots& wafers);
  const std::vector<scheduling::PlannedValueRow>& plan() const { return plan_; }
  const WaferSlots& wafers() const { return wafers_; }

  /// Returns true if only some wafers need values, so that the operator must choose them.
  bool isSampled(const scheduling::PlannedValueRow& planned) const {
    return planned.wafers < std::ssize(wafers_);
  }
  /// Returns the wafers that need values: all of them, or the chosen ones.
  WaferSlots measuredWafers(const scheduling::PlannedValueRow& planned) const;
  void toggleWafer(const QString& quantity, int slot);
  /// Returns the number of cells to offer. If any number of sites is allowed, the count grows by a
  /// line as the cells fill up.
  int siteCount(const scheduling::PlannedValueRow& planned, int slot) const;

  /// Returns a value as it was typed, or "pass" or "fail".
  QString text(const ValueCell& cell) const { return texts_.value(cell); }
  void setText(const ValueCell& cell, const QString& text) { texts_[cell] = text; }
  void setVerdict(const ValueCell& cell, bool passes);
  /// Sets the verdicts that are still empty to "pass".
  void passRemaining(const QString& quantity);

  /// Enters the values of a track-out that was undone, and chooses their wafers.
  void restore(const std::vector<scheduling::LotStep::Value>& values);

  ValueStatus status(const ValueCell& cell) const;
  /// Returns the number of values that are outside their limits or have failed.
  int countViolations() const;
  /// Returns the required cells that are empty or invalid, in the order of the screen.
  QList<ValueCell> incompleteCells() const;
  /// Says what the operator must enter or correct next. Returns an empty string if nothing remains.
  /// If the cursor is in a cell, the text names that cell, because typed values go there.
  QString missing(const std::optional<ValueCell>& cursor = std::nullopt) const;
  /// Returns the items of the track-out's `values`. Requires: missing() is empty.
  QStringList items() const;

 private:
  /// Returns null if the plan has no such quantity.
  const scheduling::PlannedValueRow* findPlanned(const QString& quantity) const;
  /// Returns the cells of a wafer that must have a value.
  QList<ValueCell> requiredCells(const scheduling::PlannedValueRow& planned, int slot) const;
  QString placeText(const ValueCell& cell) const;
  int lastFilledSite(const QString& quantity, int slot) const;

  std::vector<scheduling::PlannedValueRow> plan_;
  WaferSlots wafers_;
  QMap<QString, QList<int>> chosenSlots_;  ///< Keyed by quantity.
  QMap<ValueCell, QString> texts_;
};

}  // namespace cohort::console

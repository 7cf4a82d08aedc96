/// A carrier's slots with their wafer IDs. A click picks a wafer, and a Shift-click picks a range.
#pragma once

#include <QWidget>

#include "console/models/state/lot_details.h"

class QToolButton;

namespace cohort::console {

class SlotMap : public QWidget {
  Q_OBJECT

 public:
  static constexpr int kSlotCount = 25;

  explicit SlotMap(QWidget* parent = nullptr);

  /// Sets the wafer ID of each occupied slot. A slot whose wafer changes is no longer picked. If
  /// the list is empty, the wafers are unknown and any slot can be picked.
  void setWafers(const std::vector<LotDetails::Slot>& wafers,
                 const std::vector<LotDetails::Scrap>& scraps = {});

  /// Hides the rows after the last occupied slot, or after `waferCount` if the wafers are unknown.
  void hideEmptyRows(int waferCount);
  /// Returns the picked slots in ascending order.
  QList<int> pickedSlots() const;
  QStringList pickedWafers() const;
  void setPickedSlots(const QList<int>& slotNumbers);

 signals:
  /// Emitted when the user has changed the picked slots.
  void picked();

 private:
  void pickRange(int slot);

  QList<QToolButton*> buttons_;
  std::vector<LotDetails::Slot> wafers_;
  std::vector<LotDetails::Scrap> scraps_;
  int lastClickedSlot_ = 0;
};

}  // namespace cohort::console

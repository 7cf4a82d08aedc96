#include "console/pages/common/slot_map.h"

#include <QGridLayout>
#include <QGuiApplication>
#include <QPainter>
#include <QToolButton>
#include <algorithm>

#include "console/pages/common/label.h"
#include "console/pages/common/lot_label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kSlotMapColumns = 5;

/// Shows the slot number and the wafer ID.
class SlotButton : public QToolButton {
 public:
  SlotButton(int slot, QWidget* parent) : QToolButton(parent) {
    setText(QString::number(slot));
    setAccessibleName(SlotMap::tr("Slot %1").arg(slot));
    setCheckable(true);
    setFocusPolicy(Qt::NoFocus);  // The commands' forms take slot numbers from the keyboard.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setFixedHeight(kRowHeight);
  }

  const QString& wafer() const { return wafer_; }
  void setWafer(const QString& wafer, bool isScrapped) {
    wafer_ = wafer;
    isScrapped_ = isScrapped;
    update();
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    const Theme& colours = theme();
    if (isEnabled()) painter.fillRect(rect(), isChecked() ? colours.text : colours.surface);
    painter.setPen(QPen(colours.border, 1, isEnabled() ? Qt::SolidLine : Qt::DotLine));
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
    painter.setPen(isChecked() ? colours.surface : isEnabled() ? colours.text : colours.muted);
    QRect area = rect().adjusted(3, 0, -3, 0);
    painter.setFont(isEnabled() ? strongFont() : textFont());
    painter.drawText(area, Qt::AlignLeft | Qt::AlignVCenter, text());
    area.setLeft(area.left() + QFontMetrics(strongFont()).horizontalAdvance(QStringLiteral("00")) +
                 4);
    QFont idFont = textFont();
    idFont.setStrikeOut(isScrapped_);
    painter.setFont(idFont);
    painter.drawText(area, Qt::AlignLeft | Qt::AlignVCenter,
                     fitLotLabel(wafer_, painter.fontMetrics(), area.width()));
  }

 private:
  QString wafer_;
  bool isScrapped_ = false;
};

}  // namespace

SlotMap::SlotMap(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Slot map"));
  auto* const grid = new QGridLayout(this);
  grid->setContentsMargins(0, 0, 0, 0);
  grid->setSpacing(3);
  for (int slot = 1; slot <= kSlotCount; ++slot) {
    auto* const button = new SlotButton(slot, this);
    grid->addWidget(button, (slot - 1) / kSlotMapColumns, (slot - 1) % kSlotMapColumns);
    connect(button, &QToolButton::clicked, this, [this, slot] {
      if (QGuiApplication::keyboardModifiers().testFlag(Qt::ShiftModifier)) pickRange(slot);
      lastClickedSlot_ = slot;
      emit picked();
    });
    buttons_.append(button);
  }
}

void SlotMap::pickRange(int slot) {
  if (lastClickedSlot_ == 0) return;
  for (int each = std::min(slot, lastClickedSlot_); each <= std::max(slot, lastClickedSlot_);
       ++each) {
    buttons_.at(each - 1)->setChecked(buttons_.at(each - 1)->isEnabled());
  }
}

void SlotMap::setWafers(const std::vector<LotDetails::Slot>& wafers,
                        const std::vector<LotDetails::Scrap>& scraps) {
  if (wafers == wafers_ && scraps == scraps_) return;
  wafers_ = wafers;
  scraps_ = scraps;
  lastClickedSlot_ = 0;
  for (int slot = 1; slot <= kSlotCount; ++slot) {
    auto* const button = static_cast<SlotButton*>(buttons_.at(slot - 1));
    const auto wafer = std::ranges::find(wafers, slot, &LotDetails::Slot::slot);
    const auto scrap = std::ranges::find(scraps, slot, &LotDetails::Scrap::slot);
    const bool isOccupied = wafer != wafers.end();
    const bool isScrapped = !isOccupied && scrap != scraps.end();
    const QString id = toQString(isOccupied   ? wafer->wafer
                                 : isScrapped ? scrap->wafer
                                              : std::string());
    if (!isOccupied || id != button->wafer()) button->setChecked(false);
    button->setWafer(id, isScrapped);
    button->setEnabled(isOccupied || (wafers.empty() && scraps.empty()));
    const QString tip = isScrapped ? tr("%1, scrapped: %2").arg(id, toQString(scrap->reason)) : id;
    setTip(button, tip);
    button->setAccessibleDescription(tip);
  }
}

void SlotMap::hideEmptyRows(int waferCount) {
  qint64 last = waferCount;
  for (const LotDetails::Slot& wafer : wafers_) last = std::max<qint64>(last, wafer.slot);
  for (const LotDetails::Scrap& scrap : scraps_) last = std::max<qint64>(last, scrap.slot);
  for (int index = 0; index < kSlotCount; ++index) {
    buttons_.at(index)->setHidden(index / kSlotMapColumns > (last - 1) / kSlotMapColumns);
  }
}

QList<int> SlotMap::pickedSlots() const {
  QList<int> numbers;
  for (int slot = 1; slot <= kSlotCount; ++slot) {
    if (buttons_.at(slot - 1)->isChecked()) numbers += slot;
  }
  return numbers;
}

QStringList SlotMap::pickedWafers() const {
  QStringList ids;
  for (const QToolButton* const button : buttons_) {
    if (button->isChecked()) ids += static_cast<const SlotButton*>(button)->wafer();
  }
  return ids;
}

void SlotMap::setPickedSlots(const QList<int>& slotNumbers) {
  for (int slot = 1; slot <= kSlotCount; ++slot) {
    buttons_.at(slot - 1)->setChecked(slotNumbers.contains(slot));
  }
}

}  // namespace cohort::console

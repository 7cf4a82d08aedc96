#include "console/pages/commands/action_dialog.h"

#include <QKeyEvent>
#include <QLayout>
#include <QPushButton>
#include <QScreen>
#include <algorithm>

namespace cohort::console {

void ActionDialog::fieldsDone() {
  if (confirmButton_ != nullptr && confirmButton_->isEnabled())
    confirmButton_->setFocus(Qt::TabFocusReason);
}

void ActionDialog::focusFirstField() {
  if (!fields_.isEmpty()) fields_.first()->setFocus(Qt::TabFocusReason);
}

void ActionDialog::fitText() {
  // Disable automatic resizing, which would extend the dialog downwards.
  layout()->setSizeConstraint(QLayout::SetNoConstraint);
  layout()->activate();
  const int wide = std::max(width(), layout()->totalMinimumSize().width());
  // Allow for rounding when Qt distributes the height among multi-line labels.
  constexpr int kRounded = 4;
  const int needed = layout()->hasHeightForWidth() ? layout()->totalHeightForWidth(wide)
                                                   : layout()->totalSizeHint().height();
  const int high = needed + kRounded;
  if (!isVisible()) return resize(wide, high);
  if (wide <= width() && high <= height()) return;
  QRect place = geometry();
  place.setWidth(wide);
  place.setTop(place.bottom() + 1 - std::max(high, height()));
  const int ceiling = screen()->availableGeometry().top();
  if (place.top() < ceiling) place.moveTop(ceiling);
  setGeometry(place);
}

void ActionDialog::keyPressEvent(QKeyEvent* event) {
  if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) {
    QDialog::keyPressEvent(event);
    return;
  }
  if (auto* button = qobject_cast<QPushButton*>(focusWidget())) return button->click();
  const qsizetype at = fields_.indexOf(focusWidget());
  qsizetype next = at + 1;
  while (next < fields_.size() && skipsField(fields_.at(next))) ++next;
  if (at < 0 || next == fields_.size()) return fieldsDone();
  fields_.at(next)->setFocus(Qt::TabFocusReason);
}

}  // namespace cohort::console

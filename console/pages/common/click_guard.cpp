#include "console/pages/common/click_guard.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDynamicPropertyChangeEvent>
#include <QKeyEvent>

#include "console/pages/common/label.h"

namespace cohort::console {

namespace {

constexpr const char* kTarget = "target";
constexpr const char* kChangedMs = "targetChangedMs";

bool presses(const QEvent& event) {
  if (event.type() != QEvent::KeyPress && event.type() != QEvent::KeyRelease) return true;
  const int key = static_cast<const QKeyEvent&>(event).key();
  return key == Qt::Key_Space || key == Qt::Key_Select || key == Qt::Key_Return ||
         key == Qt::Key_Enter;
}

}  // namespace

void setTarget(QAbstractButton* button, const QString& target) {
  button->setProperty(kTarget, target);
}

QString targetOf(const QObject& button) {
  return button.property(kTarget).toString();
}

bool isSettled(const QObject& button, qint64 nowMs) {
  const QVariant changed = button.property(kChangedMs);
  return !changed.isValid() || nowMs - changed.toLongLong() >= ClickGuard::kSettleMs;
}

ClickGuard::ClickGuard(Clock clock, QWidget* window)
    : QObject(window), clock_(std::move(clock)), window_(window) {
  qApp->installEventFilter(this);
}

bool ClickGuard::guards(const QObject* button) const {
  while (button != nullptr && button != window_) button = button->parent();
  return button != nullptr;
}

bool ClickGuard::refusesPress(QAbstractButton& button) {
  pressed_ = targetOf(button);
  if (isSettled(button, clock_())) return false;
  showTip(button.mapToGlobal(QPoint(0, button.height())),
          tr("This item has just changed. Check it and try again."), &button);
  return true;
}

bool ClickGuard::refusesRelease(QAbstractButton& button) const {
  if (!button.isDown() || targetOf(button) == pressed_) return false;
  button.setDown(false);
  return true;
}

bool ClickGuard::eventFilter(QObject* watched, QEvent* event) {
  switch (event->type()) {
    case QEvent::DynamicPropertyChange:
      if (isPlantUpdating_ && guards(watched) &&
          static_cast<QDynamicPropertyChangeEvent*>(event)->propertyName() == kTarget) {
        watched->setProperty(kChangedMs, clock_());
      }
      return false;
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
    case QEvent::KeyPress: {
      auto* button = qobject_cast<QAbstractButton*>(watched);
      return button != nullptr && presses(*event) && guards(button) && refusesPress(*button);
    }
    case QEvent::MouseButtonRelease:
    case QEvent::KeyRelease: {
      auto* button = qobject_cast<QAbstractButton*>(watched);
      return button != nullptr && presses(*event) && guards(button) && refusesRelease(*button);
    }
    default:
      return false;
  }
}

}  // namespace cohort::console

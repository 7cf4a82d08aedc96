#include "console/pages/common/scan_guard.h"

#include <QApplication>
#include <QKeyEvent>
#include <QWidget>
#include <QWindow>
#include <utility>

namespace cohort::console {

ScanGuard::ScanGuard(QWidget* window) : QObject(window), window_(window) {
  timer_.setSingleShot(true);
  timer_.setInterval(2 * kMaxGapMs);
  connect(&timer_, &QTimer::timeout, this, &ScanGuard::runPending);
  qApp->installEventFilter(this);
}

void ScanGuard::run(std::function<void()> action) {
  pending_ = std::move(action);
  if (lastKeyMs_ == 0) return runPending();
  timer_.start();
}

void ScanGuard::runPending() {
  if (pending_) std::exchange(pending_, {})();
}

bool ScanGuard::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() != QEvent::ShortcutOverride || watched != window_->windowHandle()) return false;
  const auto* const key = static_cast<QKeyEvent*>(event);
  if (key->text().isEmpty() || key->isAutoRepeat()) return false;
  const quint64 beforeMs = std::exchange(lastKeyMs_, key->timestamp());
  if (lastKeyMs_ == 0 || lastKeyMs_ - beforeMs > kMaxGapMs) {
    runPending();
    return false;
  }
  pending_ = {};
  event->accept();  // The key is now delivered as text, and not as a shortcut.
  return true;
}

}  // namespace cohort::console

/// Keeps a barcode scanner, which types like a very fast keyboard, from triggering shortcuts.
#pragma once

#include <QTimer>
#include <functional>

class QWidget;

namespace cohort::console {

class ScanGuard : public QObject {
 public:
  /// Keys that follow each other within this time come from a scanner.
  static constexpr int kMaxGapMs = 40;

  /// Watches the keys that `window` receives, and becomes its child.
  explicit ScanGuard(QWidget* window);

  /// Runs the action of a plain key, unless another key follows within kMaxGapMs.
  void run(std::function<void()> action);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void runPending();

  QWidget* window_;
  QTimer timer_;
  quint64 lastKeyMs_ = 0;  ///< The window system's time; zero if the key was synthesized.
  std::function<void()> pending_;
};

}  // namespace cohort::console

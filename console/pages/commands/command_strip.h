/// The notice in the status bar: the result of the newest command, or what the console has missed.
/// A refusal or an unknown outcome stays until the user dismisses it.
#pragma once

#include <QSet>
#include <QWidget>

#include "console/pages/common/page.h"

namespace cohort::console {

class ElidedLabel;

class CommandStrip : public QWidget {
  Q_OBJECT

 public:
  static constexpr int kHeight = 28;

  explicit CommandStrip(QWidget* parent = nullptr);
  void present(const Snapshot& snapshot);
  /// Returns false if there is nothing to tell, or if it has been shown long enough.
  bool hasNotice() const { return hasNotice_; }
  QString text() const;
  /// Its person has read what stands here. Returns false if there was no need to.
  bool dismiss();

 signals:
  /// The time that this console did not see.
  void missedWanted();
  /// Emitted when the user wants to repeat a command that needed approval.
  void repeatWanted(const CommandDraft& draft);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  bool unread(const CommandRecord& command) const;

  ElidedLabel* label_;
  QPushButton* show_;
  QPushButton* repeat_;
  QPushButton* seen_;
  Snapshot snapshot_;
  bool hasNotice_ = false;
  QString shown_;          ///< the command's id
  QSet<QString> readIds_;  ///< of commands that had to be read
};

}  // namespace cohort::console

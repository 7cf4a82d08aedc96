/// What became of this console's commands, in one line that every screen has at the same place: the
/// newest one, or one that was refused or has an unknown outcome until its person has seen that;
/// or, if it is newer, what this console has missed.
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
  /// Returns true if the strip shows the result of a command.
  bool showsCommand() const { return !shown_.isEmpty(); }
  QString text() const;
  /// Its person has read what stands here. Returns false if there was no need to.
  bool dismiss();

 signals:
  /// The time that this console did not see.
  void missedWanted();
  /// Emitted when the user wants to repeat a command that needed approval.
  void repeatWanted(const CommandDraft& draft);

 private:
  bool unread(const CommandRecord& command) const;

  ElidedLabel* label_;
  QPushButton* show_;
  QPushButton* repeat_;
  QPushButton* seen_;
  Snapshot snapshot_;
  QString shown_;          ///< the command's id
  QSet<QString> readIds_;  ///< of commands that had to be read
};

}  // namespace cohort::console

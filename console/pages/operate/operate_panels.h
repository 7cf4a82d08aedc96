/// The panels that take the place of the lot: the reason for a correction, and the change of
/// user. Unlike in a dialog, Enter never confirms a lot command here.
#pragma once

#include <QWidget>

#include "console/models/operate/operate_session.h"

namespace cohort::console {

class Label;
class TouchButton;
class TouchEdit;

class ReasonPanel : public QWidget {
  Q_OBJECT

 public:
  /// Requires: the session outlives the panel.
  ReasonPanel(OperateSession* session, QWidget* parent);

  /// Prepares the panel for kAbortStep, kUndoTrackOut or kResolveLot (not done).
  /// Requires: the session can send that command.
  void begin(CommandAction action);
  /// Updates the buttons. Returns false if the selection or the lot has changed since begin().
  bool present();

 signals:
  void focusReleased();
  void finished();

 private:
  void confirm(bool isNotStarted);

  OperateSession* session_;
  CommandAction action_ = CommandAction::kAbortStep;
  QString lot_;
  StepPosition position_;
  Label* heading_;
  Label* effect_;
  TouchEdit* reason_;
  QList<TouchButton*> suggestions_;
  TouchButton* notStarted_;
  TouchButton* confirm_;
};

class UserPanel : public QWidget {
  Q_OBJECT

 public:
  /// `account` is the name to record in a plant without users, until someone enters another.
  UserPanel(const QString& account, QWidget* parent);

  void begin();
  void present(const PlantStatePtr& state);
  /// Returns the name under which commands are sent; empty if a login is required.
  QString user() const;

 signals:
  void logInWanted(const QString& user, const QString& password);
  void logOutWanted();
  void finished();

 private:
  void takeName();
  void logIn();
  void remember(const QString& name);

  PlantStatePtr state_ = std::make_shared<const PlantState>();
  QString enteredName_;
  QStringList recentNames_;  ///< Most recent first.
  bool isWaiting_ = false;   ///< True while a login awaits its reply.
  Label* notice_;
  TouchEdit* name_;
  TouchEdit* password_;
  QList<TouchButton*> recent_;
  TouchButton* logOut_;
  TouchButton* confirm_;
};

}  // namespace cohort::console

/// The panel for the change of user, which takes the place of the lot.
#pragma once

#include <QWidget>

#include "console/models/state/plant_state.h"

namespace cohort::console {

class Label;
class TouchButton;
class TouchEdit;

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

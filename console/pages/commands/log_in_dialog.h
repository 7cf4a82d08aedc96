/// The user of this console: log in, log out.
#pragma once

#include "console/models/state/plant_state.h"
#include "console/pages/commands/action_dialog.h"

class QLineEdit;
class QPushButton;

namespace cohort::console {

class Label;

class LogInDialog : public ActionDialog {
  Q_OBJECT

 public:
  explicit LogInDialog(const PlantStatePtr& state, QWidget* parent = nullptr);

  /// Closes once the plant has let the person in, or out; else it says why not.
  void setState(const PlantStatePtr& state);

 signals:
  void logInWanted(const QString& user, const QString& password);
  void logOutWanted();

 protected:
  void fieldsDone() override;

 private:
  void refresh();
  void send();

  PlantStatePtr state_;
  int answered_;
  bool waiting_ = false;
  qint64 linkMs_ = 0;  ///< since when the session stands that was asked
  Label* heading_;
  Label* notice_;
  QLineEdit* user_;
  QLineEdit* password_;
  QPushButton* logIn_;
  QPushButton* logOut_;
};

}  // namespace cohort::console

/// The last look before a command: its effect, its user and its reason. No button is the default;
/// what takes a service below its minimum needs the service's name typed.
#pragma once

#include "console/models/operations/command_text.h"
#include "console/pages/commands/action_dialog.h"

class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QVBoxLayout;

namespace cohort::console {

class DowntimeFields;
class LotFields;
class PlantSource;
struct Snapshot;

class CommandDialog : public ActionDialog {
  Q_OBJECT

 public:
  CommandDialog(const PlantStatePtr& state, const CommandDraft& draft, QWidget* parent = nullptr);

  /// The plant moved on while this was open: consequences are computed again, and a changed view
  /// must be looked at before the act can be confirmed.
  void setState(const PlantStatePtr& state, const QString& refused);

  /// Requests a forecast of the effect from `source` if the command logs a station down.
  void startForecast(PlantSource* source, const Snapshot& snapshot);
  /// What was confirmed, with the view and the place that were shown last.
  const CommandDraft& draft() const { return draft_; }
  QString reason() const;
  QPushButton* confirmButton() const { return confirm_; }
  QPushButton* cancelButton() const { return cancel_; }

 signals:
  /// Another product or number: what it would do has to be asked anew.
  void draftChanged(const CommandDraft& draft);

 private:
  void lookAgain(const QString& changed);
  void addReason(QFormLayout* form);
  void makeLotFields(QFormLayout* form);
  void makeMinutes(QFormLayout* form);
  void makeButtons(QVBoxLayout* box);
  void refresh();

  PlantStatePtr state_;
  CommandDraft draft_;
  QString refused_;
  QLabel* heading_;
  QLabel* consequence_;
  QLabel* notice_;
  QLabel* missing_;  ///< why the act cannot be confirmed yet
  QLineEdit* reason_;
  QLineEdit* typed_ = nullptr;
  LotFields* fields_ = nullptr;
  DowntimeFields* downtime_ = nullptr;
  QSpinBox* count_ = nullptr;
  QPushButton* confirm_;
  QPushButton* cancel_;
};

}  // namespace cohort::console

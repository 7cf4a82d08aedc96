/// The last look before a command: its effect, its user and its reason. No button is the default;
/// what takes a service below its minimum needs the service's name typed.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/operations/command_text.h"
#include "console/pages/commands/action_dialog.h"

class QFormLayout;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QVBoxLayout;

namespace cohort::console {

class CommandForm;
class DowntimeFields;
class Label;
class PlantSource;
struct Snapshot;

class CommandDialog : public ActionDialog {
  Q_OBJECT

 public:
  /// Times are entered in `zone`.
  CommandDialog(const PlantStatePtr& state, const CommandDraft& draft, QWidget* parent = nullptr,
                Zone zone = Zone::kUtc);

  /// The plant moved on while this was open: consequences are computed again, and a changed view
  /// must be looked at before the act can be confirmed.
  void setState(const PlantStatePtr& state, const QString& refused);

  /// Requests the choices for the fields, and a forecast if the command logs a station down.
  void startQueries(PlantSource* source, const Snapshot& snapshot);
  /// What was confirmed, with the view and the place that were shown last.
  const CommandDraft& draft() const { return draft_; }
  QString reason() const;
  QPushButton* confirmButton() const { return confirm_; }
  QPushButton* cancelButton() const { return cancel_; }

 signals:
  /// Emitted when a field has changed, so that the preview is out of date.
  void draftChanged(const CommandDraft& draft);

 protected:
  bool skipsField(const QWidget* field) const override;

 private:
  void lookAgain(const QString& changed);
  void makeFields(QFormLayout* form, Zone zone);
  void makeMinutes(QFormLayout* form);
  void makeButtons(QVBoxLayout* box);
  void refresh();

  PlantStatePtr state_;
  CommandDraft draft_;
  QString refused_;
  Label* heading_;
  Label* consequence_;
  Label* notice_;
  Label* missing_;  ///< why the act cannot be confirmed yet
  QLineEdit* reason_;
  QLineEdit* typed_ = nullptr;
  CommandForm* fields_ = nullptr;
  DowntimeFields* downtime_ = nullptr;
  QSpinBox* count_ = nullptr;
  QPushButton* confirm_;
  QPushButton* cancel_;
};

}  // namespace cohort::console

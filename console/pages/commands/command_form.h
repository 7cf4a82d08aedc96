/// The input fields of a command dialog, generated from the command's description.
#pragma once

#include <optional>
#include <vector>

#include "console/models/feed/plant_source.h"
#include "console/models/history/question_desk.h"
#include "console/pages/commands/field_editor.h"

class QFormLayout;

namespace cohort::console {

class CommandForm : public QObject {
  Q_OBJECT

 public:
  /// Adds a row to `layout` for each field except the reason and a target that `draft` names. User
  /// input is written to `draft`, which must outlive the form.
  CommandForm(const PlantStatePtr& state, Zone zone, CommandDraft* draft, QFormLayout* layout,
              QWidget* parent);
  /// Uses the fields of `form` instead of those of the draft's command.
  CommandForm(PlantStatePtr state, Zone zone, catalog::Command form, CommandDraft* draft,
              QFormLayout* layout, QWidget* parent);

  /// Requests the choices that the state does not contain. Requires: `source` outlives the form.
  void startQueries(PlantSource* source);
  /// Sets the state for later changes of the choices. Lists do not change under the user's hands.
  void setState(PlantStatePtr state) { state_ = std::move(state); }
  Zone zone() const { return zone_; }

  /// Returns the inputs that Enter visits: those that need a value or have one.
  QList<QWidget*> mainInputs() const;
  /// Returns true if `input` is empty, and the user has filled in its alternative instead.
  bool isUnusedAlternative(const QWidget* input) const;
  /// Describes the first missing or invalid value. Returns an empty string if there is none.
  QString missing() const;

 signals:
  /// Emitted when a field has changed the draft.
  void changed();

 private:
  struct Row {
    const catalog::Field* field = nullptr;
    std::unique_ptr<FieldEditor> editor;
    QString error;
    bool isFolded = false;  ///< True if the row is hidden until the user asks for more options.
  };

  void addEditor(const catalog::Field& field, QFormLayout* layout, QWidget* parent);
  /// Adds hidden rows, and the button that shows them.
  void addFolded(const std::vector<const catalog::Field*>& fields, QFormLayout* layout,
                 QWidget* parent);
  void edited(Row& row);
  /// Copies the row's input to the draft.
  void store(Row& row);
  void updateChoices();
  void requestData();
  void take(const HistoryAnswer& answer);

  PlantStatePtr state_;
  Zone zone_;
  CommandDraft* draft_;
  const catalog::Command form_;
  std::vector<Row> rows_;
  FormData data_;
  std::optional<QuestionDesk> requests_;
  bool isUpdating_ = false;  ///< True while the form itself changes the editors.
};

/// Reserves request numbers for one dialog, so that it never receives an earlier dialog's reply.
quint64 nextDialogQueryRange();

}  // namespace cohort::console

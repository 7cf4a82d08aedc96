/// Base class of the dialogs that act on several lots. Such a dialog has a form and a table, which
/// shows each lot's preview and then its result.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/feed/plant_source.h"
#include "console/models/history/question_desk.h"
#include "console/pages/commands/action_dialog.h"
#include "console/pages/common/page.h"

class QLineEdit;

namespace cohort::console {

class CommandForm;

class LotListDialog : public ActionDialog {
  Q_OBJECT

 public:
  /// Follows the plant. The window calls this function with every snapshot.
  void present(const Snapshot& snapshot);

  QPushButton* confirmButton() const { return confirm_; }
  /// Returns true if the user has confirmed, and all results have arrived.
  virtual bool isFinished() const = 0;

 protected:
  struct Setup {
    QString title;
    QString effect;
    catalog::Command form;
    CommandDraft draft;
    int maxReasonLength = 0;
    QString user;  ///< Name to record if nobody is logged in.
  };
  /// What the dialog shows below its form.
  struct View {
    QList<TableRow> rows;
    QString emptyText;
    QString message;  ///< The reason why the user cannot confirm, or a summary.
    QString confirmText;
    bool canConfirm = false;
    bool isConfirmed = false;  ///< True to lock the form and hide the confirm button.
    QString closeText;
  };

  /// Requires: `source` outlives the dialog, and the derived constructor calls present().
  LotListDialog(const Snapshot& snapshot, PlantSource* source, Setup setup, QWidget* parent);

  static TableRow makeRow(const QString& name, const QString& status, const QString& details,
                          bool needsAttention);

  /// Updates the requests and the view, after a change of the plant or of the user's input.
  virtual void refresh() = 0;
  virtual void take(const QuestionDesk::Body& query, const HistoryAnswer& answer) = 0;
  virtual void confirm() = 0;

  void showView(const View& view);
  /// Returns the reason why the user's role, the connection or the form prevents the command.
  QString refusal() const;
  /// Returns true if the form's values are complete and valid.
  bool isFormComplete() const;
  QString reason() const;
  const catalog::Arguments& arguments() const { return draft_.arguments; }
  const Snapshot& snapshot() const { return snapshot_; }
  PlantSource& source() const { return *source_; }
  QuestionDesk& requests() { return requests_; }
  const QString& user() const { return user_; }

 private:
  QWidget* makeForm(Setup& setup);
  void showSelectedRow();

  Snapshot snapshot_;
  PlantSource* source_;
  QuestionDesk requests_;
  CommandDraft draft_;
  QString user_;
  RowTable rows_;
  DataTable* table_;
  Label* selectedRow_;
  Label* message_;
  QLineEdit* reason_;
  QPushButton* confirm_;
  QPushButton* close_;
  QWidget* form_ = nullptr;
  CommandForm* fields_ = nullptr;
};

}  // namespace cohort::console

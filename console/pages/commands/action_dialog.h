/// Base class for confirmation dialogs. Enter moves through the fields to the confirm button, never
/// to Cancel. The dialog grows to fit its text without moving the buttons.
#pragma once

#include <QDialog>

class QPushButton;

namespace cohort::console {

class ActionDialog : public QDialog {
  Q_OBJECT

 public:
  using QDialog::QDialog;

 protected:
  /// Adds a field to the focus order used by the Enter key.
  void addField(QWidget* field) { fields_.append(field); }
  void setConfirmButton(QPushButton* act) { confirmButton_ = act; }
  /// Handles Enter in the last field. The default focuses the confirm button.
  virtual void fieldsDone();
  /// Returns true if Enter should pass over a field at the moment.
  virtual bool skipsField(const QWidget* /*field*/) const { return false; }
  void focusFirstField();
  /// Grows the dialog upwards to fit changed text, keeping the bottom edge fixed. Never shrinks it.
  void fitText();

  void keyPressEvent(QKeyEvent* event) override;

 private:
  QList<QWidget*> fields_;
  QPushButton* confirmButton_ = nullptr;
};

}  // namespace cohort::console

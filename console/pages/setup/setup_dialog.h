/// The form of a set-up task. It runs the task's commands, and shows what they print.
#pragma once

#include <QDialog>
#include <QProcess>
#include <QTemporaryFile>

#include "console/pages/setup/setup_tasks.h"

class QFormLayout;
class QLineEdit;
class QPlainTextEdit;

namespace cohort::console {

class Label;

class SetupDialog : public QDialog {
  Q_OBJECT

 public:
  /// Starts the preview at once if all required fields have values.
  SetupDialog(SetupTask task, QWidget* parent);
  ~SetupDialog() override;

  /// Returns the value of a field. Paths are absolute.
  QString value(qsizetype field) const;
  /// Ignores the request while a change is running, because its outcome would be unknown.
  void reject() override;

 signals:
  void succeeded();

 private:
  enum class Phase { kEditing, kPreviewing, kPreviewed, kRunning, kDone };

  void addField(const SetupField& field, QFormLayout* form);
  void addBrowseButton(QLayout* row, QLineEdit* edit, SetupField::Kind kind);
  /// Describes the first missing or invalid value. Returns an empty string if there is none.
  QString missing() const;
  void setPhase(Phase phase, const QString& status = {});
  void proceed();
  QStringList argumentsOf(const SetupStep& step) const;
  void startStep();
  void finishStep(int exitCode, QProcess::ExitStatus exitStatus);
  void finishTask();

  SetupTask task_;
  QList<QWidget*> inputs_;
  QWidget* form_;
  QPlainTextEdit* output_;
  Label* status_;
  QPushButton* proceed_;
  QPushButton* close_;
  Phase phase_ = Phase::kEditing;
  QList<SetupStep> steps_;  ///< The running step, and those that follow it.
  QTemporaryFile copy_;     ///< See SetupTask::editsPlantFile.
  QProcess process_;
};

}  // namespace cohort::console

/// The first page for log files: their runs, worst first, and the selected run's traces.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class RunPlots;

class RunsPage : public Page {
  Q_OBJECT

 public:
  /// Requires: `logs` outlives the page.
  RunsPage(const OpenLogs& logs, QWidget* parent);

  void focusMain() override;
  void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;

 private:
  void requestTraces(const QString& id);

  const OpenLogs& logs_;
  QuestionDesk requests_;
  RowTable rows_;
  DataTable* table_;
  Label* result_;
  RunPlots* plots_;
};

}  // namespace cohort::console

/// The window that compares a run with the other runs of its recipe.
#pragma once

#include <QDialog>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/history/question_desk.h"

namespace cohort::console {

class DataTable;
class Label;
class Page;
class RunPlots;

class RunWindow : public QDialog {
  Q_OBJECT

 public:
  /// `ask` sends a request. The owner passes all replies to take().
  RunWindow(QuestionDesk::Ask ask, quint64 firstQueryId, Page* page);

  /// Opens the window over its page, which leaves the alarm strip visible, and loads the run.
  void compare(const RunComparisonQuery& query, Zone zone);
  /// Exports the run and its baseline. Does nothing until they are loaded.
  void exportTo(const QString& path, RunExportQuery::Layout layout);
  void take(const HistoryAnswer& answer);
  const RunComparison& comparison() const { return comparison_; }

 protected:
  /// Closes the window when the user leaves its page, so that it does not cover the next one.
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  Label* makeLabel(const QFont& font);
  QWidget* makePanes();
  void request(const QString& key, const QuestionDesk::Body& query);
  void present(const RunComparison& comparison);
  void showSensor();
  void changeReference();
  void chooseExportFile();
  void saveExport(const QString& path, const HistoryAnswer& answer);

  Page* page_;
  QuestionDesk requests_;
  RunComparison comparison_;
  Zone zone_ = Zone::kUtc;
  RowTable ranking_;
  RowTable runs_;
  Label* result_;
  Label* details_;
  Label* runsHeading_;
  DataTable* rankingTable_;
  DataTable* runsTable_;
  RunPlots* plots_;
  QPushButton* reference_;
  QPushButton* export_;
};

}  // namespace cohort::console

/// The Charts screen: a saved control chart, or a new one for any sensor, with the selected
/// run's lots and their disposition beside it.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/disposition/disposition.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class ControlChartView;
class Picker;
class RunPane;
class RunWindow;

class ChartsPage : public Page {
  Q_OBJECT

 public:
  explicit ChartsPage(QWidget* parent = nullptr);
  /// Shows the saved chart named `id`.
  void open(const QString& id) override;
  QString selectedId() const override { return query_.savedChart; }
  void focusMain() override;
  bool usesAreaFilter() const override { return true; }
  void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;

 private:
  void makeHeader();
  void makeDataFields();
  void makeLimitFields();
  void addField(const QString& label, QWidget* field);
  /// Requests the chart after the user has changed the query.
  void queryChanged();
  /// Hides what needs a plant, and charts the first sensor.
  void adaptToLogs();
  void updateChoices();
  void showChart();
  void selectLatestViolation();

  // These functions are defined in charts_page_review.cpp.
  void makeReview();
  void selectRun();
  void refreshReview();
  void requestReviewLots(const RunReview& review);
  void takeReviewLots(const LotSetQuery& query, const HistoryAnswer& answer);
  void updateReviewButtons();
  void showTraces();

  QuestionDesk requests_;
  ControlChartQuery query_;
  ControlChart chart_;
  bool hasChosen_ = false;  ///< Until this is true, the screen opens a saved chart by itself.
  qint64 askedMs_ = 0;
  RowTable rows_;
  QWidget* fields_ = nullptr;
  Picker* saved_ = nullptr;
  Picker* sensor_ = nullptr;
  Picker* recipe_ = nullptr;
  Picker* step_ = nullptr;
  Picker* baselineStart_ = nullptr;
  QPushButton* save_ = nullptr;
  QPushButton* more_ = nullptr;
  Label* summary_ = nullptr;
  Label* notes_ = nullptr;
  ControlChartView* view_ = nullptr;
  DataTable* table_ = nullptr;

  bool selectsViolation_ = true;  ///< True until the chosen chart's first reply has arrived.
  std::optional<RunReview> review_;
  LotSetQuery reviewQuery_;
  LotSet reviewLots_;
  QString reviewError_;
  QList<Lot> requestedLots_;  ///< The state of the review's lots when they were last requested.
  qint64 lotsAskedMs_ = 0;
  bool isReadingLots_ = false;
  bool hasReviewLots_ = false;  ///< True if `reviewLots_` is a reply to `reviewQuery_`.
  RunPane* pane_ = nullptr;
  QPushButton* traces_ = nullptr;
  QPushButton* comment_ = nullptr;
  QList<QPushButton*> lotButtons_;
  QList<QPushButton*> toolButtons_;
  RunWindow* runWindow_ = nullptr;  ///< Created on first use.
};

}  // namespace cohort::console

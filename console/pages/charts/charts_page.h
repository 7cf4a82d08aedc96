/// The Charts screen: a saved control chart, or a new one for any sensor.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/page.h"

class QComboBox;

namespace cohort::console {

class ControlChartView;

class ChartsPage : public Page {
  Q_OBJECT

 public:
  explicit ChartsPage(QWidget* parent = nullptr);
  /// Shows the saved chart named `id`.
  void open(const QString& id) override;
  QString selectedId() const override { return query_.savedChart; }
  void focusMain() override;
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
  void updateChoices();
  void showChart();

  QuestionDesk requests_;
  ControlChartQuery query_;
  ControlChart chart_;
  bool hasChosen_ = false;  ///< Until this is true, the screen opens a saved chart by itself.
  qint64 askedMs_ = 0;
  RowTable rows_;
  QWidget* fields_ = nullptr;
  QComboBox* saved_ = nullptr;
  QComboBox* sensor_ = nullptr;
  QComboBox* recipe_ = nullptr;
  QComboBox* step_ = nullptr;
  QComboBox* baselineStart_ = nullptr;
  QPushButton* save_ = nullptr;
  QPushButton* more_ = nullptr;
  Label* summary_ = nullptr;
  Label* notes_ = nullptr;
  ControlChartView* view_ = nullptr;
  DataTable* table_ = nullptr;
};

}  // namespace cohort::console

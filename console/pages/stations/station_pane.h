/// A station's faceplate: state, today's jobs, alarms, sensors and downtime simulation.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/page.h"

namespace cohort::console {

/// Appended to a tool's name in a link to the Equipment screen, to open its Queue tab.
inline constexpr QLatin1String kQueueLinkSuffix("/queue");

class DataTable;
class DayLane;
class Label;
class SensorTrends;
class WhatIfView;

class StationPane : public DetailPane {
  Q_OBJECT

 public:
  /// Numbers its queries from `firstQueryId`, as QuestionDesk describes.
  StationPane(quint64 firstQueryId, QWidget* parent);

  void setStation(const QString& station);
  const QString& station() const { return station_; }
  void present(const Snapshot& snapshot);
  /// Hides the pane's own content, to make room for widgets that the caller has added.
  void setStatusVisible(bool isVisible);
  /// Simulates the running plant with and without an outage of this station lasting `downMs`.
  void requestWhatIf(qint64 downMs);
  void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);
  void goTo(const QString& page, const QString& id);

 private:
  void makeFacts();
  void addHeading(const QString& text);
  void requestData();
  void showFacts();
  void showAlarms();
  void showDay();

  Snapshot snapshot_;
  QString station_;
  QuestionDesk requests_;
  QList<StatePeriod> periods_;
  /// Plant time when the day summary was last updated; -1 forces an update.
  qint64 dayShownMs_ = -1;
  bool dayIsStale_ = false;
  RowTable alarmRows_;
  QList<Label*> facts_;
  QPushButton* showQueue_ = nullptr;
  QWidget* status_;
  QVBoxLayout* statusLayout_;
  WhatIfView* whatIf_;
  DayLane* day_;
  Label* dayText_;
  DataTable* alarms_;
  SensorTrends* sensors_;
};

}  // namespace cohort::console

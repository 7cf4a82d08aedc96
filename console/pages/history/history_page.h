/// History of sensors: trends of several over one time, what else happened then, statistics between
/// two cursors, and every reading of a stretch as a table.
#pragma once

#include <memory>

#include "console/models/common/row_table.h"
#include "console/models/history/event_lanes.h"
#include "console/models/history/review.h"
#include "console/pages/common/page.h"

class QButtonGroup;
class QLineEdit;
class QStackedWidget;

namespace cohort::console {

class RunWindow;
class TrendView;

class HistoryPage : public Page {
  Q_OBJECT

 public:
  explicit HistoryPage(QWidget* parent = nullptr);
  ~HistoryPage() override;
  /// The id is a sensor's name.
  void open(const QString& id) override;
  bool usesAreaFilter() const override { return true; }
  void focusMain() override;
  bool escape() override;
  QList<Binding> keys() override;
  /// The trends, or all readings of the interval as a table.
  void toggleTwin();
  /// Moves along with the newest time again.
  void goLive() { review_.goLive(); }
  void followLatest() override { goLive(); }
  /// Keeps the sensor among the trends, whatever is selected next; or no more.
  void toggleKept(const QString& sensor);
  /// The field for a moment gets the focus.
  void editMoment();
  /// Shows the moment that was typed (console/models/common/moment_input.h) in the middle.
  void goToTyped();
  /// Writes every reading of the interval, or what is drawn of it; the name's end decides the form,
  /// and ".png" is a picture of the trends.
  void exportTo(const QString& path, bool drawn);
  Review& review() { return review_; }
  void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;

 private:
  struct Exporting;

  QHBoxLayout* makeControls();
  /// Lists the commands for the selected sensor. An annotation spans the cursors.
  QList<MenuCommand> sensorCommands() const;
  QWidget* makeTwin();
  void makePanes();
  void showSensors();
  void showLanes();
  void showReview();
  void showTwin();
  /// Compares the run at the latest cursor, or else the last run in view.
  void compareRun();
  void exportAs();
  void exportPicture(const QString& path);
  void exportReadings();
  void endExport(const QString& fault, qint64 readings);
  QList<SensorInfo> shownSensors() const;
  /// Stands below the trends for some seconds, then what can be done here.
  void say(const QString& text);
  void showSaid();
  QString hint() const;

  Review review_;
  RowTable sensors_;
  RowTable statistics_;
  RowTable readings_;
  DataTable* sensorTable_ = nullptr;
  DataTable* statisticsTable_ = nullptr;
  QStackedWidget* stack_ = nullptr;
  TrendView* trends_ = nullptr;
  Label* summary_ = nullptr;  ///< of the readings' table
  QButtonGroup* ranges_ = nullptr;
  Label* shown_ = nullptr;
  QLineEdit* moment_ = nullptr;
  QPushButton* more_ = nullptr;
  Label* said_ = nullptr;
  QString message_;
  qint64 messageMs_ = 0;
  QStringList kept_;
  QList<NewsRow> lanesNews_;  ///< what the lanes were made of
  QList<Failure> lanesFailures_;
  QStringList lanesStations_;
  Kept lanesKept_;
  RunWindow* runWindow_ = nullptr;  ///< Created on first use.
  std::unique_ptr<Exporting> exporting_;
};

}  // namespace cohort::console

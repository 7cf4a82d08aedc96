/// The lots: those in the plant, the latest first; the stations over time; those that are over. The
/// selected lot is opened beside them, with its commands. On a wide window the stations stand below
/// the lots, on a narrow one they have a tab.
#pragma once

#include "console/models/history/question_desk.h"
#include "console/models/lots/lot_tables.h"
#include "console/pages/common/page.h"

class QSplitter;
class QStackedWidget;
class QTabWidget;

namespace cohort::console {

class LotPane;
class RunWindow;
class StationGantt;

class LotsPage : public Page {
  Q_OBJECT

 public:
  explicit LotsPage(QWidget* parent = nullptr);
  /// The id is a lot's name.
  void open(const QString& id) override;
  void focusMain() override;
  QList<Binding> keys() override;
  QString selectedId() const override;
  bool shows(const QString& id) const override;
  bool usesAreaFilter() const override { return true; }
  /// Goes to the stations over time; from there to the same as a table, and back.
  void toggleTwin();
  void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;
  /// Applies the command to all selected lots, or to the picked wafers of one lot.
  void requestCommand(const CommandDraft& draft) override;
  void filterChanged(const QString& text) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  struct Act {
    CommandAction action;
    QPushButton* button;
  };
  /// What the tables were made of last.
  struct Drawn {
    LotList lots;
    qint64 outlookMs = -1;
    qint64 minute = -1;
    Zone zone = Zone::kUtc;
    QString area = {};
    QList<QueuePlace> queuePlaces = {};
  };

  QWidget* makeStations();
  void placeStations();
  bool areStationsSeen() const;
  /// They have the focus.
  bool areStationsUsed() const;
  void makeSummary();
  void makeCommands();
  void select(const QString& lot);
  /// Compares a step of the selected lot. Step 0 selects its latest run.
  void compareRun(int step, qint64 trackInMs);
  /// Returns the lots that are selected in the WIP table, if there are several.
  QStringList selectedLots() const;
  /// Returns the reason why the command cannot apply to the selection; empty if it can.
  QString refusalOf(CommandAction action, const QStringList& lots) const;
  const Lot* selected() const;
  void refreshSummary();
  void refreshTables();
  void refreshPlan();
  void requestDetails(const Lot& lot);
  void refreshPane();
  void refreshCommands(const QStringList& lots);

  WipTable lots_;
  CompletedLotTable over_;
  RowTable plan_;
  Drawn drawn_;
  QString lot_;  ///< the selected one
  LotDetails way_;
  qint64 askedMs_ = 0;
  Lot askedLot_;                ///< The lot's row at the last request for its details.
  CommandRecord askedCommand_;  ///< The console's newest command at that time.
  QuestionDesk desk_;
  QSplitter* left_ = nullptr;  ///< the tabs, and on a wide window the stations
  QTabWidget* tabs_ = nullptr;
  DataTable* table_ = nullptr;
  DataTable* overTable_ = nullptr;
  QStackedWidget* stations_ = nullptr;  ///< the chart and its twin
  StationGantt* gantt_ = nullptr;
  DataTable* planTable_ = nullptr;
  LotPane* pane_ = nullptr;
  Label* summary_ = nullptr;
  QList<Act> acts_;
  QPushButton* experiment_ = nullptr;
  QPushButton* more_ = nullptr;
  RunWindow* runWindow_ = nullptr;  ///< Created on first use.
};

}  // namespace cohort::console

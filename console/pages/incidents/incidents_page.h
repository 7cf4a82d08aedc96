/// The Incidents screen: problems grouped by root cause. Acknowledging and shelving apply to all
/// consoles.
#pragma once

#include <QSet>

#include "console/models/history/question_desk.h"
#include "console/models/incidents/evidence.h"
#include "console/models/incidents/incident_advice.h"
#include "console/models/incidents/incident_rows.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class DetailPane;
class ElidedLabel;
class IncidentDetail;
class FixedWidthTabBar;

class IncidentsPage : public Page {
  Q_OBJECT

 public:
  explicit IncidentsPage(QWidget* parent = nullptr);
  /// Selects an incident by its id, alarm name or failure id.
  void open(const QString& id) override;
  bool shows(const QString& id) const override;
  bool usesAreaFilter() const override { return true; }
  void focusMain() override;
  bool escape() override;
  QList<Binding> keys() override;
  /// Switches to the tab for `scope`.
  void show(IncidentScope scope);
  /// Expands or collapses the selected root cause.
  void toggleFold();
  /// Acknowledges the selected alarms, based on the state shown to the user.
  void acknowledge();

  void take(const HistoryAnswer& answer);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;
  void filterChanged(const QString& text) override;
  /// Expands and collapses rows with the Right and Left keys.
  bool eventFilter(QObject* watched, QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  /// A button with a fixed label. Its target is listed under "Recommended action".
  struct AdvisedButton {
    /// The button's command; empty for the navigation button.
    std::optional<CommandAction> command;
    QPushButton* button;
  };

  void makePageHeader();
  void makeList();
  void makeDetail();
  void makeAdvised();
  IncidentScope scope() const;
  const QList<Incident>& listed();
  /// Rebuilds all rows after the user has switched tabs, edited the filter, or expanded or
  /// collapsed a row.
  void redraw();
  void refreshPageHeader();
  void refreshList();
  void refreshDetail();
  void refreshAdvised(const Incident* incident);
  /// Updates the readings. `incident` may be null.
  void refreshReadings(const Incident* incident);
  void requestTrends(const QList<SensorInfo>& sensors, const Incident& first);
  /// Opens the details beside the list, if there is an incident and the window has room.
  void revealDetail();
  void requestRecord();
  QStringList selected() const;
  QList<CommandDraft> wanted() const;
  void ask(CommandAction action);
  void runAction(const AdvisedAction& act);
  /// Shows only the buttons that apply to the selection.
  void refreshAlarmButtons(const Incident* incident, qsizetype toAcknowledge);

  IncidentTable table_;
  QSet<QString> unfolded_;
  bool isFiltered_ = false;
  bool hasChosen_ = false;  ///< True once the initial selection has been made.
  QuestionDesk requests_;
  PastAlarms record_;
  QList<Incident> drawn_;
  bool isChanged_ = true;  ///< True if the rows must be rebuilt.
  QList<Incident> earlier_;
  PlantStatePtr earlierSourceState_;
  AreaFilter earlierArea_;
  QList<CommandDraft> pressed_;  ///< Acknowledgements captured when the button was pressed.
  Advice advice_;                ///< Advice for the selected incident.
  AdvisedAction pressedAction_;  ///< Action captured when the button was pressed.
  /// Cache of the affected objects. `subjectId_` and `subjectOf_` form the cache key.
  EvidenceSubject subject_;
  QString subjectId_;
  QList<Incident> subjectOf_;
  QStringList trendSensors_;  ///< Sensors whose trends are shown.
  FixedWidthTabBar* tabs_ = nullptr;
  ElidedLabel* rate_ = nullptr;
  DataTable* list_ = nullptr;
  DetailPane* pane_ = nullptr;
  IncidentDetail* detail_ = nullptr;
  QPushButton* acknowledge_ = nullptr;
  QPushButton* shelve_ = nullptr;
  QPushButton* unshelve_ = nullptr;
  QPushButton* fold_ = nullptr;
  QList<AdvisedButton> advised_;
  QPushButton* other_ = nullptr;  ///< Button for findOtherAction(), labelled with its command.
};

}  // namespace cohort::console

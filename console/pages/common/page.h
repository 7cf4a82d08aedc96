/// One screen. Only the screen that is seen is refreshed; it draws its snapshot and never changes
/// the plant itself: it asks the window.
#pragma once

#include <QPointer>
#include <QWidget>
#include <functional>
#include <optional>

#include "console/models/common/time_text.h"
#include "console/models/incidents/incident.h"
#include "console/models/operations/command_batch.h"
#include "console/models/operations/command_text.h"
#include "console/models/shell/area_filter.h"
#include "console/models/state/shell_state.h"
#include "console/pages/common/bindings.h"

class QLineEdit;
class QHBoxLayout;
class QLayout;
class QPushButton;
class QVBoxLayout;

namespace cohort::console {

class DataTable;
class DetailPane;
class ElidedLabel;
class Label;
class ListWithDetail;
struct OpenLogs;

/// Everything that a screen draws from.
struct Snapshot {
  PlantStatePtr state = std::make_shared<const PlantState>();
  QList<Incident> incidents;  ///< of the state, by first cause
  ShellState shell = ShellState::kOffline;
  qint64 nowMs = 0;  ///< the present of the state: ages count up to it
  Zone zone = Zone::kUtc;
  std::optional<PastMoment> past;  ///< set while a past moment is shown
  AreaFilter area = {};            ///< Already applied to `incidents` on screens that use it.
  int incidentsElsewhere = 0;      ///< Number of open root causes that `area` hides.
  std::shared_ptr<const OpenLogs> logs = nullptr;  ///< Set if files are shown instead of a plant.
};

/// An item of a screen's "More" menu.
struct MenuCommand {
  CommandDraft draft;
  QString refusal = {};  ///< Reason why the command cannot apply to its target; may be empty.
};

class Page : public QWidget {
  Q_OBJECT

 public:
  /// The title, the count and the filter stand at the same place on every screen.
  Page(const QString& title, bool filtered, QWidget* parent = nullptr);

  const QString& title() const { return title_; }
  /// Replaces the title with tabs that lead to the other pages of the same screen. `pages` are
  /// their IDs and titles, and include this page.
  void setTabs(const QList<std::pair<QString, QString>>& pages);
  /// Draws the snapshot; called at most at the rate of batches and only while seen.
  void present(const Snapshot& snapshot);
  /// While it is not seen: it is not drawn, but must not keep an earlier state of a large plant.
  void follow(const Snapshot& snapshot) { snapshot_ = snapshot; }
  /// Opens what the id names; empty: the screen itself.
  virtual void open(const QString& id);
  void focusFilter();
  QString filterText() const;
  void setFilterText(const QString& text);
  /// Of the row that a person has selected; empty: none.
  virtual QString selectedId() const;
  /// True if the selected row is what open() selects for that id, which may be a name.
  virtual bool shows(const QString& id) const { return selectedId() == id; }
  /// Returns true if the screen limits its lists to Snapshot::area.
  virtual bool usesAreaFilter() const { return false; }
  virtual void focusMain() = 0;
  /// After an act or a dialog: the focus goes to the table that had it last, never to a button.
  void returnFocus();
  /// Shows the newest again, if this screen has something that follows the plant.
  virtual void followLatest() {}
  /// Closes the innermost thing that is open here. Returns false if there is none.
  virtual bool escape();
  /// Keys that act on this screen, for the register of all keys; they act only while it is seen.
  virtual QList<Binding> keys() { return {}; }
  /// Opens the selected row's detail, if this screen has one; a narrow window has it closed at
  /// first.
  void showDetail();
  /// The next pane in turn gets the focus.
  void focusNextPane();
  /// Returns the texts of the alarms that name the plant's open lost periods.
  QStringList openLostPeriods() const;

 signals:
  void commandWanted(const CommandDraft& draft);
  void batchWanted(const CommandBatch& batch);
  /// Opens the recall dialog. See RecallQuery::filter for the initial values.
  void recallWanted(const catalog::Arguments& filter);
  /// One that needs no second look.
  void commandGiven(const CommandDraft& draft);
  void goTo(const QString& page, const QString& id);
  /// Of the selected row, as one file.
  void evidenceWanted();

 protected:
  virtual void refresh() = 0;
  /// Opens the dialog for a command of the "More" menu. The default emits commandWanted().
  virtual void requestCommand(const CommandDraft& draft) { emit commandWanted(draft); }
  /// The table that the filter works on; its counts are shown in the header.
  void setFilteredTable(DataTable* table);
  virtual void filterChanged(const QString& text);

  const Snapshot& snapshot() const { return snapshot_; }
  const PlantState& state() const { return *snapshot_.state; }
  /// True where values are shown that may no longer hold.
  bool stale() const { return isStale(snapshot_.shell); }
  QVBoxLayout* content() const { return content_; }
  QHBoxLayout* headerSlot() const { return headerSlot_; }
  /// Fills the screen with a list and the detail of its selected row: side by side if the window is
  /// wide, else the detail opens by the button "Details" above it and by Return in the list.
  void addListWithDetail(QWidget* list, DetailPane* detail);
  void setCount(int shown, int all);
  void setFilterFault(const QString& fault);
  /// A button that is disabled, with the reason, while its command would be refused. It is wide
  /// enough for its text; if that changes, call fixWidth().
  QPushButton* addCommandButton(QLayout* row, const QString& text, CommandAction action);
  /// Changes the command whose permission applies to a button from addCommandButton().
  void setCommandAction(const QPushButton* button, CommandAction action);
  /// Adds a "More" button. Its menu lists those of `commands` that have no button of their own.
  QPushButton* addMoreButton(QLayout* row, std::function<QList<MenuCommand>()> commands);
  /// Hides a button that cannot apply to the selected kind of object. A button that is only
  /// unavailable for the moment should be disabled instead, so that its neighbours do not move.
  void setApplicable(QPushButton* button, bool isApplicable);
  Label* makeHeading(const QString& text);
  /// A button's own reason to be disabled is its property "refused".
  void updateCommandButtons();
  QList<DataTable*> tables() const;

 private:
  QString title_;
  Snapshot snapshot_;
  QVBoxLayout* content_;
  QHBoxLayout* header_;
  QHBoxLayout* headerSlot_;
  Label* count_;
  ElidedLabel* fault_;
  QLineEdit* filter_ = nullptr;
  DataTable* filteredTable_ = nullptr;
  ListWithDetail* listWithDetail_ = nullptr;
  QPushButton* evidence_ = nullptr;
  QList<std::pair<CommandAction, QPushButton*>> commandButtons_;
  QPointer<DataTable> lastTable_;  ///< had the focus last
  qint64 lastBeatMs_ = 0;
};

/// Gives the button the width of the longest of the texts that it will have.
void fixWidth(QPushButton* button, const QStringList& texts);

/// Returns the note that `count` cells were guarded against evaluation as formulas.
QString guardedCellsText(qint64 count);

/// Shows the result of an export in a message box. `fault` is empty if the file was written.
/// `caveats` are the reasons why the file may be incomplete.
void showWritten(QWidget* window, const QString& title, const QString& path, const QString& fault,
                 qint64 guardedCells = 0, const QStringList& caveats = {});

/// Reserves the space of a hidden button, so that its neighbours do not move under the pointer.
void keepSpaceWhenHidden(QPushButton* button, bool keepsSpace);

}  // namespace cohort::console

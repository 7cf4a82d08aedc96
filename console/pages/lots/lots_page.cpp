#include "console/pages/lots/lots_page.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/models/common/value_text.h"
#include "console/models/lots/late_lots.h"
#include "console/models/lots/lot_actions.h"
#include "console/models/operations/lot_batches.h"
#include "console/models/state/host_names.h"
#include "console/models/state/plan_time.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/common/list_with_detail.h"
#include "console/pages/common/slot_map.h"
#include "console/pages/common/splitter_moves.h"
#include "console/pages/history/run_window.h"
#include "console/pages/lots/lot_pane.h"
#include "console/pages/lots/wafer_history_view.h"
#include "console/pages/stations/station_gantt.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

/// Apart from those of other desks of the same plant.
constexpr quint64 kFirstWayQuestion = 7'000'000'000;
constexpr qint64 kAskEveryMs = 3'000;
/// Of a wide window's height, in hundredths.
constexpr int kTableShare = 55;

/// Makes room for the status column while the details take part of a narrow window. The details
/// show the selected lot's carrier and ETA.
void fitWipColumns(DataTable& table, const QWidget& details) {
  const bool isNarrow =
      !details.isHidden() && table.window()->width() < ListWithDetail::kWideLayoutMinWidth;
  const QList<Column>& columns = table.rows()->columns();
  for (int column = 0; column < columns.size(); ++column) {
    const QString& key = columns.at(column).key;
    if (key == u"carrier" || key == u"ready") table.setColumnHidden(column, isNarrow);
  }
  table.fitAnew();
}

QString wayKey() {
  return QStringLiteral("way");
}

}  // namespace

LotsPage::LotsPage(QWidget* parent)
    : Page(tr("Lots"), true, parent),
      plan_(planColumns()),
      desk_([this](const HistoryQuestion& question) { emit asked(question); }, kFirstWayQuestion) {
  makeSummary();
  left_ = new QSplitter(Qt::Vertical, this);
  left_->setChildrenCollapsible(false);
  left_->setHandleWidth(kGap);
  tabs_ = new QTabWidget(left_);
  tabs_->setDocumentMode(true);
  tabs_->setAccessibleName(tr("WIP, tools or completed lots"));
  table_ = new DataTable(&lots_, tr("WIP"), tabs_);
  overTable_ = new DataTable(&over_, tr("Completed lots"), tabs_);
  overTable_->setEmptyText(tr("No completed lots yet."));
  tabs_->addTab(table_, tr("WIP"));
  tabs_->addTab(makeStations(), tr("Tools"));
  tabs_->addTab(overTable_, tr("Completed"));
  for (const DataTable* table : {table_, overTable_}) {
    connect(table, &DataTable::currentIdChanged, this, [this](const QString& lot) {
      // One that goes from a table to the other one stays open.
      if (!lot.isEmpty() || selected() == nullptr) select(lot);
      if (!lot.isEmpty() && selected() != nullptr) gantt_->scrollToLot(*selected());
    });
  }
  connect(table_, &DataTable::selectedIdsChanged, this, [this] {
    // After a Ctrl-click, the current row may be the one that was deselected.
    const QStringList lots = table_->selectedIds();
    if (lots.size() == 1 && lots.first() != lot_ && tabs_->currentWidget() == table_)
      select(lots.first());
    refreshPane();
  });
  connect(tabs_, &QTabWidget::currentChanged, this, [this] { refresh(); });
  pane_ = new LotPane(this);
  connect(pane_, &LotPane::stepClicked, this, &LotsPage::compareRun);
  connect(pane_, &LotPane::viewChanged, this, &LotsPage::refreshPane);
  connect(pane_->slotMap(), &SlotMap::picked, this, &LotsPage::refreshPane);
  connect(pane_->history(), &WaferHistoryView::jobWanted, this,
          [this](qint64 job) { desk_.want(QStringLiteral("job"), LotDetailsQuery{lot_, job}); });
  makeCommands();
  addListWithDetail(left_, pane_);
  connect(findChild<ListWithDetail*>(), &ListWithDetail::detailOpened, this,
          [this] { fitWipColumns(*table_, *pane_); });
}

void LotsPage::placeStations() {
  const bool isWide = window()->width() >= ListWithDetail::kWideLayoutMinWidth;
  const int tab = tabs_->indexOf(stations_);
  if (isWide != (tab >= 0)) return;
  const bool isUsed = areStationsUsed();
  if (isWide) {
    tabs_->removeTab(tab);
    left_->addWidget(stations_);
    stations_->show();
    if (!wasMoved(*left_)) left_->setSizes({1'000 * kTableShare, 1'000 * (100 - kTableShare)});
  } else {
    tabs_->insertTab(1, stations_, tr("Tools"));
    if (isUsed) tabs_->setCurrentWidget(stations_);
  }
  if (isUsed) stations_->currentWidget()->setFocus();
}

bool LotsPage::areStationsUsed() const {
  const QWidget* const focus = window()->focusWidget();
  return focus != nullptr && stations_->isAncestorOf(focus);
}

bool LotsPage::areStationsSeen() const {
  return tabs_->indexOf(stations_) < 0 || tabs_->currentWidget() == stations_;
}

void LotsPage::resizeEvent(QResizeEvent* event) {
  Page::resizeEvent(event);
  placeStations();
  fitWipColumns(*table_, *pane_);
}

void LotsPage::makeSummary() {
  auto* row = new QHBoxLayout;
  row->setSpacing(kGap);
  summary_ = new Label(this);
  row->addWidget(summary_, 1);
  QPushButton* recall = addCommandButton(row, tr("Recall…"), CommandAction::kHoldLot);
  connect(recall, &QPushButton::clicked, this, [this] { emit recallWanted({}); });
  QPushButton* release = addCommandButton(row, tr("Start lots…"), CommandAction::kReleaseLots);
  connect(release, &QPushButton::clicked, this,
          [this] { emit commandWanted(draftOf(CommandAction::kReleaseLots, {})); });
  content()->addLayout(row);
}

QWidget* LotsPage::makeStations() {
  stations_ = new QStackedWidget(tabs_);
  gantt_ = new StationGantt(stations_);
  planTable_ = new DataTable(&plan_, tr("Tool jobs"), stations_);
  planTable_->setEmptyText(tr("No past or planned jobs."));
  stations_->addWidget(gantt_);
  stations_->addWidget(planTable_);
  const auto pick = [this](const QString& lot) {
    table_->clearSelection();
    select(lot);
  };
  connect(gantt_, &StationGantt::lotPicked, this, pick);
  connect(gantt_, &StationGantt::lotPicked, this, &Page::showDetail);
  connect(planTable_, &DataTable::currentIdChanged, this, [pick](const QString& job) {
    const QString lot = job.section(QLatin1Char(' '), 2);
    if (!lot.isEmpty()) pick(lot);
  });
  return stations_;
}

void LotsPage::makeCommands() {
  const QList<std::pair<CommandAction, QString>> acts = {
      {CommandAction::kHoldLot, tr("Hold…")},
      {CommandAction::kExpediteLot, tr("Priority…")},
      {CommandAction::kCancelLot, tr("Cancel lot…")},
      {CommandAction::kResumeLot, tr("Release hold…")},
      {CommandAction::kScrapWafers, tr("Scrap…")},
      {CommandAction::kMergeLots, tr("Merge…")},
      {CommandAction::kSplitLot, tr("Split…")},
      {CommandAction::kSendLotBack, tr("Rework…")},
      {CommandAction::kResolveLot, tr("Resolve…")}};
  for (const auto& [action, text] : acts) {
    QPushButton* button = addCommandButton(pane_->acts(), text, action);
    connect(button, &QPushButton::clicked, this,
            [this, act = action] { requestCommand(draftOf(act, lot_)); });
    acts_.append({action, button});
  }
  // The button needs the permission to edit routes, but "More" must still list that command.
  experiment_ = new QPushButton(tr("Experiment…"), this);
  experiment_->setFixedHeight(kButtonHeight);
  experiment_->setAutoDefault(false);
  experiment_->setFocusPolicy(Qt::TabFocus);
  pane_->waferActions()->addWidget(experiment_);
  connect(experiment_, &QPushButton::clicked, this, [this] {
    emit batchWanted(experimentBatch(state(), lot_, pane_->slotMap()->pickedSlots()));
  });
  more_ = addMoreButton(pane_->acts(), [this] {
    const QStringList lots = selectedLots();
    QList<MenuCommand> commands;
    for (const catalog::Command* command : commandsFor(catalog::Target::kLot)) {
      const CommandAction action = actionOf(*command);
      commands.append({draftOf(action, lot_), refusalOf(action, lots)});
    }
    return commands;
  });
  // Hidden buttons keep their space, so those that often do not apply go behind "More".
  constexpr qsizetype kCommonButtons = 3;
  for (const Act& act : acts_.mid(kCommonButtons)) {
    pane_->acts()->removeWidget(act.button);
    pane_->acts()->addWidget(act.button);
  }
}

QStringList LotsPage::selectedLots() const {
  const QStringList lots = table_->selectedIds();
  return lots.size() > 1 && tabs_->currentWidget() == table_ ? lots : QStringList();
}

QString LotsPage::refusalOf(CommandAction action, const QStringList& lots) const {
  if (lots.isEmpty()) return lotActionRefusal(action, selected(), way_);
  if (!appliesToSelection(action)) return tr("Select a single lot for this command.");
  return lots.size() > kMaxBatchLots ? tr("Select at most %1 lots.").arg(kMaxBatchLots) : QString();
}

void LotsPage::requestCommand(const CommandDraft& draft) {
  const QStringList lots = selectedLots();
  if (!lots.isEmpty()) {
    if (refusalOf(draft.action, lots).isEmpty())
      emit batchWanted(selectionBatch(snapshot().state, draft.action, lots));
    return;
  }
  CommandDraft single = draft;
  const QList<int> picked = pane_->slotMap()->pickedSlots();
  if (!picked.isEmpty() && commandOf(draft.action).field("slots") != nullptr) {
    single.arguments["slots"] = slotsArgument(picked);
  }
  emit commandWanted(single);
}

QList<Binding> LotsPage::keys() {
  return {{tr("Lots"), QKeySequence(QStringLiteral("B")),
           tr("Compare the lot's latest run with its baseline"), [this] { compareRun(0, 0); }}};
}

void LotsPage::compareRun(int step, qint64 trackInMs) {
  if (selected() == nullptr) return;
  constexpr quint64 kFirstRunQueryId = 21'000'000'000;
  if (runWindow_ == nullptr) {
    runWindow_ = new RunWindow([this](const HistoryQuestion& request) { emit asked(request); },
                               kFirstRunQueryId, this);
  }
  runWindow_->compare({lot_, step, trackInMs}, snapshot().zone);
}

void LotsPage::open(const QString& id) {
  if (id.isEmpty()) {
    focusMain();
    return;
  }
  refreshTables();
  const bool isListed = lots_.rowOf(id) >= 0 || over_.rowOf(id) >= 0;
  if (!isListed && findLot(state(), id) != nullptr) setFilterText({});
  const bool inPlant = lots_.rowOf(id) >= 0;
  tabs_->setCurrentWidget(inPlant ? table_ : overTable_);
  DataTable* const table = inPlant ? table_ : overTable_;
  table->selectId(id);
  select(id);
  showDetail();
  table->scrollTo(table->currentIndex(), QAbstractItemView::PositionAtCenter);
  focusMain();
}

void LotsPage::focusMain() {
  QWidget* const shown = tabs_->currentWidget();
  (shown == stations_ ? stations_->currentWidget() : shown)->setFocus();
}

QString LotsPage::selectedId() const {
  return selected() == nullptr || !selectedLots().isEmpty() ? QString() : lot_;
}

bool LotsPage::shows(const QString& id) const {
  const Lot* const lot = selected();
  return selectedId() == id && (lot == nullptr || snapshot().area.hasLot(state().plant.fab, *lot));
}

void LotsPage::toggleTwin() {
  if (areStationsSeen() && areStationsUsed()) {
    stations_->setCurrentIndex(1 - stations_->currentIndex());
  } else if (!areStationsSeen()) {
    tabs_->setCurrentWidget(stations_);
  }
  refresh();
  stations_->currentWidget()->setFocus();
}

void LotsPage::filterChanged(const QString& text) {
  const QString ofLots = lots_.setFilter(text);
  const QString ofStations = gantt_->setFilter(text);
  const QString ofFinished = over_.setFilter(text);
  const QWidget* const shown = tabs_->currentWidget();
  setFilterFault(shown == table_ ? ofLots : shown == stations_ ? ofStations : ofFinished);
  // The buttons must not act on a lot that the filter has hidden.
  if (shown != stations_ && lots_.rowOf(lot_) < 0 && over_.rowOf(lot_) < 0 && !lot_.isEmpty()) {
    select({});
  }
  refresh();
}

void LotsPage::select(const QString& lot) {
  if (lot != lot_) way_ = {};
  lot_ = lot;
  gantt_->setLot(lot);
  askedMs_ = 0;
  refreshPane();
}

const Lot* LotsPage::selected() const {
  return findLot(state(), lot_);
}

void LotsPage::refresh() {
  refreshSummary();
  refreshTables();
  if (areStationsSeen()) refreshPlan();
  // Beside a wide window's list there is room for a lot, and the first one is the latest.
  if (tabs_->indexOf(stations_) < 0) table_->selectFirstOnce();
  if (tabs_->currentWidget() == stations_) {
    setCount(int(gantt_->tracks().size()), gantt_->stationCount());
  } else {
    const SortedIndexModel& rows =
        tabs_->currentWidget() == table_ ? static_cast<const SortedIndexModel&>(lots_) : over_;
    setCount(rows.rowCount(), rows.totalCount());
  }
  refreshPane();
}

void LotsPage::refreshSummary() {
  const QString unknown = withHostNames(state().plant, state().lotsUnknown);
  table_->setEmptyText(unknown.isEmpty() ? tr("No lots yet. Click \"Start lots…\" to add some.")
                                         : unknown);
  if (!unknown.isEmpty()) {
    summary_->setText(unknown);
    return;
  }
  const Figures& f = state().figures;
  const LateLots late = lateLots(state());
  QStringList parts;
  if (late.inPlant > 0) parts += lateText(late);
  parts += tr("WIP %1").arg(late.inPlant);
  parts += f.planned > 0 ? tr("starts %1 of %2").arg(f.starts()).arg(f.planned)
                         : tr("starts %1").arg(f.starts());
  if (late.finished > 0) {
    parts += tr("on time %1").arg(percentText(double(late.finishedOnTime) / late.finished));
  }
  if (f.meanCycleMs > 0) parts += tr("mean cycle time %1").arg(plantHoursText(f.meanCycleMs));
  summary_->setText(parts.join(QStringLiteral(" · ")));
}

/// Updates the tables if the lots, their queue places, the forecast or the minute have changed.
void LotsPage::refreshTables() {
  const PlantState& now = state();
  const qint64 minute = plantNowMs(now) / kMinuteMs;
  const bool same = now.lots.isSharedWith(drawn_.lots) && now.outlook.plantMs == drawn_.outlookMs &&
                    minute == drawn_.minute && snapshot().zone == drawn_.zone &&
                    snapshot().area.name() == drawn_.area &&
                    now.figures.queuePlaces == drawn_.queuePlaces;
  if (same) return;
  const bool isOtherArea = snapshot().area.name() != drawn_.area;
  drawn_ = {now.lots,        now.outlook.plantMs,    minute,
            snapshot().zone, snapshot().area.name(), now.figures.queuePlaces};
  const int rowsBefore = lots_.rowCount();
  lots_.setState(snapshot().state, snapshot().zone,
                 [&](const Lot& lot) { return snapshot().area.hasLot(now.plant.fab, lot); });
  // A new lot may have a longer name or due date than the others.
  if (lots_.rowCount() > rowsBefore) table_->fitAnew();
  over_.setState(snapshot().state, snapshot().zone);
  // A lot that merely moves out of the area stays open.
  if (isOtherArea && !shows(lot_)) select({});
}

void LotsPage::refreshPlan() {
  gantt_->present(snapshot());
  if (stations_->currentWidget() != planTable_) return;
  plan_.assign(planRows(state(), gantt_->tracks(), snapshot().zone));
}

/// Requests the details periodically, and at once if the lot has changed or a command has ended.
void LotsPage::requestDetails(const Lot& lot) {
  const CommandRecord command =
      state().commands.isEmpty() ? CommandRecord() : state().commands.last();
  const bool hasChanged = !(lot == askedLot_) || !(command == askedCommand_);
  if (!hasChanged && snapshot().nowMs - askedMs_ < kAskEveryMs) return;
  // A reply that is still outstanding may predate the change.
  if (hasChanged && lot.name == askedLot_.name) desk_.forget(wayKey());
  askedLot_ = lot;
  askedCommand_ = command;
  askedMs_ = snapshot().nowMs;
  desk_.want(wayKey(), LotDetailsQuery{lot_});
  desk_.renew(wayKey());
}

/// Shows the selected lot. A past state has only the lot's row, and no details.
void LotsPage::refreshPane() {
  if (const QStringList lots = selectedLots(); !lots.isEmpty()) {
    pane_->presentSelection(state(), lots);
    return refreshCommands(lots);
  }
  const Lot* const lot = selected();
  const bool live = !snapshot().past && lot != nullptr;
  if (live) requestDetails(*lot);
  const LotDetails none = {};
  pane_->present(snapshot(), lot, live ? way_ : none);
  refreshCommands({});
}

void LotsPage::take(const HistoryAnswer& answer) {
  if (runWindow_ != nullptr) runWindow_->take(answer);
  const auto [key, question] = desk_.take(answer);
  if (key.isEmpty() || !answer.fault.isEmpty()) return;
  const auto* const asked = std::get_if<LotDetailsQuery>(&question);
  const auto* const way = std::get_if<LotDetails>(&answer.body);
  if (asked == nullptr || way == nullptr || asked->lot != lot_) return;
  if (asked->job != 0) return pane_->history()->setJobDetails(*way);
  if (*way == way_) return;
  way_ = *way;
  refreshPane();
}

void LotsPage::refreshCommands(const QStringList& lots) {
  const bool isInWip = !lots.isEmpty() || (selected() != nullptr && !isOver(*selected()));
  setApplicable(more_, isInWip);
  for (const Act& act : std::as_const(acts_)) {
    const QString refusal = refusalOf(act.action, lots);
    keepSpaceWhenHidden(act.button, isInWip);
    setApplicable(act.button,
                  refusal.isEmpty() || (!lots.isEmpty() && appliesToSelection(act.action)));
    act.button->setProperty("refused", refusal);
  }
  keepSpaceWhenHidden(experiment_, isInWip);
  setApplicable(experiment_, refusalOf(CommandAction::kSplitLot, lots).isEmpty());
  QString refusal = commandRefused(state(), snapshot().shell, CommandAction::kEditRoute);
  if (refusal.isEmpty() && pane_->slotMap()->pickedSlots().isEmpty()) {
    refusal = tr("Pick the wafers in the slot map first.");
  }
  experiment_->setEnabled(refusal.isEmpty());
  setTip(experiment_, refusal);
  updateCommandButtons();
}

}  // namespace cohort::console

#include "console/pages/equipment/equipment_page.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/equipment/family_rows.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/common/splitter_moves.h"
#include "console/pages/equipment/tool_tabs.h"
#include "console/pages/stations/station_pane.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr quint64 kFirstEquipmentQueryId = 72'000'000'000;
constexpr double kToolPaneShare = 0.37;
constexpr double kMaxFamiliesShare = 0.45;
constexpr int kMaxSmallFamilyCount = 3;
/// Widths of the lists below which they hide their secondary columns, and then further ones.
constexpr int kWideListsWidth = 1'100;
constexpr int kNarrowListsWidth = 720;

void setColumnsHidden(DataTable& table, const QString& keys, bool isHidden) {
  const QList<Column>& columns = table.rows()->columns();
  for (const QString& key : keys.split(u' ')) {
    const auto column = std::ranges::find(columns, key, &Column::key);
    table.setColumnHidden(int(column - columns.begin()), isHidden);
  }
}

QString withoutQueueSuffix(const QString& id) {
  return id.endsWith(kQueueLinkSuffix) ? id.chopped(kQueueLinkSuffix.size()) : id;
}

}  // namespace

EquipmentPage::EquipmentPage(QWidget* parent)
    : StationPage(tr("Equipment"), kFirstEquipmentQueryId, parent),
      families_(familyColumns()),
      tools_(stationColumns()) {
  auto* const splitter = new QSplitter(Qt::Horizontal, this);
  splitter->setChildrenCollapsible(false);
  splitter->setHandleWidth(kGap);
  lists_ = makeLists();
  splitter->addWidget(lists_);
  splitter->addWidget(pane());
  connect(splitter, &QSplitter::splitterMoved, this, &EquipmentPage::fitLists);
  content()->addWidget(splitter, 1);
  pane()->setEmptyText(tr("Select a tool to see its state, PMs, recipes, materials and messages."));
  tabs_ = new ToolTabs(pane(), [this](QLayout* row, const QString& text, CommandAction action) {
    return addCommandButton(row, text, action);
  });
  connect(tabs_, &ToolTabs::asked, this, &StationPage::asked);
  connect(tabs_, &ToolTabs::commandWanted, this, &Page::commandWanted);
  connect(tabs_, &ToolTabs::recallWanted, this, &Page::recallWanted);
  connect(tabs_, &ToolTabs::lotOpened, this,
          [this](const QString& lot) { emit goTo(QStringLiteral("lots"), lot); });
  connect(tabs_, &ToolTabs::buttonsChanged, this, [this] { updateCommandButtons(); });
}

QWidget* EquipmentPage::makeLists() {
  auto* const lists = new QWidget(this);
  auto* const column = new QVBoxLayout(lists);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(kGap / 2);
  familyTable_ = new DataTable(&families_, tr("Families"), lists);
  familyTable_->setEmptyText(tr("No tools yet. Waiting for the scheduling service."));
  column->addWidget(familyTable_);
  auto* const heading = new QHBoxLayout;
  heading->setSpacing(kGap);
  toolsHeading_ = new ElidedLabel(lists);
  toolsHeading_->setFont(strongFont());
  toolsHeading_->setFixedHeight(kButtonHeight);
  toolsHeading_->setText(tr("All tools"));
  heading->addWidget(toolsHeading_, 1);
  allFamilies_ = new QPushButton(tr("Show all tools"), lists);
  allFamilies_->setFixedHeight(kButtonHeight);
  allFamilies_->setAutoDefault(false);
  allFamilies_->setFocusPolicy(Qt::TabFocus);
  allFamilies_->hide();
  setTip(allFamilies_, tr("Lists the tools of all families (Esc)"));
  heading->addWidget(allFamilies_);
  column->addLayout(heading);
  toolTable_ = new DataTable(&tools_, tr("Tools"), lists);
  toolTable_->setEmptyText(tr("No tools."));
  column->addWidget(toolTable_, 1);
  setFilteredTable(toolTable_);
  for (DataTable* const table : {familyTable_, toolTable_}) {
    table->setSelectionMode(QAbstractItemView::SingleSelection);
  }
  connect(allFamilies_, &QPushButton::clicked, this, &EquipmentPage::showAllFamilies);
  connect(familyTable_, &DataTable::currentIdChanged, this, &EquipmentPage::setFamily);
  connect(familyTable_, &DataTable::openRequested, this, [this] { toolTable_->setFocus(); });
  connect(toolTable_, &DataTable::currentIdChanged, this, &EquipmentPage::setTool);
  connect(toolTable_, &DataTable::openRequested, this, [this] { tabs_->focusTabBar(); });
  return lists;
}

void EquipmentPage::open(const QString& id) {
  const QString name = withoutQueueSuffix(id);
  const QString family = stationFamilies(state()).value(name, name);
  if (families_.rowOf(family) >= 0) {
    setFilterText({});
    if (familyTable_->isHidden() && family != name) {
      showAllFamilies();
    } else {
      familyTable_->selectId(family);
    }
    toolTable_->selectId(name);
    if (name != id) tabs_->openQueueTab();
  }
  focusMain();
}

bool EquipmentPage::shows(const QString& id) const {
  return selectedId() == withoutQueueSuffix(id) || family_ == id;
}

void EquipmentPage::focusMain() {
  toolTable_->setFocus();
}

bool EquipmentPage::escape() {
  if (Page::escape()) return true;
  if (family_.isEmpty()) return false;
  showAllFamilies();
  return true;
}

void EquipmentPage::take(const HistoryAnswer& answer) {
  StationPage::take(answer);
  tabs_->take(answer);
}

void EquipmentPage::showAllFamilies() {
  // A table without a current row selects its first one when it gets the focus.
  if (familyTable_->hasFocus() || allFamilies_->hasFocus()) focusMain();
  familyTable_->selectionModel()->clear();
}

void EquipmentPage::setFamily(const QString& family) {
  family_ = family;
  toolsHeading_->setText(family.isEmpty() ? tr("All tools") : tr("Tools of %1").arg(family));
  allFamilies_->setVisible(!family.isEmpty());
  const QString tool = toolTable_->currentId();
  assignTools();
  tools_.resort();
  toolTable_->fitAnew();
  if (!toolTable_->selectId(tool) && !family.isEmpty()) toolTable_->selectId(tools_.idAt(0));
  toolTable_->scrollTo(toolTable_->currentIndex());
}

void EquipmentPage::setTool(const QString& tool) {
  pane()->setStation(tool);
  showStation();
  tabs_->present(snapshot());
  updateCommandButtons();
}

/// Searches the tools of all families.
void EquipmentPage::filterChanged(const QString& text) {
  if (!text.isEmpty()) showAllFamilies();
  Page::filterChanged(text);
  if (!text.isEmpty() && toolTable_->currentId().isEmpty()) toolTable_->selectId(tools_.idAt(0));
}

void EquipmentPage::resizeEvent(QResizeEvent* event) {
  Page::resizeEvent(event);
  auto* const splitter = static_cast<QSplitter*>(lists_->parentWidget());
  if (!wasMoved(*splitter)) {
    const int detail = std::max(int(splitter->width() * kToolPaneShare), kSidePanelWidth);
    splitter->setSizes({splitter->width() - detail - kGap, detail});
  }
  fitLists();
}

void EquipmentPage::fitLists() {
  const int maxRows = std::max(int(height() * kMaxFamiliesShare) / kRowHeight - 1, 2);
  familyTable_->setVisibleRows(std::clamp(families_.rowCount(), 2, maxRows));
  // If most families have a single tool, their rows would only repeat those of the tools.
  const Figures& figures = state().figures;
  familyTable_->setHidden(4 * figures.families.size() > 3 * figures.stations.size() &&
                          figures.families.size() > kMaxSmallFamilyCount);
  const int room = lists_->width();
  setColumnsHidden(*toolTable_, QStringLiteral("area step"), true);
  setColumnsHidden(*toolTable_, QStringLiteral("left jobs available"), room < kWideListsWidth);
  setColumnsHidden(*toolTable_, QStringLiteral("family waiting used"), room < kNarrowListsWidth);
  setColumnsHidden(*familyTable_, QStringLiteral("area queued held pm"), room < kNarrowListsWidth);
  toolTable_->fitAnew();
  familyTable_->fitAnew();
}

bool EquipmentPage::areRowsCurrent() const {
  const PlantState& before = *drawn_.state;
  const Figures& figures = state().figures;
  return figures.stations.isSharedWith(before.figures.stations) &&
         figures.plantMs == before.figures.plantMs && figures.families == before.figures.families &&
         state().alarms.alarms.isSharedWith(before.alarms.alarms) && snapshot().area == drawn_.area;
}

void EquipmentPage::assignTools() {
  tools_.assign(stationRows(state(), [this](const QString& station, const QString& family) {
    return snapshot().area.hasStation(station) && (family_.isEmpty() || family == family_);
  }));
}

void EquipmentPage::refresh() {
  if (!areRowsCurrent()) {
    const int familyCount = families_.rowCount();
    const bool isOtherArea = !(snapshot().area == drawn_.area);
    families_.assign(familyRows(state(), snapshot().area));
    assignTools();
    if (isOtherArea) {
      families_.resort();
      tools_.resort();
      if (toolTable_->currentId().isEmpty()) toolTable_->selectId(tools_.idAt(0));
    }
    if (families_.rowCount() != familyCount) fitLists();
    toolTable_->selectFirstOnce();
  }
  drawn_ = snapshot();
  showStation();
  tabs_->present(snapshot());
}

}  // namespace cohort::console

#include "console/pages/stations/overview_page.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/groups/services_text.h"
#include "console/models/incidents/attention_rows.h"
#include "console/models/news/news_text.h"
#include "console/models/operations/approval_text.h"
#include "console/models/state/plant_plan.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/hosts/services_drawer.h"
#include "console/pages/stations/key_figures.h"
#include "console/pages/stations/plant_legend.h"
#include "console/pages/stations/plant_view.h"
#include "console/pages/stations/station_pane.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kNewsShown = 200;
constexpr qint64 kWhatIfHourMs = 3'600'000;
/// One of so many rows that find room in the page's height is for what needs attention.
constexpr int kAttentionPart = 7;

QList<Column> latestColumns() {
  return {{tr("Time"), QStringLiteral("at"), true, 12},
          {tr("Event"), QStringLiteral("what"), false, 40}};
}

/// What an empty list of things that need attention means.
QString calmText(const Snapshot& snapshot) {
  if (isStale(snapshot.shell)) return tr("Unknown: the data is stale.");
  if (!areAlarmsKnown(*snapshot.state)) return tr("Alarm status is unknown.");
  const int count = countUnacknowledged(snapshot.incidents);
  return count > 0 ? tr("0 active, %1 unacknowledged (see Incidents)").arg(count)
                   : tr("Nothing needs attention.");
}

bool appliesTo(CommandAction action, const StationState& station) {
  const bool isOut = !station.level.isEmpty() && station.level != u"utilized";
  if (action == CommandAction::kTakeVehicleOut) return isVehicle(station.kind) && !isOut;
  if (action == CommandAction::kBringVehicleBack) return isVehicle(station.kind) && isOut;
  // A productive station may have a pending PM, which returning it to production cancels.
  return action != CommandAction::kSetStationStandby || station.state != u"standby";
}

}  // namespace

OverviewPage::OverviewPage(QWidget* parent)
    : Page(tr("Overview"), true, parent),
      stations_(stationColumns()),
      attention_(attentionColumns()),
      news_(latestColumns()) {
  figures_ = new KeyFigures(this);
  content()->addWidget(figures_);
  auto* columns = new QHBoxLayout;
  columns->setSpacing(kGap);
  columns->addWidget(makeLeft(), 1);
  columns->addWidget(makeRight());
  content()->addLayout(columns, 1);
  content()->addLayout(makeFoot());
  makeActions();
  services_ = new ServicesDrawer(this);
  connect(services_, &ServicesDrawer::memberOpened, this,
          [this](const QString& service) { emit goTo(QStringLiteral("groups"), service); });
}

QWidget* OverviewPage::makeLeft() {
  twins_ = new QStackedWidget(this);
  plant_ = new PlantView(&picture_, twins_);
  twins_->addWidget(plant_);
  stationTable_ = new DataTable(&stations_, tr("Stations"), twins_);
  stationTable_->setEmptyText(tr("No stations yet. Waiting for the scheduling service."));
  twins_->addWidget(stationTable_);
  connect(plant_, &PlantView::opened, this, &OverviewPage::openStation);
  connect(stationTable_, &DataTable::openRequested, this, &OverviewPage::openStation);
  connect(plant_, &PlantView::currentStationChanged, this, [this](const QString& station) {
    if (!station_->station().isEmpty() && !station.isEmpty()) openStation(station);
  });
  return twins_;
}

QWidget* OverviewPage::makeRight() {
  auto* right = new QWidget(this);
  right->setFixedWidth(kSidePanelWidth);
  auto* box = new QVBoxLayout(right);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap / 2);
  box->addWidget(makeHeading(tr("Needs attention")));
  attentionTable_ = new DataTable(&attention_, tr("Needs attention"), right);
  connect(attentionTable_, &DataTable::openRequested, this, &OverviewPage::openAttention);
  box->addWidget(attentionTable_);
  lower_ = new QStackedWidget(right);
  auto* news = new QWidget(lower_);
  auto* newsBox = new QVBoxLayout(news);
  newsBox->setContentsMargins(0, 0, 0, 0);
  newsBox->setSpacing(kGap / 2);
  newsBox->addWidget(makeHeading(tr("Latest news")));
  newsTable_ = new DataTable(&news_, tr("Latest news"), news);
  newsTable_->setEmptyText(tr("No news since this console started."));
  connect(newsTable_, &DataTable::openRequested, this,
          [this](const QString& id) { emit goTo(QStringLiteral("news"), id); });
  newsBox->addWidget(newsTable_, 1);
  lower_->addWidget(news);
  station_ = new StationPane(lower_);
  connect(station_, &StationPane::asked, this, &OverviewPage::asked);
  connect(station_, &StationPane::goTo, this, &Page::goTo);
  lower_->addWidget(station_);
  box->addWidget(lower_, 1);
  return right;
}

QLayout* OverviewPage::makeFoot() {
  auto* foot = new QHBoxLayout;
  foot->setSpacing(kGap);
  servicesButton_ = new QPushButton(tr("Services"), this);
  servicesButton_->setCheckable(true);
  servicesButton_->setAutoDefault(false);
  servicesButton_->setFixedHeight(kButtonHeight);
  setTip(servicesButton_, tr("Shows which service runs on which host."));
  connect(servicesButton_, &QPushButton::toggled, this, &OverviewPage::openServices);
  foot->addWidget(servicesButton_);
  servicesText_ = new ElidedLabel(this);
  foot->addWidget(servicesText_, 1);
  auto* legend = new PlantLegend(this);
  legend->setLotsPerBrick(plant_->lotsPerBrick());
  connect(plant_, &PlantView::scaleChanged, legend, &PlantLegend::setLotsPerBrick);
  foot->addWidget(legend);
  return foot;
}

void OverviewPage::addAct(const QString& text, CommandAction action) {
  QPushButton* const button = addCommandButton(station_->acts(), text, action);
  acts_.append({action, button});
  connect(button, &QPushButton::clicked, this,
          [this, action] { emit commandWanted(draftOf(action, station_->station())); });
}

void OverviewPage::makeActions() {
  operate_ = new QPushButton(tr("Operate"), this);
  operate_->setFixedHeight(kButtonHeight);
  operate_->setAutoDefault(false);
  setTip(operate_, tr("Shows this tool's dispatch list, for track-in and track-out."));
  connect(operate_, &QPushButton::clicked, this,
          [this] { emit goTo(QStringLiteral("operate"), station_->station()); });
  station_->acts()->addWidget(operate_);
  addAct(tr("Log down…"), CommandAction::kSetStationDown);
  addAct(tr("Return to production…"), CommandAction::kSetStationStandby);
  addAct(tr("Take out…"), CommandAction::kTakeVehicleOut);
  addAct(tr("Return to service…"), CommandAction::kBringVehicleBack);
  whatIf_ = new QPushButton(tr("Simulate downtime"), this);
  whatIf_->setFixedHeight(kButtonHeight);
  whatIf_->setAutoDefault(false);
  auto* lengths = new QMenu(whatIf_);
  const QList<std::pair<int, QString>> choices = {
      {1, tr("1 hour")}, {4, tr("4 hours")}, {8, tr("8 hours (one shift)")}, {24, tr("1 day")}};
  for (const auto& [hours, text] : choices) {
    lengths->addAction(text, this,
                       [this, length = hours * kWhatIfHourMs] { station_->requestWhatIf(length); });
  }
  whatIf_->setMenu(lengths);
  station_->acts()->addWidget(whatIf_);
  addMoreButton(station_->acts(), [this] {
    QList<MenuCommand> commands;
    const StationState* const station = findStation(state(), station_->station());
    if (station == nullptr) return commands;
    using catalog::Target;
    const Target kind = isVehicle(station->kind) ? Target::kVehicle : Target::kStation;
    for (const catalog::Command* command : commandsFor(kind)) {
      commands.append({draftOf(actionOf(*command), station->name)});
    }
    return commands;
  });
}

void OverviewPage::focusMain() {
  twins_->currentWidget()->setFocus();
}

void OverviewPage::open(const QString& id) {
  if (plant_->select(id)) openStation(id);
  focusMain();
}

QString OverviewPage::selectedId() const {
  return station_->station();
}

void OverviewPage::openStation(const QString& station) {
  station_->setStation(station);
  plant_->setOpen(station);
  lower_->setCurrentIndex(station.isEmpty() ? 0 : 1);
  station_->present(snapshot());
  showActs();
  updateCommandButtons();
}

void OverviewPage::openServices(bool open) {
  services_->setVisible(open);
  services_->raise();
  services_->present(snapshot().state, stale());
  services_->place(servicesButton_->y() - kGap / 2);
}

bool OverviewPage::escape() {
  if (servicesButton_->isChecked()) {
    servicesButton_->setChecked(false);
    return true;
  }
  if (!station_->station().isEmpty()) {
    openStation({});
    focusMain();
    return true;
  }
  return Page::escape();
}

void OverviewPage::toggleTwin() {
  twins_->setCurrentIndex(1 - twins_->currentIndex());
  refresh();
  if (twins_->currentWidget() == stationTable_) {
    stationTable_->selectId(plant_->currentStation());
  } else {
    plant_->select(stationTable_->currentId());
  }
  focusMain();
}

void OverviewPage::take(const HistoryAnswer& answer) {
  station_->take(answer);
}

void OverviewPage::openAttention(const QString& id) {
  const QString kind = id.section(QLatin1Char(' '), 0, 0);
  const QString rest = id.section(QLatin1Char(' '), 1);
  if (kind == QStringLiteral("incident")) emit goTo(QStringLiteral("incidents"), rest);
  if (kind == QStringLiteral("lots")) emit goTo(QStringLiteral("lots"), rest);
  if (kind == QStringLiteral("command")) emit goTo(QStringLiteral("groups"), QString());
  const ApprovalRequest* const request = findApproval(state(), rest);
  if (kind != QStringLiteral("approval") || request == nullptr) return;
  if (const auto draft = nextStepFor(state(), *request)) emit commandWanted(*draft);
}

void OverviewPage::filterChanged(const QString& text) {
  filter_ = text.trimmed();
  setFilterFault(stations_.setFilter(text));
  refresh();
}

void OverviewPage::resizeEvent(QResizeEvent* event) {
  Page::resizeEvent(event);
  attentionTable_->setVisibleRows(std::max(height() / kRowHeight / kAttentionPart, 2));
  services_->place(servicesButton_->y() - kGap / 2);
}

/// The table is made only if it is seen, or says what the filter finds.
void OverviewPage::showStations() {
  picture_.setState(snapshot().state, snapshot().zone);
  plant_->setStale(stale());
  const int all = picture_.rowCount();
  const bool filtered = !filter_.isEmpty();
  if (filtered || twins_->currentWidget() == stationTable_) {
    stations_.assign(stationRows(state()));
  }
  // A table that is not seen has no beat, and would keep what the filter finds no more.
  if (twins_->currentWidget() == plant_ && stations_.orderIsHeld()) stations_.resort();
  if (!filtered) {
    plant_->setFound({});
    setCount(all, all);
    return;
  }
  QSet<QString> found;
  for (int row = 0; row < stations_.rowCount(); ++row) found.insert(stations_.idAt(row));
  plant_->setFound(found);
  setCount(int(found.size()), all);
}

/// Shows the buttons that apply to the open station.
void OverviewPage::showActs() {
  const StationState* const station = findStation(state(), station_->station());
  for (const auto& [action, button] : std::as_const(acts_)) {
    setApplicable(button, station != nullptr && appliesTo(action, *station));
  }
  const FabInfo& fab = state().plant.fab;
  const auto tool = std::ranges::find(fab.stations, station_->station(), &FabStation::name);
  setApplicable(operate_, tool != fab.stations.cend() && needsTrackIn(fab, *tool));
  const bool live = snapshot().shell == ShellState::kLive && !state().recorded;
  whatIf_->setEnabled(live && station != nullptr);
  setTip(whatIf_, live ? tr("Compares forecasts with and without an outage of this station.")
                       : tr("Simulation requires live data."));
}

/// The newest first, as sentences. Costs no work if there are no new ones.
void OverviewPage::showNews() {
  const NewsRow newest = state().news.isEmpty() ? NewsRow() : state().news.last();
  if (newest == newestNews_ && snapshot().zone == newsZone_) return;
  newestNews_ = newest;
  newsZone_ = snapshot().zone;
  const qsizetype first = std::max<qsizetype>(state().news.size() - kNewsShown, 0);
  const QList<NewsRow> latest = displayableNews(state().news.mid(first));
  QList<TableRow> rows;
  for (auto row = latest.crbegin(); row != latest.crend(); ++row) {
    if (row->gapTo != 0 || isTrackingCommand(*row)) continue;
    Cell time = momentCell(timeText(row->atMs, snapshot().zone), row->atMs);
    time.tip = dateTimeText(row->atMs, snapshot().zone);
    rows.append({QString::number(row->number), {time, cellOf(newsSentence(state().plant, *row))}});
  }
  news_.assign(rows);
  news_.resort();
}

void OverviewPage::refresh() {
  figures_->setState(snapshot().state, stale());
  showStations();
  const QList<TableRow> attention =
      attentionRows(state(), snapshot().incidents, snapshot().zone, snapshot().nowMs) +
      approvalRows(state());
  attentionTable_->setEmptyText(calmText(snapshot()));
  attention_.assign(attention);
  attention_.resort();
  const ServicesLine services = servicesLine(state());
  servicesText_->setText(stale() ? tr("last known: %1").arg(services.text) : services.text);
  servicesText_->setFont(services.isComplete ? textFont() : strongFont());
  services_->present(snapshot().state, stale());
  showActs();
  if (station_->station().isEmpty()) {
    showNews();
  } else {
    station_->present(snapshot());
  }
}

}  // namespace cohort::console

#include "console/pages/stations/overview_page.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/equipment/wip_by_op.h"
#include "console/models/groups/services_text.h"
#include "console/models/incidents/attention_rows.h"
#include "console/models/news/news_text.h"
#include "console/models/operations/approval_text.h"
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
constexpr quint64 kFirstStationQueryId = 3'000'000'000'000ULL;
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
  if (count > 0) return tr("0 active, %1 unacknowledged (see Incidents)").arg(count);
  if (!snapshot.area.isActive()) return tr("Nothing needs attention.");
  return tr("Nothing needs attention in %1.").arg(snapshot.area.name());
}

}  // namespace

OverviewPage::OverviewPage(QWidget* parent)
    : StationPage(tr("Overview"), kFirstStationQueryId, parent),
      stations_(stationColumns()),
      ops_(wipByOpColumns()),
      attention_(attentionColumns()),
      news_(latestColumns()) {
  figures_ = new KeyFigures(this);
  content()->addWidget(figures_);
  auto* columns = new QHBoxLayout;
  columns->setSpacing(kGap);
  main_ = new QStackedWidget(this);
  main_->addWidget(makeMap());
  main_->addWidget(makeOps());
  columns->addWidget(main_, 1);
  columns->addWidget(makeRight());
  content()->addLayout(columns, 1);
  content()->addLayout(makeFoot());
  setTip(addScreenButton(tr("Equipment"), QStringLiteral("equipment")),
         tr("Shows this tool's PMs, recipes, materials and messages."));
  scope_ = new Label(this);
  headerSlot()->addWidget(scope_);
  services_ = new ServicesDrawer(this);
  connect(services_, &ServicesDrawer::memberOpened, this,
          [this](const QString& service) { emit goTo(QStringLiteral("groups"), service); });
}

QWidget* OverviewPage::makeMap() {
  plant_ = new PlantView(&picture_, this);
  connect(plant_, &PlantView::opened, this, &OverviewPage::openStation);
  connect(plant_, &PlantView::currentStationChanged, this, [this](const QString& station) {
    if (!selectedId().isEmpty() && !station.isEmpty()) openStation(station);
  });
  return plant_;
}

QWidget* OverviewPage::makeOps() {
  opTable_ = new DataTable(&ops_, tr("Lots by op"), this);
  opTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  opTable_->setEmptyText(tr("No ops in this area."));
  connect(opTable_, &DataTable::openRequested, this, [this](const QString& id) {
    const QString lot = firstLotOf(ops_.itemAt(ops_.rowOf(id)));
    if (!lot.isEmpty()) emit goTo(QStringLiteral("lots"), lot);
  });
  start_ = addCommandButton(headerSlot(), tr("Start lots…"), CommandAction::kReleaseLots);
  connect(start_, &QPushButton::clicked, this,
          [this] { emit commandWanted(draftOf(CommandAction::kReleaseLots, {})); });
  mapButton_ = new QPushButton(tr("Tool map"), this);
  mapButton_->setCheckable(true);
  mapButton_->setAutoDefault(false);
  mapButton_->setFixedHeight(kButtonHeight);
  headerSlot()->addWidget(mapButton_);
  connect(mapButton_, &QPushButton::toggled, this, &OverviewPage::refresh);
  return opTable_;
}

/// Shows a hand-operated line as lots by op, unless the user has asked for the map.
bool OverviewPage::showOps() {
  const bool isLine = state().plant.fab.hasManualTransport;
  setApplicable(start_, isLine);
  setApplicable(mapButton_, isLine);
  const bool showsOps = isLine && !mapButton_->isChecked();
  main_->setCurrentIndex(showsOps ? 1 : 0);
  legend_->setVisible(!showsOps);
  if (!showsOps) return false;
  const bool isCurrent = opsState_ != nullptr && opsArea_ == snapshot().area &&
                         opsState_->lots.isSharedWith(state().lots) &&
                         opsState_->plant.fab.routes.isSharedWith(state().plant.fab.routes);
  opsState_ = snapshot().state;
  opsArea_ = snapshot().area;
  if (!isCurrent) {
    ops_.assign(wipByOpRows(state(), opsArea_));
    ops_.resort();
  }
  setCount(ops_.rowCount(), ops_.totalCount());
  return true;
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
  newsTable_->setEmptyText(tr("No news. Routine moves are on the News screen."));
  connect(newsTable_, &DataTable::openRequested, this,
          [this](const QString& id) { emit goTo(QStringLiteral("news"), id); });
  newsBox->addWidget(newsTable_, 1);
  lower_->addWidget(news);
  lower_->addWidget(pane());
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
  legend_ = legend;
  return foot;
}

void OverviewPage::focusMain() {
  main_->currentWidget()->setFocus();
}

void OverviewPage::open(const QString& id) {
  mapButton_->setChecked(true);
  if (plant_->select(id)) openStation(id);
  focusMain();
}

void OverviewPage::openStation(const QString& station) {
  pane()->setStation(station);
  plant_->setOpen(station);
  lower_->setCurrentIndex(station.isEmpty() ? 0 : 1);
  showStation();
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
  if (!selectedId().isEmpty()) {
    openStation({});
    focusMain();
    return true;
  }
  return Page::escape();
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
  const QString ofOps = ops_.setFilter(text);
  const QString ofStations = stations_.setFilter(text);
  setFilterFault(main_->currentWidget() == opTable_ ? ofOps : ofStations);
  refresh();
}

void OverviewPage::resizeEvent(QResizeEvent* event) {
  Page::resizeEvent(event);
  attentionTable_->setVisibleRows(std::max(height() / kRowHeight / kAttentionPart, 2));
  services_->place(servicesButton_->y() - kGap / 2);
}

/// Dims the stations that do not match the filter, or are in another area.
void OverviewPage::showStations() {
  picture_.setState(snapshot().state, snapshot().zone);
  plant_->setStale(stale());
  const int all = picture_.rowCount();
  if (filter_.isEmpty() && !snapshot().area.isActive()) {
    plant_->setFound({});
    setCount(all, all);
    return;
  }
  QSet<QString> found;
  if (filter_.isEmpty()) {
    for (int row = 0; row < all; ++row) found.insert(picture_.nameAt(row));
  } else {
    stations_.assign(stationRows(state()));
    if (stations_.orderIsHeld()) stations_.resort();
    for (int row = 0; row < stations_.rowCount(); ++row) found.insert(stations_.idAt(row));
  }
  found.removeIf([this](const QString& station) { return !snapshot().area.hasStation(station); });
  plant_->setFound(found);
  setCount(int(found.size()), all);
}

/// Lists the notable postings, newest first. Costs little if there are no new ones.
void OverviewPage::showNews() {
  const bool hasChanged = latest_.update(state());
  if (!hasChanged && snapshot().zone == newsZone_ && snapshot().area == newsArea_) return;
  newsZone_ = snapshot().zone;
  newsArea_ = snapshot().area;
  const QList<NewsRow>& latest = latest_.rows();
  QList<TableRow> rows;
  for (auto row = latest.crbegin(); row != latest.crend() && rows.size() < kNewsShown; ++row) {
    if (!newsArea_.hasPosting(state(), *row)) continue;
    Cell time = momentCell(timeText(row->atMs, newsZone_), row->atMs);
    time.tip = dateTimeText(row->atMs, newsZone_);
    rows.append({QString::number(row->number), {time, cellOf(newsSentence(state().plant, *row))}});
  }
  news_.assign(rows);
  news_.resort();
}

void OverviewPage::refresh() {
  figures_->setState(snapshot().state, stale());
  if (!showOps()) showStations();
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
  showStation();
  showNews();
  const QString scope = tr("Figures: all areas · Incidents elsewhere: %1");
  scope_->setText(snapshot().area.isActive() ? scope.arg(snapshot().incidentsElsewhere)
                                             : QString());
}

}  // namespace cohort::console

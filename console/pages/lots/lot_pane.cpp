#include "console/pages/lots/lot_pane.h"

#include <QPushButton>
#include <QSet>
#include <QTabBar>
#include <QVBoxLayout>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/lots/late_lots.h"
#include "console/models/lots/lot_status.h"
#include "console/models/lots/lot_tables.h"
#include "console/models/lots/route_progress.h"
#include "console/models/news/news_text.h"
#include "console/models/state/plan_time.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/common/slot_map.h"
#include "console/pages/lots/route_line.h"
#include "console/pages/lots/wafer_history_view.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kVisibleNewsRows = 6;
constexpr qsizetype kMaxNamedLots = 50;

QList<Column> newsColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 12},
          {tr("Event"), QStringLiteral("what"), false, 34}};
}

/// Returns a text such as "ETA ~18:20 (17:50 to 19:05), due 17:14, 1.1 h late".
QString timesText(const PlantState& state, const Lot& lot, Zone zone) {
  QStringList parts;
  if (lot.finishedMs != 0) {
    parts += tr("ended %1").arg(planTimeText(state, lot.finishedMs, zone));
  } else if (const LotEta* const ready = findEta(state.outlook, lot.name);
             ready != nullptr && lot.stage != LotStage::kHeld) {
    const QString first = planTimeText(state, ready->firstMs, zone);
    const QString last = planTimeText(state, ready->lastMs, zone);
    parts += tr("ETA %1").arg(etaText(state, lot, zone));
    if (first != last) parts.last() += tr(" (%1 to %2)").arg(first, last);
  }
  if (lot.dueMs != 0) parts += tr("due %1").arg(planTimeText(state, lot.dueMs, zone));
  const std::optional<qint64> slack = slackOf(state, lot);
  if (!slack && isLate(state, lot)) parts += tr("at risk (no ETA)");
  if (slack && *slack < 0) parts += slackText(*slack);
  if (slack && *slack >= 0) parts += tr("slack %1").arg(slackText(*slack));
  if (lot.deadlineMs != 0 && lot.finishedMs == 0 && lot.stage != LotStage::kProcessing) {
    parts += tr("queue-time limit %1").arg(planTimeText(state, lot.deadlineMs, zone));
  }
  const QString text = parts.join(QStringLiteral(", "));
  return text.left(1).toUpper() + text.mid(1);
}

/// Returns a text such as "Product A, hot, split from A-060".
QString kindText(const Lot& lot) {
  QStringList parts{tr("Product %1").arg(lot.product)};
  if (priorityText(lot) == lot.priority && !lot.priority.isEmpty()) parts += lot.priority;
  if (!lot.parent.isEmpty()) parts += tr("split from %1").arg(lot.parent);
  if (!lot.route.isEmpty()) parts += tr("on an earlier route version");
  return parts.join(QStringLiteral(", "));
}

}  // namespace

LotPane::LotPane(QWidget* parent)
    : DetailPane(parent),
      why_(addText()),
      holds_(addText()),
      times_(addText()),
      wafers_(addText()),
      lastNote_(addText()),
      slotMap_(new SlotMap(this)),
      views_(new QTabBar(this)),
      routeView_(new QWidget(this)),
      route_(new RouteLine(routeView_)),
      allSteps_(new QPushButton(tr("All ops"), this)),
      history_(new WaferHistoryView(this)),
      news_(newsColumns()),
      newsTable_(new DataTable(&news_, tr("Lot events"), this)) {
  holds_->setFont(strongFont());
  content()->addWidget(slotMap_);
  makeViews();
}

void LotPane::makeViews() {
  views_->setAccessibleName(tr("Route or history"));
  views_->setExpanding(false);
  views_->setDrawBase(false);
  for (const QString& name : {tr("Route"), tr("History")}) views_->addTab(name);
  allSteps_->setCheckable(true);
  allSteps_->setAutoDefault(false);
  allSteps_->setFixedHeight(kButtonHeight);
  auto* const header = new QHBoxLayout;
  header->addWidget(views_, 1);
  header->addWidget(allSteps_);
  content()->insertLayout(0, header);
  waferActions_ = header;
  auto* const routeBox = new QVBoxLayout(routeView_);
  routeBox->setContentsMargins(0, 0, 0, 0);
  routeBox->addWidget(route_);
  routeBox->setSpacing(kGap);
  routeBox->addWidget(newsTable_, 1);
  newsTable_->setEmptyText(tr("No events recorded for this lot."));
  newsTable_->setMinimumHeight(kVisibleNewsRows * kRowHeight);
  newsTable_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  content()->addWidget(routeView_, 1);
  content()->addWidget(history_, 1);
  connect(allSteps_, &QPushButton::toggled, route_, &RouteLine::showAll);
  connect(route_, &RouteLine::stepClicked, this, &LotPane::stepClicked);
  connect(views_, &QTabBar::currentChanged, this, [this] {
    showView();
    emit viewChanged();
  });
  showView();
}

void LotPane::showView() {
  const int view = views_->currentIndex();
  routeView_->setVisible(view == kRoute);
  // The history needs the height of the status lines.
  for (Label* const label : {why_, times_, wafers_, lastNote_}) {
    label->setVisible(view == kRoute && !label->text().isEmpty());
  }
  history_->setVisible(view == kHistory);
  allSteps_->setVisible(view == kRoute && (allSteps_->isChecked() || route_->isFolded()));
}

Label* LotPane::addText() {
  auto* label = new Label(this);
  label->setWordWrap(true);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  content()->addWidget(label);
  return label;
}

void LotPane::present(const Snapshot& snapshot, const Lot* lot, const LotDetails& details) {
  showEmpty(lot == nullptr);
  setTitle(lot == nullptr ? QString() : tr("Lot %1").arg(lot->name));
  if (lot == nullptr) return setEmptyText(tr("Select a lot to see its wafers, route and history."));
  const PlantState& state = *snapshot.state;
  const bool known = details.name() == lot->name;
  const LotDetails none = {};
  const LotDetails& shown = known ? details : none;
  why_->setText(known ? withPlanTimes(state, toQString(details.why), snapshot.zone,
                                      namesFrom(details.user_texts))
                      : LotStatusFormatter(state, snapshot.zone).textOf(*lot));
  const QStringList holds = holdLines(state.plant.fab, *lot, shown);
  holds_->setText(holds.join(QLatin1Char('\n')));
  holds_->setVisible(!holds.isEmpty());
  times_->setText(timesText(state, *lot, snapshot.zone));
  setTip(times_, etaTooltip(state, *lot, snapshot.zone));
  const QString wafers = wafersText(*lot);
  wafers_->setText(wafers.isEmpty() ? kindText(*lot) : tr("%1. %2").arg(kindText(*lot), wafers));
  route_->setSteps(snapshot.state, routeProgress(state, *lot, shown), snapshot.zone);
  route_->setStale(isStale(snapshot.shell));
  const QList<ListedNote> notes = listNotes(shown);
  // An active hold is listed above already.
  const bool hasNote = !notes.isEmpty() && (notes.last().kind != "hold" || holds.isEmpty());
  lastNote_->setText(hasNote ? noteText(notes.last()) : QString());
  slotMap_->setWafers(shown.wafer_slots, shown.scraps);
  slotMap_->hideEmptyRows(lot->wafers);
  // While the details load, the map keeps its place.
  slotMap_->setVisible(!snapshot.past && !state.recorded);
  slotMap_->setEnabled(!shown.wafer_slots.empty());
  showView();
  if (views_->currentIndex() == kHistory)
    history_->present(snapshot, *lot, shown, slotMap_->pickedWafers());
  if (views_->currentIndex() == kRoute) showNews(snapshot, *lot, shown);
}

void LotPane::presentSelection(const PlantState& state, const QStringList& lots) {
  const QSet<QString> names(lots.cbegin(), lots.cend());
  int wafers = 0;
  for (const Lot& lot : state.lots) wafers += names.contains(lot.name) ? lot.wafers : 0;
  QString list = lots.mid(0, kMaxNamedLots).join(QStringLiteral(", "));
  if (lots.size() > kMaxNamedLots)
    list = tr("%1 and %2 more").arg(list).arg(lots.size() - kMaxNamedLots);
  setTitle(tr("%1 lots selected").arg(lots.size()));
  setEmptyText(tr("Commands apply to all selected lots (%1 wafers):\n%2").arg(wafers).arg(list));
  showEmpty(true);
}

/// Shows the lot's history from the plant's record. During playback or when a past state is
/// displayed, uses the console's cached postings instead.
void LotPane::showNews(const Snapshot& snapshot, const Lot& lot, const LotDetails& details) {
  QList<NewsRow> about = details.news;
  if (about.isEmpty()) {
    for (const NewsRow& row : snapshot.state->news) {
      if (isAboutLot(row, lot.name)) about.append(row);
    }
  }
  QList<TableRow> rows;
  for (auto row = about.crbegin(); row != about.crend(); ++row) {
    const QString sentence = newsSentence(snapshot.state->plant, *row);
    if (sentence.isEmpty()) continue;
    qint64 plantMs = fieldOf(*row, "plant_time_ms").toLongLong();
    if (plantMs == 0) plantMs = plantAtUtc(*snapshot.state, row->atMs);
    Cell time = momentCell(planTimeText(*snapshot.state, plantMs, snapshot.zone), row->atMs);
    time.tip = dateTimeText(row->atMs, snapshot.zone);
    rows.append(
        {QStringLiteral("%1 %2").arg(row->atMs).arg(row->number), {time, cellOf(sentence)}});
  }
  news_.assign(rows);
  news_.resort();
}

}  // namespace cohort::console

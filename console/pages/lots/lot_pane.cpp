#include "console/pages/lots/lot_pane.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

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
#include "console/pages/lots/route_line.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kVisibleNewsRows = 10;
constexpr int kMaxVisibleNoteRows = 8;

QList<Column> noteColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 12},
          {tr("User"), QStringLiteral("user"), false, 8},
          {tr("Note"), QStringLiteral("note"), false, 26}};
}

QList<Column> newsColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 12},
          {tr("Event"), QStringLiteral("what"), false, 34}};
}

/// Returns a text such as "ETA ~18:20 (17:50 to 19:05), due 17:14, 1.1 h late".
QString timesText(const PlantState& state, const Lot& lot, Zone zone) {
  QStringList parts;
  if (lot.finishedMs != 0) {
    parts += tr("ended %1").arg(planTimeText(state, lot.finishedMs, zone));
  } else if (const LotEta* const ready = findEta(state.outlook, lot.name)) {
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
  if (lot.deadlineMs != 0 && lot.finishedMs == 0) {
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
  if (!lot.route.isEmpty()) parts += tr("on %1").arg(lot.route);
  return parts.join(QStringLiteral(", "));
}

}  // namespace

LotPane::LotPane(QWidget* parent)
    : DetailPane(parent),
      why_(addText()),
      holds_(addText()),
      times_(addText()),
      wafers_(addText()),
      route_(new RouteLine(this)),
      allSteps_(new QPushButton(tr("All steps"), this)),
      notes_(noteColumns()),
      notesTable_(new DataTable(&notes_, tr("Comments and holds"), this)),
      news_(newsColumns()),
      newsTable_(new DataTable(&news_, tr("Lot history"), this)) {
  setEmptyText(tr("Select a lot to see its route, wafers and history."));
  holds_->setFont(strongFont());
  allSteps_->setCheckable(true);
  allSteps_->setAutoDefault(false);
  allSteps_->setFixedHeight(kButtonHeight);
  connect(allSteps_, &QPushButton::toggled, route_, &RouteLine::showAll);
  acts()->addWidget(allSteps_);
  content()->addWidget(route_);
  connect(route_, &RouteLine::stepClicked, this, &LotPane::stepClicked);
  notesTable_->hide();
  content()->addWidget(notesTable_);
  newsTable_->setEmptyText(tr("No events recorded for this lot."));
  newsTable_->setMinimumHeight(kVisibleNewsRows * kRowHeight);
  content()->addWidget(newsTable_, 1);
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
  if (lot == nullptr) return allSteps_->hide();
  const PlantState& state = *snapshot.state;
  const bool known = details.lot == lot->name;
  const LotDetails shown = known ? details : LotDetails{};
  why_->setText(known ? withPlanTimes(state, details.why, snapshot.zone, details.userTexts)
                      : LotStatusFormatter(state, snapshot.zone).textOf(*lot));
  const QStringList holds = holdLines(*lot, shown);
  holds_->setText(holds.join(QLatin1Char('\n')));
  holds_->setVisible(!holds.isEmpty());
  times_->setText(timesText(state, *lot, snapshot.zone));
  setTip(times_, etaTooltip(state, *lot, snapshot.zone));
  const QString wafers = wafersText(*lot, shown);
  wafers_->setText(wafers.isEmpty() ? kindText(*lot) : tr("%1. %2").arg(kindText(*lot), wafers));
  route_->setSteps(snapshot.state, routeProgress(state, *lot, shown), snapshot.zone);
  route_->setStale(isStale(snapshot.shell));
  allSteps_->setVisible(allSteps_->isChecked() || route_->isFolded());
  showNotes(snapshot, shown);
  showNews(snapshot, *lot, shown);
}

void LotPane::showNotes(const Snapshot& snapshot, const LotDetails& details) {
  const PlantState& state = *snapshot.state;
  QList<TableRow> rows;
  for (qsizetype index = details.notes.size(); index-- > 0;) {
    const LotNote& note = details.notes.at(index);
    const qint64 utcMs = note.utcMs != 0 ? note.utcMs : utcOfPlant(state, note.atMs);
    const qint64 plantMs = hasDates(state) ? plantAtUtc(state, utcMs) : note.atMs;
    Cell time = momentCell(planTimeText(state, plantMs, snapshot.zone), utcMs);
    time.tip = dateTimeText(utcMs, snapshot.zone);
    rows.append({QString::number(index), {time, cellOf(note.user), cellOf(noteText(note))}});
  }
  if (details.omittedNotes > 0) {
    const QString hint = tr("Older notes: %1; see cohort lots show").arg(details.omittedNotes);
    rows.append({QStringLiteral("omitted"), {Cell(), Cell(), cellOf(hint)}});
  }
  notes_.assign(rows);
  notes_.resort();
  notesTable_->setVisible(!rows.isEmpty());
  notesTable_->setVisibleRows(std::min(int(rows.size()), kMaxVisibleNoteRows));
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

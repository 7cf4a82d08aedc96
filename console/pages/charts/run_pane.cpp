#include "console/pages/charts/run_pane.h"

#include <QVBoxLayout>
#include <algorithm>

#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/common/wrap_layout.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kMaxVisibleToolRows = 4;

}  // namespace

RunPane::RunPane(QWidget* parent)
    : DetailPane(parent),
      lots_(affectedLotColumns()),
      tools_({{tr("Tool"), QStringLiteral("tool"), false, 8},
              {tr("Role"), QStringLiteral("role"), false, 18},
              {tr("State"), QStringLiteral("state"), false, 12}}),
      result_(new Label(this)),
      notes_(new Label(this)),
      lotsHeading_(new Label(this)),
      caveat_(new Label(this)),
      lotTable_(new DataTable(&lots_, tr("Affected lots"), this)),
      toolTable_(new DataTable(&tools_, tr("Suspect tools"), this)),
      lotActions_(new WrapLayout),
      toolActions_(new WrapLayout) {
  setEmptyText(tr("Select a point to see its lots, tools and traces, and to decide about them."));
  for (Label* const label : {result_, notes_, lotsHeading_, caveat_}) {
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    content()->addWidget(label);
  }
  notes_->setFont(strongFont());
  lotTable_->setEmptyText(tr("No lots of this plant."));
  lotTable_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
  lotTable_->setMinimumHeight(4 * kRowHeight);
  toolTable_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  toolTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  content()->addWidget(lotTable_, 1);
  content()->addLayout(lotActions_);
  content()->addWidget(toolTable_);
  content()->addLayout(toolActions_);
  connect(lotTable_, &DataTable::selectedIdsChanged, this, &RunPane::selectionChanged);
  connect(toolTable_, &DataTable::currentIdChanged, this, &RunPane::selectionChanged);
  connect(lotTable_, &DataTable::openRequested, this, &RunPane::lotOpened);
  connect(toolTable_, &DataTable::openRequested, this, &RunPane::toolOpened);
}

void RunPane::present(const Snapshot& snapshot, const std::optional<RunReview>& review) {
  showEmpty(!review);
  if (!review) {
    setTitle({});
    return shownRun_.clear();
  }
  const ChartRun& run = review->run;
  setTitle(run.plantLots.isEmpty() ? tr("Run %1").arg(run.name) : tr("Run of %1").arg(run.lots));
  QStringList facts = {dateTimeText(run.endMs, snapshot.zone)};
  if (!run.valueText.isEmpty()) facts += tr("value %1").arg(run.valueText);
  if (!run.result.isEmpty()) facts += run.result;
  result_->setText(facts.join(QStringLiteral(" · ")));
  notes_->setText(run.notes.join(QLatin1Char('\n')));
  notes_->setVisible(!run.notes.isEmpty());
  lots_.assign(affectedLotRows(*snapshot.state, *review));
  const QString heading = !run.isViolation()              ? tr("Lots of this run")
                          : review->lastGoodRun.isEmpty() ? tr("Lots since the start of the chart")
                                                          : tr("Lots since the last good run");
  lotsHeading_->setText(tr("%1: %2").arg(heading).arg(lots_.totalCount()));
  caveat_->setText(review->caveat);
  caveat_->setVisible(!review->caveat.isEmpty());
  showTools(*snapshot.state, *review);
  const QString key = review->sensor + u' ' + run.name;
  if (std::exchange(shownRun_, key) != key) selectDefaults(*review);
}

void RunPane::showTools(const PlantState& state, const RunReview& review) {
  suspects_ = suspectTools(state, review);
  QList<TableRow> rows;
  for (const SuspectTool& tool : std::as_const(suspects_)) {
    const StationState* const station = findStation(state, tool.name);
    const QString role = tool.lots == 0
                             ? tr("charted tool")
                             : tr("previous op, %1 of %2").arg(tool.lots).arg(review.lots.size());
    rows.append({tool.name,
                 {cellOf(tool.name), cellOf(role),
                  cellOf(station == nullptr ? QString() : stationStateName(*station))}});
  }
  tools_.assign(rows);
  toolTable_->setVisibleRows(std::min(int(rows.size()), kMaxVisibleToolRows));
}

void RunPane::selectDefaults(const RunReview& review) {
  lots_.resort();
  tools_.resort();
  lotTable_->fitAnew();
  lotTable_->selectIds(review.run.plantLots);
  toolTable_->selectId(review.station);
}

QStringList RunPane::selectedLots() const {
  return shownRun_.isEmpty() ? QStringList() : lotTable_->selectedIds();
}

SuspectTool RunPane::selectedTool() const {
  const auto found = std::ranges::find(suspects_, toolTable_->currentId(), &SuspectTool::name);
  return shownRun_.isEmpty() || found == suspects_.end() ? SuspectTool() : *found;
}

}  // namespace cohort::console

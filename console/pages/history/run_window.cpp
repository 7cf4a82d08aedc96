#include "console/pages/history/run_window.h"

#include <QEvent>
#include <QFileDialog>
#include <QPushButton>
#include <QSaveFile>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/history/run_tables.h"
#include "console/models/history/trend.h"
#include "console/models/operations/command_draft.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/common/page.h"
#include "console/pages/history/run_plots.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

RunWindow::RunWindow(QuestionDesk::Ask ask, quint64 firstQueryId, Page* page)
    : QDialog(page),
      page_(page),
      requests_(std::move(ask), firstQueryId),
      ranking_(rankingColumns()),
      runs_(runColumns()),
      result_(makeLabel(titleFont())),
      details_(makeLabel(textFont())),
      runsHeading_(makeLabel(textFont())),
      rankingTable_(new DataTable(&ranking_, tr("Sensors by distance"), this)),
      runsTable_(new DataTable(&runs_, tr("Statistics per run"), this)),
      plots_(new RunPlots(this)),
      reference_(new QPushButton(this)),
      export_(new QPushButton(tr("Export…"), this)) {
  setWindowTitle(tr("Compare runs"));
  page->installEventFilter(this);
  auto* const closeButton = new QPushButton(tr("Close"), this);
  auto* const header = new QHBoxLayout;
  header->addWidget(result_, 1);
  for (QPushButton* const button : {reference_, export_, closeButton}) {
    button->setAutoDefault(false);
    button->setFixedHeight(kButtonHeight);
    header->addWidget(button);
  }
  export_->setShortcut(QKeySequence(QStringLiteral("Ctrl+E")));
  auto* const box = new QVBoxLayout(this);
  box->addLayout(header);
  box->addWidget(details_);
  box->addWidget(makePanes(), 1);
  connect(closeButton, &QPushButton::clicked, this, &QDialog::reject);
  connect(reference_, &QPushButton::clicked, this, &RunWindow::changeReference);
  connect(export_, &QPushButton::clicked, this, &RunWindow::chooseExportFile);
  connect(rankingTable_, &DataTable::currentIdChanged, this, &RunWindow::showSensor);
  connect(runsTable_, &DataTable::openRequested, this, [this](const QString& id) {
    const RunInfo run = comparison_.runs.value(id.toInt());
    compare({.station = run.station, .atNs = run.span.toNs, .run = run.name}, zone_);
  });
}

bool RunWindow::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::HideToParent && watched == parent()) hide();
  return false;
}

Label* RunWindow::makeLabel(const QFont& font) {
  auto* const label = new Label(this);
  label->setFont(font);
  label->setWordWrap(true);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  return label;
}

QWidget* RunWindow::makePanes() {
  constexpr int kRankingWidth = 530;
  auto* const top = new QSplitter(Qt::Horizontal, this);
  rankingTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  top->addWidget(rankingTable_);
  top->addWidget(plots_);
  top->setStretchFactor(1, 1);
  top->setSizes({kRankingWidth, kRankingWidth});
  auto* const bottom = new QWidget(this);
  auto* const box = new QVBoxLayout(bottom);
  box->setContentsMargins(0, 0, 0, 0);
  box->addWidget(runsHeading_);
  box->addWidget(runsTable_, 1);
  auto* const panes = new QSplitter(Qt::Vertical, this);
  panes->addWidget(top);
  panes->addWidget(bottom);
  panes->setSizes({7'400, 2'600});
  for (QSplitter* const splitter : {top, panes}) {
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(kGap);
  }
  return panes;
}

/// Sends a request, replacing any earlier one with this key.
void RunWindow::request(const QString& key, const QuestionDesk::Body& query) {
  requests_.forget(key);
  requests_.want(key, query);
}

void RunWindow::compare(const RunComparisonQuery& query, Zone zone) {
  zone_ = zone;
  present({});
  result_->setText(tr("Loading…"));
  if (!isVisible())
    setGeometry(QRect(parentWidget()->mapToGlobal(QPoint()), parentWidget()->size()));
  show();
  raise();
  activateWindow();
  rankingTable_->setFocus();
  request(QStringLiteral("compare"), query);
}

void RunWindow::take(const HistoryAnswer& answer) {
  const auto [key, query] = requests_.take(answer);
  if (key.isEmpty()) return;
  if (const auto* const exported = std::get_if<RunExportQuery>(&query))
    return saveExport(exported->fileName, answer);
  if (const auto* const loaded = std::get_if<RunComparison>(&answer.body)) return present(*loaded);
  result_->setText(tr("Cannot compare this run"));
  details_->setText(answer.fault.left(1).toUpper() + answer.fault.mid(1));
}

void RunWindow::present(const RunComparison& comparison) {
  comparison_ = comparison;
  result_->setText(comparison.result);
  details_->clear();
  reference_->setText(comparison.hasReference ? tr("Remove reference…") : tr("Save as reference…"));
  reference_->setVisible(!comparison.referenceArguments.empty());
  export_->setVisible(!comparison.runs.isEmpty());
  if (!comparison.runs.isEmpty()) {
    const RunInfo& run = comparison.runs.first();
    QString baseline = tr("Baseline: %1").arg(comparison.baseline);
    if (comparison.runs.size() > 1)
      baseline += tr(", median duration %1").arg(ageText(comparison.baselineDurationNs / kNsPerMs));
    if (!comparison.duration.isEmpty()) baseline += QStringLiteral(" · ") + comparison.duration;
    if (comparison.expiredBeforeNs != 0)
      baseline += QStringLiteral(" · ") + expiryText(comparison.expiredBeforeNs, zone_);
    details_->setText(
        tr("Run %1 · %2 · %3").arg(run.description, runTimesText(run, zone_), baseline));
  }
  ranking_.assign(rankingRows(comparison));
  ranking_.resort();
  rankingTable_->fitAnew();
  rankingTable_->selectId(QStringLiteral("0"));
  showSensor();
}

void RunWindow::showSensor() {
  const qsizetype index = rankingTable_->currentId().toInt();
  const ComparedSensor sensor = comparison_.sensors.value(index);
  plots_->present(comparison_, index);
  runsHeading_->setText(sensor.name.isEmpty()
                            ? QString()
                            : tr("%1 per run. Double-click a run to compare it.").arg(sensor.name));
  runs_.assign(runRows(comparison_, sensor, zone_));
  runs_.resort();
  runsTable_->fitAnew();
}

/// Opens the command's form, and closes this window because its baseline is about to change.
void RunWindow::changeReference() {
  const catalog::Command* const command = catalog::find_command(
      comparison_.hasReference ? "history remove-reference" : "history save-reference");
  hide();
  emit page_->commandWanted(draftOf(*command, comparison_.referenceArguments));
}

void RunWindow::chooseExportFile() {
  // In the order of RunExportQuery::Layout.
  const QStringList filters = {tr("One row per reading (*.csv *.jsonl *.parquet)"),
                               tr("One column per sensor (*.csv *.jsonl *.parquet)"),
                               tr("Statistics per run (*.csv *.jsonl *.parquet)")};
  QString chosen = filters.first();
  const QString path =
      QFileDialog::getSaveFileName(this, tr("Export this run and its baseline"), tr("runs.csv"),
                                   filters.join(QStringLiteral(";;")), &chosen);
  if (!path.isEmpty()) exportTo(path, RunExportQuery::Layout(filters.indexOf(chosen)));
}

void RunWindow::exportTo(const QString& path, RunExportQuery::Layout layout) {
  if (comparison_.runs.isEmpty()) return;
  RunExportQuery query{
      comparison_.runs.first().station, {}, comparison_.runs.first().span, path, layout};
  for (const RunInfo& run : std::as_const(comparison_.runs)) {
    query.runs.append(run.name);
    query.span = {std::min(query.span.fromNs, run.span.fromNs),
                  std::max(query.span.toNs, run.span.toNs)};
  }
  export_->setEnabled(false);
  setWindowTitle(tr("Compare runs (exporting…)"));
  request(QStringLiteral("export"), query);
}

void RunWindow::saveExport(const QString& path, const HistoryAnswer& answer) {
  export_->setEnabled(true);
  setWindowTitle(tr("Compare runs"));
  QString error = answer.fault;
  qint64 guardedCells = 0;
  QStringList caveats = page_->openLostPeriods();
  if (const auto* const exported = std::get_if<RunExport>(&answer.body)) {
    QSaveFile file(path);
    const bool saved =
        file.open(QIODevice::WriteOnly) && file.write(exported->contents) >= 0 && file.commit();
    if (!saved) error = file.errorString();
    guardedCells = exported->guardedCells;
    if (exported->expiredBeforeNs != 0) caveats += expiryText(exported->expiredBeforeNs, zone_);
  }
  showWritten(this, tr("Export"), path, error, guardedCells, caveats);
}

}  // namespace cohort::console

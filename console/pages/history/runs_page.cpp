#include "console/pages/history/runs_page.h"

#include <QGridLayout>
#include <QVBoxLayout>

#include "console/models/history/open_logs.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/history/run_plots.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

RunsPage::RunsPage(const OpenLogs& logs, QWidget* parent)
    : Page(tr("Runs"), true, parent),
      logs_(logs),
      requests_([this](const HistoryQuestion& question) { emit asked(question); }),
      rows_(rankedRunColumns()),
      table_(new DataTable(&rows_, tr("Runs, worst first"), this)),
      result_(new Label(this)),
      plots_(new RunPlots(this)) {
  constexpr qsizetype kMaxFindingsShown = 6;
  QStringList findings = logs.findings.mid(0, kMaxFindingsShown);
  if (logs.findings.size() > kMaxFindingsShown)
    findings += tr("and %1 more").arg(logs.findings.size() - kMaxFindingsShown);
  Label* const summary = makeHeading(findings.join(u'\n'));
  summary->setWordWrap(true);
  setTip(summary, logs.findings.join(u'\n'));
  content()->addWidget(summary);
  result_->setWordWrap(true);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
  auto* const grid = new QGridLayout;
  grid->addWidget(table_, 0, 0, 2, 1);
  grid->addWidget(result_, 0, 1);
  grid->addWidget(plots_, 1, 1);
  grid->setRowStretch(1, 1);
  grid->setColumnStretch(0, 2);
  grid->setColumnStretch(1, 3);
  content()->addLayout(grid, 1);
  setFilteredTable(table_);
  rows_.assign(rankedRunRows(logs.ranking));
  connect(table_, &DataTable::currentIdChanged, this, &RunsPage::requestTraces);
}

void RunsPage::focusMain() {
  table_->setFocus();
}

void RunsPage::refresh() {
  table_->selectFirstOnce();
}

void RunsPage::requestTraces(const QString& id) {
  if (id.isEmpty()) return;
  const RunInfo run = logs_.ranking.at(id.toInt()).run;
  requests_.want(
      title(), RunComparisonQuery{.station = run.station, .atNs = run.span.toNs, .run = run.name});
}

void RunsPage::take(const HistoryAnswer& answer) {
  if (requests_.take(answer).first.isEmpty()) return;
  const auto* const comparison = std::get_if<RunComparison>(&answer.body);
  plots_->present(comparison != nullptr ? *comparison : RunComparison(), 0);
  result_->setText(comparison == nullptr ? answer.fault
                                         : tr("%1: %2\nBaseline: %3")
                                               .arg(comparison->runs.first().name,
                                                    comparison->result, comparison->baseline));
}

}  // namespace cohort::console

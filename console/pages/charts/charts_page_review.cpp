// The part of the Charts screen that reviews the selected run.
#include <QPushButton>
#include <QSet>

#include "console/pages/charts/charts_page.h"
#include "console/pages/charts/run_pane.h"
#include "console/pages/common/data_table.h"
#include "console/pages/history/run_window.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr QLatin1String kReviewLotsKey("lots");
constexpr quint64 kFirstChartTraceQueryId = 15'000'000'000;
constexpr qint64 kReviewLotsIntervalMs = 1'000;

}  // namespace

void ChartsPage::makeReview() {
  pane_ = new RunPane(this);
  traces_ = new QPushButton(tr("Traces"), this);
  traces_->setAutoDefault(false);
  traces_->setFixedHeight(kButtonHeight);
  pane_->acts()->addWidget(traces_);
  connect(traces_, &QPushButton::clicked, this, &ChartsPage::showTraces);
  comment_ = addCommandButton(pane_->acts(), tr("Comment…"), CommandAction::kAnnotate);
  connect(comment_, &QPushButton::clicked, this, [this] {
    if (!review_) return;
    const std::string end = std::to_string(review_->run.endNs);
    emit commandWanted(
        draftOf(CommandAction::kAnnotate, {},
                {{"sensor", review_->sensor.toStdString()}, {"from_ns", end}, {"to_ns", end}}));
  });
  using enum Disposition;
  for (const Disposition each : {kUseAsIs, kRemeasure, kRework, kScrap, kHold}) {
    QPushButton* const button = addCommandButton(
        pane_->lotActions(), tr("%1…").arg(dispositionTitle(each)), dispositionAction(each));
    connect(button, &QPushButton::clicked, this, [this, each] {
      if (!review_ || pane_->selectedLots().isEmpty()) return;
      emit batchWanted(dispositionBatch(snapshot().state, *review_, each, pane_->selectedLots()));
    });
    lotButtons_.append(button);
  }
  toolButtons_ = {
      addCommandButton(pane_->toolActions(), tr("Stop tool…"), CommandAction::kSetStationDown),
      addCommandButton(pane_->toolActions(), tr("Recall…"), CommandAction::kHoldLot)};
  connect(toolButtons_.first(), &QPushButton::clicked, this, [this] {
    if (review_) emit batchWanted(stopToolBatch(state(), *review_, pane_->selectedTool().name));
  });
  connect(toolButtons_.last(), &QPushButton::clicked, this, [this] {
    const SuspectTool tool = pane_->selectedTool();
    catalog::Arguments filter = {{"station", tool.name.toStdString()}};
    if (tool.firstJobMs != 0) filter["from_ns"] = std::to_string(tool.firstJobMs * kNsPerMs);
    emit recallWanted(filter);
  });
  connect(pane_, &RunPane::selectionChanged, this, &ChartsPage::updateReviewButtons);
  connect(pane_, &RunPane::lotOpened, this,
          [this](const QString& lot) { emit goTo(QStringLiteral("lots"), lot); });
  connect(pane_, &RunPane::toolOpened, this,
          [this](const QString& tool) { emit goTo(QStringLiteral("equipment"), tool); });
}

void ChartsPage::showTraces() {
  if (!review_) return;
  if (runWindow_ == nullptr) {
    runWindow_ = new RunWindow([this](const HistoryQuestion& request) { emit asked(request); },
                               kFirstChartTraceQueryId, this);
  }
  const ChartRun& run = review_->run;
  RunComparisonQuery query{.station = review_->station, .atNs = run.endNs, .run = run.name};
  // For a process tool upstream, the traces are those of the selected lot's run there.
  const QString tool = pane_->selectedTool().name;
  if (!tool.isEmpty() && tool != review_->station) {
    query = upstreamRun(state(), *review_, tool, pane_->selectedLots());
  }
  runWindow_->compare(query, snapshot().zone);
}

void ChartsPage::selectRun() {
  review_ = reviewRun(chart_, table_->currentId());
  refreshReview();
}

void ChartsPage::refreshReview() {
  if (snapshot().logs) return setApplicable(traces_, review_.has_value());
  if (review_) {
    requestReviewLots(*review_);
    review_->details = reviewLots_.lots;
  }
  pane_->present(snapshot(), review_);
  updateReviewButtons();
}

/// Reads the lots again whenever one of them has changed.
void ChartsPage::requestReviewLots(const RunReview& review) {
  if (snapshot().past || !state().linked) return;
  const LotSetQuery query{lotsToRead(state(), review)};
  const QSet<QString> names(query.lots.cbegin(), query.lots.cend());
  QList<Lot> lots;
  for (const Lot& lot : state().lots) {
    if (names.contains(lot.name)) lots += lot;
  }
  if (query == reviewQuery_) {
    const bool isCurrent = lots == requestedLots_ && reviewError_.isEmpty();
    const bool isTooSoon = std::abs(snapshot().nowMs - lotsAskedMs_) < kReviewLotsIntervalMs;
    if (isCurrent || isTooSoon || isReadingLots_) return;
  } else {
    hasReviewLots_ = false;
  }
  reviewQuery_ = query;
  requestedLots_ = lots;
  lotsAskedMs_ = snapshot().nowMs;
  isReadingLots_ = true;
  requests_.want(kReviewLotsKey, query);
  requests_.renew(kReviewLotsKey);
}

void ChartsPage::takeReviewLots(const LotSetQuery& query, const HistoryAnswer& answer) {
  if (query != reviewQuery_) return;
  const auto* const lots = std::get_if<LotSet>(&answer.body);
  isReadingLots_ = false;
  hasReviewLots_ = lots != nullptr;
  reviewLots_ = lots != nullptr ? *lots : LotSet();
  reviewError_ = answer.fault;
  refreshReview();
}

void ChartsPage::updateReviewButtons() {
  setApplicable(traces_, review_.has_value());
  setApplicable(comment_, review_.has_value());
  QString refusal = reviewError_;
  if (refusal.isEmpty() && !hasReviewLots_) refusal = tr("The lots are still loading.");
  if (pane_->selectedLots().isEmpty()) refusal = tr("Select one or more lots first.");
  for (QPushButton* const button : std::as_const(lotButtons_))
    button->setProperty("refused", refusal);
  const bool hasTool = !pane_->selectedTool().name.isEmpty();
  for (QPushButton* const button : std::as_const(toolButtons_)) {
    button->setProperty("refused", hasTool ? QString() : tr("Select a tool first."));
  }
  updateCommandButtons();
}

}  // namespace cohort::console

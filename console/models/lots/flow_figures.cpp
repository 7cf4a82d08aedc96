#include "console/models/lots/flow_figures.h"

#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/lots/late_lots.h"

namespace cohort::console {

namespace {

/// Minimum number of samples needed to compute a KPI's typical range.
constexpr qsizetype kMinTypicalSamples = 30;
/// Number of lots in the on-time delivery trend and in its moving-average window, respectively.
constexpr qsizetype kOnTimeTrendLots = 200;
constexpr qsizetype kOnTimeWindowLots = 20;
/// Maximum number of closed lots in a snapshot from the recorder.
constexpr int kMaxRecordedClosedLots = 500;

QString orNoValue(const QString& text) {
  return text.isEmpty() ? QStringLiteral("–") : text;
}

QList<double> trendOf(const PlantState& state, double (*value)(const FigurePoint&)) {
  QList<double> values;
  for (const FigurePoint& point : state.trend) {
    // Skip leading zeros: the mean is undefined until the first lot is completed.
    if (value(point) != 0 || !values.isEmpty()) values.append(value(point));
  }
  return values;
}

/// Formats the range from the 10th to the 90th percentile.
QString typicalRangeText(QList<double> values) {
  if (values.size() < kMinTypicalSamples) return {};
  std::sort(values.begin(), values.end());
  const double low = values.at(values.size() / 10);
  const double high = values.at(values.size() - 1 - values.size() / 10);
  return low == high ? tr("typical %1").arg(low) : tr("typical %1 to %2").arg(low).arg(high);
}

/// Returns the mean allowed cycle time (start to due date) of the completed lots.
qint64 allowedMs(const PlantState& state) {
  qint64 sum = 0;
  qint64 count = 0;
  for (const Lot& lot : state.lots) {
    if (lot.stage != LotStage::kFinished || lot.dueMs == 0) continue;
    sum += lot.dueMs - lot.releasedMs;
    ++count;
  }
  return count == 0 ? 0 : sum / count;
}

/// Returns the moving average of on-time delivery over the most recently completed lots.
QList<double> onTimeTrend(const PlantState& state) {
  QList<const Lot*> finished;
  for (const Lot& lot : state.lots) {
    if (lot.stage == LotStage::kFinished && lot.dueMs != 0) finished.append(&lot);
  }
  const qsizetype judged = std::min(finished.size(), kOnTimeTrendLots);
  std::partial_sort(finished.begin(), finished.begin() + judged, finished.end(),
                    [](const Lot* a, const Lot* b) { return a->finishedMs > b->finishedMs; });
  QList<double> shares;
  for (qsizetype lot = judged - 1; lot >= 0; --lot) {
    const qsizetype together = std::min(judged - lot, kOnTimeWindowLots);
    const auto begin = finished.cbegin() + lot;
    const auto inTime = std::count_if(begin, begin + together,
                                      [](const Lot* one) { return one->finishedMs <= one->dueMs; });
    shares.append(double(inTime) / double(together));
  }
  return shares;
}

FlowFigure lateFigure(const Figures& figures, const LateLots& late) {
  if (!late.isKnown) {
    const QString why = figures.totalsUnknown ? tr("forecast not recorded") : tr("no forecast");
    // Lots that are overdue or on hold are at risk regardless of the forecast.
    return {tr("At risk"), late.count > 0 ? tr("≥ %1").arg(late.count) : QString(), why, {}, false};
  }
  FlowFigure figure{tr("At risk"),
                    late.inPlant == 0 ? QString() : QString::number(late.count),
                    {},
                    {},
                    late.count > 0};
  if (late.count > 0) {
    figure.context = tr("%1 overdue").arg(late.overdue);
  } else if (late.inPlant > 0) {
    figure.context = tr("of %1 in WIP").arg(late.inPlant);
  }
  return figure;
}

FlowFigure onTimeFigure(const PlantState& state, const LateLots& late) {
  FlowFigure figure{tr("On-time delivery"), {}, {}, {}, false};
  if (late.finished == 0) return figure;
  figure.trend = onTimeTrend(state);
  figure.value = percentText(double(late.finishedOnTime) / late.finished);
  figure.context = tr("%1 of %2 lots").arg(late.finishedOnTime).arg(late.finished);
  figure.isOffTarget = late.finishedOnTime < late.finished;
  return figure;
}

FlowFigure cycleFigure(const PlantState& state) {
  const qint64 mean = state.figures.meanCycleMs;
  const qint64 allowed = allowedMs(state);
  FlowFigure figure{tr("Mean cycle time"),
                    mean > 0 ? plantHoursText(mean) : QString(),
                    {},
                    trendOf(state, [](const FigurePoint& p) { return double(p.meanCycleMs); }),
                    allowed > 0 && mean > allowed};
  if (allowed > 0) figure.context = tr("target %1").arg(plantHoursText(allowed));
  return figure;
}

/// Returns the figure that replaces the failovers in a line without connected tools.
FlowFigure toolsFigure(const Figures& figures) {
  int productive = 0;
  int down = 0;
  for (const StationState& station : figures.stations) {
    if (station.state == u"productive") ++productive;
    if (station.state.endsWith(u"down")) ++down;
  }
  return {tr("Tools in use"),
          tr("%1 of %2").arg(productive).arg(figures.stations.size()),
          tr("%1 down").arg(down),
          {},
          down > 0};
}

QString outsContext(const Figures& figures) {
  if (figures.totalsUnknown && figures.finished + figures.cancelled >= kMaxRecordedClosedLots) {
    return tr("last %1 lots only").arg(kMaxRecordedClosedLots);
  }
  const int notStarted = figures.planned - figures.starts();
  if (notStarted <= 0) return tr("since plant start");
  return tr("%1 to start").arg(notStarted);
}

}  // namespace

QList<FlowFigure> flowFigures(const PlantState& state) {
  const Figures& f = state.figures;
  const LateLots late = lateLots(state);
  const QList<double> inside =
      trendOf(state, [](const FigurePoint& point) { return double(point.inProcess); });
  QString usual = typicalRangeText(inside);
  if (usual.isEmpty()) usual = f.starts() == 1 ? tr("1 start") : tr("%1 starts").arg(f.starts());
  if (f.held > 0) usual = tr("%1 held, %2").arg(f.held).arg(usual);
  QList<FlowFigure> figures = {
      {tr("WIP"), QString::number(f.wip()), usual, inside, false},
      lateFigure(f, late),
      onTimeFigure(state, late),
      cycleFigure(state),
      {tr("Outs"), QString::number(f.finished), outsContext(f),
       trendOf(state, [](const FigurePoint& p) { return double(p.finished); }), false},
      {tr("Failovers"), QString::number(f.takeovers),
       f.shortBatches == 1
           ? tr("%1 refused, 1 partial batch").arg(f.refused)
           : tr("%1 refused, %2 partial batches").arg(f.refused).arg(f.shortBatches),
       trendOf(state, [](const FigurePoint& p) { return double(p.takeovers); }), false}};
  if (f.totalsUnknown) figures.last() = {figures.last().name, {}, tr("not recorded"), {}, false};
  const FabInfo& fab = state.plant.fab;
  if (fab.hasManualTransport && std::ranges::all_of(fab.stations, &FabStation::isManual)) {
    figures.last() = toolsFigure(f);
  }
  const bool isUnknown = !state.lotsUnknown.isEmpty() || f == Figures{};
  for (FlowFigure& figure : figures) {
    if (isUnknown) figure = {figure.name, {}, tr("unknown"), {}, false};
    figure.value = orNoValue(figure.value);
  }
  return figures;
}

}  // namespace cohort::console

#include "console/models/incidents/production_history.h"

#include <QSet>
#include <algorithm>
#include <cmath>
#include <limits>

#include "console/models/common/time_text.h"
#include "console/models/common/translate.h"
#include "console/models/news/news_text.h"

namespace cohort::console {

namespace {

constexpr qint64 kProductionMarginMs = 30 * kMinuteMs;

/// A time range divided into equal slots.
struct ProductionTime {
  qint64 fromMs;
  qint64 toMs;

  bool has(qint64 atMs) const { return atMs >= fromMs && atMs < toMs; }
  int slotOf(qint64 atMs) const {
    return int((atMs - fromMs) * kProductionSlots / (toMs - fromMs));
  }
  qint64 endOf(int slot) const { return fromMs + (toMs - fromMs) * (slot + 1) / kProductionSlots; }
};

ProductionSeries emptyCountSeries(const char* name) {
  return {tr(name), {}, QList<double>(kProductionSlots, 0), true};
}

/// Sets the total, and marks the empty slots before `knownFromMs` as unknown.
void sumUp(ProductionSeries& series, const ProductionTime& time, qint64 knownFromMs) {
  double sum = 0;
  for (const double value : std::as_const(series.values)) sum += value;
  const bool isKnown = sum > 0 || knownFromMs < time.toMs;
  series.value = isKnown ? QString::number(std::lround(sum)) : QStringLiteral("–");
  for (int slot = 0; slot < kProductionSlots && time.endOf(slot) <= knownFromMs; ++slot) {
    if (series.values.at(slot) == 0) series.values[slot] = std::numeric_limits<double>::quiet_NaN();
  }
}

/// Counts the moves and transfers reported in news postings.
QList<ProductionSeries> workDone(const PlantState& state, const ProductionTime& time) {
  ProductionSeries steps = emptyCountSeries("Moves");
  ProductionSeries moves = emptyCountSeries("Transfers");
  QSet<QString> undone;
  qint64 knownFromMs = state.news.isEmpty() ? time.toMs : state.news.first().atMs;
  for (auto row = state.news.crbegin(); row != state.news.crend(); ++row) {
    if (row->gapTo == 0 && row->atMs < time.fromMs) break;
    if (isNewsGap(*row) && time.has(row->atMs)) knownFromMs = std::max(knownFromMs, row->atMs);
    if (row->subject == u"lot.step-voided") undone.insert(fieldOf(*row, "order"));
    if (!time.has(row->atMs)) continue;
    if (row->subject == u"lot.step-finished" && !undone.contains(fieldOf(*row, "order"))) {
      // Each lot of a batch is one move, as in the shift report.
      steps.values[time.slotOf(row->atMs)] += double(fieldOf(*row, "lots").count(u',') + 1);
    }
    if (row->subject == QStringLiteral("lot.move-finished")) ++moves.values[time.slotOf(row->atMs)];
  }
  sumUp(steps, time, knownFromMs);
  if (state.plant.fab.hasManualTransport) return {steps};
  sumUp(moves, time, knownFromMs);
  return {steps, moves};
}

ProductionSeries alarmsRaised(const PlantState& state, const ProductionTime& time) {
  ProductionSeries alarms = emptyCountSeries("Alarms");
  for (const AlarmRaise& one : state.alarmHistory.raises) {
    if (time.has(one.atMs)) ++alarms.values[time.slotOf(one.atMs)];
  }
  // A state from the record has the current alarms, but not the earlier ones.
  const bool isKnown = state.alarmHistory.knownFromMs != 0 && !state.figures.totalsUnknown;
  sumUp(alarms, time, isKnown ? state.alarmHistory.knownFromMs : time.toMs);
  return alarms;
}

ProductionSeries levelSeries(const PlantState& state, const ProductionTime& time, const char* name,
                             double (*valueOf)(const FigurePoint&), QString (*textOf)(double)) {
  ProductionSeries series{tr(name), QStringLiteral("–"), {}, false};
  double last = std::numeric_limits<double>::quiet_NaN();
  auto point = state.trend.cbegin();
  for (int slot = 0; slot < kProductionSlots; ++slot) {
    for (; point != state.trend.cend() && point->atMs <= time.endOf(slot); ++point) {
      last = valueOf(*point);
    }
    series.values.append(last);
  }
  if (!std::isnan(last)) series.value = textOf(last);
  return series;
}

QString integerText(double value) {
  return QString::number(std::lround(value));
}

QString hoursText(double hours) {
  return plantHoursText(std::llround(hours * kHourMs));
}

double meanCycleHours(const FigurePoint& point) {
  return point.meanCycleMs == 0 ? std::numeric_limits<double>::quiet_NaN()
                                : double(point.meanCycleMs) / kHourMs;
}

/// Returns the time of the console's earliest posting or KPI sample.
qint64 earliestDataMs(const PlantState& state) {
  qint64 from = std::numeric_limits<qint64>::max();
  if (!state.trend.isEmpty()) from = state.trend.first().atMs;
  if (!state.news.isEmpty()) from = std::min(from, state.news.first().atMs);
  return from;
}

}  // namespace

ProductionHistory productionAround(const PlantState& state, qint64 beginMs, qint64 endMs) {
  const ProductionTime time{std::max(beginMs - kProductionMarginMs, earliestDataMs(state)),
                            std::min(endMs + kProductionMarginMs, state.heardMs + 1)};
  if (time.toMs - time.fromMs < kProductionSlots) return {};
  ProductionHistory course{time.fromMs, time.toMs, workDone(state, time)};
  course.series += levelSeries(
      state, time, "WIP", [](const FigurePoint& p) { return double(p.inProcess); }, integerText);
  course.series += levelSeries(
      state, time, "Outs", [](const FigurePoint& p) { return double(p.finished); }, integerText);
  course.series += levelSeries(state, time, "Mean cycle time", meanCycleHours, hoursText);
  course.series += alarmsRaised(state, time);
  return course;
}

}  // namespace cohort::console

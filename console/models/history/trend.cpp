#include "console/models/history/trend.h"

#include <algorithm>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

/// So many readings must have failed to come before their absence is one.
constexpr qint64 kMissedBeforeSilence = 5;

QString reasonOf(const Trend& trend, const TimeSpan& span) {
  for (const SensorGap& gap : trend.gaps) {
    if (trend.expiredBeforeNs != 0 && gap.span.toNs <= trend.expiredBeforeNs) continue;
    if (gap.span.fromNs < span.toNs && gap.span.toNs > span.fromNs) return gap.reason;
  }
  return tr("no readings");
}

bool isSeen(const TrendPoint& point, const TimeSpan& span) {
  return point.span.toNs >= span.fromNs && point.span.fromNs <= span.toNs;
}

}  // namespace

QString expiryText(qint64 horizonNs, Zone zone) {
  return tr("Readings before %1 have expired").arg(dateTimeText(horizonNs / kNsPerMs, zone));
}

QList<TrendPoint> pointsOf(const QList<Sample>& samples, const QList<SensorGap>& gaps,
                           qint64 expiredBeforeNs) {
  QList<TrendPoint> points;
  points.reserve(samples.size());
  auto gap = gaps.cbegin();
  for (const Sample& sample : samples) {
    TrendPoint point;
    point.span = {sample.atNs, sample.atNs};
    point.count = 1;
    point.bad = sample.usable() ? 0 : 1;
    point.first = point.last = point.low = point.high = sample.value;
    point.error = sample.error;
    point.timeErrorNs = sample.timeErrorNs;
    point.worst = sample.quality;
    for (; gap != gaps.cend() && gap->span.toNs <= sample.atNs; ++gap) {
      point.gapBefore = !points.isEmpty();
    }
    if (sample.atNs < expiredBeforeNs) point.gapBefore = !points.isEmpty();
    points.append(point);
  }
  return points;
}

Trend shifted(Trend trend, qint64 byNs) {
  if (byNs == 0) return trend;
  trend.span = trend.span.shifted(byNs);
  if (trend.expiredBeforeNs != 0) trend.expiredBeforeNs += byNs;
  for (TrendPoint& point : trend.points) point.span = point.span.shifted(byNs);
  for (SensorGap& gap : trend.gaps) gap.span = gap.span.shifted(byNs);
  return trend;
}

qint64 cadenceOf(const Trend& trend) {
  QList<qint64> steps;
  for (qsizetype at = 1; at < trend.points.size(); ++at) {
    steps.append(trend.points.at(at).span.fromNs - trend.points.at(at - 1).span.toNs);
  }
  if (steps.size() < 2) return 0;
  const auto middle = steps.begin() + steps.size() / 2;
  std::nth_element(steps.begin(), middle, steps.end());
  return *middle;
}

QList<Silence> silencesOf(const Trend& trend, qint64 cadenceNs) {
  QList<Silence> silences;
  const qint64 longest = kMissedBeforeSilence * cadenceNs;
  const auto add = [&](const TimeSpan& span) { silences.append({span, reasonOf(trend, span)}); };
  if (trend.points.isEmpty()) {
    if (trend.span.length() > longest) add(trend.span);
    return silences;
  }
  const TimeSpan before{trend.span.fromNs, trend.points.first().span.fromNs};
  if (before.length() > longest) add(before);
  for (qsizetype at = 1; at < trend.points.size(); ++at) {
    const TrendPoint& next = trend.points.at(at);
    const TimeSpan between{trend.points.at(at - 1).span.toNs, next.span.fromNs};
    if (next.gapBefore || between.length() > longest) add(between);
  }
  const TimeSpan after{trend.points.last().span.toNs, trend.span.toNs};
  if (after.length() > std::max(longest, kLateNs)) add(after);
  return silences;
}

void ValueRange::add(double value) {
  low = empty ? value : std::min(low, value);
  high = empty ? value : std::max(high, value);
  empty = false;
}

ValueRange valuesOf(const Trend& trend, const TimeSpan& span) {
  ValueRange range;
  for (const TrendPoint& point : trend.points) {
    if (!point.usable() || !isSeen(point, span)) continue;
    range.add(point.low - point.error);
    range.add(point.high + point.error);
  }
  return range;
}

const TrendPoint* pointAt(const Trend& trend, const QList<Silence>& silences, qint64 ns) {
  const auto after =
      std::upper_bound(trend.points.cbegin(), trend.points.cend(), ns,
                       [](qint64 at, const TrendPoint& point) { return at < point.span.fromNs; });
  if (after == trend.points.cbegin()) return nullptr;
  const TrendPoint& point = *std::prev(after);
  const bool silent = std::any_of(silences.cbegin(), silences.cend(), [&](const Silence& one) {
    return one.span.fromNs >= point.span.toNs && one.span.fromNs < ns && ns < one.span.toNs;
  });
  return silent ? nullptr : &point;
}

QString qualityText(const Trend& trend, const TimeSpan& span) {
  int bad = 0;
  bool uncertain = false;
  for (const TrendPoint& point : trend.points) {
    if (!isSeen(point, span)) continue;
    bad += point.bad;
    uncertain = uncertain || point.worst == Quality::kUncertain;
  }
  QStringList parts;
  if (bad > 0) parts.append(tr("%1 bad readings").arg(bad));
  if (uncertain) parts.append(tr("some uncertain"));
  return parts.join(QStringLiteral(", "));
}

}  // namespace cohort::console

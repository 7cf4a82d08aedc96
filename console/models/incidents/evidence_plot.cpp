#include "console/models/incidents/evidence_plot.h"

#include <QDateTime>
#include <algorithm>

#include "console/models/common/axis_ticks.h"
#include "console/models/operations/audit_rows.h"

namespace cohort::console {

namespace {

constexpr double kWidth = 900;
constexpr double kHeight = 150;
constexpr double kLeft = 70;
constexpr double kBottom = 20;
constexpr double kAbove = 6;
constexpr int kTimeTicks = 8;
constexpr int kValueTicks = 4;
/// An interval longer than this multiple of the median sampling interval is drawn as a gap.
constexpr qint64 kGapFactor = 8;

struct Range {
  double low = 0;
  double high = 0;
};

Range rangeOf(const QList<Sample>& samples) {
  std::optional<Range> range;
  for (const Sample& one : samples) {
    if (!one.usable()) continue;
    if (!range) range = Range{one.value, one.value};
    range->low = std::min(range->low, one.value);
    range->high = std::max(range->high, one.value);
  }
  Range found = range.value_or(Range{0, 1});
  const double air = std::max((found.high - found.low) * 0.05, std::abs(found.high) * 1e-6 + 1e-9);
  return {found.low - air, found.high + air};
}

qint64 medianInterval(const QList<Sample>& samples) {
  QList<qint64> distances;
  for (qsizetype at = 1; at < samples.size(); ++at) {
    distances.append(samples.at(at).atNs - samples.at(at - 1).atNs);
  }
  if (distances.isEmpty()) return 0;
  std::nth_element(distances.begin(), distances.begin() + distances.size() / 2, distances.end());
  return distances.at(distances.size() / 2);
}

QString number(double value) {
  return QString::number(value, 'f', 1);
}

}  // namespace

QString evidencePicture(const EvidencePlot& plot, const TimeSpan& span, qint64 atMs, Zone zone) {
  const Range range = rangeOf(plot.samples);
  const TimeAxis axis{span, kLeft, kWidth - kLeft};
  const double height = kHeight - kBottom - kAbove;
  const auto y = [&](double value) {
    return kAbove + height * (range.high - value) / (range.high - range.low);
  };
  QString text = QStringLiteral("<svg viewBox=\"0 0 %1 %2\" role=\"img\" aria-label=\"%3\">")
                     .arg(number(kWidth), number(kHeight), plot.sensor.name.toHtmlEscaped());
  for (const ValueTick& tick : valueTicks(range.low, range.high, kValueTicks)) {
    text += QStringLiteral(
                "<line class=\"grid\" x1=\"%1\" x2=\"%2\" y1=\"%3\" y2=\"%3\"/>"
                "<text class=\"value\" x=\"%4\" y=\"%5\">%6</text>")
                .arg(number(kLeft), number(kWidth), number(y(tick.value)), number(kLeft - 6),
                     number(y(tick.value) + 4), tick.text.toHtmlEscaped());
  }
  for (const TimeTick& tick : timeTicks(span, kTimeTicks, zone)) {
    text += QStringLiteral("<text class=\"time\" x=\"%1\" y=\"%2\">%3</text>")
                .arg(number(axis.x(tick.atNs)), number(kHeight - 4), tick.text.toHtmlEscaped());
  }
  text += QStringLiteral("<line class=\"moment\" x1=\"%1\" x2=\"%1\" y1=\"%2\" y2=\"%3\"/>")
              .arg(number(axis.x(atMs * kNsPerMs)), number(kAbove), number(kHeight - kBottom));
  const qint64 gap = medianInterval(plot.samples) * kGapFactor;
  QString path;
  const Sample* before = nullptr;
  for (const Sample& one : plot.samples) {
    if (one.usable()) {
      const bool joined = before != nullptr && one.atNs - before->atNs <= gap;
      path += QStringLiteral("%1%2 %3").arg(joined ? QStringLiteral("L") : QStringLiteral("M"),
                                            number(axis.x(one.atNs)), number(y(one.value)));
    }
    before = one.usable() ? &one : nullptr;
  }
  return text + QStringLiteral("<path d=\"%1\"/></svg>").arg(path);
}

QByteArray evidenceReadings(const EvidencePlot& plot, std::int64_t* guardedCells) {
  QByteArray text = csvLine(
      {QStringLiteral("time"), plot.sensor.name, QStringLiteral("error"), QStringLiteral("unit")},
      guardedCells);
  for (const Sample& one : plot.samples) {
    const QString time =
        QDateTime::fromMSecsSinceEpoch(one.atNs / kNsPerMs, Qt::UTC).toString(Qt::ISODateWithMs);
    text += time.toLatin1() + ',' + (one.usable() ? QByteArray::number(one.value, 'g', 12) : "") +
            ',' + QByteArray::number(one.error, 'g', 6) + ',' +
            csvLine({plot.sensor.unit}, guardedCells);
  }
  return text;
}

}  // namespace cohort::console

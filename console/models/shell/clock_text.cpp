#include "console/models/shell/clock_text.h"

#include <algorithm>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

constexpr qint64 kNsPerMicro = 1'000;
constexpr qint64 kNsPerMilli = 1'000'000;
/// Plant time is hidden once the last report is older than this.
constexpr qint64 kReportAgeMs = 60'000;

QString plantTime(const PlantState& state, qint64 nowMs) {
  if (state.trend.isEmpty() || state.plant.clockFactor == 1) return {};
  const qint64 age = std::max<qint64>(nowMs - state.trend.last().atMs, 0);
  if (age > kReportAgeMs) return {};
  const qint64 now = state.figures.plantMs + qint64(double(age) * state.plant.clockFactor);
  return QStringLiteral(" · ") + plantTimeText(now);
}

}  // namespace

QString errorText(qint64 errorNs) {
  const auto up = [errorNs](qint64 unit) { return (errorNs + unit - 1) / unit; };
  if (errorNs < kNsPerMilli) return tr("± %1 µs").arg(up(kNsPerMicro));
  if (errorNs < kNsPerSecond) return tr("± %1 ms").arg(up(kNsPerMilli));
  return tr("± %1 s").arg(up(kNsPerSecond));
}

QString clockLine(const PlantState& state, qint64 nowMs, Zone zone) {
  QString line = timeText(nowMs, zone);
  // A smaller error does not affect the displayed seconds. The Hosts tab always shows it.
  if (state.clock.known && state.clock.errorNs >= kNsPerSecond / 2)
    line += QLatin1Char(' ') + errorText(state.clock.errorNs);
  line += plantTime(state, nowMs);
  const double factor = state.plant.clockFactor;
  if (factor != 1) line += tr(" · SIMULATED x%1").arg(factor, 0, 'g', 4);
  return line;
}

}  // namespace cohort::console

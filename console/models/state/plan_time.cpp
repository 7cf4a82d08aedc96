#include "console/models/state/plan_time.h"

#include <algorithm>

#include "console/models/common/sample.h"
#include "console/models/common/translate.h"
#include "platform/base/time_text.h"
#include "services/catalog/calendar.h"

namespace cohort::console {

namespace {

/// Returns the day as a number, which is faster to compare than a formatted date.
qint64 dayNumber(qint64 utcMs, Zone zone) {
  return (utcMs + zoneOffsetMs(utcMs, zone)) / kDayMs;
}

}  // namespace

qint64 utcOfPlant(const PlantState& state, qint64 plantMs) {
  if (state.plantBeganMs == 0) return 0;
  return state.plantBeganMs + qint64(double(plantMs) / std::max(state.plant.clockFactor, 1e-6));
}

qint64 plantAtUtc(const PlantState& state, qint64 utcMs) {
  if (state.plantBeganMs == 0) return 0;
  const double sinceMs = double(utcMs - state.plantBeganMs) * state.plant.clockFactor;
  return std::max<qint64>(qint64(sinceMs), 1);
}

qint64 dayStartMs(const PlantState& state, Zone zone) {
  if (state.figures.originMs == 0) return plantNowMs(state) / kDayMs * kDayMs;
  return dayBegin(utcOfPlant(state, plantNowMs(state)), zone) - state.plantBeganMs;
}

QString planTimeText(const PlantState& state, qint64 plantMs, Zone zone) {
  if (hasDates(state)) {
    const qint64 at = utcOfPlant(state, plantMs);
    const QString time = axisTimeText(at, zone, false);
    if (dayNumber(at, zone) == dayNumber(utcOfPlant(state, plantNowMs(state)), zone)) return time;
    return tr("%1 %2").arg(dayText(at * kNsPerMs, zone), time);
  }
  return QString::fromStdString(format_plant_time(plantMs));
}

QString fullPlanTimeText(const PlantState& state, qint64 plantMs, Zone zone) {
  return hasDates(state) ? dateTimeText(utcOfPlant(state, plantMs), zone) : plantTimeText(plantMs);
}

QString withPlanTimes(const PlantState& state, const QString& message, Zone zone,
                      const QStringList& userTexts) {
  if (!hasDates(state)) return message;
  std::vector<std::string> quoted;
  quoted.reserve(std::size_t(userTexts.size()));
  for (const QString& text : userTexts) quoted.push_back(text.toStdString());
  const auto format = [&](std::int64_t plantMs, bool withSeconds) {
    return (withSeconds ? fullPlanTimeText : planTimeText)(state, plantMs, zone).toStdString();
  };
  return QString::fromStdString(
      services::catalog::replace_plant_times(message.toStdString(), format, quoted));
}

}  // namespace cohort::console

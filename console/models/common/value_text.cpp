#include "console/models/common/value_text.h"

#include <algorithm>
#include <cmath>

#include "console/models/common/translate.h"

namespace cohort::console {

QString valueText(double value) {
  const double size = std::abs(value);
  const int digits = size < 0.1 ? 5 : size < 10 ? 3 : size < 1'000 ? 2 : 1;
  return QString::number(value, 'f', digits);
}

QString percentText(double share) {
  if (share >= 1) return QStringLiteral("100 %");
  return QStringLiteral("%1 %").arg(std::min(std::round(share * 1000) / 10, 99.9), 0, 'f', 1);
}

QString limitsText(std::optional<double> low, std::optional<double> high, const QString& unit) {
  const auto number = [](double limit) { return QString::number(limit, 'g', 12); };
  if (low && high) return tr("%1 to %2 %3").arg(number(*low), number(*high), unit).trimmed();
  if (low) return tr("at least %1 %2").arg(number(*low), unit).trimmed();
  return high ? tr("at most %1 %2").arg(number(*high), unit).trimmed() : QString();
}

}  // namespace cohort::console

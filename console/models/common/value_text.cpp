#include "console/models/common/value_text.h"

#include <algorithm>
#include <cmath>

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

}  // namespace cohort::console

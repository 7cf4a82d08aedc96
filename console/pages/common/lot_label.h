/// Fits lot names into narrow tiles and bars.
#pragma once

#include <QFontMetrics>
#include <QString>

namespace cohort::console {

/// Shortens a label such as "A-208" or "A-208 +2" to `width` pixels. Removes characters from the
/// left ("…208"), because lot names differ at the end. Returns an empty string if fewer than three
/// characters of the name would remain.
inline QString fitLotLabel(const QString& label, const QFontMetrics& metrics, int width) {
  constexpr qsizetype kMinNameLength = 3;
  if (metrics.horizontalAdvance(label) <= width) return label;
  const qsizetype suffix = label.lastIndexOf(u" +");
  const qsizetype nameLength = suffix < 0 ? label.size() : suffix;
  for (qsizetype cut = 1; nameLength - cut >= kMinNameLength; ++cut) {
    const QString tail = QChar(0x2026) + label.mid(cut);
    if (metrics.horizontalAdvance(tail) <= width) return tail;
  }
  if (suffix >= 0) return fitLotLabel(label.left(suffix), metrics, width);
  const QString number = label.right(kMinNameLength);  // There is no room for the ellipsis.
  return metrics.horizontalAdvance(number) <= width ? number : QString();
}

}  // namespace cohort::console

#include "console/pages/column_widths.h"

#include <algorithm>
#include <numeric>

namespace cohort::console {

namespace {

constexpr int kLeast = 36;

/// Takes the spare widths. Then the widest texts are cut to one common width, so that the sum of
/// all columns fits.
void shrink(QList<int>& widths, const QList<ColumnNeed>& needs, int tooMuch) {
  for (int column = 0; column < widths.size(); ++column) {
    const int given = std::min({tooMuch, needs.at(column).spare, widths.at(column) - kLeast});
    widths[column] -= given;
    tooMuch -= given;
  }
  int cap = *std::max_element(widths.cbegin(), widths.cend());
  while (tooMuch > 0 && cap > kLeast) {
    --cap;
    for (int column = 0; column < widths.size() && tooMuch > 0; ++column) {
      if (!needs.at(column).shrinks || widths.at(column) <= cap) continue;
      --widths[column];
      --tooMuch;
    }
  }
}

}  // namespace

QList<int> columnWidths(const QList<ColumnNeed>& needs, int space) {
  QList<int> widths;
  for (const ColumnNeed& need : needs) widths.append(std::max(need.width, kLeast));
  if (widths.isEmpty()) return widths;
  const int sum = std::accumulate(widths.cbegin(), widths.cend(), 0);
  if (sum > space) {
    shrink(widths, needs, sum - space);
    return widths;
  }
  const auto heaviest = std::max_element(
      needs.cbegin(), needs.cend(),
      [](const ColumnNeed& a, const ColumnNeed& b) { return a.weight < b.weight; });
  widths[heaviest - needs.cbegin()] += space - sum;
  return widths;
}

}  // namespace cohort::console

/// How the columns of a table share its width.
#pragma once

#include <QList>

namespace cohort::console {

struct ColumnNeed {
  int width = 0;         ///< shows the title and all texts that are seen
  bool shrinks = false;  ///< texts may be cut if there is no room; numbers never
  int weight = 0;        ///< of all columns the heaviest one takes what is left
  int spare = 0;         ///< of `width`, what only texts need that can go on in the next column
};

/// Ensures: no column is narrower than it needs while the space suffices, and the widths fill the
/// space exactly. If it does not suffice, spare widths give way first, then the widest texts.
QList<int> columnWidths(const QList<ColumnNeed>& needs, int space);

}  // namespace cohort::console

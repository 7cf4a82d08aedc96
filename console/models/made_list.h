/// Lists whose size is known before their items are.
#pragma once

#include <QList>

namespace cohort::console {

/// A list of `size` items, each filled in its place by `fill(item)`, from the first to the last.
template <typename T, typename Fill>
QList<T> madeList(qsizetype size, const Fill& fill) {
  QList<T> list(size, T{});
  // Nobody shares the list yet. Its writing members would compile the growth of a list for each T,
  // which is half of the build of the sources that read all of a plant's types.
  auto* const items = const_cast<T*>(list.constData());
  for (qsizetype at = 0; at < size; ++at) fill(items[at]);
  return list;
}

}  // namespace cohort::console

/// Lists whose size is known before their items are.
#pragma once

#include <QList>

namespace cohort::console {

/// A list of `size` items, each filled in its place by `fill(item)`, from the first to the last.
template <typename T, typename Fill>
QList<T> madeList(qsizetype size, const Fill& fill) {
  QList<T> list(size, T{});
  // The cast is safe because the list is not shared yet. data() and append() would instantiate
  // QList's code for growing, which is slow to compile for each of a plant's types.
  auto* const items = const_cast<T*>(list.constData());
  for (qsizetype at = 0; at < size; ++at) fill(items[at]);
  return list;
}

}  // namespace cohort::console

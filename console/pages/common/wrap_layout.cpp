#include "console/pages/common/wrap_layout.h"

#include <algorithm>

#include "console/pages/style/theme.h"

namespace cohort::console {

WrapLayout::WrapLayout(QWidget* parent) : QLayout(parent) {
  setContentsMargins(0, 0, 0, 0);
  setSpacing(kGap);
}

WrapLayout::~WrapLayout() {
  while (!items_.isEmpty()) delete items_.takeLast();
}

void WrapLayout::addItem(QLayoutItem* item) {
  items_.append(item);
}

int WrapLayout::count() const {
  return int(items_.size());
}

QLayoutItem* WrapLayout::itemAt(int index) const {
  return items_.value(index);
}

QLayoutItem* WrapLayout::takeAt(int index) {
  return index >= 0 && index < items_.size() ? items_.takeAt(index) : nullptr;
}

int WrapLayout::heightForWidth(int width) const {
  return arrange(QRect(0, 0, width, 0), false);
}

QSize WrapLayout::sizeHint() const {
  int width = 0;
  for (const QLayoutItem* item : items_) width += item->sizeHint().width() + spacing();
  return QSize(std::max(width - spacing(), 0), minimumSize().height());
}

QSize WrapLayout::minimumSize() const {
  QSize minSize;
  for (const QLayoutItem* item : items_) minSize = minSize.expandedTo(item->minimumSize());
  return minSize;
}

void WrapLayout::setGeometry(const QRect& place) {
  QLayout::setGeometry(place);
  arrange(place, true);
}

int WrapLayout::arrange(const QRect& place, bool move) const {
  int x = place.x();
  int y = place.y();
  int line = 0;
  for (QLayoutItem* item : items_) {
    if (item->isEmpty()) continue;
    const QSize size = item->sizeHint().boundedTo(QSize(place.width(), item->sizeHint().height()));
    if (x > place.x() && x + size.width() > place.x() + place.width()) {
      x = place.x();
      y += line + spacing();
      line = 0;
    }
    if (move) item->setGeometry(QRect(QPoint(x, y), size));
    x += size.width() + spacing();
    line = std::max(line, size.height());
  }
  return y + line - place.y();
}

}  // namespace cohort::console

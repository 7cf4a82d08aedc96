#include "console/pages/common/elided_label.h"

#include <QHelpEvent>
#include <QPainter>

#include "console/pages/common/label.h"

namespace cohort::console {

namespace {

constexpr int kMinLabelWidth = 40;
/// Maximum text length. Longer text never fits on a line and is slow to measure.
constexpr int kMeasured = 1'000;

}  // namespace

ElidedLabel::ElidedLabel(QWidget* parent) : QWidget(parent) {
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void ElidedLabel::setText(const QString& text) {
  const QString line = text.left(kMeasured).simplified();
  if (line == text_) return;
  text_ = line;
  setAccessibleName(text_);
  updateGeometry();
  update();
}

bool ElidedLabel::isTruncated() const {
  return fontMetrics().horizontalAdvance(text_) > width();
}

QSize ElidedLabel::sizeHint() const {
  return QSize(fontMetrics().horizontalAdvance(text_) + 2, fontMetrics().height());
}

QSize ElidedLabel::minimumSizeHint() const {
  return QSize(kMinLabelWidth, fontMetrics().height());
}

void ElidedLabel::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setPen(palette().color(foregroundRole()));
  painter.drawText(rect(), Qt::AlignLeft | Qt::AlignVCenter,
                   fontMetrics().elidedText(text_, Qt::ElideRight, width()));
}

bool ElidedLabel::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip || !toolTip().isEmpty()) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  showTip(help->globalPos(), isTruncated() ? text_ : QString(), this);
  return true;
}

}  // namespace cohort::console

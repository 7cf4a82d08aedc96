#include "console/pages/style/console_style.h"

#include <QPainter>
#include <QStyleFactory>
#include <QStyleOption>

#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

QColor outlineOf(const QStyleOption& option) {
  const bool focused = option.state.testFlag(QStyle::State_HasFocus);
  if (!option.state.testFlag(QStyle::State_Enabled)) return theme().grid;
  return focused ? theme().focus : theme().border;
}

double widthOf(const QStyleOption& option) {
  return option.state.testFlag(QStyle::State_HasFocus) ? 2 : 1;
}

void drawFrame(const QStyleOption& option, QPainter& painter, const QColor& fill) {
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  const double width = widthOf(option);
  painter.setPen(QPen(outlineOf(option), width));
  painter.setBrush(fill);
  const double inset = width / 2;
  painter.drawRoundedRect(QRectF(option.rect).adjusted(inset, inset, -inset, -inset), 2, 2);
  painter.restore();
}

/// The chosen tab has a bar, because fills alone differ too little in the dark theme.
void drawTab(const QStyleOption& option, QPainter& painter) {
  constexpr int kBarHeight = 3;
  const bool isChosen = option.state.testFlag(QStyle::State_Selected);
  const QRect tab = option.rect.adjusted(0, 0, -1, 0);
  painter.save();
  painter.setPen(theme().grid);
  painter.setBrush(isChosen ? theme().selection : theme().background);
  painter.drawRect(tab.adjusted(0, 0, -1, -1));
  painter.restore();
  if (isChosen) painter.fillRect(tab.adjusted(0, tab.height() - kBarHeight, 0, 0), theme().focus);
}

}  // namespace

ConsoleStyle::ConsoleStyle() : QProxyStyle(QStyleFactory::create(QStringLiteral("Fusion"))) {}

void ConsoleStyle::drawButton(const QStyleOption& option, QPainter& painter) const {
  const bool down = option.state.testFlag(State_Sunken) || option.state.testFlag(State_On);
  const bool over = option.state.testFlag(State_MouseOver);
  const bool enabled = option.state.testFlag(State_Enabled);
  QColor fill = enabled ? option.palette.color(QPalette::Button) : theme().background;
  if (down) fill = theme().selection;
  if (over && enabled && !down) fill = theme().normalFill;
  drawFrame(option, painter, fill);
}

void ConsoleStyle::drawPrimitive(PrimitiveElement element, const QStyleOption* option,
                                 QPainter* painter, const QWidget* widget) const {
  switch (element) {
    case PE_PanelButtonCommand:
      drawButton(*option, *painter);
      return;
    case PE_PanelLineEdit:
    case PE_FrameLineEdit:
      // The text box inside a spin box or drop-down list has no frame of its own.
      if (const auto* frame = qstyleoption_cast<const QStyleOptionFrame*>(option);
          element == PE_PanelLineEdit && frame != nullptr && frame->lineWidth == 0) {
        painter->fillRect(option->rect, theme().surface);
        return;
      }
      drawFrame(*option, *painter, theme().surface);
      return;
    case PE_IndicatorCheckBox: {
      drawFrame(*option, *painter, theme().surface);
      if (!option->state.testFlag(State_On)) return;
      painter->save();
      painter->setRenderHint(QPainter::Antialiasing);
      painter->setPen(QPen(theme().text, 2));
      const QRectF box = QRectF(option->rect).adjusted(3, 3, -3, -3);
      painter->drawPolyline(
          QPolygonF({box.topLeft() + QPointF(0, box.height() / 2),
                     QPointF(box.center().x() - 1, box.bottom() - 1), box.topRight()}));
      painter->restore();
      return;
    }
    case PE_IndicatorRadioButton: {
      painter->save();
      painter->setRenderHint(QPainter::Antialiasing);
      const QRectF ring = QRectF(option->rect).adjusted(1, 1, -1, -1);
      painter->setPen(QPen(outlineOf(*option), widthOf(*option)));
      painter->setBrush(theme().surface);
      painter->drawEllipse(ring);
      if (option->state.testFlag(State_On)) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(theme().text);
        painter->drawEllipse(ring.center(), 3, 3);
      }
      painter->restore();
      return;
    }
    case PE_Frame:
      painter->save();
      painter->setPen(theme().grid);
      painter->setBrush(Qt::NoBrush);
      painter->drawRect(option->rect.adjusted(0, 0, -1, -1));
      painter->restore();
      return;
    case PE_FrameFocusRect:
      painter->save();
      painter->setPen(QPen(theme().focus, 1));
      painter->setBrush(Qt::NoBrush);
      painter->drawRect(option->rect.adjusted(0, 0, -1, -1));
      painter->restore();
      return;
    default:
      QProxyStyle::drawPrimitive(element, option, painter, widget);
  }
}

int ConsoleStyle::pixelMetric(PixelMetric metric, const QStyleOption* option,
                              const QWidget* widget) const {
  switch (metric) {
    case PM_LayoutLeftMargin:
    case PM_LayoutTopMargin:
    case PM_LayoutRightMargin:
    case PM_LayoutBottomMargin:
    case PM_LayoutHorizontalSpacing:
    case PM_LayoutVerticalSpacing:
      return kGap;
    default:
      return QProxyStyle::pixelMetric(metric, option, widget);
  }
}

void ConsoleStyle::drawControl(ControlElement element, const QStyleOption* option,
                               QPainter* painter, const QWidget* widget) const {
  if (element == CE_HeaderSection || element == CE_HeaderEmptyArea) {
    painter->fillRect(option->rect, theme().background);
    return;
  }
  if (element == CE_TabBarTabShape) return drawTab(*option, *painter);
  QProxyStyle::drawControl(element, option, painter, widget);
}

/// Fusion's slider is hardly seen in the dark theme.
void ConsoleStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex* option,
                                      QPainter* painter, const QWidget* widget) const {
  QProxyStyle::drawComplexControl(control, option, painter, widget);
  const auto* const bar = qstyleoption_cast<const QStyleOptionSlider*>(option);
  if (control != CC_ScrollBar || bar == nullptr || bar->minimum == bar->maximum) return;
  const QRect slider = subControlRect(control, option, SC_ScrollBarSlider, widget);
  painter->fillRect(slider.adjusted(3, 3, -3, -3), theme().muted);
}

}  // namespace cohort::console

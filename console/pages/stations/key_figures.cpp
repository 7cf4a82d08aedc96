#include "console/pages/stations/key_figures.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <array>

#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/common/sparkline.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kFigureLine = 16;
constexpr int kValueLine = 24;
/// Of the width, by the length of what stands below each value.
constexpr std::array<int, kFlowFigures> kFigureShares = {16, 16, 13, 12, 11, 19};

void colour(QWidget* widget, const QColor& ink) {
  QPalette palette = widget->palette();
  palette.setColor(QPalette::WindowText, ink);
  widget->setPalette(palette);
}

}  // namespace

KeyFigures::KeyFigures(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Key figures"));
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 0, 0);
  row->setSpacing(kGap / 2);
  for (const int share : kFigureShares) {
    cells_.append(makeCell());
    row->addWidget(cells_.last().frame, share);
  }
}

KeyFigures::Cell KeyFigures::makeCell() {
  auto* frame = new QWidget(this);
  frame->setAutoFillBackground(true);
  frame->setBackgroundRole(QPalette::Base);
  Cell cell{frame, new ElidedLabel(frame), new Label(frame), new Sparkline(frame),
            new ElidedLabel(frame)};
  auto* grid = new QGridLayout(frame);
  grid->setContentsMargins(kGap, kGap / 2, kGap, kGap / 2);
  grid->setHorizontalSpacing(kGap);
  grid->setVerticalSpacing(0);
  grid->setColumnStretch(1, 1);
  cell.name->setFixedHeight(kFigureLine);
  cell.context->setFixedHeight(kFigureLine);
  cell.value->setFixedHeight(kValueLine);
  cell.value->setFont(titleFont());
  cell.trend->setMinimumWidth(0);
  cell.trend->setFixedHeight(kValueLine);
  grid->addWidget(cell.name, 0, 0, 1, 2);
  grid->addWidget(cell.value, 1, 0);
  grid->addWidget(cell.trend, 1, 1);
  grid->addWidget(cell.context, 2, 0, 1, 2);
  return cell;
}

void KeyFigures::show(const Cell& cell, const FlowFigure& figure, bool stale) {
  cell.name->setText(figure.name);
  if (cell.value->text() != figure.value) cell.value->setText(figure.value);
  cell.value->setAccessibleName(
      QStringLiteral("%1: %2, %3").arg(figure.name, figure.value, figure.context));
  cell.context->setText(figure.context);
  cell.context->setFont(figure.isOffTarget ? strongFont() : textFont());
  cell.trend->setValues(figure.trend, stale);
  cell.trend->setAccessibleName(tr("Trend of %1").arg(figure.name));
  const Theme& t = theme();
  colour(cell.name, stale ? t.staleInk : t.muted);
  colour(cell.value, stale ? t.staleInk : t.text);
  colour(cell.context, stale ? t.staleInk : (figure.isOffTarget ? t.text : t.muted));
}

void KeyFigures::setState(const PlantStatePtr& state, bool stale) {
  const bool same =
      state_ != nullptr && stale == stale_ && isDark_ == theme().dark &&
      state->lots.isSharedWith(state_->lots) && state->lotsUnknown == state_->lotsUnknown &&
      state->figures.stations.isSharedWith(state_->figures.stations) &&
      state->trend.isSharedWith(state_->trend) && state->outlook.plantMs == state_->outlook.plantMs;
  if (same) return;
  const QList<FlowFigure> figures = flowFigures(*state);
  for (int at = 0; at < cells_.size(); ++at) show(cells_.at(at), figures.at(at), stale);
  isDark_ = theme().dark;
  state_ = state;
  stale_ = stale;
}

}  // namespace cohort::console

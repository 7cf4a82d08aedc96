#include "console/pages/incidents/alarm_figures_view.h"

#include <QPainter>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/pages/common/chart_axes.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kBarsHeight = 88 + kTimeAxisHeight;
constexpr int kFigures = 7;

}  // namespace

RateBars::RateBars(QWidget* parent) : QWidget(parent) {
  setFixedHeight(kBarsHeight);
}

void RateBars::setRate(const AlarmRate& rate, bool stale) {
  if (rate.perTenMinutes == counts_ && stale == stale_) return;
  counts_ = rate.perTenMinutes;
  stale_ = stale;
  setAccessibleName(tr("Alarms per 10 minutes, peak %1")
                        .arg(*std::max_element(counts_.cbegin(), counts_.cend())));
  update();
}

void RateBars::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme().surface);
  if (counts_.isEmpty()) return;
  const QRectF area = QRectF(rect()).adjusted(kValueAxisWidth, kGap, -kGap, -kTimeAxisHeight - 2);
  const int maxCount =
      std::max(*std::max_element(counts_.cbegin(), counts_.cend()), AlarmFlood::kBegins + 2);
  const double each = area.width() / kRatesShown;
  if (counts_.size() < kRatesShown)
    paintHatch(painter, area.adjusted(0, 0, -each * double(counts_.size()), 0));
  paintValueAxis(painter, area, 0, maxCount);
  paintTimeAxis(painter, area, tr("24 h ago"), tr("now"));
  for (qsizetype at = 0; at < counts_.size(); ++at) {
    const double height = area.height() * counts_.at(at) / maxCount;
    const double x = area.right() - each * double(counts_.size() - at);
    painter.fillRect(QRectF(x, area.bottom() - height, std::max(each - 1, 1.0), height),
                     stale_ ? theme().staleInk : theme().trend.at(0));
  }
  const double flood = area.bottom() - area.height() * AlarmFlood::kBegins / maxCount;
  painter.setPen(QPen(theme().muted, 1, Qt::DashLine));
  painter.drawLine(QPointF(area.left(), flood), QPointF(area.right(), flood));
  painter.setFont(textFont());
  painter.drawText(QPointF(area.left() + 4, flood - 3), tr("Flood threshold: 10"));
}

AlarmFiguresView::AlarmFiguresView(QWidget* parent)
    : QWidget(parent),
      figures_(figureColumns()),
      top_(topTenColumns()),
      figureTable_(new DataTable(&figures_, tr("Alarm metrics"), this)),
      bars_(new RateBars(this)),
      span_(new Label(this)) {
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  figureTable_->setVisibleRows(kFigures);
  box->addWidget(figureTable_);
  span_->setFont(strongFont());
  box->addWidget(span_);
  box->addWidget(bars_);
  auto* top = new DataTable(&top_, tr("Most frequent alarms"), this);
  top->setEmptyText(tr("No alarms in this period."));
  box->addWidget(top, 1);
}

void AlarmFiguresView::present(const PlantState& state, const QList<AlarmRaise>& raises,
                               qint64 fromMs, qint64 nowMs, bool stale) {
  figures_.assign(figureRows(state, raises, fromMs, nowMs));
  figures_.resort();
  top_.assign(topTenRows(state, raises));
  top_.resort();
  bars_->setRate(alarmRate(raises, fromMs, nowMs), stale);
  span_->setText(tr("Alarms per 10 min, last %1").arg(ageText(nowMs - fromMs)));
}

}  // namespace cohort::console

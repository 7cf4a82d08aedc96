#include "console/pages/stations/what_if_view.h"

#include <QGridLayout>
#include <QPainter>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/chart_axes.h"
#include "console/pages/common/label.h"
#include "console/pages/common/lot_label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kLots = 10;
constexpr int kLotRow = 18;
constexpr int kLotNames = 64;
constexpr int kColumns = 3;
constexpr qint64 kWhatIfMinuteMs = 60'000;

/// A chart of each lot's ETA range. The baseline is drawn on top, the outage scenario is drawn as
/// an outline below it, and a line marks the due time.
class LotRanges : public QWidget {
 public:
  using QWidget::QWidget;

  void setLots(const QList<WhatIfLot>& lots, qint64 nowMs, const Snapshot& snapshot) {
    lots_ = lots.mid(0, kLots);
    now_ = nowMs;
    last_ = nowMs + 1;
    for (const WhatIfLot& lot : std::as_const(lots_)) {
      last_ = std::max({last_, lot.dueMs, lot.withOutage.lastMs, lot.baseline.lastMs});
    }
    fromText_ = planTimeText(*snapshot.state, now_, snapshot.zone);
    toText_ = planTimeText(*snapshot.state, last_, snapshot.zone);
    setFixedHeight(int(lots_.size() + 1) * kLotRow + kTimeAxisHeight);
    update();
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    const Theme& t = theme();
    painter.setFont(textFont());
    for (int at = 0; at < lots_.size(); ++at) {
      const WhatIfLot& lot = lots_.at(at);
      const int top = at * kLotRow;
      painter.setPen(t.text);
      painter.drawText(QRect(0, top, kLotNames - 4, kLotRow), Qt::AlignVCenter,
                       fitLotLabel(lot.baseline.lot, painter.fontMetrics(), kLotNames - 4));
      painter.fillRect(range(lot.baseline, top + 2), t.border);
      painter.setPen(QPen(t.text, 1));
      painter.drawRect(range(lot.withOutage, top + 10).adjusted(0, 0, 0, -1));
      if (lot.dueMs == 0) continue;
      const int due = int(xOf(lot.dueMs));
      painter.setPen(QPen(t.text, 2));
      painter.drawLine(due, top + 1, due, top + kLotRow - 2);
    }
    const QRectF plot(xOf(now_), 0, xOf(last_) - xOf(now_), double(lots_.size() * kLotRow));
    paintTimeAxis(painter, plot, fromText_, toText_);
    paintLegend(painter);
  }

 private:
  void paintLegend(QPainter& painter) const {
    QRect sample(0, height() - kLotRow + 6, 14, 6);
    const auto label = [&](const QString& text) {
      const QRect place(sample.right() + 5, height() - kLotRow,
                        painter.fontMetrics().horizontalAdvance(text), kLotRow);
      painter.drawText(place, Qt::AlignVCenter, text);
      sample.moveLeft(place.right() + 12);
    };
    painter.setPen(theme().text);
    painter.fillRect(sample, theme().border);
    label(tr("Baseline ETA"));
    painter.drawRect(sample);
    label(tr("With outage"));
    painter.fillRect(sample.adjusted(12, -4, 0, 4), theme().text);
    label(tr("Due"));
  }

  double xOf(qint64 ms) const {
    const double share = double(ms - now_) / double(last_ - now_);
    return kLotNames + std::clamp(share, 0.0, 1.0) * (width() - kLotNames - 4);
  }
  QRect range(const LotEta& ready, int top) const {
    const int left = int(xOf(ready.firstMs));
    return QRect(left, top, std::max(int(xOf(ready.lastMs)) - left, 3), 6);
  }

  QList<WhatIfLot> lots_;
  qint64 now_ = 0;
  qint64 last_ = 1;
  QString fromText_;
  QString toText_;
};

QString timeRange(const Snapshot& snapshot, const WhatIfCase& one) {
  if (one.minLastOutMs == 0) return tr("no ETA");
  const QString first = planTimeText(*snapshot.state, one.minLastOutMs, snapshot.zone);
  const QString last = planTimeText(*snapshot.state, one.maxLastOutMs, snapshot.zone);
  return first == last ? first : tr("%1 to %2").arg(first, last);
}

QString lengthText(qint64 ms) {
  return minutesText(int(std::max<qint64>(ms, 0) / kWhatIfMinuteMs));
}

}  // namespace

WhatIfView::WhatIfView(QWidget* parent)
    : QWidget(parent), title_(new Label(this)), chart_(new LotRanges(this)) {
  setAccessibleName(tr("Simulated"));
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(kGap, kRowHeight + kGap / 2, kGap, kGap);
  box->setSpacing(kGap / 2);
  title_->setWordWrap(true);
  title_->setFont(strongFont());
  box->addWidget(title_);
  auto* grid = new QGridLayout;
  grid->setSpacing(kGap / 2);
  for (int at = 0; at < 4 * kColumns; ++at) {
    auto* cell = new Label(this);
    cell->setWordWrap(true);
    cells_.append(cell);
    grid->addWidget(cell, at / kColumns, at % kColumns);
  }
  box->addLayout(grid);
  box->addWidget(chart_);
}

void WhatIfView::setCells(const QStringList& texts) {
  for (int at = 0; at < cells_.size(); ++at) {
    cells_.at(at)->setText(texts.value(at));
    cells_.at(at)->setVisible(at < texts.size());
  }
  chart_->hide();
}

void WhatIfView::showWaiting(const WhatIfQuery& question) {
  title_->setText(
      tr("%1 down for %2: simulating…").arg(question.station, lengthText(question.downMs)));
  setCells({});
}

void WhatIfView::showError(const QString& fault) {
  title_->setText(tr("Simulation failed: %1").arg(fault));
  setCells({});
}

void WhatIfView::showAnswer(const WhatIf& answer, const Snapshot& snapshot) {
  title_->setText(tr("%1 down for %2, starting at %3")
                      .arg(answer.question.station, lengthText(answer.question.downMs),
                           planTimeText(*snapshot.state, answer.plantMs, snapshot.zone)) +
                  omissionsSuffix(answer.omissions));
  const QString delay = answer.lots.isEmpty() ? tr("unknown")
                                              : tr("mean %1\nmax %2")
                                                    .arg(lengthText(answer.meanDelayMs),
                                                         lengthText(answer.lots.first().delayMs()));
  setCells({tr("WIP %1").arg(answer.lotsInPlant), tr("Baseline"), tr("With outage"),
            tr("Lots at risk"), countRange(answer.baseline), countRange(answer.withOutage),
            tr("Last lot out"), timeRange(snapshot, answer.baseline),
            timeRange(snapshot, answer.withOutage), tr("Delay per lot"), QStringLiteral("–"),
            delay});
}

void WhatIfView::showChart(const WhatIf& answer, const Snapshot& snapshot) {
  static_cast<LotRanges*>(chart_)->setLots(answer.lots, answer.plantMs, snapshot);
  chart_->setVisible(!answer.lots.isEmpty());
}

void WhatIfView::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const Theme& t = theme();
  painter.fillRect(rect(), t.surface);
  painter.setPen(QPen(t.focus, 2, Qt::DashLine));
  painter.drawRect(rect().adjusted(1, 1, -1, -1));
  const QString word = tr("SIMULATED");
  painter.setFont(strongFont());
  const QRect badge(0, 0, painter.fontMetrics().horizontalAdvance(word) + 2 * kGap, kRowHeight);
  painter.fillRect(badge, t.focus);
  painter.setPen(t.surface);
  painter.drawText(badge, Qt::AlignCenter, word);
}

}  // namespace cohort::console

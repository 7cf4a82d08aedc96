#include "console/pages/stations/plant_legend.h"

#include <QPainter>

#include "console/pages/common/label.h"
#include "console/pages/stations/plant_painter.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

PlantLegend::PlantLegend(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Plant map legend"));
  setTip(this, tr("An arrow on a tile points to the next lot and its estimated start."));
  setFixedHeight(kRowHeight);
  setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void PlantLegend::setLotsPerBrick(int lots) {
  if (lots == lotsPerBrick_) return;
  lotsPerBrick_ = lots;
  update();
}

QSize PlantLegend::sizeHint() const {
  return QSize(560, kRowHeight);
}

void PlantLegend::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  int x = 0;
  const auto word = [&](const QString& text) {
    painter.setFont(textFont());
    painter.setPen(theme().muted);
    const int wide = painter.fontMetrics().horizontalAdvance(text);
    painter.drawText(QRect(x, 0, wide, height()), Qt::AlignVCenter, text);
    x += wide + 14;
  };
  const QList<std::pair<StationWork, QString>> works = {{StationWork::kWorking, tr("productive")},
                                                        {StationWork::kIdle, tr("standby")},
                                                        {StationWork::kDown, tr("down")},
                                                        {StationWork::kOff, tr("offline")}};
  for (const auto& [work, text] : works) {
    TileData facts;
    facts.work = work;
    TileStyle tileStyle;
    tileStyle.form = TileForm::kMark;
    // Draw the sample tile on the background colour used for areas.
    painter.fillRect(QRect(x, 3, 16, 16), theme().surface);
    paintTile(painter, QRect(x + 2, 5, 12, 12), {}, facts, tileStyle);
    x += 20;
    word(text);
  }
  const auto brick = [&](const QColor& fill, const QString& text) {
    painter.fillRect(QRect(x, 9, 16, 5), fill);
    x += 21;
    word(text);
  };
  brick(theme().border, lotsPerBrick_ == 1 ? tr("1 lot") : tr("%1 lots").arg(lotsPerBrick_));
  brick(theme().text, tr("at risk"));
  painter.setPen(QPen(theme().border, 1));
  painter.drawRect(QRect(x, 9, 15, 4));
  x += 21;
  word(tr("on hold"));
}

}  // namespace cohort::console

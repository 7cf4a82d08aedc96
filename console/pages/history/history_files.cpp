/// File exports of the History screen.
#include <QFileDialog>
#include <algorithm>

#include "console/models/history/trend.h"
#include "console/pages/history/history_exporting.h"
#include "console/pages/history/run_window.h"
#include "console/pages/history/trend_view.h"

namespace cohort::console {

namespace {

QString pictureEnd() {
  return QStringLiteral(".png");
}

bool isPicture(const QString& path) {
  return path.endsWith(pictureEnd(), Qt::CaseInsensitive);
}

void addPlottedData(const Review& review, HistoryFile& file) {
  if (review.shiftNs() != 0) {
    const TimeSpan overlaid = review.interval().shifted(-review.shiftNs());
    file.beginRun(0, overlaid.fromNs);
    for (const Review::Panel& panel : review.panels())
      file.add(panel.sensor, shifted(panel.other.trend, -review.shiftNs()), overlaid);
    file.beginRun(1, review.interval().fromNs);
  }
  for (const Review::Panel& panel : review.panels())
    file.add(panel.sensor, panel.run.trend, review.interval());
}

/// Returns the store's horizon if the plotted interval starts before it, and otherwise zero.
qint64 plottedHorizonNs(const Review& review) {
  qint64 horizonNs = 0;
  const qint64 fromNs = review.interval().fromNs;
  for (const Review::Panel& panel : review.panels()) {
    const qint64 ownNs = panel.run.trend.expiredBeforeNs;
    const qint64 otherNs = review.shiftNs() != 0 ? panel.other.trend.expiredBeforeNs : 0;
    if (ownNs > fromNs) horizonNs = std::max(horizonNs, ownNs);
    if (otherNs > fromNs) horizonNs = std::max(horizonNs, otherNs - review.shiftNs());
  }
  return horizonNs;
}

}  // namespace

HistoryPage::~HistoryPage() = default;

void HistoryPage::take(const HistoryAnswer& answer) {
  review_.take(answer);
  if (runWindow_ != nullptr) runWindow_->take(answer);
  if (exporting_ != nullptr && exporting_->readings != nullptr) {
    exporting_->readings->take(answer);
  }
}

void HistoryPage::exportAs() {
  const QString readings = tr("All readings (*.csv *.jsonl *.parquet)");
  const QString drawn = tr("Plotted data (*.csv *.jsonl *.parquet)");
  const QString picture = tr("Image (*.png)");
  QString chosen = readings;
  const QStringList kinds = {readings, drawn, picture};
  QString path = QFileDialog::getSaveFileName(this, tr("Export the interval"), tr("readings.csv"),
                                              kinds.join(QStringLiteral(";;")), &chosen);
  if (path.isEmpty()) return;
  if (chosen == picture && !isPicture(path)) path += pictureEnd();
  exportTo(path, chosen == drawn);
}

/// Saves the displayed trends and lanes as an image.
void HistoryPage::exportPicture(const QString& path) {
  QSaveFile file(path);
  const bool saved =
      file.open(QIODevice::WriteOnly) && trends_->grab().save(&file, "PNG") && file.commit();
  say(saved ? tr("Wrote %1").arg(path)
            : tr("Could not write %1: %2").arg(path, file.errorString()));
}

void HistoryPage::exportTo(const QString& path, bool drawn) {
  if (isPicture(path)) return exportPicture(path);
  exporting_ = std::make_unique<Exporting>(path);
  if (!exporting_->file.open(QIODevice::WriteOnly)) {
    endExport(exporting_->file.errorString(), 0);
    return;
  }
  if (review_.shiftNs() != 0) {
    QHash<QString, QList<LaneMark>> jobs;
    for (const QString& station : std::as_const(lanesStations_))
      jobs.insert(station, stationJobs(state(), station, review_.pastNews()));
    exporting_->table.addRunColumns(jobs);
  }
  const auto table = drawn ? HistoryFile::Table::kTrends : HistoryFile::Table::kReadings;
  const QString wrong = exporting_->table.begin(path, table);
  if (!wrong.isEmpty()) {
    endExport(wrong, 0);
  } else if (drawn) {
    addPlottedData(review_, exporting_->table);
    endExport({}, 0);
  } else {
    exportReadings();
  }
}

void HistoryPage::exportReadings() {
  QList<SensorInfo> sensors;
  for (const Review::Panel& panel : review_.panels()) sensors.append(panel.sensor);
  exporting_->readings = std::make_unique<ReadingsExport>(
      sensors, review_.interval().shifted(-review_.shiftNs()), exporting_->table);
  ReadingsExport* const readings = exporting_->readings.get();
  if (review_.shiftNs() != 0) readings->addRun(review_.interval());
  connect(readings, &ReadingsExport::asked, this, &HistoryPage::asked);
  connect(readings, &ReadingsExport::finished, this, &HistoryPage::endExport, Qt::QueuedConnection);
  connect(readings, &ReadingsExport::progressed, this, [this](double share, qint64 count) {
    say(tr("Exporting: %1 %, %2 readings").arg(int(share * 100)).arg(count));
  });
  readings->start();
}

void HistoryPage::endExport(const QString& fault, qint64 readings) {
  QSaveFile& file = exporting_->file;
  const bool saved = fault.isEmpty() && exporting_->table.finish() && file.commit();
  const QString path = file.fileName();
  const QString why = fault.isEmpty() ? file.errorString() : fault;
  const qint64 guardedCells = exporting_->table.guardedCells();
  const qint64 horizonNs = exporting_->readings != nullptr ? exporting_->readings->expiredBeforeNs()
                                                           : plottedHorizonNs(review_);
  exporting_.reset();
  // The status line is too short for these notes.
  const QStringList lostPeriods = openLostPeriods();
  if (saved && (guardedCells > 0 || !lostPeriods.isEmpty()))
    showWritten(this, tr("Export"), path, {}, guardedCells, lostPeriods);
  if (!saved) return say(tr("Could not write %1: %2").arg(path, why));
  const QString written = readings > 0 ? tr("Wrote %1 readings to %2").arg(readings).arg(path)
                                       : tr("Wrote %1").arg(path);
  say(horizonNs == 0 ? written : tr("%1. %2").arg(expiryText(horizonNs, snapshot().zone), written));
}

}  // namespace cohort::console

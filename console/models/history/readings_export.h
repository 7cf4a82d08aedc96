/// Writes all readings of some sensors over a stretch of time, however many: one sensor after the
/// other, a page at a time.
#pragma once

#include <QObject>

#include "console/models/history/history_export.h"
#include "console/models/history/question_desk.h"

namespace cohort::console {

class ReadingsExport : public QObject {
  Q_OBJECT

 public:
  /// Requires: the file has begun with readings and outlives the export.
  ReadingsExport(QList<SensorInfo> sensors, const TimeSpan& span, HistoryFile& to,
                 QObject* parent = nullptr);
  /// Also exports `span`, as the next run. Call before start().
  void addRun(const TimeSpan& span) { spans_.append(span); }
  /// Call once, when asked() is connected.
  void start() { askOn(); }
  void take(const HistoryAnswer& answer);
  /// Returns the store's horizon if the file lacks expired readings, and otherwise zero.
  qint64 expiredBeforeNs() const { return expiredBeforeNs_; }

 signals:
  void asked(const HistoryQuestion& question);
  void progressed(double share, qint64 readings);
  /// `fault`: why the file is not complete; empty: all readings are in it.
  void finished(const QString& fault, qint64 readings);

 private:
  void askOn();
  double share() const;

  QList<SensorInfo> sensors_;
  QList<TimeSpan> spans_;  ///< One time range per run.
  qsizetype run_ = 0;
  HistoryFile& to_;
  QuestionDesk desk_;
  int sensor_ = 0;     ///< that is written now
  qint64 fromNs_ = 0;  ///< its readings before are written
  qint64 written_ = 0;
  qint64 expiredBeforeNs_ = 0;
};

}  // namespace cohort::console

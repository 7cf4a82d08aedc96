/// Readings and trends as files for other programs: CSV, JSON lines or Parquet. The columns of
/// readings are those of `cohort history export`; every moment is there in words and as a number.
#pragma once

#include <QHash>
#include <QIODevice>
#include <memory>
#include <sstream>

#include "console/models/history/event_lanes.h"
#include "console/models/history/history_question.h"
#include "console/models/state/plant_state.h"
#include "sensors/export/table_writer.h"

namespace cohort::console {

class HistoryFile {
 public:
  enum class Table { kReadings, kTrends };

  /// Requires: the device is open and outlives the file.
  explicit HistoryFile(QIODevice& to);
  ~HistoryFile();
  HistoryFile(const HistoryFile&) = delete;
  HistoryFile& operator=(const HistoryFile&) = delete;

  /// Adds the columns `run`, `lot` and `seconds` for overlaid runs. `jobs` has each station's jobs.
  /// Call before begin().
  void addRunColumns(QHash<QString, QList<LaneMark>> jobs) { jobs_ = std::move(jobs); }
  /// Assigns the following rows to run A (index 0) or B, whose seconds count from `originNs`.
  void beginRun(qsizetype index, qint64 originNs);
  /// The name's end says the format. Returns its fault in words, or an empty text. Call once, and
  /// first.
  QString begin(const QString& name, Table table);
  /// A reading without a usable value has none in the file either.
  void add(const SensorInfo& sensor, const QList<Sample>& samples);
  /// The points within the span as they are drawn: extremes, never a mean of them.
  void add(const SensorInfo& sensor, const Trend& trend, const TimeSpan& span);
  /// Hands over what was added. Returns false if the device refuses it.
  bool flush();
  /// Call once, and last. Returns the same.
  bool finish();
  /// Counts the cells that were guarded against evaluation as formulas.
  std::int64_t guardedCells() const { return guardedCells_; }

 private:
  /// Writes a row, adding the run columns if there are any.
  void write(std::vector<table::Cell> cells, const QString& station, qint64 atNs);

  std::optional<QHash<QString, QList<LaneMark>>> jobs_;
  std::string run_;
  qint64 originNs_ = 0;
  std::int64_t guardedCells_ = 0;
  QIODevice& to_;
  std::ostringstream text_;
  std::unique_ptr<table::Writer> writer_;
};

}  // namespace cohort::console

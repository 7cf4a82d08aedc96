#include "console/models/history/history_export.h"

#include <vector>

namespace cohort::console {

namespace {

using table::Type;

std::vector<table::Column> columnsOf(HistoryFile::Table what) {
  if (what == HistoryFile::Table::kReadings) return table::reading_columns();
  return {{"sensor", Type::kText},        {"from", Type::kTime},        {"to", Type::kTime},
          {"first", Type::kReal},         {"last", Type::kReal},        {"minimum", Type::kReal},
          {"maximum", Type::kReal},       {"readings", Type::kInteger}, {"bad", Type::kInteger},
          {"worst_quality", Type::kText}, {"unit", Type::kText}};
}

/// Words of a file, not of the screen: they are never translated.
std::string_view qualityText(Quality quality) {
  return quality == Quality::kGood ? "good" : quality == Quality::kUncertain ? "uncertain" : "bad";
}

table::Cell valueOf(bool usable, double value) {
  return usable ? table::Cell(value) : table::Cell();
}

}  // namespace

HistoryFile::HistoryFile(QIODevice& to) : to_(to) {}

HistoryFile::~HistoryFile() = default;

QString HistoryFile::begin(const QString& name, Table table) {
  const Result<table::Format> format = table::format_of(name.toStdString());
  if (!format) return QString::fromStdString(format.error().text);
  std::vector<table::Column> columns = columnsOf(table);
  if (jobs_)
    columns.insert(columns.end(),
                   {{"run", Type::kText}, {"lot", Type::kText}, {"seconds", Type::kReal}});
  writer_ = table::open_writer(*format, text_, columns, {.guarded_cells = &guardedCells_});
  return {};
}

void HistoryFile::beginRun(qsizetype index, qint64 originNs) {
  run_ = index == 0 ? "A" : "B";
  originNs_ = originNs;
}

void HistoryFile::write(std::vector<table::Cell> cells, const QString& station, qint64 atNs) {
  if (jobs_) {
    QStringList lots;
    for (const LaneMark& job : std::as_const((*jobs_)[station])) {
      if (job.span.fromNs <= atNs && (job.still || atNs <= job.span.toNs)) lots += job.text;
    }
    cells.insert(cells.end(), {run_, lots.join(QStringLiteral(", ")).toStdString(),
                               double(atNs - originNs_) / 1e9});
  }
  writer_->row(cells);
}

void HistoryFile::add(const SensorInfo& sensor, const QList<Sample>& samples) {
  table::ReadingRow row;
  row.sensor = sensor.name.toStdString();
  row.unit = sensor.unit.toStdString();
  row.station = sensor.station.toStdString();
  row.quantity = sensor.quantity.toStdString();
  for (const Sample& one : samples) {
    row.time.ns = one.atNs;
    row.time_error_ns = one.timeErrorNs;
    row.plant_ms = one.plantMs;
    row.value = one.usable() ? std::optional(one.value) : std::nullopt;
    row.value_error = one.error;
    row.quality = qualityText(one.quality);
    write(table::cells_of(row), sensor.station, one.atNs);
  }
}

void HistoryFile::add(const SensorInfo& sensor, const Trend& trend, const TimeSpan& span) {
  const std::string name = sensor.name.toStdString();
  const std::string unit = sensor.unit.toStdString();
  for (const TrendPoint& one : trend.points) {
    if (one.span.toNs < span.fromNs || one.span.fromNs > span.toNs) continue;
    const bool usable = one.usable();
    const std::vector<table::Cell> row{name,
                                       std::int64_t{one.span.fromNs},
                                       std::int64_t{one.span.toNs},
                                       valueOf(usable, one.first),
                                       valueOf(usable, one.last),
                                       valueOf(usable, one.low),
                                       valueOf(usable, one.high),
                                       std::int64_t{one.count},
                                       std::int64_t{one.bad},
                                       std::string(qualityText(one.worst)),
                                       unit};
    write(row, sensor.station, one.span.fromNs);
  }
}

bool HistoryFile::flush() {
  const std::string text = text_.str();
  text_.str({});
  return to_.write(text.data(), qint64(text.size())) == qint64(text.size());
}

bool HistoryFile::finish() {
  writer_->finish();
  return flush();
}

}  // namespace cohort::console

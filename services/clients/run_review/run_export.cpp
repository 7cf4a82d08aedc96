/// Writes the readings or statistics of runs as a table.
#include <fmt/format.h>

#include <algorithm>

#include "services/clients/run_review/api.h"

namespace cohort::services::run_review {

namespace {

using table::Cell;
using table::Type;

std::vector<table::Column> make_columns(ExportLayout layout,
                                        const std::vector<sensors::SensorInfo>& infos) {
  std::vector<table::Column> columns{{"run"},     {"lot"},    {"wafers"}, {"step", Type::kInteger},
                                     {"station"}, {"recipe"}, {"label"},  {"recipe_step"}};
  if (layout == ExportLayout::kStatistics) {
    columns.insert(columns.end(), {{"track_in", Type::kTime},
                                   {"sensor"},
                                   {"unit"},
                                   {"readings", Type::kInteger},
                                   {"mean", Type::kReal},
                                   {"minimum", Type::kReal},
                                   {"maximum", Type::kReal},
                                   {"deviation", Type::kReal},
                                   {"complete", Type::kInteger}});
    return columns;
  }
  columns.insert(columns.end(), {{"time", Type::kTime}, {"seconds", Type::kReal}});
  if (layout == ExportLayout::kLong) {
    columns.insert(columns.end(), {{"sensor"}, {"value", Type::kReal}, {"unit"}, {"quality"}});
    return columns;
  }
  for (const sensors::SensorInfo& info : infos) {
    columns.push_back(
        {info.unit.empty() ? info.name : info.name + " [" + info.unit + "]", Type::kReal});
  }
  return columns;
}

std::vector<Cell> run_cells(const sensors::Run& run, const std::string& recipe_step) {
  const Cell step = run.route_step == 0 ? Cell() : Cell(std::int64_t{run.route_step});
  return {run.name,    run.lot_names(), run.wafer_lists(), step,
          run.station, run.recipe,      run.label,         recipe_step};
}

std::vector<Cell> timestamp_cells(const sensors::Run& run, WallTime time) {
  const auto next =
      std::ranges::upper_bound(run.recipe_steps, time, {}, &sensors::RecipeStep::from);
  std::vector<Cell> cells =
      run_cells(run, next == run.recipe_steps.begin() ? "" : std::prev(next)->name);
  cells.emplace_back(time.ns);
  cells.emplace_back(static_cast<double>(time.ns - run.from.ns) / 1e9);
  return cells;
}

Cell value_if(bool condition, double value) {
  return condition ? Cell(value) : Cell();
}

class RunWriter {
 public:
  RunWriter(sensors::Client store, const ExportOptions& options,
            std::vector<sensors::SensorInfo> infos, std::ostream& out)
      : store_(std::move(store)),
        options_(options),
        infos_(std::move(infos)),
        writer_(table::open_writer(options.format, out, make_columns(options.layout, infos_),
                                   options.csv)) {}

  task::Task<Result<std::int64_t>> write_statistics() {
    const auto rows = co_await read_statistics(store_, options_.runs, infos_);
    if (!rows) co_return std::unexpected(rows.error());
    for (const StatisticsRow& row : *rows) write_statistics_row(row);
    const auto horizon = co_await find_horizon(store_, &*rows, infos_);
    if (!horizon) co_return std::unexpected(horizon.error());
    note_expiry(*horizon);
    writer_->finish();
    co_return rows_;
  }

  task::Task<Result<std::int64_t>> write_readings() {
    std::size_t done = 0;
    for (const sensors::Run& run : options_.runs) {
      for (std::size_t sensor = 0; sensor < infos_.size(); ++sensor) {
        if (infos_[sensor].station != run.station) continue;
        const Result<void> read = co_await read_sensor(&run, sensor);
        if (!read) co_return std::unexpected(read.error());
      }
      write_wide_rows(run);
      if (!options_.on_progress) continue;
      if (auto ok = options_.on_progress(++done); !ok) co_return std::unexpected(ok.error());
    }
    writer_->finish();
    co_return rows_;
  }

 private:
  struct WideValue {
    WallTime time;
    std::size_t sensor = 0;
    double value = 0;
  };

  task::Task<Result<void>> read_sensor(const sensors::Run* run, std::size_t sensor) {
    const auto range = sensors::reading_range(*run, infos_[sensor]);
    sensors::ReadingsQuery query{infos_[sensor].name, range.first, range.second};
    for (bool more = true; more;) {
      const auto page = co_await store_.ask(query);
      if (!page) co_return std::unexpected(page.error());
      // Readings from before a unit change are exported under their own sensor name.
      if (page->sensor.name != query.sensor) break;
      // A run without wafer values has the range zero.
      if (range.second.ns > 0) note_expiry(page->expired_before);
      for (const sensors::Reading& reading : page->readings) add(*run, sensor, reading);
      if (std::ssize(wide_values_) > sensors::limits::kReadingsVisited) {
        co_return make_error(Errc::kLimit,
                             fmt::format("run '{}' has more than {} readings; select fewer sensors",
                                         run->name, sensors::limits::kReadingsVisited));
      }
      more = query.go_on(*page);
    }
    co_return Result<void>{};
  }

  void note_expiry(WallTime horizon) const {
    if (options_.expired_before == nullptr) return;
    *options_.expired_before = std::max(*options_.expired_before, horizon);
  }

  void add(const sensors::Run& run, std::size_t sensor, const sensors::Reading& reading) {
    if (options_.layout == ExportLayout::kWide) {
      if (reading.usable()) wide_values_.push_back({reading.time, sensor, reading.value});
      return;
    }
    const std::string quality = reading.quality == sensors::Quality::kGood ? "good"
                                : reading.usable()                         ? "uncertain"
                                                                           : "bad";
    std::vector<Cell> cells = timestamp_cells(run, reading.time);
    cells.insert(cells.end(), {infos_[sensor].name, value_if(reading.usable(), reading.value),
                               infos_[sensor].unit, quality});
    write(cells);
  }

  void write_wide_rows(const sensors::Run& run) {
    std::ranges::sort(wide_values_, {}, &WideValue::time);
    for (auto value = wide_values_.begin(); value != wide_values_.end();) {
      const WallTime time = value->time;
      std::vector<Cell> cells = timestamp_cells(run, time);
      const std::size_t first = cells.size();
      cells.resize(first + infos_.size());
      for (; value != wide_values_.end() && value->time == time; ++value)
        cells[first + value->sensor] = value->value;
      write(cells);
    }
    wide_values_.clear();
  }

  void write_statistics_row(const StatisticsRow& row) {
    const sensors::Run& run = options_.runs[row.run];
    const auto& [count, mean, min, max, deviation, duration_ns, has_gap] = row.statistics;
    std::vector<Cell> cells = run_cells(run, row.step);
    cells.insert(cells.end(), {run.from.ns, infos_[row.sensor].name, infos_[row.sensor].unit,
                               static_cast<std::int64_t>(count), value_if(count > 0, mean),
                               value_if(count > 0, min), value_if(count > 0, max),
                               value_if(count > 1, deviation), std::int64_t{row.is_complete}});
    write(cells);
  }

  void write(const std::vector<Cell>& cells) {
    writer_->row(cells);
    ++rows_;
  }

  sensors::Client store_;
  const ExportOptions& options_;
  std::vector<sensors::SensorInfo> infos_;
  std::unique_ptr<table::Writer> writer_;
  std::vector<WideValue> wide_values_;  ///< Readings of the current run.
  std::int64_t rows_ = 0;
};

}  // namespace

task::Task<Result<std::int64_t>> export_runs(sensors::Client store, ExportOptions options,
                                             std::ostream* out) {
  auto infos = co_await find_sensors(store, options.runs, options.sensor_names);
  if (!infos) co_return std::unexpected(infos.error());
  RunWriter writer(store, options, std::move(*infos), *out);
  if (options.layout == ExportLayout::kStatistics) co_return co_await writer.write_statistics();
  co_return co_await writer.write_readings();
}

}  // namespace cohort::services::run_review

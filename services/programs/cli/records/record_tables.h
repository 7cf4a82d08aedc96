/// The tables of `cohort lots export` (docs/guide/lot-records.md).
#pragma once

#include <array>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sensors/export/table_writer.h"
#include "services/catalog/calendar.h"
#include "services/programs/cli/records/lot_events.h"

namespace cohort::cli {

enum class RecordTable : std::uint8_t { kValues, kSteps, kLots, kEvents };
inline constexpr std::array kRecordTableNames{"values", "steps", "lots", "events"};

class RecordExporter {
 public:
  struct Options {
    RecordTable table = RecordTable::kValues;
    table::Format format = table::Format::kCsv;
    table::CsvOptions csv = {};
    Period period = {};
    std::vector<std::string> attribute_keys = {};  ///< Each gets a column.
    services::catalog::Calendar calendar = {};
  };
  /// Requires: `out` outlives the exporter.
  RecordExporter(std::ostream& out, Options options);

  /// Writes a lot's rows. Requires: a parent is added before its children, or not at all.
  void add(const LotRecord& record);
  /// Returns the number of rows. Call it once.
  std::int64_t finish();

 private:
  using Cells = std::vector<table::Cell>;
  void add_lot(const LotRecord& record);
  void add_events(const LotRecord& record);
  void add_step_details(const RunStep& step, Cells& cells) const;
  void add_values(const LotRecord& record, const RunStep& step, const Cells& step_cells);
  void add_time(std::optional<std::int64_t> utc_ms, Cells& cells) const;
  void write(const Cells& cells);

  Options options_;
  std::unique_ptr<table::Writer> writer_;
  std::set<std::string> exported_;
  Cells lot_cells_;  ///< The first cells of each row of the current lot.
  Cells attribute_cells_;
  std::int64_t rows_ = 0;
};

}  // namespace cohort::cli

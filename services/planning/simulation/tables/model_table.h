/// Holds the rows of a table::Table in memory and gives access to their cells by column name. The
/// base of the SMT2020 tables and the planner's sheets, which differ in how they name columns.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sensors/table/table.h"
#include "services/planning/simulation/tables/folder.h"
#include "services/planning/simulation/tables/input_log.h"

namespace cohort::services::simulation {

/// Opens one of the files and marks it as read. Logs an error and returns nullopt on failure.
std::optional<table::TableFile> open_table_file(const Files& files, std::string_view name,
                                                InputLog& log);

class ModelTable {
 public:
  static constexpr std::int64_t kMaxRows = 1'000'000;
  static constexpr std::size_t kMaxCells = 20'000'000;

  /// Reads the table, or logs an error and leaves it closed. `required` lists the required columns
  /// for the error message. Requires: `log` outlives the table.
  ModelTable(const std::optional<table::TableFile>& file, const table::TableOptions& options,
             std::string_view required, InputLog& log);
  ModelTable(const ModelTable&) = delete;
  ModelTable& operator=(const ModelTable&) = delete;

  bool is_open() const { return table_.has_value(); }
  /// Requires: is_open().
  const table::Table& source() const { return *table_; }
  const std::vector<table::Row>& rows() const { return rows_; }
  InputLog& log() const { return *log_; }

  /// Names a column. Returns false if the name is already taken.
  bool bind(std::string_view name, std::size_t column) {
    return columns_.emplace(name, column).second;
  }
  std::optional<std::size_t> find(std::string_view name) const;

 private:
  Result<void> load_rows(table::Table& source);

  std::optional<table::Table> table_;
  std::vector<table::Row> rows_;
  std::map<std::string, std::size_t, std::less<>> columns_;
  InputLog* log_;
};

/// A view of one row of an open ModelTable. Missing columns read as empty cells.
class ModelRow {
 public:
  ModelRow(const ModelTable& table, const table::Row& row) : table_(&table), row_(&row) {}

  std::string_view text(std::string_view column) const;
  std::ptrdiff_t filled_cells() const { return row_->filled_cells(); }
  /// Parses a number and its unit, without logging. Requires: the column exists.
  Result<table::Quantity> quantity(std::string_view column) const;

  /// Returns the row's location, such as "tools.csv:3".
  std::string place() const;
  /// Logs an error with the cell's location.
  void fault(std::string_view column, std::string_view text) const;
  /// Logs a warning with the cell's location.
  void warn(std::string_view column, std::string_view text) const;

 private:
  std::string locate(std::string_view column, std::string_view text) const;

  const ModelTable* table_;
  const table::Row* row_;
};

}  // namespace cohort::services::simulation

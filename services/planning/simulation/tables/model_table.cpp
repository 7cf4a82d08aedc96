#include "services/planning/simulation/tables/model_table.h"

#include <fmt/format.h>

namespace cohort::services::simulation {

std::optional<table::TableFile> open_table_file(const Files& files, std::string_view name,
                                                InputLog& log) {
  const auto found = files.find(name);
  if (found == files.end()) {
    log.error(fmt::format("{}: file not found", name));
    return std::nullopt;
  }
  log.mark_read(name);
  auto file = table::TableFile::from_bytes(found->second, found->first);
  if (file) return std::move(*file);
  log.error(file.error().text);
  return std::nullopt;
}

ModelTable::ModelTable(const std::optional<table::TableFile>& file,
                       const table::TableOptions& options, std::string_view required, InputLog& log)
    : log_(&log) {
  if (!file) return;
  auto opened = table::Table::open(*file, options);
  if (!opened) {
    const Error& error = opened.error();
    log.error(error.code == Errc::kRefused
                  ? fmt::format("{}; the required columns are {}", error.text, required)
                  : error.text);
  } else if (const auto loaded = load_rows(*opened); !loaded) {
    log.error(loaded.error().text);
    rows_.clear();
  } else {
    table_ = std::move(*opened);
  }
}

Result<void> ModelTable::load_rows(table::Table& source) {
  std::size_t cells = 0;
  for (table::Row row; source.layout().data_rows <= kMaxRows && cells <= kMaxCells;) {
    const auto read = source.next(row);
    if (!read) {
      log_->error(fmt::format("{}:{}: {}", source.name(), row.line, read.error().text));
      continue;
    }
    if (!*read) return {};
    cells += row.cells.size();
    rows_.push_back(row);
  }
  return make_error(Errc::kLimit,
                    fmt::format("{}: the table exceeds the limit of {} rows or {} cells",
                                source.name(), kMaxRows, kMaxCells));
}

std::optional<std::size_t> ModelTable::find(std::string_view name) const {
  const auto found = columns_.find(name);
  return found == columns_.end() ? std::nullopt : std::optional(found->second);
}

std::string_view ModelRow::text(std::string_view column) const {
  const auto index = table_->find(column);
  return index ? row_->text(*index) : std::string_view();
}

Result<table::Quantity> ModelRow::quantity(std::string_view column) const {
  return table_->source().quantity(*row_, *table_->find(column));
}

std::string ModelRow::place() const {
  return fmt::format("{}:{}", table_->source().name(), row_->line);
}

std::string ModelRow::locate(std::string_view column, std::string_view text) const {
  const auto index = table_->find(column);
  return fmt::format("{}: {}: {}", index ? table_->source().location(row_->line, *index) : place(),
                     column, text);
}

void ModelRow::fault(std::string_view column, std::string_view text) const {
  table_->log().error(locate(column, text));
}

void ModelRow::warn(std::string_view column, std::string_view text) const {
  table_->log().warn_about_cell(locate(column, text));
}

}  // namespace cohort::services::simulation

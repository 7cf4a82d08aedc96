#include "sensors/export/table_writer.h"

#include <fmt/format.h>

#include <chrono>
#include <cmath>

#include "sensors/export/formula_guard.h"

namespace cohort::table {

namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;

/// The shortest digits that read back as the same number.
std::string real_text(double value) {
  return fmt::format("{}", value);
}

std::string csv_text(const std::string& cell, CsvOptions options) {
  std::string text = options.raw ? cell : guard_formula(cell);
  if (options.guarded_cells != nullptr && text.size() != cell.size()) ++*options.guarded_cells;
  // Readers trim the spaces around an unquoted field.
  const bool needs_quotes = options.quote_all_text || text.starts_with(' ') ||
                            text.ends_with(' ') ||
                            text.find_first_of(",\"\r\n") != std::string::npos;
  if (!needs_quotes) return text;
  std::string quoted = "\"";
  for (const char letter : text) quoted += letter == '"' ? "\"\"" : std::string(1, letter);
  return quoted + "\"";
}

std::string json_text(const std::string& text) {
  std::string quoted = "\"";
  for (const char letter : text) {
    const auto code = static_cast<unsigned char>(letter);
    if (letter == '"' || letter == '\\') quoted += '\\';
    quoted += code < 0x20 ? fmt::format("\\u{:04x}", code) : std::string(1, letter);
  }
  return quoted + "\"";
}

class CsvWriter final : public Writer {
 public:
  CsvWriter(std::ostream& out, std::vector<Column> columns, CsvOptions options)
      : out_(out), columns_(std::move(columns)), options_(options) {
    if (options_.byte_order_mark) out_ << "\xef\xbb\xbf";
    std::vector<std::string> headings;
    for (const Column& column : columns_) {
      headings.push_back(column.name);
      if (column.type == Type::kTime) headings.push_back(column.name + "_ns");
    }
    out_ << csv_line(headings, options_);
  }

  void row(std::span<const Cell> cells) override {
    std::string line;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      if (i > 0) line += ',';
      line += text_of(cells[i], columns_[i].type);
    }
    out_ << line << "\r\n";
  }
  void finish() override { out_.flush(); }

 private:
  std::string text_of(const Cell& cell, Type type) const {
    if (const auto* text = std::get_if<std::string>(&cell)) return csv_text(*text, options_);
    if (const auto* real = std::get_if<double>(&cell)) return real_text(*real);
    const auto* whole = std::get_if<std::int64_t>(&cell);
    if (whole == nullptr) return type == Type::kTime ? "," : "";
    if (type == Type::kTime) return fmt::format("{},{}", iso_text({*whole}), *whole);
    return std::to_string(*whole);
  }

  std::ostream& out_;
  std::vector<Column> columns_;
  CsvOptions options_;
};

class JsonWriter final : public Writer {
 public:
  JsonWriter(std::ostream& out, std::vector<Column> columns)
      : out_(out), columns_(std::move(columns)) {}

  void row(std::span<const Cell> cells) override {
    std::string line;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const std::string& name = columns_[i].name;
      if (columns_[i].type == Type::kTime) {
        const auto* ns = std::get_if<std::int64_t>(&cells[i]);
        put(line, name, ns == nullptr ? "null" : json_text(iso_text({*ns})));
        put(line, name + "_ns", text_of(cells[i]));
      } else {
        put(line, name, text_of(cells[i]));
      }
    }
    out_ << '{' << line << "}\n";
  }
  void finish() override { out_.flush(); }

 private:
  static void put(std::string& line, const std::string& name, const std::string& value) {
    line += (line.empty() ? "" : ",") + json_text(name) + ":" + value;
  }
  static std::string text_of(const Cell& cell) {
    if (const auto* text = std::get_if<std::string>(&cell)) return json_text(*text);
    if (const auto* whole = std::get_if<std::int64_t>(&cell)) return std::to_string(*whole);
    const auto* real = std::get_if<double>(&cell);
    return real != nullptr && std::isfinite(*real) ? real_text(*real) : "null";
  }

  std::ostream& out_;
  std::vector<Column> columns_;
};

}  // namespace

std::string csv_line(std::span<const std::string> cells, CsvOptions options) {
  std::string line;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    if (i > 0) line += ',';
    line += csv_text(cells[i], options);
  }
  return line + "\r\n";
}

std::string iso_text(WallTime time) {
  using namespace std::chrono;
  const auto moment = sys_time<nanoseconds>(nanoseconds(time.ns));
  const auto day = floor<days>(moment);
  const year_month_day date(day);
  const auto second = floor<std::chrono::seconds>(moment) - day;
  std::string text =
      fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}", static_cast<int>(date.year()),
                  static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                  second.count() / 3600, second.count() / 60 % 60, second.count() % 60);
  const std::int64_t fraction = (time.ns % kSecondNs + kSecondNs) % kSecondNs;
  if (fraction != 0) {
    text += fmt::format(".{:09}", fraction);
    text.erase(text.find_last_not_of('0') + 1);
  }
  return text + "+00:00";
}

Result<Format> format_of(std::string_view file) {
  if (file.ends_with(".csv")) return Format::kCsv;
  if (file.ends_with(".jsonl")) return Format::kJsonLines;
  if (file.ends_with(".parquet")) return Format::kParquet;
  return make_error(Errc::kInvalidArgument,
                    "cannot determine the format of " + std::string(file) +
                        " from its name; use the extension .csv, .jsonl or .parquet");
}

std::unique_ptr<Writer> open_writer(Format format, std::ostream& out, std::vector<Column> columns,
                                    CsvOptions csv) {
  if (format == Format::kCsv) return std::make_unique<CsvWriter>(out, std::move(columns), csv);
  if (format == Format::kJsonLines) return std::make_unique<JsonWriter>(out, std::move(columns));
  return open_parquet(out, columns);
}

std::vector<Column> reading_columns() {
  return {{"sensor", Type::kText},      {"time", Type::kTime},  {"time_error_ns", Type::kInteger},
          {"plant_ms", Type::kInteger}, {"value", Type::kReal}, {"value_error", Type::kReal},
          {"quality", Type::kText},     {"unit", Type::kText},  {"station", Type::kText},
          {"quantity", Type::kText}};
}

std::vector<Cell> cells_of(const ReadingRow& reading) {
  const bool has_value = reading.value.has_value();
  return {reading.sensor,
          reading.time.ns,
          reading.time_error_ns,
          reading.plant_ms,
          has_value ? Cell(*reading.value) : Cell(),
          has_value ? Cell(reading.value_error) : Cell(),
          std::string(reading.quality),
          reading.unit,
          reading.station,
          reading.quantity};
}

}  // namespace cohort::table

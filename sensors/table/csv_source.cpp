#include "sensors/table/csv_source.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sensors/export/formula_guard.h"
#include "sensors/table/limits.h"

namespace cohort::table {

namespace {

/// Recognizes Excel's "sep=;" line.
bool declares_separator(std::string_view line) {
  return line.size() == 5 && line.starts_with("sep=") && static_cast<signed char>(line.back()) > 0;
}

/// Returns the size of the largest set of lines with the same nonzero number of separators.
std::size_t count_consistent_lines(std::string_view text, char separator) {
  std::map<std::size_t, std::size_t> lines_by_count;
  std::size_t best = 0;
  std::size_t count = 0;
  bool is_quoted = false;
  for (const char letter : text) {
    if (letter == '"') is_quoted = !is_quoted;
    if (is_quoted) continue;
    if (letter == separator) ++count;
    if (count == 0 || (letter != '\n' && letter != '\r')) continue;
    best = std::max(best, ++lines_by_count[count]);
    count = 0;
  }
  return count == 0 ? best : std::max(best, lines_by_count[count] + 1);
}

}  // namespace

std::string rank_separators(std::string_view sample) {
  const std::string_view first = sample.substr(0, sample.find_first_of("\r\n"));
  if (declares_separator(first)) return {first.back()};
  // The comma loses ties because it also occurs within numbers and headings.
  std::multimap<std::size_t, char, std::greater<>> ranked;
  for (const char separator : {'\t', ';', '|', ','}) {
    if (separator == ',' || sample.contains(separator))
      ranked.emplace(count_consistent_lines(sample, separator), separator);
  }
  std::string separators;
  for (const auto& [lines, separator] : ranked) separators += separator;
  return separators;
}

std::string CsvSource::format() const {
  std::string name = fmt::format("'{}'", separator_);
  if (separator_ == ',') name = "comma";
  if (separator_ == ';') name = "semicolon";
  if (separator_ == '\t') name = "tab";
  if (separator_ == ' ') name = "space";
  return fmt::format("{}, {}-separated", lines_.encoding_name(), name);
}

Result<bool> CsvSource::next(Row& row) {
  auto has_line = lines_.next(line_);
  row.line = lines_.line_number();
  if (!has_line || !*has_line) return has_line;
  if (row.line == 1 && declares_separator(line_)) line_.clear();
  if (separator_ == ' ') std::ranges::replace(line_, '\t', ' ');
  rest_ = separator_ == ' ' ? trimmed(line_) : std::string_view(line_);
  // Loggers that reopen their file for each row repeat the byte order mark.
  if (rest_.starts_with("\ufeff")) rest_.remove_prefix(3);
  row_bytes_ = line_.size();
  for (std::size_t column = 0; column < kMaxColumns; ++column) {
    const auto field = read_field();
    if (!field) return std::unexpected(field.error());
    // Reuse the previous row's strings to avoid allocations.
    if (column == row.cells.size()) row.cells.emplace_back();
    row.cells[column].text = unguard_formula(trimmed(*field));
    row.cells[column].is_number = false;
    if (rest_.empty()) {
      row.cells.resize(column + 1);
      return true;
    }
    rest_.remove_prefix(1);
  }
  return make_error(Errc::kLimit, fmt::format("the table exceeds the limit of {} columns; split it",
                                              kMaxColumns));
}

/// Reads up to the next separator or the end of the row.
Result<std::string_view> CsvSource::read_field() {
  while (rest_.starts_with(' ')) rest_.remove_prefix(1);
  const bool is_quoted = rest_.starts_with('"');
  if (is_quoted) {
    if (auto ok = read_quoted(); !ok) return std::unexpected(ok.error());
  }
  const std::string_view plain = rest_.substr(0, rest_.find(separator_));
  rest_.remove_prefix(plain.size());
  if (!is_quoted) return plain;
  if (trimmed(plain).empty()) return quoted_;
  const bool spans_lines = row_bytes_ > line_.size();
  return make_error(Errc::kMalformed,
                    "unexpected text after a closing quotation mark" +
                        (spans_lines ? fmt::format(" on line {}", lines_.line_number()) : ""));
}

Result<void> CsvSource::read_quoted() {
  quoted_.clear();
  rest_.remove_prefix(1);
  while (true) {
    const std::size_t quote = rest_.find('"');
    quoted_ += rest_.substr(0, quote);
    if (quote != std::string_view::npos) {
      rest_.remove_prefix(quote + 1);
      if (!rest_.starts_with('"')) return {};
      quoted_ += '"';
      rest_.remove_prefix(1);
      continue;
    }
    const auto has_line = lines_.next(line_);
    if (!has_line) return std::unexpected(has_line.error());
    row_bytes_ += line_.size() + 1;
    if (!*has_line || row_bytes_ > kMaxRowBytes) {
      return make_error(Errc::kMalformed,
                        fmt::format("missing closing quotation mark; cannot read up to line {}",
                                    lines_.line_number()));
    }
    quoted_ += '\n';
    rest_ = line_;
  }
}

}  // namespace cohort::table

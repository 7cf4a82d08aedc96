#include "sensors/import/quality_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "sensors/import/reading_header.h"

namespace cohort::sensors {

namespace {

/// Accepts "good", and also OPC UA names such as "BadNotConnected".
std::optional<Quality> parse_quality_word(std::string_view word) {
  if (word.starts_with("good")) return Quality::kGood;
  if (word.starts_with("uncertain")) return Quality::kUncertain;
  if (word.starts_with("bad")) return Quality::kBad;
  return std::nullopt;
}

/// The low byte of an OPC DA quality has two bits of quality, four of substatus and two of limit.
std::optional<Quality> parse_opc_code(std::string_view text) {
  std::uint16_t code = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), code);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  if ((code & 0xc0) == 0xc0) return Quality::kGood;
  if ((code & 0xc0) == 0x40) return Quality::kUncertain;
  return (code & 0xc0) == 0 ? std::optional(Quality::kBad) : std::nullopt;
}

/// Returns true if the column has the usual code for good, 192, and only other common OPC DA codes.
bool has_only_opc_codes(const table::InputColumn& column) {
  return column.unit.empty() && std::ranges::count(column.codes, "192") > 0 &&
         std::ranges::all_of(column.codes, [](const std::string& code) {
           return table::is_one_of(code, {"0", "4", "8", "12", "16", "20", "24", "28", "32", "64",
                                          "68", "80", "84", "85", "86", "88", "192", "216"});
         });
}

bool has_only_quality_words(const table::InputColumn& column) {
  return !column.codes.empty() && std::ranges::all_of(column.codes, [](const std::string& code) {
    return parse_quality_word(table::lowercase(code)).has_value();
  });
}

/// Returns true if a column is to be read as quality. Warns if that is a guess, or if the column
/// only resembles one.
bool detect_quality(const table::Table& table, std::size_t index, const std::string& key,
                    bool is_wide, const ReadingOptions& options, Remarks& remarks) {
  const table::InputColumn& column = table.columns()[index];
  const bool is_opc = has_only_opc_codes(column);
  const bool is_named =
      key == "quality" && (!is_wide || !column.is_numeric() || !options.good_qualities.empty());
  if (is_named && (!is_opc || !options.good_qualities.empty())) return true;
  const std::string label = column_label(table, index);
  const std::string letter = table::column_letters(index);
  if ((key.contains("qual") && (is_opc || has_only_quality_words(column))) ||
      (key.contains("status") && is_opc)) {
    remarks.warn(
        fmt::format("column {} is taken as {}; specify --quality-column {} to confirm it, "
                    "or --quality-column none",
                    label, is_opc ? "OPC quality codes (192 is good)" : "the quality", letter));
    return true;
  }
  const bool has_codes = !column.codes.empty() && column.varies && column.unit.empty();
  if (has_codes && (is_opc || table::is_one_of(key, {"quality", "valid", "validity"}))) {
    remarks.advise(
        fmt::format("column {} may mark bad readings; specify --quality-column {} with "
                    "--good-quality, or --quality-column none",
                    label, letter));
  }
  return false;
}

}  // namespace

std::optional<std::size_t> QualityColumns::find(std::size_t value_column) const {
  if (columns.size() == 1) return columns.front();
  const auto next = std::ranges::upper_bound(columns, value_column);
  return next == columns.end() ? std::nullopt : std::optional(*next);
}

std::optional<Quality> QualityColumns::parse(std::string_view cell) const {
  if (cell.empty()) return Quality::kGood;
  const std::string word = table::lowercase(cell);
  if (!good_codes.empty())
    return std::ranges::count(good_codes, word) > 0 ? Quality::kGood : Quality::kBad;
  const auto quality = parse_quality_word(word);
  return quality || !has_opc_codes ? quality : parse_opc_code(word);
}

Result<QualityColumns> find_quality_columns(const table::Table& table,
                                            const std::map<std::size_t, std::string>& candidates,
                                            bool is_wide, const ReadingOptions& options,
                                            Remarks& remarks) {
  QualityColumns found;
  for (const std::string& name : options.quality_columns) {
    if (name == kNoneValue) return QualityColumns();
    const auto column = find_column(table, name, "--quality-column");
    if (!column) return std::unexpected(column.error());
    found.columns.push_back(*column);
  }
  for (const auto& [index, key] : candidates) {
    if (options.quality_columns.empty() &&
        detect_quality(table, index, key, is_wide, options, remarks))
      found.columns.push_back(index);
  }
  std::ranges::sort(found.columns);
  for (const std::string& code : options.good_qualities) {
    if (code == "opc") found.has_opc_codes = true;
    if (code != "opc") found.good_codes.push_back(table::lowercase(code));
  }
  std::vector<std::string> names;
  for (const std::size_t index : found.columns) {
    names.push_back(column_reference(table, index));
    if (!options.good_qualities.empty() || !has_only_opc_codes(table.columns()[index])) continue;
    found.has_opc_codes = true;
    remarks.detect("good-quality", {"opc"});
  }
  if (!names.empty()) remarks.detect("quality-column", std::move(names));
  return found;
}

}  // namespace cohort::sensors

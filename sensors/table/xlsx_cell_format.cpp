#include "sensors/table/xlsx_cell_format.h"

#include <fmt/format.h>

#include <chrono>
#include <cmath>

#include "sensors/table/numbers.h"
#include "sensors/table/xlsx_package.h"

namespace cohort::table {

namespace {

using FormatKind = CellFormat::Kind;

constexpr std::int64_t kDayMs = 86'400'000;
constexpr double kMaxSerialDay = 2'958'465;  // 9999-12-31
constexpr double kMaxElapsedDays = 10'000;

std::string format_clock(std::int64_t ms) {
  std::string text =
      fmt::format("{:02}:{:02}:{:02}", ms / 3'600'000, ms / 60'000 % 60, ms / 1'000 % 60);
  if (ms % 1'000 != 0) text += fmt::format(".{:03}", ms % 1'000);
  return text;
}

std::string format_serial_date(double serial, FormatKind kind, bool uses_1904_dates) {
  using namespace std::chrono;
  const std::int64_t ms = std::llround(serial * kDayMs);
  // A cell that shows only a time holds an elapsed time, or a timestamp with a hidden date.
  const bool is_elapsed = kind == FormatKind::kTime && serial < kMaxElapsedDays;
  if (kind == FormatKind::kDuration || is_elapsed || ms <= kDayMs) return format_clock(ms);
  // The first epoch compensates for Excel's treating 1900 as a leap year.
  const sys_days epoch = !uses_1904_dates ? year(1899) / 12 / 30 : year(1904) / 1 / 1;
  const year_month_day date(epoch + days(ms / kDayMs));
  std::string text =
      fmt::format("{}-{:02}-{:02}", static_cast<int>(date.year()),
                  static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
  if (kind != FormatKind::kDate || ms % kDayMs != 0) text += " " + format_clock(ms % kDayMs);
  return text;
}

}  // namespace

CellFormat builtin_format(int id) {
  if (id == 9 || id == 10) return {FormatKind::kPercent};
  if (id == 46) return {FormatKind::kDuration};
  if ((id >= 18 && id <= 21) || id == 45 || id == 47) return {FormatKind::kTime};
  if (id == 22) return {FormatKind::kDateTime};
  const bool is_east_asian_date = (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
  return {(id >= 14 && id <= 17) || is_east_asian_date ? FormatKind::kDate : FormatKind::kNumber};
}

CellFormat parse_format_code(std::string_view code) {
  std::string symbols;
  std::string suffix;
  bool is_conditional = false;
  // Later sections only change the appearance of negative numbers, zero and text.
  for (std::size_t i = 0; i < code.size() && code[i] != ';'; ++i) {
    const char letter = code[i];
    if (letter == '"' || letter == '[') {
      const std::size_t end = std::min(code.find(letter == '"' ? '"' : ']', i + 1), code.size());
      const std::string_view inside = code.substr(i + 1, end - i - 1);
      if (letter == '"') suffix += inside;
      if (letter == '[' && inside.find_first_of("<>=") == 0) is_conditional = true;
      if (letter == '[' && is_one_of(lowercase(inside), {"h", "hh", "m", "mm", "s", "ss"}))
        return {FormatKind::kDuration};
      i = end;
    } else if (letter == '\\' || letter == '_' || letter == '*') {
      // The next character is a literal or padding. It may take several bytes.
      std::size_t end = std::min(i + 2, code.size());
      while (end < code.size() && (code[end] & 0xc0) == 0x80) ++end;
      if (letter == '\\') suffix += code.substr(i + 1, end - i - 1);
      i = end - 1;
    } else if (letter != ' ') {
      symbols += letter;
      suffix.clear();
    }
  }
  symbols = lowercase(symbols);
  if (symbols.find_first_of("hs") != std::string::npos) {
    return {symbols.contains('y') || symbols.contains('d') ? FormatKind::kDateTime
                                                           : FormatKind::kTime};
  }
  if (symbols.find_first_of("ymd") != std::string::npos) return {FormatKind::kDate};
  if (symbols.contains('%')) return {FormatKind::kPercent};
  // A trailing comma scales the displayed number, so the suffix is not the stored number's unit.
  // The suffix of a conditional section applies only to some numbers.
  if (symbols.ends_with(',') || is_conditional) return {};
  return {FormatKind::kNumber, std::string(classify_number("0 " + suffix).unit)};
}

InputCell format_cell(std::string_view stored, const CellFormat& format, bool uses_1904_dates) {
  const auto value = parse_xml_number<double>(stored);
  if (!value || !std::isfinite(*value)) return {std::string(stored)};
  if (format.kind == FormatKind::kPercent) return {fmt::format("{:.15g}%", *value * 100), true};
  if (format.kind != FormatKind::kNumber && *value >= 0 && *value <= kMaxSerialDay) {
    return {format_serial_date(*value, format.kind, uses_1904_dates)};
  }
  // Excel stores 1.1 as 1.1000000000000001. Integers may be too long for a double.
  std::string text = stored.contains('.') ? fmt::format("{}", *value) : std::string(stored);
  if (!format.unit.empty()) text += " " + format.unit;
  return {std::move(text), true};
}

}  // namespace cohort::table

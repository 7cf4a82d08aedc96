#include "sensors/table/numbers.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <span>
#include <string>

#include "sensors/table/cell.h"

namespace cohort::table {

namespace {

constexpr std::array<std::string_view, 6> kSigns{"+", "-", "\u2212", "\u2013", "\u2010", "\u2011"};
/// Thousands separators that cannot be decimal marks.
constexpr std::array<std::string_view, 6> kGroupSeparators{" ",      "'",      "\u00a0",
                                                           "\u202f", "\u2009", "\u2019"};
constexpr std::size_t kMaxUnitBytes = 24;

std::unexpected<Error> number_error(std::string text) {
  return make_error(Errc::kInvalidArgument, std::move(text));
}

/// Returns the length of the prefix that `text` starts with, or 0.
std::size_t prefix_size(std::string_view text, std::span<const std::string_view> prefixes) {
  if (text.empty() || is_digit(text.front())) return 0;
  for (const std::string_view prefix : prefixes) {
    if (text.front() == prefix.front() && text.starts_with(prefix)) return prefix.size();
  }
  return 0;
}

std::size_t count_digits(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::find_if_not(text, is_digit) - text.begin());
}

bool can_be_unit(std::string_view text) {
  const auto first = static_cast<unsigned char>(text.front());
  const bool is_letter =
      (first >= 'a' && first <= 'z') || (first >= 'A' && first <= 'Z') || first >= 0x80;
  return (is_letter || first == '%' || first == '/') && text.size() <= kMaxUnitBytes &&
         prefix_size(text, kSigns) == 0;
}

struct NumberParts {
  std::string_view number;  ///< Everything but the unit.
  std::string_view sign;
  std::string_view mantissa;
  std::string_view exponent_sign;
  std::string_view exponent;
  std::string_view unit;
};

std::optional<NumberParts> split_number(std::string_view cell) {
  const std::string_view text = trimmed(cell);
  NumberParts parts;
  parts.sign = text.substr(0, prefix_size(text, kSigns));
  std::size_t end = parts.sign.size();
  while (end < text.size()) {
    if (is_digit(text[end]) || text[end] == '.' || text[end] == ',') {
      ++end;
      continue;
    }
    const std::size_t separator = prefix_size(text.substr(end), kGroupSeparators);
    if (separator == 0 || count_digits(text.substr(end + separator)) == 0) break;
    end += separator;
  }
  parts.mantissa = text.substr(parts.sign.size(), end - parts.sign.size());
  if (std::ranges::none_of(parts.mantissa, is_digit)) return std::nullopt;
  if (end < text.size() && (text[end] == 'e' || text[end] == 'E')) {
    const std::string_view rest = text.substr(end + 1);
    const std::size_t sign = prefix_size(rest, kSigns);
    if (rest.size() == sign) return std::nullopt;  // The exponent is truncated.
    parts.exponent_sign = rest.substr(0, sign);
    parts.exponent = rest.substr(sign, count_digits(rest.substr(sign)));
    if (!parts.exponent.empty()) end += 1 + sign + parts.exponent.size();
  }
  parts.number = text.substr(0, end);
  parts.unit = trimmed(text.substr(end));
  if (!parts.unit.empty() && !can_be_unit(parts.unit)) return std::nullopt;
  return parts;
}

/// Returns true if the number is well-formed with the given decimal mark.
bool is_valid_with(const NumberParts& parts, DecimalMark mark) {
  const std::size_t at = parts.mantissa.find(static_cast<char>(mark));
  if (at != std::string_view::npos && !std::ranges::all_of(parts.mantissa.substr(at + 1), is_digit))
    return false;
  std::string_view whole = parts.mantissa.substr(0, at);
  const std::size_t leading = count_digits(whole);
  if (leading == whole.size()) return true;
  if (leading == 0 || leading > 3 || whole.front() == '0' || !parts.exponent.empty()) return false;
  whole.remove_prefix(leading);
  const std::string_view separator =
      whole.substr(0, std::max<std::size_t>(1, prefix_size(whole, kGroupSeparators)));
  while (whole.starts_with(separator) && count_digits(whole.substr(separator.size())) == 3) {
    whole.remove_prefix(separator.size() + 3);
  }
  return whole.empty();
}

/// Rewrites a valid number in the syntax of std::from_chars().
std::string normalize_number(const NumberParts& parts, DecimalMark mark) {
  const auto is_minus = [](std::string_view sign) { return !sign.empty() && sign != "+"; };
  std::string plain;
  if (is_minus(parts.sign)) plain += '-';
  for (const char letter : parts.mantissa) {
    if (is_digit(letter)) plain += letter;
    if (letter == static_cast<char>(mark)) plain += '.';
  }
  if (!parts.exponent.empty())
    plain.append(is_minus(parts.exponent_sign) ? "e-" : "e").append(parts.exponent);
  return plain;
}

/// An exact decimal number: digits * 10^power.
struct Digits {
  bool is_negative = false;
  std::string digits;  ///< Decimal digits, without leading zeros.
  std::int64_t power = 0;
};
std::optional<Digits> parse_digits(std::string_view plain) {
  Digits read;
  read.is_negative = plain.starts_with('-');
  if (read.is_negative) plain.remove_prefix(1);
  const std::size_t exponent = plain.find_first_of("eE");
  std::string_view mantissa = plain.substr(0, exponent);
  if (exponent != std::string_view::npos) {
    std::string_view power = plain.substr(exponent + 1);
    const auto end = std::from_chars(power.data(), power.data() + power.size(), read.power);
    const bool is_whole = end.ec == std::errc() && end.ptr == power.data() + power.size();
    if (power.empty() || !is_whole || read.power < -1'000 || read.power > 1'000)
      return std::nullopt;
  }
  const std::size_t point = mantissa.find('.');
  read.digits = mantissa.substr(0, point);
  if (point != std::string_view::npos) {
    read.digits += mantissa.substr(point + 1);
    read.power -= static_cast<std::int64_t>(mantissa.size() - point - 1);
  }
  if (read.digits.empty() || !std::ranges::all_of(read.digits, is_digit)) return std::nullopt;
  read.digits.erase(0, std::min(read.digits.find_first_not_of('0'), read.digits.size()));
  return read;
}

}  // namespace

Result<DecimalMark> parse_decimal_mark(std::string_view name) {
  if (name == "point" || name == ".") return DecimalMark::kPoint;
  if (name == "comma" || name == ",") return DecimalMark::kComma;
  return number_error("'" + excerpt(name) + "' is not a decimal mark; use point or comma");
}

NumberSyntax classify_number(std::string_view text) {
  const auto parts = split_number(text);
  if (!parts) return {};
  const bool point = is_valid_with(*parts, DecimalMark::kPoint);
  const bool comma = is_valid_with(*parts, DecimalMark::kComma);
  if (!point && !comma) return {};
  NumberShape shape = NumberShape::kInteger;
  if (point != comma) {
    shape = point ? NumberShape::kDecimalPoint : NumberShape::kDecimalComma;
  } else if (parts->mantissa.contains('.')) {
    shape = NumberShape::kAmbiguousPoint;
  } else if (parts->mantissa.contains(',')) {
    shape = NumberShape::kAmbiguousComma;
  }
  return {shape, parts->number, parts->unit};
}

Result<Quantity> parse_quantity(std::string_view text, DecimalMark mark) {
  const auto parts = split_number(text);
  if (!parts || !is_valid_with(*parts, mark)) {
    return number_error(std::string("is not a number such as 21") + static_cast<char>(mark) + "5");
  }
  const std::string plain = normalize_number(*parts, mark);
  Quantity quantity{.unit = parts->unit};
  const auto parsed = std::from_chars(plain.data(), plain.data() + plain.size(), quantity.value);
  if (parsed.ec != std::errc()) return number_error("is too large or too small");
  return quantity;
}

Result<ParsedInteger> parse_integer(std::string_view text, DecimalMark mark) {
  ParsedInteger whole;
  const auto plain = std::from_chars(text.data(), text.data() + text.size(), whole.value);
  if (plain.ec == std::errc() && plain.ptr == text.data() + text.size()) return whole;
  const auto parts = split_number(text);
  const bool is_valid = parts && parts->unit.empty() && is_valid_with(*parts, mark);
  const auto read = is_valid ? parse_digits(normalize_number(*parts, mark)) : std::nullopt;
  if (!read) return number_error("is not a whole number");
  std::string digits = read->digits;
  std::int64_t power = read->power;
  for (; power < 0 && digits.ends_with('0'); ++power) digits.pop_back();
  if (digits.empty()) return ParsedInteger{};
  if (power < 0) return number_error("is not a whole number");
  constexpr std::size_t kMaxDigits = 19;
  if (digits.size() + static_cast<std::size_t>(power) > kMaxDigits) {
    return number_error("is too large");
  }
  for (; power > 0; --power) whole.unit *= 10;
  digits.append(std::to_string(whole.unit).substr(1));
  const std::string signed_digits = (read->is_negative ? "-" : "") + digits;
  const auto end = std::from_chars(signed_digits.data(),
                                   signed_digits.data() + signed_digits.size(), whole.value);
  if (end.ec != std::errc()) return number_error("is too large");
  return whole;
}

}  // namespace cohort::table

#include "services/planning/plant_sheets/spec_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <span>
#include <utility>

#include "services/planning/plant_sheets/flow_sheet.h"
#include "services/planning/plant_sheets/markup.h"
#include "services/planning/plant_sheets/spec_words.h"

namespace cohort::services::sheets {
namespace {

using Phrases = std::initializer_list<std::string_view>;

constexpr std::size_t kMaxSpecLineBytes = 2'000;

// Where one phrase starts with another, the longer one comes first.
const Phrases kUpperBefore = {"<=",        "=<",    "<",           "maximum", "max.",
                              "max",       "nmt",   "up to",       "at most", "not more than",
                              "less than", "below", "no more than"};
const Phrases kLowerBefore = {">=",           "=>",    ">",           "minimum",       "min.",
                              "min",          "nlt",   "at least",    "not less than", "more than",
                              "greater than", "above", "no less than"};
const Phrases kUpperAfter = {"maximum", "max.", "max", "or less", "at most"};
const Phrases kLowerAfter = {"minimum", "min.", "min", "or more", "at least"};
const Phrases kToleranceMarks = {"+/-", "+-"};
const Phrases kRangeMarks = {"...", "..", "to", "~", "-"};
const Phrases kConditionMarks = {"@", "at", "per"};

/// Rewrites typographic and full-width signs in ASCII, and raised digits after a digit as "^N".
std::string normalize_signs(std::string_view text) {
  static constexpr auto kSigns =
      std::to_array<std::pair<std::string_view, std::string_view>>({{"\u2264", "<="},
                                                                    {"\u2266", "<="},
                                                                    {"\u2265", ">="},
                                                                    {"\u2267", ">="},
                                                                    {"\u00b1", "+/-"},
                                                                    {"\u2212", "-"},
                                                                    {"\u2013", "-"},
                                                                    {"\u2010", "-"},
                                                                    {"\u2011", "-"},
                                                                    {"\u2026", "..."},
                                                                    {"\u00d7", "x"},
                                                                    {"\u2248", "~"},
                                                                    {"\u301c", "~"},
                                                                    {"\u00a0", " "},
                                                                    {"\u202f", " "},
                                                                    {"\u2009", " "},
                                                                    {"\u3000", " "},
                                                                    {"\t", " "},
                                                                    {"-sigma", " sigma"}});
  static constexpr auto kRaised =
      std::to_array<std::string_view>({"\u2070", "\u00b9", "\u00b2", "\u00b3", "\u2074", "\u2075",
                                       "\u2076", "\u2077", "\u2078", "\u2079", "\u207b", "\u207a"});
  std::string plain;
  for (bool is_in_exponent = false; !text.empty();) {
    const auto is_next = [text](std::string_view sign) { return text.starts_with(sign); };
    const auto byte = [text](std::size_t at) { return static_cast<unsigned char>(text[at]); };
    const auto* const sign =
        std::ranges::find_if(kSigns, is_next, [](auto each) { return each.first; });
    const auto* const raised = std::ranges::find_if(kRaised, is_next);
    const bool continues_exponent = std::exchange(is_in_exponent, false);
    std::size_t size = 1;
    if (sign != kSigns.end()) {
      plain += sign->second;
      size = sign->first.size();
    } else if (raised != kRaised.end() &&
               (continues_exponent || (!plain.empty() && table::is_digit(plain.back())))) {
      if (!continues_exponent) plain += '^';
      plain += "0123456789-+"[raised - kRaised.begin()];
      size = raised->size();
      is_in_exponent = true;
    } else if (text.starts_with("\u03c3") && !plain.empty() && table::is_digit(plain.back())) {
      plain += " sigma";
      size = 2;
    } else if (text.size() >= 3 && text >= "\uff01" && text < "\uff5f") {
      plain += static_cast<char>(((byte(1) & 1) << 6) + (byte(2) & 0x3f) + ' ');
      size = 3;
    } else {
      plain += text.front();
    }
    text.remove_prefix(size);
  }
  return plain;
}

/// Also finds fractions, and the digits of the Arabic, Persian and Devanagari scripts.
bool has_digit(std::string_view text) {
  for (; !text.empty(); text.remove_prefix(1)) {
    const auto is_between = [text](std::string_view first, std::string_view end) {
      return text >= first && text < end;
    };
    if (table::is_digit(text.front()) || is_between("\u00bc", "\u00bf") ||
        is_between("\u0660", "\u066a") || is_between("\u06f0", "\u06fa") ||
        is_between("\u0966", "\u0970")) {
      return true;
    }
  }
  return false;
}

bool is_letter(char letter) {
  return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
         static_cast<unsigned char>(letter) >= 0x80;
}

/// Reads limits from the front of a normalized text.
class LimitScanner {
 public:
  explicit LimitScanner(std::string_view text) : text_(text) {}

  std::string_view rest() const { return table::trimmed(text_); }

  /// Returns false if the text does not start with a number or a bound.
  bool read_limits(SpecPart& part) {
    if (take(kToleranceMarks)) return read(part.tolerance);
    if (take(kUpperBefore)) return read_bound(part.high);
    if (take(kLowerBefore)) return read_bound(part.low);
    if (take({"between"})) return read(part.low) && take({"and"}) && read(part.high);
    std::optional<SpecNumber> first;
    if (!read(first)) return false;
    const LimitScanner after_first = *this;
    const auto restart = [&](bool is_read) {
      if (!is_read) *this = after_first;
      return is_read;
    };
    if (restart(take(kToleranceMarks) && read(part.tolerance)) || restart(read_uneven(part))) {
      part.target = first;
    } else if (restart(take_range_mark() && read(part.high)) || restart(take(kLowerAfter))) {
      part.low = first;
    } else {
      (take(kUpperAfter) ? part.high : part.target) = first;
    }
    return true;
  }

  bool read(std::optional<SpecNumber>& number) {
    skip_spaces();
    const std::size_t size = number_size();
    if (size == 0) return false;
    SpecNumber found{std::string(text_.substr(0, size))};
    text_.remove_prefix(size);
    if (!read_power(found)) return false;
    found.unit = read_unit();
    number = std::move(found);
    return true;
  }

  /// Takes the first phrase that follows, in any case. A word must end there.
  bool take(Phrases phrases) {
    const std::string_view next =
        text_.substr(std::min(text_.find_first_not_of(' '), text_.size()));
    for (const std::string_view phrase : phrases) {
      if (table::lowercase(next.substr(0, phrase.size())) != phrase) continue;
      const std::string_view after = next.substr(phrase.size());
      if (is_letter(phrase.back()) && !after.empty() && is_letter(after.front())) continue;
      text_ = after;
      return true;
    }
    return false;
  }

 private:
  char peek(std::size_t at) const { return at < text_.size() ? text_[at] : '\0'; }
  bool has_digit_at(std::size_t at) const { return table::is_digit(peek(at)); }
  bool has_sign_at(std::size_t at) const { return peek(at) == '-' || peek(at) == '+'; }
  void skip_spaces() {
    while (text_.starts_with(' ')) text_.remove_prefix(1);
  }

  std::size_t number_size() const {
    std::size_t end = has_sign_at(0) ? 1 : 0;
    if (!has_digit_at(peek(end) == '.' ? end + 1 : end)) return 0;
    for (;; ++end) {
      const bool is_mark = (peek(end) == '.' || peek(end) == ',') && has_digit_at(end + 1);
      const bool is_group = (peek(end) == ' ' || peek(end) == '\'') && has_digit_at(end + 1) &&
                            has_digit_at(end + 2) && has_digit_at(end + 3);
      if (!has_digit_at(end) && !is_mark && !is_group) break;
    }
    const std::size_t exponent = end + (has_sign_at(end + 1) ? 2 : 1);
    if ((peek(end) != 'e' && peek(end) != 'E') || !has_digit_at(exponent)) return end;
    for (end = exponent; has_digit_at(end);) ++end;
    return end;
  }

  /// Reads the rest of "10^15" or "5 x 10^15". Returns false for any other power.
  bool read_power(SpecNumber& number) {
    LimitScanner factor = *this;
    if (factor.take({"x", "*", "\u00b7"}) && factor.take({"10^"})) {
      *this = factor;
    } else if (number.digits == "10" && take({"^"})) {
      number.digits = "1";
    } else {
      return peek(0) != '^';
    }
    if (peek(0) == '+') text_.remove_prefix(1);
    const auto [end, error] =
        std::from_chars(text_.data(), text_.data() + text_.size(), number.power);
    text_.remove_prefix(static_cast<std::size_t>(end - text_.data()));
    return error == std::errc() && number.power > -100 && number.power < 100;
  }

  /// Returns the size of the word that may be a unit, such as "cm-3" in "cm-3-5".
  std::size_t unit_size() const {
    if (!is_letter(peek(0)) && peek(0) != '%' && !(peek(0) == '/' && is_letter(peek(1)))) return 0;
    for (std::size_t end = 1;; ++end) {
      const char next = peek(end);
      const std::string_view before = text_.substr(0, end);
      const bool is_exponent =
          has_digit_at(end) && !has_digit_at(end + 1) && next <= '3' &&
          (before.ends_with('m') || before.ends_with('^') || before.ends_with('-'));
      const bool is_minus =
          next == '-' && has_digit_at(end + 1) && !has_digit_at(end + 2) && peek(end + 1) <= '3' &&
          !is_letter(peek(end + 2)) && peek(end + 2) != '.' &&
          (before.ends_with("cm") || before.ends_with('^') || before == "m" || before == "s");
      const bool joins = std::string_view("/-.*").contains(next) && is_letter(peek(end + 1));
      if (!is_letter(next) && next != '%' && next != '^' && !is_exponent && !is_minus && !joins) {
        return end;
      }
    }
  }

  /// Reads one word, and any further words that are known units, as in "ohm cm".
  std::string read_unit() {
    std::string unit;
    if (LimitScanner share = *this; share.take({"% of target", "% of nominal", "% rel"})) {
      *this = share;
      return "%";
    }
    while (true) {
      LimitScanner next = *this;
      next.skip_spaces();
      const std::string_view word = next.text_.substr(0, next.unit_size());
      // After a unit, "min" is a bound. After a number, it is the minute.
      const bool is_minute = unit.empty() && table::lowercase(word) == "min";
      const bool is_keyword = std::ranges::any_of(
          std::array{kUpperAfter, kLowerAfter, kConditionMarks, Phrases{"to", "and"}},
          [next](Phrases phrases) { return LimitScanner(next).take(phrases); });
      if (word.empty() || (is_keyword && !is_minute && !word.starts_with("at/") && word != "at%") ||
          (!unit.empty() && !is_physical_unit(word))) {
        return unit;
      }
      unit += fmt::format("{}{}", unit.empty() ? "" : " ", word);
      text_ = next.text_.substr(word.size());
    }
  }

  bool read_bound(std::optional<SpecNumber>& limit) {
    if (!text_.starts_with(">") && !text_.starts_with("<")) take({":", "="});
    return read(limit);
  }

  /// Refuses the dash in "100 -5", which may as well be half of a tolerance.
  bool take_range_mark() {
    return !(text_.starts_with(" -") && peek(2) != ' ') && take(kRangeMarks);
  }

  bool read_uneven(SpecPart& part) {
    std::optional<SpecNumber> plus;
    std::optional<SpecNumber> minus;
    for (const bool is_second : {false, true}) {
      if (is_second) take({"/"});
      const bool is_plus = take({"+"});
      if ((!is_plus && !take({"-"})) || has_sign_at(0) || !read(is_plus ? plus : minus))
        return false;
    }
    if (!plus || !minus) return false;
    part.plus = plus;
    part.minus = minus;
    return true;
  }

  std::string_view text_;
};

/// Splits a text at the first limit or number. The words before and after it are not checked.
SpecPart find_limits(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool starts_word = at == 0 || std::string_view(" =:~").contains(text[at - 1]);
    const bool is_sign = text[at] == '<' || text[at] == '>' || text.substr(at).starts_with("+/-");
    SpecPart part;
    LimitScanner scanner(text.substr(at));
    if ((!starts_word && !is_sign) || !scanner.read_limits(part)) continue;
    const std::string_view before = text.substr(0, at);
    part.name = before.substr(0, before.find_last_not_of(" =:~") + 1);
    part.condition = scanner.rest() == "." ? "" : scanner.rest();
    return part;
  }
  return {std::string(text)};
}

/// Returns true for a text such as "No defects > 5 um", whose numbers describe the defect.
bool forbids_defect(std::string_view text) {
  const std::vector<std::string> all = words_of(text);
  const auto is_number = [](const std::string& word) { return table::is_digit(word.front()); };
  const std::span words(all.begin(), std::ranges::find_if(all, is_number));
  const auto start = std::ranges::find_if(
      words, [](const std::string& word) { return word == "no" || word == "free"; });
  const auto defect = std::find_if(start, words.end(), is_defect_word);
  return defect != words.end() && std::none_of(start + 1, defect, is_qualifying_word) &&
         std::none_of(words.begin(), start, is_qualifying_word);
}

/// Returns true for a text such as "M1 clear at 50x", whose digits are not values.
bool has_only_labels(std::string_view text) {
  const std::vector<std::string> words = words_of(text);
  const auto is_label = [](const std::string& word) {
    const std::size_t digits = word.find_first_not_of("0123456789");
    const bool is_magnification = digits > 0 && digits + 1 == word.size() && word.back() == 'x';
    return !has_digit(word) || is_magnification ||
           (is_letter(word.front()) && word.size() <= 5 && is_neutral_word(word) &&
            std::ranges::all_of(word, [](unsigned char byte) { return byte < 0x80; }));
  };
  return words.size() > 1 && !text.contains('<') && !text.contains('>') &&
         std::ranges::all_of(words, is_label);
}

std::unexpected<Error> spec_error(std::string reason) {
  return make_error(Errc::kInvalidArgument, std::move(reason));
}

/// Validates the name, units and condition that surround one quantity's limits.
class WordChecker {
 public:
  WordChecker(SpecPart& part, std::string_view row_words)
      : part_(part), row_words_(words_of(row_words)) {}

  Result<void> check() {
    check_name();
    check_exponents();
    for (const auto& number :
         {part_.target, part_.low, part_.high, part_.tolerance, part_.plus, part_.minus}) {
      if (number && !number->unit.empty()) check_unit(number->unit);
    }
    if (!forbids_defect(part_.condition)) check_condition();
    if (!problem_.empty()) return spec_error(problem_);
    return {};
  }

 private:
  bool is_in_row(const std::string& word) const { return std::ranges::count(row_words_, word) > 0; }
  void reject(std::string_view text) {
    if (problem_.empty()) problem_ = fmt::format("'{}' is not understood", table::excerpt(text));
  }

  /// A word that is neither known nor qualifying could make a limit of a single number, or reverse
  /// a bound or range, as in "> 10 reclean". Beside a tolerance, it is harmless.
  void check_word(const std::string& word, bool may_be_name_or_unit) {
    if (is_qualifying_word(word)) return reject(word);
    if (is_neutral_word(word) || is_in_row(word) || part_.tolerance || part_.plus) return;
    if (!part_.has_limits() || !may_be_name_or_unit) return reject(word);
    part_.unknown_word = word;
  }

  /// Rejects "1-5e15" and "2.0 +/- 0.1 x10^15", whose exponent may apply to both numbers.
  void check_exponents() {
    const auto& first = part_.low ? part_.low : part_.target;
    const auto& last = part_.high ? part_.high : (part_.tolerance ? part_.tolerance : part_.minus);
    if (!first || !last || first->power != 0 ||
        first->digits.find_first_of("eE") != std::string::npos)
      return;
    const std::size_t exponent = last->digits.find_first_of("eE");
    const bool is_large = exponent != std::string::npos && last->digits[exponent + 1] != '-';
    const bool is_zero = first->digits.find_first_of("123456789") == std::string::npos;
    // In "100 to 1e3", a shared exponent would reverse the range.
    const auto low = table::parse_quantity(first->digits, table::DecimalMark::kPoint);
    const auto high =
        table::parse_quantity(last->digits.substr(0, exponent), table::DecimalMark::kPoint);
    if (part_.low && low && high && !first->digits.contains(',') && low->value >= high->value)
      return;
    if ((is_large || last->power != 0) && !is_zero) {
      problem_ = "the exponent may apply to one number or to both, so give each its own";
    }
  }

  void check_name() {
    const std::string& name = part_.name;
    const std::vector<std::string> words = words_of(name);
    if (name.find_first_of("<>!|*?+\\") != std::string::npos || name.contains("n't") ||
        (!name.empty() && words.empty()) || name.ends_with('-') ||
        (!words.empty() && table::is_one_of(words.back(), {"at", "for", "with", "per", "non"}))) {
      return reject(name);
    }
    for (const std::string& word : words) {
      // "Max bow < 30" names a quantity, but "Max bow 30" would be a limit.
      const bool is_extreme = table::is_one_of(word, {"max", "min", "maximum", "minimum"});
      if (table::is_digit(word.front())) reject(word);
      const bool is_two_sided = part_.tolerance || (part_.low && part_.high);
      if (word == "within" && is_two_sided) continue;
      if (!(is_extreme && part_.has_limits() && words.size() > 1)) check_word(word, true);
    }
  }

  void check_unit(const std::string& unit) {
    unit_ = unit;
    if (table::lowercase(unit) == "min" && !part_.has_limits() && !is_in_row("min")) {
      problem_ = "'min' may mean minutes or a minimum";
    }
    if (is_physical_unit(unit)) return;
    for (const std::string& word : words_of(unit)) {
      if (word.size() == 1 && !is_in_row(word)) reject(word);  // Perhaps a factor, as in "5x".
      check_word(word, /*may_be_name_or_unit=*/part_.high.has_value());
    }
  }

  /// A condition may have numbers, but they must not be further limits of the same quantity.
  void check_condition() {
    const std::string& text = part_.condition;
    if (text.empty()) return;
    const bool is_marked = LimitScanner(text).take(kConditionMarks);
    const bool is_sigma = text.substr(1) == " sigma";
    if (!is_marked && !is_sigma && !is_letter(text.front()) && text.front() != '(' &&
        text.front() != ',') {
      return reject(text);
    }
    std::string spaced = text;
    std::ranges::replace_if(
        spaced, [](char letter) { return letter == '(' || letter == '@'; }, ' ');
    for (std::string rest = spaced; !rest.empty();) {
      const SpecPart inner = find_limits(rest);
      rest = inner.condition;
      if (inner.name.find_first_of("<>!+") != std::string::npos) reject(text);
      for (const std::string& word : words_of(inner.name)) {
        if (!is_marked || is_qualifying_word(word)) check_word(word, false);
      }
      const bool is_target =
          part_.has_limits() && !inner.has_limits() &&
          table::is_one_of(compact(inner.name), {"target", "nominal", "nom", "typ", "typical"});
      if (inner.has_numbers() && !is_target) check_inner_number(inner, is_marked);
    }
  }

  void check_inner_number(const SpecPart& inner, bool is_marked) {
    const SpecNumber number =
        inner.high.value_or(inner.low.value_or(inner.target.value_or(SpecNumber())));
    const std::vector<std::string> unit = words_of(number.unit);
    const bool is_size_of_defects = inner.low && !inner.high && !is_physical_unit(unit_);
    const bool is_other_quantity = !number.unit.empty() && number.unit != unit_ &&
                                   number.unit != "%" &&
                                   (!inner.has_limits() || is_size_of_defects);
    if (std::ranges::any_of(unit, is_qualifying_word) && !is_physical_unit(number.unit)) {
      reject(number.unit);
    }
    if (!is_marked &&
        (!is_other_quantity || (inner.has_limits() && is_in_row(compact(number.unit))))) {
      reject(part_.condition);
    }
    if (is_marked && inner.has_limits() && (number.unit.empty() || number.unit == unit_)) {
      reject(part_.condition);
    }
  }

  SpecPart& part_;
  std::vector<std::string> row_words_;
  std::string unit_;
  std::string problem_;
};

Result<SpecPart> parse_part(std::string_view written, std::string_view row_words) {
  const std::string text = normalize_signs(written);
  if (!has_digit(text) || forbids_defect(text) || has_only_labels(text)) {
    return SpecPart{std::string(written)};
  }
  SpecPart part = find_limits(text);
  if (!part.has_numbers()) return spec_error("it has a digit, but no limit");
  if (auto known = WordChecker(part, row_words).check(); !known)
    return std::unexpected(known.error());
  return part;
}

/// Parses a line as one quantity, or else as a list in which every item has limits.
Result<std::vector<SpecPart>> parse_line(std::string_view line, std::string_view row_words) {
  if (line.size() > kMaxSpecLineBytes) {
    return spec_error(fmt::format("a line has more than {} bytes", kMaxSpecLineBytes));
  }
  std::vector<SpecPart> items;
  for (const std::string& item : split_cell(line, {", ", " / ", " and "})) {
    items.push_back(parse_part(item, row_words).value_or(SpecPart()));
  }
  const auto is_criterion = [](const SpecPart& part) { return forbids_defect(part.name); };
  if (const auto limits = std::ranges::count_if(items, &SpecPart::has_limits);
      limits > 1 && limits + std::ranges::count_if(items, is_criterion) == std::ssize(items)) {
    return items;
  }
  auto whole = parse_part(line, row_words);
  if (!whole) return std::unexpected(whole.error());
  return std::vector{std::move(*whole)};
}

/// Refuses a line without numbers that may be the wrapped half of a limit, as in "not" above "more
/// than 5".
Result<std::vector<SpecPart>> check_wrapped_lines(std::vector<SpecPart> parts) {
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const std::string& text = parts[i].name;
    if (parts[i].has_numbers() || forbids_defect(text) || is_verdict(text)) continue;
    const bool precedes_limit =
        i + 1 < parts.size() && parts[i + 1].has_numbers() && parts[i + 1].name.empty();
    if (precedes_limit || (std::ranges::any_of(parts, &SpecPart::has_numbers) &&
                           std::ranges::any_of(words_of(text), is_qualifying_word))) {
      return spec_error(
          fmt::format("'{}' may belong to the limit beside it", table::excerpt(text)));
    }
  }
  return parts;
}

/// Returns true if the numbers follow a word such as "at", so that they state a condition.
bool is_condition(const SpecPart& part) {
  const std::vector<std::string> words = words_of(part.name);
  return !words.empty() && table::is_one_of(words.back(), {"at", "for", "under", "with", "per"});
}

/// Returns a sign such as "much less than", which states no exact limit, or an empty string.
std::string_view find_inexact_sign(std::string_view text) {
  for (const std::string_view sign : {"≲", "≳", "≪", "≫", "≮", "≯", "≰", "≱", "∓"}) {
    if (text.contains(sign)) return sign;
  }
  return {};
}

Result<std::vector<SpecPart>> parse_lines(std::string_view cell, std::string_view row_words) {
  std::vector<SpecPart> parts;
  for (const std::string& line : split_cell(cell, {";", "\uff1b", "\n"})) {
    auto items = parse_line(line, row_words);
    if (!items) return items;
    parts.insert(parts.end(), items->begin(), items->end());
  }
  return check_wrapped_lines(std::move(parts));
}

}  // namespace

Result<std::vector<SpecPart>> parse_spec(std::string_view cell, std::string_view row_words) {
  const std::string text = decode_markup(cell);
  for (const std::string_view unread : {find_markup(text), find_inexact_sign(text)}) {
    if (unread.empty() || !has_digit(text) || forbids_defect(text)) continue;
    return spec_error(fmt::format("'{}' is not understood", table::excerpt(unread)));
  }
  return parse_lines(text, row_words);
}

Result<std::vector<SpecPart>> parse_release4_spec(std::string_view cell) {
  std::vector<SpecPart> parts;
  for (const std::string& line : split_cell(decode_markup(cell), {";", "\n"})) {
    const SpecPart first = find_limits(normalize_signs(line.substr(0, kMaxSpecLineBytes)));
    const bool forbids = std::ranges::any_of(
        words_of(line), [](const std::string& word) { return word == "no" || word == "free"; });
    auto items = parse_lines(line, /*row_words=*/line);
    if (!first.has_numbers() || is_condition(first) || (!items && forbids)) {
      items = std::vector{SpecPart{line}};
    }
    if (!items) return items;
    parts.insert(parts.end(), items->begin(), items->end());
  }
  return check_wrapped_lines(std::move(parts));
}

std::optional<SpecNumber> parse_spec_number(std::string_view cell) {
  const std::string text = normalize_signs(decode_markup(cell));
  LimitScanner scanner(text);
  std::optional<SpecNumber> number;
  if (!scanner.read(number) || !scanner.rest().empty() || !number) return std::nullopt;
  const bool is_qualified = !is_physical_unit(number->unit) &&
                            std::ranges::any_of(words_of(number->unit), is_qualifying_word);
  return is_qualified ? std::nullopt : number;
}

bool looks_like_limits(std::string_view cell) {
  constexpr std::size_t kMaxBytes = 200;
  if (cell.size() > kMaxBytes) return false;
  return std::ranges::any_of(split_cell(cell, {";", "\n"}), [](const std::string& line) {
    const std::string text = normalize_signs(line);
    const SpecPart part = find_limits(text);
    const bool is_date = part.condition.starts_with('-');
    return part.has_limits() && !is_condition(part) && !is_date && !forbids_defect(text);
  });
}

bool mentions_limit(std::string_view cell) {
  // Exports of web pages can escape twice, as in "&amp;lt;".
  for (const std::string& line : split_cell(decode_markup(decode_markup(cell)), {";", "\n"})) {
    std::string rest = normalize_signs(line.substr(0, kMaxSpecLineBytes));
    if (!has_digit(rest) || forbids_defect(rest)) continue;
    if (!find_inexact_sign(rest).empty()) return true;
    for (const char opening : {'(', '[', '*'}) std::ranges::replace(rest, opening, ' ');
    while (!rest.empty()) {
      const SpecPart part = find_limits(rest);
      if (part.low && part.high) {
        const std::string& unit = part.high->unit;
        if (!is_condition(part) && is_physical_unit(unit) && !minutes_per_unit(unit)) return true;
      } else if (part.has_limits() && !part.name.ends_with('-')) {  // "->" is an arrow.
        return true;
      }
      rest = part.condition;
    }
  }
  return false;
}

bool has_setting(std::string_view cell) {
  for (std::string rest = normalize_signs(cell.substr(0, kMaxSpecLineBytes)); !rest.empty();) {
    const SpecPart part = find_limits(rest);
    if (is_condition(part) || part.name.ends_with('@')) return false;
    for (const auto& number : {part.target, part.low, part.high, part.tolerance}) {
      if (number && is_physical_unit(number->unit)) return true;
    }
    rest = part.condition;
  }
  return false;
}

bool is_verdict(std::string_view text) {
  return table::is_one_of(
      compact(text), {"passfail", "pf", "oknok", "okng", "gonogo", "yesno", "yn", "pass", "ok"});
}

bool asks_only_for_value(std::string_view text) {
  return table::is_one_of(compact(text), {"record", "recordonly", "recordvalue", "report", "log",
                                          "monitor", "monitoronly", "info", "infoonly", "fyi",
                                          "forinfo", "forinformation", "measure", "tbd"});
}

}  // namespace cohort::services::sheets

/// Parses the WHERE clause: tag conditions, field conditions and time bounds.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "services/running/gateways/history/influxql_reader.h"

namespace cohort::services::gateways::influxql {
namespace {

constexpr std::int64_t kRegexBytes = 1 << 20;  ///< Memory limit per regular expression.
/// Maximum supported time, in nanoseconds since 1970 (a date in 2112).
constexpr std::int64_t kMaxTimeNs = 4'500'000'000'000'000'000;
constexpr const char* kTimeFormats =
    "a time: '2026-12-22', '2026-12-22 10:30:00', '2026-12-22T10:30:00Z', 1700000000000ms or "
    "now() - 10m";

std::optional<Compare> parse_compare_operator(const Word& sign, bool is_reversed) {
  constexpr std::array<std::pair<std::string_view, Compare>, 7> kCompareOperators{
      {{"=", Compare::kEqual},
       {"!=", Compare::kNotEqual},
       {"<>", Compare::kNotEqual},
       {"<", Compare::kLess},
       {"<=", Compare::kAtMost},
       {">", Compare::kGreater},
       {">=", Compare::kAtLeast}}};
  const auto known =
      std::ranges::find(kCompareOperators, sign.text, [](const auto& each) { return each.first; });
  if (sign.kind != Word::Kind::kSign || known == kCompareOperators.end()) return std::nullopt;
  if (!is_reversed) return known->second;
  switch (known->second) {
    case Compare::kLess:
      return Compare::kGreater;
    case Compare::kAtMost:
      return Compare::kAtLeast;
    case Compare::kGreater:
      return Compare::kLess;
    case Compare::kAtLeast:
      return Compare::kAtMost;
    default:
      return known->second;
  }
}

bool is_tag(std::string_view name) {
  return name == "sensor" || name == "station" || name == "unit";
}

bool satisfies(double value, Compare compare, double number) {
  switch (compare) {
    case Compare::kEqual:
      return value == number;
    case Compare::kNotEqual:
      return value != number;
    case Compare::kLess:
      return value < number;
    case Compare::kAtMost:
      return value <= number;
    case Compare::kGreater:
      return value > number;
    case Compare::kAtLeast:
      return value >= number;
  }
  return false;
}

}  // namespace

bool Condition::holds(const std::map<std::string, std::string>& tags, const Fields& fields) const {
  const auto part_holds = [&](const Condition& part) { return part.holds(tags, fields); };
  if (kind == Kind::kAll) return std::ranges::all_of(parts, part_holds);
  if (kind == Kind::kAny) return std::ranges::any_of(parts, part_holds);
  if (kind == Kind::kField) {
    if (!fields) return true;
    const std::optional<double> field = fields(name);
    return field && satisfies(*field, compare, number);
  }
  const auto known = tags.find(name);
  const std::string text = known == tags.end() ? "" : known->second;
  const bool is_it = pattern ? re2::RE2::PartialMatch(text, *pattern) : text == value;
  return is_it != is_not;
}

bool Condition::asks_for_fields() const {
  return kind == Kind::kField || std::ranges::any_of(parts, &Condition::asks_for_fields);
}

/// Parses an OR expression. Time bounds are allowed only outside an OR, which is indicated by
/// `is_certain`.
Condition WhereReader::any(int depth, bool is_certain) {
  if (depth > kDepth) reader_.fail("fewer nested parentheses");
  const std::size_t before = bounds_.size();
  Condition first = all(depth, is_certain);
  if (!reader_.is_keyword("or")) return first;
  if (before != bounds_.size()) reader_.fail("AND (time conditions cannot be combined with OR)");
  Condition made{.kind = Condition::Kind::kAny};
  made.parts.push_back(std::move(first));
  while (reader_.take_keyword("or")) made.parts.push_back(all(depth, false));
  return made;
}

Condition WhereReader::all(int depth, bool is_certain) {
  Condition made{.kind = Condition::Kind::kAll};
  do {
    if (reader_.take_sign("(")) {
      made.parts.push_back(any(depth + 1, is_certain));
      reader_.expect_sign(")");
    } else {
      made.parts.push_back(comparison(is_certain));
    }
  } while (reader_.take_keyword("and"));
  return made;
}

/// Parses a comparison of a name with a value, in either order.
Condition WhereReader::comparison(bool is_certain) {
  const Operand left = operand(0);
  const Word sign = reader_.word();
  if (reader_.is_sign("=~") || reader_.is_sign("!~")) {
    if (left.kind != Operand::Kind::kName || !is_tag(left.word.text)) {
      reader_.fail_at(left.word, "sensor, station or unit");
    }
    return read_tag_condition(reader_, left.word.text);
  }
  if (!parse_compare_operator(sign, false)) reader_.fail("=, !=, <, <=, >, >=, =~ or !~");
  reader_.advance();
  const Operand right = operand(0);
  const bool is_reversed = left.kind != Operand::Kind::kName;
  const Operand& name = is_reversed ? right : left;
  const Operand& value = is_reversed ? left : right;
  if (name.kind != Operand::Kind::kName) reader_.fail_at(name.word, "the name of a tag or field");
  if (value.kind == Operand::Kind::kName) {
    reader_.fail_at(value.word, "a single-quoted string, a number or a time");
  }
  if (lowered(name.word.text) == "time") {
    if (!is_certain) reader_.fail_at(name.word, "time conditions combined with AND, not OR");
    time(sign, value, is_reversed);
    return {};
  }
  if (is_tag(name.word.text)) return tag(name, sign, value);
  return field(name, sign, value, is_reversed);
}

Condition WhereReader::tag(const Operand& name, const Word& sign, const Operand& value) {
  const auto compare = parse_compare_operator(sign, false);
  if (compare != Compare::kEqual && compare != Compare::kNotEqual) {
    reader_.fail_at(sign, "=, !=, =~ or !~");
  }
  if (value.kind != Operand::Kind::kText) reader_.fail_at(value.word, "a single-quoted string");
  return {.kind = Condition::Kind::kTag,
          .name = name.word.text,
          .value = value.word.text,
          .is_not = compare == Compare::kNotEqual};
}

Condition WhereReader::field(const Operand& name, const Word& sign, const Operand& value,
                             bool is_reversed) {
  if (!is_number_field(name.word.text)) {
    reader_.fail_at(name.word,
                    "time, sensor, station, unit, value, value_error, quality, time_error_ns, "
                    "plant_ms");
  }
  if (value.kind != Operand::Kind::kNumber) reader_.fail_at(value.word, "a number");
  return {.kind = Condition::Kind::kField,
          .name = name.word.text,
          .compare = parse_compare_operator(sign, is_reversed).value_or(Compare::kEqual),
          .number = value.number};
}

void WhereReader::time(const Word& sign, const Operand& value, bool is_reversed) {
  const auto compare = parse_compare_operator(sign, is_reversed);
  if (!compare || compare == Compare::kNotEqual) reader_.fail_at(sign, "<, <=, >, >= or =");
  const auto moment =
      value.kind == Operand::Kind::kText ? moment_of(value.word.text) : value.moment;
  if (!moment) reader_.fail_at(value.word, kTimeFormats);
  bounds_.push_back({compare.value_or(Compare::kEqual), moment.value_or(TimeLiteral{})});
}

void WhereReader::bound(Statement& statement) const {
  constexpr std::int64_t kSecond = 1'000'000'000;
  for (const Bound& each : bounds_) {
    std::int64_t at = std::clamp(each.moment.ns, -kMaxTimeNs, kMaxTimeNs);
    if (each.moment.is_local && statement.zone) {
      // Keep the fractional second positive for times before 1970.
      const std::int64_t rest = (at % kSecond + kSecond) % kSecond;
      at = statement.zone->to_utc((at - rest) / kSecond).first * kSecond + rest;
    }
    const bool is_open = each.compare == Compare::kLess || each.compare == Compare::kGreater;
    const bool is_end = each.compare == Compare::kLess || each.compare == Compare::kAtMost;
    const bool is_begin = each.compare == Compare::kGreater || each.compare == Compare::kAtLeast;
    const WallTime from{at + (is_open ? 1 : 0)};
    const WallTime to{at - (is_open ? 1 : 0)};
    if (!is_end) statement.from = std::max(statement.from.value_or(from), from);
    if (!is_begin) statement.to = std::min(statement.to.value_or(to), to);
  }
}

// ---- operands

WhereReader::Operand WhereReader::operand(int depth) {
  if (depth > kDepth) reader_.fail("fewer nested parentheses");
  Operand sum = part(depth);
  while (reader_.is_sign("+") || reader_.is_sign("-")) {
    const int sign = reader_.is_sign("+") ? 1 : -1;
    reader_.advance();
    add(sum, part(depth), sign);
  }
  return sum;
}

WhereReader::Operand WhereReader::part(int depth) {
  const Word word = reader_.word();
  if (reader_.take_sign("(")) {
    Operand inner = operand(depth + 1);
    reader_.expect_sign(")");
    return inner;
  }
  if (reader_.take_sign("-")) {
    Operand zero{.kind = Operand::Kind::kNumber, .word = word, .moment = TimeLiteral{}};
    add(zero, depth > kDepth ? Operand{} : part(depth + 1), -1);
    return zero;
  }
  if (word.kind == Word::Kind::kNumber) return number();
  reader_.advance();
  if (word.kind == Word::Kind::kString) return {.kind = Operand::Kind::kText, .word = word};
  if (word.kind != Word::Kind::kName) reader_.fail_at(word, "a name, a string, a number or a time");
  if (lowered(word.text) == "now" && !word.is_quoted && reader_.take_sign("(")) {
    reader_.expect_sign(")");
    return {.kind = Operand::Kind::kMoment, .word = word, .moment = TimeLiteral{now_.ns}};
  }
  if (reader_.take_sign("::")) {
    const bool is_known = reader_.take_keyword("tag") || reader_.take_keyword("field") ||
                          reader_.take_keyword("float");
    if (!is_known) reader_.fail("tag or field");
  }
  return {.kind = Operand::Kind::kName, .word = word};
}

WhereReader::Operand WhereReader::number() {
  const Word word = reader_.word();
  const std::string& text = word.text;
  Operand made{.kind = Operand::Kind::kMoment, .word = word};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), made.number,
                                            std::chars_format::fixed);
  if (error == std::errc() && end == text.data() + text.size()) made.kind = Operand::Kind::kNumber;
  if (const auto length = length_of(text)) made.moment = TimeLiteral{*length};
  if (!made.moment && made.kind != Operand::Kind::kNumber) {
    reader_.fail("a number, or a time such as 1700000000000ms or 10s");
  }
  reader_.advance();
  return made;
}

void WhereReader::add(Operand& sum, Operand more, int sign) {
  for (Operand* const each : {&sum, &more}) {
    if (each->kind == Operand::Kind::kText) each->moment = moment_of(each->word.text);
    const bool is_value = each->moment || each->kind == Operand::Kind::kNumber;
    if (!is_value) reader_.fail_at(each->word, kTimeFormats);
  }
  const bool is_number = sum.kind == Operand::Kind::kNumber && more.kind == Operand::Kind::kNumber;
  sum.kind = is_number ? Operand::Kind::kNumber : Operand::Kind::kMoment;
  sum.number += sign * more.number;
  if (!sum.moment || !more.moment || more.moment->is_local) {
    if (!is_number) reader_.fail_at(more.word, "a duration, such as 10s or 5m");
    sum.moment.reset();
    return;
  }
  std::int64_t& at = sum.moment->ns;
  if (__builtin_mul_overflow(more.moment->ns, sign, &more.moment->ns) ||
      __builtin_add_overflow(at, more.moment->ns, &at)) {
    reader_.fail_at(more.word, "a time from 1970 to 2100");
  }
}

Condition read_tag_condition(Reader& reader, const std::string& name) {
  Condition made{.kind = Condition::Kind::kTag, .name = name};
  made.is_not = reader.is_sign("!=") || reader.is_sign("<>") || reader.is_sign("!~");
  const bool is_pattern = reader.is_sign("=~") || reader.is_sign("!~");
  if (!is_pattern && !made.is_not && !reader.is_sign("=")) reader.fail("=, !=, =~ or !~");
  reader.advance();
  const Word word = reader.word();
  if (is_pattern) {
    if (word.kind != Word::Kind::kPattern) reader.fail("a /regular expression/");
    re2::RE2::Options options(re2::RE2::Quiet);
    options.set_max_mem(kRegexBytes);
    made.pattern = std::make_shared<const re2::RE2>(word.text, options);
    if (!made.pattern->ok()) reader.fail("a valid RE2 regular expression");
  } else {
    // Key and measurement names may be double-quoted or unquoted.
    if (word.kind != Word::Kind::kString && word.kind != Word::Kind::kName) reader.fail("a name");
    made.value = word.text;
  }
  reader.advance();
  return made;
}

}  // namespace cohort::services::gateways::influxql

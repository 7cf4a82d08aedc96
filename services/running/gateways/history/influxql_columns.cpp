/// Parses the SELECT list: fields, functions and arithmetic expressions.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <utility>

#include "services/running/gateways/history/influxql_reader.h"

namespace cohort::services::gateways::influxql {
namespace {

constexpr std::array<std::string_view, 11> kFunctions{"mean",   "median", "sum",       "count",
                                                      "min",    "max",    "first",     "last",
                                                      "spread", "stddev", "percentile"};
constexpr std::array<std::string_view, 5> kNumberFields{"value", "value_error", "quality",
                                                        "time_error_ns", "plant_ms"};

Transform::Kind transform_kind(std::string_view name) {
  if (name == "derivative") return Transform::Kind::kDerivative;
  if (name == "difference") return Transform::Kind::kDifference;
  return name == "moving_average" ? Transform::Kind::kMovingAverage : Transform::Kind::kNone;
}

class ColumnReader {
 public:
  ColumnReader(Reader& reader, Statement& statement) : reader_(reader), statement_(statement) {}

  void read() {
    do {
      if (statement_.columns.size() == kColumns) reader_.fail("FROM (too many columns)");
      column();
    } while (reader_.take_sign(","));
    if (statement_.columns.empty()) reader_.fail("at least one field other than time");
    assign_names();
  }

 private:
  void column() {
    // Skip an explicit `time` column, because every result already includes it.
    if (reader_.take_keyword("time")) return;
    Column made;
    names_.clear();
    const Word first = reader_.word();
    sum(made, 0);
    if (names_.empty()) reader_.fail_at(first, "a field or a function of a field");
    is_named_.push_back(reader_.take_keyword("as"));
    made.name = is_named_.back() ? reader_.name() : fmt::format("{}", fmt::join(names_, "_"));
    statement_.columns.push_back(std::move(made));
  }

  /// Makes the generated column names unique. Explicit aliases are kept.
  void assign_names() {
    std::map<std::string, int> used;
    for (std::size_t i = 0; i < is_named_.size(); ++i) {
      if (is_named_[i]) used[statement_.columns[i].name] = 1;
    }
    for (std::size_t i = 0; i < is_named_.size(); ++i) {
      if (is_named_[i]) continue;
      std::string& name = statement_.columns[i].name;
      const std::string whole = name;
      while (used.contains(name)) name = fmt::format("{}_{}", whole, used[whole]++);
      used[name] = 1;
    }
  }

  void sum(Column& made, int depth) {
    product(made, depth);
    while (reader_.is_sign("+") || reader_.is_sign("-")) {
      const bool is_sum = reader_.take_sign("+");
      if (!is_sum) reader_.advance();
      product(made, depth);
      made.steps.push_back({is_sum ? Step::Kind::kAdd : Step::Kind::kSubtract});
    }
  }

  void product(Column& made, int depth) {
    factor(made, depth);
    while (reader_.is_sign("*") || reader_.is_sign("/") || reader_.is_sign("%")) {
      const Step::Kind kind = reader_.is_sign("*")   ? Step::Kind::kMultiply
                              : reader_.is_sign("/") ? Step::Kind::kDivide
                                                     : Step::Kind::kModulo;
      reader_.advance();
      factor(made, depth);
      made.steps.push_back({kind});
    }
  }

  void factor(Column& made, int depth) {
    if (depth > kDepth) return reader_.fail("fewer nested parentheses");
    if (reader_.take_sign("-")) {
      made.steps.push_back({.kind = Step::Kind::kNumber, .number = -1});
      factor(made, depth + 1);
      made.steps.push_back({Step::Kind::kMultiply});
    } else if (reader_.take_sign("(")) {
      sum(made, depth + 1);
      reader_.expect_sign(")");
    } else if (reader_.word().kind == Word::Kind::kNumber) {
      made.steps.push_back({.kind = Step::Kind::kNumber, .number = number()});
    } else {
      made.steps.push_back({.kind = Step::Kind::kTerm, .term = transformed_term()});
    }
  }

  double number() {
    const std::string& text = reader_.word().text;
    double value = 0;
    const auto [end, error] =
        std::from_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed);
    if (reader_.word().kind != Word::Kind::kNumber || error != std::errc() ||
        end != text.data() + text.size()) {
      reader_.fail("a number");
    }
    reader_.advance();
    return value;
  }

  /// Parses a term that may be wrapped in a transform, and returns the term's index.
  std::size_t transformed_term() {
    const Word word = reader_.word();
    const bool is_first = statement_.terms.empty();
    Transform transform{transform_kind(lowered(word.text))};
    const bool is_wrapped = transform.kind != Transform::Kind::kNone;
    if (is_wrapped) {
      reader_.name();
      reader_.expect_sign("(");
    }
    const std::size_t index = term();
    if (is_wrapped) {
      names_.back() = lowered(word.text);
      read_arguments(transform);
    }
    if (!is_first && transform != statement_.transform) {
      reader_.fail_at(
          word,
          "the same derivative, difference or moving_average in all columns, or separate queries");
    }
    statement_.transform = transform;
    return index;
  }

  void read_arguments(Transform& transform) {
    transform.window = 2;
    if (transform.kind == Transform::Kind::kMovingAverage) {
      reader_.expect_sign(",");
      const Word window = reader_.word();
      transform.window = reader_.count();
      if (transform.window < 2 || transform.window > Transform::kMaxWindow) {
        reader_.fail_at(window, fmt::format("a window of 2 to {} values", Transform::kMaxWindow));
      }
    } else if (transform.kind == Transform::Kind::kDerivative && reader_.take_sign(",")) {
      const Word unit = reader_.word();
      transform.unit_ns = reader_.length(false);
      if (transform.unit_ns <= 0) reader_.fail_at(unit, "a duration greater than 0");
    }
    reader_.expect_sign(")");
  }

  /// Parses a term and returns its index. Identical terms share an index.
  std::size_t term() {
    const Word word = reader_.word();
    Term made;
    made.field = reader_.name();
    if (reader_.take_sign("(")) {
      made.function = lowered(std::exchange(made.field, ""));
      if (std::ranges::find(kFunctions, made.function) == kFunctions.end()) {
        reader_.fail_at(
            word, fmt::format("{}, optionally inside one derivative, difference or moving_average",
                              fmt::join(kFunctions, ", ")));
      }
      const Word field = reader_.word();
      made.field = reader_.name();
      check_field(field);
      if (made.function == "percentile") {
        reader_.expect_sign(",");
        made.argument = number();
      }
      reader_.expect_sign(")");
    } else {
      check_field(word);
    }
    names_.push_back(made.function.empty() ? made.field : made.function);
    auto& terms = statement_.terms;
    if (!terms.empty() && terms.front().function.empty() != made.function.empty()) {
      reader_.fail_at(word, "either aggregates or raw fields, but not both");
    }
    const auto known = std::ranges::find(terms, made);
    const auto index = static_cast<std::size_t>(known - terms.begin());
    if (known == terms.end()) terms.push_back(std::move(made));
    if (terms.size() > kTerms) reader_.fail("fewer functions and fields");
    return index;
  }

  void check_field(const Word& word) {
    if (!is_number_field(word.text)) {
      reader_.fail_at(word, fmt::format("{}", fmt::join(kNumberFields, ", ")));
    }
    if (!reader_.take_sign("::")) return;
    if (!reader_.take_keyword("field") && !reader_.take_keyword("float")) reader_.fail("field");
  }

  Reader& reader_;
  Statement& statement_;
  std::vector<std::string> names_;  ///< Term names in the current column.
  std::vector<bool> is_named_;      ///< True for each column that has an AS alias.
};

}  // namespace

bool is_number_field(std::string_view name) {
  return std::ranges::find(kNumberFields, name) != kNumberFields.end();
}

void read_columns(Reader& reader, Statement& statement) {
  ColumnReader(reader, statement).read();
}

}  // namespace cohort::services::gateways::influxql

/// Token reader and declarations shared by the InfluxQL parser. Private to this folder.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "services/running/gateways/history/influxql.h"
#include "services/running/gateways/history/influxql_words.h"

namespace cohort::services::gateways::influxql {

std::string lowered(std::string text);

/// Returns true if `name` is a numeric field of a reading.
bool is_number_field(std::string_view name);

/// Token stream that keeps the first error and then behaves as if the input had ended.
class Reader {
 public:
  explicit Reader(std::string_view text) : words_(text) { advance(); }

  const Word& word() const { return word_; }
  const std::optional<Error>& fault() const { return fault_; }
  bool is_end() const { return word_.kind == Word::Kind::kEnd; }

  void advance();
  /// Records an error at the current token, or at the given token.
  void fail(const std::string& allowed) { fail_at(word_, allowed); }
  void fail_at(const Word& word, const std::string& allowed);

  bool is_sign(std::string_view sign) const {
    return word_.kind == Word::Kind::kSign && word_.text == sign;
  }
  bool take_sign(std::string_view sign);
  void expect_sign(const char* sign);
  bool is_keyword(std::string_view keyword) const {
    return word_.kind == Word::Kind::kName && !word_.is_quoted && lowered(word_.text) == keyword;
  }
  bool take_keyword(std::string_view keyword);
  void expect_keyword(const char* keyword);
  std::string name();
  /// Parses an integer without a unit.
  std::size_t count();
  /// Parses a duration such as "1h30m" into nanoseconds. `may_be_number` allows a bare number.
  std::int64_t length(bool may_be_number);

 private:
  Words words_;
  Word word_;
  std::optional<Error> fault_;
};

/// Parses "10s", "1h30m" or "17" into nanoseconds. Returns nullopt if invalid or too large.
std::optional<std::int64_t> length_of(std::string_view text);

/// Parses the SELECT list, up to FROM.
void read_columns(Reader& reader, Statement& statement);

/// A time literal in a comparison. Its time zone is unknown until the whole statement has been
/// parsed.
struct TimeLiteral {
  std::int64_t ns = 0;
  bool is_local = false;  ///< True if the literal has no UTC offset.
};
/// Parses '2026-12-22', '2026-12-22 10:30:00.5' or RFC 3339. Returns nullopt if invalid.
std::optional<TimeLiteral> moment_of(std::string_view text);

/// Parser for the WHERE clause.
class WhereReader {
 public:
  WhereReader(Reader& reader, WallTime now) : reader_(reader), now_(now) {}

  /// Parses the clause and returns all conditions except the time bounds.
  Condition read() { return any(0, true); }
  /// Applies the tightest time bounds to the statement.
  /// Requires: the statement's time zone is known.
  void bound(Statement& statement) const;

 private:
  /// One side of a comparison. A number can also serve as a time.
  struct Operand {
    enum class Kind : std::uint8_t { kName, kText, kNumber, kMoment };
    Kind kind = Kind::kName;
    Word word;  ///< First token of the operand.
    double number = 0;
    std::optional<TimeLiteral> moment = {};
  };
  struct Bound {
    Compare compare = Compare::kEqual;
    TimeLiteral moment;
  };

  Condition any(int depth, bool is_certain);
  Condition all(int depth, bool is_certain);
  Condition comparison(bool is_certain);
  Condition tag(const Operand& name, const Word& sign, const Operand& value);
  Condition field(const Operand& name, const Word& sign, const Operand& value, bool is_reversed);
  void time(const Word& sign, const Operand& value, bool is_reversed);

  Operand operand(int depth);
  Operand part(int depth);
  Operand number();
  void add(Operand& sum, Operand more, int sign);

  Reader& reader_;
  WallTime now_;
  std::vector<Bound> bounds_;
};

/// Parses a tag comparison with a string or regular expression, starting at the operator.
Condition read_tag_condition(Reader& reader, const std::string& name);

}  // namespace cohort::services::gateways::influxql

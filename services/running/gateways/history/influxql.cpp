#include "services/running/gateways/history/influxql.h"

#include <fmt/format.h>

#include <charconv>
#include <utility>

#include "services/running/gateways/history/influxql_reader.h"

namespace cohort::services::gateways::influxql {
namespace {

/// Reads one statement after the other; the first fault is kept, and everything after it is empty.
class StatementReader {
 public:
  StatementReader(std::string_view text, WallTime now, const FindZone& zones)
      : reader_(text), now_(now), zones_(zones) {}

  Result<std::vector<Statement>> read() {
    std::vector<Statement> statements;
    while (!reader_.fault() && !reader_.is_end()) {
      if (reader_.take_sign(";")) continue;
      if (statements.size() == kStatements) reader_.fail("end of query (too many statements)");
      const bool is_select = reader_.take_keyword("select");
      if (!is_select) reader_.expect_keyword("show");
      statements.push_back(is_select ? select() : show());
      if (!reader_.is_end() && !reader_.is_sign(";")) reader_.fail("end of statement");
    }
    if (reader_.fault()) return std::unexpected(*reader_.fault());
    return statements;
  }

 private:
  Statement show() {
    using Kind = Statement::Kind;
    Statement made;
    if (reader_.take_keyword("databases")) {
      made.kind = Kind::kDatabases;
    } else if (reader_.take_keyword("retention")) {
      reader_.expect_keyword("policies");
      made.kind = Kind::kRetentionPolicies;
    } else if (reader_.take_keyword("measurements")) {
      made.kind = Kind::kMeasurements;
    } else if (reader_.take_keyword("field")) {
      reader_.expect_keyword("keys");
      made.kind = Kind::kFieldKeys;
    } else if (reader_.take_keyword("tag")) {
      const bool is_values = reader_.take_keyword("values");
      if (!is_values) reader_.expect_keyword("keys");
      made.kind = is_values ? Kind::kTagValues : Kind::kTagKeys;
    } else {
      reader_.fail("databases, retention policies, measurements, field keys, tag keys, tag values");
    }
    if (reader_.take_keyword("on")) reader_.name();
    if (reader_.take_keyword("from")) source(made);
    if (reader_.take_keyword("with")) with(made);
    WhereReader where(reader_, now_);
    if (reader_.take_keyword("where")) made.where = where.read();
    where.bound(made);
    cut(made);
    return made;
  }

  /// WITH KEY of tag values; WITH MEASUREMENT, of which there is one.
  void with(Statement& made) {
    if (reader_.take_keyword("measurement")) {
      const Condition wanted = read_tag_condition(reader_, "measurement");
      const bool is_ours = wanted.holds({{"measurement", std::string(kMeasurement)}});
      if (!is_ours) made.measurement = "another one";
      return;
    }
    reader_.expect_keyword("key");
    if (!reader_.take_keyword("in")) {
      made.keys = read_tag_condition(reader_, "key");
      return;
    }
    reader_.expect_sign("(");
    made.keys.kind = Condition::Kind::kAny;
    do {
      if (made.keys.parts.size() == kColumns) reader_.fail("fewer keys");
      made.keys.parts.push_back(
          {.kind = Condition::Kind::kTag, .name = "key", .value = reader_.name()});
    } while (reader_.take_sign(","));
    reader_.expect_sign(")");
  }

  Statement select() {
    Statement made;
    read_columns(reader_, made);
    reader_.expect_keyword("from");
    source(made);
    WhereReader where(reader_, now_);
    if (reader_.take_keyword("where")) made.where = where.read();
    if (reader_.take_keyword("group")) group(made);
    if (made.transform.kind != Transform::Kind::kNone && !made.is_raw() && !made.stretches) {
      reader_.fail(
          "GROUP BY time(...) for a derivative, difference or moving_average of an aggregate");
    }
    if (reader_.is_keyword("fill")) fill(made);
    if (reader_.take_keyword("order")) order(made);
    cut(made);
    if (reader_.take_keyword("tz")) zone(made);
    where.bound(made);
    return made;
  }

  /// The last of DATABASE.POLICY.MEASUREMENT, where "DATABASE..MEASUREMENT" leaves out the policy.
  void source(Statement& made) {
    do {
      if (!reader_.is_sign(".")) made.measurement = reader_.name();
    } while (reader_.take_sign("."));
  }

  /// By time and by tags: each sensor is a series of its own in any case.
  void group(Statement& made) {
    reader_.expect_keyword("by");
    do {
      if (reader_.is_keyword("time")) {
        if (made.stretches) reader_.fail("at most one time(...) clause");
        stretches(made);
      } else if (!reader_.take_sign("*")) {
        const Word tag = reader_.word();
        const std::string name = reader_.name();
        if (name != "sensor" && name != "station") {
          reader_.fail_at(tag, "time(...), sensor, station, *");
        }
        if (reader_.take_sign("::")) reader_.expect_keyword("tag");
      }
    } while (reader_.take_sign(","));
  }

  void stretches(Statement& made) {
    const Word time = reader_.word();
    reader_.advance();
    reader_.expect_sign("(");
    Stretches each;
    const Word step = reader_.word();
    each.step_ns = reader_.length(false);
    if (each.step_ns <= 0) reader_.fail_at(step, "an interval greater than 0");
    if (reader_.take_sign(",")) {
      if (reader_.take_keyword("now")) {
        reader_.expect_sign("("), reader_.expect_sign(")");
        each.offset_ns = now_.ns;
      } else {
        const bool is_negative = reader_.take_sign("-");
        each.offset_ns = reader_.length(false) * (is_negative ? -1 : 1);
      }
    }
    reader_.expect_sign(")");
    if (made.is_raw())
      reader_.fail_at(
          time, "an aggregate query, such as SELECT mean(value), when GROUP BY time(...) is used");
    if (reader_.fault()) return;
    each.offset_ns %= each.step_ns;
    if (each.offset_ns < 0) each.offset_ns += each.step_ns;
    made.stretches = each;
  }

  void fill(Statement& made) {
    if (made.is_raw())
      reader_.fail("an aggregate query, such as SELECT mean(value), when fill(...) is used");
    reader_.advance();
    reader_.expect_sign("(");
    const bool is_negative = reader_.take_sign("-");
    const Word word = reader_.word();
    if (word.kind == Word::Kind::kNumber) {
      const char* const text_end = word.text.data() + word.text.size();
      const auto [end, error] =
          std::from_chars(word.text.data(), text_end, made.fill_number, std::chars_format::fixed);
      if (error != std::errc() || end != text_end) reader_.fail("a number");
      if (is_negative) made.fill_number = -made.fill_number;
      made.fill = Fill::kNumber;
      reader_.advance();
    } else if (!is_negative && reader_.take_keyword("none")) {
      made.fill = Fill::kNone;
    } else if (!is_negative && reader_.take_keyword("previous")) {
      made.fill = Fill::kPrevious;
    } else if (!is_negative && reader_.take_keyword("linear")) {
      made.fill = Fill::kLinear;
    } else if (is_negative || !reader_.take_keyword("null")) {
      reader_.fail("null, none, previous, linear or a number");
    }
    reader_.expect_sign(")");
  }

  void order(Statement& made) {
    reader_.expect_keyword("by");
    const bool is_named = reader_.take_keyword("time");
    made.newest_first = reader_.take_keyword("desc");
    if (!made.newest_first && !reader_.take_keyword("asc") && !is_named) reader_.fail("time");
  }

  /// 0 is no limit.
  void cut(Statement& made) {
    const auto limited = [this](std::optional<std::size_t>& limit) {
      const std::size_t count = reader_.count();
      if (count > 0) limit = count;
    };
    for (bool is_cut = true; is_cut && !reader_.fault();) {
      if (reader_.take_keyword("limit")) {
        limited(made.rows.limit);
      } else if (reader_.take_keyword("offset")) {
        made.rows.offset = reader_.count();
      } else if (reader_.take_keyword("slimit")) {
        limited(made.series.limit);
      } else if (reader_.take_keyword("soffset")) {
        made.series.offset = reader_.count();
      } else {
        is_cut = false;
      }
    }
  }

  void zone(Statement& made) {
    reader_.expect_sign("(");
    const Word name = reader_.word();
    if (name.kind != Word::Kind::kString) return reader_.fail("'Asia/Taipei'");
    auto found = zones_(name.text);
    if (!found) return reader_.fail(found.error().text);
    made.zone = std::move(*found);
    reader_.advance();
    reader_.expect_sign(")");
  }

  Reader reader_;
  WallTime now_;
  const FindZone& zones_;
};

}  // namespace

Result<std::vector<Statement>> parse(std::string_view text, WallTime now, const FindZone& zones) {
  if (text.size() > kQueryBytes) {
    return make_error(Errc::kLimit, fmt::format("the query exceeds {} bytes", kQueryBytes));
  }
  return StatementReader(text, now, zones).read();
}

}  // namespace cohort::services::gateways::influxql

/// Prints a command's result as tables and text, or as JSON with --json.
///
/// Tables are declarative: each column has a heading and an accessor for its value.
///
///     co_return show(context, answer, [&](const Alarms& all) {
///       print_table(context, all.alarms, {{"PRIORITY", &Alarm::priority},
///                                         {"SINCE", &Alarm::raised},
///                                         {"SITE", [&](const Alarm& alarm) { return ...; }}});
///     });
///
/// Rows may be messages: {"LOT", "lot"}, {"DUE", "due_ms", plant_field, Align::kRight}.
#pragma once

#include <concepts>
#include <functional>
#include <optional>
#include <ranges>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "platform/wire/message_fields.h"
#include "services/programs/cli/context.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

template <typename Row>
class ColumnOf {
  template <typename Accessor>
  using Value = std::remove_cvref_t<std::invoke_result_t<const Accessor&, const Row&>>;
  template <typename Accessor>
  static constexpr Align kDefaultAlign =
      std::is_arithmetic_v<Value<Accessor>> && !std::same_as<Value<Accessor>, bool> ? Align::kRight
                                                                                    : Align::kLeft;

 public:
  /// Creates a column from a data member or a function of the row. Numbers are right-aligned.
  template <std::invocable<const Row&> Accessor>
  ColumnOf(std::string heading, Accessor accessor, Align align = kDefaultAlign<Accessor>)
      : head{std::move(heading), align}, cell([accessor = std::move(accessor)](const Row& row) {
          // A string returned by an accessor function is shown verbatim; an empty data member is
          // shown as kNothing.
          if constexpr (!std::is_member_pointer_v<Accessor> &&
                        std::same_as<Value<Accessor>, std::string>) {
            return std::invoke(accessor, row);
          } else {
            return text_of(std::invoke(accessor, row));
          }
        }) {}

  /// Creates a column from a message field and its formatter.
  ColumnOf(std::string heading, std::string field, FieldText formatter, Align align = Align::kLeft)
    requires std::same_as<Row, wire::Message>
      : head{std::move(heading), align},
        cell([field = std::move(field), formatter](const Row& row) {
          return formatter(row, field);
        }) {}
  ColumnOf(std::string heading, std::string field, Align align = Align::kLeft)
    requires std::same_as<Row, wire::Message>
      : ColumnOf(std::move(heading), std::move(field), field_text, align) {}

  Table::Column head;
  std::function<std::string(const Row&)> cell;
};

template <typename Row>
using Columns = std::vector<ColumnOf<Row>>;

template <std::ranges::forward_range Rows>
Table table_of(const Rows& rows, const Columns<std::ranges::range_value_t<Rows>>& columns) {
  std::vector<Table::Column> heads;
  for (const auto& column : columns) heads.push_back(column.head);
  Table table(std::move(heads));
  for (const auto& row : rows) {
    std::vector<std::string> cells;
    for (const auto& column : columns) cells.push_back(column.cell(row));
    table.row(std::move(cells));
  }
  return table;
}

template <std::ranges::forward_range Rows>
void print_table(const Context& context, const Rows& rows,
                 const Columns<std::ranges::range_value_t<Rows>>& columns) {
  context.printer->table(table_of(rows, columns));
}

template <typename Answer>
std::string json_of(const Answer& answer) {
  if constexpr (wire::Described<Answer>)
    return wire::to_message(answer).to_json();
  else
    return answer.to_json();
}

/// Prints rows as a table, or as one JSON object per row with --json.
template <std::ranges::forward_range Rows>
void show_rows(const Context& context, const Rows& rows,
               const Columns<std::ranges::range_value_t<Rows>>& columns) {
  if (!context.json) return print_table(context, rows, columns);
  for (const auto& row : rows) context.line(json_of(row));
}

/// Prints a news item or record entry on one line. `number` is the record's entry number, which
/// users can refer to. News items are numbered differently, so their numbers are omitted.
void print_event(const Context& context, WallTime at, std::optional<std::uint64_t> number,
                 std::string subject, const wire::Message& body);

/// Prints a query's result (as JSON or through `print`) or its error. Returns the exit code.
template <typename Answer, std::invocable<const Answer&> Print>
Exit show(const Context& context, const Result<Answer>& answer, Print print) {
  if (!answer) return failed(context, answer.error(), false);
  if (context.json) {
    context.line(json_of(*answer));
  } else {
    print(*answer);
  }
  return Exit::kOk;
}

/// Prints a change's result (as JSON or the text `done`) or its error. Returns the exit code.
template <typename Answer>
Exit changed(const Context& context, const Result<Answer>& answer, const std::string& done) {
  if (!answer) return failed(context, answer.error(), true);
  context.line(context.json ? json_of(*answer) : harmless(done));
  return Exit::kOk;
}

/// Returns a text such as "readings before 2026-11-23 10:00:00.000 UTC have expired".
std::string expiry_notice(std::string_view what, WallTime horizon);
/// Prints expiry_notice() on standard error, as an object with --json. Does nothing if `horizon` is
/// zero.
void report_expiry(const Context& context, std::string_view what, WallTime horizon);
/// Adds the field `expired_before_ns`, unless `horizon` is zero.
void set_horizon(wire::Message& row, WallTime horizon);

}  // namespace cohort::cli

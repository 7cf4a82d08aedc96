/// How commands ask scheduling and change the plant's book, and how its answers read in tables.
#pragma once

#include <CLI/CLI.hpp>
#include <concepts>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "services/cli/context.h"
#include "services/cli/invocation.h"
#include "services/cli/words.h"
#include "services/scheduling/api.h"

namespace cohort::cli {

/// Asks scheduling, and prints the answer: as it is for programs, by `print` for people.
template <typename Answer>
task::Task<Exit> show(Context context, typename Answer::Question question,
                      void (*print)(const Context&, const Answer&)) {
  const Result<Answer> answer =
      co_await services::scheduling::ask<Answer>(context.process(), std::move(question));
  if (!answer) co_return failed_at(context, services::scheduling::kGroup, answer.error(), false);
  if (context.json) context.line(wire::to_message(*answer).to_json());
  if (!context.json) print(context, *answer);
  co_return Exit::kOk;
}

/// Sends a command to the plant's book. Prints `done` and the lots of the answer, or the reason why
/// not; in a dry run what the command would do.
task::Task<Exit> change_book(Context context, services::dispatch::Command command,
                             std::string done);

/// A subcommand that changes the plant's book: its options are bound to the fields of `given`.
template <typename Command>
struct BookChange {
  CLI::App* app;
  std::shared_ptr<Command> given;

  BookChange(CLI::App& parent, Invocation& invocation, const char* name, const char* about,
             std::string (*done)(const Command&))
      : app(parent.add_subcommand(name, about)), given(std::make_shared<Command>()) {
    app->callback([&invocation, given = given, done] {
      invocation.changes = invocation.foresees = true;
      invocation.run = [given, done](Context context) {
        return change_book(context, *given, done(*given));
      };
    });
  }
  void add_reason(const char* about = "the reason, for the record") {
    app->add_option("--reason", given->reason, about)->type_name("TEXT")->required();
  }
};

/// An option for one of the words of an enumeration.
template <typename Enum, typename Value>
CLI::Option* add_word(CLI::App* app, const std::string& name, Value& value, const char* about) {
  return app->add_option_function<std::string>(
      name,
      [name, &value](const std::string& word) {
        const auto known = services::dispatch::parse<Enum>(word);
        if (!known) {
          throw CLI::ValidationError(
              name, "'" + word + "' is unknown; allowed: " + services::dispatch::all_words<Enum>());
        }
        value = *known;  // NOLINT(bugprone-optional-value-conversion): not each Value is optional
      },
      about);
}

// Validators for arguments whose empty or zero value would mean "not given" in the command, as when
// a script passes an unset variable. Each returns the error text, or an empty string.
std::string require_text(const std::string& value);
std::string require_positive(const std::string& value);

/// An option in plant hours for a time in milliseconds.
CLI::Option* add_hours(CLI::App* app, const std::string& name, std::int64_t& ms, const char* about);

// ---- cells of tables; kNothing if there is no value

std::string cell(const std::string& text);
std::string cell(const std::vector<std::string>& names);
std::string cell(std::integral auto number) {
  return std::to_string(number);
}
template <typename T>
std::string cell(const std::optional<T>& value) {
  return value ? cell(*value) : std::string(kNothing);
}
std::string plant_cell(const std::optional<std::int64_t>& plant_ms);
/// "S3", or "out" behind the last one.
std::string step_cell(std::int64_t step, bool out = false);

}  // namespace cohort::cli

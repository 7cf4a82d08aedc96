/// Shared code for commands that query the scheduling service.
#pragma once

#include <CLI/CLI.hpp>
#include <concepts>
#include <optional>
#include <string>
#include <vector>

#include "services/clients/operators/local_reads.h"
#include "services/clients/scheduling/api.h"
#include "services/programs/cli/context.h"
#include "services/programs/cli/invocation.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

/// Queries the scheduling service and prints the reply, either as JSON or through `print`.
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

/// Adds --offset and --limit. `default_limit` describes the default in the help text.
void add_page_options(CLI::App& command, services::scheduling::Page& page,
                      const std::string& default_limit);
/// Adds an option that filters a list.
void add_filter_option(CLI::App& command, const std::string& name, std::string& value,
                       const char* description);
/// Prints which rows were shown and how to get the next ones, unless all rows were shown.
void print_page_note(const Context& context, std::int64_t offset, std::int64_t shown,
                     std::int64_t total);

/// Works like show() for one page of a list. `print` also receives the page's offset.
template <typename Answer, void (*print)(const Context&, const Answer&, std::int64_t)>
task::Task<Exit> show_page(Context context, typename Answer::Question question) {
  services::operators::prefer_local_reads(context.process());
  const Result<Answer> answer =
      co_await services::scheduling::ask<Answer>(context.process(), question);
  if (!answer) co_return failed_at(context, services::scheduling::kGroup, answer.error(), false);
  if (context.json) context.line(wire::to_message(*answer).to_json());
  if (!context.json) print(context, *answer, question.offset);
  co_return Exit::kOk;
}

/// Rejects an empty argument, which the command would otherwise treat as omitted. Such values occur
/// when a script passes an unset variable. Returns an error message, or an empty string.
std::string require_text(const std::string& value);

// ---- Table cells. Missing values are shown as kNothing.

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
/// Formats a step as "S3", or as "out" after the last step.
std::string step_cell(std::int64_t step, bool out = false);
/// Formats a lot's next step with its operation label, such as "S3 (1090)".
std::string next_step_cell(const services::scheduling::LotRow& lot);

}  // namespace cohort::cli

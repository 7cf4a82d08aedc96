#include "services/cli/lots/scheduling_calls.h"

#include <cmath>
#include <utility>

#include <cstdlib>
#include "services/cli/simulate/due_dates.h"

namespace cohort::cli {

namespace scheduling = services::scheduling;

task::Task<Exit> change_book(Context context, services::dispatch::Command command,
                             std::string done) {
  const Result<void> valid = scheduling::check_reason(command);
  if (!valid) co_return failed(context, valid.error(), false);
  if (context.dry_run) {
    scheduling::Foresight::Question question;
    question.change = scheduling::message_of(command);
    const auto answer =
        co_await scheduling::ask<scheduling::Foresight>(context.process(), std::move(question));
    if (!answer) co_return failed_at(context, scheduling::kGroup, answer.error(), false);
    const std::string due_dates = co_await effect_on_due_dates(context, std::move(command));
    co_return foreseen(context, answer->consequence + due_dates, answer->seen);
  }
  const auto answer =
      co_await scheduling::command(context.process(), std::move(command), context.person());
  if (!answer) co_return failed_at(context, scheduling::kGroup, answer.error(), true);
  if (answer->has("lots")) done += " " + field_text(*answer, "lots");
  context.line(context.json ? answer->to_json() : harmless(done));
  if (context.json) co_return Exit::kOk;
  for (const client::Message& order : answer->list("may_start")) {
    context.line(harmless("warning: job " + field_text(order, "order") + " (" +
                          field_text(order, "lots") + ") was already sent to " +
                          order.text("station") + " and may still start"));
  }
  co_return Exit::kOk;
}

void add_page_options(CLI::App& command, scheduling::Page& page, const std::string& default_limit) {
  command.add_option("--offset", page.offset, "skip the first N rows")
      ->type_name("N")
      ->check(CLI::Range(0, 1'000'000'000));
  command.add_option("--limit", page.limit, "show at most N rows (default: " + default_limit + ")")
      ->type_name("N")
      ->check(CLI::Range(std::int64_t{1}, scheduling::Page::kMaxLimit));
}

void add_filter_option(CLI::App& command, const std::string& name, std::string& value,
                       const char* description) {
  command.add_option(name, value, description)->check(require_text)->type_name("NAME");
}

void print_page_note(const Context& context, std::int64_t offset, std::int64_t shown,
                     std::int64_t total) {
  if (shown >= total) return;
  if (shown == 0) return context.line("the list ends at row " + cell(total));
  const std::int64_t end = offset + shown;
  context.line("rows " + cell(offset + 1) + " to " + cell(end) + " of " + cell(total) +
               (end < total ? "; use --offset " + cell(end) + " for the next page" : ""));
}

std::string require_text(const std::string& value) {
  return value.empty() ? "the value is empty" : "";
}

std::string require_positive(const std::string& value) {
  const bool is_positive = std::strtod(value.c_str(), nullptr) > 0;
  return is_positive ? "" : "'" + value + "' is not a positive number";
}

CLI::Option* add_hours(CLI::App* app, const std::string& name, std::int64_t& ms,
                       const char* description) {
  constexpr double kMsPerHour = 3'600'000;
  const auto store = [name, &ms](double hours) {
    if (!(std::abs(hours) < 1e12)) throw CLI::ValidationError(name, "the value is out of range");
    ms = std::llround(hours * kMsPerHour);
  };
  return app->add_option_function<double>(name, store, description)->type_name("HOURS");
}

std::string cell(const std::string& text) {
  return text.empty() ? std::string(kNothing) : text;
}

std::string cell(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + name;
  return cell(text);
}

std::string plant_cell(const std::optional<std::int64_t>& plant_ms) {
  return plant_ms ? plant_text(*plant_ms) : std::string(kNothing);
}

std::string step_cell(std::int64_t step, bool out) {
  if (step <= 0) return std::string(kNothing);
  return out ? "out" : "S" + std::to_string(step);
}

}  // namespace cohort::cli

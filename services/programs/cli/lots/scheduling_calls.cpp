#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {

namespace scheduling = services::scheduling;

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

std::string next_step_cell(const services::scheduling::LotRow& lot) {
  return step_cell(lot.step, lot.out) + (lot.operation.empty() ? "" : " (" + lot.operation + ")");
}

}  // namespace cohort::cli

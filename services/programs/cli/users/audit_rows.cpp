#include "services/programs/cli/users/audit_rows.h"

#include <algorithm>
#include <charconv>

#include "services/clients/operators/trail_reading.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using wire::Message;

bool is_field_name_character(char letter) {
  return (letter >= 'a' && letter <= 'z') || letter == '_';
}

std::string outcome_text(const Message& end) {
  const std::string event = end.text("event");
  const std::string text = end.text("text");
  return (event == "asked" ? "in progress" : event) + (text.empty() ? "" : ": " + text);
}

/// Replaces the value of an argument such as "due 2842248000 ms" with a date, if the plant has
/// dates.
std::string format_plant_argument(std::string text, const std::string& name) {
  constexpr std::string_view kUnit = " ms";
  const std::size_t found = (", " + text).find(", " + name + " ");
  if (found == text.npos || !calendar().has_origin()) return text;
  const std::size_t start = found + name.size() + 1;
  const char* const number = text.data() + start;
  std::int64_t plant_ms = 0;
  const auto [end, error] = std::from_chars(number, text.c_str() + text.size(), plant_ms);
  if (error != std::errc() || !std::string_view(end).starts_with(kUnit)) return text;
  const auto size = static_cast<std::size_t>(end - number) + kUnit.size();
  return text.replace(start, size, plant_text(plant_ms));
}

}  // namespace

std::string format_timestamps(std::string_view text) {
  constexpr std::string_view kUnit = "_ns ";
  std::string words;
  while (true) {
    const std::size_t unit = text.find(kUnit);
    if (unit == std::string_view::npos) return words.append(text);
    const std::string_view rest = text.substr(unit + kUnit.size());
    std::int64_t ns = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), ns);
    const auto digits = static_cast<std::size_t>(end - rest.data());
    const bool ends = digits == rest.size() || rest[digits] == ',';
    const bool is_field =
        error == std::errc() && ends && unit > 0 && is_field_name_character(text[unit - 1]);
    words.append(text.substr(0, unit)).append(is_field ? " " + text_of(WallTime{ns}) : kUnit);
    text = is_field ? rest.substr(digits) : rest;
  }
}

std::string changes_text(const Message::List& changes) {
  constexpr std::size_t kShown = 4;
  std::string text;
  for (std::size_t i = 0; i < std::min(kShown, changes.size()); ++i) {
    const Message& row = changes[i];
    const bool is_count = !row.has("before") && !row.has("after");
    text += (i == 0 ? "" : ", ") + row.text("value");
    if (!is_count)
      text += calendar().with_dates(" " + row.text("before", kNothing) + " → " +
                                    row.text("after", kNothing));
  }
  if (changes.empty()) return std::string(kNothing);
  if (changes.size() <= kShown) return text;
  return text + " and " + std::to_string(changes.size() - kShown) + " more (--json shows them)";
}

Message::List audit_rows(const std::vector<Message>& records, std::int64_t first) {
  Message::List rows;
  for (const auto& [command, end] : services::operators::pairs_of(records, first)) {
    std::string numbers = std::to_string(command->integer("number"));
    if (end != command) numbers += ", " + std::to_string(end->integer("number"));
    Message& row = rows.emplace_back();
    row.set("numbers", numbers).set("at_ns", command->integer("at_ns"));
    for (const char* name : {"who", "service", "command", "reason"}) {
      if (command->has(name)) row.set(name, command->text(name));
    }
    std::string what = format_timestamps(command->text("what"));
    for (const char* const name : {"due", "at", "started", "ended", "expires"})
      what = format_plant_argument(what, name);
    row.set("what", what);
    row.set("changes", changes_text(end->list("changes"))).set("outcome", outcome_text(*end));
  }
  return rows;
}

}  // namespace cohort::cli

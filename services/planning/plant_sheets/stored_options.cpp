#include "services/planning/plant_sheets/stored_options.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "services/planning/plant_sheets/columns.h"

namespace cohort::services::sheets {
namespace {

struct ListOption {
  std::string_view name;
  std::vector<std::string> SheetOptions::* values;
};
constexpr std::array<ListOption, 6> kListOptions{{{"--sheet", &SheetOptions::sheets},
                                                  {"--column", &SheetOptions::columns},
                                                  {"--unit", &SheetOptions::units},
                                                  {"--default", &SheetOptions::defaults},
                                                  {"--fill-down", &SheetOptions::fill_down},
                                                  {"--unclear", &SheetOptions::unclear}}};

std::vector<std::string> split_shell_words(std::string_view text) {
  std::vector<std::string> words(1);
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\'') {
      is_quoted = !is_quoted;
    } else if (text[i] == ' ' && !is_quoted) {
      if (!words.back().empty()) words.emplace_back();
    } else {
      if (text[i] == '\\' && !is_quoted && i + 1 < text.size()) ++i;
      words.back() += text[i];
    }
  }
  return words;
}

/// Returns true if a new option sets the same thing as a stored one, or gives its sheet or heading
/// another meaning.
bool replaces_option(std::string_view option, std::string_view given, std::string_view stored) {
  const auto split = [](std::string_view text) {
    const std::size_t equals = std::min(text.find('='), text.size());
    return std::pair(words_of(text.substr(0, equals)), compact(text.substr(equals)));
  };
  const auto [key, value] = split(given);
  const auto [stored_key, stored_value] = split(stored);
  if (key.empty() || stored_key.empty()) return false;
  if (option != "--sheet" && option != "--column") return key == stored_key;
  if (key == stored_key) {
    return value == stored_value ||
           !table::is_one_of(key.back(), {"instructions", "material", "unused"});
  }
  const bool shares_column = key.back() == "sequence" || stored_key.back() == "sequence";
  return value == stored_value && !shares_column &&
         (option == "--sheet" || key.front() == stored_key.front());
}

}  // namespace

std::string format_options(const SheetOptions& options) {
  std::string text;
  for (const ListOption& option : kListOptions) {
    for (const std::string& value : options.*option.values) {
      text += fmt::format(" {} '", option.name);
      for (const char letter : value) {
        const bool is_control = static_cast<unsigned char>(letter) < ' ' || letter == '\x7f';
        text += letter == '\'' ? std::string("'\\''") : std::string(1, is_control ? ' ' : letter);
      }
      text += '\'';
    }
  }
  if (options.decimal_mark) {
    text += options.decimal_mark == table::DecimalMark::kPoint ? " --decimal point"
                                                               : " --decimal comma";
  }
  return text.empty() ? "none" : text.substr(1);
}

SheetOptions find_reusable_options(std::string_view stored, const SheetOptions& given) {
  SheetOptions reused;
  const std::vector<std::string> words = split_shell_words(stored);
  for (std::size_t i = 0; i + 1 < words.size(); i += 2) {
    const std::string& value = words[i + 1];
    if (words[i] == "--decimal" && !given.decimal_mark) {
      if (const auto mark = table::parse_decimal_mark(value)) reused.decimal_mark = *mark;
    }
    const auto* const option = std::ranges::find(kListOptions, words[i], &ListOption::name);
    if (option == kListOptions.end()) continue;
    const auto replaces = [&](const std::string& other) {
      return replaces_option(option->name, other, value);
    };
    if (std::ranges::none_of(given.*option->values, replaces)) {
      (reused.*option->values).push_back(value);
    }
  }
  return reused;
}

SheetOptions join_options(SheetOptions first, const SheetOptions& second) {
  for (const ListOption& option : kListOptions) {
    std::vector<std::string>& values = first.*option.values;
    values.insert(values.end(), (second.*option.values).begin(), (second.*option.values).end());
  }
  if (second.decimal_mark) first.decimal_mark = second.decimal_mark;
  return first;
}

}  // namespace cohort::services::sheets

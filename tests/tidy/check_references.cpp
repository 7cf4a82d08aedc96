#include <algorithm>
#include <array>

#include "tidy/checks.h"

namespace cohort::tidy {
namespace {

constexpr const char* kBare =
    " leads nowhere; write 'guarantee G8', 'scenario H12', 'SEMI E40', or what is meant";

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_number(std::string_view word) {
  return !word.empty() && std::all_of(word.begin(), word.end(), is_digit);
}

/// Matches one or two capital letters followed by up to three digits: "G8", "SH1".
bool is_id(std::string_view word) {
  const std::size_t letters = word.find_first_of("0123456789");
  if (letters != 1 && letters != 2) return false;
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  return is_capital(word.front()) && is_capital(word[letters - 1]) &&
         is_number(word.substr(letters)) && word.size() <= letters + 3;
}

/// Strips leading zeros, so that "F07" equals "F7".
std::string plain(std::string_view id) {
  const std::size_t letters = id.find_first_of("0123456789");
  const std::size_t digits = std::min(id.find_first_not_of('0', letters), id.size() - 1);
  return std::string(id.substr(0, letters)) + std::string(id.substr(digits));
}

/// Returns true for words that continue a list of IDs, as in "guarantees V10, V11 and V12".
bool continues_a_list(std::string_view word) {
  return word == "and" || word == "or" || word == "to";
}

bool is_of_secs(std::string_view id) {
  static constexpr std::array<std::string_view, 19> kWords{"F4", "F8", "I1", "I2", "I4", "I8", "U1",
                                                           "U2", "U4", "U8", "C2", "T1", "T2", "T3",
                                                           "T4", "T5", "T6", "T7", "T8"};
  const bool is_list = id.front() == 'L' && is_digit(id[1]);
  return is_list || std::find(kWords.begin(), kWords.end(), id) != kWords.end();
}

bool speaks_secs(std::string_view file, std::string_view text) {
  return file.starts_with("stations/") || text.find("\"stations/secs/") != std::string_view::npos ||
         text.find("\"stations/hsms/") != std::string_view::npos ||
         text.find("\"stations/gem/") != std::string_view::npos;
}

/// Returns the ID at the start of a scenario's file name (F12_many_joins_at_once.txt), or "".
std::string scenario_of(std::string_view file) {
  if (!file.starts_with("tests/scenarios/")) return {};
  const std::string_view name = file.substr(file.rfind('/') + 1);
  const std::string_view id = name.substr(0, name.find('_'));
  return is_id(id) ? plain(id) : std::string();
}

/// Returns the IDs in the first column of a page's tables.
std::set<std::string> ids_of_rows(std::string_view page) {
  std::set<std::string> ids;
  for (const std::string_view line : lines_of(page)) {
    if (!line.starts_with("| ")) continue;
    for (const std::string_view word : words_of(line.substr(0, line.find('|', 1)))) {
      if (is_id(word)) ids.insert(plain(word));
    }
  }
  return ids;
}

std::string comments_of(std::string_view file, std::string_view text) {
  if (file.ends_with(".h") || file.ends_with(".cpp")) return comments_only(text);
  static constexpr std::array<std::string_view, 5> kScripts{".py", ".txt", ".cmake", ".toml",
                                                            "/run"};
  const bool is_script = std::any_of(kScripts.begin(), kScripts.end(),
                                     [file](std::string_view end) { return file.ends_with(end); });
  return is_script ? script_comments_only(text) : std::string();
}

/// Replaces quoted text within a line with spaces.
void forget_quotations(std::string& text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '"' && text[at] != '`') continue;
    const std::size_t close = text.find_first_of(std::string{text[at], '\n'}, at + 1);
    if (close == std::string::npos || text[close] == '\n') continue;
    text.replace(at, close - at + 1, close - at + 1, ' ');
    at = close;
  }
}

/// Returns all paths that end in ".md".
std::vector<std::string_view> pages_in(std::string_view text) {
  std::vector<std::string_view> pages;
  for (std::size_t at = text.find(".md"); at != std::string_view::npos;
       at = text.find(".md", at + 1)) {
    std::size_t from = at;
    while (from > 0 &&
           (is_word(text[from - 1]) || text[from - 1] == '-' || text[from - 1] == '/')) {
      --from;
    }
    if (from < at) pages.push_back(text.substr(from, at + 3 - from));
  }
  return pages;
}

}  // namespace

References::References(const std::map<std::string, std::string>& tree) : tree_(tree) {
  for (const auto& [file, text] : tree) {
    if (file.ends_with("/guarantees.md")) guarantees_.merge(ids_of_rows(text));
    if (const std::string id = scenario_of(file); !id.empty()) scenarios_.insert(id);
  }
}

bool References::leads_somewhere(std::string_view kind, std::string_view id) const {
  const bool is_guarantee = kind.starts_with("guarantee") || kind.starts_with("Guarantee");
  if (is_guarantee) return guarantees_.contains(plain(id));
  if (kind.starts_with("scenario")) return scenarios_.contains(plain(id));
  return kind == "SEMI" || kind == "noqa";
}

bool References::is_page(std::string_view name) const {
  const std::string end = "/" + std::string(name);
  return tree_.contains(std::string(name)) ||
         std::any_of(tree_.begin(), tree_.end(),
                     [&end](const auto& entry) { return entry.first.ends_with(end); });
}

Findings References::check(const std::string& file, std::string_view text) const {
  std::string comments = comments_of(file, text);
  forget_quotations(comments);
  Findings findings;
  const auto object = [&](std::string_view at, const std::string& reference, const char* why) {
    const auto offset = static_cast<std::size_t>(at.data() - comments.data());
    findings.push_back({file, line_at(comments, offset), reference + why});
  };
  const bool secs = speaks_secs(file, text);
  std::string_view kind;  // The word that indicates the type of the IDs that follow it.
  for (const std::string_view word : words_of(comments)) {
    if (is_id(word)) {
      const bool leads = leads_somewhere(kind, word) || (secs && is_of_secs(word));
      if (!leads && plain(word) != scenario_of(file)) object(word, plain(word), kBare);
    } else if (kind == "ruling" && is_number(word)) {
      object(word, "ruling " + std::string(word), " is in no page; write what is meant");
    } else if (!continues_a_list(word)) {
      kind = word;
    }
  }
  for (const std::string_view page : pages_in(comments)) {
    if (!is_page(page)) object(page, std::string(page), " is no page of the project");
  }
  return findings;
}

}  // namespace cohort::tidy

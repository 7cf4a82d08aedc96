#include <algorithm>
#include <array>
#include <cctype>

#include "tidy/checks.h"

namespace cohort::tidy {
namespace {

constexpr std::size_t kNoOffset = std::string_view::npos;

constexpr std::array kSearchMethods{
    "find",     "rfind",   "contains",    "starts_with", "ends_with", "compare", "startsWith",
    "endsWith", "indexOf", "lastIndexOf", "split",       "section",   "replace", "remove"};
/// Functions and types that take a pattern as one of their arguments.
constexpr std::array kPatternUsers{"QRegularExpression", "regex",        "strstr", "search",
                                   "contains",           "match_pattern"};
/// The last word of a variable or field that holds a message. Plurals name containers.
constexpr std::array kMessageNames{"error",   "reason",  "why",     "remark", "refusal", "obstacle",
                                   "failure", "problem", "warning", "advice", "detail"};
/// Names of objects whose field `text` is a message.
constexpr std::array kMessageOwners{"alarm", "cause", "hold", "incident"};

bool is_one_of(std::string_view word, const auto& words) {
  return std::ranges::find(words, word) != words.end();
}

bool is_letter(char c) {
  return std::isalpha(static_cast<unsigned char>(c)) != 0;
}

/// Returns true for part of a sentence, such as "log in", " since " or "held: ". A single word
/// before a space, as in "lot ", is the prefix of a structured name.
bool is_prose(std::string_view literal) {
  for (std::size_t i = 1; i + 1 < literal.size(); ++i) {
    const std::string_view around = literal.substr(i - 1, 3);
    if (is_letter(around[0]) && around[1] == ' ' && is_letter(around[2])) return true;
    if (is_letter(around[0]) && around.ends_with(": ")) return true;
  }
  return literal.starts_with(' ') && literal.ends_with(' ') &&
         std::ranges::any_of(literal, is_letter);
}

/// Returns the last word of "last_error_" or "holdReason" in lower case.
std::string last_word_of(std::string_view name) {
  while (name.ends_with('_')) name.remove_suffix(1);
  std::string word;
  for (const char c : name) {
    if (c == '_' || std::isupper(static_cast<unsigned char>(c))) word.clear();
    if (c != '_') word += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return word;
}

class MessageSearches {
 public:
  MessageSearches(const std::string& file, std::string_view text)
      : file_(file), text_(text), code_(code_only(text)), words_(words_of(code_)) {
    for (const std::string_view word : words_) {
      const std::size_t end = offset_of(word) + word.size();
      const bool is_constant = word.size() > 1 && word[0] == 'k' && word[1] <= 'Z';
      if (is_constant && code_.compare(end, 2, " =") == 0 && code_[end + 2] != '=')
        constants_.push_back({word, literals_in(end, code_.find(';', end))});
    }
  }

  Findings run() {
    for (const std::string_view word : words_) check_call(word);
    for (const char* sign : {" == ", " != "}) {
      for (auto at = code_.find(sign); at != kNoOffset; at = code_.find(sign, at + 1))
        check_comparison(at);
    }
    return std::move(findings_);
  }

 private:
  struct Constant {
    std::string_view name;  ///< A view of the definition in code_.
    std::string value;
  };

  std::size_t offset_of(std::string_view word) const {
    return static_cast<std::size_t>(word.data() - code_.data());
  }

  /// Joins the string literals in a range, and those of the file's constants that the range names.
  std::string literals_in(std::size_t from, std::size_t to) const {
    const std::string_view code = std::string_view(code_).substr(from, to - from);
    std::string joined;
    for (std::size_t open = code.find('"'); open != kNoOffset;) {
      const std::size_t close = code.find('"', open + 1);
      if (close == kNoOffset) break;
      joined += text_.substr(from + open + 1, close - open - 1);
      open = code.find('"', close + 1);
    }
    for (const std::string_view word : words_of(code)) {
      const Constant* latest = nullptr;
      for (const Constant& each : constants_) {
        if (each.name == word && offset_of(each.name) < from) latest = &each;
      }
      if (latest != nullptr) joined += latest->value;
    }
    return joined;
  }

  /// Returns the start of the operand that ends at `end`, such as `reply.error().text`.
  std::size_t operand_start(std::size_t end) const {
    int depth = 0;
    for (; end > 0; --end) {
      const char c = code_[end - 1];
      const bool is_arrow = c == '-' ? code_[end] == '>' : code_.compare(end - 1, 1, ">") == 0;
      if (c == ')' || c == ']') {
        ++depth;
      } else if (depth > 0) {
        depth -= c == '(' || c == '[';
      } else if (!is_word(c) && c != '.' && !is_arrow) {
        break;
      }
    }
    return end;
  }

  /// Returns the end of the argument or operand that starts at `at`.
  std::size_t argument_end(std::size_t at) const {
    while (at < code_.size() && !std::string_view(",);?&|").contains(code_[at])) {
      at = code_[at] == '(' ? behind_bracket(code_, at) : at + 1;
    }
    return std::min(at, code_.size());
  }

  /// Recognizes `why`, `hold.reason`, `reply.error().text`, `alarm.text` and `row.text("error")`.
  bool is_message(std::size_t from, std::size_t to) const {
    std::vector<std::string_view> names = words_of(text_.substr(from, to - from));
    const bool is_text = names.size() > 1 && (names.back() == "text" || names.back() == "what");
    if (is_text) names.pop_back();
    const std::string name = names.empty() ? "" : last_word_of(names.back());
    return is_one_of(name, kMessageNames) || (is_text && is_one_of(name, kMessageOwners));
  }

  void check_call(std::string_view name) {
    const std::size_t at = offset_of(name);
    const std::string_view before = std::string_view(code_).substr(0, at);
    const bool is_method = before.ends_with('.') || before.ends_with("->");
    if (is_method ? !is_one_of(name, kSearchMethods) : !is_one_of(name, kPatternUsers)) return;
    std::size_t open = at + name.size();
    // Skip the name of a declared variable.
    while (!is_method && open < code_.size() && (code_[open] == ' ' || is_word(code_[open])))
      ++open;
    if (open == code_.size() || (code_[open] != '(' && code_[open] != '{')) return;
    const std::size_t end = behind_bracket(code_, open);
    if (end == kNoOffset) return;
    if (!is_method) {
      if (is_prose(literals_in(open, end))) add(at, end);
      return;
    }
    const bool has_prose = is_prose(literals_in(open, argument_end(open + 1)));
    const std::size_t receiver_end = at - (before.ends_with('.') ? 1 : 2);
    const std::size_t start = operand_start(receiver_end);
    const bool seeks_character = code_.find('\'', open) < argument_end(open + 1);
    if (has_prose || (!seeks_character && is_message(start, receiver_end))) add(start, end);
  }

  /// Comparing two variables detects a change, which does not depend on the wording. Short literals
  /// may be enumerated values, such as "on hold".
  void check_comparison(std::size_t sign) {
    const std::size_t start = operand_start(sign);
    const std::size_t end = argument_end(sign);
    const std::string literal = literals_in(sign, end);
    const bool is_long = std::ranges::count(literal, ' ') > 1;
    if (is_prose(literal) && (is_long || is_message(start, sign))) add(start, end);
  }

  void add(std::size_t from, std::size_t to) {
    std::string source;
    for (const char c : text_.substr(from, to - from)) {
      if (c != ' ' && c != '\n') {
        source += c;
      } else if (!source.ends_with(' ')) {
        source += ' ';
      }
    }
    findings_.push_back(
        {file_, line_at(text_, from), "decide from a cause, not from a message's text: " + source});
  }

  const std::string& file_;
  std::string_view text_;
  std::string code_;
  std::vector<std::string_view> words_;  ///< Views into code_.
  std::vector<Constant> constants_;
  Findings findings_;
};

}  // namespace

Findings check_message_searches(const std::string& file, std::string_view text) {
  if (file.starts_with("tests/") || file == "services/catalog/released_texts.cpp") return {};
  return MessageSearches(file, text).run();
}

Findings without_exceptions(Findings findings, const std::string& file, std::string_view text) {
  constexpr std::string_view kSeparator = " | ";
  Findings objections;
  std::size_t number = 0;
  for (const std::string_view line : lines_of(text)) {
    ++number;
    if (line.empty() || line.starts_with('#')) continue;
    const std::size_t first = line.find(kSeparator);
    const std::size_t last = line.rfind(kSeparator);
    if (first == last || last + kSeparator.size() == line.size()) {
      objections.push_back({file, number, "expected: file | code | reason"});
      continue;
    }
    const std::size_t from = first + kSeparator.size();
    const auto is_excepted = [&](const Finding& finding) {
      return finding.file == line.substr(0, first) &&
             finding.what.contains(line.substr(from, last - from));
    };
    if (std::erase_if(findings, is_excepted) == 0)
      objections.push_back({file, number, "this exception is no longer needed"});
  }
  findings.insert(findings.end(), objections.begin(), objections.end());
  return findings;
}

}  // namespace cohort::tidy

#include "services/running/gateways/history/influxql_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace cohort::services::gateways::influxql {
namespace {

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}
bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}
bool is_space(char c) {
  return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/// The longer ones first.
constexpr std::array<std::string_view, 20> kSigns{
    "=~", "!~", "!=", "<>", "<=", ">=", "::", "=", "<", ">",
    "(",  ")",  ",",  ".",  ";",  "+",  "-",  "*", "/", "%"};
constexpr std::string_view kMicro = "\u00b5";

}  // namespace

void Words::pass_over() {
  while (at_ < text_.size()) {
    const std::string_view rest = text_.substr(at_);
    if (is_space(rest.front())) {
      ++at_;
    } else if (rest.starts_with("--")) {
      at_ += std::min(rest.find('\n'), rest.size());
    } else if (rest.starts_with("/*") && rest.find("*/", 2) != std::string_view::npos) {
      at_ += rest.find("*/", 2) + 2;
    } else {
      return;
    }
  }
}

std::string Words::number() {
  std::string read;
  while (at_ < text_.size()) {
    const std::string_view rest = text_.substr(at_);
    const bool is_point = rest.front() == '.' && rest.size() > 1 && is_digit(rest[1]);
    const bool is_micro = rest.starts_with(kMicro);
    if (!is_letter(rest.front()) && !is_digit(rest.front()) && !is_point && !is_micro) break;
    if (is_micro) read += 'u';
    if (!is_micro) read += rest.front();
    at_ += is_micro ? kMicro.size() : 1;
  }
  return read;
}

Result<Word> Words::next() {
  pass_over();
  const std::string before = std::exchange(before_, "");
  Word word{.kind = Word::Kind::kEnd, .text = "", .at = at_};
  if (at_ == text_.size()) return word;
  const char first = text_[at_];
  if (first == '"') return quoted('"', Word::Kind::kName);
  if (first == '\'') return quoted('\'', Word::Kind::kString);
  if (first == '/' && (before == "=~" || before == "!~")) return quoted('/', Word::Kind::kPattern);
  if (is_digit(first)) {
    word.kind = Word::Kind::kNumber;
    word.text = number();
    return word;
  }
  if (is_letter(first)) {
    word.kind = Word::Kind::kName;
    while (at_ < text_.size() && (is_letter(text_[at_]) || is_digit(text_[at_]))) {
      word.text += text_[at_++];
    }
    return word;
  }
  for (const std::string_view sign : kSigns) {
    if (!text_.substr(at_).starts_with(sign)) continue;
    at_ += sign.size();
    word.kind = Word::Kind::kSign;
    word.text = before_ = sign;
    return word;
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("at {}: unexpected character '{}'", at_, first));
}

/// In patterns a backslash belongs to what follows it, except before the quote.
Result<Word> Words::quoted(char quote, Word::Kind kind) {
  Word word{.kind = kind, .text = "", .is_quoted = true, .at = at_++};
  while (at_ < text_.size()) {
    const char c = text_[at_++];
    if (c == quote) return word;
    const bool is_escape = c == '\\' && at_ < text_.size();
    if (is_escape &&
        (text_[at_] == quote || (kind != Word::Kind::kPattern && text_[at_] == '\\'))) {
      word.text += text_[at_++];
      continue;
    }
    word.text += c;
    if (is_escape && kind == Word::Kind::kPattern) word.text += text_[at_++];
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("at {}: missing closing {}", word.at, quote));
}

}  // namespace cohort::services::gateways::influxql

#include "services/running/gateways/history/influxql_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace cohort::services::gateways::influxql {
namespace {

constexpr std::array<std::pair<std::string_view, std::int64_t>, 9> kDurationUnits{
    {{"ns", 1},
     {"u", 1'000},
     {"us", 1'000},
     {"ms", 1'000'000},
     {"s", 1'000'000'000},
     {"m", 60'000'000'000},
     {"h", 3'600'000'000'000},
     {"d", 86'400'000'000'000},
     {"w", 604'800'000'000'000}}};

}  // namespace

std::string lowered(std::string text) {
  std::ranges::transform(text, text.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return text;
}

std::optional<std::int64_t> length_of(std::string_view text) {
  std::int64_t total = 0;
  const bool is_number = text.find_first_not_of("0123456789") == std::string_view::npos;
  do {
    std::int64_t count = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
    if (error != std::errc()) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    const std::string_view unit = text.substr(0, text.find_first_of("0123456789."));
    const auto known =
        std::ranges::find(kDurationUnits, unit, [](const auto& each) { return each.first; });
    if (!is_number && known == kDurationUnits.end()) return std::nullopt;
    const std::int64_t one = is_number ? 1 : known->second;
    if (__builtin_mul_overflow(count, one, &count) ||
        __builtin_add_overflow(total, count, &total)) {
      return std::nullopt;
    }
    text.remove_prefix(unit.size());
  } while (!text.empty());
  return total;
}

void Reader::advance() {
  if (fault_) return;
  auto next = words_.next();
  if (next) {
    word_ = std::move(*next);
  } else {
    fault_ = next.error();
    word_ = {};
  }
}

void Reader::fail_at(const Word& word, const std::string& allowed) {
  if (!fault_) {
    const std::string found =
        word.kind == Word::Kind::kEnd ? "end of query" : "'" + word.text + "'";
    fault_ = Error{Errc::kInvalidArgument,
                   fmt::format("at {}: {}; allowed: {}", word.at, found, allowed)};
  }
  word_ = {};
}

bool Reader::take_sign(std::string_view sign) {
  if (!is_sign(sign)) return false;
  advance();
  return true;
}

void Reader::expect_sign(const char* sign) {
  if (!take_sign(sign)) fail(fmt::format("'{}'", sign));
}

bool Reader::take_keyword(std::string_view keyword) {
  if (!is_keyword(keyword)) return false;
  advance();
  return true;
}

void Reader::expect_keyword(const char* keyword) {
  if (!take_keyword(keyword)) fail(keyword);
}

std::string Reader::name() {
  if (word_.kind != Word::Kind::kName) {
    fail("a name");
    return {};
  }
  std::string text = std::move(word_.text);
  advance();
  return text;
}

std::size_t Reader::count() {
  std::size_t value = 0;
  const std::string& text = word_.text;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (word_.kind != Word::Kind::kNumber || error != std::errc() ||
      end != text.data() + text.size()) {
    fail("a non-negative integer");
    return 0;
  }
  advance();
  return value;
}

std::int64_t Reader::length(bool may_be_number) {
  const std::string& text = word_.text;
  const bool is_number = text.find_first_not_of("0123456789") == std::string::npos;
  const auto read = word_.kind == Word::Kind::kNumber ? length_of(text) : std::nullopt;
  if (!read || (is_number && !may_be_number)) {
    fail("a duration with a unit, such as 10s or 1h30m");
    return 0;
  }
  advance();
  return *read;
}

}  // namespace cohort::services::gateways::influxql

#include "platform/wire/replicated_text.h"

#include <utility>

#include "platform/base/feature_table.h"

namespace cohort::wire {

std::optional<std::string> reword(std::string_view text, std::string_view from,
                                  std::string_view to) {
  constexpr std::string_view kPlaceholder = "{}";
  // Removes the last placeholder from `format`, and returns the literal text that followed it.
  const auto pop_literal = [&](std::string_view& format) {
    const std::size_t at = format.rfind(kPlaceholder);
    return std::exchange(format, format.substr(0, at)).substr(at + kPlaceholder.size());
  };
  const std::string_view prefix = from.substr(0, from.find(kPlaceholder));
  if (prefix == from) return text == from ? std::optional(std::string(to)) : std::nullopt;
  if (!text.starts_with(prefix)) return std::nullopt;
  text.remove_prefix(prefix.size());
  const std::string_view suffix = pop_literal(from);
  if (!text.ends_with(suffix)) return std::nullopt;
  text.remove_suffix(suffix.size());
  std::string result(pop_literal(to));
  while (from != prefix) {
    const std::string_view literal = pop_literal(from);
    const std::size_t at = text.rfind(literal);
    if (at == std::string_view::npos) return std::nullopt;
    result.insert(0, text.substr(at + literal.size())).insert(0, pop_literal(to));
    text = text.substr(0, at);
  }
  return result.insert(0, text).insert(0, to);
}

std::string reword_for_level(const std::string& text, std::int64_t level,
                             std::span<const ReplicatedText> table) {
  if (FeatureSet(level).has(feature::kRevisedTexts)) return text;
  for (const ReplicatedText& entry : table) {
    if (const auto legacy = reword(text, entry.current, entry.legacy)) return *legacy;
  }
  return text;
}

}  // namespace cohort::wire

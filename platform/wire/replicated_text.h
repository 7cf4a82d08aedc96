/// Texts whose wording depends on the plant's level. Private to Cohort's services.
///
/// Every member computes these texts on its own and stores them in replicated state. Members of
/// different releases must produce the same bytes, so a released wording stays in use until all
/// hosts are upgraded (platform/base/levels.md).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace cohort::wire {

/// Two format strings that take the same arguments.
struct ReplicatedText {
  std::string_view current;
  std::string_view legacy;  ///< Wording without feature::kRevisedTexts. Must never change.
};

/// Converts `text` from the format `from` to the format `to`, or returns nullopt if it does not
/// match. Matches from the right, so the first argument may contain anything.
/// Requires: both formats have the same number of placeholders, all written as "{}".
std::optional<std::string> reword(std::string_view text, std::string_view from,
                                  std::string_view to);

/// Converts an already formatted text from its current wording to that of `level`. Returns `text`
/// unchanged if it matches no entry of `table`.
std::string reword_for_level(const std::string& text, std::int64_t level,
                             std::span<const ReplicatedText> table);

}  // namespace cohort::wire

/// Compatibility levels. A level identifies the formats, messages and behaviour that all hosts of a
/// plant support. Once every host has been upgraded, the next site view raises the level for all
/// members at the same point. See platform/base/levels.md for how to add a feature.
#pragma once

#include <cstdint>

namespace cohort {

/// Level of the first release (commit 27fe7dc).
inline constexpr std::uint32_t kFirstLevel = 1;
/// Highest level that this version supports.
inline constexpr std::uint32_t kNewestLevel = 6;

/// A format, message or decision that earlier releases do not support. All features are listed in
/// platform/base/feature_table.h.
struct Feature {
  std::uint32_t level;  ///< First level that has the feature.
};

/// The features that are enabled at one level.
class FeatureSet {
 public:
  constexpr FeatureSet() = default;
  /// Accepts any value of a message field; zero, for an absent field, enables no feature.
  constexpr explicit FeatureSet(std::int64_t level) : level_(level) {}

  constexpr bool has(Feature feature) const { return level_ >= feature.level; }

 private:
  std::int64_t level_ = kFirstLevel;
};

}  // namespace cohort

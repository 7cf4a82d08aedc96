/// Tracks the compatibility level (base/levels.h) that each site supports. A view uses the highest
/// level that all hosts of the plant support.
/// Source: platform/base/levels.md.
#pragma once

#include <cstdint>
#include <map>

#include "platform/core/context.h"
#include "platform/wire/view_records.h"

namespace cohort::core {

class StateDigest;

class SiteLevels {
 public:
  explicit SiteLevels(const Context& context) : context_(context) {}

  /// Records the highest level that both this site and `site` support.
  void on_link_up(SiteId site, std::uint32_t level) { known_[site] = level; }
  /// Returns the last recorded level of `site`, or kFirstLevel if unknown. For this site, returns
  /// its highest level.
  std::uint32_t of(SiteId site) const;
  /// Returns the level for the new view `value`, given the level of the previous view.
  std::uint32_t common(const wire::ViewValue& value, std::uint32_t before) const;

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  const Context& context_;
  std::map<SiteId, std::uint32_t> known_;
};

}  // namespace cohort::core

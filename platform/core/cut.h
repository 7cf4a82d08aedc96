/// Computes from the members' reports what is delivered before the next view. Pure arithmetic.
///
/// Ensures: everything that an answering member has delivered lies inside the cut. The cut is
/// closed under causality and under the known order. A hole is a number inside the cut whose
/// message no answering member holds. The order is the longest known prefix, followed by the rest
/// in causal order, each epoch before the next. Source: platform/core/view-change.md#the-cut.
#pragma once

#include <optional>
#include <vector>

#include "platform/wire/view_records.h"

namespace cohort::core {

struct Cut {
  wire::SiteVector last;
  std::vector<wire::StreamPlace> holes;
  std::vector<wire::Holding> holdings;
  std::optional<wire::Opening> opening;
  std::uint64_t order_base = 0;
  std::vector<wire::OrderEntry> order;
};

/// Requires: reports[r] is present for exactly the surviving members, at least one; all vectors
/// have reports.size() entries (checked by well_formed).
Cut compute_cut(const std::vector<std::optional<wire::Report>>& reports);

bool well_formed(const wire::Report& report, std::size_t sites);

}  // namespace cohort::core

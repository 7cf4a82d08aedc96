#include "platform/core/context.h"

#include "platform/base/feature_table.h"

namespace cohort::core {

wire::NewestMarkers Context::markers_at(std::uint32_t of) const {
  return FeatureSet(of).has(feature::kCarriedMarkers) ? markers : wire::NewestMarkers{};
}

}  // namespace cohort::core

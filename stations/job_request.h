/// Copies what a step measures into a job.
#pragma once

#include <span>

#include "stations/equipment.h"
#include "stations/model/step_spec.h"

namespace cohort::stations {

/// Sets Job::quantities and Job::samples. Without `uses_step_samples`, only a recipe can state a
/// sample, as in release 0.4.
inline void request_quantities(std::span<const PlannedMeasurement> plan, Job& job,
                               bool uses_step_samples = true) {
  std::vector<std::string>& names = job.quantities.emplace();
  job.samples.clear();
  for (const PlannedMeasurement& each : plan) {
    const WaferRules& rules = each.quantity.wafer_rules;
    names.push_back(each.quantity.name);
    QuantitySample sample{rules.wafers, rules.has_limits()};
    if (uses_step_samples && each.is_stated_by_step()) {
      const std::size_t wafers = each.required_wafers(limits::kMaxSampledWafers);
      sample.wafers = std::max(sample.wafers, static_cast<std::uint8_t>(wafers));
      sample.needs_sites = sample.needs_sites || each.sites > 1;
    }
    job.samples.push_back(sample);
  }
}

}  // namespace cohort::stations

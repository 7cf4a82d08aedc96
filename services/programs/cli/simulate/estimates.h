/// JSON output of means with confidence intervals.
#pragma once

#include <nlohmann/json.hpp>

#include "services/planning/simulation/summary.h"

namespace cohort::cli {

/// Returns an object such as {"mean": 51.2, "ci95": 0.4}. Both values are null if there are no
/// samples, and ci95 is null if there is only one sample.
inline nlohmann::ordered_json json_of(const services::simulation::Estimate& estimate) {
  nlohmann::ordered_json json = {{"mean", nullptr}, {"ci95", nullptr}};
  if (estimate.mean) json["mean"] = *estimate.mean;
  if (estimate.ci95) json["ci95"] = *estimate.ci95;
  return json;
}

}  // namespace cohort::cli

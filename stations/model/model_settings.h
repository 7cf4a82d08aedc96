/// Lists a plant model's settings as text, so that two models can be compared.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "stations/model/plant_model.h"

namespace cohort::stations {

struct ModelSetting {
  std::string part;   ///< The setting's owner, such as "recipe measure".
  std::string label;  ///< Such as "upper limit".
  std::string value;
  bool is_default = false;  ///< True if the value is zero, false or empty.
};

/// Returns the text by which settings refer to a step, such as "step 3 (anneal)".
using StepNamer = std::function<std::string(const Route& route, std::uint16_t step)>;

/// Lists every setting except the routes' sequences of steps. Requires: a valid model.
std::vector<ModelSetting> list_settings(const PlantModel& model, const StepNamer& step_name);

/// Lists every setting in the wording of the audit trail, which is a stored format and must not
/// change (services/running/operators/audit.md). `part` or `label` may be empty. Requires: a valid
/// model.
std::vector<ModelSetting> list_audit_settings(const PlantModel& model);

}  // namespace cohort::stations

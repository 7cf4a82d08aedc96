/// Parts of faults_of() (plant_model.h) that have a file of their own.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "stations/model/limits.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

void check_calendar(const PlantModel& model, std::vector<ModelFault>& faults);
void check_materials(const PlantModel& model, std::vector<ModelFault>& faults);
void check_process_rules(const PlantModel& model, const limits::SizeLimits& max,
                         std::vector<ModelFault>& faults);
void check_process_rules(const PlantModel& model, const Route& route, std::size_t place,
                         const limits::SizeLimits& max, std::vector<ModelFault>& faults);
void check_manual_line(const PlantModel& model, const limits::SizeLimits& max,
                       std::vector<ModelFault>& faults);
void check_steps_against_tools(const PlantModel& model, const Route& route, std::size_t place,
                               const limits::SizeLimits& max, std::vector<ModelFault>& faults);
void check_step_specs(const Route& route, std::size_t place, const limits::SizeLimits& max,
                      std::vector<ModelFault>& faults);

/// Works like faults_of(), but with the size limits of release 0.4.
std::vector<ModelFault> find_level5_faults(const PlantModel& model);
/// Checks a route as if the model contained it. Requires: a valid model.
std::vector<ModelFault> find_route_faults(const PlantModel& model, const Route& route);

/// Returns a close upper bound on the size of the encoded model, in bytes.
std::size_t estimate_encoded_size(const PlantModel& model);

struct StepSpecFault {
  std::string key;  ///< The step's key in the plant file, such as "materials".
  std::string what;
  std::string allowed;
};
std::vector<StepSpecFault> faults_of(const StepSpec& spec,
                                     const limits::SizeLimits& max = limits::kCurrentSizes);

/// Returns true if the text is short enough for a name, and has no control characters.
bool is_label(std::string_view text);

/// Returns true if the route's operation labels, step rules, step specifications and counted limits
/// are valid. Only faults_of() checks them against the model's recipes and tools.
bool has_valid_rules(const Route& route);

}  // namespace cohort::stations

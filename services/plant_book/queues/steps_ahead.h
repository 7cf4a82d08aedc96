/// Predicts which of the remaining steps of its route a lot will run.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/types/lot.h"
#include "stations/model/plant_model.h"

namespace cohort::services::dispatch {

/// Returns true if any of the lot's wafers are in the step's sample. The draw depends neither on
/// the lot's name nor on its pass, so no command can change it.
bool is_sampled(const Lot& lot, std::uint16_t step, std::uint32_t rate_ppm);

/// Returns false if the lot will pass the step because it is not sampled, or because the step
/// belongs to a rework route that the lot is not on.
/// Requires: feature::kDerivedRules; `step` is the lot's next step or a later one of `route`.
bool will_run(const stations::Route& route, const Lot& lot, std::uint16_t step);

/// Returns the later steps that the lot must run under an enforced queue-time limit once it starts
/// its next step. Follows chained zones, in which a step of one zone starts another limit.
/// `running_until` is the last step of the zones that the lot is already in, or zero to ignore
/// them.
std::vector<std::uint16_t> zone_steps_ahead(const stations::Route& route, const Lot& lot,
                                            std::uint16_t running_until = 0);

/// Returns the first step from which a lot reaches `step` without a timed wait of at least
/// `wait_ms`, or zero if there is no such wait before `step`.
std::uint16_t first_step_after_wait(const stations::Route& route, std::uint16_t step,
                                    PlantTime wait_ms);

/// Returns true if some lots skip the step.
bool is_optional_step(const stations::Route& route, std::uint16_t step);

}  // namespace cohort::services::dispatch

/// Resolves the hours and crews of a model's tools. All functions require a valid model.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "stations/model/plant_model.h"
#include "stations/model/work_calendar.h"

namespace cohort::stations {

/// The words for Attendance. A plant cannot use the last one.
inline constexpr std::array<std::string_view, 4> kAttendanceNames{"on-site", "hands-on",
                                                                  "unattended", "paused"};

/// Returns true if people start the jobs of any of the family's tools.
bool is_hand_loaded(const PlantModel& model, std::size_t family);

/// Returns the index of the crew that operates the family's hand-loaded tools, if there is one.
std::optional<std::size_t> find_crew(const PlantModel& model, const Family& family);
const WorkingHours& crew_hours(const PlantModel& model, const OperatorCrew& crew);
/// Returns the hours in which people operate the family's hand-loaded tools.
WorkingHours staffed_hours(const PlantModel& model, const Family& family);
/// Returns the plant's hours, or else those of its first family that has any.
WorkingHours main_hours(const PlantModel& model);

/// Returns the planned time from track-in to track-out, without a setup.
PlantTime job_time(const PlantModel& model, const Recipe& recipe);
/// Returns the part of job_time() that must be in working hours from the start of the job.
PlantTime attended_time(const PlantModel& model, const Recipe& recipe);

/// Returns the recipes whose attended_time() no shift is long enough for.
std::vector<const Recipe*> find_overlong_recipes(const PlantModel& model);
/// Describes settings that have no effect, and overlong recipes.
std::vector<std::string> find_calendar_warnings(const PlantModel& model);

}  // namespace cohort::stations

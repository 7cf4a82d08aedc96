/// Derives equipment states from station reports and operator commands. Private to this library.
#pragma once

#include <string_view>
#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const StationCondition& reported);
Result<void> carry_out(Change& change, const SetStation& set);

/// Returns a station's entries, one per concurrent job. The result is empty for an unknown name.
std::vector<BookStation*> find_stations(Book& book, std::string_view name);

/// Sets the equipment state from the reported condition, the current job and any operator setting.
void update_equipment_state(const Book& book, BookStation& station, PlantTime at_ms, bool works);
/// Adds a job's duration to the station's productive time, even if the job's start was never
/// reported.
void record_work(const Book& book, BookStation& station, PlantTime from_ms, PlantTime to_ms);

}  // namespace cohort::services::dispatch

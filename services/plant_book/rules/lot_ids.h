/// Assigns the fab's own box and wafer IDs. Every ID is unique among the active lots and differs
/// from the names of stations and other lots, so that a scan is never ambiguous. Private to this
/// library.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// An ID that a lot is to have.
struct IdClaim {
  std::string id;
  std::string lot;
  std::uint8_t slot = 0;  ///< Zero for the box.
};

/// Checks that the IDs are valid and unambiguous. `new_lots` are the names of lots that the same
/// command creates. Requires: for each lot that it mentions, `claims` lists all of that lot's IDs.
Result<void> check_ids(const Book& book, const std::vector<IdClaim>& claims,
                       const std::set<std::string>& new_lots = {});

/// Returns true if an active lot has a box or a wafer with this ID.
bool is_own_id(const Book& book, const std::string& name);
/// Checks that no active lot uses the name of a new lot or station as an ID.
Result<void> check_not_an_id(const Book& book, const std::string& name);
/// Applies check_not_an_id() to the stations that a model adds.
Result<void> check_new_station_names(const Book& book, const stations::PlantModel& model);

/// Checks the IDs of a lot start, and returns them for the next lot that the book creates.
/// Requires: the other fields are valid.
Result<LotIds> check_start_ids(const Book& book, const ReleaseLots& start);
/// Replaces a lot's IDs. Requires: they have been checked.
void set_ids(Book& book, Lot& lot, LotIds ids);

Result<void> carry_out(Change& change, const LabelLot& label);

}  // namespace cohort::services::dispatch

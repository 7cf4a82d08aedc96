/// Answers the queries for stations, orders and waiting lots, and validates list filters.
#pragma once

#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

// Errors: kInvalidArgument (a filter names something that the plant does not have).

Result<Stations> list_stations(const dispatch::PlantBook& plant,
                               const Stations::Question& question);
Result<StationDetail> show_station(const dispatch::PlantBook& plant, const std::string& name);
/// Returns the same as show_station(), without the queue length.
Result<StationDetail> describe_station(const dispatch::Book& book, const std::string& name);
Result<Orders> list_orders(const SchedulingState& state, const Orders::Question& question);
Result<WaitingLots> list_waiting(const dispatch::PlantBook& plant,
                                 const WaitingLots::Question& question);
Result<void> check_filter(const dispatch::Book& book, const WipFilter& filter);

/// Returns true if the lot passes the filter. Requires: the lot is active, or the filter is empty.
bool passes_filter(const dispatch::Book& book, const dispatch::Lot& lot, const WipFilter& filter);

}  // namespace cohort::services::scheduling

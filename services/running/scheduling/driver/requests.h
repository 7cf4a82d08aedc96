/// What scheduling asks of the services that own the stations, and what follows from their results
/// beside the end of the order. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/wire/message.h"
#include "services/clients/station_service/api.h"
#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::scheduling {

/// What a station has to hold before it works by the recipe.
std::string approved_text(const dispatch::Book& book, std::string_view recipe);

/// Returns what the step of an order measures. If the order's first lot is no longer at that step,
/// returns only the recipe's quantities.
std::vector<stations::PlannedMeasurement> planned_measurements(const dispatch::Book& book,
                                                               const dispatch::Order& order);

/// The order as its owner gets it.
station_service::Order request_of(const dispatch::Book& book, const dispatch::Order& order,
                                  std::string key);

/// Returns the stocker that the order's lots enter or leave, or null if there is none to wait for.
const dispatch::BookStation* stocker_for(const dispatch::Book& book, const dispatch::Order& order);

/// Returns the planned duration of an open order, assuming the longest setup and process time.
dispatch::PlantTime max_planned_time(const dispatch::Book& book, const dispatch::Order& order);

/// Converts a station service's result, received at `now_ms`, to the command that ends the order.
dispatch::Command outcome_of(const dispatch::Book& book, const dispatch::Order& order,
                             const station_service::OrderResult& result, dispatch::PlantTime now_ms,
                             double clock_factor = 1);

/// The carriers that are on load ports of the tool, or on their way there.
std::vector<station_service::ExpectedCarrier> carriers_for(const dispatch::Book& book,
                                                           const dispatch::BookStation& tool);

/// A hold for each lot of the order with wafers that a track has baked wrongly; the reason names
/// them. It is given before the order's end, so that the lot goes nowhere after the step. `result`:
/// of the order, from its station service. Empty also if the order is over.
std::vector<dispatch::HoldLot> holds_for_suspects(const dispatch::Book& book,
                                                  const dispatch::Order& order,
                                                  const station_service::OrderResult& result);

/// All holds that follow from the result, given before the order's end: those, and one for each lot
/// if a person has to see to the reason why the order was refused and outcome_of() does not hold
/// the lots itself. Without feature::kWaferValues, this includes the holds for wafer values.
std::vector<dispatch::HoldLot> holds_after(const dispatch::Book& book, const dispatch::Order& order,
                                           const station_service::OrderResult& result);

}  // namespace cohort::services::scheduling

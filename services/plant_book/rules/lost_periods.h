/// Records the periods whose entries were lost, and keeps dates right when the clock is set
/// (services/running/scheduling/README.md). Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const RecordLostPeriod& record);
Result<void> carry_out(Change& change, const CloseLostPeriod& close);
Result<void> carry_out(Change& change, const ShiftDueDates& shift);
/// Always refuses, because only a plant that has not opened its book can wait for its clock.
Result<void> carry_out(Change& change, const ConfirmClock& confirm);

}  // namespace cohort::services::dispatch

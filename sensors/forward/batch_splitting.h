/// Isolates the readings that cause a destination to reject a whole batch.
#pragma once

#include <functional>
#include <span>

#include "sensors/forward/sink.h"

namespace cohort::sensors {

/// A function with the contract of Sink::deliver().
using DeliverBatch = std::function<Result<Rejections>(std::span<const ForwardedReading>)>;

/// Delivers the readings, halving each refused batch until only the offending readings remain.
/// Preserves the order of each sensor's readings, and calls `deliver` at most twice per reading.
/// Requires: `readings` is not empty. Errors: those of `deliver`, except kRefused.
Result<Rejections> deliver_with_splitting(std::span<const ForwardedReading> readings,
                                          const DeliverBatch& deliver);

}  // namespace cohort::sensors

/// The course of a sensor as lines of text.
#pragma once

#include <string>
#include <vector>

#include "sensors/api.h"
#include "sensors/store/event.h"

namespace cohort::cli {

struct ChartSize {
  std::size_t width = 72;   ///< columns of the course, > 0
  std::size_t height = 12;  ///< lines, > 1
};

/// Each column reaches from the least to the greatest reading of its time, so none is lost; without
/// readings it is empty, and with unusable ones only it shows "x". The expired period is shaded
/// with "░". A line below marks with "!" where an alarm came, with "·" other events.
std::vector<std::string> chart(const sensors::WindowAnswer& answer,
                               const std::vector<sensors::Event>& events, const ChartSize& size);

}  // namespace cohort::cli

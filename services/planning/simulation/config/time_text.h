/// Number formatting for the writers of plant files.
#pragma once

#include <fmt/format.h>

#include <string>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Formats `time / unit` without trailing zeros. Requires: decimals > 0.
inline std::string time_text(Ms time, Ms unit, int decimals) {
  std::string text =
      fmt::format("{:.{}f}", static_cast<double>(time) / static_cast<double>(unit), decimals);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

}  // namespace cohort::services::simulation

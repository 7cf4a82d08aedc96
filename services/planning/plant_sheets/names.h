/// Turns the names in a sheet into names that a plant file accepts.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "services/planning/plant_sheets/conversion_log.h"

namespace cohort::services::sheets {

enum class NameStyle : std::uint8_t {
  kTool,   ///< Starts with a letter and has no dots.
  kLabel,  ///< Routes, recipes, products and operations. May start with a digit and have dots.
};

/// Returns `text` if it is valid, or else the closest valid name, which may be empty.
std::string to_valid_name(std::string_view text, NameStyle style);

/// Returns a form in which the spellings of one name are equal, such as "Wet Bench #1", "wetbench1"
/// and "Wet-Bench-1".
std::string spelling_key(std::string_view text);

/// The names of one kind. Logs each rename once, and an error if two texts would get the same name.
class NameTable {
 public:
  /// `what` names the kind in messages, such as "tool".
  NameTable(std::string_view what, NameStyle style) : what_(what), style_(style) {}

  std::string add(std::string_view text, const std::string& location, ConversionLog& log);

 private:
  std::string what_;
  NameStyle style_;
  std::map<std::string, std::string> texts_;  ///< Original texts by name.
};

}  // namespace cohort::services::sheets

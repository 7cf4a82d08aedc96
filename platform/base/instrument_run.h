/// What the simulator needs of the instruments (instrument.h) besides their counts: the probes of a
/// single step, the names of table cells, and the points at which a run may take a rare path on
/// purpose.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::instrument {

/// The probes reached since the list was last cleared, without table cells. The simulator clears it
/// before each step.
std::vector<std::string>& recent();

/// Whether this thread counts probes; true by default.
bool& counting();

/// The unqualified name of a type, cut from __PRETTY_FUNCTION__.
template <typename T>
std::string_view type_name() {
  std::string_view words = __PRETTY_FUNCTION__;
  // GCC lists typedef expansions after a semicolon.
  words = words.substr(0, words.find_first_of(";]"));
  return words.substr(words.rfind(':') + 1);
}

/// The name of the probe that counts a cell of a table "state x input".
std::string cell(std::string_view table, std::string_view state, std::string_view input);

/// Decides at which points a run takes a legal but rare path (small batches, slow paths, early
/// timers). Each point is active in a quarter of the runs, and then fires every fourth time.
struct Buggify {
  std::uint64_t seed = 0;
  bool on = false;
  std::map<std::string, std::uint64_t> asked;
};
Buggify& buggify_state();
bool buggify(std::string_view point);

}  // namespace cohort::instrument

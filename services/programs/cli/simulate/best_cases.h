/// Ranks simulated cases by on-time delivery and detects ties. All cases use the same random seeds,
/// so they are compared by their paired differences.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace cohort::cli {

struct CaseSamples {
  std::string name;          ///< Case description used in the summary, such as "with rule fifo".
  std::vector<double> late;  ///< Number of late lots, per seed.
  /// Mean cycle time of each run in which at least one lot was completed.
  std::vector<double> cycles;
};

/// Returns the index of the case with the lowest mean, followed by the cases tied with it. A case
/// is tied if it has the same number of samples and the 95 % confidence interval of its paired
/// differences contains zero.
std::vector<std::size_t> find_lowest(const std::vector<std::vector<double>>& cases);

/// Returns the indices of the cases with the fewest late lots. Requires: at least one case.
std::vector<std::size_t> find_best_cases(const std::vector<CaseSamples>& cases);

/// Formats the conclusion, such as "On-time delivery is best with rule earliest-due: all lots on
/// time." If several cases are tied, lists them and names the one with the shortest cycle time.
/// Returns an empty string if there is only one case.
std::string format_verdict(const std::vector<CaseSamples>& cases);

}  // namespace cohort::cli

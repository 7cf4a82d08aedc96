#include "services/programs/cli/simulate/best_cases.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "services/planning/simulation/summary.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {
namespace {

using services::simulation::Estimate;
using services::simulation::estimate_of;

double mean_of(const std::vector<double>& values) {
  return estimate_of(values).mean.value_or(0);
}

/// Returns true if the paired difference is not statistically significant, which is always the case
/// with a single seed.
bool may_be_equal(const std::vector<double>& left, const std::vector<double>& right) {
  std::vector<double> differences;
  differences.reserve(left.size());
  for (std::size_t at = 0; at < left.size(); ++at) differences.push_back(left[at] - right[at]);
  const Estimate difference = estimate_of(differences);
  return !difference.ci95 || std::abs(*difference.mean) <= *difference.ci95;
}

/// Joins case names: "with rule fifo, with rule slack and with rule earliest-due".
std::string join_case_names(const std::vector<CaseSamples>& cases,
                            const std::vector<std::size_t>& indices) {
  std::string names;
  for (std::size_t at = 0; at < indices.size(); ++at) {
    const bool is_last = at + 1 == indices.size();
    if (at > 0) names += is_last ? " and " : ", ";
    names += cases[indices[at]].name;
  }
  return names;
}

/// Formats the mean number of late lots as a range from the best case to the worst.
std::string format_late_lots(const CaseSamples& fewest, const CaseSamples& worst) {
  const std::string from = fmt::format("{:.1f}", mean_of(fewest.late));
  const std::string to = fmt::format("{:.1f}", mean_of(worst.late));
  if (mean_of(worst.late) == 0) return "all lots on time";
  return fmt::format("{}{} late lots on average", from, from == to ? "" : " to " + to);
}

/// Breaks a tie in on-time delivery by comparing cycle times. Returns an empty string if the cycle
/// times are also tied.
std::string format_tiebreak(const std::vector<CaseSamples>& cases,
                            const std::vector<std::size_t>& equal) {
  std::vector<std::vector<double>> cycles;
  cycles.reserve(equal.size());
  for (const std::size_t index : equal) cycles.push_back(cases[index].cycles);
  std::vector<std::size_t> fastest;
  for (const std::size_t index : find_lowest(cycles)) fastest.push_back(equal[index]);
  if (fastest.empty() || fastest.size() == equal.size()) return {};
  return fmt::format(" Among these, cycle time is shortest {}.", join_case_names(cases, fastest));
}

}  // namespace

std::vector<std::size_t> find_lowest(const std::vector<std::vector<double>>& cases) {
  std::vector<std::pair<double, std::size_t>> means;
  for (std::size_t at = 0; at < cases.size(); ++at) {
    if (!cases[at].empty()) means.emplace_back(mean_of(cases[at]), at);
  }
  std::ranges::sort(means);
  std::vector<std::size_t> lowest;
  for (const auto& [mean, index] : means) {
    const std::vector<double>& best = cases[means.front().second];
    if (cases[index].size() == best.size() && may_be_equal(cases[index], best)) {
      lowest.push_back(index);
    }
  }
  return lowest;
}

std::vector<std::size_t> find_best_cases(const std::vector<CaseSamples>& cases) {
  std::vector<std::vector<double>> late;
  late.reserve(cases.size());
  for (const CaseSamples& samples : cases) late.push_back(samples.late);
  return find_lowest(late);
}

std::string format_verdict(const std::vector<CaseSamples>& cases) {
  if (cases.size() < 2) return {};
  const std::vector<std::size_t> best = find_best_cases(cases);
  const std::string lots = format_late_lots(cases[best.front()], cases[best.back()]);
  if (best.size() == 1) {
    return fmt::format("On-time delivery is best {}: {}.", cases[best.front()].name, lots);
  }
  const auto seeds = std::ssize(cases[best.front()].late);
  return fmt::format("On-time delivery is tied {} (no significant difference over {}): {}.{}",
                     join_case_names(cases, best), count_text(seeds, "seed", "seeds"), lots,
                     format_tiebreak(cases, best));
}

}  // namespace cohort::cli

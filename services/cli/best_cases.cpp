#include "services/cli/best_cases.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "services/cli/words.h"
#include "services/simulation/summary.h"

namespace cohort::cli {
namespace {

using services::simulation::Estimate;
using services::simulation::estimate_of;

double mean_of(const std::vector<double>& values) {
  return estimate_of(values).mean.value_or(0);
}

/// What a single seed shows may be chance.
bool may_be_equal(const std::vector<double>& left, const std::vector<double>& right) {
  std::vector<double> differences;
  differences.reserve(left.size());
  for (std::size_t at = 0; at < left.size(); ++at) differences.push_back(left[at] - right[at]);
  const Estimate difference = estimate_of(differences);
  return !difference.ci95 || std::abs(*difference.mean) <= *difference.ci95;
}

/// "with policy fifo, with policy slack and with policy earliest-due".
std::string names_of(const std::vector<JudgedCase>& cases, const std::vector<std::size_t>& places) {
  std::string names;
  for (std::size_t at = 0; at < places.size(); ++at) {
    const bool is_last = at + 1 == places.size();
    if (at > 0) names += is_last ? " and " : ", ";
    names += cases[places[at]].name;
  }
  return names;
}

/// From the fewest late lots of several cases to the most.
std::string late_text(const JudgedCase& fewest, const JudgedCase& most) {
  const std::string from = fmt::format("{:.1f}", mean_of(fewest.late));
  const std::string to = fmt::format("{:.1f}", mean_of(most.late));
  if (mean_of(most.late) == 0) return "all lots are in time";
  return fmt::format("{}{} lots are late, on average", from, from == to ? "" : " to " + to);
}

/// Of cases that keep the due dates equally well.
std::string soonest_of(const std::vector<JudgedCase>& cases,
                       const std::vector<std::size_t>& equal) {
  std::vector<std::vector<double>> cycles;
  cycles.reserve(equal.size());
  for (const std::size_t place : equal) cycles.push_back(cases[place].cycles);
  std::vector<std::size_t> soonest;
  for (const std::size_t place : least_of(cycles)) soonest.push_back(equal[place]);
  if (soonest.empty() || soonest.size() == equal.size()) return {};
  return fmt::format(" Of these, lots are ready soonest {}.", names_of(cases, soonest));
}

}  // namespace

std::vector<std::size_t> least_of(const std::vector<std::vector<double>>& cases) {
  std::vector<std::pair<double, std::size_t>> means;
  for (std::size_t at = 0; at < cases.size(); ++at) {
    if (!cases[at].empty()) means.emplace_back(mean_of(cases[at]), at);
  }
  std::ranges::sort(means);
  std::vector<std::size_t> least;
  for (const auto& [mean, place] : means) {
    const std::vector<double>& best = cases[means.front().second];
    if (cases[place].size() == best.size() && may_be_equal(cases[place], best)) {
      least.push_back(place);
    }
  }
  return least;
}

std::vector<std::size_t> best_of(const std::vector<JudgedCase>& cases) {
  std::vector<std::vector<double>> late;
  late.reserve(cases.size());
  for (const JudgedCase& judged : cases) late.push_back(judged.late);
  return least_of(late);
}

std::string verdict_on(const std::vector<JudgedCase>& cases) {
  if (cases.size() < 2) return {};
  const std::vector<std::size_t> best = best_of(cases);
  const std::string lots = late_text(cases[best.front()], cases[best.back()]);
  if (best.size() == 1) {
    return fmt::format("The due dates are kept best {}: {}.", cases[best.front()].name, lots);
  }
  const auto seeds = std::ssize(cases[best.front()].late);
  return fmt::format("The due dates are kept equally well {}, as far as {} can tell: {}.{}",
                     names_of(cases, best), count_text(seeds, "seed", "seeds"), lots,
                     soonest_of(cases, best));
}

}  // namespace cohort::cli

/// Shewhart control limits, the Western Electric rules and process capability. All functions are
/// pure. See docs/guide/control-charts.md for the formulas.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"

namespace cohort::sensors::spc {

inline constexpr std::size_t kMinBaselineRuns = 10;
/// Largest absolute value that can be charted. The limit keeps all results finite.
inline constexpr double kMaxMagnitude = 1e100;

enum class ChartType : std::uint8_t { kIndividuals, kXbarS };
inline constexpr std::array<std::string_view, 2> kChartTypeNames = {"individuals", "xbar-s"};

/// The data of one run. An individuals chart has subgroups of size 1.
struct Subgroup {
  double mean = 0;
  double deviation = 0;  ///< Sample standard deviation; ignored if `size` is 1.
  std::uint64_t size = 1;
};

/// A centre line with its three-sigma control limits.
struct ControlLimits {
  double lower = 0;
  double centre = 0;
  double upper = 0;
  static void fields(auto& io, auto& x) {
    io("lcl", x.lower), io("centre", x.centre), io("ucl", x.upper);
  }
};

/// The mean and short-term standard deviation of a process.
struct ProcessEstimate {
  double mean = 0;
  double sigma = 0;

  /// Returns the limits for the mean of `size` values. Requires: size > 0.
  ControlLimits mean_limits(std::uint64_t size) const;
  ControlLimits moving_range_limits() const;
  /// Returns the limits for the standard deviation of `size` values. Requires: size > 1.
  ControlLimits deviation_limits(std::uint64_t size) const;
};

/// Estimates the process from consecutive runs. Ensures: sigma is positive and finite.
/// Requires: no value exceeds kMaxMagnitude.
/// Errors: kRefused if there are too few runs or too little variation.
Result<ProcessEstimate> estimate_process(ChartType type, std::span<const Subgroup> baseline);

/// A set of Western Electric rules. Bit 0 is rule 1.
using RuleSet = std::uint8_t;
inline constexpr int kRuleCount = 4;
inline constexpr RuleSet kAllRules = 0b1111;
/// A violation of rule 1 on the S chart.
inline constexpr RuleSet kHighDeviation = 0b1'0000;
constexpr RuleSet rule_bit(int rule) {
  return static_cast<RuleSet>(1 << (rule - 1));
}
/// Formats a set as "1,2,4".
std::string format_rules(RuleSet rules);
/// Describes violated rules, as in "rule 1 (beyond 3 sigma)".
std::string describe_violations(RuleSet violations);

/// Applies the rules to a sequence of runs.
class RuleChecker {
 public:
  /// Adds a run and returns the enabled rules that it violates. A run violates a rule only if the
  /// run itself lies in that rule's zone.
  RuleSet add(const ProcessEstimate& process, const Subgroup& run, RuleSet enabled);

  static void fields(auto& io, auto& x) { io.each("zones", "zone", x.zones_); }

 private:
  /// Distances of the latest runs from the centre line in sigmas, rounded away from zero.
  std::vector<int> zones_;
};

struct SpecLimits {
  std::optional<double> lower = {};
  std::optional<double> upper = {};

  /// Returns true if the value is out of specification. A value on a limit is not.
  bool excludes(double value) const {
    return (lower && value < *lower) || (upper && value > *upper);
  }
};

/// A pair of capability indices: Cp and Cpk, or Pp and Ppk.
struct CapabilityIndices {
  std::optional<double> potential = {};  ///< Needs both specification limits.
  std::optional<double> actual = {};     ///< Needs at least one specification limit.
};
/// Returns no indices if sigma is zero.
CapabilityIndices compute_indices(const ProcessEstimate& process, const SpecLimits& limits);

/// The distribution of the individual values of several runs.
struct IndividualValues {
  std::uint64_t count = 0;
  double mean = 0;
  /// From the deviations within the runs, or from the moving range if most runs have none.
  double within_sigma = 0;
  double overall_sigma = 0;  ///< Sample standard deviation of all values.
};
/// Requires: at least two consecutive runs, and no value beyond kMaxMagnitude.
IndividualValues describe_individuals(std::span<const Subgroup> runs);

}  // namespace cohort::sensors::spc

/// What people need in order to run a route step: instructions, materials and measurements
/// (docs/rules/jobs.md). These parts of a model need format level 5.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::stations {

/// Unit of a quantity that is a verdict. Its values are kPass and kFail, and both limits are kPass.
inline constexpr std::string_view kPassFailUnit = "pass/fail";
inline constexpr double kPass = 1;
inline constexpr double kFail = 0;

/// A recipe's optional rules for the wafers on which it measures a quantity.
struct WaferRules {
  std::optional<double> mean_low = {};  ///< Limits of the mean of a wafer's sites.
  std::optional<double> mean_high = {};
  std::optional<double> max_range = {};  ///< Maximum difference between two sites of a wafer.
  /// Number of wafers to measure in each lot, or zero if the recipe does not say.
  std::uint8_t wafers = 0;
  bool operator==(const WaferRules&) const = default;

  bool has_limits() const { return mean_low || mean_high || max_range; }
};

/// A measured quantity and its specification limits. Only a step's quantities may lack a limit.
struct Measurement {
  /// The value of `high`, or negated of `low`, if there is no such limit.
  static constexpr double kNoLimit = std::numeric_limits<double>::infinity();

  std::string name;
  std::string unit;
  double low = 0;
  double high = 0;
  WaferRules wafer_rules = {};
  bool operator==(const Measurement&) const = default;

  bool is_within(double value) const { return value >= low && value <= high; }
  bool is_pass_fail() const { return unit == kPassFailUnit; }
  std::optional<double> low_limit() const { return finite(low); }
  std::optional<double> high_limit() const { return finite(high); }

 private:
  static std::optional<double> finite(double limit) {
    return std::isfinite(limit) ? std::optional(limit) : std::nullopt;
  }
};

/// A quantity, and the sample that a person must enter or a tool must report for it.
struct PlannedMeasurement {
  static constexpr std::uint8_t kAllWafers = 0;
  static constexpr std::uint16_t kAnySites = 0;

  Measurement quantity;
  std::optional<double> target = std::nullopt;
  std::uint8_t wafers = 1;  ///< Minimum number of wafers, limited to the size of the lot.
  std::uint16_t sites = 1;  ///< Number of values per wafer.
  bool operator==(const PlannedMeasurement&) const = default;

  /// Returns true if the step states the sample. A recipe's quantity may leave it to the tool.
  bool is_stated_by_step() const { return sites != kAnySites; }
  /// Returns the number of wafers to measure in a lot of this size.
  std::size_t required_wafers(std::size_t lot_size) const {
    return wafers == kAllWafers ? lot_size : std::min<std::size_t>(wafers, lot_size);
  }
  /// Returns how many wafers the sample lacks. `measured` lists wafers, each with its `sites`.
  std::size_t count_missing(const auto& measured, std::size_t lot_size) const {
    const auto complete = static_cast<std::size_t>(std::ranges::count_if(
        measured, [this](const auto& wafer) { return wafer.sites.size() >= sites; }));
    return required_wafers(lot_size) - std::min(complete, required_wafers(lot_size));
  }
};

/// How a step of a private route differs from the plant file (docs/rules/changes.md).
enum class StepEdit : std::uint8_t { kNone, kReplaced, kInserted, kReworkOnly };
constexpr StepEdit last_of(StepEdit) {
  return StepEdit::kReworkOnly;
}

struct StepSpec {
  std::string module;  ///< Name of the process module, such as "Gate". For display only.
  std::string instructions;
  std::vector<std::string> materials;  ///< Materials whose batch ID must be given at track-in.
  std::string mask;                    ///< Recorded as the step's reticle. Empty if there is none.
  std::vector<PlannedMeasurement> measures;
  StepEdit edit = StepEdit::kNone;
  /// Name of the settings that `instructions` prescribe instead of the recipe's; empty if the
  /// recipe runs unchanged. Only private routes have variants, and only manual tools run them.
  std::string variant = {};
  bool operator==(const StepSpec&) const = default;

  /// Returns true if the plant file has no counterpart of the step.
  bool is_added() const { return edit == StepEdit::kInserted || edit == StepEdit::kReworkOnly; }
};

}  // namespace cohort::stations

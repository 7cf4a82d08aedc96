/// SVG charts for HTML reports. The page's style sheet defines the colors.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::services::simulation {

enum class Marker : bool { kHollow, kFilled };

struct Curve {
  std::string name;
  std::vector<double> x = {};
  std::vector<double> y = {};        ///< The y values, one per element of `x`.
  std::vector<Marker> markers = {};  ///< One marker per point, or none.
};

struct Axes {
  std::string x;  ///< Axis label, such as "days".
  std::string y;
  double min_x = 0;    ///< Start of the x axis; must not exceed any x value.
  double limit_x = 0;  ///< Position of a dashed vertical line; 0 for none.
};

/// Maximum number of curves in a line chart. line_chart() requires non-empty curves and starts the
/// y axis at 0.
inline constexpr std::size_t kMaxCurves = 8;
std::string line_chart(const std::vector<Curve>& curves, const Axes& axes);

struct Bar {
  std::string name;
  std::vector<double> parts;  ///< One value per segment.
  std::string text;           ///< Label after the bar.
};

/// Draws stacked horizontal bars. `whole` is the axis maximum; if it is 0, the axis is scaled to
/// the longest bar.
std::string bar_chart(const std::vector<Bar>& bars, const std::vector<std::string>& parts,
                      double whole);

struct GanttBar {
  std::uint32_t row = 0;
  double from = 0;
  double to = 0;
  std::uint8_t colour = 0;  ///< Index into `kinds`.
  std::string text;         ///< Tooltip.
};

/// Draws a Gantt chart with a time axis from 0 to `hours`.
std::string gantt_chart(const std::vector<std::string>& rows, const std::vector<GanttBar>& bars,
                        const std::vector<std::string>& kinds, double hours);

}  // namespace cohort::services::simulation

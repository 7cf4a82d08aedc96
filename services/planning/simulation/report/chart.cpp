#include "services/planning/simulation/report/chart.h"
#include "services/clients/html/escape.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>

namespace cohort::services::simulation {
namespace {

constexpr double kWidth = 900;
constexpr double kLeft = 190;  ///< Margin for row names.
constexpr double kRight = 80;  ///< Margin for bar labels.
constexpr double kRow = 20;
constexpr double kLegend = 26;
constexpr double kPlotHeight = 260;
constexpr double kCurvesLeft = 60;
constexpr std::size_t kMaxRowNameLength = 24;
constexpr std::size_t kMaxLegendNameLength = 60;

template <typename... Arguments>
void add(std::string& to, fmt::format_string<Arguments...> text, Arguments&&... arguments) {
  fmt::format_to(std::back_inserter(to), text, std::forward<Arguments>(arguments)...);
}

std::string begin(double height) {
  return fmt::format("<svg viewBox=\"0 0 {:.0f} {:.0f}\" role=\"img\">\n", kWidth, height);
}

void add_text(std::string& svg, double x, double y, std::string_view text,
              std::string_view anchor = "start") {
  add(svg, "<text x=\"{:.1f}\" y=\"{:.1f}\" text-anchor=\"{}\">{}</text>\n", x, y, anchor,
      html::escape(text));
}

/// Replaces the middle of a long UTF-8 name with an ellipsis. Names often differ only at the end.
std::string elide(std::string_view name, std::size_t max_length) {
  std::vector<std::size_t> starts;
  for (std::size_t at = 0; at < name.size(); ++at) {
    if ((name[at] & 0xc0) != 0x80) starts.push_back(at);
  }
  if (starts.size() <= max_length) return std::string(name);
  const std::size_t tail = max_length / 3;
  return fmt::format("{}…{}", name.substr(0, starts[max_length - tail - 1]),
                     name.substr(starts[starts.size() - tail]));
}

/// Draws a row's name in the left margin, with the full name as its tooltip.
void add_row_name(std::string& svg, double y, std::string_view name) {
  add(svg, "<g><title>{}</title>", html::escape(name));
  add_text(svg, kLeft - 6, y, elide(name, kMaxRowNameLength), "end");
  svg += "</g>\n";
}

/// Draws the legend at the top, wrapping it if necessary. Returns its height.
double add_legend(std::string& svg, const std::vector<std::string>& names) {
  double x = kCurvesLeft;
  double y = 0;
  for (std::size_t at = 0; at < names.size(); ++at) {
    const std::string name = elide(names[at], kMaxLegendNameLength);
    const double width = 40 + 7.5 * static_cast<double>(name.size());
    if (at > 0 && x + width > kWidth) {
      x = kCurvesLeft;
      y += kRow;
    }
    add(svg, "<rect class=\"c{}\" x=\"{:.1f}\" y=\"{:.1f}\" width=\"12\" height=\"12\"/>\n", at, x,
        y + 4);
    add_text(svg, x + 17, y + 14, name);
    x += width;
  }
  return y + kLegend;
}

/// Returns a tick spacing (1, 2 or 5 times a power of ten) that gives at most nine ticks.
double tick_spacing(double highest) {
  const double rough = highest / 8;
  const double power = std::pow(10, std::floor(std::log10(rough)));
  for (const double times : {1.0, 2.0, 5.0}) {
    if (times * power >= rough) return times * power;
  }
  return 10 * power;
}

double highest_of(const std::vector<Curve>& curves, std::vector<double> Curve::* values) {
  double highest = 0;
  for (const Curve& curve : curves) {
    for (const double value : curve.*values) highest = std::max(highest, value);
  }
  return highest > 0 ? highest : 1;
}

struct Plot {
  double top;
  double min_x;
  double max_x;
  double max_y;
  double x(double value) const {
    return kCurvesLeft + (value - min_x) / (max_x - min_x) * (kWidth - kCurvesLeft - 20);
  }
  double y(double value) const { return top + kPlotHeight * (1 - value / max_y); }
};

void add_axes(std::string& svg, const Plot& plot, const Axes& axes) {
  const double step_y = tick_spacing(plot.max_y);
  for (double value = 0; value <= plot.max_y; value += step_y) {
    add(svg, "<line class=\"grid\" x1=\"{:.1f}\" x2=\"{:.1f}\" y1=\"{:.1f}\" y2=\"{:.1f}\"/>\n",
        plot.x(plot.min_x), plot.x(plot.max_x), plot.y(value), plot.y(value));
    add_text(svg, kCurvesLeft - 6, plot.y(value) + 4, fmt::format("{:g}", value), "end");
  }
  const double step_x = tick_spacing(plot.max_x - plot.min_x);
  for (double value = std::ceil(plot.min_x / step_x) * step_x; value <= plot.max_x;
       value += step_x) {
    add_text(svg, plot.x(value), plot.y(0) + 16, fmt::format("{:g}", value), "middle");
  }
  add_text(svg, kWidth - 20, plot.y(0) + 32, axes.x, "end");
  add_text(svg, kCurvesLeft + 4, plot.top - 6, axes.y);
  if (axes.limit_x > 0) {
    add(svg,
        "<line class=\"limit\" x1=\"{0:.1f}\" x2=\"{0:.1f}\" y1=\"{1:.1f}\" y2=\"{2:.1f}\"/>\n",
        plot.x(axes.limit_x), plot.top, plot.y(0));
  }
}

}  // namespace

std::string line_chart(const std::vector<Curve>& curves, const Axes& axes) {
  std::vector<std::string> names(curves.size());
  std::ranges::transform(curves, names.begin(), &Curve::name);
  std::string svg;
  const double min_x = axes.limit_x > 0 ? std::min(axes.min_x, 0.9 * axes.limit_x) : axes.min_x;
  const Plot plot{.top = kRow + add_legend(svg, names),
                  .min_x = min_x,
                  .max_x = std::max({highest_of(curves, &Curve::x), axes.limit_x, 1.1 * min_x}),
                  .max_y = 1.12 * highest_of(curves, &Curve::y)};
  add_axes(svg, plot, axes);
  for (std::size_t index = 0; index < curves.size(); ++index) {
    const Curve& curve = curves[index];
    add(svg, "<polyline class=\"l{}\" points=\"", index);
    for (std::size_t at = 0; at < curve.x.size(); ++at) {
      add(svg, "{:.1f},{:.1f} ", plot.x(curve.x[at]), plot.y(curve.y[at]));
    }
    svg += "\"/>\n";
    for (std::size_t at = 0; at < curve.markers.size(); ++at) {
      add(svg, "<circle class=\"l{} {}\" cx=\"{:.1f}\" cy=\"{:.1f}\" r=\"3.5\"/>\n", index,
          curve.markers[at] == Marker::kFilled ? fmt::format("c{}", index) : "hollow",
          plot.x(curve.x[at]), plot.y(curve.y[at]));
    }
  }
  return begin(plot.top + kPlotHeight + 40) + svg + "</svg>\n";
}

std::string bar_chart(const std::vector<Bar>& bars, const std::vector<std::string>& parts,
                      double whole) {
  for (const Bar& bar : bars) {
    double length = 0;
    for (const double part : bar.parts) length += part;
    whole = std::max(whole, length);
  }
  const double scale = (kWidth - kLeft - kRight) / (whole > 0 ? whole : 1);
  const double top = parts.size() > 1 ? kLegend : 0;
  std::string svg = begin(top + kRow * static_cast<double>(bars.size()) + 4);
  if (parts.size() > 1) add_legend(svg, parts);
  double y = top;
  for (const Bar& bar : bars) {
    add_row_name(svg, y + 14, bar.name);
    double x = kLeft;
    for (std::size_t at = 0; at < bar.parts.size(); ++at) {
      const double length = bar.parts[at] * scale;
      add(svg, "<rect class=\"c{}\" x=\"{:.1f}\" y=\"{:.1f}\" width=\"{:.1f}\" height=\"14\"/>\n",
          at, x, y + 3, length);
      x += length;
    }
    add_text(svg, x + 6, y + 14, bar.text);
    y += kRow;
  }
  return svg + "</svg>\n";
}

std::string gantt_chart(const std::vector<std::string>& rows, const std::vector<GanttBar>& bars,
                        const std::vector<std::string>& kinds, double hours) {
  const double scale = (kWidth - kLeft - 20) / hours;
  const double bottom = kLegend + kRow * static_cast<double>(rows.size());
  std::string svg = begin(bottom + 22);
  add_legend(svg, kinds);
  for (std::size_t at = 0; at < rows.size(); ++at) {
    add_row_name(svg, kLegend + kRow * static_cast<double>(at) + 14, rows[at]);
  }
  for (double hour = 0; hour <= hours; hour += hours / 8) {
    const double x = kLeft + hour * scale;
    add(svg, "<line class=\"grid\" x1=\"{:.1f}\" x2=\"{:.1f}\" y1=\"{:.1f}\" y2=\"{:.1f}\"/>\n", x,
        x, kLegend, bottom);
    add_text(svg, x, bottom + 16, fmt::format("{:g} h", hour), "middle");
  }
  for (const GanttBar& bar : bars) {
    const double from = std::clamp(bar.from, 0.0, hours);
    const double to = std::clamp(bar.to, from, hours);
    add(svg,
        "<rect class=\"c{} edge\" x=\"{:.1f}\" y=\"{:.1f}\" width=\"{:.1f}\" height=\"14\">"
        "<title>{}</title></rect>\n",
        bar.colour, kLeft + from * scale, kLegend + kRow * bar.row + 3, (to - from) * scale,
        html::escape(bar.text));
  }
  return svg + "</svg>\n";
}

}  // namespace cohort::services::simulation

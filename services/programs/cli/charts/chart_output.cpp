#include "services/programs/cli/charts/chart_output.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "services/programs/cli/show.h"

namespace cohort::cli {
namespace {

namespace spc = sensors::spc;
using spc::ChartPoint;

/// Draws a run's position between the control limits, at three characters per sigma.
std::string draw_position(const ChartPoint& point) {
  if (!point.limits) return {};
  std::string line = "   |        :        |   ";
  const double offset =
      9 * (*point.value - point.limits->centre) / (point.limits->upper - point.limits->centre);
  const auto column = static_cast<std::size_t>(12 + std::lround(std::clamp(offset, -12.0, 12.0)));
  line[column] = offset > 12 ? '>' : offset < -12 ? '<' : point.violations != 0 ? 'X' : 'o';
  return line;
}

wire::Message point_message(const ChartPoint& point) {
  wire::Message row;
  wire::FieldWriter io(row);
  io("run", point.sample.run), io("end_ns", point.sample.end);
  io.each("lots", "name", point.sample.lots), io("readings", point.sample.count);
  io("value", point.value), io("limits", point.limits), io("spread", point.spread);
  io("spread_limits", point.spread_limits), io.unless_default("baseline", point.is_baseline);
  io.unless_default("skipped", point.skip_reason), io("out_of_control", point.violations != 0);
  io.unless_default("violated_rules", spc::format_rules(point.violations));
  io.unless_default("high_deviation", (point.violations & spc::kHighDeviation) != 0);
  return row;
}

void add_capability(wire::Message& chart, const spc::Capability& capability) {
  wire::Message details;
  wire::FieldWriter detail(details);
  const spc::IndividualValues& values = capability.values;
  detail("runs", capability.run_count), detail("values", values.count), detail("mean", values.mean);
  detail("within_sigma", values.within_sigma), detail("overall_sigma", values.overall_sigma);
  detail.unless_default("cpk_overstated", capability.is_overstated());
  wire::FieldWriter io(chart);
  io("cp", capability.within.potential), io("cpk", capability.within.actual);
  io("pp", capability.overall.potential), io("ppk", capability.overall.actual);
  chart.set("capability", std::move(details));
}

/// Describes the values out of specification, which are counted in all of the chart's runs.
wire::Message out_of_spec_message(const spc::Chart& chart, const spc::Capability& capability) {
  const bool uses_readings = chart.spec.statistic == spc::Statistic::kMean;
  std::uint64_t values = 0;
  for (const ChartPoint& point : chart.points) {
    values += uses_readings ? point.sample.count : point.value ? 1U : 0U;
  }
  wire::Message message;
  wire::FieldWriter io(message);
  io("count", capability.out_of_spec), io("values", values);
  io("exact", capability.uncounted.empty());
  return message;
}

wire::Message chart_message(const spc::Chart& chart) {
  wire::Message message = wire::to_message(chart.spec);
  wire::FieldWriter io(message);
  io("unit", chart.unit), io.each("notes", "text", chart.notes);
  io.unless_default("expired_before_ns", chart.expired_before);
  if (chart.baseline) {
    io("baseline", *chart.baseline);
  } else {
    io("no_limits", chart.baseline.error().text);
  }
  if (chart.capability) {
    add_capability(message, *chart.capability);
    message.set("out_of_spec", out_of_spec_message(chart, *chart.capability));
  }
  wire::Message::List runs;
  std::ranges::transform(chart.points, std::back_inserter(runs), point_message);
  message.set("runs", std::move(runs));
  return message;
}

}  // namespace

void print_chart_summary(const Context& context, const spc::Chart& chart) {
  const auto print = [&context](std::string_view label, const std::string& text) {
    context.line(fmt::format("{:<15} {}", label, harmless(text)));
  };
  print("Chart", spc::describe(chart.spec));
  if (!chart.unit.empty()) print("Unit", chart.unit);
  for (const auto& [label, text] : spc::summarize(chart)) print(label, text);
  for (const std::string& note : chart.notes) print("Note", note);
}

void print_control_chart(const Context& context, const spc::Chart& chart, std::size_t rows,
                         const std::vector<services::charts::Excursion>& excursions) {
  if (context.json) {
    wire::Message message = chart_message(chart);
    wire::FieldWriter(message).unless_default("excursions", excursions);
    return context.line(message.to_json());
  }
  print_chart_summary(context, chart);
  for (const auto& [run, last_good_run, lots, is_complete] : excursions) {
    const std::string text =
        fmt::format("run {}; lots since {}: {}{}", run,
                    last_good_run.empty() ? "the chart was saved" : "good run " + last_good_run,
                    fmt::join(lots, ", "), is_complete ? "" : " (the list may be incomplete)");
    context.line(fmt::format("{:<15} {}", "Excursion", harmless(text)));
  }
  const auto shown = std::span(chart.points).last(std::min(rows, chart.points.size()));
  if (shown.empty()) return;
  const double sigma = chart.baseline ? chart.baseline->process.sigma : 0;
  const auto value = [sigma](const ChartPoint& point) {
    return point.value ? spc::format_value(*point.value, sigma) : std::string(kNothing);
  };
  const auto spread = [](const ChartPoint& point) {
    return point.spread ? fmt::format("{:.4g}", *point.spread) : std::string(kNothing);
  };
  Columns<ChartPoint> columns{
      {"RUN", [](const ChartPoint& point) { return point.sample.run; }},
      {"LOTS", [](const ChartPoint& point) { return text_of(point.sample.lots); }},
      {"VALUE", value, Align::kRight},
      {chart.spec.type == spc::ChartType::kXbarS ? "S" : "MR", spread, Align::kRight}};
  if (chart.baseline) columns.emplace_back("  LCL       CL      UCL", draw_position);
  columns.emplace_back("RESULT", [](const ChartPoint& point) { return spc::describe(point); });
  context.line("");
  print_table(context, shown, columns);
  if (shown.size() == chart.points.size()) return;
  context.line(
      fmt::format("last {} of {} runs; use --limit to list more", rows, chart.points.size()));
}

}  // namespace cohort::cli

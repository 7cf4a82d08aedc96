#include "services/planning/simulation/report/page.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "services/clients/html/escape.h"
#include "services/planning/simulation/report/chart.h"
#include "services/planning/simulation/report/conclusions.h"
#include "services/planning/simulation/report/figures.h"
#include "services/planning/simulation/report/result_tables.h"

namespace cohort::services::simulation {
namespace {

constexpr std::size_t kGroupsInCharts = 20;
constexpr std::size_t kToolsInChart = 40;

constexpr std::string_view kStyle = R"(
:root { --ink: #1d2530; --paper: #fff; --grid: #dde2e8; --0: #3567ab; --1: #d98324; --2: #8d97a4;
  --3: #3f9168; --4: #a34e8e; --5: #b6a42f; --6: #4aa3b5; --7: #c4554d }
@media (prefers-color-scheme: dark) { :root { --ink: #e3e7ec; --paper: #171b21; --grid: #363d47;
  --0: #6f9fe0; --1: #eda04b; --2: #747e8c; --3: #63bd8f; --4: #cf82bb; --5: #d6c652; --6: #6fc6d8;
  --7: #e58079 } }
body { font: 15px/1.45 system-ui, sans-serif; color: var(--ink); background: var(--paper);
  max-width: 940px; margin: 24px auto; padding: 0 16px }
h1 { font-size: 24px } h2 { font-size: 18px; margin-top: 32px }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; margin: 14px 0;
  font-size: 13px; display: block; overflow-x: auto }
td + td { white-space: nowrap } p { margin: 6px 0 } dt { font-weight: 600 } dd { margin: 0 0 6px }
.conclusion { font-weight: 600 } .warning { border-left: 4px solid var(--1); padding: 4px 10px }
th, td { padding: 3px 14px 3px 0; text-align: right; border-bottom: 1px solid var(--grid) }
th:first-child, td:first-child { text-align: left; min-width: 9em }
svg { width: 100%; height: auto } svg text { font-size: 12px; fill: var(--ink) }
.grid { stroke: var(--grid) } .edge { stroke: var(--paper); stroke-width: .5 }
polyline { fill: none; stroke-width: 2 } circle { stroke-width: 2 }
.hollow { fill: var(--paper) } .limit { stroke: var(--7); stroke-dasharray: 5 4 }
.c0 { fill: var(--0) } .c1 { fill: var(--1) } .c2 { fill: var(--2) } .c3 { fill: var(--3) }
.c4 { fill: var(--4) } .c5 { fill: var(--5) } .c6 { fill: var(--6) } .c7 { fill: var(--7) }
.l0 { stroke: var(--0) } .l1 { stroke: var(--1) } .l2 { stroke: var(--2) } .l3 { stroke: var(--3) }
.l4 { stroke: var(--4) } .l5 { stroke: var(--5) } .l6 { stroke: var(--6) } .l7 { stroke: var(--7) }
)";

constexpr std::string_view kCapacityDefinitions = R"(<dl>
<dt>Load<dd>The share of a tool group's or crew's capacity that the planned starts need. It is
calculated without simulation, assuming full batches and lots that arrive in random order.
<dt>Productive, setup, unavailable, down<dd>Shares of total time. Down is repairs and PM; unavailable
adds breaks and off-shift hours. The load omits setups marked "up to" where the rule can avoid them.
<dt>Bottleneck<dd>The tool group or crew that limits output.
<dt>Highest start rate<dd>The weekly starts at which the bottleneck's load is 100 %. Cycle time rises
steeply near this rate.
<dt>Raw process time<dd>Process, load, unload and transfer time, without waiting, setups or rework.
</dl>
)";

constexpr std::string_view kRunDefinitions = R"(<dl>
<dt>Outs<dd>All lots completed after the warm-up, whenever they started.
<dt>WIP<dd>The time-averaged number of lots in the fab after the warm-up.
<dt>Cycle time<dd>The time from start to completion, for completed lots that started after the
warm-up. P95 is the time within which 95 % of these lots completed.
<dt>X-factor<dd>Mean cycle time divided by raw process time.
<dt>On time<dd>Lots completed by their due date, as a share of all lots that are completed or overdue.
Warm-up lots, scrapped lots and lots without a due date are excluded.
<dt>Utilization<dd>The share of uptime in which a tool is occupied, even by a partial batch. It is
measured in the second half of the run.
<dt>±<dd>The 95 % confidence interval across runs. Changes compare runs with the same random seed.
</dl>
)";

std::string cells(std::string_view tag, const std::vector<std::string>& texts) {
  std::string row = "<tr>";
  for (const std::string& text : texts)
    row += fmt::format("<{0}>{1}</{0}>", tag, html::escape(text));
  return row + "</tr>\n";
}

std::string html_table(const ResultTable& table) {
  if (table.rows.empty()) return {};
  std::string html = "<table>\n" + cells("th", table.headings);
  for (const auto& row : table.rows) html += cells("td", row);
  return html + "</table>\n";
}

std::string paragraphs(std::span<const std::string> lines, std::string_view style) {
  std::string html;
  for (const std::string& line : lines) {
    html += fmt::format("<p class=\"{}\">{}</p>\n", style, html::escape(line));
  }
  return html;
}

/// Returns a note if a chart shows only the first `limit` of `count` items.
std::string limit_note(std::size_t count, std::size_t limit, std::string_view items) {
  if (count <= limit) return {};
  return fmt::format("<p>The chart shows the first {} of {} {}.</p>\n", limit, count, items);
}

// ---- the charts

/// Plots end-of-day WIP, averaged over all runs.
std::string work_in_process(std::span<const Outcome> outcomes) {
  std::vector<Curve> curves;
  for (const Outcome& outcome : outcomes.first(std::min(outcomes.size(), kMaxCurves))) {
    Curve& curve = curves.emplace_back();
    curve.name = outcome.scenario.name;
    curve.y = mean_daily_wip(outcome.runs);
    for (std::uint32_t day = 1; day <= outcome.summary.days; ++day) curve.x.push_back(day);
  }
  return line_chart(curves, {.x = "day", .y = "WIP (lots)"}) +
         limit_note(outcomes.size(), kMaxCurves, "cases");
}

/// Plots the cumulative distribution of each lot type's cycle time.
std::string cycle_times(const Outcome& outcome) {
  std::vector<Curve> curves;
  std::size_t types = 0;
  for (const TypeSummary& type : outcome.summary.lots) {
    if (!type.cycle_time_days.mean || ++types > kMaxCurves) continue;
    Curve& curve = curves.emplace_back();
    curve.name = type.lot_type;
    for (int percent = 0; percent <= 100; ++percent) {
      curve.x.push_back(type.percentile_days(percent).value_or(0));
      curve.y.push_back(percent);
    }
  }
  if (curves.empty()) return "<p>No lots completed.</p>\n";
  return line_chart(curves, {.x = "days since lot start", .y = "% of lots completed"}) +
         limit_note(types, kMaxCurves, "lot types");
}

std::string operating_curve(std::span<const Outcome> points) {
  Curve mean{.name = "mean"};
  Curve p95{.name = "95th percentile"};
  Curve raw{.name = "raw process time"};
  Curve x_factor{.name = "X-factor"};
  for (const Outcome& point : points) {
    const auto add = [&](Curve& curve, std::optional<double> value) {
      if (!value) return;
      curve.x.push_back(point.capacity.wafers_per_week);
      curve.y.push_back(*value);
      curve.markers.push_back(point.trend.is_settled() ? Marker::kFilled : Marker::kHollow);
    };
    const TypeSummary& total = point.summary.total;
    add(mean, total.cycle_time_days.mean);
    add(p95, total.percentile_days(95));
    add(raw, total.raw_process_days);
    add(x_factor, total.x_factor.mean);
  }
  raw.markers.clear();
  const Capacity& capacity = points.back().capacity;
  Axes axes{.x = "wafer starts per week",
            .y = "cycle time (days)",
            .min_x = 0.9 * points.front().capacity.wafers_per_week,
            .limit_x = capacity.max_factor().value_or(0) * capacity.wafers_per_week};
  const std::string html = line_chart({mean, p95, raw}, axes);
  axes.y = "cycle time / raw process time";
  return html + line_chart({x_factor}, axes) +
         "<p>The dashed line is the highest start rate. Hollow points have not settled.</p>\n";
}

std::string load_chart(const Capacity& capacity) {
  std::vector<Bar> bars;
  for (const ResourceLoad& load : capacity.resources) {
    if (bars.size() == kGroupsInCharts) break;
    bars.push_back({.name = load.name,
                    .parts = {std::isinf(load.load) ? 1 : load.load},
                    .text = format_percent(load.load)});
  }
  return bar_chart(bars, {"load"}, 1) +
         limit_note(capacity.resources.size(), kGroupsInCharts, "tool groups and crews");
}

std::string utilisation(const std::vector<GroupSummary>& groups) {
  std::vector<Bar> bars;
  for (const GroupSummary& group : groups) {
    const double down = group.down.mean.value_or(0) + group.off_shift;
    const double set_up = group.set_up.mean.value_or(0);
    const double busy = group.busy.mean.value_or(0) * (1 - down);
    bars.push_back({.name = group.group,
                    .parts = {std::max(0.0, busy - set_up), set_up, down},
                    .text = fmt::format("{:.0f} %", 100 * (busy + down))});
  }
  return bar_chart(bars, {"productive", "setup", "down or off shift"}, 1);
}

std::string queue_times(const std::vector<GroupSummary>& groups) {
  std::vector<Bar> bars;
  for (const GroupSummary& group : groups) {
    const double hours = group.queue_hours.mean.value_or(0);
    bars.push_back({.name = group.group, .parts = {hours}, .text = fmt::format("{:.1f} h", hours)});
  }
  return bar_chart(bars, {"hours"}, 0);
}

/// Plots tool activity on the last day of the first run. Shows as many tools as fit, starting with
/// the most loaded groups.
std::string last_day(const Fab& fab, const Outcome& outcome,
                     const std::vector<GroupSummary>& groups) {
  const RunResult& run = outcome.runs.front();
  std::vector<std::string> rows;
  std::vector<std::uint32_t> row_of(kMaxTools, kNoStep);
  for (const GroupSummary& group : groups) {
    std::uint32_t tool = 0;
    for (const ToolGroup& given : fab.groups) {
      if (given.name == group.group) break;
      tool += given.tools;
    }
    for (std::uint32_t at = 0; at < group.tools && rows.size() < kToolsInChart; ++at) {
      row_of[tool + at] = static_cast<std::uint32_t>(rows.size());
      rows.push_back(group.tools == 1 ? group.group : fmt::format("{} {}", group.group, at + 1));
    }
  }
  std::vector<GanttBar> bars;
  const auto hour = [&run](Ms at) {
    return static_cast<double>(at - (run.length - kDay)) / static_cast<double>(kHour);
  };
  for (const ToolActivity& activity : run.last_day) {
    if (row_of[activity.tool] == kNoStep) continue;
    const bool works = activity.what == ToolActivity::What::kWork;
    const std::string lots = activity.lots > 1 ? fmt::format(", {} lots", activity.lots) : "";
    bars.push_back({.row = row_of[activity.tool],
                    .from = hour(activity.from),
                    .to = hour(activity.to),
                    .colour = static_cast<std::uint8_t>(
                        works ? 0 : (activity.what == ToolActivity::What::kDown) + 1),
                    .text = works ? fab.steps[activity.step].name + lots : "no lot"});
  }
  return gantt_chart(rows, bars, {"productive", "setup", "down or off shift"}, 24);
}

std::string section(std::string_view heading, std::string_view content) {
  return fmt::format("<h2>{}</h2>\n{}", html::escape(heading), content);
}

std::string page_head(std::string_view title) {
  return fmt::format(
      "<!doctype html>\n"
      "<html lang=\"en\">\n"
      "<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width\">\n"
      "<title>{0}</title>\n"
      "<style>{1}</style>\n"
      "<h1>{0}</h1>\n",
      html::escape(title), kStyle);
}

std::string lot_results(const Outcome& outcome) {
  return paragraphs(describe_totals(outcome.summary), "total") + html_table(output_table(outcome)) +
         html_table(cycle_time_table(outcome));
}

/// Renders the sections about one outcome. `suffix` is appended to each heading.
std::string detail_sections(const Outcome& outcome, const std::string& suffix) {
  std::vector<GroupSummary> groups = groups_by_load(outcome);
  groups.resize(std::min(groups.size(), kGroupsInCharts));
  std::string html = section("Cycle time distribution" + suffix, cycle_times(outcome));
  html += section("Load" + suffix, load_chart(outcome.capacity));
  html += section("Tool states at the most loaded groups" + suffix, utilisation(groups));
  html += section("Queue time at the most loaded groups" + suffix, queue_times(groups));
  if (!outcome.runs.front().last_day.empty()) {
    html += section("Tool activity on the last day of the first run" + suffix,
                    last_day(*outcome.scenario.fab, outcome, groups));
  }
  return html + section("All tool groups and crews" + suffix,
                        html_table(groups_table(outcome)) + html_table(crews_table(outcome)));
}

}  // namespace

std::string report_page(std::string_view source, std::span<const std::string> warnings,
                        const Study& study) {
  const bool is_single = study.kind == Study::Kind::kSingle;
  const bool is_curve = study.kind == Study::Kind::kCurve;
  const auto suffix = [&](const Outcome& outcome) {
    return is_single ? "" : ": " + outcome.scenario.name;
  };
  std::string page = page_head(fmt::format("Simulation of {}", source));
  page += fmt::format("<p>{}</p>\n", html::escape(describe_runs(study)));
  page += paragraphs(study_conclusions(study), "conclusion");
  page += paragraphs(run_warnings(study), "warning") + paragraphs(warnings, "warning");
  if (is_curve) {
    page += section("Operating curve",
                    operating_curve(study.outcomes) + html_table(study_table(study)));
  } else if (!is_single) {
    page += section(study.kind == Study::Kind::kNextTool ? "Candidates, best first" : "Comparison",
                    html_table(study_table(study)));
  }
  if (!is_single) page += section("WIP", work_in_process(study.outcomes));
  for (const Outcome& outcome : study.outcomes) {
    page += section("Output and cycle time" + suffix(outcome), lot_results(outcome));
  }
  if (is_single) page += section("WIP", work_in_process(study.outcomes));
  const Outcome& detailed =
      study.kind == Study::Kind::kWhatIf ? study.outcomes.back() : study.outcomes.front();
  if (!is_curve) page += detail_sections(detailed, suffix(detailed));
  page += section("Definitions", fmt::format("{}{}", kRunDefinitions, kCapacityDefinitions));
  return page + "</html>\n";
}

std::string capacity_page(std::string_view source, std::span<const std::string> warnings,
                          const Scenario& scenario) {
  const Capacity capacity = scenario.capacity();
  return page_head(fmt::format("Capacity of {}", source)) +
         paragraphs(capacity_conclusions(capacity), "conclusion") +
         paragraphs(warnings, "warning") +
         section("Starts", html_table(starts_table(scenario, capacity))) +
         section("Load", load_chart(capacity) + html_table(capacity_table(capacity))) +
         section("Definitions", kCapacityDefinitions) + "</html>\n";
}

}  // namespace cohort::services::simulation

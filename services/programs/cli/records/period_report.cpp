#include "services/programs/cli/records/period_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "services/catalog/scanned_id.h"
#include "services/planning/simulation/report/chart.h"
#include "services/plant_book/rules/attributes.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {
namespace {

using services::shift::Sheet;
namespace simulation = services::simulation;

constexpr std::size_t kMaxReportBars = 20;

/// Returns the time in the period for which at least one hold has stopped the lot.
std::int64_t sum_held_ms(const std::vector<LotEvent>& events, const Period& period) {
  std::multimap<std::int64_t, std::int64_t> spans;
  for (const LotEvent& event : events) {
    if (event.held) spans.emplace(event.held->from_ms, std::min(event.held->to_ms, period.to_ms));
  }
  std::int64_t sum_ms = 0;
  std::int64_t counted_until = period.from_ms;
  for (const auto& [from_ms, to_ms] : spans) {
    const std::int64_t start_ms = std::max(from_ms, counted_until);
    if (to_ms <= start_ms) continue;
    sum_ms += to_ms - start_ms;
    counted_until = to_ms;
  }
  return sum_ms;
}

std::string hours_text(std::optional<double> hours) {
  if (!hours) return std::string(kNothing);
  return *hours < 48 ? fmt::format("{:.1f} h", *hours) : fmt::format("{:.1f} d", *hours / 24);
}

std::string yield_text(std::optional<double> share) {
  return share ? share_text(*share) : std::string(kNothing);
}

std::string group_label(const std::string& name) {
  return name.empty() ? "(none)" : name;
}

}  // namespace

PeriodReport::Count PeriodReport::Figures::count(const std::string& kind) const {
  const auto found = events.find(kind);
  return found == events.end() ? Count() : found->second;
}

std::optional<double> PeriodReport::Figures::line_yield() const {
  const std::int64_t out = count("out").wafers;
  const std::int64_t all = out + count("scrap").wafers - scrapped_after_finish;
  if (all == 0) return std::nullopt;
  return static_cast<double>(out) / static_cast<double>(all);
}

std::optional<double> PeriodReport::Figures::mean_cycle_hours() const {
  if (cycle_hours.empty()) return std::nullopt;
  return std::reduce(cycle_hours.begin(), cycle_hours.end()) /
         static_cast<double>(cycle_hours.size());
}

wire::Message PeriodReport::Figures::to_message() const {
  wire::Message row;
  for (const auto& [kind, lots, wafers] :
       {std::tuple("start", "starts", "wafers_started"),
        std::tuple("import", "imports", "wafers_imported"), std::tuple("out", "outs", "wafers_out"),
        std::tuple("shipment", "shipments", "wafers_shipped"),
        std::tuple("cancel", "cancelled", "wafers_cancelled")}) {
    row.set(lots, count(kind).lots).set(wafers, count(kind).wafers);
  }
  row.set("wafers_scrapped", count("scrap").wafers)
      .set("scrapped_after_finish", scrapped_after_finish);
  row.set("moves", moves).set("reworked_steps", reworked_steps).set("reworked_lots", reworked_lots);
  row.set("holds", count("hold").lots).set("hold_hours", hold_hours);
  wire::FieldWriter io(row);
  io("line_yield", line_yield()), io("mean_cycle_time_hours", mean_cycle_hours());
  if (cycle_hours.empty()) return row;
  std::vector<double> sorted = cycle_hours;
  std::ranges::sort(sorted);
  row.set("median_cycle_time_hours",
          (sorted[sorted.size() / 2] + sorted[(sorted.size() - 1) / 2]) / 2);
  return row.set("max_cycle_time_hours", sorted.back());
}

void PeriodReport::add_to(Figures& figures, const LotRecord& record,
                          const std::vector<LotEvent>& events,
                          const std::vector<RunStep>& steps) const {
  for (const LotEvent& event : events) {
    if (!period_.contains(event.utc_ms)) continue;
    Count& count = figures.events[event.kind];
    ++count.lots;
    count.wafers += event.wafers.value_or(0);
    if (event.kind == "scrap" && event.operation == kAfterFinish) ++figures.scrapped_after_finish;
    if (const auto hours = cycle_time_hours(record.lot); hours && event.kind == "out")
      figures.cycle_hours.push_back(*hours);
  }
  bool has_rework = false;
  for (const RunStep& step : steps) {
    if (step.run_by != record.lot.id || !period_.contains(step.record.details.completed_utc_ms))
      continue;
    ++figures.moves;
    figures.reworked_steps += step.is_rework ? 1 : 0;
    has_rework = has_rework || step.is_rework;
  }
  figures.reworked_lots += has_rework ? 1 : 0;
  figures.hold_hours += static_cast<double>(sum_held_ms(events, period_)) * record.clock_factor /
                        stations::kPlantHour;
}

void PeriodReport::add(const LotRecord& record) {
  const bool is_by_product = group_by_ == "product";
  const std::string name =
      is_by_product ? record.lot.product
                    : services::dispatch::find_attribute(record.lot.facts.attributes, group_by_);
  Figures& group = groups_[is_by_product ? name : services::catalog::normalize_id(name)];
  if (group.name.empty()) group.name = name;
  const std::vector<LotEvent> events = list_events(record);
  const std::vector<RunStep> steps = list_run_steps(record);
  add_to(group, record, events, steps);
  add_to(total_, record, events, steps);
  for (const LotEvent& event : events) {
    if (event.kind == "scrap" && period_.contains(event.utc_ms))
      ++scraps_[{group.name, event.operation, event.reason}];
  }
}

wire::Message PeriodReport::to_message() const {
  wire::Message::List groups;
  for (const auto& [key, group] : groups_)
    groups.push_back(group.to_message().set("group", group.name));
  wire::Message::List scraps;
  for (const auto& [key, wafers] : scraps_) {
    const auto& [group, operation, reason] = key;
    scraps.emplace_back()
        .set("group", group)
        .set("operation", operation)
        .set("reason", reason)
        .set("wafers", wafers);
  }
  return wire::Message()
      .set("by", group_by_)
      .set("total", total_.to_message())
      .set("groups", std::move(groups))
      .set("scrap", std::move(scraps));
}

Sheet::Section PeriodReport::group_section() const {
  Sheet::Section section{
      "By " + group_by_,
      {group_by_ == "product" ? "Product" : group_by_, "Starts", "Outs", "Shipments", "Scrapped",
       "Line yield", "Moves", "Reworked", "Hold time", "Cycle time"}};
  std::vector<simulation::Bar> bars;
  for (const auto& [key, group] : groups_) {
    const auto both = [&group](const char* kind) {
      return fmt::format("{} ({})", group.count(kind).lots, group.count(kind).wafers);
    };
    const std::int64_t scrapped = group.count("scrap").wafers;
    section.rows.push_back(
        {{group_label(group.name), both("start"), both("out"), both("shipment"), text_of(scrapped),
          yield_text(group.line_yield()), text_of(group.moves), text_of(group.reworked_steps),
          hours_text(group.hold_hours), hours_text(group.mean_cycle_hours())}});
    if (!group.line_yield()) continue;
    bars.push_back({group_label(group.name),
                    {static_cast<double>(group.count("out").wafers),
                     static_cast<double>(scrapped - group.scrapped_after_finish)},
                    yield_text(group.line_yield())});
  }
  section.remark =
      groups_.empty()
          ? "No lots"
          : "Lots, with their wafers in parentheses. Scrap is in wafers, and rework in steps.";
  if (!bars.empty())
    section.svg = simulation::bar_chart(bars, {"wafers out", "wafers scrapped"}, 0);
  return section;
}

Sheet::Section PeriodReport::scrap_section() const {
  Sheet::Section section{
      "Scrap", {"Wafers", group_by_ == "product" ? "Product" : group_by_, "Operation", "Reason"}};
  std::multimap<std::int64_t, Sheet::Row, std::greater<>> rows;
  std::map<std::string, std::int64_t> by_operation;
  for (const auto& [key, wafers] : scraps_) {
    const auto& [group, operation, reason] = key;
    rows.emplace(wafers, Sheet::Row{{text_of(wafers), group_label(group), operation, reason}});
    by_operation[operation] += wafers;
  }
  for (auto& [wafers, row] : rows) section.rows.push_back(std::move(row));
  std::vector<simulation::Bar> bars;
  bars.reserve(by_operation.size());
  for (const auto& [operation, wafers] : by_operation)
    bars.push_back(
        {operation, {static_cast<double>(wafers)}, count_text(wafers, "wafer", "wafers")});
  std::ranges::sort(bars, [](const auto& a, const auto& b) {
    return std::tie(b.parts, a.name) < std::tie(a.parts, b.name);
  });
  bars.resize(std::min(bars.size(), kMaxReportBars));
  if (bars.empty()) section.remark = "None";
  if (!bars.empty()) section.svg = simulation::bar_chart(bars, {"wafers"}, 0);
  return section;
}

Sheet PeriodReport::to_sheet() const {
  Sheet sheet;
  sheet.figures = {{"Starts", text_of(total_.count("start").lots)},
                   {"Outs", text_of(total_.count("out").lots)},
                   {"Shipments", text_of(total_.count("shipment").lots)},
                   {"Wafers out", text_of(total_.count("out").wafers)},
                   {"Wafers scrapped", text_of(total_.count("scrap").wafers)},
                   {"Line yield", yield_text(total_.line_yield())},
                   {"Reworked steps", text_of(total_.reworked_steps)},
                   {"Hold time", hours_text(total_.hold_hours)},
                   {"Mean cycle time", hours_text(total_.mean_cycle_hours())}};
  sheet.sections = {group_section(), scrap_section()};
  return sheet;
}

}  // namespace cohort::cli

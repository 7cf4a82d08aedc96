#include "services/programs/cli/lots/next_step.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "services/programs/cli/lots/scheduling_calls.h"
#include "stations/model/step_spec.h"

namespace cohort::cli {
namespace {

using services::scheduling::LotDetail;
using services::scheduling::NextStepRow;
using services::scheduling::PlannedValueRow;

std::string planned_limits_text(const PlannedValueRow& value) {
  if (value.unit == stations::kPassFailUnit) return "pass or fail";
  const std::string unit = value.unit.empty() ? "" : " " + value.unit;
  std::string text = value.unit.empty() ? "no limits" : "in " + value.unit + ", no limits";
  if (value.low) text = "at least " + number_text(*value.low) + unit;
  if (value.high) text = "at most " + number_text(*value.high) + unit;
  if (value.low && value.high) {
    text = fmt::format("{} to {}{}", number_text(*value.low), number_text(*value.high), unit);
  }
  return value.target ? text + ", target " + number_text(*value.target) : text;
}

/// Formats a measurement with the form of its option, such as
/// "oxide: 95 to 105 nm; 2 wafers, 3 sites each (--value oxide@SLOT=N,N,N)".
std::string planned_value_text(const PlannedValueRow& value) {
  constexpr std::int64_t kMaxSpelledSites = 5;
  const bool is_verdict = value.unit == stations::kPassFailUnit;
  std::string sample = count_text(value.wafers, "wafer", "wafers");
  std::string form = is_verdict ? "pass" : "N";
  if (value.sites > 1 && !is_verdict) {
    sample += fmt::format(", {} sites{}", value.sites, value.wafers > 1 ? " each" : "");
    for (std::int64_t site = 1; site < std::min(value.sites, kMaxSpelledSites); ++site)
      form += ",N";
    if (value.sites > kMaxSpelledSites) form += ",...";
  }
  const bool needs_slot = value.wafers > 1 && !is_verdict;
  const std::string_view quote = value.name.contains(' ') ? "'" : "";
  return fmt::format("{0}: {1}; {2} (--value {3}{0}{4}={5}{3})", value.name,
                     planned_limits_text(value), sample, quote, needs_slot ? "@SLOT" : "", form);
}

}  // namespace

std::string operation_text(const services::scheduling::LotRow& lot) {
  return lot.operation.empty() ? "step " + cell(lot.step) : "op " + lot.operation;
}

void print_next_step(const Context& context, const LotDetail& lot) {
  const NextStepRow& step = lot.next_step.value();
  const bool is_at_tool = lot.state == "processing" || lot.state == "reserved";
  std::string tools = fmt::format("{}", fmt::join(step.stations, " or "));
  if (is_at_tool) tools = lot.station;
  context.line(
      harmless(fmt::format("{}: {}{}, recipe {}, {}", is_at_tool ? "current" : "next",
                           operation_text(lot), step.module.empty() ? "" : " (" + step.module + ")",
                           step.recipe, tools.empty() ? "but no tool may run it" : "on " + tools)));
}

void print_step_instructions(const Context& context, const LotDetail& lot) {
  const NextStepRow& step = lot.next_step.value();
  if (!step.instructions.empty()) {
    context.printer->paragraph("  instructions: " + step.instructions, "    ");
  }
  if (!step.materials.empty()) context.line(harmless("  materials: " + cell(step.materials)));
  if (!step.mask.empty()) context.line(harmless("  mask: " + step.mask));
  for (const PlannedValueRow& value : step.values) {
    context.line(harmless("  measure " + planned_value_text(value)));
  }
}

void print_holds(const Context& context, const LotDetail& lot) {
  for (const LotDetail::Hold& hold : lot.holds) {
    const std::string when = hold.step > 0 ? ", from step " + step_cell(hold.step) : "";
    // Only the plant's own reasons can contain plant times.
    const bool is_automatic = !hold.origin.empty() && hold.origin != services::catalog::kUserOrigin;
    context.printer->paragraph(
        "hold " + cell(hold.hold) + when + ": " +
        (is_automatic ? calendar().with_dates(hold.reason, lot.user_texts) : hold.reason));
  }
}

}  // namespace cohort::cli

#include "services/programs/cli/lots/lot_history.h"
#include "services/clients/traveler/traveler_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "services/programs/cli/show.h"
#include "stations/model/step_spec.h"
#include "stations/wafer_outcome.h"

namespace cohort::cli {
namespace {

using services::scheduling::DetailsRow;
using services::scheduling::NoteRow;
using services::scheduling::QuantityRow;
using services::scheduling::StepRow;
using services::scheduling::ValueRow;

/// A step with more values shows only their statistics, unless its job is selected.
constexpr std::int64_t kMaxListedValues = 50;
/// Indentation of the continuation lines of a note.
constexpr std::string_view kNoteIndent = "      ";

/// Formats the time of a record. The recorded date is preferred, because the relation between plant
/// time and UTC may have changed since.
std::string recorded_time(std::int64_t plant_ms, std::int64_t utc_ms) {
  // The calendar's origin is rounded. Ignore that difference, so that all times stay in order.
  constexpr std::int64_t kRoundingMs = 1'000;
  const std::optional<WallTime> converted = calendar().to_utc(plant_ms);
  if (utc_ms <= 0 || !converted || std::abs(converted->ns / 1'000'000 - utc_ms) < kRoundingMs) {
    return plant_cell(plant_ms);
  }
  return calendar().format(WallTime{utc_ms * 1'000'000}, /*with_seconds=*/true);
}

std::string materials_cell(const DetailsRow& details) {
  std::vector<std::string> names;
  names.reserve(details.materials.size());
  for (const DetailsRow::Material& material : details.materials) {
    names.push_back(material.substance.empty() ? material.name
                                               : material.substance + "=" + material.name);
  }
  return cell(names);
}

/// Formats the mean of the step's first quantity, or its verdict.
std::string measured_cell(const StepRow& step) {
  const bool is_verdict = !step.quantities.empty() && !step.quantities.front().verdict.empty();
  return is_verdict ? step.quantities.front().verdict : text_of(step.measured);
}

/// Returns the columns of the step table. Details that no step has are left out.
Columns<StepRow> step_columns(const std::vector<StepRow>& steps) {
  Columns<StepRow> columns;
  const auto add_detail = [&](const char* heading, auto accessor) {
    const auto has_value = [&](const StepRow& step) { return accessor(step) != kNothing; };
    if (std::ranges::any_of(steps, has_value)) columns.emplace_back(heading, accessor);
  };
  const auto add_job_column = [&](const char* heading, Align align, auto accessor) {
    const auto unless_skipped = [accessor](const StepRow& step) {
      return step.is_skipped() ? std::string(kNothing) : accessor(step);
    };
    columns.emplace_back(heading, unless_skipped, align);
  };
  columns.emplace_back(
      "STEP", [](const StepRow& s) { return step_cell(s.step) + (s.is_void ? " (void)" : ""); });
  columns.emplace_back("PASS", &StepRow::pass, Align::kRight);
  add_detail("OP", [](const StepRow& s) { return cell(s.details.operation); });
  add_detail("RECIPE", [](const StepRow& s) { return cell(s.details.recipe); });
  add_detail("VERSION", [](const StepRow& s) { return cell(s.details.recipe_version); });
  add_detail("CONTENT", [](const StepRow& s) {
    const auto& details = s.details;
    return cell(details.content_version == details.recipe_version ? std::string()
                                                                  : details.content_version);
  });
  columns.emplace_back("STATION", [](const StepRow& s) {
    return s.is_skipped() ? std::string("(skipped)") : s.station;
  });
  add_job_column("JOB", Align::kRight, [](const StepRow& s) { return cell(s.order); });
  add_job_column("TRACK-IN", Align::kRight,
                 [](const StepRow& s) { return recorded_time(s.started_ms, s.started_utc_ms); });
  columns.emplace_back(
      "TRACK-OUT",
      [](const StepRow& s) { return recorded_time(s.completed_ms, s.completed_utc_ms); },
      Align::kRight);
  add_job_column("PARTIAL BATCH", Align::kLeft,
                 [](const StepRow& s) { return text_of(s.short_batch); });
  columns.emplace_back(
      "MEASURED", [](const StepRow& s) { return measured_cell(s); }, Align::kRight);
  add_detail("MATERIALS", [](const StepRow& s) { return materials_cell(s.details); });
  add_detail("IN BY", [](const StepRow& s) { return cell(s.details.started_by); });
  const bool has_track_ins =
      std::ranges::any_of(steps, [](const StepRow& s) { return !s.details.started_by.empty(); });
  add_detail(has_track_ins ? "OUT BY" : "USER",
             [](const StepRow& s) { return cell(s.details.user); });
  return columns;
}

std::string note_title(const NoteRow& note) {
  if (note.kind == "hold") return "hold " + cell(note.hold);
  if (note.kind == "release") return "hold " + cell(note.hold) + " released";
  if (note.kind == "waiver" && note.hold != 0) return "hold " + cell(note.hold) + " waived";
  return note.kind == "unfinished-job" ? "unfinished job" : note.kind;
}

std::string note_line(const NoteRow& note) {
  const DetailsRow& details = note.details;
  std::string line =
      fmt::format("  {}  {}{}: {}", recorded_time(note.at_ms, note.at_utc_ms), note_title(note),
                  details.user.empty() ? "" : " by " + details.user,
                  services::traveler::note_text(note, calendar()));
  if (!details.materials.empty()) line += "; materials: " + materials_cell(details);
  if (!details.started_by.empty()) line += "; tracked in by " + details.started_by;
  if (!note.reason.empty() && note.reason != note.text) line += "; reason: " + note.reason;
  return line;
}

void print_steps_and_notes(const Context& context, const std::vector<StepRow>& steps,
                           const std::vector<NoteRow>& notes) {
  std::istringstream table(steps.empty() ? "" : table_of(steps, step_columns(steps)).text());
  auto note = notes.begin();
  std::string line;
  // The first line is the heading.
  for (std::int64_t printed_steps = 0; std::getline(table, line); ++printed_steps) {
    context.line(line);
    for (; note != notes.end() && note->history_size <= printed_steps; ++note) {
      context.printer->paragraph(note_line(*note), kNoteIndent);
    }
  }
  for (; note != notes.end(); ++note) context.printer->paragraph(note_line(*note), kNoteIndent);
}

std::string number_or_nothing(std::int64_t number) {
  return number == 0 ? std::string(kNothing) : cell(number);
}

/// Prints the values of a record from before quantities had names.
void print_wafer_means(const Context& context, const StepRow& step) {
  Table table(">SLOT|WAFER|>VALUE");
  for (const ValueRow& each : step.wafer_values) {
    table.row({number_or_nothing(each.slot), cell(each.wafer), number_text(each.value)});
  }
  if (!table.empty()) context.printer->table(table);
}

void print_quantities(const Context& context, const StepRow& step, bool lists_all_values) {
  Table summary("QUANTITY|UNIT|>LOW|>HIGH|>VALUES|>MEAN|>MIN|>MAX|>OUT OF LIMITS|>MISSING");
  for (const QuantityRow& each : step.quantities) {
    const auto number = [&each](const std::optional<double>& value) {
      return each.unit == stations::kPassFailUnit ? std::string(kNothing) : text_of(value);
    };
    summary.row({each.name, cell(each.unit), number(each.low), number(each.high), cell(each.count),
                 each.verdict.empty() ? number(each.mean) : each.verdict, number(each.min),
                 number(each.max), cell(each.out_of_limits), cell(each.missing)});
  }
  context.printer->table(summary);
  Table limits("QUANTITY|>MEAN LOW|>MEAN HIGH|>MAX RANGE");
  for (const QuantityRow& each : step.quantities) {
    if (!each.mean_low && !each.mean_high && !each.max_range) continue;
    limits.row(
        {each.name, text_of(each.mean_low), text_of(each.mean_high), text_of(each.max_range)});
  }
  if (!limits.empty()) context.printer->table(limits);
  std::int64_t count = 0;
  for (const QuantityRow& quantity : step.quantities) count += quantity.count;
  std::int64_t listed = 0;
  Table table("QUANTITY|>SLOT|WAFER|>SITE|>VALUE");
  for (const QuantityRow& quantity : step.quantities) {
    if (count > kMaxListedValues && !lists_all_values) break;
    listed += std::ssize(quantity.values);
    for (const ValueRow& each : quantity.values) {
      table.row({quantity.name, number_or_nothing(each.slot), cell(each.wafer),
                 number_or_nothing(each.site),
                 each.verdict.empty() ? number_text(each.value) : each.verdict});
    }
  }
  if (!table.empty()) context.printer->table(table);
  if (listed == count) return;
  context.line(count_text(count - listed, "value", "values") + " not shown; use --job " +
               cell(step.order));
}

void print_measurements(const Context& context, const StepRow& step, bool lists_all_values) {
  const bool has_means =
      !step.wafer_values.empty() || step.missing_values > 0 || step.omitted_values > 0;
  if (!has_means && step.quantities.empty()) return;
  std::string heading =
      "measurements at step " + step_cell(step.step) + ", job " + cell(step.order);
  if (step.is_void) heading += " (void)";
  if (step.quantities.empty()) {
    if (step.missing_values > 0) heading += ", " + cell(step.missing_values) + " missing";
    if (step.omitted_values > 0) heading += ", " + cell(step.omitted_values) + " not shown";
  }
  context.line("");
  context.line(heading);
  if (step.quantities.empty()) return print_wafer_means(context, step);
  print_quantities(context, step, lists_all_values);
}

/// Prints the slots by outcome. A step whose wafers were all processed is printed only on request.
void print_outcomes(const Context& context, const StepRow& step, bool lists_all) {
  std::map<std::string, std::uint32_t> masks;
  for (const services::scheduling::OutcomeRow& each : step.wafer_outcomes) {
    if (each.slot >= 1 && each.slot <= 32) masks[each.outcome] |= 1U << (each.slot - 1);
  }
  const std::string processed(to_string(stations::WaferOutcome::kProcessed));
  if (masks.empty() || (!lists_all && masks.size() == masks.count(processed))) return;
  std::string text;
  for (const auto& [outcome, mask] : masks)
    text += (text.empty() ? "" : "; ") + outcome + ": " + stations::format_slot_mask(mask);
  context.printer->paragraph("wafers at step " + step_cell(step.step) + ", job " +
                             cell(step.order) + (step.is_void ? " (void): " : ": ") + text);
}

void print_skipped_steps(const Context& context, const std::vector<StepRow>& steps) {
  std::map<std::string, std::map<std::int64_t, int>> counts_by_reason;
  for (const StepRow& step : steps) {
    if (step.is_skipped() && !step.is_void) ++counts_by_reason[step.skip_reason][step.step];
  }
  for (const auto& [reason, counts] : counts_by_reason) {
    std::vector<std::string> names;
    names.reserve(counts.size());
    for (const auto& [step, count] : counts) {
      names.push_back(step_cell(step) + (count > 1 ? fmt::format(" ({} times)", count) : ""));
    }
    context.printer->paragraph("skipped " + cell(names) + ": " + reason);
  }
}

void print_history(const Context& context, const std::vector<StepRow>& steps,
                   const std::vector<NoteRow>& notes, bool lists_all_values) {
  print_steps_and_notes(context, steps, notes);
  print_skipped_steps(context, steps);
  for (const StepRow& step : steps) print_outcomes(context, step, lists_all_values);
  if (const auto abridged = std::ranges::count_if(steps, &StepRow::details_omitted); abridged > 0) {
    context.line("details of " + count_text(abridged, "step", "steps") + " not shown; use --job");
  }
  for (const StepRow& step : steps) print_measurements(context, step, lists_all_values);
}

}  // namespace

void add_history_options(CLI::App& command, services::scheduling::HistoryPage& page) {
  CLI::Option* const job =
      command.add_option("--job", page.job, "show only this job's record, with all its values")
          ->type_name("N")
          ->check(CLI::PositiveNumber);
  command.add_option("--note-offset", page.note_offset, "skip the N newest notes")
      ->type_name("N")
      ->check(CLI::Range(0, 1'000'000))
      ->excludes(job);
}

void print_lot_history(const Context& context, const services::scheduling::LotDetail& lot) {
  const bool lists_all_values = lot.page.job != 0;
  if (lot.omitted_notes > 0) {
    context.line(count_text(lot.omitted_notes, "older note", "older notes") +
                 " not shown; use --note-offset " +
                 cell(lot.page.note_offset + std::ssize(lot.notes)));
  }
  print_history(context, lot.history, lot.notes, lists_all_values);
  for (const auto& group : lot.wafer_groups) {
    context.line("");
    context.line(harmless("merged from " + cell(group.lots) + ": " + cell(group.wafers)));
    if (group.incomplete) context.line("earlier steps are not available");
    if (group.omitted_notes > 0) {
      context.line(count_text(group.omitted_notes, "older note", "older notes") +
                   " not shown; see the wafers' lots");
    }
    if (group.history != lot.history) {
      print_history(context, group.history, group.notes, lists_all_values);
    } else {
      std::vector<NoteRow> own = group.notes;
      std::erase_if(
          own, [&lot](const NoteRow& note) { return std::ranges::count(lot.notes, note) > 0; });
      print_steps_and_notes(context, {}, own);
    }
  }
}

}  // namespace cohort::cli

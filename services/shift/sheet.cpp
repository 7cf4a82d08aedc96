#include "services/shift/sheet.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <span>

#include "platform/base/time_text.h"

namespace cohort::services::shift {

namespace {

constexpr const char* kUnknown = "unknown";
constexpr std::size_t kMaxOverdueNames = 30;

std::string format_duration(std::int64_t ms) {
  const std::int64_t minutes = ms / 60'000;
  if (minutes == 0) return fmt::format("{} s", ms / 1000);
  if (minutes < 60) return fmt::format("{} min", minutes);
  return fmt::format("{} h {:02} min", minutes / 60, minutes % 60);
}

/// Qualifies the text of a sum, which is only a lower bound if the record has gaps.
std::string format_sum(const Report& report, std::int64_t sum, const std::string& text) {
  if (report.gaps.empty()) return text;
  return sum == 0 ? kUnknown : "at least " + text;
}

std::string format_on_time(const Report& report) {
  if (!report.gaps.empty()) return kUnknown;
  const auto outs = report.totals.outs;
  const auto late = report.totals.late_outs;
  if (outs == 0) return "no outs";
  if (late == 0) return "100 % (0 late)";
  // Round as the console's Overview does: to one decimal place, but never up to 100 %.
  const double share = static_cast<double>(outs - late) / static_cast<double>(outs);
  return fmt::format("{:.1f} % ({} late)", std::min(std::round(share * 1000) / 10, 99.9), late);
}

std::vector<Sheet::Figure> make_figures(const Report& report) {
  const auto count = [&](std::int64_t sum) { return format_sum(report, sum, std::to_string(sum)); };
  const auto wip = [](std::optional<std::int64_t> lots) {
    return lots ? std::to_string(*lots) : kUnknown;
  };
  const Totals& totals = report.totals;
  std::vector<Sheet::Figure> figures{{"Moves", count(totals.moves)},
                                     {"Starts", count(totals.starts)},
                                     {"Outs", count(totals.outs)},
                                     {"On-time delivery", format_on_time(report)},
                                     {"WIP", wip(report.wip_start) + " → " + wip(report.wip_end)}};
  if (totals.splits > 0) figures.push_back({"Splits", count(totals.splits)});
  if (totals.removed > 0) figures.push_back({"Removed", count(totals.removed)});
  if (totals.undone > 0) figures.push_back({"Undone", count(totals.undone)});
  return figures;
}

Sheet::Section note_section(const Report& report, const TimeFormatter& format_time) {
  Sheet::Section section{"Handover notes", {"Signed", "By", "Note"}};
  for (const Note& note : report.notes) {
    section.rows.push_back({{format_time(note.at), note.who, note.text}});
  }
  return section;
}

Sheet::Section station_section(const Report& report) {
  Sheet::Section section{"Stations down",
                         {"Station", "Status", "Type", "Outages", "Downtime", "Reason"}};
  for (const Downtime& row : report.downtime) {
    const auto is_ongoing = [&row](const Downtime& other) {
      return other.ongoing_ms && other.station == row.station;
    };
    std::string status = std::ranges::any_of(report.downtime, is_ongoing) ? "ended" : "back up";
    if (row.ongoing_ms) status = "down for " + format_duration(*row.ongoing_ms);
    if (!report.to_ms) status = kUnknown;
    const std::string type = row.state == "scheduled-down"     ? "PM"
                             : row.state == "unscheduled-down" ? "unscheduled"
                                                               : row.state;
    section.rows.push_back(
        {{row.station, status, type, std::to_string(row.count),
          format_sum(report, row.down_ms, format_duration(row.down_ms)), row.reason},
         row.ongoing_ms.has_value()});
  }
  return section;
}

Sheet::Section hold_section(const Report& report) {
  Sheet::Section section{"Holds", {"Lot", "Status", "Reason"}};
  for (const Hold& hold : report.holds) {
    section.rows.push_back({{hold.lot, hold.status, hold.reason}, hold.is_active()});
  }
  return section;
}

Sheet::Section overdue_section(const Report& report) {
  Sheet::Section section{.title = "Overdue lots", .remark = report.overdue ? "None" : "Unknown"};
  if (!report.overdue || report.overdue->empty()) return section;
  const std::span lots(*report.overdue);
  const std::size_t shown = std::min(lots.size(), kMaxOverdueNames);
  section.title += fmt::format(" ({})", lots.size());
  section.remark = fmt::format("{}", fmt::join(lots.first(shown), ", "));
  if (shown < lots.size()) section.remark += fmt::format(" and {} more", lots.size() - shown);
  return section;
}

Sheet::Section host_section(const Report& report, const TimeFormatter& format_time) {
  Sheet::Section section{"Host outages", {"Host", "Status", "Type", "Since", "Duration", "Reason"}};
  for (const HostOutage& row : report.hosts) {
    const WallTime end = row.to.value_or(report.to);
    section.rows.push_back(
        {{row.host, row.to ? "back up" : "down", row.kind,
          row.from ? format_time(*row.from) : kUnknown,
          row.from ? format_duration((end.ns - row.from->ns) / 1'000'000) : kUnknown, row.reason},
         !row.to});
  }
  return section;
}

Sheet::Section gap_section(const Report& report, const TimeFormatter& format_time) {
  Sheet::Section section{"Not recorded", {"From", "To"}};
  for (const Gap& gap : report.gaps) {
    section.rows.push_back({{format_time(gap.from), format_time(gap.to)}});
  }
  return section;
}

}  // namespace

Sheet make_sheet(const Report& report, const TimeFormatter& format_time) {
  Sheet sheet;
  sheet.title = "Shift report: " + report.plant;
  sheet.interval = format_time(report.from) + " to " + format_time(report.to);
  if (!report.is_real_time && report.from_ms && report.to_ms) {
    sheet.interval += fmt::format(" (plant time {} to {})", format_plant_time(*report.from_ms),
                                  format_plant_time(*report.to_ms));
  }
  if (report.expired_before.ns != 0) {
    sheet.warnings.push_back("Events before " + format_time(report.expired_before) +
                             " have expired.");
  }
  if (report.notes_expired_before.ns != 0) {
    sheet.warnings.push_back("Handover notes before " + format_time(report.notes_expired_before) +
                             " have expired.");
  }
  if (report.is_shortened) {
    sheet.warnings.push_back("Shortened: the record starts at " + format_time(report.from) + ".");
  }
  sheet.figures = make_figures(report);
  sheet.sections = {note_section(report, format_time), station_section(report),
                    hold_section(report), overdue_section(report),
                    host_section(report, format_time)};
  const bool has_expired = report.to <= report.expired_before;
  if (!report.gaps.empty() && !has_expired) {
    sheet.warnings.emplace_back("Incomplete: events may be missing. See \"Not recorded\" below.");
    sheet.sections.push_back(gap_section(report, format_time));
  }
  for (Sheet::Section& section : sheet.sections) {
    if (section.rows.size() > kMaxSectionRows) {
      section.remark =
          fmt::format("{} more not shown; use a shorter interval or cohort shift --json",
                      section.rows.size() - kMaxSectionRows);
      section.rows.resize(kMaxSectionRows);
    } else if (section.rows.empty() && section.remark.empty()) {
      const bool lists_notes = &section == &sheet.sections.front();
      const bool is_lost = lists_notes ? report.notes_expired_before.ns != 0 : has_expired;
      section.remark = is_lost ? "Expired" : report.gaps.empty() ? "None" : "None recorded";
    }
  }
  return sheet;
}

}  // namespace cohort::services::shift

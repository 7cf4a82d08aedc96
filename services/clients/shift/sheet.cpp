#include "services/clients/shift/sheet.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <span>

#include "platform/base/time_text.h"

namespace cohort::services::shift {

namespace {

constexpr const char* kUnknown = "unknown";
constexpr std::size_t kMaxLotNames = 30;
/// Maximum number of rows about the future in a section. A large fab has hundreds.
constexpr std::size_t kMaxOutlookRows = 20;
constexpr std::int64_t kUrgentQueueTimeMs = 3'600'000;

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
  Sheet::Section section{"Tools down", {"Tool", "Status", "Type", "Outages", "Downtime", "Reason"}};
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

Sheet::Section lot_name_section(const std::string& title,
                                const std::optional<std::vector<std::string>>& names) {
  Sheet::Section section{.title = title, .remark = names ? "None" : "Unknown"};
  if (!names || names->empty()) return section;
  const std::span lots(*names);
  const std::size_t shown = std::min(lots.size(), kMaxLotNames);
  section.title += fmt::format(" ({})", lots.size());
  section.remark = fmt::format("{}", fmt::join(lots.first(shown), ", "));
  if (shown < lots.size()) section.remark += fmt::format(" and {} more", lots.size() - shown);
  return section;
}

/// Keeps the open rows, which come first, and at most kMaxOutlookRows others.
void shorten_outlook(Sheet::Section& section) {
  const auto open =
      static_cast<std::size_t>(std::ranges::count_if(section.rows, &Sheet::Row::is_open));
  const std::size_t kept = std::min(open + kMaxOutlookRows, kMaxSectionRows);
  if (section.rows.size() <= kept) return;
  section.remark =
      fmt::format("{} more not shown; use cohort shift --json", section.rows.size() - kept);
  section.rows.resize(kept);
}

Sheet::Section pm_section(const std::vector<Pm>& pms) {
  Sheet::Section section{"Preventive maintenance", {"Tool", "Plan", "Status"}};
  for (const Pm& pm : pms) {
    std::string status = pm.status;
    if (pm.due_in_ms) status = "due in " + format_duration(*pm.due_in_ms);
    if (pm.due_in_wafers) {
      status =
          fmt::format("due in {} wafer{}", *pm.due_in_wafers, *pm.due_in_wafers == 1 ? "" : "s");
    }
    section.rows.push_back({{pm.station, pm.plan, status}, pm.status != Pm::kUpcoming});
  }
  shorten_outlook(section);
  return section;
}

Sheet::Section restriction_section(const std::vector<Restriction>& restrictions) {
  Sheet::Section section{"Tool restrictions", {"Tool", "Status", "Recipe", "Reason"}};
  for (const Restriction& row : restrictions) {
    section.rows.push_back({{row.station, row.status, row.recipe, row.reason}, row.is_active()});
  }
  return section;
}

Sheet::Section queue_time_section(const std::vector<QueueTime>& lots) {
  Sheet::Section section{"Queue-time limits", {"Lot", "Area", "Op", "State", "Time left"}};
  for (const QueueTime& row : lots) {
    const std::string left = row.left_ms < 0 ? "exceeded by " + format_duration(-row.left_ms)
                                             : format_duration(row.left_ms);
    const std::string op = row.operation.empty() ? fmt::format("S{}", row.step) : row.operation;
    section.rows.push_back(
        {{row.lot, row.area, op, row.state, left}, row.left_ms <= kUrgentQueueTimeMs});
  }
  shorten_outlook(section);
  return section;
}

Sheet::Section area_section(const Report& report, const std::vector<AreaFigures>& areas) {
  Sheet::Section section{"Areas",
                         {"Area", "Moves", "Outs", "WIP", "On hold", "Tools up", "Downtime"}};
  for (const AreaFigures& row : areas) {
    const bool has_tools = row.tools > 0 || row.down_ms > 0;
    section.rows.push_back(
        {{row.area, format_sum(report, row.moves, std::to_string(row.moves)),
          format_sum(report, row.outs, std::to_string(row.outs)), std::to_string(row.wip),
          std::to_string(row.held),
          has_tools ? fmt::format("{} of {}", row.tools_up, row.tools) : "",
          has_tools ? format_sum(report, row.down_ms, format_duration(row.down_ms)) : ""}});
  }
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

/// Lists what the next shift inherits before the mostly routine PMs. Omits the empty sections that
/// many plants never need.
std::vector<Sheet::Section> make_sections(const Report& report, const TimeFormatter& format_time) {
  std::vector<Sheet::Section> sections{note_section(report, format_time), station_section(report)};
  const auto add_unless_empty = [&sections](const auto& rows, const auto& make) {
    if (rows && !rows->empty()) sections.push_back(make(*rows));
  };
  sections.push_back(hold_section(report));
  if (!report.scraps.empty()) sections.push_back({"Scrapped wafers", {"Lot", "Wafers", "Reason"}});
  for (const Scrap& scrap : report.scraps)
    sections.back().rows.push_back({{scrap.lot, std::to_string(scrap.wafers), scrap.reason}});
  add_unless_empty(report.restrictions, restriction_section);
  add_unless_empty(report.queue_times, queue_time_section);
  add_unless_empty(report.hot_lots,
                   [](const auto& names) { return lot_name_section("Hot lots", names); });
  sections.push_back(lot_name_section("Overdue lots", report.overdue));
  sections.push_back(host_section(report, format_time));
  add_unless_empty(report.pms, pm_section);
  add_unless_empty(report.areas,
                   [&report](const auto& areas) { return area_section(report, areas); });
  return sections;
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
  for (const catalog::LostPeriod& period : report.lost_periods) {
    sheet.warnings.push_back("Incomplete: " + period.describe());
  }
  if (report.is_shortened) {
    sheet.warnings.push_back("Shortened: the record starts at " + format_time(report.from) + ".");
  }
  if (!report.area.empty()) {
    const bool is_unused =
        report.areas && std::ranges::count(*report.areas, report.area, &AreaFigures::area) == 0;
    sheet.warnings.push_back(
        is_unused ? fmt::format("Area {} has no tools or lots; see \"Areas\" below.", report.area)
                  : fmt::format("Tools and lots are listed for {} only. Totals, notes and hosts "
                                "cover the whole plant.",
                                report.area));
  }
  sheet.figures = make_figures(report);
  sheet.sections = make_sections(report, format_time);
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

#include "deploy/driver/text_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <vector>

namespace cohort::deploy {
namespace {

using ReportRows = std::vector<std::vector<std::string>>;

/// Longer tables are cut to kExcerptRows, so that the verdict stays in view.
constexpr std::size_t kMaxTableRows = 64;
constexpr std::size_t kExcerptRows = 10;

/// Formats a table, or returns an empty string if `rows` contains only the header row. `alignment`
/// has an 'l' (left) or 'r' (right) for each column.
std::string format_table(std::string_view alignment, const ReportRows& rows) {
  if (rows.size() < 2) return {};
  std::vector<std::size_t> widths(alignment.size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string text = "\n";
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      text += alignment[i] == 'l' ? fmt::format("{:<{}}  ", row[i], widths[i])
                                  : fmt::format("{:>{}}  ", row[i], widths[i]);
    }
    text.erase(text.find_last_not_of(' ') + 1);
    text += '\n';
  }
  return text;
}

std::string format_excerpt(std::string_view alignment, ReportRows rows) {
  const std::size_t count = rows.size() - 1;
  if (count <= kMaxTableRows) return format_table(alignment, rows);
  rows.resize(1 + kExcerptRows);
  return format_table(alignment, rows) +
         fmt::format("and {} more; --json lists them all\n", count - kExcerptRows);
}

std::string format_count(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string format_verdict(const RunRecord& record) {
  if (!record.problems.empty()) {
    std::string text =
        fmt::format("Failed: {}.\n", format_count(record.problems.size(), "problem"));
    for (const std::string& problem : record.problems) text += "PROBLEM: " + problem + "\n";
    return text;
  }
  std::size_t skipped = 0;
  std::int64_t reworks = 0;
  for (const LotRecord& lot : record.lots) {
    skipped += lot.skipped.size();
    reworks += lot.reworks;
  }
  std::string text =
      fmt::format("Passed: {} of {} lots completed, with no {}step skipped or repeated.\n",
                  record.finished, record.planned, skipped > 0 ? "required " : "");
  if (skipped > 0 || reworks > 0) {
    text +=
        fmt::format("Steps skipped by a rule or an operator: {}. Reworks: {}.\n", skipped, reworks);
  }
  if (!record.kills.empty()) {
    text += fmt::format("Production continued through {}.\n",
                        format_count(record.kills.size(), "injected failure"));
  }
  return text;
}

std::string format_failures(const RunRecord& record) {
  ReportRows rows{{"Killed", "At", "Failover", "Restored"}};
  for (const Kill& kill : record.kills) {
    rows.push_back(
        {kill.host.empty() ? kill.what : "host " + kill.host, fmt::format("{:.0f} s", kill.after_s),
         kill.taken_over_s < 0 ? "-" : fmt::format("{:.2f} s", kill.taken_over_s),
         kill.whole_again_s < 0 ? "never" : fmt::format("{:.1f} s", kill.whole_again_s)});
  }
  return format_table("lrrr", rows);
}

std::string host_name(const RunRecord& record, std::int64_t site) {
  const auto found = std::ranges::find(record.daemons, site, &DaemonRecord::site);
  return found == record.daemons.end() ? fmt::format("site {}", site) : found->host;
}

std::string format_failovers(const RunRecord& record) {
  ReportRows rows{{"Failover", "Job", "Lots", "From", "To"}};
  for (const Takeover& failover : record.takeovers) {
    rows.push_back({failover.service,
                    (failover.kind == "move" ? "transfer to " : "step ") + failover.step,
                    failover.lots, host_name(record, failover.from_site),
                    host_name(record, failover.to_site)});
  }
  return format_excerpt("lllll", std::move(rows));
}

std::string format_hosts(const RunRecord& record) {
  ReportRows rows{{"Host", "Site", "Restarts", "Hosts connected"}};
  for (const DaemonRecord& daemon : record.daemons) {
    const bool replied = daemon.member_count > 0;
    rows.push_back({daemon.host, std::to_string(daemon.site),
                    replied ? std::to_string(daemon.incarnation - 1) : "-",
                    replied ? fmt::format("{} of {}", daemon.member_count, record.daemons.size())
                            : "no reply"});
  }
  return format_table("lrrr", rows);
}

std::string format_production(const RunRecord& record) {
  return format_table(
      "rrrrr",
      {{"Starts", "Outs", "Mean cycle time", "Partial batches", "Queue-time violations"},
       {std::to_string(record.released), std::to_string(record.finished),
        fmt::format("{:.1f} h", record.mean_cycle_time_h), std::to_string(record.short_batches),
        std::to_string(record.queue_limits_exceeded)}});
}

std::string format_stations(const RunRecord& record) {
  ReportRows rows{{"Station", "Jobs", "Utilization"}};
  std::vector<StationRecord> stations = record.stations;
  if (stations.size() > kMaxTableRows)
    std::ranges::sort(stations, std::greater(), &StationRecord::utilisation);
  for (const StationRecord& station : stations) {
    rows.push_back({station.name, std::to_string(station.jobs),
                    fmt::format("{:.1f} %", 100 * station.utilisation)});
  }
  return format_excerpt("lrr", std::move(rows));
}

std::string format_forecast(const RunRecord& record) {
  ReportRows rows{{"Product", "Lots", "Forecast cycle time", "Actual", "Difference"}};
  for (const ForecastRow& row : forecast_rows(record)) {
    rows.push_back({row.product, std::to_string(row.lots), fmt::format("{:.1f} h", row.forecast_h),
                    fmt::format("{:.1f} h", row.happened_h),
                    fmt::format("{:+.1f} %", 100 * row.difference())});
  }
  const std::string table = format_table("lrrrr", rows);
  if (!fell_behind_forecast(record)) return table;
  return table +
         fmt::format(
             "Warning: cycle times are far above the forecast, so the plant probably fell behind "
             "its clock.\n"
             "At {:.0f} times real time, every second that it needs to react or to recover from a\n"
             "failure adds {:.0f} minutes. Use a lower --clock-factor, or a less busy machine.\n",
             record.clock_factor, record.clock_factor / 60);
}

std::string format_totals(const RunRecord& record) {
  return format_table(
      "ll", {{"Plant time:", fmt::format("{:.1f} h at {:.0f} times real time", record.plant_time_h,
                                         record.clock_factor)},
             {"Run time:", fmt::format("{:.0f} s", record.wall_s)},
             {"Service restarts:", std::to_string(record.restarts.size())},
             {"Duplicate jobs rejected:", std::to_string(record.duplicates_refused)},
             {"Consistency check:",
              record.checkers.empty() ? "runs when the plant stops" : record.checkers}});
}

}  // namespace

std::string to_text(const RunRecord& record) {
  // Production figures are unavailable if the run ended early.
  const std::string production = record.planned == 0 ? "" : format_production(record);
  return "\n" + format_verdict(record) + format_failures(record) + format_failovers(record) +
         format_hosts(record) + production + format_stations(record) + format_forecast(record) +
         format_totals(record);
}

}  // namespace cohort::deploy

/// history members: compares the members of the sensor store, and shows each site's retention.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "services/clients/retention/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/history/store_comparison.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using sensors::MemberDigest;
using services::retention::ClassReport;
using wire::Message;

struct MembersReport {
  std::vector<MemberDigest> members;
  StoreComparison comparison;
  std::vector<ClassReport> classes;  ///< Sorted by site; a site's readings come first.
};

struct StoreGrowth {
  double bytes_per_day = 0;
  std::string outlook = std::string(kNothing);  ///< When the budget or the disk will be full.
};

StoreGrowth estimate_store_growth(const MembersReport& report, const MemberDigest& member) {
  StoreGrowth growth;
  std::optional<double> days_until_full;
  for (const ClassReport& each : report.classes) {
    if (each.site != member.member.site() || each.name == "record") continue;
    growth.bytes_per_day += each.state.bytes_per_day;
    if (each.name == "readings") days_until_full = each.forecast.days_until_full;
  }
  if (!days_until_full) return growth;
  const double disk_days = static_cast<double>(member.room.free_bytes) / growth.bytes_per_day;
  const double days = std::min(disk_days, *days_until_full);
  growth.outlook = (disk_days < *days_until_full ? "disk full " : "budget full ") +
                   (days < 1 ? "now, or within a day" : "in " + sensors::format_days(days));
  return growth;
}

const char* retention_risk_name(sensors::RetentionRisk risk) {
  if (risk == sensors::RetentionRisk::kNone) return "ok";
  return risk == sensors::RetentionRisk::kSoon ? "at-risk" : "cut-short";
}

Message class_report_json(const ClassReport& report) {
  const sensors::RetentionState& state = report.state;
  Message row;
  row.set("site", int{report.site.value}).set("class", report.name).set("bytes", report.bytes);
  row.set("budget_bytes", state.budget_bytes);
  row.set("bytes_per_day", static_cast<std::int64_t>(state.bytes_per_day));
  row.set("min_days", state.min_days).set("max_days", state.max_days);
  row.set("oldest_ns", report.oldest.ns).set("complete_from_ns", state.complete_from.ns);
  if (report.forecast.days_that_fit) row.set("days_that_fit", *report.forecast.days_that_fit);
  return row.set("status", retention_risk_name(report.forecast.risk));
}

bool is_being_repaired(const MemberDigest& member) {
  return member.classes && member.classes->damaged_from;
}

void print_members_json(const Context& context, const MembersReport& report) {
  for (std::size_t index = 0; index < report.members.size(); ++index) {
    const MemberDigest& member = report.members[index];
    const sensors::HourDigest held = sensors::total(member.hours);
    const StoreGrowth growth = estimate_store_growth(report, member);
    Message row;
    row.set("site", int{member.member.site().value}).set("whole", member.is_whole);
    row.set("readings", held.readings).set("events", held.events);
    row.set("digest", fmt::format("{:016x}", report.comparison.checksums[index]));
    row.set("stations", fmt::format("{}", fmt::join(member.stations, " ")));
    row.set("bytes", member.room.bytes).set("free_bytes", member.room.free_bytes);
    row.set("bytes_a_day", static_cast<std::int64_t>(growth.bytes_per_day));
    row.set("readings_kept", member.room.readings_kept).set("room", growth.outlook);
    row.set("damaged", is_being_repaired(member));
    row.set("readings_compared_from_ns", report.comparison.compared_from.readings.ns);
    row.set("results_compared_from_ns", report.comparison.compared_from.results.ns);
    // Scripts expect one line per store, so the first line also covers the sites without a store.
    Message::List classes;
    for (const ClassReport& each : report.classes) {
      const bool has_store = std::ranges::any_of(report.members, [&each](const MemberDigest& any) {
        return any.member.site() == each.site;
      });
      if (has_store ? each.site == member.member.site() : index == 0) {
        classes.push_back(class_report_json(each));
      }
    }
    context.line(row.set("classes", std::move(classes)).to_json());
  }
}

Table make_stores_table(const Context& context, const MembersReport& report) {
  Table table("SITE|STORE|>READINGS|>EVENTS|>SIZE|CAPACITY|DIGEST|STATIONS");
  for (std::size_t index = 0; index < report.members.size(); ++index) {
    const MemberDigest& member = report.members[index];
    const sensors::HourDigest held = sensors::total(member.hours);
    const char* const state = member.is_whole ? "in sync" : "catching up";
    table.row({site_text(member.member.site(), context.plant()),
               is_being_repaired(member) ? "repairing" : state, std::to_string(held.readings),
               std::to_string(held.events), sensors::format_bytes(member.room.bytes),
               estimate_store_growth(report, member).outlook,
               fmt::format("{:016x}", report.comparison.checksums[index]),
               member.stations.empty() ? std::string(kNothing)
                                       : fmt::format("{}", fmt::join(member.stations, " "))});
  }
  return table;
}

Table make_retention_table(const Context& context, const MembersReport& report) {
  const auto size = [](std::int64_t bytes) {
    return bytes > 0 ? sensors::format_bytes(bytes) : std::string(kNothing);
  };
  const auto period = [](double days) {
    return days > 0 ? sensors::format_days(days) : std::string(kNothing);
  };
  Table table("SITE|CLASS|>SIZE|>BUDGET|>PER DAY|>FITS|MINIMUM|OLDEST|EXPIRED BEFORE");
  for (const ClassReport& each : report.classes) {
    const sensors::RetentionState& state = each.state;
    std::string minimum = period(static_cast<double>(state.min_days));
    if (each.forecast.risk == sensors::RetentionRisk::kSoon) minimum += " (at risk)";
    if (each.forecast.risk == sensors::RetentionRisk::kCutShort) minimum += " (cut short)";
    table.row({site_text(each.site, context.plant()), each.name, size(each.bytes),
               size(state.budget_bytes), size(static_cast<std::int64_t>(state.bytes_per_day)),
               period(each.forecast.days_that_fit.value_or(0)), minimum, text_of(each.oldest),
               text_of(state.complete_from)});
  }
  return table;
}

std::string format_agreement(const StoreComparison& comparison) {
  const auto since = [](WallTime from) {
    return from.ns == 0 ? std::string() : " from " + moment_text(from);
  };
  const auto& from = comparison.compared_from;
  if (from.readings == from.results) {
    return "all members have the same readings and results" + since(from.readings);
  }
  return fmt::format("all members have the same readings{}, and the same results{}",
                     since(from.readings), since(from.results));
}

task::Task<Exit> show_members(Context context) {
  auto members = co_await store_of(context).members();
  if (!members) co_return failed(context, members.error(), false);
  const WallTime now = wall_now();
  const auto records = co_await services::retention::report_records(context.process(), now);
  MembersReport report;
  report.members = std::move(*members);
  report.comparison = compare_stores(report.members);
  for (const MemberDigest& member : report.members) {
    std::ranges::move(services::retention::report_store(member, now),
                      std::back_inserter(report.classes));
  }
  report.classes.insert(report.classes.end(), records.reports.begin(), records.reports.end());
  std::ranges::sort(report.classes, {}, [](const ClassReport& each) {
    return std::tuple(each.site, each.name == "record", std::string_view(each.name));
  });
  if (context.json) {
    print_members_json(context, report);
  } else {
    context.printer->table(make_stores_table(context, report));
    context.line("");
    context.printer->table(make_retention_table(context, report));
    for (const SiteId site : records.unavailable) {
      context.line(fmt::format("the recorder at {} did not report its size",
                               site_text(site, context.plant())));
    }
  }
  const std::set<std::int64_t>& hours = report.comparison.differing_hours;
  if (hours.empty()) {
    if (!context.json) context.line(format_agreement(report.comparison));
    co_return Exit::kOk;
  }
  context.printer->problem(
      fmt::format("the stores differ in {} one-hour blocks, starting at {}; the members are "
                  "catching up, so try again later",
                  hours.size(), moment_text({*hours.begin() * sensors::kHourNs})));
  co_return Exit::kRefused;
}

}  // namespace

void add_history_members(CLI::App& history, Invocation& invocation) {
  history
      .add_subcommand("members",
                      "Compare the members of the sensor store, and show how many days of history "
                      "fit at each site")
      ->callback([&invocation] { invocation.run = show_members; });
}

}  // namespace cohort::cli

#include "services/planning/simulation/tables/smt2020_downtime.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <vector>

namespace cohort::services::simulation {
namespace {

/// A line of downcal.txt or pmcal.txt.
struct Down {
  Maintenance maintenance;
  Breakdowns breakdowns;
};

constexpr std::int64_t kMaxWafers = 1'000'000'000;

/// Combines two independent causes of failure into one with the same failure rate and downtime.
/// Requires: both have a positive MTBF and time to first failure.
Breakdowns combine(const Breakdowns& a, const Breakdowns& b) {
  const auto rate = [](Ms mean) { return 1 / static_cast<double>(mean); };
  const auto round = [](double time) { return std::max<Ms>(1, std::llround(time)); };
  const double between = 1 / (rate(a.between) + rate(b.between));
  const double downtime = static_cast<double>(a.repair) * rate(a.between) +
                          static_cast<double>(b.repair) * rate(b.between);
  return {.first = round(1 / (rate(a.first) + rate(b.first))),
          .between = round(between),
          .repair = round(downtime * between)};
}

void add_breakdowns(const SmtRow& row, const Breakdowns& added, ToolGroup& group) {
  if (added.first == 0) return row.warn("FOA", "a time of 0 disables this breakdown calendar");
  if (added.between == 0) return row.fault("CALNAME", "the calendar has no MTTF");
  if (group.breakdowns.first == 0) {
    group.breakdowns = added;
    return;
  }
  group.breakdowns = combine(group.breakdowns, added);
  row.warn("CALNAME", fmt::format("group {} has several breakdown calendars; they are combined "
                                  "into one with the same failure rate and downtime",
                                  group.name));
}

void attach(const SmtRow& row, const std::map<std::string_view, Down>& downs,
            const GroupNames& names, Fab& fab) {
  const auto down = downs.find(row.text("CALNAME"));
  if (down == downs.end()) {
    return row.fault("CALNAME", fmt::format("'{}' is in neither downcal.txt nor pmcal.txt",
                                            row.text("CALNAME")));
  }
  std::vector<std::uint16_t> groups;
  const auto group = names.groups.find(row.text("RESNAME"));
  if (row.text("RESTYPE") == "stnfam" && group != names.groups.end())
    groups.push_back(group->second);
  if (row.text("RESTYPE") == "stngrp") {
    const auto [first, last] = names.areas.equal_range(row.text("RESNAME"));
    for (auto at = first; at != last; ++at) groups.push_back(at->second);
  }
  if (groups.empty()) {
    return row.fault("RESNAME",
                     fmt::format("unknown {} '{}'", row.text("RESTYPE"), row.text("RESNAME")));
  }
  const bool breaks = row.text("CALTYPE") == "down";
  if (!breaks) row.expect("CALTYPE", "pm");
  row.expect("FOADIST", breaks ? "exponential" : "constant");
  Breakdowns breakdowns = down->second.breakdowns;
  Maintenance maintenance = down->second.maintenance;
  if (breaks) {
    breakdowns.first = row.length("FOA", "FOAUNITS").value_or(breakdowns.between);
  } else if (maintenance.by_wafers) {
    maintenance.first = row.integer("FOA", 0, kMaxWafers).value_or(maintenance.period);
  } else {
    maintenance.first = row.length("FOA", "FOAUNITS").value_or(maintenance.period);
  }
  for (const std::uint16_t number : groups) {
    if (breaks) {
      add_breakdowns(row, breakdowns, fab.groups[number]);
    } else {
      fab.groups[number].maintenance.push_back(maintenance);
    }
  }
}

}  // namespace

void read_downs(SmtDataSet& data, const GroupNames& names, Fab& fab) {
  const auto attached = data.read(data.select("ATTACH_FILES", "attach.txt"),
                                  {.required = {"CALNAME", "CALTYPE", "RESTYPE", "RESNAME", "FOA"},
                                   .optional = {"FOADIST", "FOAUNITS"}});
  if (attached.empty()) return;
  std::map<std::string_view, Down> downs;
  const auto breakdowns =
      data.read(data.select("DOWNCAL_FILES", "downcal.txt"),
                {.required = {"DOWNCALNAME", "MTTF", "MTTFUNITS", "MTTR", "MTTRUNITS"},
                 .optional = {"DOWNCALTYPE", "MTTFDIST", "MTTRDIST"}});
  for (const SmtRow& row : breakdowns) {
    row.expect("DOWNCALTYPE", "mttf_by_cal");
    for (const std::string_view column : {"MTTFDIST", "MTTRDIST"}) {
      if (row.text(column) != "exponential")
        row.fault(column, "only the exponential distribution is supported");
    }
    downs[row.text("DOWNCALNAME")].breakdowns = {
        .first = 0,
        .between = row.length("MTTF", "MTTFUNITS").value_or(0),
        .repair = row.length("MTTR", "MTTRUNITS").value_or(0)};
  }
  const auto upkeep =
      data.read(data.select("PMCAL_FILES", "pmcal.txt"),
                {.required = {"PMCALNAME", "PMCALTYPE", "MTBPM", "MTBPMUNITS", "MTTR", "MTTRUNITS"},
                 .optional = {"MTTRDIST", "MTTR2"}});
  for (const SmtRow& row : upkeep) {
    Maintenance& maintenance = downs[row.text("PMCALNAME")].maintenance;
    maintenance.by_wafers = row.text("PMCALTYPE") == "mtbpm_by_pieces";
    maintenance.period = maintenance.by_wafers ? row.integer("MTBPM", 1, kMaxWafers).value_or(1)
                                               : row.length("MTBPM", "MTBPMUNITS").value_or(1);
    if (!maintenance.by_wafers) row.expect("PMCALTYPE", "mtbpm_by_cal");
    maintenance.length = row.distribution("MTTRDIST", "MTTR", "MTTRUNITS");
    if (maintenance.period <= 0 || !row.has("MTBPM"))
      row.fault("MTBPM", "the period must be positive");
  }
  for (const SmtRow& row : attached) attach(row, downs, names, fab);
}

}  // namespace cohort::services::simulation

#include "services/plant_book/dispatching/loads.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "services/plant_book/dispatching/fab_calendar.h"
#include "services/plant_book/dispatching/route_flow.h"

namespace cohort::services::simulation {
namespace {

double days_in(Ms time) {
  return static_cast<double>(time) / kDay;
}

int lots_per_job(const ToolGroup& group, const Step& step, int wafers) {
  if (group.kind != GroupKind::kBatch) return 1;
  return std::max(1,
                  step.max_batch_wafers / batch_slots(group, static_cast<std::uint16_t>(wafers)));
}

/// A group's daily demand. Times are in tool-days per day, summed over all tools.
struct GroupDemand {
  double lots = 0;
  double wafers = 0;
  double jobs = 0;
  double process = 0;
  double setup = 0;
  double avoidable_setup = 0;
  double wafer_pm = 0;    ///< PM that is triggered by wafer counts.
  double fixed_down = 0;  ///< Repairs and calendar PM, which do not depend on the starts.
  double on_shift = 1;    ///< Fraction of total time in which the tools can run.
};

/// Returns the lot starts per day for each lot size.
std::map<int, double> starts_by_size(const LotType& type, Ms horizon) {
  if (type.listed.empty()) return {{type.wafers, starts_per_day(type, horizon)}};
  std::map<int, double> starts;
  for (const ListedLot& lot : type.listed) {
    if (lot.start < horizon) starts[lot.wafers] += 1 / days_in(horizon);
  }
  return starts;
}

bool avoids_setups(const ToolGroup& group, Rule rule) {
  return group.same_setup_first || rule == Rule::kLeastSetup || rule == Rule::kPlannedClock ||
         rule == Rule::kTardinessAndSetupCost;
}

/// Adds the setup times. The previous lot's setup is assumed to be independent of the next lot's.
void add_setup_demand(const Fab& fab, const std::vector<double>& lots_at_step, Rule rule,
                      std::vector<GroupDemand>& demand) {
  std::vector<double> lots_by_setup(fab.setups.size());
  std::vector<double> lots_by_group(fab.groups.size());
  for (std::size_t at = 0; at < fab.steps.size(); ++at) {
    if (fab.steps[at].setup == 0) continue;
    lots_by_setup[fab.steps[at].setup] += lots_at_step[at];
    lots_by_group[fab.steps[at].group] += lots_at_step[at];
  }
  const auto probability = [&](std::uint16_t setup) {
    const double lots = lots_by_setup[setup];
    return lots > 0 ? lots / lots_by_group[fab.setups[setup].group] : 0;
  };
  std::vector<Ms> default_ms(fab.setups.size());
  for (const Changeover& change : fab.changeovers) {
    if (change.from == 0) default_ms[change.to] = change.length;
  }
  // The mean difference from the default that sequence-dependent setup times cause.
  std::vector<double> correction(fab.setups.size());
  for (const Changeover& change : fab.changeovers) {
    if (change.from == 0 || change.from == change.to) continue;
    correction[change.to] +=
        probability(change.from) * days_in(change.length - default_ms[change.to]);
  }
  for (std::size_t at = 0; at < fab.steps.size(); ++at) {
    const Step& step = fab.steps[at];
    if (step.setup == 0) continue;
    const double change = step.setup_always ? 1 : 1 - probability(step.setup);
    double time = step.setup_ms >= 0
                      ? change * days_in(step.setup_ms)
                      : change * days_in(default_ms[step.setup]) + correction[step.setup];
    // A minimum run of n lots lengthens the mean run from 1 / change to n - 1 + 1 / change.
    if (!step.setup_always) time /= 1 + change * std::max(0, fab.setups[step.setup].min_lots - 1);
    const bool is_avoidable = !step.setup_always && avoids_setups(fab.groups[step.group], rule);
    GroupDemand& group = demand[step.group];
    (is_avoidable ? group.avoidable_setup : group.setup) += lots_at_step[at] * time;
  }
}

/// Returns the fraction of total time in which the group's tools can run. An unattended tool also
/// runs until the last job of each shift ends.
double running_share(const Fab& fab, const ToolGroup& group, const GroupDemand& demand,
                     Ms horizon) {
  const WorkCalendar calendar = calendar_of(fab, group.hours);
  if (calendar.is_continuous() || group.attendance != Attendance::kUnattended || demand.jobs == 0) {
    return calendar.share(0, horizon);
  }
  const Ms job = std::max<Ms>(1, std::llround(demand.process / demand.jobs * kDay));
  const Ms end = (horizon + stations::kPlantWeek - 1) / stations::kPlantWeek * stations::kPlantWeek;
  Ms running = 0;
  for (Ms time = calendar.next_open(0); time < end; time = calendar.next_open(time)) {
    const Ms length = (calendar.shift_from(time).end_ms - time + job - 1) / job * job;
    running += std::min(length, end - time);
    time += length;
  }
  return days_in(running) / days_in(end);
}

void add_downtime_demand(const ToolGroup& group, GroupDemand& demand) {
  if (const Breakdowns& breakdowns = group.breakdowns; breakdowns.first > 0) {
    demand.fixed_down += group.tools * demand.on_shift * days_in(breakdowns.repair) /
                         days_in(breakdowns.between + breakdowns.repair);
  }
  for (const Maintenance& pm : group.maintenance) {
    if (pm.by_wafers) {
      demand.wafer_pm += demand.wafers / static_cast<double>(pm.period) * days_in(pm.length.mean);
    } else {
      demand.fixed_down += group.tools * days_in(pm.length.mean) / days_in(pm.period);
    }
  }
}

ResourceLoad group_load(const Fab& fab, std::uint16_t index, const GroupDemand& demand) {
  const ToolGroup& group = fab.groups[index];
  const double tools = group.tools;
  const double available = std::max(0.0, tools * demand.on_shift - demand.fixed_down);
  const double required = demand.process + demand.setup + demand.wafer_pm;
  ResourceLoad load{
      .name = group.name,
      .index = index,
      .count = group.tools,
      .lots_per_day = demand.lots,
      .productive = demand.process / tools,
      .setup = demand.setup / tools,
      .avoidable_setup =
          std::max(0.0, std::min(available - required, demand.avoidable_setup)) / tools,
      .unavailable = 1 - (available - demand.wafer_pm) / tools};
  if (required > 0) {
    load.load = available > 0 ? required / available : ResourceLoad::kUnlimited;
    load.max_factor = available / required;
  }
  return load;
}

/// Work for a set of crews, in person-days per day.
struct CrewWork {
  double variable = 0;  ///< Work that is proportional to the starts.
  double fixed = 0;
};

/// Crews that share their work evenly.
struct CrewPool {
  unsigned crews = 0;
  CrewWork work = {};
  double available = 0;

  double load() const { return (work.variable + work.fixed) / available; }
};

/// Returns the subset of `remaining` with the highest load from work that no other remaining crew
/// can take over. There are at most kMaxCrews crews, so all subsets are tried.
CrewPool find_busiest_pool(const std::map<CrewSet, CrewWork>& work,
                           const std::vector<double>& available, unsigned remaining) {
  CrewPool busiest;
  for (unsigned crews = remaining; crews != 0; crews = (crews - 1) & remaining) {
    CrewPool pool{.crews = crews};
    for (std::size_t at = 0; at < available.size(); ++at) {
      if ((crews >> at & 1U) != 0) pool.available += available[at];
    }
    for (const auto& [qualified, amount] : work) {
      if ((qualified & crews) == 0 || (qualified & remaining & ~crews) != 0) continue;
      pool.work.variable += amount.variable;
      pool.work.fixed += amount.fixed;
    }
    if (busiest.crews == 0 || pool.load() > busiest.load()) busiest = pool;
  }
  return busiest;
}

double pool_max_factor(const Fab& fab, const CrewPool& pool,
                       const std::vector<ResourceLoad>& loads) {
  double factor = ResourceLoad::kUnlimited;
  if (pool.work.fixed < pool.available) {
    return pool.work.variable > 0 ? (pool.available - pool.work.fixed) / pool.work.variable
                                  : factor;
  }
  // Repairs alone saturate the crews, so the uptime of their tools falls in proportion.
  for (const ResourceLoad& load : loads) {
    if (load.is_crew || (fab.groups[load.index].repairers & pool.crews) == 0) continue;
    factor = std::min(factor, load.max_factor / pool.load());
  }
  return factor;
}

void add_crew_loads(const Fab& fab, const std::vector<GroupDemand>& demand, Ms horizon,
                    std::vector<ResourceLoad>& loads) {
  std::map<CrewSet, CrewWork> work;
  for (const ResourceLoad& load : loads) {
    const ToolGroup& group = fab.groups[load.index];
    const GroupDemand& needs = demand[load.index];
    const double handling = group.attendance == Attendance::kHandsOn
                                ? needs.process
                                : needs.jobs * days_in(group.load + group.unload);
    work[group.loaders].variable += handling + needs.setup;
    work[group.repairers].variable += needs.wafer_pm;
    work[group.repairers].fixed += needs.fixed_down;
  }
  std::vector<double> available(fab.crews.size());
  for (std::size_t at = 0; at < available.size(); ++at) {
    available[at] = fab.crews[at].people * crew_availability(fab, at, 0, horizon);
  }
  for (unsigned remaining = (1U << fab.crews.size()) - 1; remaining != 0;) {
    const CrewPool pool = find_busiest_pool(work, available, remaining);
    remaining &= ~pool.crews;
    for (std::size_t at = 0; at < available.size(); ++at) {
      if ((pool.crews >> at & 1U) == 0) continue;
      const double availability = available[at] / fab.crews[at].people;
      loads.push_back({.name = fab.crews[at].name,
                       .is_crew = true,
                       .index = static_cast<std::uint16_t>(at),
                       .count = fab.crews[at].people,
                       .productive = pool.load() * availability,
                       .unavailable = 1 - availability,
                       .load = pool.load(),
                       .max_factor = pool_max_factor(fab, pool, loads)});
    }
  }
}

}  // namespace

double tool_ms(const ToolGroup& group, const Step& step, int wafers) {
  const int lots = lots_per_job(group, step, wafers);
  const auto job =
      static_cast<double>(process_time(step, lots * wafers).mean + group.load + group.unload);
  const Ms interval = group.kind == GroupKind::kCascading ? interval_ms(step, wafers) : 0;
  // A cascading tool holds at most two lots, however short its interval is.
  return interval > 0 ? std::max(static_cast<double>(interval), job / 2) : job / lots;
}

double crew_availability(const Fab& fab, std::size_t index, Ms from, Ms to) {
  const Crew& crew = fab.crews[index];
  const double breaks =
      crew.break_every > 0 ? days_in(crew.break_length) / days_in(crew.break_every) : 0;
  return crew_calendar(fab, index).share(from, to) * (1 - breaks);
}

std::optional<double> Capacity::max_factor() const {
  if (resources.empty() || std::isinf(resources.front().max_factor)) return std::nullopt;
  return resources.front().max_factor;
}

Capacity analyze_capacity(const Fab& fab, const CapacityOptions& options) {
  Capacity capacity;
  const std::vector<double> visits = expected_visits(fab);
  std::vector<double> lots_at_step(fab.steps.size());
  std::vector<GroupDemand> demand(fab.groups.size());
  for (const LotType& type : fab.lots) {
    const Route& route = fab.routes[type.route];
    for (const auto& [wafers, starts] : starts_by_size(type, options.horizon)) {
      capacity.lots_per_week += 7 * starts;
      capacity.wafers_per_week += 7 * starts * wafers;
      for (std::uint32_t at = route.first; at < route.first + route.steps; ++at) {
        const Step& step = fab.steps[at];
        const ToolGroup& group = fab.groups[step.group];
        const double lots = starts * visits[at];
        lots_at_step[at] += lots;
        demand[step.group].lots += lots;
        demand[step.group].wafers += lots * wafers;
        demand[step.group].jobs += lots / lots_per_job(group, step, wafers);
        demand[step.group].process += lots * tool_ms(group, step, wafers) / kDay;
      }
    }
  }
  add_setup_demand(fab, lots_at_step, options.rule, demand);
  for (std::uint16_t at = 0; at < fab.group_count(); ++at) {
    if (fab.groups[at].kind == GroupKind::kWait) continue;
    if (!options.observed_setup_ms.empty() && !avoids_setups(fab.groups[at], options.rule)) {
      const double observed = demand[at].lots * options.observed_setup_ms[at] / kDay;
      demand[at].setup = std::max(demand[at].setup, observed);
    }
    demand[at].on_shift = running_share(fab, fab.groups[at], demand[at], options.horizon);
    add_downtime_demand(fab.groups[at], demand[at]);
    capacity.resources.push_back(group_load(fab, at, demand[at]));
  }
  add_crew_loads(fab, demand, options.horizon, capacity.resources);
  std::ranges::sort(capacity.resources, {}, [](const ResourceLoad& load) {
    return std::tuple(load.max_factor, -load.load, load.is_crew, load.index);
  });
  return capacity;
}

std::vector<std::string> load_warnings(const Fab& fab, const Capacity& capacity) {
  std::vector<std::string> warnings;
  for (const ResourceLoad& load : capacity.resources) {
    std::string text;
    if (std::isinf(load.load)) {
      text = "overloaded: repairs and PM take up all of its working hours";
    } else if (load.is_overloaded()) {
      text = fmt::format("overloaded: {} need {:.1f} % of its capacity",
                         load.is_crew ? "its tools" : "the planned starts", 100 * load.load);
    } else if (!load.is_crew && load.lots_per_day == 0) {
      text = "not used by any started lot";
    } else {
      continue;
    }
    const std::string place = load.is_crew ? "" : fab.groups[load.index].place;
    warnings.push_back(fmt::format("{}{}{} {}: {}", place, place.empty() ? "" : ": ",
                                   load.is_crew ? "crew" : "group", load.name, text));
  }
  for (std::size_t crew = 0; crew < fab.crews.size(); ++crew) {
    const auto has_hours = [crew](const ToolGroup& group) {
      return serves(crew, group) && !group.hours.is_continuous();
    };
    if (fab.crews[crew].hours.is_set() || !crew_calendar(fab, crew).is_continuous() ||
        std::ranges::none_of(fab.groups, has_hours)) {
      continue;
    }
    warnings.push_back(fmt::format(
        "crew {}: works around the clock, because one of its groups does; give it its own hours",
        fab.crews[crew].name));
  }
  return warnings;
}

}  // namespace cohort::services::simulation

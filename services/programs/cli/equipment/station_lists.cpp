#include "services/programs/cli/equipment/station_lists.h"

#include <algorithm>

#include "services/clients/scheduling/families/api.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/spellings.h"

namespace cohort::cli {

namespace {

namespace scheduling = services::scheduling;
using scheduling::StationDetail;

std::string station_note(const scheduling::StationRow& station) {
  std::vector<std::string> notes;
  if (!station.remark.empty()) notes.push_back(station.remark);
  if (!station.next_state.empty()) notes.push_back(station.next_state + " after this job");
  if (!station.pm_due.empty()) {
    notes.push_back("PM " + station.pm_due +
                    (station.awaits_sign_off ? " awaits sign-off" : " due"));
  }
  if (!station.disqualified.empty()) {
    const std::int64_t others = std::ssize(station.disqualified) - 1 + station.disqualified_omitted;
    notes.push_back("disqualified for " + station.disqualified.front().recipe +
                    (others == 0 ? "" : " and " + cell(others) + " more"));
  }
  if (!station.setup.empty()) notes.push_back("setup " + station.setup);
  return cell(notes);
}

void print_station_page(const Context& context, const scheduling::Stations& answer,
                        std::int64_t offset) {
  print_station_rows(context, answer.stations);
  context.line(as_of_text(answer.plant_time_ms));
  print_page_note(context, offset, std::ssize(answer.stations), answer.total.value_or(0));
}

void print_job_page(const Context& context, const scheduling::Orders& answer, std::int64_t offset) {
  Table table(">JOB|KIND|STATION|STEP|LOTS|>SINCE|STARTED");
  for (const scheduling::Orders::Row& job : answer.orders) {
    table.row({cell(job.order), job.kind, job.station, step_cell(job.step, job.out), cell(job.lots),
               plant_cell(job.since_ms), text_of(job.started)});
  }
  if (!table.empty()) context.printer->table(table);
  const std::int64_t total = answer.total.value_or(0);
  context.line(count_text(total, "job", "jobs") + ", " + as_of_text(answer.plant_time_ms));
  print_page_note(context, offset, std::ssize(answer.orders), total);
}

void print_families(const Context& context, const scheduling::Families& answer) {
  Table table(
      "FAMILY|AREA|>TOOLS UP|>WIP|>QUEUE|>IN PROCESS|>ON HOLD|>MOVES|>UTILIZATION|>LONGEST "
      "WAIT|LOT");
  for (const scheduling::FamilyRow& row : answer.families) {
    table.row({row.family, cell(row.area), cell(row.tools_up) + " of " + cell(row.tools),
               cell(row.wip), cell(row.queued), cell(row.in_process), cell(row.held),
               cell(row.moves), share_text(row.utilization),
               row.longest_wait_ms ? length_text(*row.longest_wait_ms) : std::string(kNothing),
               cell(row.longest_wait_lot)});
  }
  if (table.empty()) return context.line("no families");
  context.printer->table(table);
  context.line(as_of_text(answer.plant_time_ms));
}

task::Task<Exit> show_families(Context context, scheduling::Families::Question question) {
  return show<scheduling::Families>(context, std::move(question), print_families);
}

std::string pm_due_cell(const StationDetail::Pm& pm) {
  if (!pm.wafers_left) return plant_cell(pm.due_ms);
  return *pm.wafers_left > 0 ? "in " + count_text(*pm.wafers_left, "wafer", "wafers") : "now";
}

void print_station_detail(const Context& context, const StationDetail& station) {
  print_station_rows(context, {station});
  context.line(harmless("kind: " + station.kind));
  if (station.lots_to_run > 0)
    context.line("lots to run before the next setup change: " + cell(station.lots_to_run));
  for (const auto& [port, lot] : station.load_ports) {
    context.line(harmless("load port " + cell(port) + ": " + lot));
  }
  Table plans("PM PLAN|>EVERY|>DUE|>STARTED|SIGN-OFF");
  for (const StationDetail::Pm& pm : station.pm) {
    plans.row({pm.plan,
               pm.period_ms ? length_text(*pm.period_ms)
                            : count_text(pm.period_wafers.value_or(0), "wafer", "wafers"),
               pm_due_cell(pm), plant_cell(pm.started_ms),
               pm.needs_sign_off ? "required" : "automatic"});
  }
  Table recipes("RECIPE|QUALIFIED|>CHANGED|REASON");
  for (const StationDetail::Qualification& each : station.qualifications) {
    recipes.row(
        {each.recipe, text_of(each.qualified), plant_cell(each.since_ms), cell(each.reason)});
  }
  for (const Table* const table : {&plans, &recipes}) {
    if (table->empty()) continue;
    context.line("");
    context.printer->table(*table);
  }
  context.line(as_of_text(station.plant_time_ms));
}

task::Task<Exit> list_jobs(Context context, scheduling::Orders::Question question) {
  co_await respell(context, services::catalog::Target::kStation, &question.station);
  co_return co_await show_page<scheduling::Orders, print_job_page>(context, std::move(question));
}

task::Task<Exit> show_station_detail(Context context, StationDetail::Question question) {
  co_await respell(context, services::catalog::Target::kStation, &question.station);
  co_return co_await show<StationDetail>(context, std::move(question), print_station_detail);
}

}  // namespace

std::vector<std::string> number_vehicles(std::vector<std::string> names) {
  for (auto first = names.begin(); first != names.end();) {
    const auto last = std::find_if(first, names.end(),
                                   [&first](const std::string& name) { return name != *first; });
    if (last - first > 1) {
      for (auto name = first; name != last; ++name) *name += " #" + cell(name - first + 1);
    }
    first = last;
  }
  return names;
}

void print_station_rows(const Context& context, const std::vector<scheduling::StationRow>& rows) {
  Table table("STATION|FAMILY|AREA|STATE|>SINCE|>JOB|STEP|LOTS|>QUEUE|NOTE");
  const std::vector<std::string> labels = station_labels(rows);
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const scheduling::StationRow& station = rows[index];
    const std::string why = station.state_reason.empty() ? "" : ": " + station.state_reason;
    table.row({labels[index], station.family.empty() ? station.kind : station.family, station.area,
               station.state + why, plant_cell(station.state_since_ms), cell(station.order),
               step_cell(station.step, station.out), cell(station.lots), cell(station.waiting),
               station_note(station)});
    if (const auto& job = station.next_job) {
      table.row({labels[index], "", "", "", "", cell(job->order), step_cell(job->step),
                 cell(job->lots), "", "second job"});
    }
  }
  if (table.empty()) return context.line("no stations");
  context.printer->table(table);
}

void add_station_lists(CLI::App& stations, Invocation& invocation) {
  const auto list = add_command(stations, invocation, "list", "List the stations (default)",
                                show_page<scheduling::Stations, print_station_page>);
  add_filter_option(*list.app, "--family", list.options.family, "only stations of this family");
  add_filter_option(*list.app, "--area", list.options.area, "only stations in this area");
  add_filter_option(*list.app, "--state", list.options.state,
                    "only stations in this state, for example unscheduled-down");
  add_page_options(*list.app, list.options, "all");

  const auto families = add_command(
      stations, invocation, "families",
      "Show each family's tools up, WIP, moves, utilization and longest wait", show_families);
  add_filter_option(*families.app, "--area", families.options.area, "only families in this area");

  const auto detail =
      add_command(stations, invocation, "show",
                  "Show a station's setup, PM counters and qualifications", show_station_detail);
  detail->add_option("STATION", detail.options.station, "station name")->required();

  const auto jobs = add_command(stations, invocation, "jobs",
                                "List the outstanding jobs, oldest first", list_jobs);
  add_filter_option(*jobs.app, "--station", jobs.options.station, "only jobs of this station");
  add_filter_option(*jobs.app, "--family", jobs.options.family, "only jobs of this family");
  add_filter_option(*jobs.app, "--kind", jobs.options.kind, "step, or move for transfers");
  jobs.options.limit = scheduling::Page::kDefaultLimit;
  add_page_options(*jobs.app, jobs.options, cell(jobs.options.limit));
}

}  // namespace cohort::cli

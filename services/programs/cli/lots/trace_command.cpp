/// lots trace: finds the wafers that a material, station or recipe has affected.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "services/catalog/causes.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/spellings.h"

namespace cohort::cli {
namespace {

namespace scheduling = services::scheduling;

struct TraceOptions {
  scheduling::TraceFilter filter;
  std::string from;
  std::string to;
  bool hold = false;
  std::string reason;
  Duration timeout = {};

  Result<void> complete(Invocation& invocation, const config::PlantFile&) {
    const WallTime now = wall_now();
    const auto start = parse_past(from, now);
    if (!start) return make_error(start.error().code, "--from: " + start.error().text);
    const auto end = parse_past(to, now, BareDate::kEndOfDay);
    if (!end) return make_error(end.error().code, "--to: " + end.error().text);
    filter.from = *start;
    filter.to = *end;
    if (reason.empty()) reason = scheduling::default_recall_reason(filter);
    // A trace takes as long as the archive requires, so the timeout applies to each request.
    timeout = millis(static_cast<std::int64_t>(invocation.timeout_s * 1000));
    invocation.follows = true;
    invocation.changes = hold;
    return scheduling::check_trace_filter(filter);
  }
};

std::string traced_step_cell(std::int64_t step, const std::string& operation, bool out = false) {
  return step_cell(step, out) + (operation.empty() ? "" : " " + operation);
}

void print_traced_wafers(const Context& context, const scheduling::Trace& trace) {
  Table table("WAFER|LOT|>SLOT|CARRIER|STATE|STEP|>JOBS|FIRST JOB|STATION|TRACK-IN");
  std::map<std::string, std::int64_t> counts;
  std::set<std::string> wip_lots;
  for (const scheduling::Trace::Wafer& wafer : trace.wafers) {
    const bool is_wip = wafer.status == scheduling::Trace::kWip;
    ++counts[wafer.status];
    if (is_wip) wip_lots.insert(wafer.lot);
    const scheduling::Trace::Job& job = wafer.first_job;
    table.row({wafer.wafer, wafer.lot, cell(wafer.slot), cell(wafer.carrier),
               is_wip ? wafer.state
                      : wafer.status + (wafer.recipient.empty() ? "" : " to " + wafer.recipient),
               traced_step_cell(wafer.step, wafer.operation, wafer.out), cell(wafer.jobs),
               traced_step_cell(job.step, job.operation) +
                   (job.outcome == "completed" ? "" : " (" + job.outcome + ")"),
               job.station, calendar().format(job.started, true)});
  }
  if (table.empty()) return context.line("no wafers found");
  context.printer->table(table);
  context.line(fmt::format("{}: {} in WIP ({}), {}{} shipped, {} scrapped, {} cancelled",
                           count_text(std::ssize(trace.wafers), "wafer", "wafers"), counts["wip"],
                           count_text(std::ssize(wip_lots), "lot", "lots"),
                           counts["finished"] > 0
                               ? fmt::format("{} finished and not shipped, ", counts["finished"])
                               : "",
                           counts["shipped"], counts["scrapped"], counts["cancelled"]));
}

void print_recall(const Context& context, const scheduling::Recall& recall) {
  print_traced_wafers(context, recall.trace);
  Table table("LOT|HOLD|DETAIL");
  for (const auto& hold : recall.holds) table.row({cell(hold.lot), hold.result, cell(hold.detail)});
  context.line("");
  if (!recall.blocked.empty()) context.line(harmless("blocked for track-ins: " + recall.blocked));
  if (table.empty()) return context.line("no lots to hold");
  context.printer->table(table);
}

void print_trace_warnings(const Context& context, const scheduling::Trace& trace) {
  for (const auto& [kind, text, until] : trace.warnings) {
    context.printer->warning(
        harmless(until ? fmt::format("up to {}: {}", calendar().format(*until), text) : text));
  }
}

/// Lists the lots that a recall would hold.
scheduling::Recall preview_recall(scheduling::Trace trace) {
  scheduling::Recall recall{std::move(trace), {}};
  std::set<std::string> lots;
  for (const scheduling::Trace::Wafer& wafer : recall.trace.wafers) {
    if (!wafer.can_be_held() || !lots.insert(wafer.lot).second) continue;
    recall.holds.push_back({wafer.lot, "would-hold"});
  }
  return recall;
}

Exit show_recall(const Context& context, const scheduling::Recall& recall) {
  if (context.json) context.line(wire::to_message(recall).to_json());
  if (!context.json) print_recall(context, recall);
  print_trace_warnings(context, recall.trace);
  const auto failures = std::ranges::count(recall.holds, scheduling::Recall::kFailed,
                                           &scheduling::Recall::Hold::result);
  if (failures == 0) return Exit::kOk;
  context.printer->problem(count_text(failures, "hold", "holds") +
                           " failed; fix the cause and repeat the command");
  return Exit::kRefused;
}

/// Fails if a name in the filter is unknown, so that a typo cannot pass for an all-clear.
Result<void> check_traced_names(const Context& context, scheduling::Trace trace) {
  for (const scheduling::Trace::Warning& warning : trace.warnings) {
    if (warning.kind != scheduling::Trace::kNameUnknown || !trace.wafers.empty()) continue;
    const std::string text = "no wafers found: " + warning.text;
    // The name may have been used in a lost period.
    std::erase_if(trace.warnings,
                  [](const auto& each) { return each.kind == scheduling::Trace::kNameUnknown; });
    print_trace_warnings(context, trace);
    return make_error(Errc::kRefused, text, services::catalog::cause::kNameUnknown);
  }
  return {};
}

task::Task<Exit> trace_lots(Context context, TraceOptions options) {
  services::operators::prefer_local_reads(context.process());
  co_await respell(context, services::catalog::Target::kStation, &options.filter.station);
  co_await respell(context, services::catalog::Target::kRecipe, &options.filter.recipe);
  if (options.hold && !context.dry_run) {
    const services::operators::Person person = context.person().named(user_name());
    const auto recall = co_await scheduling::hold_traced(context.process(), options.filter,
                                                         options.reason, person, options.timeout);
    if (!recall) co_return failed_at(context, scheduling::kGroup, recall.error(), true);
    if (const auto known = check_traced_names(context, recall->trace); !known) {
      if (!recall->blocked.empty()) {
        context.printer->problem(harmless(
            recall->blocked + " is now blocked; if the ID is wrong, use cohort materials unblock"));
      }
      co_return failed(context, known.error(), false);
    }
    co_return show_recall(context, *recall);
  }
  auto trace = co_await scheduling::trace_all(context.process(), options.filter, options.timeout);
  if (!trace) co_return failed_at(context, scheduling::kGroup, trace.error(), false);
  if (const auto known = check_traced_names(context, *trace); !known) {
    co_return failed(context, known.error(), false);
  }
  if (options.hold) co_return show_recall(context, preview_recall(std::move(*trace)));
  if (context.json) context.line(wire::to_message(*trace).to_json());
  if (!context.json) print_traced_wafers(context, *trace);
  print_trace_warnings(context, *trace);
  const Result<void> allowed = context.printer->check_strict();
  co_return allowed ? Exit::kOk : failed(context, allowed.error(), false);
}

}  // namespace

void add_trace_command(CLI::App& lots, Invocation& invocation) {
  const auto trace = add_command(lots, invocation, "trace",
                                 "List the wafers that a material, station or recipe has affected",
                                 trace_lots, {.foresees = true});
  scheduling::TraceFilter& filter = trace.options.filter;
  add_filter_option(*trace.app, "--material", filter.material,
                    "only jobs that used this bottle, reticle, mask or material batch");
  add_filter_option(*trace.app, "--station", filter.station, "only jobs at this station");
  add_filter_option(*trace.app, "--recipe", filter.recipe, "only jobs that ran this recipe");
  trace
      ->add_option("--from", trace.options.from,
                   "only jobs that ended at or after this date or time, or within this long (8h)")
      ->check(require_text)
      ->type_name("TIME");
  trace
      ->add_option("--to", trace.options.to,
                   "only jobs that started before this time; a date includes the whole day")
      ->check(require_text)
      ->type_name("TIME");
  trace->add_flag("--hold", trace.options.hold,
                  "hold every unshipped lot that contains a listed wafer, and block the material");
  trace->add_option("--reason", trace.options.reason, "hold reason (default: \"recall: ...\")")
      ->check(require_text)
      ->type_name("TEXT");
  OptionRules(*trace.app, invocation).needs("--reason", "--hold").needs("--dry-run", "--hold");
}

}  // namespace cohort::cli

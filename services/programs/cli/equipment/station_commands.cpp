/// stations, report: what the machines do and how the plant has done.
#include <algorithm>

#include "services/clients/emulsion/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/equipment/station_lists.h"
#include "services/programs/cli/equipment/station_messages.h"
#include "services/programs/cli/equipment/station_queue.h"
#include "services/programs/cli/lots/lot_record_commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {

namespace {

namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using wire::Message;

constexpr const char* kStationServices[] = {
    services::emulsion::kGroup, services::processing::kGroup, services::transport::kGroup};

/// Every takeover that the service remembers, into `all`, page by page.
task::Task<void> read_takeovers(Context context, std::string group, Message::List* all) {
  std::int64_t read = 0;
  std::int64_t total = 1;
  while (read < total) {
    const services::station_service::TakeoversQuery question{read};
    const auto answer = co_await services::station_service::ask(context.process(), group, question);
    if (!answer) co_return;  // the summary of the service says why it does not answer
    const Message::List page = answer->list("takeovers");
    if (page.empty()) co_return;
    for (Message takeover : page) {
      takeover.set("service", group);
      all->push_back(std::move(takeover));
    }
    read += static_cast<std::int64_t>(page.size());
    total = answer->integer("total");
  }
}

/// {service, orders_running, orders_done, takeovers, duplicates_refused} of each station service.
task::Task<Message::List> summaries(Context context) {
  Message::List all;
  for (const char* group : kStationServices) {
    const services::station_service::SummaryQuery question;
    auto answer = co_await services::station_service::ask(context.process(), group, question);
    Message summary = answer ? std::move(*answer) : Message{};
    summary.set("service", group);
    if (!answer) {
      // Only programs read this text, and may compare it with the one of the release.
      const bool absent = answer.error().code == Errc::kUnknownGroup;
      summary.set("error", absent ? "no group of that name exists" : answer.error().text);
    }
    all.push_back(std::move(summary));
  }
  co_return all;
}

void print_takeovers(const Context& context, const Message::List& takeovers) {
  Table table("FAILOVER OF|STEP|LOTS|STATION|SERVICE|>VIEW|FROM|TO");
  const auto site = [&context](const Message& takeover, const char* name) {
    return site_text(SiteId{static_cast<std::uint16_t>(takeover.integer(name))}, context.plant());
  };
  for (const Message& takeover : takeovers) {
    table.row({"job " + field_text(takeover, "order"), step_field(takeover, "step"),
               field_text(takeover, "lots"), field_text(takeover, "station"),
               takeover.text("service"), field_text(takeover, "view"), site(takeover, "from_site"),
               site(takeover, "to_site")});
  }
  context.printer->table(table);
}

void print_figures(const Context& context, const scheduling::Report& report) {
  Table table("LOTS|>");
  table.row({"planned", cell(report.planned)});
  table.row({"starts", cell(report.released - report.split)});
  table.row({"split off", cell(report.split)});
  table.row({"outs", cell(report.finished)});
  table.row({"WIP", cell(report.in_progress)});
  table.row({"on hold", cell(report.held)});
  table.row({"cancelled", cell(report.cancelled - report.merged - report.scrapped)});
  table.row({"merged", cell(report.merged)});
  table.row({"scrapped", cell(report.scrapped)});
  table.row({"wafers scrapped", cell(report.wafers_scrapped)});
  table.row({"partial batches", cell(report.short_batches)});
  table.row({"mean cycle time",
             report.finished > 0 ? length_text(report.mean_cycle_ms) : std::string(kNothing)});
  table.row({"duplicate jobs rejected", cell(report.duplicates_refused)});
  context.printer->table(table);
}

void print_use(const Context& context, const scheduling::Report& report) {
  Table table("STATION|FAMILY|>JOBS|>BUSY|>UTILIZATION");
  const std::vector<std::string> labels = station_labels(report.stations);
  for (std::size_t index = 0; index < labels.size(); ++index) {
    const dispatch::StationReport& station = report.stations[index];
    table.row({labels[index], station.family, cell(station.jobs),
               length_text(station.busy_ms + station.running_ms), share_text(station.utilisation)});
  }
  context.printer->table(table);
}

void print_services(const Context& context, const Message::List& services) {
  Table table("SERVICE|>JOBS DONE|>RUNNING|>FAILOVERS|>DUPLICATES REJECTED");
  for (const Message& service : services) {
    table.row({service.text("service"), field_text(service, "orders_done"),
               field_text(service, "orders_running"), field_text(service, "takeovers"),
               field_text(service, "duplicates_refused")});
  }
  context.printer->table(table);
}

task::Task<Exit> show_report(Context context) {
  const auto report = co_await scheduling::ask<scheduling::Report>(context.process());
  if (!report) co_return failed_at(context, scheduling::kGroup, report.error(), false);
  if (auto allowed = warn_about(context, report->lost_periods); !allowed)
    co_return failed(context, allowed.error(), false);
  Message::List services = co_await summaries(context);
  Message::List takeovers;
  for (const char* group : kStationServices) {
    co_await read_takeovers(context, group, &takeovers);
  }
  if (context.json) {
    Message all = wire::to_message(*report);
    all.set("services", std::move(services)).set("takeovers", std::move(takeovers));
    context.line(all.to_json());
    co_return Exit::kOk;
  }
  context.line("plant " + context.plant().plant.name + ", " + as_of_text(report->now_ms));
  context.line("");
  print_figures(context, *report);
  context.line("");
  print_use(context, *report);
  context.line("");
  print_services(context, services);
  if (!takeovers.empty()) {
    context.line("");
    print_takeovers(context, takeovers);
  }
  co_return Exit::kOk;
}

void print_times(const Context& context, const scheduling::Report& report) {
  Table table(
      "STATION|>STANDBY|>PRODUCTIVE|>PM|>UNSCHEDULED DOWN|>AVAILABILITY|>FAILURES|>MTBF|>MTTR");
  const std::vector<std::string> labels = station_labels(report.stations);
  for (std::size_t index = 0; index < labels.size(); ++index) {
    const dispatch::StationReport& station = report.stations[index];
    const auto spent = [&station](dispatch::EquipmentState state) {
      const auto time = std::ranges::find(station.times, dispatch::to_string(state),
                                          &dispatch::StationReport::StateTime::state);
      return time == station.times.end() ? std::string() : length_text(time->spent_ms);
    };
    const bool has_failed = station.failures > 0;
    const auto& [availability, utilisation, between_ms, repair_ms] = station.reliability;
    table.row({labels[index], spent(dispatch::EquipmentState::kStandby),
               spent(dispatch::EquipmentState::kProductive),
               spent(dispatch::EquipmentState::kScheduledDown),
               spent(dispatch::EquipmentState::kUnscheduledDown), share_text(availability),
               cell(station.failures), has_failed ? length_text(between_ms) : std::string(kNothing),
               has_failed ? length_text(repair_ms) : std::string(kNothing)});
  }
  context.printer->table(table);
}

}  // namespace

void add_station_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const stations =
      app.add_subcommand("stations", "List the stations and their current jobs");
  stations->require_subcommand(0, 1);
  add_station_lists(*stations, invocation);
  add_station_queue(*stations, invocation);
  add_station_messages(*stations, invocation);
  stations
      ->add_subcommand("times",
                       "Show each station's time in each state, availability, MTBF and MTTR")
      ->callback([&invocation] {
        invocation.run = [](Context context) {
          return show<scheduling::Report>(context, {}, print_times);
        };
      });
  CLI::App* const report = app.add_subcommand(
      "report",
      "Summarize the plant, or with --from, a period's starts, outs, yield and cycle time");
  add_period_options(*report, invocation, show_report);
}

}  // namespace cohort::cli

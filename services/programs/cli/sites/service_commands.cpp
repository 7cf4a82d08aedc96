/// services: list, start, stop, kill, through remote execution.
#include <algorithm>
#include <sstream>

#include "platform/base/limits.h"
#include "services/clients/remote_execution/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

namespace remote_execution = services::remote_execution;
using remote_execution::ProgramRow;

struct MemberOptions {
  std::string text = {};
  MemberName member = {};
  std::string action = {};     ///< "start", "stop" or "kill"
  std::int64_t bytes = 4'096;  ///< of output
  Result<void> complete(Invocation& invocation, const config::PlantFile& plant) {
    auto named = parse_member(text, plant);
    if (!named) return std::unexpected(named.error());
    member = std::move(*named);
    if (action == "stop" || action == "kill") {
      invocation.consequence =
          "This will " + action + " " + harmless(text) + "; the other members will take over.";
    }
    return {};
  }
};

// ---- the programs of all sites

struct SiteReport {
  std::uint16_t site = 0;
  std::string site_name = {};
  std::vector<ProgramRow> programs = {};
  std::string error = {};
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("site_name", x.site_name), io("programs", x.programs);
    io.unless_default("error", x.error);
  }
};

task::Task<SiteReport> report_of(Context context, config::Site site) {
  SiteReport report{site.number.value, site.name};
  auto answer = co_await remote_execution::list(context.process(), site.number);
  if (answer) report.programs = std::move(answer->programs);
  if (!answer) {
    const bool absent = answer.error().code == Errc::kUnknownGroup;
    report.error = absent ? "remote execution is not running" : answer.error().text;
  }
  co_return report;
}

std::string end_text(const ProgramRow& program) {
  if (program.signal) return "signal " + text_of(*program.signal);
  return program.exit_code ? "exit code " + text_of(*program.exit_code) : std::string(kNothing);
}

task::Task<Exit> list_services(Context context) {
  bool any = false;
  std::vector<std::pair<std::string, ProgramRow>> rows;
  using Row = std::pair<std::string, ProgramRow>;
  for (const config::Site& site : context.plant().sites) {
    const SiteReport report = co_await report_of(context, site);
    any = any || report.error.empty();
    if (context.json) context.line(json_of(report));
    if (!report.error.empty()) {
      context.printer->problem("site " + site.name + ": " + harmless(report.error));
    }
    for (const ProgramRow& program : report.programs) rows.emplace_back(site.name, program);
  }
  const auto pid_of = [](const Row& row) {
    return row.second.unix_pid > 0 ? text_of(row.second.unix_pid) : std::string(kNothing);
  };
  if (!context.json) {
    print_table(context, rows,
                {{"SERVICE", [](const Row& row) { return row.second.service; }},
                 {"SITE", &Row::first},
                 {"STATE", [](const Row& row) { return row.second.state; }},
                 {"PID", pid_of, Align::kRight},
                 {"STARTS", [](const Row& row) { return row.second.starts; }},
                 {"STARTED", [](const Row& row) { return row.second.started; }},
                 {"LAST EXIT", [](const Row& row) { return end_text(row.second); }}});
  }
  co_return any ? Exit::kOk : Exit::kUnreachable;
}

// ---- one member

/// What starting or ending one member does to its service.
task::Task<Exit> foresee(Context context, MemberName member, bool starts) {
  if (starts) {  // on a host that is down it would be refused
    const auto programs = co_await remote_execution::list(context.process(), member.site);
    if (!programs) co_return failed(context, programs.error(), true);
  }
  const auto view = co_await context.process().look_up(member.service);
  const config::Service* const service = context.plant().service(member.service);
  const std::size_t members = view ? view->members.size() : 0;
  const bool here = view && std::ranges::any_of(view->members, [&](ProcessId one) {
                      return one.site() == member.site;
                    });
  const std::size_t then = members + (starts && !here ? 1 : 0) - (!starts && here ? 1 : 0);
  std::string line = then == members ? "no change: " : "";
  line += member.service + " would have " + std::to_string(then) + " members";
  if (then != members) line += " instead of " + std::to_string(members);
  if (service != nullptr) line += " (minimum " + std::to_string(service->minimum) + ")";
  if (then < members) {
    line += then == 0 ? "; the service would stop" : "; the other members would take over";
  }
  co_return foreseen(context, line, view ? "view " + std::to_string(view->number) : "");
}

task::Task<Result<remote_execution::Started>> act(Context context, MemberOptions options) {
  const auto& [service, site] = options.member;
  if (options.action == "start") {
    return remote_execution::start(context.process(), site, service, context.person());
  }
  if (options.action == "stop") {
    return remote_execution::stop(context.process(), site, service, context.person());
  }
  return remote_execution::signal(context.process(), site, service, "KILL", context.person());
}

task::Task<Exit> change_member(Context context, MemberOptions options) {
  if (context.dry_run) {
    co_return co_await foresee(context, options.member, options.action == "start");
  }
  const auto answer = co_await act(context, options);
  const bool already = answer && answer->already.value_or(false);
  co_return changed(context, answer,
                    options.action + " " + options.text + (already ? " is already running" : "") +
                        ", pid " + text_of(answer ? answer->unix_pid : std::nullopt));
}

task::Task<Exit> show_output(Context context, MemberOptions options) {
  const auto& [service, site] = options.member;
  const auto answer =
      co_await remote_execution::output(context.process(), site, service, options.bytes);
  co_return show(context, answer, [&](const remote_execution::Output& program) {
    std::istringstream lines(program.output);
    for (std::string line; std::getline(lines, line);) context.line(harmless(line));
    const bool ended = program.state == "ended";
    context.line("-- " + program.state + (ended ? ": " + end_text(program) : ""));
  });
}

struct SpreadOptions {
  std::string service = {};
  std::uint32_t wanted = 1;
};

task::Task<Exit> spread_service(Context context, SpreadOptions options) {
  const auto answer = co_await remote_execution::start_at_best(context.process(), options.service,
                                                               options.wanted, context.person());
  if (!answer) co_return failed(context, answer.error(), true);
  co_return show(context, answer, [&](const remote_execution::Spread& spread) {
    for (const auto& [site, pid, already] : spread.sites) {
      context.line(harmless(options.service) + "@" + site_text(SiteId{site}, context.plant()) +
                   (already ? " is already running" : " started") + ", pid " + text_of(pid));
    }
  });
}

void add_action(CLI::App& services, Invocation& invocation, const char* name,
                const char* description) {
  const auto command = add_command(services, invocation, name, description, change_member,
                                   {.changes = true, .foresees = true});
  command.options.action = name;
  command
      ->add_option("NAME@SITE", command.options.text, "service member, for example emulsion@alpha")
      ->required();
  if (command.options.action == "start") return;
  command->add_flag("--yes", invocation.yes, "do not ask for confirmation");
}

}  // namespace

void add_service_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* services = app.add_subcommand("services", "List, start, stop and kill service members");
  services->require_subcommand(0, 1);
  add_command(*services, invocation, "list", "List the programs at each site (default)",
              list_services);
  add_action(*services, invocation, "start", "Start a member");
  add_action(*services, invocation, "stop", "Stop a member gracefully (SIGTERM)");
  add_action(*services, invocation, "kill", "Kill a member (SIGKILL)");

  const auto output = add_command(*services, invocation, "output",
                                  "Show a program's recent output and exit status", show_output);
  output->add_option("NAME@SITE", output.options.text, "service member, for example emulsion@alpha")
      ->required();
  output->add_option("--bytes", output.options.bytes, "maximum number of bytes (default 4096)")
      ->type_name("N")
      ->check(CLI::Range(std::int64_t{1}, remote_execution::kOutputBytes));

  const auto spread = add_command(*services, invocation, "spread",
                                  "Run a program at N sites, placing new instances automatically",
                                  spread_service, {.changes = true});
  spread->add_option("NAME", spread.options.service, "program name, for example emulsion")
      ->required();
  spread->add_option("N", spread.options.wanted, "number of sites")
      ->required()
      ->check(CLI::Range(std::size_t{1}, limits::kSitesPerPlant));
  add_drain_commands(*services, invocation);
}

}  // namespace cohort::cli

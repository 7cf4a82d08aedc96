// cohort-remote-execution: starts, stops and lists the services' programs of one site.
#include <filesystem>
#include <system_error>

#include "services/clients/remote_execution/api.h"
#include "services/programs/app/member_main.h"
#include "services/programs/app/posix_runner.h"
#include "services/running/gateways/config/certificate_uses.h"
#include "services/running/remote_execution/service.h"

namespace {

using cohort::client::Host;
using cohort::services::app::Member;
using cohort::services::app::PosixRunner;
using cohort::services::app::run_member;
using cohort::services::remote_execution::Registered;
using cohort::services::remote_execution::RemoteExecution;

Registered registered(const Host& host, const std::string& name,
                      const std::filesystem::path& file) {
  Registered program;
  program.service = name;
  program.program = file.string();
  program.arguments = {"--config", host.plant().path.string(), "--site",
                       std::to_string(host.site().number.value)};
  return program;
}

/// Beside this one.
std::filesystem::path program_named(const std::string& name) {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / name;
}

/// Makes runs for `cohort simulate --plant`.
Registered simulation_program() {
  Registered program;
  program.service = "simulation";
  program.program = program_named("cohort").string();
  program.arguments = {"simulate", "--answer"};
  program.computes = true;
  return program;
}

Registered backup_program(const Host& host) {
  Registered program;
  program.service = cohort::services::remote_execution::kBackupProgram;
  program.program = program_named("cohort").string();
  program.arguments = {"--config", host.plant().path.string(), "plant", "backup", "--scheduled"};
  program.on_demand = true;
  program.backup_interval = std::chrono::hours(host.plant().backup->interval_hours);
  return program;
}

Registered service_program(const Host& host, const std::string& service, bool drills) {
  Registered program = registered(host, service, program_named("cohort-" + service));
  program.is_service = true;
  if (drills) program.arguments.push_back("--drills");
  return program;
}

/// The site's programs in the order of their start: news first, as all the others post.
std::vector<Registered> programs_of(const Host& host, bool drills) {
  const cohort::SiteId site = host.site().number;
  std::vector<Registered> programs;
  for (const cohort::config::Service& service : host.plant().services) {
    if (service.name == cohort::services::remote_execution::kGroup) continue;
    for (const cohort::SiteId wanted : service.sites) {
      if (wanted != site) continue;
      const bool first = service.name == "news";
      programs.insert(first ? programs.begin() : programs.end(),
                      service_program(host, service.name, drills));
    }
  }
  for (const cohort::config::Program& program : host.plant().programs) {
    for (const cohort::SiteId wanted : program.sites) {
      if (wanted != site) continue;
      programs.push_back(registered(host, program.name, program.file));
      programs.back().on_demand = !program.with_site;
    }
  }
  programs.push_back(simulation_program());
  if (host.plant().backup && cohort::config::is_one_machine_plant(host.plant())) {
    programs.push_back(backup_program(host));
  }
  return programs;
}

void watch_certificates(Host& host, PosixRunner& runner) {
  namespace gateways = cohort::services::gateways;
  const auto settings = gateways::read_gateway_file(host.plant().path);
  if (!settings) {
    host.log(cohort::client::LogLevel::kWarning,
             "cannot monitor the gateways' certificates: " + settings.error().text);
  }
  for (gateways::CertificateUse& use : gateways::list_certificate_uses(
           host.plant(), settings.value_or(gateways::Gateways{}), host.site().number)) {
    runner.watch_certificate(std::move(use.name), std::move(use.files));
  }
}

}  // namespace

int main(int argc, char** argv) {
  bool drills = false;
  cohort::client::Application application;
  application.program = cohort::services::remote_execution::kGroup;
  application.description =
      "Runs remote execution at one site. Starts the site's services, and starts, stops and lists "
      "programs on request. Their output goes to the site's log folder.";
  application.add_options = [&drills](CLI::App& options) {
    cohort::services::app::accept_drills(options, drills);
  };
  return run_member<RemoteExecution>(
      argc, argv, application, [&drills](Host& host, cohort::services::MemberOptions member) {
        const auto runner = std::make_shared<PosixRunner>(
            cohort::config::log_directory(host.plant(), host.site().number),
            cohort::config::space_path(host.plant(), host.site().number));
        watch_certificates(host, *runner);
        member.sites.clear();  // remote execution cannot be started by remote execution
        return Member(std::make_unique<RemoteExecution>(host.process(), std::move(member),
                                                        programs_of(host, drills), *runner),
                      runner);
      });
}

#include "services/programs/app/member_options.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <csignal>
#include <iterator>

#include "platform/config/files.h"
#include "services/clients/operators/api.h"
#include "services/programs/app/process_activity.h"

namespace cohort::services::app {

namespace {

/// The plant's services show this to each other when they join; empty if there is no such file. A
/// program that can read it can join their groups (docs/security.md).
Bytes members_secret(client::Host& host) {
  const std::filesystem::path& folder = host.plant().plant.tls_directory;
  const std::filesystem::path path = folder / "members.secret";
  std::error_code error;
  if (folder.empty() || (!std::filesystem::exists(path, error) && !error)) return {};
  auto file = config::open_input_file(path);
  if (file) return {std::istreambuf_iterator<char>(*file), std::istreambuf_iterator<char>()};
  host.log(client::LogLevel::kWarning,
           "running without the shared member secret: " + file.error().text);
  return {};
}

}  // namespace

MemberOptions member_options(client::Host& host, const std::string& service) {
  MemberOptions options;
  options.service = service;
  options.site = host.site().number;
  const config::Service* const configured = host.plant().service(service);
  if (configured != nullptr) options.sites = configured->sites;
  options.unix_pid = static_cast<std::uint64_t>(getpid());
  options.wall_now = client::Loop::wall_now;
  options.credentials = members_secret(host);
  options.closed = host.plant().service(operators::kGroup) != nullptr;
  options.log = [&host](std::string_view text) { host.log(client::LogLevel::kInfo, text); };
  options.activity_of = process_activity;
  options.kill_supervisor = [](std::uint64_t unix_pid) {
    const pid_t parent = getppid();
    if (parent > 0 && unix_pid == static_cast<std::uint64_t>(parent)) kill(parent, SIGKILL);
  };
  return options;
}

std::map<std::string, std::uint32_t> minimums_of(const config::PlantFile& plant) {
  std::map<std::string, std::uint32_t> minimums;
  for (const config::Service& service : plant.services) minimums[service.name] = service.minimum;
  return minimums;
}

std::function<void(const Error&)> stop_on_failure(client::Host& host) {
  return [&host](const Error& error) {
    host.fail(error);
    host.request_stop();
  };
}

void accept_drills(CLI::App& options, bool& drills) {
  options.add_flag(
      "--drills", drills,
      "enable pause points, so that failure drills can kill the process at an exact point");
}

client::Application member_application(std::string program, std::string description) {
  client::Application application;
  application.program = std::move(program);
  application.description = std::move(description);
  application.add_options = [](CLI::App& options) {
    options.add_flag("--drills")
        ->description("ignored; accepted for compatibility with the station services");
  };
  return application;
}

}  // namespace cohort::services::app

// cohort-demo: the driver behind deploy/demo (docs/demo.md).

#include <fmt/format.h>

#include <cstdlib>

#include "deploy/driver/afterwards.h"
#include "deploy/driver/child_process.h"
#include "deploy/driver/interrupt.h"
#include "deploy/driver/options.h"
#include "deploy/driver/plant_runner.h"
#include "deploy/driver/ports.h"
#include "deploy/driver/preflight.h"
#include "deploy/driver/run_directory.h"
#include "deploy/driver/run_record.h"
#include "deploy/driver/script.h"
#include "deploy/driver/startup.h"
#include "deploy/driver/station_audit.h"
#include "deploy/driver/terminal.h"
#include "deploy/driver/text_report.h"
#include "platform/config/version.h"
#include "stations/config/fab_file.h"

namespace cohort::deploy {
namespace {

constexpr int kExitInterrupted = 130;
constexpr int kStopGrace_ms = 5'000;

bool has_display() {
  return std::getenv("DISPLAY") != nullptr || std::getenv("WAYLAND_DISPLAY") != nullptr;
}

/// The driver watches from a site that it does not kill.
SiteId watching_site(const config::PlantFile& plant, SiteId killed) {
  for (const config::Site& site : plant.sites) {
    if (site.number != killed) return site.number;
  }
  return killed;
}

task::Task<int> connect_and_run(client::Host& host, Script& script) {
  const Result<void> connected = co_await host.process().connect();
  if (!connected) co_return host.fail(connected.error());
  co_return co_await script.run();
}

/// One run, from the started processes to the report.
class Run {
 public:
  Run(const Options& options, const config::PlantFile& plant)
      : options_(options),
        plant_(plant),
        runner_(options, plant, children_),
        terminal_(options.json),
        site_(watching_site(plant, options.kill_site)) {}

  int operator()() {
    run_lots();
    if (interrupted()) return stop_early();
    record_.clock_factor = plant_.plant.clock_factor;
    collect_daemons(runner_, record_);
    if (interrupted()) return stop_early();
    for (std::string& objection : judge_lots(record_)) {
      record_.problems.push_back(std::move(objection));
    }
    const auto stations = plant_.plant.data_directory / "stations";
    for (std::string& objection : audit_stations(stations, record_.lots)) {
      record_.problems.push_back(std::move(objection));
    }
    if (stays_up()) stay_up();
    terminal_.say("Stopping the plant and checking its histories for consistency.");
    children_.stop_all(kStopGrace_ms);
    if (stays_up()) clear_interrupt();  // The first Ctrl-C only stops the plant.
    check_histories(options_.programs, plant_, children_, record_);
    if (interrupted()) return stop_early();
    terminal_.report(options_.json ? to_json(record_) : to_text(record_));
    if (options_.tour && has_console(options_) && !console_) {
      terminal_.say("Console screenshots: " + (options_.directory / "tour").string());
    }
    return record_.problems.empty() ? client::kExitOk : client::kExitFailed;
  }

 private:
  bool stays_up() const { return options_.keep || console_; }

  void run_lots() {
    terminal_.say(fmt::format("Plant file {}", plant_.path.string()));
    if (const auto warning = config::quick_build_warning(plant_.stations.size())) {
      terminal_.say(
          fmt::format("Warning: {}, as COHORT_PRESET=release deploy/demo does.", *warning));
    }
    if (stays_up() || wants_console()) {
      runner_.on_mended = [this](const std::string& what) { terminal_.say(what); };
    }
    Result<void> started = start_plant(runner_);
    if (!started) {
      record_.problems.push_back(started.error().text);
      return;
    }
    announce_console();
    const Result<std::unique_ptr<client::Host>> host = open_session(plant_, site_);
    if (!host) {
      record_.problems.push_back(host.error().text);
      return;
    }
    Tools tools{**host, runner_, record_,
                [this](const std::string& line) { terminal_.progress(line); },
                [] { return interrupted(); }};
    Script script(options_, std::move(tools), terminal_);
    script.on_console_due = [this] { open_console(); };
    script.on_ready = [this] { announce_commands(); };
    const int code = run_interruptibly(**host, connect_and_run(**host, script));
    if (code != client::kExitOk && record_.problems.empty()) {
      record_.problems.push_back("the connection to the plant was lost before all lots completed");
    }
  }

  bool wants_console() const { return options_.console && has_display(); }

  /// Prints when the console will open, or how to open it.
  void announce_console() {
    if (is_building(options_)) {
      terminal_.say("Starting lots. The command-line tool and the console are still being built.");
    } else if (!has_console(options_)) {
      terminal_.say("The console is not installed; install the cohort-console package.");
    } else if (!wants_console()) {
      terminal_.say(fmt::format(
          "No display found. To view the plant, run QT_QPA_PLATFORM=vnc {} --config {} --site {} "
          "and connect a VNC viewer to port 5900",
          (options_.programs / "cohort-console").string(), plant_.path.string(), site_.value));
    }
    if (wants_console() && options_.has_scripted_kills()) {
      terminal_.say(
          "The console will open after the host failure, when a third of the week's lots are out.");
    }
  }

  void open_console() {
    if (!wants_console() || !has_console(options_)) return;
    const Result<pid_t> console = runner_.start_console(site_);
    if (console) {
      console_ = *console;
    } else {
      record_.problems.push_back(console.error().text);
    }
  }

  void announce_commands() {
    const bool on_path = options_.programs == "/usr/bin";
    terminal_.say(fmt::format(
        "To use the plant, run this in another terminal: export COHORT_CONFIG='{}'{}; cohort lots",
        plant_.path.string(),
        on_path ? ""
                : fmt::format(" PATH=\"{}:$PATH\"",
                              std::filesystem::absolute(options_.programs).string())));
  }

  void stay_up() {
    terminal_.report(options_.json ? to_json(record_) : to_text(record_));
    terminal_.say("The plant stays up. Press Ctrl-C to stop it and run the consistency check.");
    while (!interrupted()) {
      constexpr int kStep_ms = 200;
      sleep_ms(kStep_ms);
      if (const Result<void> alive = runner_.check(); !alive) {
        record_.problems.push_back(alive.error().text);
        return;
      }
    }
  }

  int stop_early() {
    terminal_.say("Stopping all processes.");
    children_.stop_all(kStopGrace_ms);
    terminal_.say("Stopped. The WIP is saved; use --continue to resume.");
    return kExitInterrupted;
  }

  const Options& options_;
  const config::PlantFile& plant_;
  ChildProcesses children_;
  PlantRunner runner_;
  Terminal terminal_;
  RunRecord record_;
  SiteId site_;  ///< the site of the driver and the console
  std::optional<pid_t> console_;
};

int refuse(const std::string& text) {
  std::fprintf(stderr, "%s\n", text.c_str());
  return client::kExitUsage;
}

/// Moves the plant beside what listens already, another plant for example, and says so.
void find_ports(Options& options) {
  const Result<stations::FabFile> file = stations::read_fab_file(options.plant);
  if (!file) return;  // its faults are reported when the folder is prepared
  const config::PlantFile& plant = file->plant;
  const std::vector<std::uint16_t> gateways = gateway_ports(options.plant);
  options.port_offset = free_port_offset(plant, gateways);
  if (options.port_offset == 0) return;
  std::fprintf(stderr, "%s; adding %d to all ports in the plant file\n",
               taken_ports(plant, gateways).front().c_str(), options.port_offset);
}

int run(int argc, char** argv) {
  int exit_code = client::kExitOk;
  std::optional<Options> options = parse_options(argc, argv, exit_code);
  if (!options) return exit_code;
  if (const Result<void> valid = validate_inputs(*options); !valid) {
    return refuse(valid.error().text);
  }
  catch_interrupts();
  if (is_in_use(options->directory)) {
    return refuse(fmt::format(
        "a plant is already running in {}; stop it, or choose another folder with --directory",
        options->directory.string()));
  }
  if (options->finds_ports && options->start == Start::kFresh) find_ports(*options);
  const Result<config::PlantFile> plant = prepare_directory(*options);
  if (!plant) return refuse(plant.error().text);
  use_directory(options->directory);
  if (options->kills && plant->site(options->kill_site) == nullptr) {
    return refuse(
        fmt::format("--kill-site {}: the plant has no such site", options->kill_site.value));
  }
  const std::vector<std::string> taken = taken_ports(*plant, gateway_ports(plant->path));
  for (const std::string& objection : taken) refuse(objection);
  if (!taken.empty()) {
    return refuse(options->start == Start::kContinue
                      ? "nothing was started; stop the processes that use these ports and try again"
                      : "nothing was started; use --port-offset N to shift all ports");
  }
  return Run(*options, *plant)();
}

}  // namespace
}  // namespace cohort::deploy

int main(int argc, char** argv) {
  return cohort::deploy::run(argc, argv);
}

#include "deploy/driver/options.h"

#include <CLI/CLI.hpp>
#include <csignal>
#include <cstdlib>
#include <iostream>

#include "platform/config/program_flags.h"

namespace cohort::deploy {
namespace {

constexpr const char* kAbout =
    "Starts a plant on this machine (by default the three-site Mini-Fab), runs a week of lots\n"
    "and reports the results. In the Mini-Fab, it kills a service process and a whole site during\n"
    "the run. With --plant, it injects failures only if a --kill option is given.\n"
    "Exit status: 0 every lot completed each step once and all checks passed; 1 the run failed;\n"
    "2 invalid option, file or folder, or a port or the folder is in use (nothing was started);\n"
    "130 stopped by Ctrl-C or SIGTERM.";

namespace fs = std::filesystem;

/// The folder for files that a user need not look at, but may want to see again.
fs::path state_directory() {
  const char* const chosen = std::getenv("XDG_STATE_HOME");
  if (chosen != nullptr && *chosen != '\0') return chosen;
  const char* const home = std::getenv("HOME");
  return home == nullptr ? fs::current_path() : fs::path(home) / ".local/state";
}

/// What was not said: from the source tree where that was named, else as the packages install it.
void complete_paths(Options& options) {
  const bool installed = options.project.empty();
  const fs::path programs = fs::read_symlink("/proc/self/exe").parent_path();
  const auto complete = [installed](fs::path& path, const fs::path& package, const fs::path& tree) {
    if (path.empty()) path = installed ? package : tree;
  };
  complete(options.programs, programs, options.project / "build/release/bin");
  complete(options.plant, programs.parent_path() / "share/cohort/minifab.toml",
           options.project / "deploy/config/minifab.toml");
  complete(options.directory, state_directory() / "cohort/demo", options.project / "build/demo");
}

void add_plant_options(CLI::App& app, Options& options) {
  app.add_option("--project", options.project,
                 "Source tree that provides the default programs, plant file and run folder");
  app.add_option("--programs", options.programs, "Folder that contains the programs")
      ->default_str("PROJECT/build/release/bin (without --project: the folder of cohort-demo)");
  app.add_option("--plant", options.plant, "Plant file to copy")
      ->default_str("PROJECT/deploy/config/minifab.toml (without --project: the installed one)");
  app.add_option("--directory", options.directory, "Folder for the run's files")
      ->default_str("PROJECT/build/demo (without --project: ~/.local/state/cohort/demo)");
  app.add_option("--lots", options.lots, "Number of lots to start from the weekly plan")
      ->check(CLI::Range(1, 2000))
      ->capture_default_str();
  app.add_option("--clock-factor", options.clock_factor,
                 "Speed of plant time relative to real time")
      ->default_str("from the plant file")
      ->check(CLI::Range(1.0, 1e6));
  app.add_option("--port-offset", options.port_offset,
                 "Offset added to every port in the plant file")
      ->default_str("0, or automatic if a port is in use")
      ->check(CLI::Range(0, 50000));
  app.add_option("--timeout", options.timeout_s, "Time limit for completing the lots, in seconds")
      ->capture_default_str();
}

void add_picture_options(CLI::App& app, Options& options, bool& no_console, bool& no_tour) {
  app.add_flag("--no-console", no_console, "Do not open the console");
  app.add_flag("--no-tour", no_tour, "Do not take console screenshots");
  app.add_option("--builder", options.builder,
                 "ID of a process that is still building the console and the checkers; lots start "
                 "without waiting for it");
}

void add_kill_options(CLI::App& app, Options& options, bool& no_kill) {
  app.add_option("--kill-at", options.kill_at,
                 "Phase in which to kill the emulsion coordinator: before-act, after-start, "
                 "after-completion, after-reply")
      ->check(CLI::IsMember({"before-act", "after-start", "after-completion", "after-reply"}))
      ->capture_default_str();
  app.add_option("--kill-site", options.kill_site.value, "Site to kill and restart")
      ->capture_default_str();
  app.add_option("--kill-every", options.kill_every_s,
                 "Repeatedly kill a service member or the site given by --kill-site at this "
                 "interval, in seconds")
      ->check(CLI::Range(5.0, 3600.0));
  app.add_flag("--no-kill", no_kill, "Do not inject failures");
}

/// Of the shipped plant, so that the demonstration has tools with numbers of their own. Who copies
/// the plant file needs no other file.
const std::map<std::string, std::string> kShippedProfiles = {{"Mb", "profiles/tempra-3.toml"},
                                                             {"Mc", "profiles/ionix-7.toml"}};

}  // namespace

bool is_building(const Options& options) {
  return options.builder > 0 && ::kill(options.builder, 0) == 0;
}

bool has_console(const Options& options) {
  std::error_code ignored;
  return fs::exists(options.programs / "cohort-console", ignored);
}

std::optional<Options> parse_options(int argc, char** argv, int& exit_code) {
  Options options;
  bool fresh = false;
  bool go_on = false;
  bool no_kill = false;
  bool no_console = false;
  bool no_tour = false;
  CLI::App app(kAbout, "cohort-demo");
  config::add_program_flags(app, "cohort-demo");
  add_plant_options(app, options);
  add_kill_options(app, options, no_kill);
  auto* fresh_flag = app.add_flag("--fresh", fresh, "Start a new run (default)");
  app.add_flag("--continue", go_on, "Resume the previous run's unfinished lots")
      ->excludes(fresh_flag);
  app.add_flag("--keep", options.keep, "Keep the plant running after the last lot, until Ctrl-C");
  add_picture_options(app, options, no_console, no_tour);
  app.add_flag("--json", options.json, "Print the report as JSON; progress goes to stderr");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    exit_code = app.exit(error) == 0 ? 0 : 2;
    return std::nullopt;
  }
  complete_paths(options);
  if (app.count("--plant") == 0) options.profiles = kShippedProfiles;
  options.start = go_on ? Start::kContinue : Start::kFresh;
  const bool asks_for_kills =
      app.count("--kill-at") + app.count("--kill-site") + app.count("--kill-every") > 0;
  if (no_kill && asks_for_kills)
    std::cerr << "warning: the --kill options have no effect with --no-kill\n";
  options.kills = !no_kill && (app.count("--plant") == 0 || asks_for_kills);
  options.finds_ports = app.count("--port-offset") == 0;
  // The packages have the console apart: most hosts need none.
  const bool expects_console = has_console(options) || is_building(options);
  options.console = !no_console && expects_console;
  options.tour = !no_tour && expects_console;
  options.warm_up = is_building(options) && (options.console || options.tour) && !go_on &&
                    app.count("--lots") == 0;
  return options;
}

}  // namespace cohort::deploy

// cohort-drills: hurts running plants, one after the other (tests/README.md).
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <random>

#include "deploy/driver/afterwards.h"
#include "deploy/driver/interrupt.h"
#include "deploy/driver/run_directory.h"
#include "deploy/driver/startup.h"
#include "deploy/driver/station_audit.h"
#include "deploy/driver/terminal.h"
#include "tests/drills/drill.h"
#include "tests/drills/fake_clock.h"
#include "tests/drills/own_network.h"
#include "tests/drills/small_disks.h"
#include "tests/drills/wafer_logs.h"

namespace cohort::drills {
namespace {

constexpr int kStopGrace_ms = 5'000;
/// So that a plant of the shipped file can run beside it.
constexpr std::uint16_t kPortOffset = 300;

struct CommandLine {
  std::vector<std::string> names;
  deploy::Options options;
  int times = 1;
  std::size_t part = 1;
  std::size_t parts = 1;
  std::uint64_t seed = 1;
  bool list = false;
  bool json = false;
};

struct Outcome {
  std::string_view drill;
  std::vector<std::string> problems;
  std::string skipped;  ///< why it was not played; else empty

  std::string_view state() const {
    return !skipped.empty() ? "skipped" : problems.empty() ? "held" : "FAILED";
  }
};

task::Task<int> play(Bench* bench, client::Host* host, Act act, bool last,
                     std::vector<std::string>* problems) {
  const Result<void> connected = co_await host->process().connect();
  if (!connected) co_return host->fail(connected.error());
  Result<void> done = co_await bench->begin();
  if (done) done = co_await act(bench);
  if (done && last) done = co_await bench->end();
  if (!done) problems->push_back(done.error().text);
  co_return done ? client::kExitOk : client::kExitFailed;
}

/// One drill from the started plant to the checkers' word.
class Run {
 public:
  Run(const Drill& drill, deploy::Options options, deploy::Terminal& terminal, std::uint64_t seed)
      : drill_(drill), options_(std::move(options)), terminal_(terminal), random_(seed) {}

  /// What was wrong.
  std::vector<std::string> operator()() {
    const Result<config::PlantFile> plant = deploy::prepare_directory(options_);
    if (!plant) return {plant.error().text};
    if (drill_.clock_ahead > Duration(0)) return play_with_clock(*plant);
    if (!drill_.has_small_disks) return play_in(*plant);
    const Result<void> mounted = mount_small_disks(*plant);
    std::vector<std::string> problems{mounted ? "" : mounted.error().text};
    if (mounted) problems = play_in(*plant);
    unmount_small_disks(*plant);
    return problems;
  }

 private:
  std::vector<std::string> play_with_clock(const config::PlantFile& plant) {
    const Result<void> begun =
        enable_fake_clock(options_.programs, options_.directory, drill_.clock_ahead);
    if (!begun) return {begun.error().text};
    std::vector<std::string> problems = play_in(plant);
    disable_fake_clock();
    return problems;
  }

  std::vector<std::string> play_in(const config::PlantFile& plant) {
    deploy::ChildProcesses children;
    deploy::PlantRunner runner(options_, plant, children);
    for (std::size_t act = 0; act < drill_.acts.size() && record_.problems.empty(); ++act) {
      if (act > 0 && !drill_.keeps_power) cut_power(runner);
      if (act > 0 && drill_.without_power != nullptr) {
        const Result<void> changed = drill_.without_power(plant, act);
        if (!changed) return {changed.error().text};
      }
      play_act(runner, children, act);
    }
    if (record_.problems.empty()) judge(plant);
    children.stop_all(kStopGrace_ms);
    deploy::check_histories(options_.programs, plant, children, record_);
    return record_.problems;
  }

  void cut_power(deploy::PlantRunner& runner) const {
    if (drill_.hosts_gone == Duration(0)) return runner.cut_power();
    for (const config::Site& site : runner.plant().sites) runner.kill_site(site.number);
    deploy::sleep_ms(static_cast<int>(to_millis(drill_.hosts_gone)));
  }

  void play_act(deploy::PlantRunner& runner, deploy::ChildProcesses& children, std::size_t act) {
    const std::vector<config::Site>& sites = runner.plant().sites;
    std::vector<SiteId> order;
    order.reserve(sites.size());
    for (const config::Site& site : sites) order.push_back(site.number);
    std::ranges::shuffle(order, random_);
    const bool runs = act > 0 && drill_.keeps_power;
    if (Result<void> started = runs ? Result<void>() : deploy::start_plant(runner, order);
        !started) {
      record_.problems.push_back(started.error().text);
      return;
    }
    const auto host = deploy::open_session(runner.plant(), sites[runs ? act : 0].number);
    if (!host) {
      record_.problems.push_back(host.error().text);
      return;
    }
    deploy::Tools tools{**host, runner, record_,
                        [this](const std::string& line) {
                          terminal_.progress(fmt::format("{}: {}", drill_.name, line));
                        },
                        deploy::interrupted};
    Bench bench(options_, std::move(tools), children);
    bench.observer.may_fall_behind = drill_.overflows_news;
    const bool last = act + 1 == drill_.acts.size();
    const int code =
        (*host)->run(play(&bench, host->get(), drill_.acts[act], last, &record_.problems));
    if (code != client::kExitOk && record_.problems.empty()) {
      record_.problems.emplace_back("the connection to the plant was lost during the drill");
    }
  }

  void judge(const config::PlantFile& plant) {
    for (std::string& objection : deploy::judge_lots(record_)) {
      record_.problems.push_back(std::move(objection));
    }
    const auto stations = plant.plant.data_directory / "stations";
    for (std::string& objection : deploy::audit_stations(stations, record_.lots)) {
      record_.problems.push_back(std::move(objection));
    }
    for (std::string& objection : audit_wafers(stations, record_.lots)) {
      record_.problems.push_back(std::move(objection));
    }
  }

  const Drill& drill_;
  deploy::Options options_;
  deploy::Terminal& terminal_;
  std::mt19937_64 random_;
  deploy::RunRecord record_;
};

std::vector<Drill> all_drills() {
  std::vector<Drill> all;
  add_service_drills(all);
  add_equipment_drills(all);
  add_plant_drills(all);
  add_network_drills(all);
  add_disk_drills(all);
  add_tool_drills(all);
  return all;
}

void tell_names(const std::vector<Drill>& all) {
  for (const Drill& drill : all) fmt::print("{:<30} {}\n", drill.name, drill.about);
}

/// The wanted ones. Of parts that run beside each other, each has its turn in the list.
std::vector<Drill> wanted(const CommandLine& line) {
  std::vector<Drill> found;
  std::size_t turn = 0;
  for (Drill& drill : all_drills()) {
    const bool is_named =
        line.names.empty() || std::ranges::find(line.names, drill.name) != line.names.end();
    if (is_named && turn++ % line.parts == line.part - 1) found.push_back(std::move(drill));
  }
  return found;
}

std::optional<int> parse(int argc, char** argv, CommandLine& line) {
  CLI::App app(
      "Injects failures into a running plant, one drill at a time. Every lot must then complete\n"
      "each step exactly once, and the recorded histories must pass the consistency check.\n"
      "Network and disk drills are reported as skipped if private namespaces are unavailable.\n"
      "Exit status: 0 all passed; 1 a drill failed; 2 invalid option; 130 stopped by Ctrl-C.",
      "cohort-drills");
  app.add_option("DRILL", line.names, "drills to run (default: all)");
  app.add_flag("--list", line.list, "list the drills");
  app.add_option("--part", line.part, "shard to run, counting from 1")->check(CLI::Range(1, 9));
  app.add_option("--parts", line.parts, "number of shards")->check(CLI::Range(1, 9));
  app.add_option("--times", line.times, "number of repetitions")->check(CLI::Range(1, 1000));
  app.add_option("--seed", line.seed, "random seed for the order in which sites restart");
  app.add_flag("--json", line.json, "print the outcomes as JSON; progress goes to stderr");
  app.add_option("--project", line.options.project, "root of the source tree")->required();
  app.add_option("--programs", line.options.programs, "folder that contains the programs")
      ->required();
  app.add_option("--directory", line.options.directory, "folder for the plants' files")->required();
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 2;
  }
  return std::nullopt;
}

std::string to_json(const std::vector<Outcome>& outcomes) {
  nlohmann::json runs = nlohmann::json::array();
  std::size_t passed = 0;
  std::size_t skipped = 0;
  for (const Outcome& outcome : outcomes) {
    const bool was_played = outcome.skipped.empty();
    const bool held = outcome.problems.empty();
    skipped += was_played ? 0 : 1;
    passed += was_played && held ? 1 : 0;
    runs.push_back({{"name", outcome.drill},
                    {"state", !was_played ? "skipped"
                              : held      ? "passed"
                                          : "failed"},
                    {"why", was_played ? fmt::format("{}", fmt::join(outcome.problems, "; "))
                                       : outcome.skipped}});
  }
  return nlohmann::json{{"runs", runs}, {"passed", passed}, {"skipped", skipped}}.dump(2);
}

/// What the drills have to themselves, or why not.
struct Own {
  Result<void> network;
  Result<void> mounts;
};

Outcome play_drill(const Drill& drill, const CommandLine& line, const Own& own,
                   deploy::Terminal& terminal, std::uint64_t seed) {
  deploy::Options options = line.options;
  options.plant = options.project / drill.plant;
  // Children have folders of their own to start in.
  options.programs = std::filesystem::absolute(options.programs);
  options.directory = std::filesystem::absolute(options.directory) / drill.name;
  options.clock_factor = drill.clock_factor;
  options.port_offset = kPortOffset;
  if (!drill.tool.empty()) {
    const auto program = std::filesystem::absolute(options.project) / "tests/peers/etcher_300mm.py";
    options.tools[std::string(drill.tool)] = {program.string(), "--wafer-s",
                                              std::string(drill.seconds_per_wafer)};
    if (!drill.notice_seconds.empty()) {
      auto& words = options.tools[std::string(drill.tool)];
      words.insert(words.end(), {"--notice-s", std::string(drill.notice_seconds)});
    }
  }
  Outcome outcome{drill.name, {}, {}};
  if (drill.cuts_links && !own.network) {
    outcome.skipped = own.network.error().text;
  } else if (drill.has_small_disks && !own.mounts) {
    outcome.skipped = own.mounts.error().text;
  } else {
    if (own.network) static_cast<void>(heal());  // one that failed has left its links cut
    outcome.problems = Run(drill, std::move(options), terminal, seed)();
  }
  terminal.say(fmt::format("{:<7} {} {}", outcome.state(), drill.name, outcome.skipped));
  for (const std::string& problem : outcome.problems) terminal.say("       " + problem);
  return outcome;
}

int run(int argc, char** argv) {
  CommandLine line;
  if (const auto code = parse(argc, argv, line)) return *code;
  const std::vector<Drill> drills = wanted(line);
  if (line.list) {
    tell_names(drills);
    return 0;
  }
  Own own;  // while there is one thread
  own.network = enter_own_network();
  own.mounts = enter_mount_namespace();
  deploy::catch_interrupts();
  deploy::Terminal terminal(line.json);
  std::vector<Outcome> outcomes;
  for (int round = 0; round < line.times; ++round) {
    for (const Drill& drill : drills) {
      const std::uint64_t seed = line.seed + static_cast<std::uint64_t>(round);
      outcomes.push_back(play_drill(drill, line, own, terminal, seed));
      if (deploy::interrupted()) return 130;
    }
  }
  const auto failed = std::ranges::count_if(
      outcomes, [](const Outcome& outcome) { return !outcome.problems.empty(); });
  const auto skipped = std::ranges::count_if(
      outcomes, [](const Outcome& outcome) { return !outcome.skipped.empty(); });
  terminal.say(fmt::format("{} drills, {} failed, {} skipped", outcomes.size(), failed, skipped));
  if (line.json) terminal.report(to_json(outcomes));
  if (outcomes.empty()) return 2;
  return failed == 0 ? 0 : 1;
}

}  // namespace
}  // namespace cohort::drills

int main(int argc, char** argv) {
  return cohort::drills::run(argc, argv);
}

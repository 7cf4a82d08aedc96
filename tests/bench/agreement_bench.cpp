/// Converts a simulation model to a plant, runs the plant book in virtual time, and compares it
/// with two uses of the engine: the forecast from the book's state, which makes the same random
/// draws, and the simulation of the original model. See docs/whole-fab.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <map>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "services/planning/forecast/forecast_methods.h"
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/live_lots.h"
#include "services/planning/simulation/engine.h"
#include "services/planning/simulation/tables/smt2020.h"

namespace {

using namespace cohort;
using namespace cohort::services;
using simulation::kDay;
using simulation::kHour;
using simulation::Ms;
using stations::PlantModel;

struct Options {
  std::filesystem::path model;
  std::uint32_t days = 30;
  std::uint32_t seeds = 5;
  std::string policy = "fifo";
  std::uint32_t level = kNewestLevel;
  std::uint32_t delay_s = 0;
  bool lists_families = false;

  Ms length() const { return days * kDay; }
};

/// Totals of one run.
struct Figures {
  double moves = 0;
  double outs = 0;
  double queue = 0;  ///< Mean number of lots in tool queues.
};

/// The steps that each lot completed on tools, in order.
struct LotSteps {
  std::string product;
  std::vector<dispatch::StepRecord> steps;
};

struct Run {
  Figures figures;
  std::vector<LotSteps> lots;
};

[[noreturn]] void exit_with(const Error& error) {
  fmt::print(stderr, "{}\n", error.text);
  std::quick_exit(2);
}

template <typename T>
T or_exit(Result<T> result) {
  if (!result) exit_with(result.error());
  if constexpr (!std::is_void_v<T>) return std::move(*result);
}

Result<simulation::Fab> read_model(const std::filesystem::path& path) {
  std::error_code ignored;
  if (std::filesystem::is_directory(path, ignored)) {
    return simulation::read_smt2020(or_exit(simulation::read_folder(path)));
  }
  auto named = or_exit(simulation::read_fab(path));
  if (named) return std::move(named->fab);
  return make_error(Errc::kInvalidArgument, path.string() + " has no [simulation] table");
}

// ---- the three runs

dispatch::ReleaseLots start_command(const simulation::LiveLot& lot) {
  dispatch::ReleaseLots command{lot.product, 1, lot.name, lot.priority};
  command.options = {lot.wafers, lot.due ? *lot.due - lot.start : 0, lot.step};
  return command;
}

void apply_command(planning::OfflinePlant& plant, const dispatch::Command& command) {
  const dispatch::Applied applied = or_exit(plant.command(command));
  if (applied.refused) exit_with(*applied.refused);
}

/// Returns a plant whose vehicles have picked up the initial WIP, as in tests/bench/large-plant.
planning::OfflinePlant load_plant(const PlantModel& model, dispatch::Policy policy,
                                  std::uint32_t level, std::span<const simulation::LiveLot> lots) {
  planning::PlantCut empty{{model, policy}};
  empty.book.apply(dispatch::UseLevel{level}, 0);
  planning::OfflinePlant plant = or_exit(planning::OfflinePlant::go_on(empty, 1));
  for (const simulation::LiveLot& lot : lots) {
    if (lot.step != 0) apply_command(plant, start_command(lot));
  }
  while (!plant.book().queues().awaiting_move().empty()) or_exit(plant.next());
  return plant;
}

/// Lengthens every job and transfer, like the messages of a live plant.
PlantModel with_delay(PlantModel model, Ms delay_ms) {
  for (stations::Family& family : model.families) family.load_ms += delay_ms;
  for (stations::Recipe& recipe : model.recipes) {
    if (recipe.cascade_ms > 0) recipe.cascade_ms += delay_ms;
  }
  return model;
}

std::vector<planning::LotStart> starts_after(Ms from, std::span<const simulation::LiveLot> lots) {
  std::vector<planning::LotStart> starts;
  for (const simulation::LiveLot& lot : lots) {
    if (lot.step == 0) starts.push_back({from + lot.start, start_command(lot)});
  }
  return starts;
}

void add_book_lot(const dispatch::Lot& lot, Ms from, Run& run) {
  LotSteps& added = run.lots.emplace_back(lot.product);
  for (const dispatch::StepRecord& step : lot.history) {
    if (!step.is_skipped() && step.completed_ms > from) added.steps.push_back(step);
  }
  run.figures.moves += static_cast<double>(added.steps.size());
  if (lot.state == dispatch::LotState::kFinished && lot.finished_ms > from) ++run.figures.outs;
}

Run run_book(planning::OfflinePlant plant, std::span<const simulation::LiveLot> lots, Ms length) {
  const Ms from = plant.now_ms();
  const dispatch::Book& book = plant.book().book();
  const std::vector<planning::LotStart> starts = starts_after(from, lots);
  auto start = starts.begin();
  Run run;
  for (Ms day = 1; plant.now_ms() < from + length;) {
    for (; start != starts.end() && start->at_ms <= plant.now_ms(); ++start) {
      apply_command(plant, start->command);
    }
    std::size_t queued = 0;
    for (std::size_t family = 0; family < book.model.families.size(); ++family) {
      queued += plant.book().queues().waiting(family).size();
    }
    const Ms before = plant.now_ms();
    const Ms day_end = from + day * kDay;
    or_exit(plant.next(start == starts.end() ? day_end : std::min(day_end, start->at_ms)));
    run.figures.queue += static_cast<double>(queued) *
                         static_cast<double>(plant.now_ms() - before) / static_cast<double>(length);
    if (plant.now_ms() < day_end) continue;
    fmt::print(stderr, "day {} of {}: WIP {}, queued {}\n", day++, length / kDay,
               book.active.size(), queued);
  }
  for (const auto& [name, lot] : book.active) add_book_lot(lot, from, run);
  for (const auto& [name, lot] : book.past) add_book_lot(lot, from, run);
  return run;
}

Run run_forecast(const planning::PlantCut& cut, std::span<const simulation::LiveLot> lots,
                 Ms length, std::uint64_t seed) {
  planning::ForecastOptions options;
  options.length_ms = length;
  options.starts = starts_after(cut.now_ms, lots);
  options.max_recorded_jobs = seed == 1 ? std::numeric_limits<std::uint64_t>::max() : 0;
  Run run;
  for (planning::ForecastLot& lot : or_exit(planning::forecast_with_engine(cut, options, seed))) {
    run.figures.moves += lot.moves;
    if (lot.finished_ms) ++run.figures.outs;
    run.figures.queue += static_cast<double>(lot.queued_ms) / static_cast<double>(length);
    run.lots.push_back({std::move(lot.product), std::move(lot.steps)});
  }
  return run;
}

/// Counts track-ins as moves, and leaves out the lots that are still queued at the end.
Figures run_model(const simulation::Fab& fab, const Options& options, std::uint64_t seed) {
  const simulation::RuleSet rule = or_exit(simulation::parse_rule(options.policy));
  simulation::Engine engine(fab, {.days = options.days, .seed = seed, .rule = rule});
  or_exit(engine.run_until(options.days));
  const simulation::RunResult result = or_exit(engine.result());
  Figures figures{.outs = static_cast<double>(result.outs)};
  for (const simulation::GroupResult& group : result.groups) {
    figures.moves += static_cast<double>(group.starts);
    figures.queue += static_cast<double>(group.waited) / static_cast<double>(options.length());
  }
  return figures;
}

// ---- families

struct FamilyFigures {
  double moves = 0;
  double jobs = 0;
  double setups = 0;
  Ms loaded_ms = 0;  ///< Time with a lot in the tool, including breakdowns during jobs.
  Ms queued_ms = 0;
};

/// Returns the time between two steps of a lot that is neither a transfer nor a timed wait.
Ms queue_time(const stations::Route& route, const dispatch::StepRecord& previous,
              const dispatch::StepRecord& next, Ms transfer_ms) {
  Ms wait_ms = 0;
  for (std::uint16_t step = previous.step; step < next.step; ++step) {
    wait_ms += route.rule_at(step).wait_after_ms;
  }
  return next.started_ms - previous.completed_ms - std::max(wait_ms, transfer_ms);
}

std::vector<FamilyFigures> family_figures(const PlantModel& model, const Run& run) {
  struct Job {
    Ms completed_ms = 0;
    const stations::Recipe* recipe = nullptr;
  };
  std::map<std::string, std::map<std::pair<Ms, std::uint64_t>, Job>> jobs_by_tool;
  std::vector<FamilyFigures> families(model.families.size());
  // A converted fab has all its tools in one area, so a transfer is only a pickup and a drop-off.
  const stations::Family& vehicles =
      *std::ranges::find_if(model.families, stations::moves_carriers, &stations::Family::kind);
  for (const auto& [product, steps] : run.lots) {
    const stations::Route& route = model.route_of(*model.product(product));
    for (std::size_t at = 0; at < steps.size(); ++at) {
      const dispatch::StepRecord& step = steps[at];
      const stations::Recipe& recipe = model.recipe_at(route, step.step);
      jobs_by_tool[step.station][{step.started_ms, step.order}] = {step.completed_ms, &recipe};
      ++families[recipe.family].moves;
      if (at == 0) continue;
      families[recipe.family].queued_ms +=
          queue_time(route, steps[at - 1], step, vehicles.load_ms + vehicles.unload_ms);
    }
  }
  for (const auto& [tool, jobs] : jobs_by_tool) {
    std::string_view setup;
    Ms empty_from = 0;
    for (const auto& [start, job] : jobs) {
      FamilyFigures& family = families[job.recipe->family];
      ++family.jobs;
      const std::string_view needed = job.recipe->setup;
      if (!needed.empty() && std::exchange(setup, needed) != needed) ++family.setups;
      family.loaded_ms += std::max<Ms>(0, job.completed_ms - std::max(start.first, empty_from));
      empty_from = std::max(empty_from, job.completed_ms);
    }
  }
  return families;
}

void print_families(const PlantModel& model, const Run& book, const Run& forecast, Ms length) {
  const std::array runs{family_figures(model, book), family_figures(model, forecast)};
  fmt::print("Each pair is the book, then the forecast with seed 1.\n");
  fmt::print("{:20}{:>16}{:>16}{:>16}{:>16}{:>16}\n", "FAMILY", "MOVES", "LOADED (%)", "SETUPS",
             "LOTS PER JOB", "QUEUE TIME (H)");
  for (std::size_t at = 0; at < model.families.size(); ++at) {
    if (runs[0][at].moves == 0 || runs[1][at].moves == 0) continue;
    const auto tools = std::ranges::count(model.stations, at, &stations::Station::family);
    const auto pair = [&](int digits, const auto& value_of) {
      return fmt::format("{0:9.{2}f}{1:7.{2}f}", value_of(runs[0][at]), value_of(runs[1][at]),
                         digits);
    };
    const auto loaded = [&](const FamilyFigures& family) {
      return 100 * static_cast<double>(family.loaded_ms) / static_cast<double>(tools * length);
    };
    const auto queued = [](const FamilyFigures& family) {
      return static_cast<double>(family.queued_ms) / kHour / family.moves;
    };
    fmt::print("{:20}{}{}{}{}{}\n", model.families[at].name,
               pair(0, [](const FamilyFigures& family) { return family.moves; }), pair(1, loaded),
               pair(0, [](const FamilyFigures& family) { return family.setups; }),
               pair(2, [](const FamilyFigures& family) { return family.moves / family.jobs; }),
               pair(2, queued));
  }
  fmt::print("\n");
}

// ---- totals

/// Prints the book's figures beside `reference` and the range of `runs`. Returns true if moves and
/// outs are each within their tolerance of the reference, or within that range.
bool compare(std::string_view title, const Figures& book, const Figures& reference,
             std::span<const Figures> runs) {
  struct Row {
    std::string_view name;
    double Figures::* field;
    double tolerance_percent;  ///< Zero if the figure is only printed.
  };
  fmt::print("{:20}{:>10}{:>10}{:>12}{:>22}\n", title, "BOOK", "ENGINE", "DIFFERENCE",
             fmt::format("RANGE OF {} SEEDS", runs.size()));
  bool agrees = true;
  for (const Row& row : {Row{"moves", &Figures::moves, 1}, Row{"outs", &Figures::outs, 3},
                         Row{"mean lots in queues", &Figures::queue, 0}}) {
    const double actual = book.*row.field;
    const double expected = reference.*row.field;
    const auto [min, max] = std::ranges::minmax(runs, {}, row.field);
    const double percent = actual == expected ? 0 : 100 * (actual / expected - 1);
    const bool passes = row.tolerance_percent == 0 || std::abs(percent) <= row.tolerance_percent ||
                        (actual >= min.*row.field && actual <= max.*row.field);
    fmt::print("{:20}{:10.0f}{:10.0f}{:+10.2f} %{:>22}{}\n", row.name, actual, expected, percent,
               fmt::format("{:.0f} to {:.0f}", min.*row.field, max.*row.field),
               passes ? "" : "  out of tolerance");
    agrees = agrees && passes;
  }
  return agrees;
}

Figures mean_of(std::span<const Figures> runs) {
  Figures mean;
  for (const Figures& run : runs) {
    for (const auto field : {&Figures::moves, &Figures::outs, &Figures::queue}) {
      mean.*field += run.*field / static_cast<double>(runs.size());
    }
  }
  return mean;
}

bool run_all(const Options& options, dispatch::Policy policy) {
  const simulation::Fab fab = or_exit(read_model(options.model));
  simulation::LiveModel live = or_exit(simulation::to_live_model(fab));
  const auto lots = or_exit(simulation::list_live_lots(fab, live, options.length()));
  const planning::OfflinePlant plant = load_plant(live.model, policy, options.level, lots);
  const planning::PlantCut cut{plant.book(), plant.now_ms()};
  const Run forecast = run_forecast(cut, lots, options.length(), 1);
  std::vector<Figures> forecasts{forecast.figures};
  std::vector<Figures> simulations;
  for (std::uint64_t seed = 1; seed <= options.seeds; ++seed) {
    fmt::print(stderr, "engine: seed {} of {}\n", seed, options.seeds);
    if (seed > 1) forecasts.push_back(run_forecast(cut, lots, options.length(), seed).figures);
    simulations.push_back(run_model(fab, options, seed));
  }
  const PlantModel delayed = with_delay(live.model, Ms{options.delay_s} * 1000);
  const Run book =
      run_book(load_plant(delayed, policy, options.level, lots), lots, options.length());
  if (options.lists_families) print_families(live.model, book, forecast, options.length());
  const bool fits_forecast = compare("FORECAST, SEED 1", book.figures, forecast.figures, forecasts);
  fmt::print("\n");
  return compare("MODEL, MEAN", book.figures, mean_of(simulations), simulations) && fits_forecast;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app(
      "Runs a converted model through the plant book and through the engine. Exits with 1 if moves "
      "differ by over 1 % or outs by over 3 %, and lie outside the range of the engine's seeds.");
  Options options;
  app.add_option("MODEL", options.model, "a simulation model or an SMT2020 folder")->required();
  app.add_option("--days", options.days, "plant days to run")->check(CLI::Range(1, 100));
  app.add_option("--seeds", options.seeds, "number of engine runs")->check(CLI::Range(1, 100));
  app.add_option("--policy", options.policy, dispatch::all_words<dispatch::Policy>());
  app.add_option("--level", options.level, "level of the book; 4 has the rules of release 0.3")
      ->check(CLI::Range(std::uint32_t{4}, kNewestLevel));
  app.add_option("--delay", options.delay_s, "plant seconds added to the book's jobs and transfers")
      ->check(CLI::Range(0, 3600));
  app.add_flag("--families", options.lists_families, "also print each family's figures");
  CLI11_PARSE(app, argc, argv);
  const auto policy = dispatch::parse<dispatch::Policy>(options.policy);
  if (!policy) {
    fmt::print(stderr, "unknown dispatch rule; allowed: {}\n",
               dispatch::all_words<dispatch::Policy>());
    return 2;
  }
  return run_all(options, *policy) ? 0 : 1;
}

/// cohort-plan: what would become of a release plan? Simulates the whole plant offline, with the
/// dispatching of the live one, and prints the table that the live one would report.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "platform/base/time_text.h"
#include "platform/config/program_flags.h"
#include "services/planning/forecast/offline_plant.h"
#include "stations/config/fab_file.h"

namespace {

using cohort::Result;
using cohort::services::planning::PlanOptions;
using cohort::services::planning::PlanResult;
namespace dispatch = cohort::services::dispatch;
namespace stations = cohort::stations;

constexpr int kExitFailed = 1;
constexpr int kExitUsage = 2;

double hours(stations::PlantTime time) {
  return static_cast<double>(time) / static_cast<double>(stations::kPlantHour);
}

nlohmann::json to_json(const PlanOptions& options, const PlanResult& result) {
  const dispatch::PlantReport& report = result.report;
  nlohmann::json machines = nlohmann::json::array();
  for (std::size_t i = 0; i < report.stations.size(); ++i) {
    const dispatch::StationReport& station = report.stations[i];
    machines.push_back({{"station", station.station},
                        {"family", station.family},
                        {"jobs", station.jobs},
                        {"busy_ms", station.busy_ms},
                        {"utilisation", station.utilisation},
                        {"steady_utilisation", result.steady[i].utilisation}});
  }
  nlohmann::json batches = nlohmann::json::array();
  for (const dispatch::ShortBatch& batch : result.short_batches) {
    batches.push_back({{"order", batch.order},
                       {"station", batch.station},
                       {"step", batch.step},
                       {"lots", batch.lots}});
  }
  return {{"policy", dispatch::to_string(options.policy)},
          {"seed", options.seed},
          {"weeks", options.weeks},
          {"released", report.released},
          {"finished", report.finished},
          {"short_batches", batches},
          {"queue_limits_exceeded", report.queue_limits_exceeded},
          {"mean_cycle_time_ms", report.mean_cycle_ms},
          {"longest_cycle_time_ms", report.longest_cycle_ms},
          {"plant_time_ms", report.to_ms},
          {"orders", report.orders_done},
          {"stations", machines},
          {"digest", fmt::format("{:016x}", result.digest)}};
}

void print_table(const PlanOptions& options, const PlanResult& result) {
  const dispatch::PlantReport& report = result.report;
  fmt::print("dispatch rule {}, seed {}, {} week(s) of starts\n",
             dispatch::to_string(options.policy), options.seed, options.weeks);
  fmt::print("starts {}, outs {}, partial batches {}, jobs {}\n", report.released, report.finished,
             report.short_batches, report.orders_done);
  fmt::print("queue-time violations {}\n", report.queue_limits_exceeded);
  fmt::print("cycle time (h): mean {:.2f}, max {:.2f}\n", hours(report.mean_cycle_ms),
             hours(report.longest_cycle_ms));
  fmt::print("last lot out at {} (plant time)\n\n", cohort::format_plant_time(report.to_ms));
  fmt::print("{:<12} {:<12} {:>6} {:>10} {:>13} {:>15}\n", "station", "family", "jobs", "busy (h)",
             "utilization", "steady state");
  for (std::size_t i = 0; i < report.stations.size(); ++i) {
    const dispatch::StationReport& station = report.stations[i];
    const stations::Station* const known = options.model.station(station.station);
    const bool moves = stations::moves_carriers(options.model.family_of(*known).kind);
    fmt::print("{:<12} {:<12} {:>6} {:>10.1f} {:>12.1f}% {:>15}\n", station.station, station.family,
               station.jobs, hours(station.busy_ms), 100 * station.utilisation,
               moves ? "-" : fmt::format("{:.1f}%", 100 * result.steady[i].utilisation));
  }
  for (const dispatch::ShortBatch& batch : result.short_batches) {
    fmt::print("partial batch: job {}, {} step S{}: {}\n", batch.order, batch.station, batch.step,
               fmt::join(batch.lots, ", "));
  }
}

struct CommandLine {
  std::string lots = "week";
  std::optional<std::string> policy;
  std::string config;
  bool json = false;
};

Result<void> parse_lots(const std::string& text, PlanOptions& options) {
  if (text == "week") return {};
  const bool digits =
      !text.empty() && text.size() < 5 && text.find_first_not_of("0123456789") == std::string::npos;
  const unsigned long count = digits ? std::stoul(text) : 0;
  if (count < 1 || count > options.model.weekly_lots()) {
    return cohort::make_error(cohort::Errc::kInvalidArgument,
                              fmt::format("--lots {}: expected 'week' or a number from 1 to {}",
                                          text, options.model.weekly_lots()));
  }
  options.lots_most = static_cast<std::uint32_t>(count);
  return {};
}

int fail(int code, const std::string& text) {
  fmt::print(stderr, "cohort-plan: {}\n", text);
  return code;
}

int run(const CommandLine& line, PlanOptions options) {
  auto file = stations::read_whole_fab_file(line.config);
  if (!file) return fail(kExitUsage, file.error().text);
  options.model = std::move(file->model);
  if (auto lots = parse_lots(line.lots, options); !lots) {
    return fail(kExitUsage, lots.error().text);
  }
  const std::string named = line.policy.value_or(file->policy.empty() ? "fifo" : file->policy);
  const auto policy = dispatch::parse<dispatch::Policy>(named);
  if (!policy) {
    return fail(kExitUsage, fmt::format("unknown dispatch rule '{}'; allowed: {}", named,
                                        dispatch::all_words<dispatch::Policy>()));
  }
  options.policy = *policy;
  const auto result = cohort::services::planning::run_plan(options);
  if (!result) return fail(kExitFailed, result.error().text);
  if (line.json) {
    fmt::print("{}\n", to_json(options, *result).dump(2));
  } else {
    print_table(options, *result);
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app(
      "Simulates a start plan offline, using the live plant's dispatch logic.\nExit codes: 0 "
      "success, 1 the plan cannot be completed, 2 invalid option or plant file.",
      "cohort-plan");
  cohort::config::add_program_flags(app, "cohort-plan");
  CommandLine line;
  PlanOptions options;
  app.add_option("--lots", line.lots,
                 "'week' for all weekly starts, or N for only the first N lots");
  app.add_option("--weeks", options.weeks, "number of weeks of starts")->check(CLI::Range(1, 200));
  app.add_option("--rule,--policy", line.policy,
                 dispatch::all_words<dispatch::Policy>() +
                     " (default: fab.policy in the plant file, or fifo)");
  app.add_option("--seed", options.seed,
                 "random seed for start-time jitter; 0 spaces the starts evenly");
  app.add_option("--config", line.config, "the plant file")
      ->type_name("FILE")
      ->envname("COHORT_CONFIG")
      ->required();
  app.add_flag("--json", line.json, "print JSON");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kExitUsage;
  }
  return run(line, options);
}

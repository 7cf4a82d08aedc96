#include "services/programs/cli/simulate/simulate_command.h"

#include <CLI/CLI.hpp>
#include <memory>

#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/simulate/model_study.h"
#include "services/programs/cli/simulate/outcome_text.h"
#include "services/programs/cli/simulate/run_request.h"

namespace cohort::cli {

namespace {

/// Checks that at most one fab source is given, and rejects options that are incompatible with
/// --live.
void validate_fab_source(const CLI::App& command) {
  std::string chosen;
  for (const char* const source : {"PLANT", "--smt2020", "--sheets", "--live"}) {
    if (command.count(source) == 0) continue;
    if (!chosen.empty()) throw CLI::ExcludesError(chosen, source);
    chosen = source;
  }
  if (chosen != "--live") return;
  for (const char* const other :
       {"--rule", "--list-rules", "--scrap", "--all-groups", "--html", "--tables", "--threads",
        "--first-seed", "--warm-up", "--write-plant", "--distribute", "--capacity", "--curve",
        "--next-tool"}) {
    if (command.count(other) > 0) throw CLI::ExcludesError(chosen, other);
  }
}

void add_sources(CLI::App* command, const std::shared_ptr<SimulateOptions>& options) {
  command->add_option("PLANT", options->source.plant, "the fab's plant file (default: --config)")
      ->type_name("FILE");
  command
      ->add_option("--smt2020", options->source.smt2020,
                   "read the fab from a folder of SMT2020 testbed data")
      ->type_name("FOLDER");
  command
      ->add_option("--sheets", options->source.sheets,
                   "read the fab from a workbook or a folder with the tables tools, routes and "
                   "lots, or from a line's sheets")
      ->type_name("FOLDER");
  command
      ->add_option_function<std::string>(
          "--decimal",
          [options](const std::string& mark) {
            options->source.decimal_mark = mark == "comma" ? ',' : '.';
          },
          "decimal mark in --sheets (default: detected)")
      ->type_name("MARK")
      ->check(CLI::IsMember({"point", "comma"}));
  command->add_flag("--live", options->live,
                    "start from the running plant's current state (default: 14 days, 10 seeds)");
  command
      ->add_option("--starts", options->starts,
                   "with --live, start the lots in this table instead of the weekly lots")
      ->type_name("FILE.csv");
  command
      ->add_option("--station-clock-offset", options->station_clock_offset_hours,
                   "with --live, the lead of the simulated stations' clock over plant time, to "
                   "reproduce a large plant's breakdowns (default 0)")
      ->type_name("HOURS")
      ->check(CLI::Range(-100'000.0, 100'000.0));
}

void add_questions(CLI::App* command, const std::shared_ptr<SimulateOptions>& options) {
  command->add_flag(
      "--capacity", options->capacity,
      "calculate each tool group's and crew's load and the highest start rate, without simulating");
  command->add_flag(
      "--next-tool", options->next_tool,
      "rank tool groups and crews by the simulated gain from one more tool or person");
  command
      ->add_option("--candidates", options->candidates,
                   "number of candidates for --next-tool (default 8)")
      ->type_name("NUMBER")
      ->check(CLI::Range(1U, 500U));
  command->add_flag("--curve", options->curve,
                    "simulate the operating curve: cycle time and X-factor against start rate");
  command
      ->add_option("--rates", options->rates,
                   "start rates for --curve, such as 80%,100%,120% of the plan or 30/week,40/week "
                   "(default: 50 % to 98 % of capacity)")
      ->type_name("RATE,RATE...")
      ->allow_extra_args(false)
      ->delimiter(',');
  command
      ->add_option("--with", options->with,
                   "what-if change: 'starts +10%', 'starts PRODUCT 30/week', 'tools GROUP +1', "
                   "'crew NAME +1', 'hours Mon-Fri 08:00-16:00' or 'rule NAME'; with --live: "
                   "'station NAME down 8h', 'start "
                   "NUMBER PRODUCT', 'hours ...' or 'rule NAME'; repeat to combine changes")
      ->type_name("CHANGE")
      ->allow_extra_args(false);
}

/// Checks that --capacity, --next-tool and --curve are not combined with another kind of request.
void validate_question(const CLI::App& command) {
  for (const std::string question : {"--capacity", "--next-tool", "--curve"}) {
    if (command.count(question) == 0) continue;
    for (const char* const other :
         {"--next-tool", "--curve", "--compare", "--write-plant", "--list-rules"}) {
      if (other != question && command.count(other) > 0) throw CLI::ExcludesError(question, other);
    }
  }
}

void add_option_rules(const CLI::App& command, Invocation& invocation) {
  OptionRules rules(command, invocation);
  for (const char* const option : {"PLANT", "--smt2020", "--sheets", "--with", "--write-plant"}) {
    rules.ignored_with(option, "--list-rules");
  }
  for (const char* const option :
       {"--days", "--weeks", "--rule", "--compare", "--html", "--tables"}) {
    rules.ignored_with(option, "--list-rules").ignored_with(option, "--write-plant");
  }
  for (const char* const option : {"--warm-up", "--seeds", "--first-seed", "--scrap", "--threads",
                                   "--distribute", "--all-groups"}) {
    for (const char* const mode : {"--list-rules", "--write-plant", "--capacity"}) {
      rules.ignored_with(option, mode);
    }
  }
  for (const char* const option :
       {"--site", "--socket", "--timeout", "--starts", "--station-clock-offset"})
    rules.needs(option, "--live");
  rules.ignored_with("--rule", "--compare")
      .ignored_with("--json", "--write-plant")
      .ignored_with("--all-groups", "--json")
      .ignored_with("--all-groups", "--curve")
      .ignored_with("--all-groups", "--next-tool")
      .needs("--rates", "--curve")
      .needs("--candidates", "--next-tool")
      .needs("--raw", "--tables")
      .needs("--decimal", "--sheets");
}

void add_length(CLI::App* command, const std::shared_ptr<SimulateOptions>& options) {
  command->add_option("--days", options->days, "run length in days (default 730)")
      ->type_name("DAYS")
      ->check(CLI::Range(1U, services::simulation::kMaxDays));
  command->add_option("--weeks", options->weeks, "run length in weeks")
      ->type_name("WEEKS")
      ->check(CLI::Range(1U, services::simulation::kMaxDays / SimulateOptions::kDaysInWeek))
      ->excludes("--days");
  command
      ->add_option("--warm-up", options->warm_up,
                   "exclude the first DAYS days (default 0; a quarter of the run for --with, "
                   "--curve and --next-tool)")
      ->type_name("DAYS")
      ->check(CLI::Range(0U, services::simulation::kMaxDays - 1));
  command
      ->add_option("--seeds", options->seeds,
                   "number of runs, each with its own random seed (default 20)")
      ->type_name("NUMBER")
      ->check(CLI::Range(1U, 10'000U));
  command->add_option("--first-seed", options->first_seed, "the first run's seed (default 1)")
      ->type_name("SEED");
}

void add_rules(CLI::App* command, const std::shared_ptr<SimulateOptions>& options) {
  command
      ->add_option("--rule", options->rule,
                   "dispatch rule, such as fifo, planned-clock or atcs:k=3+mbs:lots=4 (default: "
                   "the fab's own rule)")
      ->type_name("RULE");
  command->add_flag("--list-rules,--rules", options->lists_rules,
                    "list the rules and their parameters");
  command
      ->add_option("--compare", options->compared,
                   "compare these rules against the first, using the same random seeds")
      ->type_name("RULE,RULE...")
      ->delimiter(',');
  command->add_flag("--scrap", options->scraps,
                    "scrap a lot as soon as it exceeds a queue-time limit");
}

}  // namespace

void add_simulate_command(CLI::App& app, Invocation& invocation, PlantSimulation plant) {
  const auto options = std::make_shared<SimulateOptions>();
  options->start_remote_runs = plant.start_remote_runs;
  CLI::App* const command = app.add_subcommand(
      "simulate",
      "Simulate a fab over months or years, or simulate ahead from the running plant's state");
  add_sources(command, options);
  add_questions(command, options);
  add_length(command, options);
  add_rules(command, options);
  command->add_flag("--all-groups", options->all_groups, "list every tool group");
  command
      ->add_option("--html,--report", options->files.page,
                   "write an HTML report with charts to this file")
      ->type_name("FILE.html");
  command
      ->add_option("--tables", options->files.tables,
                   "write the results as CSV files into this folder")
      ->type_name("FOLDER");
  command->add_flag("--raw", options->files.raw,
                    "in CSV output, do not add an apostrophe to text that a spreadsheet would "
                    "treat as a formula");
  command
      ->add_option("--write-plant", options->files.plant,
                   "convert the fab to a plant file for simulation, without running it")
      ->type_name("FILE.toml");
  command->add_flag(
      "--distribute,--plant", options->distributes,
      "also use idle processors on the running plant's hosts (from --config, or else PLANT)");
  // Hidden flag that is used by the remote execution service.
  command->add_flag("--answer", options->is_worker)->group("");
  command
      ->add_option("--threads", options->threads,
                   "number of parallel runs (default: one per processor)")
      ->type_name("NUMBER")
      ->check(CLI::Range(1U, 1024U));
  add_option_rules(*command, invocation);
  command->callback([&invocation, options, command, plant] {
    validate_fab_source(*command);
    validate_question(*command);
    // With nothing to run offline, a program without the plant's libraries refuses the command.
    if ((options->live || options->distributes) && plant.set_up_live == nullptr) return;
    if (options->live) return plant.set_up_live(invocation, options);
    invocation.offline = [options](const Invocation& parsed, Printer& printer) {
      if (options->lists_rules) {
        list_rules(parsed.json, printer);
        return Exit::kOk;
      }
      return options->is_worker ? serve_run_request()
                                : simulate_model(*options, parsed.config, parsed.json, printer);
    };
  });
}

}  // namespace cohort::cli

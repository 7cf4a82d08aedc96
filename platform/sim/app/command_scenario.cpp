#include <fmt/format.h>

#include "platform/config/files.h"
#include "platform/config/output_file.h"
#include "platform/sim/app/apart.h"
#include "platform/sim/app/commands.h"
#include "platform/sim/app/file_error.h"
#include "platform/sim/app/outcome.h"
#include "platform/sim/scenario/player.h"

namespace cohort::sim::app {

namespace {

using nlohmann::json;

json play_here(const Scenario& scenario, const ScenarioCommand& command) {
  std::function<void(const std::string&)> trace;
  if (command.trace) {
    trace = [](const std::string& line) {
      fmt::print("{}\n", line);
      std::fflush(stdout);  // an assertion may end the process
    };
  }
  PlayResult result = play(scenario, trace, !command.history.empty());
  if (!command.history.empty()) {
    std::string lines;
    for (const wire::HistoryRecord& record : result.run.history)
      lines += wire::to_line(record) + '\n';
    const auto written = config::write_file(command.history, lines);
    if (!written) result.failures.push_back(written.error().text);
  }
  json outcome = to_json(result.run);
  outcome["ok"] = result.ok(scenario);
  outcome["failures"] = result.failures;
  outcome["traces"] = result.run.last_traces;
  return outcome;
}

json play_apart(const Scenario& scenario, const ScenarioCommand& command) {
  const auto outcome = run_apart([&] { return play_here(scenario, command); });
  if (outcome) return *outcome;
  return {{"seed", scenario.options.seed},
          {"ok", scenario.violates == "A1"},
          {"failures", json::array()},
          {"traces", json::array()},
          {"violations",
           {{{"property", "A1"},
             {"text", "the run crashed, timed out or failed an assertion"},
             {"witness", json::array()}}}}};
}

void report(const std::string& file, const json& outcome, bool verbose) {
  fmt::print("{} {}\n", outcome.at("ok").get<bool>() ? "passed" : "FAILED", file);
  if (outcome.at("ok").get<bool>() && !verbose) return;
  for (const json& failure : outcome.at("failures")) {
    fmt::print("  {}\n", failure.get<std::string>());
  }
  for (const json& violation : outcome.at("violations")) {
    fmt::print("  {}: {}\n", violation.at("property").get<std::string>(),
               violation.at("text").get<std::string>());
    for (const json& line : violation.at("witness")) {
      fmt::print("      {}\n", line.get<std::string>());
    }
  }
  if (outcome.at("ok").get<bool>()) return;
  for (const json& line : outcome.at("traces")) fmt::print("    {}\n", line.get<std::string>());
}

}  // namespace

int scenario(const ScenarioCommand& command) {
  if (!command.history.empty()) {
    // A child process writes the history, so check the path here.
    const auto distinct =
        config::check_not_an_input(command.history, {command.files.begin(), command.files.end()});
    if (!distinct) return report_file_error(distinct.error());
    const auto history = config::OutputFile::create(command.history);
    if (!history) return report_file_error(history.error());
  }
  int failed = 0;
  for (const std::string& file : command.files) {
    const auto text = config::read_text_file(file);
    if (!text) return report_file_error(text.error());
    const auto parsed = parse_scenario(file, *text);
    if (!parsed) {
      fmt::print(stderr, "{}\n", parsed.error().text);
      ++failed;
      continue;
    }
    const json outcome = play_apart(*parsed, command);
    report(file, outcome, command.verbose);
    failed += outcome.at("ok").get<bool>() ? 0 : 1;
    std::fflush(stdout);
  }
  fmt::print("{} scenarios, {} failed\n", command.files.size(), failed);
  return failed == 0 ? 0 : 1;
}

}  // namespace cohort::sim::app

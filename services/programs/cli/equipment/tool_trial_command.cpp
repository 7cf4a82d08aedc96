/// `cohort tool trial`: runs a lot or a batch through a tool interactively.
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <iostream>
#include <memory>
#include <utility>

#include "platform/wire/message.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/equipment/tool_target.h"
#include "stations/integration/adapters/tool_trial.h"
#include "stations/integration/profile_advice.h"
#include "stations/integration/trial_job.h"
#include "stations/manual_request.h"
#include "stations/secs/encoded_message.h"

namespace cohort::cli {
namespace {

struct TrialOptions {
  std::string profile;
  ToolAddress tool;
  std::string carrier;
  std::string lot;
  std::vector<std::string> added_lots;
  std::string recipe;
  std::vector<std::uint32_t> slots;
  std::uint16_t load_port = 0;
  std::uint32_t minutes = 60;
  bool yes = false;
};

/// Prints the SECS messages and how the plant would interpret them.
class TrialReport {
 public:
  TrialReport(Printer& printer, bool json) : printer_(printer), json_(json) {}

  void message(bool is_outgoing, const secs::EncodedMessage& message) const {
    print(is_outgoing ? "sent" : "received", is_outgoing ? "> " : "< ",
          stations::sml_on_one_line(secs::describe_message(message)));
  }
  void understood(const std::string& text) const { print("understood", "= ", text); }
  void step(const std::string& text) const { print("step", "# ", text); }

 private:
  void print(const char* field, const char* sign, const std::string& text) const {
    if (json_) return printer_.line(wire::Message().set(field, text).to_json());
    printer_.line(sanitize_lines(sign + text));
  }

  Printer& printer_;
  bool json_;
};

/// Prompts for confirmation. Continues to handle messages while waiting, because tools disconnect
/// from unresponsive hosts.
bool confirm_step(net::Runtime& runtime) {
  constexpr Duration kPromptTimeout = seconds(24 * 3600);
  std::cerr << "Press Enter to continue, or q to quit: " << std::flush;
  const auto has_answered = [] {
    pollfd input{STDIN_FILENO, POLLIN, 0};
    return ::poll(&input, 1, 0) > 0;
  };
  std::string answer;
  return stations::run_until(runtime, kPromptTimeout, has_answered) &&
         std::getline(std::cin, answer) && answer.empty();
}

Result<stations::Job> make_trial_job(const TrialOptions& options) {
  stations::Job job;
  job.key = fmt::format("trial-{}", net::Runtime::wall_now().ns / 1'000'000'000);
  job.station = "trial";
  job.step = 1;
  job.lots = {options.lot.empty() ? options.carrier : options.lot};
  job.product = "trial";
  job.recipe = options.recipe;
  std::uint32_t wafers = options.slots.empty() ? stations::kFullCarrier : 0;
  for (const std::uint32_t slot : options.slots) wafers |= 1U << (slot - 1);
  job.carriers = {{options.carrier, wafers, static_cast<std::uint8_t>(options.load_port)}};
  for (const std::string& each : options.added_lots) {
    const auto added = stations::add_trial_lot(job, each);
    if (!added) return make_error(added.error().code, "--add-lot " + added.error().text);
  }
  return job;
}

Exit report_trial_result(const stations::TrialPlan* plan, const stations::Job& job,
                         const stations::JobStatus& status, const TrialReport& report) {
  for (const std::string& line : stations::explain_outcome(job, status, plan))
    report.understood(line);
  report.step(fmt::format("the job is {}", stations::to_string(status.state)));
  return status.state == stations::JobState::kCompleted ? kExitToolOk : kExitToolMismatch;
}

Exit run_trial(const TrialOptions& options, const Invocation& parsed, Printer& printer) {
  if (!options.yes && isatty(STDIN_FILENO) == 0) {
    printer.problem("cannot confirm steps without a terminal; use --yes");
    return kExitToolUnavailable;
  }
  const auto target = find_tool(options.profile, options.tool, parsed);
  auto job = make_trial_job(options);
  if (!target || !job) {
    print_tool_error(target ? job.error() : target.error(), parsed, printer);
    return kExitToolUnavailable;
  }
  const auto recipe = target->recipes.find(job->recipe);
  const stations::TrialPlan* const plan =
      recipe == target->recipes.end() ? nullptr : &recipe->second;
  stations::request_evidence(plan, *job);
  const TrialReport report(printer, parsed.json);
  for (const std::string& each : stations::find_profile_warnings(target->profile))
    report.understood("warning: " + each);
  stations::ClientOptions client = make_session_options(*target, parsed, printer).client;
  bool is_prompting = false;
  client.on_traffic = [&](bool is_outgoing, const secs::EncodedMessage& message) {
    // Trace data would scroll the prompt off the screen.
    const bool is_trace = message.stream == 6 && message.function <= 2;
    if (!is_prompting || !is_trace) report.message(is_outgoing, message);
  };
  net::Runtime runtime;
  stations::TrialPrompts prompts;
  prompts.confirm = [&](const std::string& action) {
    report.step("next: " + action);
    is_prompting = true;
    const bool is_confirmed = options.yes || confirm_step(runtime);
    is_prompting = false;
    return is_confirmed;
  };
  prompts.report_step = [&report](const std::string& text) { report.step(text); };
  prompts.report_progress = [&report](const std::string& text) { report.understood(text); };
  stations::ToolTrial trial(runtime, std::move(client), target->profile, *job, std::move(prompts));
  const auto status = trial.run(seconds(std::int64_t{options.minutes} * 60));
  if (status) return report_trial_result(plan, *job, *status, report);
  const Error& error = status.error();
  print_tool_error({error.code, harmless(error.text), error.cause}, parsed, printer);
  return error.code == Errc::kClosed ? kExitToolUnavailable : kExitToolMismatch;
}

}  // namespace

void add_tool_trial(CLI::App& tool, Invocation& invocation) {
  const auto options = std::make_shared<TrialOptions>();
  CLI::App* const command =
      tool.add_subcommand("trial",
                          "Run a lot or a batch through the tool as the plant would, showing and "
                          "explaining every message");
  add_tool(*command, options->profile, options->tool);
  command->add_option("--carrier", options->carrier, "carrier ID")->type_name("ID")->required();
  command->add_option("--recipe", options->recipe, "recipe name in the plant file or on the tool")
      ->type_name("NAME")
      ->required();
  command->add_option("--slots", options->slots, "occupied slots (default: all 25)")
      ->type_name("SLOT,SLOT...")
      ->delimiter(',')
      ->check(CLI::Range(1, 25));
  command
      ->add_option("--load-port", options->load_port,
                   "load port of the carrier (default: as reported by the tool)")
      ->type_name("PORT")
      ->check(CLI::Range(1, 64));
  command->add_option("--lot", options->lot, "lot ID (default: the carrier ID)")->type_name("ID");
  command
      ->add_option("--add-lot", options->added_lots,
                   "another lot for the batch, in its carrier's lowest free slots; repeatable")
      ->type_name("LOT,CARRIER[,WAFERS[,PORT]]")
      ->allow_extra_args(false);
  command
      ->add_option("--for,--minutes", options->minutes,
                   "maximum time to monitor the job, such as 2h, or in minutes (default 60)")
      ->type_name("LENGTH")
      ->transform(to_whole_minutes)
      ->check(CLI::Range(1, 10'000));
  command->add_flag("--yes", options->yes, "run all steps without confirmation");
  command->callback([&invocation, options] {
    invocation.offline = [options](const Invocation& parsed, Printer& printer) {
      return run_trial(*options, parsed, printer);
    };
  });
}

}  // namespace cohort::cli

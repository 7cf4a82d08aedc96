#include "services/programs/cli/equipment/tool_target.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "platform/base/similar_names.h"
#include "platform/wire/message.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/option_rules.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {
namespace {

Result<ToolTarget> station_target(const std::string& name, const Invocation& parsed) {
  if (parsed.config.empty()) {
    return make_error(
        Errc::kInvalidArgument,
        "no tool address specified; use --address and --port, --serial, or --config with a "
        "station name instead of a profile");
  }
  const auto fab = stations::read_fab_file(parsed.config);
  if (!fab) return std::unexpected(fab.error());
  const config::Station* const station = fab->plant.station(name);
  if (station == nullptr) {
    std::string names;
    for (const config::Station& each : fab->plant.stations) names += " " + each.name;
    const std::string similar = find_similar_name(fab->plant.stations, name);
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("{} has no station '{}'; {}", parsed.config.string(), name,
                    similar.empty() ? "available:" + names : "did you mean " + similar + "?"));
  }
  if (stations::is_manual(*station)) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{} is a manual tool and has no address; to test a link to it, "
                                  "give a profile with --address and --port",
                                  name));
  }
  const auto address = stations::local_tool_address(station->address, fab->plant);
  if (!address) return std::unexpected(address.error());
  ToolTarget target;
  target.tool = {*address, station->port, {}};
  target.station = name;
  if (!station->profile.empty()) {
    auto profile = stations::read_profile_file(station->profile);
    if (!profile) return std::unexpected(profile.error());
    target.profile = std::move(*profile);
  }
  for (const stations::Recipe& recipe : fab->model.recipes) {
    if (fab->model.families[recipe.family].name == station->family) {
      target.recipes[recipe.name] = stations::find_trial_plan(fab->model, recipe);
    }
  }
  return target;
}

}  // namespace

void add_tool_integration(CLI::App& app, Invocation& invocation) {
  CLI::App* const tool = app.add_subcommand(
      "tool", "Integrate a SECS/GEM tool from any vendor: draft, check and test its profile");
  tool->require_subcommand(1);
  tool->footer(
      "These commands do not require a running plant. A tool accepts one host at a time, so the "
      "commands fail while the plant is connected to the tool.\nExit codes of these commands:\n  0 "
      " success; check: no differences in what could be checked\n  1  check: differences found; "
      "trial: the tool rejected a "
      "step\n  2  the tool is unreachable, or an option or file is invalid");
  add_tool_learn(*tool, invocation);
  add_tool_check(*tool, invocation);
  add_tool_trial(*tool, invocation);
  for (const CLI::App* command : tool->get_subcommands({})) {
    const auto is_station = [command] {
      return command->count("--port") + command->count("--serial") == 0;
    };
    OptionRules(*command, invocation)
        .needs("--address", "--port")
        .ignored_if("--device", is_station, "without --port or --serial")
        .needs("--baud", "--serial");
  }
}

void add_tool_address(CLI::App& command, ToolAddress& tool) {
  command
      .add_option("--address", tool.address, "the tool's IPv4 or IPv6 address (default 127.0.0.1)")
      ->type_name("ADDRESS");
  command.add_option("--port", tool.port, "the TCP port of the tool or its terminal server")
      ->type_name("PORT")
      ->check(CLI::Range(1, 65535));
  command.add_option("--device", tool.device, "device ID (default: from the profile, or 0)")
      ->type_name("ID")
      ->check(CLI::Range(0, 32767));
  command.add_option("--serial", tool.serial, "serial device of a SECS-I tool, such as /dev/ttyS0")
      ->type_name("DEVICE")
      ->excludes("--port");
  command.add_option("--baud", tool.baud, "speed of --serial (default: from the profile, or 9600)")
      ->type_name("RATE")
      ->check(CLI::IsMember(std::vector(secs::kBaudRates.begin(), secs::kBaudRates.end())));
}

void apply_link_options(const ToolAddress& tool, stations::LinkRules& link) {
  if (tool.device) link.device = *tool.device;
  if (link.secs1 && tool.baud && !tool.serial.empty()) link.secs1->baud = *tool.baud;
}

Result<ToolTarget> find_tool(const std::string& name, const ToolAddress& tool,
                             const Invocation& parsed) {
  if (tool.port == 0 && tool.serial.empty()) return station_target(name, parsed);
  auto profile = stations::read_profile_file(name);
  if (!profile) return std::unexpected(profile.error());
  apply_link_options(tool, profile->profile.link);
  return ToolTarget{tool, {}, std::move(*profile), {}};
}

stations::ToolSessionOptions make_session_options(const ToolTarget& target,
                                                  const Invocation& parsed, Printer& printer) {
  stations::ToolSessionOptions options;
  options.client.station = target.station;
  std::error_code ignored;
  options.client.address = target.tool.serial.empty()
                               ? target.tool.address
                               : std::filesystem::absolute(target.tool.serial, ignored).string();
  options.client.port = target.tool.port;
  if (target.station.empty() || !target.profile.path.empty())
    options.client.profile = target.profile.profile;
  options.client.call_timeout = millis(static_cast<std::int64_t>(parsed.timeout_s * 1000));
  options.on_remark = [&printer](const std::string& text) {
    printer.problem("tool: " + harmless(text));
  };
  return options;
}

void add_tool(CLI::App& command, std::string& profile, ToolAddress& tool) {
  command
      .add_option("PROFILE", profile,
                  "profile file or, without --port or --serial, a station name from the plant file")
      ->type_name("FILE")
      ->required();
  add_tool_address(command, tool);
}

void print_tool_error(const Error& error, const Invocation& parsed, Printer& printer) {
  printer.problem(sanitize_lines(error.text));
  if (!parsed.json) return;
  wire::Message json;
  json.set("ok", false).set("error", error.text).set("cause", cause_of(error));
  printer.problem_json(json.to_json());
}

std::string sanitize_lines(std::string_view text) {
  std::string lines;
  for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    lines += harmless(text.substr(0, end)) + "\n";
    text.remove_prefix(end + 1);
  }
  return lines + harmless(text);
}

}  // namespace cohort::cli

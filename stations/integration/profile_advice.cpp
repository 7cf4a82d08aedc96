#include "stations/integration/profile_advice.h"

#include <fmt/format.h>

#include <algorithm>

#include "stations/config/standard_steps.h"

namespace cohort::stations {
namespace {

bool lacks_job_end(const ToolProfile& profile) {
  return profile.job.by == JobMethod::kRemoteCommand && !profile.job.idle_means_complete &&
         find_event(profile, Meaning::kJobComplete) == nullptr &&
         !(profile.job.state && (find_event(profile, Meaning::kJobAborted) != nullptr ||
                                 profile.steps.contains("recover")));
}

/// Returns true if a carrier's load port can be known when the conversation runs.
bool can_know_port(const ToolProfile& profile, std::string_view conversation) {
  if (profile.carriers.ports > 0) return true;
  const bool answers_carrier = conversation == "proceed" || conversation == "reject";
  if (answers_carrier && profile.job.by != JobMethod::kRemoteCommand) return true;
  return std::ranges::any_of(profile.events, [](const EventRule& event) {
    return event.fields.port && (event.fields.carrier || event.means == Meaning::kCarrierWaiting);
  });
}

/// Returns false for the standard messages, in which SEMI E87 allows an empty port.
bool needs_port(const ConversationStep& step) {
  return (mentions({step}, "{port}") || mentions({step}, "{port:")) &&
         std::ranges::count(standard_steps(), step.send, &ConversationStep::send) == 0;
}

/// Returns the keys that shape a standard step.
std::vector<std::string_view> keys_of_standard_step(std::string_view step) {
  if (step == "select-recipe") return {"job.select", "job.parameters", "recipes.names"};
  if (step == "start-command") return {"job.start", "job.parameters"};
  if (step == "create-process-job")
    return {"job.method", "job.materials", "job.parameters", "recipes.names"};
  if (step.ends_with("-control-job")) return {"job.method"};
  if (step == "notify-carrier" || step == "bind-carrier")
    return {"carriers.notify", "carriers.bind"};
  if (step == "proceed-with-carrier") return {"carriers.auto_proceed", "carriers.ports"};
  if (step == "release-carrier") return {"carriers.release"};
  return {};
}

}  // namespace

std::vector<std::string> find_profile_warnings(const ProfileFile& file) {
  constexpr const char* kUnknownPort =
      "uses {port}, but the load port is never known; set carriers.ports, or add an event with "
      "both carrier and port";
  const ToolProfile& profile = file.profile;
  std::vector<std::string> warnings;
  const auto warn = [&](const std::string& key, std::string_view text) {
    warnings.push_back(
        fmt::format("{}:{}: key '{}': {}", file.path.string(), file.line_of(key), key, text));
  };
  if (lacks_job_end(profile) && profile.job.state) {
    warn("job.state",
         "every lot will be held, because the tool is also idle after an abort; add a job-complete "
         "or job-aborted event, or accept the risk with job.idle_means_complete = true");
  } else if (lacks_job_end(profile)) {
    warn("events", "no job will ever complete; add a job-complete event");
  }
  for (const auto& [name, steps] : profile.steps) {
    if (can_know_port(profile, name)) continue;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      if (needs_port(steps[i])) warn(fmt::format("steps.{}[{}]", name, i + 1), kUnknownPort);
    }
  }
  for (const auto& [name, value] : profile.job.parameters) {
    if (value.contains("{port}") && !can_know_port(profile, "start"))
      warn("job.parameters." + name, kUnknownPort);
  }
  return warnings;
}

std::string locate_key(const ProfileFile& file, std::string_view key) {
  if (!file.lines.contains(key)) return {};
  return fmt::format(" at {}:{}", file.path.filename().string(), file.line_of(key));
}

std::string advise_step(const ProfileFile& file, std::string_view step) {
  std::string keys;
  for (const std::string_view key : keys_of_standard_step(step))
    keys += fmt::format("{}{}, ", key, locate_key(file, key));
  return keys.empty() ? keys : fmt::format("; check {}or replace the step in [steps]", keys);
}

}  // namespace cohort::stations

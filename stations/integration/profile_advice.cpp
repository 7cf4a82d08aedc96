#include "stations/integration/profile_advice.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <set>

#include "stations/config/standard_steps.h"
#include "stations/host/job_values.h"
#include "stations/host/job_wafers.h"
#include "stations/host/result_baseline.h"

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

using Warn = std::function<void(const std::string& key, std::string_view text)>;

bool is_awaited(const ToolProfile& profile, const ToolId& event) {
  return std::ranges::any_of(profile.steps, [&event](const auto& conversation) {
    return std::ranges::any_of(conversation.second, [&event](const ConversationStep& step) {
      return std::ranges::count(step.wait_events, event) > 0;
    });
  });
}

void warn_about_events(const ToolProfile& profile, const Warn& warn) {
  std::set<std::string> seen;  // An entry with by_port yields several rules.
  const EventRule* first_unnamed = nullptr;
  for (const EventRule& rule : profile.events) {
    if (!seen.insert(rule.key).second) continue;
    const EventFields& fields = rule.fields;
    const bool is_wafer = rule.means == Meaning::kWaferDone || rule.means == Meaning::kMeasured;
    if (fields.result && !is_wafer && rule.means != Meaning::kJobComplete &&
        !is_awaited(profile, rule.id)) {
      warn(rule.key + ".result",
           "has no effect; it applies to job-complete, wafer-done, measured and awaited events");
    }
    if (fields.wafer && !is_wafer && !fields.has_values())
      warn(rule.key + ".wafer", "has no effect; it needs a value, or means = \"wafer-done\"");
    if (rule.means == Meaning::kMeasured && !fields.has_values() && !fields.result)
      warn(rule.key + ".means", "'measured' has no effect without 'value' or 'values'");
    if (!fields.value || fields.quantity) continue;
    if (first_unnamed != nullptr) {
      warn(rule.key + ".value",
           fmt::format("has no name, like {}.value; if both report the same wafers, only one is "
                       "checked against the recipe's limits; name the quantities with 'values'",
                       first_unnamed->key));
    } else {
      first_unnamed = &rule;
    }
  }
}

void warn_about_job_keys(const ProfileFile& file, const Warn& warn) {
  const ToolProfile& profile = file.profile;
  const auto require = [&](const char* key, bool has_effect, std::string_view condition) {
    if (!has_effect && file.lines.contains(key))
      warn(key, fmt::format("has no effect {}", condition));
  };
  require("job.count_wafers", reports_wafers(profile), "without a wafer-done event");
  require("job.hold_unverified", reports_wafers(profile) && profile.job.count_wafers,
          "unless the tool's wafers are counted");
  require("job.measured_wafers", reports_values(profile) || reports_wafers(profile),
          "without values or a wafer-done event");
  require("job.quantity_names", reports_values(profile), "without values");
  require("job.clears_results", profile.steps.contains("results"), "without steps.results");
  const bool is_remote = profile.job.by == JobMethod::kRemoteCommand;
  const bool has_own_start = profile.steps.contains("start");
  for (const char* const key : {"job.select", "job.start"})
    require(key, is_remote || has_own_start, "unless job.method is remote-command");
  for (const char* const key : {"job.state", "job.end_names_all_lots"})
    require(key, is_remote, "unless job.method is remote-command");
  require("job.materials", !is_remote || has_own_start, "if job.method is remote-command");
  if (baseline_kind(profile) == BaselineKind::kUnreadable) {
    warn(
        "steps.results",
        "sends a command or waits for an event, so it cannot run before a job, and rows of earlier "
        "runs would count; select the job's own rows, and set job.clears_results = true");
  }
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
  warn_about_events(profile, warn);
  warn_about_job_keys(file, warn);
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

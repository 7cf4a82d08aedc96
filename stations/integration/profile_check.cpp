#include "stations/integration/profile_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "stations/config/profile_keywords.h"
#include "stations/integration/event_names.h"
#include "stations/secs/tool_causes.h"

namespace cohort::stations {
namespace {

constexpr std::size_t kMaxSuggestions = 5;

std::string format_entries(const std::vector<const ListEntry*>& rows) {
  std::string text;
  for (std::size_t i = 0; i < std::min(rows.size(), kMaxSuggestions); ++i) {
    text += fmt::format("{}{} {}", i == 0 ? "" : ", ", rows[i]->id.text(), rows[i]->name);
  }
  if (rows.size() > kMaxSuggestions)
    text += fmt::format(" and {} more", rows.size() - kMaxSuggestions);
  return text;
}

/// Returns the rows whose names share a word with `name`.
std::vector<const ListEntry*> find_similar(const std::vector<ListEntry>& rows,
                                           std::string_view name) {
  const auto wanted = split_name(name);
  std::vector<const ListEntry*> found;
  for (const ListEntry& row : rows) {
    const auto words = split_name(row.name);
    const bool is_similar = std::ranges::any_of(
        wanted, [&](const std::string& word) { return word.size() > 2 && words.contains(word); });
    if (is_similar) found.push_back(&row);
  }
  return found;
}

/// Returns true if the meaning that an event's name suggests rules out the one in the profile.
bool contradicts(Meaning named, const EventRule& event) {
  using enum Meaning;
  if (named == kNothing || event.means == kNothing || named == event.means || event.when)
    return false;
  const auto is_pair = [&](Meaning first, Meaning second) {
    return std::minmax(named, event.means) == std::minmax(first, second);
  };
  return !is_pair(kCarrierWaiting, kCarrierIdRead) && !is_pair(kCarrierWaiting, kSlotMapRead) &&
         !is_pair(kCarrierWaiting, kCarrierArrived) && !is_pair(kMeasured, kWaferDone) &&
         !(named == kJobComplete && event.means == kCarrierReady);
}

class ProfileComparison {
 public:
  ProfileComparison(const ToolProfile& profile, const ToolLists& tool)
      : profile_(profile), tool_(tool) {}

  CheckResult run(const std::vector<std::string>& recipes) {
    list_missing();
    compare_identity();
    compare_reports();
    for (const EventRule& event : profile_.events) compare_event(event);
    compare_steps();
    compare_readings();
    compare_states();
    compare_alarms();
    compare_job();
    compare_recipes(recipes);
    if (!unverified_.empty()) {
      found_.unchecked.push_back(
          {"variables " + join_values({unverified_.begin(), unverified_.end()}),
           "the tool neither lists them nor returns a value"});
    }
    if (has_unverified_event_variables_)
      found_.unchecked.push_back(
          {"variables of events", "the S1F24 reply lists none; see the tool's manual"});
    found_.unchecked.push_back({"job steps",
                                "commands, reply codes, paths and the meanings of events and "
                                "states need a job; run cohort tool trial"});
    return std::move(found_);
  }

 private:
  void add_difference(std::string key, std::string what, std::string fix, std::string cause = {}) {
    Difference difference{std::move(key), std::move(what), std::move(fix), std::move(cause)};
    // The events of a `by_port` entry may share a variable.
    if (std::ranges::count(found_.differences, difference) == 0)
      found_.differences.push_back(std::move(difference));
  }

  void list_missing() {
    for (const auto& [list, why] : tool_.missing()) {
      const bool is_settled = refused(list) || profile_.job.by == JobMethod::kRemoteCommand;
      if (is_object_probe(list) && is_settled) continue;
      const auto query = std::ranges::find(list_queries(), list, &ListQuery::list);
      found_.unchecked.push_back({std::string(query->name), why.text, cause_of(why)});
    }
  }

  /// Checks that a variable exists. `search_term` is used to suggest alternatives.
  void compare_variable(const std::optional<ToolId>& variable, const std::string& key,
                        std::string_view search_term, bool is_watched) {
    if (!variable) return;
    if (tool_.variable(*variable) == nullptr) {
      // Check which lists are available, because the variable could be in a list that the tool did
      // not provide.
      const bool is_sure =
          tool_.has(ToolList::kVariables) && (is_watched || tool_.has(ToolList::kDataVariables));
      if (is_sure) {
        return add_difference(key,
                              fmt::format("variable {} is unknown to the tool", variable->text()),
                              suggest_variables(search_term));
      }
      unverified_.insert(*variable);
    }
    if (const auto error = tool_.read_errors.find(*variable);
        is_watched && error != tool_.read_errors.end()) {
      add_difference(
          key, fmt::format("cannot read variable {} ({})", variable->text(), error->second.text),
          suggest_id_formats(profile_, tool_, error->second, "see the tool's manual"),
          cause_of(error->second));
      return;
    }
    if (is_watched && tool_.find(ToolList::kDataVariables, *variable) != nullptr &&
        tool_.find(ToolList::kVariables, *variable) == nullptr) {
      add_difference(key,
                     fmt::format("variable {} is only valid in event reports", variable->text()),
                     "use a status variable; " + suggest_variables(search_term));
    }
  }

  std::string suggest_variables(std::string_view name) const {
    std::vector<const ListEntry*> rows;
    for (const ToolList list : kVariableLists) {
      for (const ListEntry* const row : find_similar(tool_.rows(list), name)) rows.push_back(row);
    }
    if (rows.empty()) return "see the tool's manual, or list its variables with cohort tool learn";
    return fmt::format("variables with '{}' in their names: {}", name, format_entries(rows));
  }

  void compare_identity() {
    const std::string& model = profile_.identity.model;
    if (!model.empty() && model != tool_.model) {
      add_difference("identity.model",
                     fmt::format("the tool reports model '{}', expected '{}'", tool_.model, model),
                     fmt::format("set model = \"{}\", or check the address", tool_.model));
    }
    compare_variable(profile_.identity.name_variable, "identity.name_variable", "name", true);
  }

  /// Checks the explicit reports. Reports generated for an event have no line in the file.
  void compare_reports() {
    for (const ReportRule& report : profile_.reports) {
      if (!report.key.starts_with("reports")) continue;
      for (const ToolId& variable : report.variables)
        compare_variable(variable, report.key + ".variables", "id", false);
      if (report.is_predefined)
        found_.unchecked.push_back({report.key, "the tool defines the report's contents"});
    }
  }

  /// Checks the variables in steps. The events that steps wait for are among the profile's events.
  void compare_steps() {
    for (const auto& [name, steps] : profile_.steps) {
      for (std::size_t i = 0; i < steps.size(); ++i)
        compare_step(steps[i], fmt::format("steps.{}[{}]", name, i + 1));
    }
  }

  void compare_step(const ConversationStep& step, const std::string& key) {
    for (const ToolId& variable : step.read) compare_variable(variable, key + ".read", "", true);
    for (const auto& [name, field] : step.take) {
      for (const ToolId& event : step.wait_events) compare_field(event, field, key + ".take", name);
    }
  }

  void compare_field(const ToolId& event, const std::optional<Field>& field,
                     const std::string& table, std::string_view name) {
    if (!field || !field->variable) return;
    const std::string key = fmt::format("{}.{}", table, name);
    compare_variable(field->variable, key, name, false);
    if (const ListEntry* const known = tool_.find(ToolList::kEvents, event))
      compare_set_by(*known, *field->variable, key);
  }

  void compare_event(const EventRule& event) {
    const std::string& key = event.key;
    const ListEntry* const known = tool_.find(ToolList::kEvents, event.id);
    if (known == nullptr && tool_.has(ToolList::kEvents)) {
      add_difference(key.starts_with("steps") ? key : key + ".id",
                     fmt::format("event {} is unknown to the tool", event.id.text()),
                     suggest_events(event.means));
    } else if (known != nullptr) {
      const Meaning named = guess_meaning(known->name);
      if (contradicts(named, event)) {
        add_difference(key + ".means",
                       fmt::format("event {} is named {} on the tool, which suggests '{}'",
                                   event.id.text(), known->name, keyword_for(kMeanings, named)),
                       suggest_events(event.means));
      }
    }
    for (const auto& [name, member] : kEventFields)
      compare_field(event.id, event.fields.*member, key, name);
    for (const auto& [name, field] : event.fields.values)
      compare_field(event.id, field, key, "values." + name);
    compare_field(event.id, event.when, key, "when");
  }

  /// Checks that the event sets the variable. A report may contain any variable, but a data
  /// variable is stale or empty in events that do not set it.
  void compare_set_by(const ListEntry& event, const ToolId& variable, const std::string& key) {
    const bool is_status = tool_.find(ToolList::kDataVariables, variable) == nullptr;
    if (is_status) return;
    has_unverified_event_variables_ = !tool_.lists_event_variables();
    if (has_unverified_event_variables_) return;
    if (std::ranges::find(event.variables, variable) != event.variables.end()) return;
    std::vector<const ListEntry*> set;
    for (const ToolId& id : event.variables) {
      if (const ListEntry* const known = tool_.variable(id)) set.push_back(known);
    }
    add_difference(key,
                   fmt::format("event {} {} does not set variable {}", event.id.text(), event.name,
                               variable.text()),
                   set.empty() ? fmt::format("remove the key '{}'", key.substr(key.rfind('.') + 1))
                               : "available variables: " + format_entries(set));
  }

  std::string suggest_events(Meaning means) const {
    std::vector<const ListEntry*> rows;
    for (const ListEntry& event : tool_.rows(ToolList::kEvents)) {
      if (means != Meaning::kNothing && guess_meaning(event.name) == means) {
        rows.push_back(&event);
      }
    }
    const std::string_view hint = search_hint(means);
    if (rows.empty()) rows = find_similar(tool_.rows(ToolList::kEvents), hint);
    if (rows.empty()) return "see the tool's manual, or list its events with cohort tool learn";
    return fmt::format("events with '{}' in their names: {}", hint, format_entries(rows));
  }

  void compare_readings() {
    for (std::size_t i = 0; i < profile_.readings.size(); ++i) {
      const ReadingRule& reading = profile_.readings[i];
      const std::string key = fmt::format("readings[{}]", i + 1);
      compare_variable(reading.variable, key + ".variable", reading.sensor, true);
      compare_variable(reading.error_variable, key + ".error_variable", reading.sensor, true);
      const ListEntry* const known = tool_.variable(reading.variable);
      if (known == nullptr || known->unit.empty() || known->unit == reading.unit) continue;
      add_difference(key + ".unit",
                     fmt::format("the tool reports {} {} in {}, not in '{}'", known->id.text(),
                                 known->name, known->unit, reading.unit),
                     fmt::format("set unit = \"{}\"", known->unit));
    }
  }

  void compare_states() {
    for (std::size_t i = 0; i < profile_.states.size(); ++i) {
      compare_variable(profile_.states[i].variable, fmt::format("states[{}].variable", i + 1),
                       "state", true);
    }
  }

  void compare_alarms() {
    if (!tool_.has(ToolList::kAlarms)) return;
    for (std::size_t i = 0; i < profile_.alarms.size(); ++i) {
      const ToolId& id = profile_.alarms[i].id;
      if (tool_.find(ToolList::kAlarms, id) != nullptr) continue;
      std::vector<const ListEntry*> rows;
      for (const ListEntry& row : tool_.rows(ToolList::kAlarms)) rows.push_back(&row);
      add_difference(fmt::format("alarms[{}].id", i + 1),
                     fmt::format("alarm {} is unknown to the tool", id.text()),
                     "available alarms: " + format_entries(rows));
    }
  }

  void compare_job() {
    const JobRules& job = profile_.job;
    compare_variable(job.memory, "job.memory", "memory", true);
    compare_variable(job.state, "job.state", "state", true);
    if (!tool_.has(ToolList::kProcessJobs)) {  // Transfer controllers have no process jobs.
      compare_variable(profile_.transfers.list, "transfers.list", "transfers", true);
      compare_variable(profile_.transfers.state, "transfers.state", "state", true);
    }
    if (job.by == JobMethod::kRemoteCommand) return;
    if (const auto why = refused(ToolList::kProcessJobs)) {
      add_difference(
          "job.by", "the tool does not support process jobs: " + *why,
          "set method = \"remote-command\" and take the command names from the tool's manual");
    } else if (const auto no = refused(ToolList::kControlJobs);
               no && job.by == JobMethod::kControlJob) {
      add_difference("job.by", "the tool does not support control jobs: " + *no,
                     "set method = \"process-job\"");
    }
    if (const auto no = refused(ToolList::kCarriers);
        no && profile_.carriers.notify && !profile_.steps.contains("announce")) {
      add_difference("carriers.notify", "the tool does not support carrier management: " + *no,
                     "set notify = false");
    }
  }

  /// Returns the reason if the tool explicitly rejected the request.
  std::optional<std::string> refused(ToolList list) const {
    if (!tool_.is_rejected(list)) return std::nullopt;
    return tool_.missing().at(list).text;
  }

  void compare_recipes(const std::vector<std::string>& recipes) {
    const RecipeRules& rules = profile_.recipes;
    compare_variable(rules.checksum, "recipes.checksum", "recipe", true);
    if (rules.manage == RecipeMode::kNone) return;
    if (const auto why = refused(ToolList::kRecipes)) {
      return add_difference("recipes.manage", "the tool does not list its recipes: " + *why,
                            "set manage = \"no\"");
    }
    if (!tool_.has(ToolList::kRecipes) || rules.manage == RecipeMode::kDownload) return;
    for (const auto& [name, tool_name] : rules.names) {
      compare_recipe("recipes.names." + name, tool_name);
    }
    for (const std::string& name : recipes) {
      if (!rules.names.contains(name)) compare_recipe("recipes.names", name);
    }
  }

  void compare_recipe(const std::string& key, const std::string& name) {
    const std::vector<std::string>& known = tool_.recipes();
    if (std::ranges::find(known, name) != known.end()) return;
    const std::size_t count = std::min(known.size(), kMaxSuggestions);
    const std::vector<std::string> some(known.begin(), known.begin() + std::ptrdiff_t(count));
    add_difference(
        key, fmt::format("the tool has no recipe '{}'", name),
        fmt::format("set names = {{ \"RECIPE\" = \"NAME AT THE TOOL\" }}; available recipes: {}{}",
                    fmt::join(some, ", "),
                    known.size() > count ? fmt::format(" and {} more", known.size() - count) : ""));
  }

  const ToolProfile& profile_;
  const ToolLists& tool_;
  CheckResult found_;
  std::set<ToolId> unverified_;
  bool has_unverified_event_variables_ = false;
};

}  // namespace

std::vector<ToolId> variables_of(const ToolProfile& profile) {
  std::set<ToolId> ids;
  const auto add = [&ids](const std::optional<ToolId>& id) {
    if (id) ids.insert(*id);
  };
  for (const ReportRule& report : profile.reports) {
    ids.insert(report.variables.begin(), report.variables.end());
  }
  for (const ReadingRule& reading : profile.readings) {
    ids.insert(reading.variable);
    add(reading.error_variable);
  }
  for (const StateRule& state : profile.states) ids.insert(state.variable);
  for (const auto& [name, steps] : profile.steps) {
    for (const ConversationStep& step : steps) ids.insert(step.read.begin(), step.read.end());
  }
  add(profile.identity.name_variable);
  add(profile.job.memory);
  add(profile.job.state);
  add(profile.recipes.checksum);
  add(profile.transfers.list);
  add(profile.transfers.state);
  return {ids.begin(), ids.end()};
}

std::string suggest_id_formats(const ToolProfile& profile, const ToolLists& tool,
                               const Error& error, std::string otherwise) {
  if (error.cause != tool_cause::kIllegalData) return otherwise;
  std::string text = "check the formats in [ids], including report and data";
  const auto suggest = [&](const char* key, ToolList list, secs::Format used) {
    const secs::Format listed = tool.id_format(list).value_or(used);
    if (listed != used) text += fmt::format("; set ids.{} = \"{}\"", key, to_string(listed));
  };
  suggest("variable", ToolList::kVariables, profile.ids.variable);
  suggest("event", ToolList::kEvents, profile.ids.event);
  return text;
}

CheckResult compare_profile(const ToolProfile& profile, const ToolLists& tool,
                            const std::vector<std::string>& recipes) {
  return ProfileComparison(profile, tool).run(recipes);
}

}  // namespace cohort::stations

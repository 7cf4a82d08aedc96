#include "stations/config/profile_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "platform/config/plant_checks.h"
#include "stations/config/profile_words.h"
#include "stations/host/parameters.h"
#include "stations/model/limits.h"

namespace cohort::stations {
namespace {

using Reader = config::TableReader;

constexpr std::int64_t kIdMost = std::numeric_limits<std::uint32_t>::max();
constexpr const char* kIdsRule = "a list of numbers from 0 to 4294967295";
constexpr const char* kValuesRule = "a list of the variable's values, which are whole numbers";
constexpr double kErrorMost = 1e12;
constexpr double kSecondsLeast = 0.01;

// ---- keys that may be absent: then the value stays what the standards say

template <typename Number>
void take(Reader& reader, std::string_view key, Number& value, std::int64_t least,
          std::int64_t most) {
  if (!reader.has(key)) return;
  if (const auto given = reader.integer(key, least, most)) value = static_cast<Number>(*given);
}

void take_id(Reader& reader, std::string_view key, std::optional<std::uint64_t>& value) {
  if (!reader.has(key)) return;
  if (const auto given = reader.integer(key, 0, kIdMost)) value = *given;
}

void take(Reader& reader, std::string_view key, bool& value) {
  if (reader.has(key)) value = reader.flag(key).value_or(value);
}

void take(Reader& reader, std::string_view key, std::string& value, const char* allowed) {
  if (reader.has(key)) value = reader.text(key, allowed).value_or(value);
}

/// In seconds.
void take(Reader& reader, std::string_view key, Duration& value, double least, double most) {
  if (!reader.has(key)) return;
  if (const auto given = reader.real(key, least, most)) value = millis(std::llround(*given * 1000));
}

template <typename Value, std::size_t Count>
std::optional<Value> chosen(Reader& reader, std::string_view key,
                            const std::array<Word<Value>, Count>& table) {
  if (!reader.has(key)) return std::nullopt;
  const auto given = reader.text(key, words_of(table));
  if (!given) return std::nullopt;
  for (const auto& [word, value] : table) {
    if (word == *given) return value;
  }
  reader.fault(key, fmt::format("'{}' is unknown", *given), words_of(table));
  return std::nullopt;
}

// ---- keys that have to be there

std::uint64_t id_of(Reader& reader, std::string_view key) {
  return static_cast<std::uint64_t>(reader.integer(key, 0, kIdMost).value_or(0));
}

std::vector<std::uint64_t> ids_of(Reader& reader, std::string_view key) {
  std::vector<std::uint64_t> ids;
  const auto given = reader.integers(key, kIdsRule);
  if (!given) return ids;
  for (const std::int64_t id : *given) {
    if (id < 0 || id > kIdMost) {
      reader.fault(key, fmt::format("holds {}", id), kIdsRule);
      return {};
    }
    ids.push_back(static_cast<std::uint64_t>(id));
  }
  if (ids.empty()) reader.fault(key, "is empty", kIdsRule);
  return ids;
}

std::string joined(const std::vector<std::uint64_t>& ids) {
  return fmt::format("{}", fmt::join(ids, ", "));
}

std::vector<std::uint64_t> named_by(const EventRule& event) {
  std::vector<std::uint64_t> variables;
  for (const auto& [key, member] : kEventVariables) {
    const std::optional<std::uint64_t>& variable = event.*member;
    const bool is_new = variable && std::ranges::find(variables, *variable) == variables.end();
    if (is_new) variables.push_back(*variable);
  }
  return variables;
}

}  // namespace

ToolProfile ProfileReader::read() {
  in("link", &ProfileReader::read_link);
  in("identity", &ProfileReader::read_identity);
  in("online", &ProfileReader::read_online);
  each("reports", profile_.reports, &ProfileReader::read_report, &ReportRule::id);
  each("events", profile_.events, &ProfileReader::read_event, &EventRule::id);
  each("readings", profile_.readings, &ProfileReader::read_reading, &ReadingRule::variable);
  in("trace", &ProfileReader::read_trace);
  each("states", profile_.states, &ProfileReader::read_state, &StateRule::variable);
  each("alarms", profile_.alarms, &ProfileReader::read_alarm, &AlarmRule::id);
  in("job", &ProfileReader::read_job);
  in("carriers", &ProfileReader::read_carriers);
  in("recipes", &ProfileReader::read_recipes);
  in("transfers", &ProfileReader::read_transfers);
  in("simulation", &ProfileReader::read_simulation);
  root_.finish();
  return std::move(profile_);
}

void ProfileReader::in(const char* table, void (ProfileReader::*read)(Reader&)) {
  if (!root_.has(table)) return;
  const toml::table* const found = root_.table(table, fmt::format("the table [{}]", table));
  if (found == nullptr) return;
  Reader reader = root_.reader_of(*found, table);
  (this->*read)(reader);
  reader.finish();
}

template <typename Rule>
void ProfileReader::each(const char* list, std::vector<Rule>& rules,
                         void (ProfileReader::*read)(Reader&, Rule&), std::uint64_t Rule::* id) {
  if (!root_.has(list)) return;
  const auto tables = root_.tables(list, fmt::format("one [[{}]] table for each", list));
  if (tables.size() > limits::kProfileRules) {
    return root_.fault(list, fmt::format("there are {}", tables.size()),
                       fmt::format("at most {}", limits::kProfileRules));
  }
  const char* const key =
      std::is_same_v<Rule, ReadingRule> || std::is_same_v<Rule, StateRule> ? "variable" : "id";
  std::set<std::uint64_t> known;
  for (std::size_t i = 0; i < tables.size(); ++i) {
    Reader reader = root_.reader_of(*tables[i], fmt::format("{}[{}]", list, i + 1));
    Rule rule;
    rule.*id = id_of(reader, key);
    if (!reader.has_fault(key) && !known.insert(rule.*id).second) {
      reader.fault(key, fmt::format("{} is there twice", rule.*id), "each one once");
    }
    (this->*read)(reader, rule);
    reader.finish();
    rules.push_back(std::move(rule));
  }
}

void ProfileReader::read_link(Reader& link) {
  LinkRules& rules = profile_.link;
  take(link, "device", rules.device, 0, 32767);
  take(link, "t3", rules.reply, kSecondsLeast, 600);
  take(link, "t5", rules.separation, kSecondsLeast, 240);
  take(link, "t6", rules.control, kSecondsLeast, 240);
  take(link, "t8", rules.intercharacter, kSecondsLeast, 120);
  take(link, "linktest", rules.linktest, 0, 3600);
  take(link, "stays", rules.stays);
  take(link, "tool_connects", rules.tool_connects);
  take(link, "readings_port", rules.readings_port, 0, 65534);
  take(link, "counts_events", rules.counts_events);
  if (rules.counts_events && !rules.stays) {
    link.fault("counts_events", "is true, and the plant hears no events between two jobs",
               "false, or link.stays = true");
  }
  if (rules.tool_connects && !rules.stays) {
    link.fault("stays", "is false, and the tool connects to the plant", "true");
  }
}

void ProfileReader::read_identity(Reader& identity) {
  take(identity, "model", profile_.identity.model, "what the tool says by S1F14, its MDLN");
  take_id(identity, "name_variable", profile_.identity.name_variable);
}

void ProfileReader::read_online(Reader& online) {
  take(online, "ask", profile_.asks_online);
}

void ProfileReader::read_trace(Reader& trace) {
  take(trace, "period_seconds", profile_.readings_every, kSecondsLeast, 86'400);
}

void ProfileReader::read_report(Reader& reader, ReportRule& report) {
  report.variables = ids_of(reader, "variables");
}

void ProfileReader::read_event(Reader& reader, EventRule& event) {
  event.means = chosen(reader, "means", kMeanings).value_or(Meaning::kNothing);
  for (const auto& [key, variable] : kEventVariables) take_id(reader, key, event.*variable);
  take(reader, "report", event.report, 1, kIdMost);
  settle_report(reader, event);
}

void ProfileReader::settle_report(Reader& reader, EventRule& event) {
  const auto named = named_by(event);
  if (event.report == 0) {
    if (!named.empty()) report_of_its_own(event, named);
    return;
  }
  const auto report = std::ranges::find(profile_.reports, event.report, &ReportRule::id);
  if (report == profile_.reports.end()) {
    std::vector<std::uint64_t> ids;
    ids.reserve(profile_.reports.size());
    for (const ReportRule& each : profile_.reports) ids.push_back(each.id);
    return reader.fault("report", fmt::format("{} is unknown", event.report),
                        "an id of [[reports]]: " + joined(ids));
  }
  for (const auto& [key, member] : kEventVariables) {
    const std::optional<std::uint64_t>& variable = event.*member;
    if (!variable) continue;
    if (std::ranges::find(report->variables, *variable) != report->variables.end()) continue;
    reader.fault(key, fmt::format("{} is not in report {}", *variable, report->id),
                 "a variable of that report: " + joined(report->variables));
  }
}

/// It has the event's number, so that people find it in the log of messages.
void ProfileReader::report_of_its_own(EventRule& event,
                                      const std::vector<std::uint64_t>& variables) {
  event.report = std::max<std::uint64_t>(event.id, 1);
  while (std::ranges::find(profile_.reports, event.report, &ReportRule::id) !=
         profile_.reports.end()) {
    ++event.report;
  }
  profile_.reports.push_back({event.report, variables});
}

void ProfileReader::read_reading(Reader& reader, ReadingRule& reading) {
  reading.sensor = reader.text("sensor", config::kPlainNameRule).value_or("");
  if (!reader.has_fault("sensor") && !config::is_plain_name(reading.sensor)) {
    reader.fault("sensor", fmt::format("'{}' is not a valid name", reading.sensor),
                 config::kPlainNameRule);
  }
  const bool is_known = std::ranges::find(profile_.readings, reading.sensor,
                                          &ReadingRule::sensor) != profile_.readings.end();
  if (is_known && !reader.has_fault("sensor")) {
    reader.fault("sensor", fmt::format("'{}' is there twice", reading.sensor), "each one once");
  }
  take(reader, "unit", reading.unit, "the unit of its values, \"Pa\"");
  if (reader.has("error")) reading.error = reader.real("error", 0, kErrorMost).value_or(0);
  take_id(reader, "error_variable", reading.error_variable);
  if (reader.has("error") && reading.error_variable) {
    reader.fault("error", "is there, and so is error_variable", "one of the two");
  }
}

void ProfileReader::read_state(Reader& reader, StateRule& state) {
  state.up = reader.integers("up", kValuesRule).value_or(std::vector<std::int64_t>{});
  if (state.up.empty() && !reader.has_fault("up")) reader.fault("up", "is empty", kValuesRule);
  if (!reader.has("maintenance")) return;
  state.maintenance =
      reader.integers("maintenance", kValuesRule).value_or(std::vector<std::int64_t>{});
  for (const std::int64_t value : state.maintenance) {
    if (std::ranges::find(state.up, value) == state.up.end()) continue;
    reader.fault("maintenance", fmt::format("{} is in 'up' too", value), "each value in one list");
  }
}

void ProfileReader::read_alarm(Reader& reader, AlarmRule& alarm) {
  take(reader, "priority", alarm.priority, 1, 4);
  take(reader, "takes_down", alarm.takes_down);
}

void ProfileReader::read_job(Reader& job) {
  JobRules& rules = profile_.job;
  rules.by = chosen(job, "by", kJobWays);
  rules.materials = chosen(job, "materials", kMaterialWays).value_or(rules.materials);
  if (job.has("parameters")) read_parameters(job);
  take(job, "select", rules.select, "the command that chooses the recipe; \"\": none");
  take(job, "start", rules.start, "the command that begins the job");
  if (rules.start.empty()) job.fault("start", "is empty", "the command that begins the job");
  take_id(job, "state", rules.state);
  if (job.has("idle")) {
    rules.idle = job.integers("idle", kValuesRule).value_or(std::vector<std::int64_t>{});
  }
  if (rules.state.has_value() == rules.idle.empty() && !job.has_fault("idle")) {
    job.fault(rules.state ? "idle" : "state", "is missing", "both keys, or neither");
  }
  take(job, "poll_seconds", rules.poll, 0, 3600);
  take(job, "never_forgets", rules.never_forgets);
  take(job, "aborts_untouched", rules.aborts_untouched);
  take_id(job, "memory", rules.memory);
}

void ProfileReader::read_parameters(Reader& job) {
  const toml::table* const table = job.table("parameters", "{ NAME = \"VALUE\", ... }");
  if (table == nullptr) return;
  Reader parameters = job.reader_of(*table, job.full_key("parameters"));
  if (table->size() > limits::kRecipeParameters) {
    return job.fault("parameters", fmt::format("there are {}", table->size()),
                     fmt::format("at most {}", limits::kRecipeParameters));
  }
  constexpr const char* kRule =
      "a text, with {lot}, {carrier}, {recipe} ... for the job's own, or SML: \"<U4 {step}>\"";
  for (const auto& [name, node] : *table) {
    const std::string value = parameters.text(name.str(), kRule).value_or("");
    if (const auto sound = check_parameter(value); !sound) {
      parameters.fault(name.str(), fmt::format("'{}': {}", value, sound.error().text), kRule);
    }
    profile_.job.parameters.emplace(name.str(), value);
  }
}

void ProfileReader::read_carriers(Reader& carriers) {
  take(carriers, "ports", profile_.carriers.ports, 0, 64);
  take(carriers, "notify", profile_.carriers.notify);
  take(carriers, "bind", profile_.carriers.bind);
  const bool is_seen_off = std::ranges::find(profile_.events, Meaning::kCarrierRemoved,
                                             &EventRule::means) != profile_.events.end();
  if (profile_.carriers.bind && (profile_.carriers.ports == 0 || !is_seen_off)) {
    carriers.fault("bind", "is true, and the plant cannot know which load ports are free",
                   "carriers.ports, and an event that means carrier-removed");
  }
  take(carriers, "proceeds", profile_.carriers.proceeds);
}

void ProfileReader::read_recipes(Reader& recipes) {
  profile_.recipes.manage =
      chosen(recipes, "manage", kRecipeWays).value_or(profile_.recipes.manage);
  if (recipes.has("names")) {
    profile_.recipes.names = names_at_the_tool(recipes, "names", limits::kRecipes);
  }
  take_id(recipes, "checksum", profile_.recipes.checksum);
}

void ProfileReader::read_transfers(Reader& transfers) {
  TransferRules& rules = profile_.transfers;
  take_id(transfers, "list", rules.list);
  take_id(transfers, "state", rules.state);
  if (transfers.has("ports")) rules.ports = names_at_the_tool(transfers, "ports", limits::kAreas);
  take(transfers, "priority", rules.priority, 0, 65535);
  take(transfers, "has_replace", rules.has_replace);
}

void ProfileReader::read_simulation(Reader& simulation) {
  take(simulation, "ids_above", profile_.simulation.ids_above, 0, 1'000'000);
}

std::map<std::string, std::string> ProfileReader::names_at_the_tool(Reader& parent,
                                                                    std::string_view key,
                                                                    std::size_t most) {
  constexpr const char* kRule = "the tool's own name, of 1 to 120 bytes";
  std::map<std::string, std::string> names;
  const toml::table* const table = parent.table(key, "{ \"NAME\" = \"NAME AT THE TOOL\", ... }");
  if (table == nullptr) return names;
  if (table->size() > most) {
    parent.fault(key, fmt::format("has {} names", table->size()), fmt::format("at most {}", most));
    return names;
  }
  Reader reader = parent.reader_of(*table, parent.full_key(key));
  for (const auto& [name, node] : *table) {
    const auto at_the_tool = reader.text(name.str(), kRule);
    if (!at_the_tool) continue;
    if (at_the_tool->empty() || at_the_tool->size() > limits::kToolNameBytes) {
      reader.fault(name.str(), fmt::format("is {} bytes long", at_the_tool->size()), kRule);
    }
    names.emplace(name.str(), *at_the_tool);
  }
  return names;
}

}  // namespace cohort::stations

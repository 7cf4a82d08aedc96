#include "stations/config/profile_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "platform/config/plant_checks.h"
#include "sensors/zone/time_zone.h"
#include "stations/config/event_reader.h"
#include "stations/config/secs1_reader.h"
#include "stations/config/standard_steps.h"
#include "stations/config/step_reader.h"
#include "stations/host/parameters.h"
#include "stations/model/limits.h"
#include "stations/notation/item_path.h"
#include "stations/secs/text_encoding.h"

namespace cohort::stations {

using namespace profile_values;

namespace {

constexpr double kMaxError = 1e12;
constexpr double kMinSeconds = 0.01;

}  // namespace

ToolProfile ProfileReader::read() {
  read_table("link", &ProfileReader::read_link);
  read_table("clock", &ProfileReader::read_clock);
  read_table("ids", &ProfileReader::read_id_formats);
  read_table("identity", &ProfileReader::read_identity);
  read_table("online", &ProfileReader::read_online);
  each("reports", profile_.reports, &ProfileReader::read_report, &ReportRule::id,
       profile_.ids.report);
  each("readings", profile_.readings, &ProfileReader::read_reading, &ReadingRule::variable,
       profile_.ids.variable);
  read_table("trace", &ProfileReader::read_trace);
  each("states", profile_.states, &ProfileReader::read_state, &StateRule::variable,
       profile_.ids.variable);
  each("alarms", profile_.alarms, &ProfileReader::read_alarm, &AlarmRule::id, profile_.ids.alarm);
  read_table("job", &ProfileReader::read_job);
  read_table("carriers", &ProfileReader::read_carriers);
  read_table("recipes", &ProfileReader::read_recipes);
  read_table("transfers", &ProfileReader::read_transfers);
  read_table("simulation", &ProfileReader::read_simulation);
  read_events_and_steps();
  root_.finish();
  return std::move(profile_);
}

void ProfileReader::read_table(const char* table, void (ProfileReader::*read)(Reader&)) {
  if (!root_.has(table)) return;
  const toml::table* const found = root_.table(table, fmt::format("the table [{}]", table));
  if (found == nullptr) return;
  Reader reader = root_.reader_of(*found, table);
  for (const ProfileKeyAlias& alias : kProfileKeyAliases) {
    if (alias.table == table) reader.alias(alias.key, alias.released_key);
  }
  (this->*read)(reader);
  reader.finish();
}

std::vector<const toml::table*> ProfileReader::entries(const char* list) {
  if (!root_.has(list)) return {};
  auto tables = root_.tables(list, fmt::format("a list of [[{}]] tables", list));
  if (tables.size() <= limits::kProfileRules) return tables;
  root_.fault(list, fmt::format("has {} entries", tables.size()),
              fmt::format("at most {}", limits::kProfileRules));
  return {};
}

template <typename Rule>
void ProfileReader::each(const char* list, std::vector<Rule>& rules,
                         void (ProfileReader::*read)(Reader&, Rule&), ToolId Rule::* id,
                         secs::Format format) {
  const auto tables = entries(list);
  const char* const key =
      std::is_same_v<Rule, ReadingRule> || std::is_same_v<Rule, StateRule> ? "variable" : "id";
  std::set<ToolId> known;
  for (std::size_t i = 0; i < tables.size(); ++i) {
    Reader reader = root_.reader_of(*tables[i], fmt::format("{}[{}]", list, i + 1));
    Rule rule;
    rule.*id = read_id(reader, key, format);
    // Several readings can select different parts of one variable.
    const bool is_part = std::is_same_v<Rule, ReadingRule> && reader.has("path");
    if (!is_part && !reader.has_fault(key) && !known.insert(rule.*id).second) {
      reader.fault(key, fmt::format("{} is a duplicate", (rule.*id).text()), "a unique ID");
    }
    (this->*read)(reader, rule);
    reader.finish();
    rules.push_back(std::move(rule));
  }
}

void ProfileReader::read_link(Reader& link) {
  LinkRules& rules = profile_.link;
  read_optional(link, "device", rules.device, 0, 32767);
  read_optional(link, "t3", rules.reply, kMinSeconds, 600);
  read_optional(link, "t5", rules.separation, kMinSeconds, 240);
  read_optional(link, "t6", rules.control, kMinSeconds, 240);
  read_optional(link, "t8", rules.intercharacter, kMinSeconds, 120);
  read_optional(link, "linktest", rules.linktest, 0, 3600);
  read_optional(link, "persistent", rules.persistent);
  read_optional(link, "tool_connects", rules.tool_connects);
  read_optional(link, "readings_port_offset", rules.readings_port, 0, 65534);
  read_optional(link, "counts_events", rules.counts_events);
  read_message_forms(link);
  rules.secs1 = read_secs1_options(link);
  if (rules.counts_events && !rules.persistent) {
    link.fault("counts_events", "is true, but the link is closed between jobs",
               "false, or set link.persistent = true");
  }
  if (rules.tool_connects && !rules.persistent) {
    link.fault("persistent", "is false, but link.tool_connects requires a persistent link", "true");
  }
}

void ProfileReader::read_message_forms(Reader& link) {
  LinkRules& rules = profile_.link;
  rules.greeting = read_keyword(link, "greeting", kGreetings).value_or(rules.greeting);
  rules.event_function =
      read_keyword(link, "event_message", kEventMessages).value_or(rules.event_function);
  constexpr const char* kRule = "a name from 'iconv --list', such as Shift_JIS, Big5 or ISO-8859-1";
  const auto name = link.has("encoding") ? link.text("encoding", kRule) : std::nullopt;
  if (!name) return;
  const auto encoding = secs::find_encoding(*name);
  if (!encoding) return link.fault("encoding", encoding.error().text, kRule);
  rules.encoding = *encoding;
}

void ProfileReader::read_clock(Reader& clock) {
  ClockRules& rules = profile_.clock;
  rules.format = read_keyword(clock, "format", kClockFormats).value_or(rules.format);
  const auto name = clock.has("zone") ? clock.text("zone", "a tz database name") : std::nullopt;
  if (!name || *name == "UTC") return;
  rules.zone = *name;
  if (const auto zone = find_zone(*name); !zone)
    clock.fault("zone", fmt::format("'{}' is unknown", *name), zone.error().text);
}

void ProfileReader::read_identity(Reader& identity) {
  read_optional(identity, "model", profile_.identity.model,
                "the model name (MDLN) that the tool reports in S1F14");
  read_optional_id(identity, "name_variable", profile_.ids.variable,
                   profile_.identity.name_variable);
}

void ProfileReader::read_online(Reader& online) {
  read_optional(online, "request", profile_.requests_online);
}

void ProfileReader::read_trace(Reader& trace) {
  read_optional(trace, "period_seconds", profile_.sample_interval, kMinSeconds, 86'400);
}

void ProfileReader::read_report(Reader& reader, ReportRule& report) {
  report.variables = read_ids(reader, "variables", profile_.ids.variable);
  read_optional(reader, "predefined", report.is_predefined);
  report.key = fmt::format("reports[{}]", profile_.reports.size() + 1);
}

void ProfileReader::read_id_formats(Reader& ids) {
  using Member = Keyword<secs::Format IdFormats::*>;
  const auto common = read_keyword(ids, "format", kIdFormats);
  for (const auto& [key, member] :
       {Member{"variable", &IdFormats::variable}, Member{"event", &IdFormats::event},
        Member{"report", &IdFormats::report}, Member{"alarm", &IdFormats::alarm},
        Member{"data", &IdFormats::data}, Member{"trace", &IdFormats::trace}}) {
    secs::Format& format = profile_.ids.*member;
    format = read_keyword(ids, key, kIdFormats).value_or(common.value_or(format));
  }
}

void ProfileReader::read_events_and_steps() {
  EventReader events(profile_);
  std::size_t count = 0;
  for (const toml::table* const entry : entries("events")) {
    const std::string key = fmt::format("events[{}]", ++count);
    events.read(root_.reader_of(*entry, key), key);
  }
  if (root_.has("steps")) StepReader(profile_, standard_steps(), file_).read(root_, "steps");
  events.finish();
  const auto start = profile_.steps.find("start");
  if (start != profile_.steps.end()) derive_job_rules(start->second);
  const CarrierRules& rules = profile_.carriers;
  if (rules.bind &&
      (rules.ports == 0 || find_event(profile_, Meaning::kCarrierRemoved) == nullptr)) {
    root_.reader_of(*root_.table("carriers", ""), "carriers")
        .fault("bind", "is true, but free load ports cannot be tracked",
               "false, or add carriers.ports and a carrier-removed event");
  }
}

void ProfileReader::derive_job_rules(const Steps& start) {
  JobRules& rules = profile_.job;
  if (!rules.by && !mentions(start, "S16F11") && !mentions(start, "S16F15"))
    rules.by = JobMethod::kRemoteCommand;
  // A tool can name all the lots of a batch only if it has been told about them.
  const auto repeats = [](const ConversationStep& step) {
    return step.for_each == "lot" || step.for_each == "carrier";
  };
  if (states_end_names_) return;
  rules.end_names_all_lots = std::ranges::any_of(start, repeats) || mentions(start, "{each lot}") ||
                             mentions(start, "{each carrier}");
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
    reader.fault("sensor", fmt::format("'{}' is a duplicate", reading.sensor), "a unique name");
  }
  read_optional(reader, "path", reading.path, "a path such as \"2/1\"");
  if (const auto valid = select_items({}, reading.path); !valid || reading.path.contains('*')) {
    reader.fault("path", valid ? "selects several values" : valid.error().text,
                 "a path to one number, such as \"2/1\"");
  }
  read_optional(reader, "unit", reading.unit, "a unit, such as \"Pa\"");
  if (reader.has("error")) reading.error = reader.real("error", 0, kMaxError).value_or(0);
  read_optional_id(reader, "error_variable", profile_.ids.variable, reading.error_variable);
  if (reader.has("error") && reading.error_variable) {
    reader.fault("error", "conflicts with error_variable", "only one of the two keys");
  }
}

void ProfileReader::read_state(Reader& reader, StateRule& state) {
  read_values(reader, "up", state.up);
  if (state.up.empty() && !reader.has_fault("up")) {
    reader.fault("up", reader.has("up") ? "is empty" : "is missing",
                 "a list of the variable's values");
  }
  read_values(reader, "maintenance", state.maintenance);
  for (const ToolValue& value : state.maintenance) {
    if (std::ranges::find(state.up, value) == state.up.end()) continue;
    reader.fault("maintenance", fmt::format("{} is also listed in 'up'", value.text()),
                 "each value in only one list");
  }
}

void ProfileReader::read_alarm(Reader& reader, AlarmRule& alarm) {
  read_optional(reader, "priority", alarm.priority, 1, 4);
  read_optional(reader, "takes_down", alarm.takes_down);
}

void ProfileReader::read_job(Reader& job) {
  JobRules& rules = profile_.job;
  rules.by = read_keyword(job, "method", kJobMethods);
  rules.materials = read_keyword(job, "materials", kMaterialFormats).value_or(rules.materials);
  if (job.has("parameters")) read_parameters(job);
  read_optional(job, "select", rules.select,
                "the command that selects the recipe, or \"\" for none");
  read_optional(job, "start", rules.start, "the command that starts the job");
  if (rules.start.empty()) job.fault("start", "is empty", "the command that starts the job");
  read_optional_id(job, "state", profile_.ids.variable, rules.state);
  read_values(job, "idle", rules.idle);
  if (rules.state.has_value() == rules.idle.empty() && !job.has_fault("idle")) {
    job.fault(rules.state ? "idle" : "state", "is missing",
              "both job.state and job.idle, or neither");
  }
  read_optional(job, "poll_seconds", rules.poll, 0, 3600);
  read_optional(job, "keeps_history", rules.keeps_history);
  read_optional(job, "aborts_untouched", rules.aborts_untouched);
  read_optional_id(job, "history_variable", profile_.ids.variable, rules.memory);
  read_job_evidence(job);
}

void ProfileReader::read_job_evidence(Reader& job) {
  JobRules& rules = profile_.job;
  read_optional(job, "idle_means_complete", rules.idle_means_complete);
  if (rules.idle_means_complete && !rules.state)
    job.fault("idle_means_complete", "has no effect", "only with job.state");
  states_end_names_ = job.has("end_names_all_lots");
  read_optional(job, "end_names_all_lots", rules.end_names_all_lots);
  read_optional(job, "max_lot_id_length", rules.max_lot_id_length, 1, limits::kNameBytes);
  if (job.has("measured_wafers"))
    read_optional(job, "measured_wafers", rules.measured_wafers.emplace(), 1, 25);
  read_optional(job, "count_wafers", rules.count_wafers);
  read_optional(job, "hold_unverified", rules.hold_unverified);
  read_optional(job, "clears_results", rules.clears_results);
  read_values(job, "not_found", rules.not_found);
  if (!job.has("quantity_names")) return;
  rules.quantity_names = read_name_map(job, "quantity_names", limits::kProfileRules);
  std::set<std::string> tool_names;
  for (const auto& [name, tool_name] : rules.quantity_names) {
    check_quantity_name(job, "quantity_names", name);
    if (tool_names.insert(tool_name).second) continue;
    job.fault("quantity_names", fmt::format("lists '{}' twice", tool_name),
              "a different name at the tool for each quantity");
  }
}

void ProfileReader::read_parameters(Reader& job) {
  const toml::table* const table = job.table("parameters", "{ NAME = \"VALUE\", ... }");
  if (table == nullptr) return;
  Reader parameters = job.reader_of(*table, job.full_key("parameters"));
  if (table->size() > limits::kRecipeParameters) {
    return job.fault("parameters", fmt::format("has {} entries", table->size()),
                     fmt::format("at most {}", limits::kRecipeParameters));
  }
  constexpr const char* kRule =
      "text with placeholders such as {lot}, {carrier} and {recipe}, or SML such as \"<U4 "
      "{step}>\"";
  for (const auto& [name, node] : *table) {
    const std::string value = parameters.text(name.str(), kRule).value_or("");
    if (const auto valid = check_parameter(value); !valid) {
      parameters.fault(name.str(), fmt::format("'{}': {}", value, valid.error().text), kRule);
    }
    profile_.job.parameters.emplace(name.str(), value);
  }
}

void ProfileReader::read_carriers(Reader& carriers) {
  read_optional(carriers, "ports", profile_.carriers.ports, 0, 64);
  read_optional(carriers, "notify", profile_.carriers.notify);
  read_optional(carriers, "bind", profile_.carriers.bind);
  read_optional(carriers, "release", profile_.carriers.release);
  read_optional(carriers, "auto_proceed", profile_.carriers.auto_proceed);
}

void ProfileReader::read_recipes(Reader& recipes) {
  profile_.recipes.manage =
      read_keyword(recipes, "manage", kRecipeModes).value_or(profile_.recipes.manage);
  if (recipes.has("names")) {
    profile_.recipes.names = read_name_map(recipes, "names", limits::kRecipes);
  }
  read_optional_id(recipes, "checksum", profile_.ids.variable, profile_.recipes.checksum);
}

void ProfileReader::read_transfers(Reader& transfers) {
  TransferRules& rules = profile_.transfers;
  read_optional_id(transfers, "list", profile_.ids.variable, rules.list);
  read_optional_id(transfers, "state", profile_.ids.variable, rules.state);
  if (transfers.has("ports")) rules.ports = read_name_map(transfers, "ports", limits::kAreas);
  read_optional(transfers, "priority", rules.priority, 0, 65535);
  read_optional(transfers, "has_replace", rules.has_replace);
}

void ProfileReader::read_simulation(Reader& simulation) {
  read_optional(simulation, "id_offset", profile_.simulation.id_offset, 0, 1'000'000);
}

std::map<std::string, std::string> ProfileReader::read_name_map(Reader& parent,
                                                                std::string_view key,
                                                                std::size_t max) {
  constexpr const char* kRule = "the name used by the tool, 1 to 120 bytes";
  std::map<std::string, std::string> names;
  const toml::table* const table = parent.table(key, "{ \"NAME\" = \"NAME AT THE TOOL\", ... }");
  if (table == nullptr) return names;
  if (table->size() > max) {
    parent.fault(key, fmt::format("has {} names", table->size()), fmt::format("at most {}", max));
    return names;
  }
  Reader reader = parent.reader_of(*table, parent.full_key(key));
  for (const auto& [name, node] : *table) {
    const auto tool_name = reader.text(name.str(), kRule);
    if (!tool_name) continue;
    if (tool_name->empty() || tool_name->size() > limits::kToolNameBytes) {
      reader.fault(name.str(), fmt::format("is {} bytes long", tool_name->size()), kRule);
    }
    names.emplace(name.str(), *tool_name);
  }
  return names;
}

}  // namespace cohort::stations

#include "services/planning/simulation/config/fab_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "platform/config/files.h"
#include "services/planning/simulation/config/fab_fields.h"
#include "services/planning/simulation/config/only_simulated.h"
#include "services/plant_book/dispatching/fab_calendar.h"
#include "services/plant_book/dispatching/fab_faults.h"
#include "stations/config/calendar_reader.h"
#include "stations/model/policy_names.h"

namespace cohort::services::simulation {
namespace {

using config::TableReader;
using Names = std::map<std::string, std::uint16_t, std::less<>>;

/// The fab read so far, with its name indexes.
struct ParseState {
  Fab fab;
  Names crews;
  Names groups;
  Names routes;
  std::map<std::pair<std::uint16_t, std::string>, std::uint16_t> setups;
};

/// Reads one element of the fab from its TOML table (fab_fields.h).
class PartReader {
 public:
  PartReader(TableReader& table, ParseState& known) : table_(table), state_(known) {}

  /// Step range of the current route, used to resolve step numbers.
  std::uint32_t first_step = 0;
  std::uint32_t steps = 0;

  void alias(std::string_view key, std::string_view released_key) {
    table_.alias(key, released_key);
  }
  void name(std::string& value) {
    value = table_.text("name", "a name").value_or("");
    if (value.empty() && !table_.has_fault("name")) table_.fault("name", "is empty", "a name");
  }
  template <typename Number>
  void integer(std::string_view key, Number& value, auto default_value, std::int64_t min,
               std::int64_t max) {
    value = static_cast<Number>(default_value);
    if (!table_.has(key)) return;
    if (const auto given = table_.integer(key, min, max)) value = static_cast<Number>(*given);
  }
  template <typename Word>
  void word(std::string_view key, Word& value, const auto& words, bool /*writes_first*/ = false) {
    if (!table_.has(key)) return;
    const std::string allowed = fmt::format("{}", fmt::join(words, ", "));
    const std::string given = table_.text(key, allowed).value_or(std::string(words.front()));
    const auto found = std::ranges::find(words, given);
    if (found == words.end()) return table_.fault(key, "'" + given + "' is unknown", allowed);
    value = static_cast<Word>(found - words.begin());
  }
  void flag(std::string_view key, bool& value, bool default_value) {
    value = table_.has(key) ? table_.flag(key).value_or(default_value) : default_value;
  }
  void minutes(std::string_view key, Ms& value, Ms default_value) {
    time(key, value, default_value, kMinute);
  }
  void hours(std::string_view key, Ms& value, Ms default_value) {
    time(key, value, default_value, kHour);
  }
  void working_hours(stations::WorkingHours& value) {
    Ms per_day = 0;
    int days = 0;
    hours("hours_per_day", per_day, kDay);
    integer("days_per_week", days, 7, 1, 7);
    const bool is_daily = table_.has("hours_per_day") || table_.has("days_per_week");
    value = stations::read_hours(table_);
    if (is_daily && table_.has("hours")) {
      table_.fault("hours", "conflicts with hours_per_day and days_per_week",
                   "one of the two forms");
    } else if (per_day < kMinute || per_day > kDay) {
      table_.fault("hours_per_day", "invalid working time", "1 minute to 24 hours");
    } else if (is_daily) {
      value = stations::daily_hours(0, per_day, days);
      value.is_always = value.is_continuous();
    }
  }
  void ago(std::string_view key, Ms& value) {
    time(key, value, 0, kHour);
    value = -value;
  }
  void share(std::string_view key, std::uint32_t& value, std::uint32_t default_value) {
    value = default_value;
    if (!table_.has(key)) return;
    value = static_cast<std::uint32_t>(std::llround(table_.real(key, 0, 100).value_or(0) * 10'000));
  }
  bool has(std::string_view key, bool& is_present) { return is_present = table_.has(key); }
  template <typename Part>
  void part(std::string_view key, Part& part, bool, const auto& fields) {
    if (!table_.has(key)) return;
    const toml::table* const inner = table_.table(key, "a table");
    if (inner != nullptr) read(*inner, key, part, fields);
  }
  template <typename Part>
  void list(std::string_view key, std::vector<Part>& parts, const auto& fields) {
    if (!table_.has(key)) return;
    for (const toml::table* inner : table_.tables(key, "tables")) {
      read(*inner, key, parts.emplace_back(), fields);
    }
  }

  // ---- references
  void group(std::string_view key, std::uint16_t& group) {
    refer(key, group, state_.groups, "a name from simulation.groups");
  }
  void route(std::string_view key, std::uint16_t& route) {
    refer(key, route, state_.routes, "a name from simulation.routes");
  }
  void crews(std::string_view key, CrewSet& crews) {
    constexpr const char* kAllowed = "a list of names from simulation.crews";
    if (!table_.has(key)) return;
    for (const std::string& name :
         table_.texts(key, kAllowed).value_or(std::vector<std::string>())) {
      const auto found = state_.crews.find(name);
      if (found == state_.crews.end())
        return table_.fault(key, "'" + name + "' is unknown", kAllowed);
      crews = static_cast<CrewSet>(crews | 1U << found->second);
    }
  }
  void setup(std::string_view key, std::uint16_t& setup, std::uint16_t group) {
    if (!table_.has(key)) return;
    const std::string name = table_.text(key, "a name").value_or("");
    const auto found = state_.setups.find({group, name});
    if (found != state_.setups.end()) {
      setup = found->second;
    } else {
      table_.fault(key, "'" + name + "' is unknown", "a name from the group's setups");
    }
  }
  void route_of_step(std::string_view key, std::uint32_t& step) {
    std::uint16_t number = 0;
    route(key, number);
    if (number >= state_.fab.routes.size()) return;
    first_step = state_.fab.routes[number].first;
    steps = state_.fab.routes[number].steps;
    step = first_step;
  }
  void step(std::string_view key, std::uint32_t& step) {
    if (!table_.has(key)) return;
    if (const auto number = table_.integer(key, 1, steps)) {
      step = first_step + static_cast<std::uint32_t>(*number) - 1;
    }
  }

  /// Reads a reference to a step of this route or an earlier one.
  void step_of_route(std::string_view key, std::uint32_t& step) {
    if (!table_.has(key)) return;
    const toml::table* const inner = table_.table(key, "{ route = NAME, step = NUMBER }");
    if (inner == nullptr) return;
    TableReader reader = table_.reader_of(*inner, table_.full_key(key));
    PartReader io(reader, state_);
    io.route_of_step("route", step);
    io.step("step", step);
    reader.finish();
  }

 private:
  void time(std::string_view key, Ms& value, Ms default_value, Ms unit) {
    constexpr double kMaxTimeMs = 1e13;
    value = default_value;
    if (!table_.has(key)) return;
    const double max = kMaxTimeMs / static_cast<double>(unit);
    const double given = table_.real(key, -max, max).value_or(0);
    if (given < 0 && key != "due_hours") return table_.fault(key, "is negative", "0 or more");
    value = std::llround(given * static_cast<double>(unit));
  }
  void refer(std::string_view key, std::uint16_t& place, const Names& names, const char* allowed) {
    const auto name = table_.text(key, allowed);
    if (!name) return;
    const auto found = names.find(*name);
    if (found == names.end()) return table_.fault(key, "'" + *name + "' is unknown", allowed);
    place = found->second;
  }
  template <typename Part>
  void read(const toml::table& inner, std::string_view key, Part& part, const auto& fields) {
    TableReader reader = table_.reader_of(inner, table_.full_key(key));
    PartReader io(reader, state_);
    fields(io, part);
    reader.finish();
  }

  TableReader& table_;
  ParseState& state_;
};

class SimulationReader {
 public:
  /// Creates a reader. `file` is the file name to use in source locations.
  SimulationReader(TableReader& table, std::string file) : table_(table), file_(std::move(file)) {}

  Fab read() {
    if (table_.has("transport")) {
      if (const toml::table* const inner = table_.table("transport", "{ minutes = N }")) {
        TableReader reader = table_.reader_of(*inner, "simulation.transport");
        PartReader io(reader, state_);
        distribution_fields(io, state_.fab.transport);
        reader.finish();
      }
    }
    state_.fab.dates = stations::read_dates(table_);
    if (table_.has("crews")) {
      each("crews", [this](TableReader& row, PartReader& io) { read_crew(row, io); });
    }
    each("groups", [this](TableReader& row, PartReader& io) { read_group(row, io); });
    if (table_.has("vehicles")) PartReader(table_, state_).group("vehicles", state_.fab.vehicles);
    each("routes", [this](TableReader& row, PartReader& io) { read_route(row, io); });
    each("lots", [this](TableReader& row, PartReader& io) {
      type_fields(io, state_.fab.lots.emplace_back());
      readers_[FabFault::Part::kLots].push_back(row);
    });
    if (table_.has("in_process")) {
      each("in_process", [this](TableReader&, PartReader& io) {
        initial_fields(io, state_.fab.initial.emplace_back());
      });
    }
    table_.finish();
    report_faults();
    return std::move(state_.fab);
  }

 private:
  void each(const char* list, const auto& read) {
    const auto tables = table_.tables(list, "tables");
    for (std::size_t at = 0; at < tables.size(); ++at) {
      TableReader row =
          table_.reader_of(*tables[at], fmt::format("simulation.{}[{}]", list, at + 1));
      PartReader io(row, state_);
      read(row, io);
      row.finish();
    }
  }
  /// Registers a name. Reports an error and returns false if it is a duplicate.
  static bool is_new(TableReader& row, Names& names, const std::string& name, std::size_t place) {
    if (names.emplace(name, static_cast<std::uint16_t>(place)).second) return true;
    row.fault("name", "'" + name + "' is defined twice", "a unique name");
    return false;
  }
  void read_crew(TableReader& row, PartReader& io) {
    Crew crew;
    crew_fields(io, crew);
    is_new(row, state_.crews, crew.name, std::min(state_.fab.crews.size(), kMaxCrews - 1));
    state_.fab.crews.push_back(std::move(crew));
  }
  void read_group(TableReader& row, PartReader& io);
  void read_setups(TableReader& row, std::uint16_t group);
  void read_route(TableReader& row, PartReader& io);
  void report_faults();

  TableReader& table_;
  std::string file_;
  /// Table readers for each kind of element, in the same order as the fab's elements.
  std::map<FabFault::Part, std::vector<TableReader>> readers_;
  ParseState state_;
};

/// Validates the whole fab and reports each error at the location of the offending key.
void SimulationReader::report_faults() {
  readers_[FabFault::Part::kFab].push_back(table_);
  for (const FabFault& fault : find_fab_faults(state_.fab)) {
    TableReader& part = readers_[fault.part][fault.at];
    // Skip values that failed to parse. They were replaced by defaults, so further errors would be
    // misleading.
    if (part.has_fault(fault.key) || part.has_fault_below(part.full_key(fault.key) + ".")) continue;
    if (part.has_fault("group") && fault.key != "rework_percent") continue;
    part.fault(fault.key, fault.what, fault.allowed);
  }
}

void SimulationReader::read_group(TableReader& row, PartReader& io) {
  const auto number = static_cast<std::uint16_t>(state_.fab.groups.size());
  ToolGroup group;
  group_fields(io, group);
  group.place = fmt::format("{}:{}", file_, row.line("name"));
  readers_[FabFault::Part::kGroup].push_back(row);
  is_new(row, state_.groups, group.name, number);
  state_.fab.groups.push_back(std::move(group));
  read_setups(row, number);
}

void SimulationReader::read_setups(TableReader& row, std::uint16_t group) {
  if (row.has("setups")) {
    for (const toml::table* table : row.tables("setups", "{ name = NAME }")) {
      TableReader reader = row.reader_of(*table, row.full_key("setups"));
      PartReader io(reader, state_);
      Setup setup;
      io.name(setup.name);
      io.alias("min_lots", "lots_least");
      io.integer("min_lots", setup.min_lots, 0, 0, kMaxWafers);
      setup.group = group;
      reader.finish();
      state_.setups[{group, setup.name}] = static_cast<std::uint16_t>(state_.fab.setups.size());
      if (state_.fab.setups.size() < kMaxSetups) state_.fab.setups.push_back(std::move(setup));
    }
  }
  if (!row.has("changeovers")) return;
  for (const toml::table* table : row.tables("changeovers", "{ to = SETUP, minutes = N }")) {
    TableReader reader = row.reader_of(*table, row.full_key("changeovers"));
    PartReader io(reader, state_);
    Changeover changeover;
    io.setup("from", changeover.from, group);
    io.setup("to", changeover.to, group);
    io.minutes("minutes", changeover.length, 0);
    io.minutes("spread_minutes", changeover.half_width, 0);
    if (changeover.to == 0 && !reader.has_fault("to")) {
      reader.fault("to", "is missing", "a name from the group's setups");
    }
    reader.finish();
    state_.fab.changeovers.push_back(changeover);
  }
}

void SimulationReader::read_route(TableReader& row, PartReader& io) {
  Route route;
  io.name(route.name);
  route.like = static_cast<std::uint16_t>(state_.fab.routes.size());
  if (row.has("same_steps_as")) io.route("same_steps_as", route.like);
  const auto tables = row.tables("steps", "{ group = NAME, minutes = N }");
  route.first = static_cast<std::uint32_t>(state_.fab.steps.size());
  route.steps = static_cast<std::uint32_t>(tables.size());
  // Register the route first, so that its steps can share batches with each other.
  is_new(row, state_.routes, route.name, state_.fab.routes.size());
  state_.fab.routes.push_back(route);
  for (std::size_t at = 0; at < tables.size(); ++at) {
    TableReader reader =
        row.reader_of(*tables[at], fmt::format("{}[{}]", row.full_key("steps"), at + 1));
    PartReader step(reader, state_);
    step.first_step = route.first;
    step.steps = route.steps;
    Step read;
    read.name = fmt::format("{} of {}", at + 1, route.name);
    read.last = at + 1 == tables.size();
    step_fields(step, read);
    reader.finish();
    readers_[FabFault::Part::kStep].push_back(reader);
    state_.fab.steps.push_back(std::move(read));
  }
  readers_[FabFault::Part::kRoute].push_back(row);
}

/// Reads the optional dispatch rule, which must be one that live plants support.
std::string policy_in(TableReader& table) {
  if (!table.has("policy")) return {};
  std::size_t place = 0;
  ParseState none;
  PartReader(table, none).word("policy", place, stations::kPolicyNames);
  return std::string(stations::kPolicyNames[place]);
}

}  // namespace

Result<std::optional<NamedFab>> parse_fab(std::string_view text,
                                          const std::filesystem::path& path) {
  const toml::parse_result parsed = config::parse_toml(text, path.native());
  if (!parsed || !parsed.table().contains("simulation")) return std::nullopt;
  config::Faults faults(path.native(), config::Faults::Places::kLinesAndColumns);
  TableReader root(parsed.table(), "", faults);
  NamedFab read;
  if (const toml::table* const plant = root.table("plant", "the table [plant]")) {
    TableReader reader = root.reader_of(*plant, "plant");
    read.name = reader.text("name", "a name").value_or("");
  }
  if (const toml::table* const table = root.table("simulation", "a table")) {
    TableReader reader = root.reader_of(*table, "simulation");
    read.policy = policy_in(reader);
    read.fab = SimulationReader(reader, path.string()).read();
    if (has_shifts(read.fab)) stations::read_time_zone(root, read.fab.dates);
  }
  root.finish();
  if (!faults.empty()) return make_error(Errc::kInvalidArgument, faults.text());
  if (auto valid = check(read.fab); !valid) return std::unexpected(valid.error());
  return read;
}

Result<std::optional<NamedFab>> read_fab(const std::filesystem::path& path) {
  const auto text = config::read_text_file(path);
  if (!text) return std::unexpected(text.error());
  return parse_fab(*text, path);
}

void refuse_for_live_plants(TableReader& root) {
  if (!root.has("simulation")) return;
  const char* const kAllowed =
      "use with cohort simulate, cohort plant check --simulation or cohort plant convert";
  const toml::table* const table = root.table("simulation", kAllowed);
  if (table == nullptr) return;
  TableReader reader = root.reader_of(*table, "simulation");
  policy_in(reader);
  const Fab fab = SimulationReader(reader, "").read();
  for (const std::string& part : only_simulated(fab)) {
    root.fault("simulation", "uses a feature that live plants do not support: " + part, kAllowed);
  }
  root.fault("simulation", "describes a simulation-only fab", kAllowed);
}

}  // namespace cohort::services::simulation

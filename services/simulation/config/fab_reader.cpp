#include "services/simulation/config/fab_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "platform/config/files.h"
#include "services/simulation/config/fab_fields.h"
#include "services/simulation/config/only_simulated.h"
#include "services/simulation/rules/fab_faults.h"
#include "stations/model/policy_names.h"

namespace cohort::services::simulation {
namespace {

using config::TableReader;
using Names = std::map<std::string, std::uint16_t, std::less<>>;

/// What the parts refer to, as far as it has been read.
struct Known {
  Fab fab;
  Names crews;
  Names groups;
  Names routes;
  std::map<std::pair<std::uint16_t, std::string>, std::uint16_t> setups;
};

/// Reads one part from its table (fab_fields.h).
class PartReader {
 public:
  PartReader(TableReader& table, Known& known) : table_(table), known_(known) {}

  /// Of the route whose steps these are, or that the key "route" names.
  std::uint32_t first_step = 0;
  std::uint32_t steps = 0;

  void name(std::string& value) {
    value = table_.text("name", "a name").value_or("");
    if (value.empty() && !table_.has_fault("name")) table_.fault("name", "is empty", "a name");
  }
  template <typename Number>
  void integer(std::string_view key, Number& value, auto unless, std::int64_t least,
               std::int64_t most) {
    value = static_cast<Number>(unless);
    if (!table_.has(key)) return;
    if (const auto given = table_.integer(key, least, most)) value = static_cast<Number>(*given);
  }
  template <typename Word>
  void word(std::string_view key, Word& value, const auto& words) {
    if (!table_.has(key)) return;
    const std::string allowed = fmt::format("{}", fmt::join(words, ", "));
    const std::string given = table_.text(key, allowed).value_or(std::string(words.front()));
    const auto found = std::ranges::find(words, given);
    if (found == words.end()) return table_.fault(key, "'" + given + "' is unknown", allowed);
    value = static_cast<Word>(found - words.begin());
  }
  void flag(std::string_view key, bool& value, bool unless) {
    value = table_.has(key) ? table_.flag(key).value_or(unless) : unless;
  }
  void minutes(std::string_view key, Ms& value, Ms unless) { time(key, value, unless, kMinute); }
  void hours(std::string_view key, Ms& value, Ms unless) { time(key, value, unless, kHour); }
  void ago(std::string_view key, Ms& value) {
    time(key, value, 0, kHour);
    value = -value;
  }
  void share(std::string_view key, std::uint32_t& value, std::uint32_t unless) {
    value = unless;
    if (!table_.has(key)) return;
    value = static_cast<std::uint32_t>(std::llround(table_.real(key, 0, 100).value_or(0) * 10'000));
  }
  bool has(std::string_view key, bool& is_there) { return is_there = table_.has(key); }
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
    refer(key, group, known_.groups, "a name of simulation.groups");
  }
  void route(std::string_view key, std::uint16_t& route) {
    refer(key, route, known_.routes, "a name of simulation.routes");
  }
  void crews(std::string_view key, CrewSet& crews) {
    constexpr const char* kAllowed = "[NAME, ...] of simulation.crews";
    if (!table_.has(key)) return;
    for (const std::string& name :
         table_.texts(key, kAllowed).value_or(std::vector<std::string>())) {
      const auto found = known_.crews.find(name);
      if (found == known_.crews.end())
        return table_.fault(key, "'" + name + "' is unknown", kAllowed);
      crews = static_cast<CrewSet>(crews | 1U << found->second);
    }
  }
  void setup(std::string_view key, std::uint16_t& setup, std::uint16_t group) {
    if (!table_.has(key)) return;
    const std::string name = table_.text(key, "a name").value_or("");
    const auto found = known_.setups.find({group, name});
    if (found != known_.setups.end()) {
      setup = found->second;
    } else {
      table_.fault(key, "'" + name + "' is unknown", "a name of the setups of its group");
    }
  }
  void route_of_step(std::string_view key, std::uint32_t& step) {
    std::uint16_t number = 0;
    route(key, number);
    if (number >= known_.fab.routes.size()) return;
    first_step = known_.fab.routes[number].first;
    steps = known_.fab.routes[number].steps;
    step = first_step;
  }
  void step(std::string_view key, std::uint32_t& step) {
    if (!table_.has(key)) return;
    if (const auto number = table_.integer(key, 1, steps)) {
      step = first_step + static_cast<std::uint32_t>(*number) - 1;
    }
  }

  /// Of a route that stands above this one.
  void step_of_route(std::string_view key, std::uint32_t& step) {
    if (!table_.has(key)) return;
    const toml::table* const inner = table_.table(key, "{ route = NAME, step = NUMBER }");
    if (inner == nullptr) return;
    TableReader reader = table_.reader_of(*inner, table_.full_key(key));
    PartReader io(reader, known_);
    io.route_of_step("route", step);
    io.step("step", step);
    reader.finish();
  }

 private:
  void time(std::string_view key, Ms& value, Ms unless, Ms unit) {
    constexpr double kYears = 1e13;  // ms
    value = unless;
    if (!table_.has(key)) return;
    const double most = kYears / static_cast<double>(unit);
    const double given = table_.real(key, -most, most).value_or(0);
    if (given < 0 && key != "due_hours") return table_.fault(key, "is below 0", "0 or more");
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
    PartReader io(reader, known_);
    fields(io, part);
    reader.finish();
  }

  TableReader& table_;
  Known& known_;
};

class SimulationReader {
 public:
  /// `file`: its name, for the places of the groups.
  SimulationReader(TableReader& table, std::string file) : table_(table), file_(std::move(file)) {}

  Fab read() {
    if (table_.has("transport")) {
      if (const toml::table* const inner = table_.table("transport", "{ minutes = N }")) {
        TableReader reader = table_.reader_of(*inner, "simulation.transport");
        PartReader io(reader, known_);
        spread_fields(io, known_.fab.transport);
        reader.finish();
      }
    }
    if (table_.has("crews")) {
      each("crews", [this](TableReader& row, PartReader& io) { read_crew(row, io); });
    }
    each("groups", [this](TableReader& row, PartReader& io) { read_group(row, io); });
    if (table_.has("vehicles")) PartReader(table_, known_).group("vehicles", known_.fab.vehicles);
    each("routes", [this](TableReader& row, PartReader& io) { read_route(row, io); });
    each("lots", [this](TableReader& row, PartReader& io) {
      type_fields(io, known_.fab.lots.emplace_back());
      readers_[FabFault::Part::kLots].push_back(row);
    });
    if (table_.has("in_process")) {
      each("in_process", [this](TableReader&, PartReader& io) {
        initial_fields(io, known_.fab.initial.emplace_back());
      });
    }
    table_.finish();
    place_faults();
    return std::move(known_.fab);
  }

 private:
  void each(const char* list, const auto& read) {
    const auto tables = table_.tables(list, "tables");
    for (std::size_t at = 0; at < tables.size(); ++at) {
      TableReader row =
          table_.reader_of(*tables[at], fmt::format("simulation.{}[{}]", list, at + 1));
      PartReader io(row, known_);
      read(row, io);
      row.finish();
    }
  }
  /// Whether the name is a new one.
  static bool is_new(TableReader& row, Names& names, const std::string& name, std::size_t place) {
    if (names.emplace(name, static_cast<std::uint16_t>(place)).second) return true;
    row.fault("name", "'" + name + "' is there twice", "a name of its own");
    return false;
  }
  void read_crew(TableReader& row, PartReader& io) {
    Crew crew;
    crew_fields(io, crew);
    is_new(row, known_.crews, crew.name, std::min(known_.fab.crews.size(), kCrewsMost - 1));
    known_.fab.crews.push_back(std::move(crew));
  }
  void read_group(TableReader& row, PartReader& io);
  void read_setups(TableReader& row, std::uint16_t group);
  void read_route(TableReader& row, PartReader& io);
  void place_faults();

  TableReader& table_;
  std::string file_;
  std::map<FabFault::Part, std::vector<TableReader>> readers_;  ///< of each part, as in the fab
  Known known_;
};

/// What is wrong with the fab as a whole, each at its key.
void SimulationReader::place_faults() {
  readers_[FabFault::Part::kFab].push_back(table_);
  for (const FabFault& fault : faults_in(known_.fab)) {
    TableReader& part = readers_[fault.part][fault.at];
    // In place of a value that could not be read the fab has a default, whose faults mislead.
    if (part.has_fault(fault.key) || part.has_fault_below(part.full_key(fault.key) + ".")) continue;
    if (part.has_fault("group") && fault.key != "rework_percent") continue;
    part.fault(fault.key, fault.what, fault.allowed);
  }
}

void SimulationReader::read_group(TableReader& row, PartReader& io) {
  const auto number = static_cast<std::uint16_t>(known_.fab.groups.size());
  ToolGroup group;
  group_fields(io, group);
  group.place = fmt::format("{}:{}", file_, row.line("name"));
  readers_[FabFault::Part::kGroup].push_back(row);
  is_new(row, known_.groups, group.name, number);
  known_.fab.groups.push_back(std::move(group));
  read_setups(row, number);
}

void SimulationReader::read_setups(TableReader& row, std::uint16_t group) {
  if (row.has("setups")) {
    for (const toml::table* table : row.tables("setups", "{ name = NAME }")) {
      TableReader reader = row.reader_of(*table, row.full_key("setups"));
      PartReader io(reader, known_);
      Setup setup;
      io.name(setup.name);
      io.integer("lots_least", setup.lots_least, 0, 0, kWafersMost);
      setup.group = group;
      reader.finish();
      known_.setups[{group, setup.name}] = static_cast<std::uint16_t>(known_.fab.setups.size());
      if (known_.fab.setups.size() < kSetupsMost) known_.fab.setups.push_back(std::move(setup));
    }
  }
  if (!row.has("changeovers")) return;
  for (const toml::table* table : row.tables("changeovers", "{ to = SETUP, minutes = N }")) {
    TableReader reader = row.reader_of(*table, row.full_key("changeovers"));
    PartReader io(reader, known_);
    Changeover changeover;
    io.setup("from", changeover.from, group);
    io.setup("to", changeover.to, group);
    io.minutes("minutes", changeover.length, 0);
    if (changeover.to == 0 && !reader.has_fault("to")) {
      reader.fault("to", "is missing", "a name of the setups of its group");
    }
    reader.finish();
    known_.fab.changeovers.push_back(changeover);
  }
}

void SimulationReader::read_route(TableReader& row, PartReader& io) {
  Route route;
  io.name(route.name);
  route.like = static_cast<std::uint16_t>(known_.fab.routes.size());
  if (row.has("same_steps_as")) io.route("same_steps_as", route.like);
  const auto tables = row.tables("steps", "{ group = NAME, minutes = N }");
  route.first = static_cast<std::uint32_t>(known_.fab.steps.size());
  route.steps = static_cast<std::uint32_t>(tables.size());
  for (std::size_t at = 0; at < tables.size(); ++at) {
    TableReader reader =
        row.reader_of(*tables[at], fmt::format("{}[{}]", row.full_key("steps"), at + 1));
    PartReader step(reader, known_);
    step.first_step = route.first;
    step.steps = route.steps;
    Step read;
    read.name = fmt::format("{} of {}", at + 1, route.name);
    read.last = at + 1 == tables.size();
    step_fields(step, read);
    reader.finish();
    readers_[FabFault::Part::kStep].push_back(reader);
    known_.fab.steps.push_back(std::move(read));
  }
  readers_[FabFault::Part::kRoute].push_back(row);
  is_new(row, known_.routes, route.name, known_.fab.routes.size());
  known_.fab.routes.push_back(std::move(route));
}

/// One of those of a live plant.
std::string policy_in(TableReader& table) {
  if (!table.has("policy")) return {};
  std::size_t place = 0;
  Known none;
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
  }
  root.finish();
  if (!faults.empty()) return make_error(Errc::kInvalidArgument, faults.text());
  if (auto sound = check(read.fab); !sound) return std::unexpected(sound.error());
  return read;
}

Result<std::optional<NamedFab>> read_fab(const std::filesystem::path& path) {
  const auto text = config::read_text_file(path);
  if (!text) return std::unexpected(text.error());
  return parse_fab(*text, path);
}

void refuse_for_live_plants(TableReader& root) {
  if (!root.has("simulation")) return;
  const char* const kAllowed = "a file for cohort simulate; cohort plant check --simulation";
  const toml::table* const table = root.table("simulation", kAllowed);
  if (table == nullptr) return;
  TableReader reader = root.reader_of(*table, "simulation");
  policy_in(reader);
  const Fab fab = SimulationReader(reader, "").read();
  for (const std::string& part : only_simulated(fab)) {
    root.fault("simulation", "has what a live plant cannot have: " + part, kAllowed);
  }
  root.fault("simulation", "describes a fab that is only simulated", kAllowed);
}

}  // namespace cohort::services::simulation

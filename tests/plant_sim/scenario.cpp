#include "tests/plant_sim/scenario.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "tests/plant_sim/faults.h"
#include "tests/plant_sim/people.h"
#include "tests/plant_sim/random.h"
#include "tests/plant_sim/scripts.h"
#include "tests/plant_sim/tool_operators.h"

namespace cohort::plant_sim {

namespace {

constexpr int kMinHosts = 1;
constexpr int kMaxHosts = 5;
constexpr std::int64_t kMaxEventTimeMs = 3'600'000;
constexpr std::size_t kMaxEvents = 10'000;

constexpr auto kBasicFeatures = std::to_array<std::string_view>(
    {"batches", "max-batches", "test-wafers", "load-ports", "stockers", "transfer-controller",
     "blocks", "reticles", "resist", "queue-times", "metrology", "long-names", "third-party-tools",
     "small-book", "operators", "mes", "witness", "upgrade"});
constexpr auto kRuleCommands =
    std::to_array<std::string_view>({"skip-step", "dedicate", "qualify", "complete-pm"});
constexpr auto kSessionFaults =
    std::to_array<std::string_view>({"panel-offline", "converter-restart"});
/// The additions of the seeds from kFirstLithoSeed, other than scripts.
constexpr auto kLithoIngredients =
    std::to_array<std::string_view>({"litho", "two-person", "comment", "waive-check", "edit-file"});
/// The commands and scripts of the seeds from kFirstManualSeed.
constexpr auto kPilotLineEvents =
    std::to_array<std::string_view>({"track-in", "track-out", "abort", "undo-track-out", "label",
                                     "edit-route", "import", "reroute-in-rework"});

constexpr auto kRecordEvents = std::to_array<std::string_view>(
    {"correct", "ship", "set-attributes", "block-material", "unblock-material", "set-expiry"});

/// Adds random events drawn from only a few event types, which makes rare combinations of those
/// types more likely.
void add_events(Random random, std::vector<std::string> names, int count, int length_ms,
                Scenario& scenario) {
  const double share = random.pick({0.15, 0.3, 0.6});
  std::erase_if(names, [&](const std::string&) { return !random.chance(share); });
  for (int i = 0; i < count && !names.empty(); ++i) {
    Duration at = millis(random.between(0, length_ms));
    // Place some events close together to provoke race conditions.
    if (random.chance(0.3)) {
      at = random.pick(scenario.events).at;
      at += millis(random.pick({1, 3, 6, 15, 60, 1000}));
    }
    scenario.events.push_back({at, random.pick(names), random.between<std::uint64_t>(0, 999'999)});
  }
}

std::vector<std::string> fault_names(bool for_dialects) {
  std::vector<std::string> names = Faults::names();
  std::erase_if(names, [=](const std::string& name) {
    return Faults::needs_dialects(name) != for_dialects || contains(kSessionFaults, name) ||
           contains(kLithoIngredients, name) || contains(kClockEvents, name);
  });
  return names;
}

void add_dialects(Random random, int length_ms, Scenario& scenario) {
  // Dialect tools keep no job records, so they limit what can be checked after a restore.
  if (!random.chance(scenario.seed < kFirstRuleSeed ? 0.8 : 0.4)) return;
  scenario.features.emplace("dialects");
  if (random.chance(0.7)) scenario.features.emplace("metrology");
  const std::vector<std::string> names = fault_names(true);
  for (int count = random.between(0, 8); count > 0; --count) {
    scenario.events.push_back({random.duration_ms(0, length_ms), random.pick(names),
                               random.between<std::uint64_t>(0, 999'999)});
  }
}

void add_session_faults(Random random, int length_ms, Scenario& scenario) {
  if (!scenario.has("dialects") || !has_session_faults(scenario.seed)) return;
  for (int count = random.between(0, 6); count > 0; --count) {
    scenario.events.push_back({random.duration_ms(0, length_ms),
                               std::string(random.pick(kSessionFaults)),
                               random.between<std::uint64_t>(0, 999'999)});
  }
}

void add_process_rules(Random random, int length_ms, Scenario& scenario) {
  const double share = random.pick({0.2, 0.5, 0.8});
  for (const std::string_view feature : kRuleFeatures) {
    if (random.chance(share)) scenario.features.emplace(feature);
  }
  if (scenario.has("batch-limits")) scenario.features.emplace("batches");
  if (random.chance(0.5)) scenario.features.emplace("start-options");
  if (random.chance(0.05)) scenario.features.emplace("many-stations");
  std::vector<std::string> names(kRuleCommands.begin(), kRuleCommands.end());
  names.insert(names.end(), {"rework", "experiment", "change-plant"});
  add_events({scenario.seed, "rule commands"}, names, random.between(5, 30), length_ms, scenario);
}

void add_litho(Random random, int length_ms, Scenario& scenario) {
  const auto add = [&](std::vector<std::string> names, int count) {
    for (; count > 0; --count) {
      scenario.events.push_back({random.duration_ms(0, length_ms), random.pick(names),
                                 random.between<std::uint64_t>(0, 999'999)});
    }
  };
  add({"comment", "comment", "waive-check"}, random.between(0, 3));
  if (random.chance(0.3)) {
    scenario.features.insert({"two-person", "operators"});
    // The gateway's session key is random, which would make runs irreproducible.
    scenario.features.erase("mes");
    add({"change-plant", "edit-file"}, random.between(2, 5));
  }
  if (!random.chance(0.7)) return;
  scenario.features.insert({"litho", "metrology"});
  scenario.features.erase("max-batches");
  std::vector<std::string> scripts = Scripts::names();
  std::erase_if(scripts,
                [&](const std::string& name) { return scenario.seed < first_seed_with(name); });
  add(scripts, random.between(4, 12));
  add({"tool-drifts", "change-route", "release-hold"}, random.between(2, 6));
}

void add_pilot_line(Random random, int length_ms, Scenario& scenario) {
  if (random.chance(0.8)) scenario.features.emplace("manual-tools");
  if (random.chance(0.6)) scenario.features.emplace("manual-transport");
  const auto add = [&](const auto& names, int count) {
    for (; count > 0; --count) {
      scenario.events.push_back({random.duration_ms(0, length_ms), std::string(random.pick(names)),
                                 random.between<std::uint64_t>(0, 999'999)});
    }
  };
  add(kPilotLineEvents, random.between(3, 12));
  add(ToolOperators::mistake_names(), random.between(5, 25));
  // These faults put the screen and the travelers out of step.
  add(std::array{"power-failure", "restore", "kill-service", "tool-aborts"}, random.between(0, 2));
  add(std::array{"resume-plant"}, random.between(0, 1));
}

void add_tool_access(Random random, int length_ms, Scenario& scenario) {
  for (int count = random.between(3, 12); count > 0; --count) {
    const Duration at = random.duration_ms(0, length_ms);
    scenario.events.push_back({at, std::string(random.pick(kToolAccessEvents)),
                               random.between<std::uint64_t>(0, 999'999)});
    if (!random.chance(0.25)) continue;
    scenario.events.push_back({at + random.duration_ms(1, 40),
                               random.pick({"kill-member", "kill-daemon"}),
                               random.between<std::uint64_t>(0, 999'999)});
  }
}

void add_one_host_and_clocks(Random random, int length_ms, Scenario& scenario) {
  if (random.chance(0.6)) {
    scenario.hosts = 1;
    scenario.features.erase("witness");
  }
  if (!random.chance(0.6)) return;
  // Logins expire with a jump, and the checkers of these features compare wall times.
  for (const char* feature : {"operators", "two-person", "mes", "charts", "records", "upgrade"})
    scenario.features.erase(feature);
  for (int count = random.between(2, 6); count > 0; --count) {
    scenario.events.push_back({random.duration_ms(0, length_ms),
                               std::string(random.pick(kClockEvents)),
                               random.between<std::uint64_t>(0, 999'999)});
  }
}

/// Adds the commands late, when some lots have finished.
void add_record_commands(Random random, int length_ms, Scenario& scenario) {
  for (int count = random.between(5, 25); count > 0; --count) {
    const std::string_view name = random.chance(0.5)
                                      ? random.pick({"correct", "correct", "ship", "hold", "scrap"})
                                      : random.pick(kRecordEvents);
    scenario.events.push_back({random.duration_ms(length_ms / 3, length_ms), std::string(name),
                               random.between<std::uint64_t>(0, 999'999)});
  }
}

void add_calendar(int length_ms, Scenario& scenario) {
  Random random(scenario.seed, "calendar");
  if (!random.chance(0.7)) return;
  scenario.features.emplace("calendar");
  for (int count = random.between(3, 10); count > 0; --count) {
    scenario.events.push_back({random.duration_ms(0, length_ms),
                               random.pick({"release", "release", "change-plant"}),
                               random.between<std::uint64_t>(0, 999'999)});
  }
}

Scenario generate_sheet_scenario(std::uint64_t seed) {
  Random random(seed, "sheets");
  Scenario scenario{.seed = seed, .hosts = 1, .features = {"sheets"}, .events = {}};
  if (random.chance(0.75)) scenario.features.emplace("edition");
  for (int count = random.between(100, 300); count > 0; --count) {
    const std::string_view name = random.chance(0.6) ? "sheet-work" : random.pick(kSheetEvents);
    scenario.events.push_back({millis(std::ssize(scenario.events)), std::string(name),
                               random.between<std::uint64_t>(0, 999'999)});
  }
  return scenario;
}

std::vector<std::string> event_names() {
  std::vector<std::string> names = People::event_names();
  std::ranges::copy(Scripts::names(), std::back_inserter(names));
  std::ranges::copy(Faults::names(), std::back_inserter(names));
  names.insert(names.end(), kSheetEvents.begin(), kSheetEvents.end());
  std::ranges::copy(ToolOperators::mistake_names(), std::back_inserter(names));
  return names;
}

/// Parses one line. Returns a description of the expected syntax on error, or an empty string on
/// success.
std::string parse_line(const std::string& keyword, std::istream& in, Scenario& scenario) {
  if (keyword == "seed") return in >> scenario.seed ? "" : "a number";
  if (keyword == "hosts") {
    const bool valid =
        in >> scenario.hosts && scenario.hosts >= kMinHosts && scenario.hosts <= kMaxHosts;
    return valid ? "" : fmt::format("{} to {} hosts", kMinHosts, kMaxHosts);
  }
  if (keyword == "features") {
    for (std::string feature; in >> feature; scenario.features.insert(feature)) {
      if (!contains(feature_names(), feature))
        return fmt::format("{}", fmt::join(feature_names(), ", "));
    }
    return "";
  }
  if (keyword != "at") return "seed, hosts, features or at";
  Event event;
  std::int64_t at_ms = 0;
  if (!(in >> at_ms >> event.name >> event.choice) || at_ms < 0 || at_ms > kMaxEventTimeMs) {
    return fmt::format("at MILLISECONDS EVENT CHOICE, within {} ms", kMaxEventTimeMs);
  }
  if (!contains(event_names(), event.name))
    return fmt::format("one of {}", fmt::join(event_names(), ", "));
  if (scenario.events.size() == kMaxEvents) return fmt::format("at most {} events", kMaxEvents);
  event.at = millis(at_ms);
  scenario.events.push_back(std::move(event));
  return "";
}

void sort_events(std::vector<Event>& events) {
  std::ranges::sort(events, {}, [](const Event& e) { return std::tie(e.at, e.name, e.choice); });
}

}  // namespace

const std::vector<std::string>& feature_names() {
  static const std::vector<std::string> kNames = [] {
    std::vector<std::string> names(kBasicFeatures.begin(), kBasicFeatures.end());
    names.insert(names.end(),
                 {"dialects", "charts", "records", "start-options", "many-stations",
                  "batched-updates", "litho", "two-person", "manual-tools", "manual-transport",
                  "wafer-faults", "edition", "release3-file", "sheets", "calendar"});
    names.insert(names.end(), kRuleFeatures.begin(), kRuleFeatures.end());
    return names;
  }();
  return kNames;
}

bool Scenario::has(std::string_view feature) const {
  COHORT_ASSERT(contains(feature_names(), feature), "the feature exists");
  return features.contains(feature);
}

bool Scenario::has_event(std::string_view name) const {
  return std::ranges::count(events, name, &Event::name) > 0;
}

std::uint32_t Scenario::level_before_upgrade() const {
  if (seed >= kFirstEditionSeed && Random(seed, "release 0.4").chance(0.7)) return 5;
  if (has("litho")) return 4;
  return seed >= kFirstLevel4UpgradeSeed && Random(seed, "old release").chance(0.7) ? 4 : 3;
}

Scenario generate_scenario(std::uint64_t seed) {
  if (seed >= kFirstSheetSeed && seed % 2 == 0) return generate_sheet_scenario(seed);
  Random random(seed, "scenario");
  Scenario scenario;
  scenario.seed = seed;
  scenario.hosts = random.pick<std::uint16_t>({2, 2, 2, 3, 3, 3, 3, 3, 4, 5});
  for (const std::string_view feature : kBasicFeatures) {
    const bool is_slow = feature == "max-batches" || feature == "upgrade";
    if (random.chance(is_slow ? 0.15 : 0.4)) scenario.features.emplace(feature);
  }
  const int length_ms = random.between(20'000, 70'000);
  for (int i = 0; i < 5; ++i) {
    scenario.events.push_back({millis(i < 2 ? i : random.between(0, length_ms)), "release",
                               random.between<std::uint64_t>(0, 999'999)});
  }
  std::vector<std::string> commands = People::event_names();
  std::erase_if(commands, [](const std::string& name) { return first_seed_with(name) != 0; });
  add_events({seed, "commands"}, commands, random.between(10, 120), length_ms, scenario);
  add_events({seed, "faults"}, fault_names(false), random.between(0, 10), length_ms, scenario);
  if (seed >= kFirstDialectSeed) add_dialects({seed, "dialects"}, length_ms, scenario);
  add_session_faults({seed, "sessions"}, length_ms, scenario);
  if (seed >= kFirstChartSeed && Random(seed, "charts").chance(0.5))
    scenario.features.emplace("charts");
  if (seed >= kFirstChartSeed && Random(seed, "records").chance(0.25))
    scenario.features.emplace("records");
  if (seed >= kFirstRuleSeed) add_process_rules({seed, "rules"}, length_ms, scenario);
  if (seed >= kFirstBatchedSeed && Random(seed, "batched").chance(0.3))
    scenario.features.emplace("batched-updates");
  if (seed >= kFirstLithoSeed) add_litho({seed, "litho"}, length_ms, scenario);
  Random wafers(seed, "wafer faults");
  if (seed >= kFirstWaferFaultSeed && scenario.has("dialects") && wafers.chance(0.7))
    scenario.features.emplace("wafer-faults");
  if (seed >= kFirstEditionSeed) {
    scenario.features.emplace(Random(seed, "edition").pick({"edition", "release3-file"}));
  }
  // Manual tools report nothing, so most plants with wafer faults have none.
  const bool may_be_manual =
      (!scenario.has("wafer-faults") || wafers.chance(0.3)) && !scenario.has("release3-file");
  if (seed >= kFirstManualSeed && may_be_manual)
    add_pilot_line({seed, "pilot line"}, length_ms, scenario);
  if (seed >= kFirstToolAccessSeed) add_tool_access({seed, "tool access"}, length_ms, scenario);
  if (seed >= kFirstOneHostSeed) add_one_host_and_clocks({seed, "one host"}, length_ms, scenario);
  if (seed >= kFirstOneHostSeed)
    add_events({seed, "route edits"}, {"update-routes"}, 2, length_ms, scenario);
  if (seed >= kFirstRecordSeed) add_record_commands({seed, "record commands"}, length_ms, scenario);
  if (seed >= kFirstCalendarSeed && scenario.has("edition")) add_calendar(length_ms, scenario);
  sort_events(scenario.events);
  return scenario;
}

std::vector<std::string> ingredient_names() {
  std::vector<std::string> names = feature_names();
  std::ranges::copy(event_names(), std::back_inserter(names));
  return names;
}

std::uint64_t first_seed_with(const std::string& ingredient) {
  if (ingredient == "stale-merge") return kFirstStaleMergeSeed;
  if (ingredient == "calendar") return kFirstCalendarSeed;
  if (contains(kRecordEvents, ingredient)) return kFirstRecordSeed;
  if (ingredient == "sheets" || contains(kSheetEvents, ingredient)) return kFirstSheetSeed;
  if (contains(kClockEvents, ingredient) || ingredient == "update-routes") return kFirstOneHostSeed;
  if (contains(kToolAccessEvents, ingredient)) return kFirstToolAccessSeed;
  if (ingredient == "wafer-faults") return kFirstWaferFaultSeed;
  if (contains(kPilotLineEvents, ingredient) || ingredient.starts_with("manual-") ||
      ingredient == "resume-plant" || contains(ToolOperators::mistake_names(), ingredient))
    return kFirstManualSeed;
  if (contains(kLithoIngredients, ingredient) || contains(Scripts::names(), ingredient))
    return kFirstLithoSeed;
  if (contains(kSessionFaults, ingredient)) return kFirstSessionSeed;
  if (ingredient == "dialects" || contains(fault_names(true), ingredient)) return kFirstDialectSeed;
  if (ingredient == "charts" || ingredient == "records") return kFirstChartSeed;
  if (ingredient == "batched-updates") return kFirstBatchedSeed;
  if (contains(kBasicFeatures, ingredient)) return 0;
  return contains(feature_names(), ingredient) || contains(kRuleCommands, ingredient)
             ? kFirstRuleSeed
             : 0;
}

std::uint64_t find_seed(std::uint64_t first, const std::vector<std::string>& ingredients) {
  for (const std::string& name : ingredients) first = std::max(first, first_seed_with(name));
  for (std::uint64_t seed = first;; ++seed) {
    const Scenario scenario = generate_scenario(seed);
    const auto occurs = [&](const std::string& name) {
      return scenario.features.contains(name) || scenario.has_event(name);
    };
    if (std::ranges::all_of(ingredients, occurs)) return seed;
  }
}

std::string format_scenario(const Scenario& scenario) {
  std::string text = fmt::format("seed {}\nhosts {}\n", scenario.seed, scenario.hosts);
  if (!scenario.features.empty()) {
    text += fmt::format("features {}\n", fmt::join(scenario.features, " "));
  }
  for (const Event& event : scenario.events) {
    text += fmt::format("at {} {} {}\n", to_millis(event.at), event.name, event.choice);
  }
  return text;
}

Result<Scenario> parse_scenario(std::string_view text) {
  Scenario scenario;
  bool has_seed = false;
  std::istringstream lines{std::string(text)};
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    std::istringstream words(line.substr(0, line.find('#')));
    std::string word;
    if (!(words >> word)) continue;
    has_seed = has_seed || word == "seed";
    std::string expected = parse_line(word, words, scenario);
    if (expected.empty() && words >> word) expected = "the end of the line";
    if (expected.empty()) continue;
    return make_error(Errc::kMalformed, fmt::format("line {}: expected {}", number, expected));
  }
  if (!has_seed) return make_error(Errc::kMalformed, "the line 'seed NUMBER' is missing");
  sort_events(scenario.events);
  return scenario;
}

}  // namespace cohort::plant_sim

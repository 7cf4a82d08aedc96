#include "services/plant_book/dispatching/rule.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <iterator>
#include <optional>
#include <ranges>

namespace cohort::services::simulation {
namespace {

struct Parameter {
  std::string_view key = {};  ///< Parameter name; empty if the entry is unused.
  std::uint32_t RuleSet::* value = nullptr;
  double default_value = 0;  ///< Zero if the parameter is required.
  double min = 0;
  double max = 0;
  bool is_whole = false;
};

constexpr Parameter kHot{"hot", &RuleSet::hot_weight, 4, 1, 1000};
constexpr Parameter kSlackScale{"k", &RuleSet::slack_scale, 2, 0.01, 10'000};
constexpr Parameter kSetupScale{"setup", &RuleSet::setup_scale, 0.5, 0.01, 10'000};
constexpr Parameter kLotsPerBatch{"lots", &RuleSet::batch_lots, 4, 1, 1000, true};
constexpr Parameter kLotAhead{"lots", &RuleSet::batch_lots, 1, 1, 1, true};
constexpr Parameter kLotsInFab{"lots", &RuleSet::release_limit, 0, 1, 250'000, true};
constexpr Parameter kHoursOfWork{"hours", &RuleSet::release_limit, 0, 0.01, 1'000'000};
constexpr Parameter kSafety{"factor", &RuleSet::release_limit, 2, 0.01, 10'000};

struct NamedRule {
  std::string_view name;
  std::string_view other_name = {};
  std::optional<Rule> order = {};
  std::optional<BatchRule> batches = {};
  std::optional<ReleaseRule> releases = {};
  bool RuleSet::* flag = nullptr;
  std::array<Parameter, 3> parameters = {};
  std::string_view line;
};

constexpr NamedRule kNamedRules[] = {
    {.name = "as-given",
     .order = Rule::kAsGiven,
     .line = "as configured: fab.policy, or each tool group's rule (fifo or critical-ratio)"},
    {.name = "fifo", .order = Rule::kFifo, .line = "longest wait at this tool group first"},
    {.name = "first-released",
     .other_name = "fasfs",
     .order = Rule::kFirstReleased,
     .line = "earliest lot start first"},
    {.name = "least-setup", .order = Rule::kLeastSetup, .line = "shortest setup first, then fifo"},
    {.name = "shortest-step",
     .other_name = "spt",
     .order = Rule::kShortestStep,
     .line = "shortest process time first"},
    {.name = "shortest-remaining",
     .other_name = "srpt",
     .order = Rule::kShortestRemaining,
     .line = "shortest remaining process time first"},
    {.name = "first-step-first",
     .other_name = "fbfs",
     .order = Rule::kFirstStepFirst,
     .line = "fewest completed steps first"},
    {.name = "last-step-first",
     .other_name = "lbfs",
     .order = Rule::kLastStepFirst,
     .line = "most completed steps first"},
    {.name = "earliest-due",
     .other_name = "edd",
     .order = Rule::kEarliestDue,
     .line = "earliest due date first"},
    {.name = "operation-due",
     .other_name = "odd",
     .order = Rule::kOperationDue,
     .line = "earliest step due date first; lead time is allocated by process time"},
    {.name = "critical-ratio",
     .other_name = "cr",
     .order = Rule::kCriticalRatio,
     .line = "lowest ratio of time until due to remaining process time first"},
    {.name = "slack",
     .order = Rule::kSlack,
     .line = "least slack first: time until due minus remaining process time"},
    {.name = "planned-clock",
     .order = Rule::kPlannedClock,
     .line = "furthest behind schedule first, based on current average queue times"},
    {.name = "least-laxity",
     .order = Rule::kLeastLaxity,
     .line = "like slack, but also subtracts the expected queue times"},
    {.name = "fsvct",
     .order = Rule::kSmoothVariance,
     .line = "longest expected cycle time first: lot age plus expected remaining time"},
    {.name = "fsmct",
     .order = Rule::kSmoothMean,
     .line = "like fsvct, but computes lot age as if starts were evenly spaced"},
    {.name = "winq",
     .order = Rule::kShortestNextQueue,
     .line = "least queued work per tool at the next tool group first"},
    {.name = "wspt",
     .order = Rule::kWeightedShortestStep,
     .parameters = {kHot},
     .line = "shortest weighted process time first"},
    {.name = "wmod",
     .order = Rule::kWeightedOperationDue,
     .parameters = {kHot},
     .line = "like wspt, but uses the time until the step is due if that is longer"},
    {.name = "wmdd",
     .order = Rule::kWeightedDue,
     .parameters = {kHot},
     .line = "like wmod, but uses the lot's due date and remaining process time"},
    {.name = "atc",
     .order = Rule::kTardinessCost,
     .parameters = {kSlackScale, kHot},
     .line = "apparent tardiness cost: wspt discounted by slack, scaled by k mean process times"},
    {.name = "atcs",
     .order = Rule::kTardinessAndSetupCost,
     .parameters = {kSlackScale, kSetupScale, kHot},
     .line = "like atc, also discounted by setup time, scaled by `setup` mean setup times"},
    {.name = "batc",
     .order = Rule::kTardinessCost,
     .batches = BatchRule::kGreatestCost,
     .parameters = {kSlackScale, kHot},
     .line = "like atc; picks the batch with the highest total index times fill rate"},
    {.name = "batcs",
     .order = Rule::kTardinessAndSetupCost,
     .batches = BatchRule::kGreatestCost,
     .parameters = {kSlackScale, kSetupScale, kHot},
     .line = "like atcs, with the batch selection of batc"},
    {.name = "mbs",
     .batches = BatchRule::kEnoughLots,
     .parameters = {kLotsPerBatch},
     .line = "starts a batch when it has the given number of lots or is full"},
    {.name = "fullest-batch",
     .other_name = "most-complete-batch",
     .batches = BatchRule::kFullest,
     .line = "fullest batch first"},
    {.name = "nach",
     .batches = BatchRule::kLookAhead,
     .parameters = {kLotAhead},
     .line = "delays a batch for the next arrival if that reduces the total wait"},
    {.name = "dbh",
     .batches = BatchRule::kLookAhead,
     .parameters = {kLotsPerBatch},
     .line = "like nach, but considers up to the given number of arrivals"},
    {.name = "conwip",
     .releases = ReleaseRule::kLots,
     .parameters = {kLotsInFab},
     .line = "admits a lot while WIP is below the given number of lots"},
    {.name = "workload",
     .other_name = "wr",
     .releases = ReleaseRule::kWorkload,
     .parameters = {kHoursOfWork},
     .line = "admits a lot while the workload per bottleneck tool is below the limit in hours"},
    {.name = "starvation-avoidance",
     .releases = ReleaseRule::kStarvation,
     .parameters = {kSafety},
     .line = "admits a lot while the workload near the bottleneck is below `factor` x lead time"},
    {.name = "queue-time-first",
     .flag = &RuleSet::queue_times_first,
     .line = "lots under a queue-time limit first, by deadline"},
    {.name = "reservation",
     .flag = &RuleSet::reserves,
     .line = "reserves a tool at the next group while a top-priority lot is in process"},
};

template <typename... Arguments>
auto rule_error(fmt::format_string<Arguments...> text, Arguments&&... arguments) {
  return make_error(Errc::kInvalidArgument,
                    fmt::format(text, std::forward<Arguments>(arguments)...));
}

/// Splits `text` at a separator. Always returns at least one piece.
std::vector<std::string_view> pieces_of(std::string_view text, char between) {
  std::vector<std::string_view> pieces;
  for (std::size_t end = 0; end != std::string_view::npos; text.remove_prefix(end + 1)) {
    end = text.find(between);
    pieces.push_back(text.substr(0, end));
  }
  return pieces;
}

std::string parameters_of(const NamedRule& rule) {
  std::string text;
  for (const Parameter& parameter : rule.parameters) {
    if (parameter.key.empty() || parameter.min == parameter.max) continue;
    text += fmt::format(
        "{}{}={}", text.empty() ? "" : ":", parameter.key,
        parameter.default_value > 0 ? fmt::format("{}", parameter.default_value) : "NUMBER");
  }
  return text;
}

void set_parameter(const Parameter& parameter, double value, RuleSet& rules) {
  rules.*parameter.value = static_cast<std::uint32_t>(std::lround(value * kParameterOne));
}

Result<void> read_parameter(const NamedRule& rule, std::string_view text, RuleSet& rules) {
  const std::string_view key = text.substr(0, text.find('='));
  const auto found = std::ranges::find(rule.parameters, key, &Parameter::key);
  if (key.empty() || found == rule.parameters.end()) {
    const std::string known = parameters_of(rule);
    return rule_error("rule {} has no parameter '{}'; parameters: {}", rule.name, key,
                      known.empty() ? "none" : known);
  }
  const std::string_view number = text.substr(std::min(text.size(), key.size() + 1));
  const char* const end = number.data() + number.size();
  double value = 0;
  const bool is_number = std::from_chars(number.data(), end, value).ptr == end;
  const bool is_in_range = value >= found->min && value <= found->max;
  if (!is_number || !is_in_range || (found->is_whole && value != std::floor(value))) {
    return rule_error("rule {}: {} is '{}'; allowed: a {}number from {} to {}", rule.name, key,
                      number, found->is_whole ? "whole " : "", found->min, found->max);
  }
  set_parameter(*found, value, rules);
  return {};
}

/// Adds a rule to the set. `words` holds its name, followed by the given parameters.
Result<void> add_rule(const NamedRule& rule, const std::vector<std::string_view>& words,
                      RuleSet& rules) {
  rules.order = rule.order.value_or(rules.order);
  rules.batches = rule.batches.value_or(rules.batches);
  rules.releases = rule.releases.value_or(rules.releases);
  if (rule.flag != nullptr) rules.*rule.flag = true;
  for (const Parameter& parameter : rule.parameters) {
    if (!parameter.key.empty()) set_parameter(parameter, parameter.default_value, rules);
  }
  for (const std::string_view word : words | std::views::drop(1)) {
    if (auto read = read_parameter(rule, word, rules); !read) return read;
  }
  for (const Parameter& parameter : rule.parameters) {
    if (parameter.key.empty() || rules.*parameter.value > 0) continue;
    return rule_error("rule {0} needs a parameter: write {0}:{1}", rule.name, parameters_of(rule));
  }
  return {};
}

/// Returns the name of the decision that both rules control, or an empty string if the rules do not
/// conflict.
std::string_view decided_by_both(const NamedRule& one, const NamedRule& other) {
  if (one.order && other.order) return "lot sequencing";
  if (one.batches && other.batches) return "batching";
  return one.releases && other.releases ? "lot starts" : "";
}

std::string rule_names() {
  std::string names;
  for (const NamedRule& rule : kNamedRules) {
    names += fmt::format("{}{}", names.empty() ? "" : ", ", rule.name);
  }
  return names;
}

}  // namespace

Result<RuleSet> parse_rule(std::string_view text) {
  RuleSet rules;
  rules.text = text;
  std::vector<const NamedRule*> chosen;
  for (const std::string_view piece : pieces_of(text, '+')) {
    const std::vector<std::string_view> words = pieces_of(piece, ':');
    const std::string_view name = words.front();
    const auto* const rule = std::ranges::find_if(kNamedRules, [name](const NamedRule& each) {
      return !name.empty() && (each.name == name || each.other_name == name);
    });
    if (rule == std::end(kNamedRules)) {
      return rule_error("unknown rule '{}'; available rules: {}", name, rule_names());
    }
    for (const NamedRule* const other : chosen) {
      const std::string_view what = decided_by_both(*other, *rule);
      if (what.empty()) continue;
      return rule_error("rules {} and {} both control {}; choose one", other->name, rule->name,
                        what);
    }
    chosen.push_back(rule);
    if (auto added = add_rule(*rule, words, rules); !added) return std::unexpected(added.error());
  }
  return rules;
}

RuleSet with_given_order(const RuleSet& rules, Rule given) {
  if (rules.order != Rule::kAsGiven || given == Rule::kAsGiven) return rules;
  RuleSet with = rules;
  with.order = given;
  with.text = to_string(given);
  for (const std::string_view piece : pieces_of(rules.text, '+')) {
    if (piece != to_string(Rule::kAsGiven)) with.text += fmt::format("+{}", piece);
  }
  return with;
}

std::string_view to_string(Rule rule) {
  return std::ranges::find(kNamedRules, std::optional(rule), &NamedRule::order)->name;
}

std::vector<RuleInfo> all_rules() {
  std::vector<RuleInfo> rules;
  for (const NamedRule& rule : kNamedRules) {
    rules.push_back({rule.name, rule.other_name, parameters_of(rule), rule.line});
  }
  return rules;
}

}  // namespace cohort::services::simulation

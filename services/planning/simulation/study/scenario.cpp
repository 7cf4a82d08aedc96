#include "services/planning/simulation/study/scenario.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cmath>
#include <optional>

#include "services/plant_book/dispatching/fab_calendar.h"
#include "services/plant_book/dispatching/lot_starts.h"
#include "services/plant_book/dispatching/route_flow.h"

namespace cohort::services::simulation {
namespace {

constexpr std::size_t kMaxNamesListed = 30;
/// Range of the start rate of one lot type, in lots per day.
constexpr double kMinDailyStarts = 1e-4;
constexpr double kMaxDailyStarts = 86'400;
constexpr const char* kAllowedChanges =
    "allowed: 'starts +10%', 'starts PRODUCT 30/week', 'starts 5000 wafers/week', 'tools GROUP "
    "+1', 'crew NAME +1', 'hours [GROUP or CREW] Mon-Fri 08:00-16:00', 'rule NAME'";

std::unexpected<Error> invalid(std::string text) {
  return std::unexpected(Error{Errc::kInvalidArgument, std::move(text)});
}

std::string_view trim(std::string_view text) {
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(' ')));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

/// Returns the text in lower case and without spaces.
std::string normalize(std::string_view text) {
  std::string result;
  for (const char letter : text) {
    if (letter != ' ')
      result += static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  }
  return result;
}

/// The "[NAME] [+|-]NUMBER[UNIT]" part of a change.
struct Operand {
  std::string_view name;
  bool is_relative = false;  ///< True if the number has a sign.
  double number = 0;
  std::string unit = {};

  double applied_to(double current) const { return is_relative ? current + number : number; }
};

/// Splits at the last word that starts with a number, because names may contain digits and spaces.
std::optional<Operand> parse_operand(std::string_view text) {
  for (std::size_t at = text.size(); at-- > 0;) {
    if (at > 0 && text[at - 1] != ' ') continue;
    Operand operand{.name = trim(text.substr(0, at)),
                    .is_relative = text[at] == '+' || text[at] == '-'};
    const std::string_view rest = text.substr(operand.is_relative ? at + 1 : at);
    if (rest.empty() || rest.front() < '0' || rest.front() > '9') continue;
    const char* const end = rest.data() + rest.size();
    const auto parsed = std::from_chars(rest.data(), end, operand.number, std::chars_format::fixed);
    if (parsed.ec != std::errc()) return std::nullopt;
    if (text[at] == '-') operand.number = -operand.number;
    operand.unit = normalize({parsed.ptr, end});
    return operand;
  }
  return std::nullopt;
}

/// Finds an item by name. Case and spaces are ignored if the match is still unique.
template <typename Item>
Result<std::size_t> find_named(const std::vector<Item>& items, std::string_view name,
                               std::string_view kind) {
  std::vector<std::size_t> similar;
  std::vector<std::string_view> names;
  for (std::size_t at = 0; at < items.size(); ++at) {
    if (trim(items[at].name) == name) return at;
    if (normalize(items[at].name) == normalize(name)) similar.push_back(at);
    if (at < kMaxNamesListed) names.push_back(items[at].name);
  }
  if (similar.size() == 1) return similar.front();
  if (items.empty()) return invalid(fmt::format("the model has no {}s", kind));
  const std::size_t more = items.size() - names.size();
  return invalid(fmt::format("unknown {} '{}'; the model has {}{}", kind, name,
                             fmt::join(names, ", "),
                             more > 0 ? fmt::format(" and {} more", more) : ""));
}

Result<void> change_count(const Operand& operand, std::uint16_t& count) {
  if (!operand.unit.empty() || operand.number != std::floor(operand.number)) {
    return invalid("expected a whole number, such as +1, -1 or 4");
  }
  const double result = operand.applied_to(count);
  if (result < 1 || result > kMaxTools) {
    return invalid(fmt::format("the count would change from {} to {}; allowed: 1 to {}", count,
                               result, kMaxTools));
  }
  count = static_cast<std::uint16_t>(result);
  return {};
}

Result<void> change_tools(const Operand& operand, Fab& fab) {
  const auto index = find_named(fab.groups, operand.name, "tool group");
  if (!index) return std::unexpected(index.error());
  ToolGroup& group = fab.groups[*index];
  if (group.kind == GroupKind::kWait) return invalid("the group is a delay and has no tools");
  const int before = group.tools;
  auto changed = change_count(operand, group.tools);
  group.added_tools += group.tools - before;
  return changed;
}

Result<void> change_crew(const Operand& operand, Fab& fab) {
  const auto index = find_named(fab.crews, operand.name, "crew");
  if (!index) return std::unexpected(index.error());
  return change_count(operand, fab.crews[*index].people);
}

/// Gives all crews and the tools that people operate the same hours. A model that does not say
/// which tools these are gets the hours for all of them.
void set_all_hours(const stations::WorkingHours& hours, Fab& fab) {
  const auto is_staffed = [](const ToolGroup& group) {
    return group.attendance != Attendance::kPaused;
  };
  const bool names_staffed = std::ranges::any_of(fab.groups, is_staffed);
  for (Crew& crew : fab.crews) crew.hours = hours;
  for (std::uint16_t at = 0; at < fab.group_count(); ++at) {
    ToolGroup& group = fab.groups[at];
    if (group.kind == GroupKind::kWait || at == fab.vehicles || group.hours.is_always) continue;
    if (!names_staffed || is_staffed(group) || group.hours.is_set()) group.hours = hours;
  }
}

Result<void> change_hours(std::string_view text, Fab& fab) {
  Result<stations::WorkingHours> hours = stations::parse_hours(text);
  if (hours) {
    set_all_hours(*hours, fab);
    return {};
  }
  // A name may contain spaces, so try each place at which it could end.
  std::size_t end = 0;
  const Error error = hours.error();
  while (!hours && (end = text.find(' ', end + 1)) != std::string_view::npos) {
    hours = stations::parse_hours(text.substr(end));
  }
  if (!hours) return invalid(fmt::format("{}; allowed: {}", error.text, stations::kHoursSyntax));
  const std::string_view name = trim(text.substr(0, end));
  if (const auto crew = find_named(fab.crews, name, "crew")) {
    fab.crews[*crew].hours = *hours;
    for (ToolGroup& group : fab.groups) {
      const bool follows_crew = group.hours.is_set() || group.attendance != Attendance::kPaused;
      if (follows_crew && group.loaders == 1U << *crew) group.hours = *hours;
    }
    return {};
  }
  const auto group = find_named(fab.groups, name, "tool group or crew");
  if (!group) return std::unexpected(group.error());
  fab.groups[*group].hours = *hours;
  return {};
}

Result<void> scale_starts(LotType& type, double factor, Ms horizon) {
  const double current = starts_per_day(type, horizon);
  if (current == 0) return {};
  if (factor == 0) {
    type.listed.clear();
    type.max_lots = 0;
    return {};
  }
  if (current * factor < kMinDailyStarts || current * factor > kMaxDailyStarts) {
    return invalid(fmt::format("{} would start {:.3g} lots per day; allowed: 0, or {} to {}",
                               type.name, current * factor, kMinDailyStarts, kMaxDailyStarts));
  }
  // Keep the stream's phase, and the period that a finite stream covers.
  if (type.first_release <= type.between.mean) {
    type.first_release = std::llround(static_cast<double>(type.first_release) / factor);
  }
  if (const double lots = static_cast<double>(type.max_lots) * factor;
      type.between.mean > 0 && type.max_lots != LotType().max_lots) {
    type.max_lots = static_cast<std::uint64_t>(std::llround(std::min(lots, 1e15)));
  }
  scale_start_rate(type, factor);
  type.max_delay = std::min(type.max_delay, kMaxStepTime);
  return {};
}

/// Returns the starts of `types` in a unit such as "/week" or "wafers/day".
Result<double> starts_in_unit(std::span<const LotType> types, std::string_view unit, Ms horizon) {
  const std::string_view counted = unit.substr(0, unit.find('/'));
  const std::string_view period = unit.substr(counted.size());
  const double days = period == "/day"     ? 1
                      : period == "/week"  ? 7
                      : period == "/month" ? 365.0 / 12
                                           : 0;
  if (days == 0 || !(counted.empty() || counted == "lots" || counted == "wafers")) {
    return invalid(
        "expected a percentage or a rate per day, week or month, such as +10%, 30/week (lots) or "
        "5000 wafers/week");
  }
  double starts = 0;
  for (const LotType& type : types) {
    starts += days * starts_per_day(type, horizon) * (counted == "wafers" ? mean_wafers(type) : 1);
  }
  return starts;
}

Result<void> change_starts(const Operand& operand, Ms horizon, Fab& fab) {
  std::span<LotType> types = fab.lots;
  if (!operand.name.empty()) {
    const auto index = find_named(fab.lots, operand.name, "product");
    if (!index) return std::unexpected(index.error());
    types = types.subspan(*index, 1);
  }
  const bool is_percentage = operand.unit == "%" || (operand.unit.empty() && operand.number == 0);
  const bool has_starts = starts_in_unit(types, "/day", horizon) != 0.0;
  if (!has_starts) {
    if (is_percentage || types.size() != 1) {
      return invalid("there are no starts to scale; use 'starts PRODUCT 30/week'");
    }
    // Give the product a regular stream, which is then scaled to the requested rate.
    LotType& type = types.front();
    type.listed.clear();
    type.between = {.mean = kDay};
    type.first_release = type.max_delay = 0;
    type.max_lots = LotType().max_lots;
  }
  const Result<double> current =
      is_percentage ? 100.0 : starts_in_unit(types, operand.unit, horizon);
  if (!current) return std::unexpected(current.error());
  const double factor = operand.applied_to(has_starts ? *current : 0) / *current;
  if (factor < -1e-6) return invalid("the start rate would be negative");
  for (LotType& type : types) {
    // Intervals are whole milliseconds, so subtracting the full rate does not give exactly zero.
    if (auto scaled = scale_starts(type, factor < 1e-6 ? 0 : factor, horizon); !scaled)
      return scaled;
  }
  return {};
}

Result<void> apply_change(std::string_view text, Ms horizon, Fab& fab, RuleSet& rule) {
  const std::string keyword = normalize(text.substr(0, text.find(' ')));
  const std::string_view rest = trim(text.substr(keyword.size()));
  if (keyword == "rule" || keyword == "policy") {
    auto parsed = parse_rule(rest);
    if (!parsed) return std::unexpected(parsed.error());
    rule = std::move(*parsed);
    return {};
  }
  if (keyword == "hours") return change_hours(rest, fab);
  if (keyword == "station" || keyword == "start" || keyword == "release") {
    return invalid(fmt::format("'{}' requires --live; {}", keyword, kAllowedChanges));
  }
  if (const std::optional<Operand> operand = parse_operand(rest)) {
    if (keyword == "starts") return change_starts(*operand, horizon, fab);
    if (keyword == "tools") return change_tools(*operand, fab);
    if (keyword == "crew") return change_crew(*operand, fab);
  }
  return invalid(kAllowedChanges);
}

}  // namespace

Result<Scenario> apply_changes(const Scenario& base, std::span<const std::string> changes) {
  if (changes.empty()) return base;
  Scenario changed = base;
  const auto fab = std::make_shared<Fab>(*base.fab);
  for (const std::string& text : changes) {
    Result<void> applied = apply_change(trim(text), base.horizon, *fab, changed.rule);
    if (applied) applied = check(*fab);
    if (!applied) return invalid(fmt::format("cannot apply '{}': {}", text, applied.error().text));
  }
  changed.name = fmt::format("{}", fmt::join(changes, ", "));
  changed.fab = fab;
  return changed;
}

}  // namespace cohort::services::simulation

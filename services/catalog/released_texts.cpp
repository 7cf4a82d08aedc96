#include "services/catalog/released_texts.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "services/catalog/causes.h"
#include "services/catalog/pattern.h"

namespace cohort::services::catalog {
namespace {

struct Pattern {
  /// Beginning of a released text. "{}" stands for a name or number.
  std::string_view text;
  std::string_view cause;
};

// Released texts never change, so these tables need no maintenance when a message is reworded.
constexpr Pattern kRefusals[] = {
    {"there is no chart", cause::kChartUnknown},
    {"there is no active alarm", cause::kAlarmUnknown},
    {"approval by a second person is required", cause::kApprovalRequired},
    {"approval required", cause::kApprovalRequired},
    {"it needs a second person's approval", cause::kApprovalRequired},
    {"no approval request with number", cause::kApprovalUnknown},
    {"no command waits for an approval", cause::kApprovalUnknown},
    {"cannot place lot {} in '{}': this requires an", cause::kAreaInvalid},
    {"lot {} cannot be in '{}': only a lot that was being", cause::kAreaInvalid},
    {"bottle {} expired at {}", cause::kBottleExpired},
    {"a bottle needs a name of 1 to {} letters, digits,", cause::kBottleInvalid},
    {"bottle {}: volume or expiry out of range; allowed:", cause::kBottleInvalid},
    {"bottle '{}' is unknown", cause::kBottleUnknown},
    {"'{}' of {} is no command of people", cause::kCommandUnknown},
    {"'{}' of {} is not a user command", cause::kCommandUnknown},
    {"no command '{}'; allowed: {}", cause::kCommandUnknown},
    {"unknown command '{}'; allowed: {}", cause::kCommandUnknown},
    {"step {} of lot {} has no dedicated tool", cause::kDedicationUnknown},
    {"a lot has to be due within a year", cause::kDueDateInvalid},
    {"the due date must be within the next year", cause::kDueDateInvalid},
    {"the due date must be within {} weeks of now", cause::kDueDateInvalid},
    {"lot {} has {} holds: ", cause::kHoldAmbiguous},
    {"lot {} already has a hold for this reason: {}", cause::kHoldExists},
    {"cannot merge lot {} into {}: it would have {} holds,", cause::kHoldLimit},
    {"lot {} already has the maximum of {} holds", cause::kHoldLimit},
    {"lot {} has {} holds, the maximum", cause::kHoldLimit},
    {"lot {} has no hold {}; current holds: {}", cause::kHoldUnknown},
    {"lot {} has no hold {}; it has: {}", cause::kHoldUnknown},
    {"job {} is not an active transfer", cause::kJobUnknown},
    {"order {} is not a move in progress", cause::kJobUnknown},
    {"duplicate command, or the clock was set back", cause::kLoginRequired},
    {"login required", cause::kLoginRequired},
    {"this command has been seen before", cause::kLoginRequired},
    {"this plant has users: say who you are", cause::kLoginRequired},
    {"you are no longer logged in", cause::kLoginRequired},
    {"you are not logged in any more", cause::kLoginRequired},
    {"your session has expired", cause::kLoginRequired},
    {"your session is over", cause::kLoginRequired},
    {"cannot change lot {} while it is {}", cause::kLotBusy},
    {"lot {} is {} and cannot be cancelled now; hold it,", cause::kLotBusy},
    {"lot {} is {}: its wafers cannot be moved", cause::kLotBusy},
    {"step {} of lot {} is already dispatched to {}", cause::kLotBusy},
    {"lot {} is closed and archived", cause::kLotClosed},
    {"lot {} is over", cause::kLotClosed},
    {"lot {} is {}", cause::kLotClosed},
    {"a lot name can only be given when starting a single", cause::kLotCountInvalid},
    {"a name can be given to one lot only", cause::kLotCountInvalid},
    {"cannot start {} lots at once; allowed: 1 to {}", cause::kLotCountInvalid},
    {"{} lots at once; 1 to {} are allowed", cause::kLotCountInvalid},
    {"lot {} is not on hold; it is {}", cause::kLotNotHeld},
    {"lot {} is {}: hold it, and change its route", cause::kLotNotHeld},
    {"lot {} is {}; put it on hold before changing its", cause::kLotNotHeld},
    {"lot {} is planned and not released yet", cause::kLotNotStarted},
    {"lot {} is planned but has not started yet", cause::kLotNotStarted},
    {"lot '{}' is unknown", cause::kLotUnknown},
    {"bottle {} is in use at {} by order {}", cause::kMaterialInUse},
    {"reticle {} is in use at {} by order {}", cause::kMaterialInUse},
    {"cannot merge lots {} and {}: their step {} is", cause::kMergeMismatch},
    {"lot {} is on hold and lot {} is not: hold {} too, or", cause::kMergeMismatch},
    {"lots {} and {} cannot be merged: one is on {}, the", cause::kMergeMismatch},
    {"lots {} and {} cannot be merged: they have to be two", cause::kMergeMismatch},
    {"lots {} and {} cannot be merged: they must be", cause::kMergeMismatch},
    {"cannot change the kind or area of station {} during", cause::kModelInUse},
    {"cannot remove product {}: lot {} still uses it", cause::kModelInUse},
    {"cannot remove product {}: planned lot {} uses it{}", cause::kModelInUse},
    {"cannot remove station {} or the areas it is using", cause::kModelInUse},
    {"lot {} is at step {}, which the change would remove", cause::kModelInUse},
    {"lot {} is at {}, but step {} would be done elsewhere", cause::kModelInUse},
    {"lot {} is at {}, but the change would remove that", cause::kModelInUse},
    {"lot {} is in transit to {}, but the change would", cause::kModelInUse},
    {"lot {} is of product {}, which the change would", cause::kModelInUse},
    {"lot {} is on its way to {}, but step {} would be", cause::kModelInUse},
    {"lot {} is planned, and the change would remove its", cause::kModelInUse},
    {"station {} has order {}, and the change would remove", cause::kModelInUse},
    {"{} could not complete the original route: {}", cause::kModelInUse},
    {"{} would not go on as they began: {}", cause::kModelInUse},
    {"product {}: the cycle time is out of range; allowed:", cause::kModelInvalid},
    {"resist {}: amount or warm-up time out of range;", cause::kModelInvalid},
    {"chart '{}' already exists", cause::kNameInUse},
    {"lot {} already exists", cause::kNameInUse},
    {"lot {} exists already", cause::kNameInUse},
    {"the name {} was used for an earlier bottle", cause::kNameInUse},
    {"a lot's name is 1 to {} letters, digits, '-' or '_'", cause::kNameInvalid},
    {"invalid lot name; allowed: 1 to {} letters, digits,", cause::kNameInvalid},
    {"lot {} is {} and has no job with an unknown outcome", cause::kNothingToResolve},
    {"lot {} is {}; none of its orders has an unknown", cause::kNothingToResolve},
    {"{} has no PM plan '{}'; allowed: {}", cause::kPmPlanUnknown},
    {"{} has no PM plans in the plant file", cause::kPmPlanUnknown},
    {"product '{}' is unknown; allowed: {}", cause::kProductUnknown},
    {"product '{}' is unknown; products are {}", cause::kProductUnknown},
    {"a reason is required (1 to {} characters)", cause::kReasonInvalid},
    {"a reason of 1 to {} bytes is needed", cause::kReasonInvalid},
    {"the reason has {} characters; allowed: 1 to {}", cause::kReasonInvalid},
    {"no body of recipe {} is approved for {}", cause::kRecipeNotApproved},
    {"recipe {} has no approved body for {}", cause::kRecipeNotApproved},
    {"recipe {} is {} and can only be set to: {}", cause::kRecipeStateInvalid},
    {"recipe {} is {}, and can become {}", cause::kRecipeStateInvalid},
    {"recipe '{}' is unknown", cause::kRecipeUnknown},
    {"lot {} cannot be changed until the job records of {}", cause::kRecoveryPending},
    {"resist '{}' is unknown", cause::kResistUnknown},
    {"the outcome of job {} for lot {} at {} is unknown;", cause::kResolveRequired},
    {"the outcome of order {} of lot {} at {} is unknown:", cause::kResolveRequired},
    {"the outcome of step {} of lot {} is unknown; first", cause::kResolveRequired},
    {"reticle '{}' is unknown", cause::kReticleUnknown},
    {"lot {} has reached the rework limit after {} reworks", cause::kReworkLimit},
    {"lot {} has reached the rework limit of {} at step", cause::kReworkLimit},
    {"lot {} was sent back {} times, the maximum", cause::kReworkLimit},
    {"'{}' of {} needs the role", cause::kRoleRequired},
    {"lot {} is already on the current version of {}; to", cause::kRouteCurrent},
    {"lot {} is on the present version of {} already; to", cause::kRouteCurrent},
    {"dispatch rule '{}' is unknown; allowed: {}", cause::kRuleUnknown},
    {"policy '{}' is unknown; policies are {}", cause::kRuleUnknown},
    {"carrier {} has no wafer in one of these slots, or it", cause::kSlotsInvalid},
    {"invalid slots for carrier {}: a slot is empty or", cause::kSlotsInvalid},
    {"cannot sign off a PM while {} has job {}; wait until", cause::kStationBusy},
    {"{} has order {}: withdraw it first (transport", cause::kStationBusy},
    {"{} is busy with transfer {}; first run: cohort", cause::kStationBusy},
    {"the state productive cannot be set: a station has it", cause::kStationStateInvalid},
    {"the state productive is set automatically while a", cause::kStationStateInvalid},
    {"'{}' is not a vehicle of the plant", cause::kStationUnknown},
    {"station '{}' is unknown", cause::kStationUnknown},
    {"vehicle '{}' is unknown", cause::kStationUnknown},
    {"'{}' is not a track", cause::kStationUnsuitable},
    {"cannot set load ports: {} is not a process tool", cause::kStationUnsuitable},
    {"{} cannot run recipe {}; choose a tool of family {}", cause::kStationUnsuitable},
    {"{} processes no lots", cause::kStationUnsuitable},
    {"cannot skip step {} of lot {}: its next step is {}", cause::kStepInvalid},
    {"cannot start a lot at step {} of route {}; allowed:", cause::kStepInvalid},
    {"lot {} has no step left to skip", cause::kStepInvalid},
    {"lot {} has no step {}; allowed: 1 to {}", cause::kStepInvalid},
    {"lot {} is at step {}; a future hold must be at a", cause::kStepInvalid},
    {"lot {} is at step {}; a hold can begin at a later", cause::kStepInvalid},
    {"lot {} is at step {}; it can only go back to a", cause::kStepInvalid},
    {"lot {} is at step {}; rework must start at a", cause::kStepInvalid},
    {"route {} has no step {}; allowed: 1 to {}, or {} for", cause::kStepInvalid},
    {"step {} is not one of route {}; allowed: 1 to {},", cause::kStepInvalid},
    {"lot {} has changed since it was displayed: it was {}", cause::kTargetChanged},
    {"lot {} has changed since you looked: it was {}, now", cause::kTargetChanged},
    {"{} has changed since you looked", cause::kTargetChanged},
    {"order {} is withdrawn since", cause::kTransferWithdrawn},
    {"order {} was withdrawn by force and its lots are", cause::kTransferWithdrawn},
    {"transfer {} was already forcibly withdrawn and its", cause::kTransferWithdrawn},
    {"transfer {} was withdrawn at", cause::kTransferWithdrawn},
    {"cannot change the route of {} until every host is", cause::kUpgradeRequired},
    {"cannot have more than {} stations or families until", cause::kUpgradeRequired},
    {"cannot use process rules, such as sampling or PM", cause::kUpgradeRequired},
    {"not every host of the plant has been there with the", cause::kUpgradeRequired},
    {"this command requires every host to be upgraded; to", cause::kUpgradeRequired},
    {"a lot has at most {} wafers, not {}", cause::kWaferCountInvalid},
    {"cannot merge lot {} into {}: with its scrapped", cause::kWaferCountInvalid},
    {"cannot start a lot of {} wafers; allowed: 1 to {}", cause::kWaferCountInvalid},
    {"lot {} has only {} wafers", cause::kWaferCountInvalid},
    {"lot {} has {} wafers; 1 to {} can be split off", cause::kWaferCountInvalid},
    {"the merged lot would have {} wafers (maximum {})", cause::kWaferCountInvalid},
    {"WIP limit reached: at most {} lots can be active or", cause::kWipLimit},
    {"at most {} lots can be planned or in the plant", cause::kWipLimit},
    {"the book holds {} lots, its limit; begin a new one", cause::kWipLimit},
    {"the plant book is limited to {} lots because no lot", cause::kWipLimit},
};

constexpr Pattern kDepartures[] = {
    {"it asked to leave", cause::kSiteLeft},
    {"operator: removed from the plant", cause::kSiteRemoved},
    {"an operator formed view", cause::kSiteForcedOut},
    {"accused by a younger site", cause::kSiteBrokenLink},
    {"site {} of site {}: ", cause::kSiteBrokenLink},
    {"site {}: connection refused", cause::kSiteExited},
    {"site {}: its process has exited", cause::kSiteExited},
    {"site {}: it restarted as a new incarnation", cause::kSiteRestarted},
    {"site {}: it came back as a new incarnation", cause::kSiteRestarted},
    {"site {}: slow epoch", cause::kSiteSlow},
    {"site {}: silent for", cause::kSiteSilent},
    {"site {}: it did not answer a ballot", cause::kSiteSlow},
};

/// Returns true if `text` begins with `pattern`. A placeholder never matches a colon or semicolon:
/// users' own words always follow one, and must not be mistaken for a part of the message.
bool begins_with(std::string_view text, std::string_view pattern) {
  const std::size_t placeholder = pattern.find("{}");
  if (!text.starts_with(pattern.substr(0, placeholder))) return false;
  if (placeholder == std::string_view::npos) return true;
  text.remove_prefix(placeholder);
  pattern.remove_prefix(placeholder + 2);
  constexpr std::size_t kMaxValueBytes = 256;
  const std::size_t end = std::min({text.find_first_of(":;"), text.size(), kMaxValueBytes});
  for (std::size_t length = 0; length <= end; ++length) {
    if (begins_with(text.substr(length), pattern)) return true;
  }
  return false;
}

/// Returns the cause of the longest, and thus most specific, pattern that matches.
template <std::size_t Size>
std::string_view find_cause(const Pattern (&patterns)[Size], std::string_view text) {
  const Pattern* best = nullptr;
  for (const Pattern& pattern : patterns) {
    const bool is_longer = best == nullptr || pattern.text.size() > best->text.size();
    if (is_longer && begins_with(text, pattern.text)) best = &pattern;
  }
  return best == nullptr ? std::string_view() : best->cause;
}

struct HoldPattern {
  std::string_view text;  ///< See match_pattern().
  HoldKind kind;
};

constexpr HoldPattern kHolds[] = {
    {"control chart {chart}: run {}", HoldKind::kChart},
    {"queue time from step {#from} to step {#to} exceeded", HoldKind::kQueueTime},
    {"queue time unknown: {}", HoldKind::kQueueTime},
    {"stranded: transfer by {station} was {}", HoldKind::kOutcomeUnknown},
    {"stranded: its move by {station} was {}", HoldKind::kOutcomeUnknown},
    {"job {#job} at {station}: {}", HoldKind::kOutcomeUnknown},
    {"order {#job} at {station}: {}", HoldKind::kOutcomeUnknown},
    {"measurements missing at step {#step}: {}", HoldKind::kMissingValues},
    {"step {#step} requires rework, but the rework limit {}", HoldKind::kReworkLimit},
    {"cannot return to step {#step}: the lot has reached {}", HoldKind::kReworkLimit},
    {"suspect, baked out of tolerance: {}", HoldKind::kSuspectWafers},
    {"bottle {bottle} may have expired before step {}", HoldKind::kResistExpired},
    {"stations refuse names of more than {}", HoldKind::kLotName},
    {"recipe {recipe} at {station} does not match the approved {}", HoldKind::kRecipeMismatch},
    {"the recipe {recipe} at {station} is not the approved {}", HoldKind::kRecipeMismatch},
    {"the job records of {station} are missing after a restart", HoldKind::kRecordsLost},
    {"{station} started step {#step} after the restored backup{}", HoldKind::kRecordsLost},
    {"{value} is not within {}", HoldKind::kOutOfSpec},
    {"{values} are not within {}", HoldKind::kOutOfSpec},
};

constexpr std::string_view kHeldPrefix = "is held: ";

std::vector<std::string_view> split(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  for (std::size_t end = text.find(separator); end != text.npos; end = text.find(separator)) {
    parts.push_back(text.substr(0, end));
    text.remove_prefix(end + separator.size());
  }
  parts.push_back(text);
  return parts;
}

/// Compares two hold reasons, either of which may be truncated.
bool is_same_reason(std::string_view a, std::string_view b) {
  constexpr std::string_view kEllipsis = "…";
  const auto is_cut_from = [kEllipsis](std::string_view cut, std::string_view whole) {
    return cut.ends_with(kEllipsis) &&
           whole.starts_with(cut.substr(0, cut.size() - kEllipsis.size()));
  };
  return a == b || is_cut_from(a, b) || is_cut_from(b, a);
}

/// Parses the command line at the end of an alarm's text. Placeholders are left out.
Recommendation parse_advice(std::string_view text) {
  constexpr std::string_view kMarker = " run: cohort ";
  const std::size_t start = text.rfind(kMarker);
  if (start == text.npos) return {};
  const std::vector<std::string_view> words = split(text.substr(start + kMarker.size()), " ");
  if (words.size() < 2) return {};
  const Command* const command = find_command(std::string(words[0]) + " " + std::string(words[1]));
  if (command == nullptr) return {};
  Recommendation advice{std::string(command->name)};
  auto next_positional = words.begin() + 2;
  for (const Field& field : command->fields) {
    const bool is_option = field.option.starts_with('-');
    auto word = is_option ? std::ranges::find(words, field.option) : next_positional;
    if (word == words.end()) continue;
    if (!is_option) ++next_positional;
    if (is_option && field.type != FieldType::kFlag && ++word == words.end()) continue;
    if (*word == placeholder_of(field) || *word == field.option) {
      if (field.type == FieldType::kFlag) advice.arguments.emplace(field.name, kTrue);
    } else {
      advice.arguments.emplace(field.name, *word);
    }
  }
  return advice.arguments.empty() ? Recommendation() : advice;
}

void add_released_hold(std::string_view reasons, AlarmFacts& facts) {
  const HoldCause cause = released_hold_cause(reasons);
  const std::string& lot = facts.lots.front();
  const bool needs_resolve =
      cause.kind == HoldKind::kOutcomeUnknown ||
      (cause.kind == HoldKind::kRecordsLost && reasons.contains("cohort lots resolve"));
  facts.origin = origin_of(cause.kind);
  facts.station = cause.station;
  facts.holds = {{0, std::string(name_of(cause.kind))}};
  facts.recommended = needs_resolve ? Recommendation{"lots resolve", {{"lot", lot}}}
                                    : recommend_for_hold(cause.kind, lot, 0);
}

}  // namespace

HoldCause released_hold_cause(std::string_view reason) {
  // One text can join the reasons of several holds.
  for (const std::string_view part : split(reason, "; ")) {
    for (const HoldPattern& pattern : kHolds) {
      if (const auto values = match_pattern(pattern.text, part)) {
        return {pattern.kind, text_of(*values, "station")};
      }
    }
  }
  return {};
}

AlarmFacts released_alarm_facts(std::string_view alarm, std::string_view text) {
  AlarmFacts facts = alarm_facts_of(alarm);
  const AlarmKind kind = find_alarm_kind(facts.kind);
  if (kind == AlarmKind::kLotHeld && text.starts_with(kHeldPrefix)) {
    add_released_hold(text.substr(kHeldPrefix.size()), facts);
  } else if (alarm.starts_with("plant.") && kind != AlarmKind::kPlantFile) {
    // Other alarms quote tools and users, whose words must not become commands.
    facts.recommended = parse_advice(text);
  }
  return facts;
}

bool released_alarm_has_new_hold(std::string_view text, std::string_view before) {
  if (!text.starts_with(kHeldPrefix) || !before.starts_with(kHeldPrefix)) return false;
  const auto known = split(before.substr(kHeldPrefix.size()), "; ");
  return std::ranges::any_of(split(text.substr(kHeldPrefix.size()), "; "), [&](auto reason) {
    return std::ranges::none_of(known, [reason](auto old) { return is_same_reason(reason, old); });
  });
}

std::vector<std::pair<std::string, std::string>> released_changed_alarms(std::string_view summary) {
  constexpr std::string_view kStates[] = {"unacknowledged", "acknowledged", "returned", "shelved",
                                          "gone"};
  std::vector<std::pair<std::string, std::string>> alarms;
  std::string entry;  // A description can itself contain the separator.
  for (const std::string_view part : split(summary, ", ")) {
    entry += part;
    const auto values = match_pattern("{+alarm} ({state})", entry);
    const std::string state = values ? text_of(*values, "state") : "";
    if (std::ranges::count(kStates, state) == 0) {
      entry += ", ";
      continue;
    }
    if (state != "gone") alarms.emplace_back(text_of(*values, "alarm"), state);
    entry.clear();
  }
  return alarms;
}

std::string_view released_refusal_cause(std::string_view text) {
  constexpr std::string_view kPreviewPrefix = "the command would be refused: ";
  if (text.starts_with(kPreviewPrefix)) text.remove_prefix(kPreviewPrefix.size());
  const std::string_view known = find_cause(kRefusals, text);
  // This text begins with a name that may contain anything, so no pattern can describe it.
  const bool is_acknowledged = known.empty() && text.ends_with(" has acknowledged it already");
  return is_acknowledged ? cause::kAlarmAcknowledged : known;
}

std::string_view released_obstacle_cause(std::string_view reason) {
  return reason.starts_with("stocker: ") ? cause::kStockerBlocked : std::string_view();
}

std::string_view released_departure_cause(std::string_view reason) {
  return find_cause(kDepartures, reason);
}

}  // namespace cohort::services::catalog

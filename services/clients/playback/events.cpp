#include "services/clients/playback/events.h"

#include <algorithm>

#include "platform/wire/client_protocol.h"
#include "services/catalog/arguments.h"
#include "services/clients/news/api.h"
#include "services/clients/operators/roles.h"
#include "services/plant_book/types/lot.h"

namespace cohort::services::playback {

namespace {

/// Returns true if the entry has the value. Entries omit empty texts.
bool has_value(const wire::Message& body, std::string_view name, std::string_view value) {
  const auto* const flag = std::get_if<bool>(body.find(name));
  return flag != nullptr ? *flag == (value == catalog::kTrue) : body.text(name) == value;
}

/// Returns the description that fits an entry best: the first one whose presets all match, or else
/// the first one without presets. Returns null if the command has no action number.
const catalog::Command* find_description(const wire::Message& body) {
  const catalog::Command* const first =
      operators::permission_for(body.text("service"), body.text("command"));
  const catalog::Command* best = nullptr;
  if (first == nullptr) return nullptr;
  for (const catalog::Command& command : catalog::all_commands()) {
    if (command.service != first->service || command.message != first->message) continue;
    if (command.action == catalog::kNoAction) continue;
    const bool matches = std::ranges::all_of(command.presets, [&body](const auto& preset) {
      return has_value(body, preset.first, preset.second);
    });
    if (matches && !command.presets.empty()) return &command;
    if (matches && best == nullptr) best = &command;
  }
  return best;
}

std::string target_of(const catalog::Command& command, const wire::Message& body) {
  if (command.target == catalog::Target::kNone || command.fields.empty()) {
    return body.text(body.has("program") ? "program" : "product");
  }
  const catalog::Field& field = command.fields.front();
  if (field.type == catalog::FieldType::kInteger) return std::to_string(body.integer(field.name));
  return body.text(field.name);
}

CommandEvent parse_command(const recorder::Entry& entry, const catalog::Command& command) {
  const wire::Message& body = entry.body;
  CommandEvent event;
  event.entry = entry.number;
  event.at = entry.at;
  event.action = command.action;
  event.phase = body.flag("ok") ? Phase::kReported : Phase::kRejected;
  // A start shows the lot's name if the user gave one.
  event.target = body.has("lot") ? body.text("lot") : target_of(command, body);
  event.site = static_cast<int>(body.integer("site"));
  event.user = body.text("who");
  event.reason = body.text("reason");
  event.error = body.text("error");
  return event;
}

/// Reads a site view. Entries and snapshots use different field names.
SitesEvent parse_sites(const wire::Message& body, const char* view, const char* members) {
  SitesEvent event;
  event.view = body.integer(view);
  for (const wire::Message& site : body.list(members)) {
    event.members.emplace_back(static_cast<int>(site.integer("site")),
                               static_cast<int>(site.integer("incarnation")));
  }
  for (const wire::Message& site : body.list("departed")) {
    event.departed.emplace_back(static_cast<int>(site.integer("site")), site.text("reason"));
  }
  return event;
}

int parse_departure(const std::string& text) {
  using enum wire::Departure;
  for (const wire::Departure reason : {kLeft, kProcessFailed, kSiteFailed, kKilled, kSlow}) {
    if (text == to_string(reason)) return static_cast<int>(reason);
  }
  return 0;
}

GroupEvent parse_group(const wire::Message& body) {
  GroupEvent event;
  event.name = body.text("service");
  event.id = to_string(body.group("group"));
  event.view = body.integer("view");
  for (const wire::Message& member : body.list("processes")) {
    event.members.push_back(to_string(member.process("process")));
  }
  for (const wire::Message& member : body.list("departed")) {
    event.departed.emplace_back(to_string(member.process("process")),
                                parse_departure(body.text("reason")));
  }
  return event;
}

void append_groups(const wire::Message& body, std::vector<Event>& events) {
  for (const wire::Message& group : body.list("services")) events.emplace_back(parse_group(group));
}

}  // namespace

std::vector<Event> events_of_entry(const recorder::Entry& entry) {
  if (entry.subject == recorder::kSiteView) return {parse_sites(entry.body, "view", "members")};
  if (entry.subject == news::kServiceView) return {parse_group(entry.body)};
  if (entry.subject == news::kCommandDone) {
    if (const auto* command = find_description(entry.body)) return {parse_command(entry, *command)};
  }
  std::vector<Event> events;
  if (entry.subject == recorder::kServicesSnapshot) append_groups(entry.body, events);
  return events;
}

std::vector<Event> events_of_snapshot(const wire::Message& snapshot) {
  std::vector<Event> events;
  if (snapshot.integer("site_view") != 0) {
    events.emplace_back(parse_sites(snapshot, "site_view", "sites"));
  }
  append_groups(snapshot, events);
  return events;
}

Stage stage_of(const std::string& state) {
  using enum dispatch::LotState;
  const auto known = dispatch::parse<dispatch::LotState>(state);
  if (!known) return state.empty() ? Stage::kWaiting : Stage::kOther;
  switch (*known) {
    case kAwaitingMove:
    case kMoving:
      return Stage::kMoving;
    case kWaiting:
    case kReserved:
      return Stage::kWaiting;
    case kProcessing:
      return Stage::kProcessing;
    case kHeld:
      return Stage::kHeld;
    case kFinished:
      return Stage::kFinished;
    case kCancelled:
    case kScrapped:
    case kMerged:
      return Stage::kCancelled;
  }
  return Stage::kOther;
}

void LotTotals::add(const wire::Message& lot) {
  const Stage stage = stage_of(lot.text("state"));
  ++released;
  if (lot.has("parent")) ++split;
  if (stage == Stage::kHeld) ++held;
  if (stage == Stage::kCancelled) ++cancelled;
  if (stage != Stage::kFinished) return;
  ++finished;
  total_cycle_ms += lot.integer("finished_ms") - lot.integer("released_ms");
}

std::int64_t LotTotals::mean_cycle_ms() const {
  return finished == 0 ? 0 : total_cycle_ms / static_cast<std::int64_t>(finished);
}

}  // namespace cohort::services::playback

#include "services/playback/events.h"

#include <array>
#include <optional>

#include "platform/wire/client_protocol.h"
#include "services/alarms/api.h"
#include "services/dispatch/types/lot.h"
#include "services/news/api.h"
#include "services/remote_execution/api.h"
#include "services/scheduling/api.h"

namespace cohort::services::playback {

namespace {

struct ActionRow {
  CommandName name;
  /// A field and value that distinguish this action from an earlier table row with the same
  /// command.
  const char* field = nullptr;
  const char* value = nullptr;
};

/// Indexed by action number, so new actions must be appended. The four host actions are executed
/// and recorded as start and stop commands.
constexpr auto kActionRows = std::to_array<ActionRow>({
    {{remote_execution::kGroup, "start"}},
    {{remote_execution::kGroup, "stop"}},
    {{remote_execution::kGroup, "signal"}},
    {{scheduling::kGroup, "release"}},
    {{scheduling::kGroup, "hold"}},
    {{scheduling::kGroup, "release-hold"}},
    {{scheduling::kGroup, "cancel"}},
    {{alarms::kGroup, "acknowledge"}},
    {{alarms::kGroup, "shelve"}},
    {{alarms::kGroup, "unshelve"}},
    {{scheduling::kGroup, "set-station"}},                         // mark a station as down
    {{scheduling::kGroup, "set-station"}, "state", "standby"},     // return a station to production
    {{scheduling::kGroup, "vehicle-level"}},                       // take a vehicle out of service
    {{scheduling::kGroup, "vehicle-level"}, "level", "utilized"},  // return a vehicle to service
    {{scheduling::kGroup, "expedite"}},
    {{scheduling::kGroup, "rework"}},
    {{scheduling::kGroup, "resolve"}},
    {{scheduling::kGroup, "split"}},
    {{scheduling::kGroup, "merge"}},
    {{scheduling::kGroup, "scrap"}},
    {{remote_execution::kGroup, "stop"}},   // drain a host
    {{remote_execution::kGroup, "start"}},  // return a host to service
    {{remote_execution::kGroup, "start"}},  // move a member
    {{remote_execution::kGroup, "start"}},  // add a member
    {{recorder::kGroup, "sign-note"}},
    {{scheduling::kGroup, dispatch::SkipStep::kCommand}},
    {{scheduling::kGroup, dispatch::DedicateLot::kCommand}},
    {{scheduling::kGroup, dispatch::QualifyTool::kCommand}},
    {{scheduling::kGroup, dispatch::CompletePm::kCommand}},
});
static_assert(kActionRows.size() == kActionCount);

std::optional<std::size_t> parse_action(const wire::Message& body) {
  const std::string service = body.text("service");
  std::string command = body.text("command");
  if (service == scheduling::kGroup && command == scheduling::kStartCommand) {
    command = dispatch::ReleaseLots::kCommand;
  }
  std::optional<std::size_t> first;
  for (std::size_t action = 0; action < kActionCount; ++action) {
    const ActionRow& row = kActionRows.at(action);
    if (service != row.name.service || command != row.name.command) continue;
    if (row.field != nullptr && body.text(row.field) == row.value) return action;
    if (!first) first = action;
  }
  return first;
}

CommandEvent parse_command(const recorder::Entry& entry, std::size_t action) {
  const wire::Message& body = entry.body;
  CommandEvent event;
  event.entry = entry.number;
  event.at = entry.at;
  event.action = action;
  event.phase = body.flag("ok") ? Phase::kReported : Phase::kRejected;
  for (const char* target : {"lot", "product", "alarm", "program", "station", "vehicle"}) {
    if (event.target.empty()) event.target = body.text(target);
  }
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

CommandName command_of(std::size_t action) {
  return kActionRows.at(action).name;
}

std::vector<Event> events_of_entry(const recorder::Entry& entry) {
  if (entry.subject == recorder::kSiteView) return {parse_sites(entry.body, "view", "members")};
  if (entry.subject == news::kServiceView) return {parse_group(entry.body)};
  if (entry.subject == news::kCommandDone) {
    if (const auto action = parse_action(entry.body)) return {parse_command(entry, *action)};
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
  ++started;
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

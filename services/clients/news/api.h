/// Subjects and bodies of the news that services post. platform/tools/news_protocol.h defines the
/// wire protocol.
///
/// News about lots lists, in `changed` and `changed_stations`, every lot and station that has
/// changed since it was last posted. These are complete rows of scheduling's "lots" and "stations"
/// replies (without `waiting`), so a subscriber can use them to mirror scheduling's state.
///
/// Fields named *_site are site numbers, and *_ms are plant times (milliseconds since the plant
/// started). `lots` is a list of {name}. An absent field means unknown, not zero.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/message_fields.h"
#include "services/catalog/facts.h"
#include "services/clients/news/bodies.h"
#include "services/clients/news/standing.h"

namespace cohort::services::news {

/// A stored news item.
struct Item {
  std::uint64_t number = 0;  ///< Plant-wide sequence number, from 1.
  std::string subject = {};  ///< One of the subjects below.
  WallTime posted = {};      ///< Sender's wall-clock time; for display only.
  ProcessId poster = {};
  client::Message body = {};
  static void fields(auto& io, auto& x) {
    io("number", x.number), io("subject", x.subject), io("posted_ns", x.posted);
    io("poster", x.poster), io("body", x.body);
  }
};
inline constexpr std::int64_t kMaxItems = 1000;  ///< Number of items that the service retains.

/// Reads the latest `last` items that match the pattern, oldest first.
/// Errors: kUnknownGroup (service not running), any error of call().
task::Task<Result<std::vector<Item>>> read(client::Process& process, std::string pattern,
                                           std::int64_t last);

/// Field that identifies an event of the scheduling service, so that it is posted only once despite
/// a failover.
inline constexpr const char* kEventIdField = "event_id";

/// Lot started: {lot, product}
inline constexpr const char* kLotReleased = "lot.released";
/// Track-in: {order, station, step, lots, plant_time_ms, and the other fields of
/// scheduling::OrderNews}. A manual batch has one item for each of its lots' steps.
inline constexpr const char* kLotStepStarted = "lot.step-started";
/// Track-out, with the same fields. People track the lots of a batch out one by one.
inline constexpr const char* kLotStepFinished = "lot.step-finished";
/// A user has ended a lot's track-in without completing the step: the same fields, and `reason`.
inline constexpr const char* kLotStepAborted = "lot.step-aborted";
/// A user has undone a track-out: the same fields, and `reason`. `order` is that of the track-out.
inline constexpr const char* kLotStepVoided = "lot.step-voided";
/// Transfer completed: {order, station, from, to (areas), lots, plant_time_ms}
inline constexpr const char* kLotMoveFinished = "lot.move-finished";
/// Lot completed: {lot, product, cycle_time_ms, plant_time_ms}
inline constexpr const char* kLotFinished = "lot.finished";
/// Lot put on hold: {lot, reason, holds, and the fields of scheduling::LeadingHold}
inline constexpr const char* kLotHeld = "lot.held";
/// Lot sent to an earlier step for rework: {lot, step, reason}
inline constexpr const char* kLotSentBack = "lot.sent-back";
/// Hold released: {lot}
inline constexpr const char* kLotHoldReleased = "lot.hold-released";
/// Lot removed by a user: {lot, state, reason}. `state` is cancelled, scrapped or merged.
inline constexpr const char* kLotCancelled = "lot.cancelled";
/// {lot, wafers, reason}. Posted from feature::kLotRecords on.
inline constexpr const char* kLotWafersScrapped = "lot.wafers-scrapped";

/// Lot or station changes that are not reported under another subject.
inline constexpr const char* kLotChanged = "lot.changed";
/// Snapshot of all WIP and stations, split over several items: {first (true in the first item),
/// changed, changed_stations}. Posted on request, and when a member takes over reporting.
inline constexpr const char* kLotsSnapshot = "lot.all";

/// Posted when a station is marked down because it stopped responding, and again when it recovers:
/// {station, set}
inline constexpr const char* kStationSilent = "station.silent";

/// Posted when a station has not started its assigned lots for 30 s, and again when the condition
/// clears: {station, lots, reason, cause (with feature::kCauses), set}
inline constexpr const char* kStationObstacle = "station.obstacle";

/// Posted when a lot approaches a queue-time limit, and again when the condition clears: {lot,
/// from_step, to_step, until_ms (if set), set}
inline constexpr const char* kLotQueueTime = "lot.queue-time";

/// Posted when the plant approaches its lot limit, and again when the condition clears: {lots
/// (planned and WIP), most, set}
inline constexpr const char* kPlantCrowded = "plant.crowded";

/// Posted when a modified plant file is rejected at startup, and again when a later version is
/// accepted: {reason (if set), set}
inline constexpr const char* kPlantFileRefused = "plant.file-refused";

/// An alarm with text supplied by the posting service. The alarm name determines which service must
/// keep reporting it as active (alarms::watcher_of). Posted only at level 4 or higher.
struct PlantAlarm {
  static constexpr const char* kSubject = "plant.alarm";
  std::string alarm = {};   ///< Alarm name, such as "plant.resist.PR-1".
  std::string source = {};  ///< The affected lot, station, material or service.
  std::string text = {};    ///< Cause and recommended action; at most 256 bytes.
  int priority = 2;         ///< Alarm priority, from 1 (most urgent) to 4.
  bool set = true;          ///< False if the alarm is cleared.
  catalog::AlarmFacts facts = catalog::alarm_facts_of(alarm);
  bool operator==(const PlantAlarm&) const = default;
  static void fields(auto& io, auto& x) {
    io("alarm", x.alarm), io("source", x.source), io("text", x.text), io("priority", x.priority);
    io("set", x.set), catalog::AlarmFacts::fields(io, x.facts);
  }
};

/// Alarms raised, cleared, acknowledged or shelved: {alarms: AlarmRow..}. The state "gone" means
/// that the alarm was removed from the alarm table.
inline constexpr const char* kAlarmChanged = "alarm.changed";
/// Snapshot of all alarms, split over several items: {first (true in the first item), alarms}
inline constexpr const char* kAlarmsSnapshot = "alarm.all";

/// Command executed or refused by a service: {service, command, ok, error and cause (if not ok),
/// who (with the operators service)}, plus the command's string and number fields. Remote execution
/// adds {program, site}. Commands that fail authorization appear only in the audit trail.
inline constexpr const char* kCommandDone = "command.done";

/// Failover of a job from a failed coordinator. `station_says` is the job state that the station
/// reported ("running", "completed"): {service, order, key, kind, station, step, lots, view, from,
/// to, from_site, to_site, station_says}
inline constexpr const char* kTakeover = "service.takeover";
// ---- typed bodies (`to_message()`, or ServiceMember::post)

struct Place {
  ProcessId process = {};
  std::uint16_t site = 0;
  static void fields(auto& io, auto& x) { io("process", x.process), io("site", x.site); }
};

/// A member of a service joined or left its group. Posted by the oldest member.
struct ServiceView {
  static constexpr const char* kSubject = "service.view";
  std::string service = {};
  GroupId group = {};
  std::uint64_t view = 0;
  std::size_t members = 0;
  std::vector<Place> processes = {};  ///< All members, oldest first.
  std::vector<Place> joined = {};
  std::vector<Place> departed = {};
  std::string reason = {};  ///< Reason for the most recent member departure.
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("group", x.group), io("view", x.view), io("members", x.members);
    io("processes", x.processes), io("joined", x.joined), io("departed", x.departed);
    io.unless_default("reason", x.reason);
  }
};
inline constexpr const char* kServiceView = ServiceView::kSubject;

/// Posted when the oldest member asks the remote execution service to start a member.
struct Restart {
  static constexpr const char* kSubject = "service.restart";
  std::string service = {};
  std::uint16_t site = 0;
  std::uint32_t attempt = 0;
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("site", x.site), io("attempt", x.attempt);
  }
};
/// Posted when the oldest member stops trying to restart a member after too many attempts.
struct RestartAbandoned {
  static constexpr const char* kSubject = "service.restart-abandoned";
  std::string service = {};
  std::uint16_t site = 0;
  std::uint32_t attempts = 0;
  std::string reason = "it exited after every restart attempt; see its log";
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("site", x.site), io("attempts", x.attempts);
    io("reason", x.reason);
  }
};

/// Posted when a program managed by the remote execution service starts or exits.
struct ProgramStarted {
  static constexpr const char* kSubject = "program.started";
  std::uint16_t site = 0;
  std::string program = {};
  std::uint64_t unix_pid = 0;
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("program", x.program), io("unix_pid", x.unix_pid);
  }
};
struct ProgramEnded : ProgramStarted {
  static constexpr const char* kSubject = "program.ended";
  std::optional<int> signal = {};     ///< Signal number, if a signal killed the program.
  std::optional<int> exit_code = {};  ///< Set if the program exited.
  static void fields(auto& io, auto& x) {
    ProgramStarted::fields(io, x);
    io("signal", x.signal), io("exit_code", x.exit_code);
  }
};
inline constexpr const char* kProgramEnded = ProgramEnded::kSubject;

/// Disk space status of a site: {site, fills, short, text, free_bytes, total_bytes, left_s (time
/// until full, if filling)}
inline constexpr const char* kDisk = "site.disk";

/// Loss or recovery of one of the redundant network paths between two sites.
inline constexpr const char* kPathDown = "site.path-down";
inline constexpr const char* kPathUp = "site.path-up";
struct PathChange {
  std::uint16_t site = 0;
  std::uint16_t peer = 0;
  std::size_t path = 0;  ///< Path number (1 or 2) at `site`.
  std::string address = {};
  std::uint16_t port = 0;
  std::string reason = {};  ///< Cause of the loss.
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("peer", x.peer), io("path", x.path), io("address", x.address);
    io("port", x.port), io.unless_default("reason", x.reason);
  }
};

/// Posted when writes to a site's audit trail files start failing or succeed again.
inline constexpr const char* kTrailNotKept = "audit.not-kept";
inline constexpr const char* kTrailKept = "audit.kept";
struct TrailChange {
  std::uint16_t site = 0;
  std::string reason = {};  ///< Cause of the failure.
  static void fields(auto& io, auto& x) {
    io("site", x.site), io.unless_default("reason", x.reason);
  }
};

/// Change of a site's clock state. sensors/clock/reckoning.h defines the states.
struct ClockState {
  static constexpr const char* kSubject = "clock.state";
  std::uint16_t site = 0;
  std::string state = {};
  std::string before = {};
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("state", x.state), io("before", x.before);
  }
};
/// Posted when `site` detects that a time source (such as "site 3" or a time server) deviates from
/// the majority, and again when the deviation ends.
struct ClockSuspect {
  static constexpr const char* kSubject = "clock.suspect";
  std::uint16_t site = 0;
  std::string suspect = {};
  bool suspected = false;
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("suspect", x.suspect), io("suspected", x.suspected);
  }
};

/// A station service has paused at the phase selected for a drill: {service, phase, unix_pid, site,
/// process, order, key, kind, station, step, lots}
inline constexpr const char* kDrillReached = "drill.reached";

/// Posted when a station rejects a duplicate job start: {service, order, key, station, step, lots}
inline constexpr const char* kDuplicateRefused = "station.duplicate-refused";

}  // namespace cohort::services::news

/// What the plant's services post as news, and how each body reads. The wire contract between a
/// subscriber or a poster and the service is platform/tools/news_protocol.h.
///
/// Postings about lots carry, in `changed` and `changed_stations`, the lots and stations that
/// differ from their last posted rows, as whole rows of scheduling's answers "lots" and "stations"
/// (without `waiting`): a program that folds them has the same state as scheduling.
///
/// Fields named *_site are site numbers, *_ms are plant times (milliseconds since the plant's
/// start), `lots` is a list of messages {name}. Absent fields are unknown, never zero.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/message_fields.h"

namespace cohort::services::news {

/// A posting as the news service keeps it.
struct Item {
  std::uint64_t number = 0;  ///< in the plant, from 1
  std::string subject = {};  ///< one of those below
  WallTime posted = {};      ///< by the poster's clock, for people
  ProcessId poster = {};
  client::Message body = {};
  static void fields(auto& io, auto& x) {
    io("number", x.number), io("subject", x.subject), io("posted_ns", x.posted);
    io("poster", x.poster), io("body", x.body);
  }
};
inline constexpr std::int64_t kMostItems = 1000;  ///< the service keeps no more

/// The last `last` items of the pattern, oldest first. Errors: kUnknownGroup (the news service does
/// not run), those of call().
task::Task<Result<std::vector<Item>>> read(client::Process& process, std::string pattern,
                                           std::int64_t last);

/// {lot, product}
inline constexpr const char* kLotReleased = "lot.released";
/// {order, station, step, lots, plant_time_ms}
inline constexpr const char* kLotStepStarted = "lot.step-started";
/// {order, station, step, lots, plant_time_ms}
inline constexpr const char* kLotStepFinished = "lot.step-finished";
/// {order, station, from, to (areas), lots, plant_time_ms}
inline constexpr const char* kLotMoveFinished = "lot.move-finished";
/// {lot, product, cycle_time_ms, plant_time_ms}
inline constexpr const char* kLotFinished = "lot.finished";
/// {lot, reason}
inline constexpr const char* kLotHeld = "lot.held";
/// It does again what it has done from a step on: {lot, step, reason}
inline constexpr const char* kLotSentBack = "lot.sent-back";
/// {lot}
inline constexpr const char* kLotHoldReleased = "lot.hold-released";
/// A person took it out of the plant: {lot, state, reason}; `state` is cancelled, scrapped (its
/// last wafer) or merged.
inline constexpr const char* kLotCancelled = "lot.cancelled";

/// Only the changes, without any other event.
inline constexpr const char* kLotChanged = "lot.changed";
/// All lots in the plant and all stations, in several postings: {first (of them), changed,
/// changed_stations}. A member posts them when it becomes the one that reports on lots, and on
/// request.
inline constexpr const char* kLotsTold = "lot.all";

/// The plant has set a station down because it does not answer, or it answers again: {station, set}
inline constexpr const char* kStationSilent = "station.silent";

/// A station that was given lots has not begun with them for 30 s, or it is no matter any more:
/// {station, lots, reason, set}
inline constexpr const char* kStationObstacle = "station.obstacle";

/// Little is left of a lot's time from one step to the beginning of another, or it is no matter any
/// more: {lot, from_step, to_step, until_ms (where set), set}
inline constexpr const char* kLotQueueTime = "lot.queue-time";

/// The plant can take few more lots, or many again: {lots (planned and in the plant), most, set}
inline constexpr const char* kPlantCrowded = "plant.crowded";

/// A start brought a changed plant file that the plant does not take, or it has taken one since:
/// {reason (where set), set}
inline constexpr const char* kPlantFileRefused = "plant.file-refused";

/// An alarm that its service words itself. The name decides which service must keep listing it as
/// standing (alarms::watcher_of). Posted from level 4 on.
struct PlantAlarm {
  static constexpr const char* kSubject = "plant.alarm";
  std::string alarm = {};   ///< "plant.resist.PR-1"
  std::string source = {};  ///< the lot, station, material or service concerned
  std::string text = {};    ///< the cause and the command that helps; at most 256 bytes
  int priority = 2;         ///< 1 (urgent) to 4
  bool set = true;          ///< false if the alarm is cleared
  bool operator==(const PlantAlarm&) const = default;
  static void fields(auto& io, auto& x) {
    io("alarm", x.alarm), io("source", x.source), io("text", x.text), io("priority", x.priority);
    io("set", x.set);
  }
};

/// An alarm was raised, is over, or was acknowledged or shelved: {alarms: rows of the alarm
/// service's answer "alarms"..}; with the state "gone" it is forgotten.
inline constexpr const char* kAlarmChanged = "alarm.changed";
/// All alarms, in several postings: {first (of them), alarms}
inline constexpr const char* kAlarmsTold = "alarm.all";

/// A command of a person or a program that a service has carried out or refused: {service, command,
/// ok, error (if not ok), who (if the plant has operators)..} and the command's own fields that are
/// words or numbers. From remote execution: {.., program, site}. What is refused at the door stands
/// in the operators' trail alone.
inline constexpr const char* kCommandDone = "command.done";

/// A cohort took an order over from a coordinator that failed, and the station has answered with
/// the state of the order ("running", "completed"): {service, order, key, kind, station, step,
/// lots, view, from, to, from_site, to_site, station_says}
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
  std::vector<Place> processes = {};  ///< all members, oldest first
  std::vector<Place> joined = {};
  std::vector<Place> departed = {};
  std::string reason = {};  ///< why the last of them departed
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("group", x.group), io("view", x.view), io("members", x.members);
    io("processes", x.processes), io("joined", x.joined), io("departed", x.departed);
    io.unless_default("reason", x.reason);
  }
};
inline constexpr const char* kServiceView = ServiceView::kSubject;

/// The oldest member asked remote execution to start a member.
struct Restart {
  static constexpr const char* kSubject = "service.restart";
  std::string service = {};
  std::uint16_t site = 0;
  std::uint32_t attempt = 0;
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("site", x.site), io("attempt", x.attempt);
  }
};
/// It tried too often and gave up.
struct RestartAbandoned {
  static constexpr const char* kSubject = "service.restart-abandoned";
  std::string service = {};
  std::uint16_t site = 0;
  std::uint32_t attempts = 0;
  std::string reason = "it was started too often and ended each time; see its log";
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("site", x.site), io("attempts", x.attempts);
    io("reason", x.reason);
  }
};

/// A program that remote execution started has begun, or has ended.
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
  std::optional<int> signal = {};     ///< that ended it, or:
  std::optional<int> exit_code = {};  ///< it ended by itself
  static void fields(auto& io, auto& x) {
    ProgramStarted::fields(io, x);
    io("signal", x.signal), io("exit_code", x.exit_code);
  }
};
inline constexpr const char* kProgramEnded = ProgramEnded::kSubject;

/// The disk of a site fills, or is short of room, or neither: {site, fills, short, text,
/// free_bytes, total_bytes, left_s (if it fills: until it is full)}
inline constexpr const char* kDisk = "site.disk";

/// A network path between two sites is lost, while another one carries everything, or is back.
inline constexpr const char* kPathDown = "site.path-down";
inline constexpr const char* kPathUp = "site.path-up";
struct PathChange {
  std::uint16_t site = 0;
  std::uint16_t peer = 0;
  std::size_t path = 0;  ///< 1 or 2, seen from `site`
  std::string address = {};
  std::uint16_t port = 0;
  std::string reason = {};  ///< why it is lost
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("peer", x.peer), io("path", x.path), io("address", x.address);
    io("port", x.port), io.unless_default("reason", x.reason);
  }
};

/// A site's files of the audit trail cannot be written, or can again.
inline constexpr const char* kTrailNotKept = "audit.not-kept";
inline constexpr const char* kTrailKept = "audit.kept";
struct TrailChange {
  std::uint16_t site = 0;
  std::string reason = {};  ///< why not
  static void fields(auto& io, auto& x) {
    io("site", x.site), io.unless_default("reason", x.reason);
  }
};

/// A site's clock is worth more or less than before, in the words of sensors/clock/reckoning.h.
struct ClockState {
  static constexpr const char* kSubject = "clock.state";
  std::uint16_t site = 0;
  std::string state = {};
  std::string before = {};
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("state", x.state), io("before", x.before);
  }
};
/// At a site's clock a source ("site 3", or a time server) begins or ceases to differ from the time
/// that the others agree on.
struct ClockSuspect {
  static constexpr const char* kSubject = "clock.suspect";
  std::uint16_t site = 0;
  std::string suspect = {};
  bool suspected = false;
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("suspect", x.suspect), io("suspected", x.suspected);
  }
};

/// A station service armed with a drill stands still at the phase and waits for what comes:
/// {service, phase, unix_pid, site, process, order, key, kind, station, step, lots}
inline constexpr const char* kDrillReached = "drill.reached";

/// A station refused to start a job a second time: {service, order, key, station, step, lots}
inline constexpr const char* kDuplicateRefused = "station.duplicate-refused";

}  // namespace cohort::services::news

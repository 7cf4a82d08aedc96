/// What the console knows of the plant after some number of events: plain values, shared when
/// copied, so that a published state never changes under a reader.
///
/// Built only by StateBuilder; live and recorded plants go through the same fold, so that a replay
/// cannot look different from the real thing. Wall times are UTC milliseconds since 1970; plant
/// times are milliseconds since the plant's start on the plant's own (faster) clock.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>
#include <memory>
#include <utility>

#include "console/models/common/sample.h"
#include "console/models/state/activity.h"
#include "console/models/state/alarm.h"
#include "console/models/state/clock_accuracy.h"
#include "console/models/state/fab_info.h"
#include "console/models/state/forecast.h"
#include "console/models/state/host_table.h"
#include "console/models/state/lot_list.h"
#include "console/models/state/missed_events.h"

namespace cohort::console {

struct SiteInfo {
  int number = 0;
  QString name;
  QString address;
  bool operator==(const SiteInfo&) const = default;
};

struct ServiceInfo {
  QString name;      ///< also the name of its group
  QList<int> sites;  ///< the sites with one member each
  int minimum = 0;   ///< below this many members the service is in danger
  bool operator==(const ServiceInfo&) const = default;
};

struct PlantInfo {
  QString name;
  double clockFactor = 1;
  int periodMs = 1000;  ///< how often a healthy plant is heard at least
  QList<SiteInfo> sites;
  QList<ServiceInfo> services;
  FabInfo fab;  ///< empty: not known, as in older recordings
  /// Expiry of this workstation's certificate; zero on a host. Not recorded.
  qint64 certificateExpiresMs = 0;
  bool operator==(const PlantInfo&) const = default;
};

/// A site's place in the site view.
struct SiteState {
  int site = 0;
  int incarnation = 0;  ///< of its present or last life; 0: never seen
  bool inView = false;
  qint64 sinceMs = 0;  ///< when it joined, or left
  QString reason;      ///< why it left, in the daemon's words
  bool operator==(const SiteState&) const = default;
};

/// Why a member is no longer there; the numbers are those of the client protocol.
enum class Departure {
  kNone = 0,
  kLeft = 1,
  kProcessFailed = 2,
  kSiteFailed = 3,
  kKilled = 4,
  kSlow = 5
};

struct Member {
  QString process;  ///< "2.7/5": site 2, incarnation 7, counter 5
  int site = 0;
  qint64 sinceMs = 0;     ///< 0: it was a member before this console came
  quint64 sinceView = 0;  ///< likewise
  bool operator==(const Member&) const = default;
};

struct Departed {
  QString process;
  int site = 0;
  Departure why = Departure::kNone;
  qint64 atMs = 0;
  quint64 view = 0;  ///< the view from which it is absent
  bool operator==(const Departed&) const = default;
};

struct ViewRecord {
  quint64 number = 0;
  qint64 atMs = 0;
  quint64 sequence = 0;  ///< of the event that brought it
  QStringList members;   ///< oldest first
  QStringList joined;
  QList<Departed> departed;
  bool operator==(const ViewRecord&) const = default;
};

struct GroupState {
  QString name;
  QString id;
  quint64 view = 0;
  QList<Member> members;      ///< oldest first: the index is the rank
  QList<Departed> missing;    ///< gone and not yet replaced at their site
  QList<ViewRecord> history;  ///< oldest first
  bool operator==(const GroupState&) const = default;
};

struct NewsRow {
  quint64 number = 0;  ///< posting order in the plant
  quint64 gapTo = 0;   ///< not 0: number..gapTo never arrived; the other fields are empty
  qint64 atMs = 0;
  QString subject;
  QString poster;
  QList<std::pair<QString, QString>> fields;
  /// Description and new state of each changed alarm. Read it with changedAlarmsOf().
  QList<std::pair<QString, QString>> alarms = {};
  bool operator==(const NewsRow&) const = default;
};

struct StationState {
  QString name;
  QString kind;
  QString area;
  QString state;  ///< of SEMI E10, in the service's words: standby, productive
  int step = 0;
  QStringList lots;
  QString product;
  qint64 sinceMs = 0;  ///< plant time at which its present job was ordered
  int waiting = 0;     ///< lots that wait for it
  int places = 0;      ///< of a stocker, for carriers; `lots` are those inside
  int coming = 0;      ///< to a stocker, on their way
  QString from;        ///< of what it moves: areas
  QString to;
  bool late = false;       ///< the move should be over
  QStringList stranded;    ///< lots of moves that were ended by force: their place is unknown
  int jobs = 0;            ///< done so far
  double utilisation = 0;  ///< share of plant time in use, 0..1
  /// Older recordings lack what follows.
  qint64 stateSinceMs = 0;  ///< plant time at which the state began
  QString reason;           ///< of the state
  QString remark;           ///< what keeps it from working
  QString level;            ///< of a vehicle: "utilized" if it gets moves
  int failures = 0;
  double downShare = 0;    ///< share of the scheduled time in which it could not work
  QStringList secondLots;  ///< Lots of the second job in a cascading tool.
  QString family = {};
  QString pmDue = {};          ///< The PM plan that is due or in progress.
  bool awaitsSignOff = false;  ///< True if `pmDue` has started, and ends only by a sign-off.
  QString nextPm = {};         ///< The first upcoming PM plan by time; empty if there is none.
  qint64 nextPmMs = 0;
  QString nextWaferPm = {};  ///< The first upcoming PM plan by wafer count; empty if there is none.
  int nextPmWafers = 0;
  QStringList disqualified = {};  ///< The latest recipes for which users disqualified the tool.
  QString nextState = {};         ///< The state that a user has set for the end of the current job.
  QStringList queueHead = {};  ///< The first lots of the tool's dispatch list, if they are known.
  bool operator==(const StationState&) const = default;
};

/// A computation of a station service that runs now: its coordinator was picked for it alone.
struct Request {
  QString service;
  QString order;
  QString kind;  ///< step or move
  QString station;
  int step = 0;
  QStringList lots;
  QString coordinator;  ///< process
  int takeovers = 0;
  bool operator==(const Request&) const = default;
};

/// The figures of a tool family. See scheduling::FamilyRow for their definitions.
struct FamilyFigures {
  QString name;
  QString kind;
  QString area;
  int tools = 0;
  int toolsUp = 0;
  int wip = 0;
  int queued = 0;
  int inProcess = 0;
  int held = 0;
  bool hasMoves = false;
  qint64 moves = 0;
  double utilization = 0;
  qint64 longestWaitMs = 0;
  QString longestWaitLot;  ///< Empty if no lot is queued.
  bool operator==(const FamilyFigures&) const = default;
};

/// The place of a lot that is queued for a tool. See scheduling::QueueStatus.
struct QueuePlace {
  QString lot;
  int step = 0;
  int position = 0;
  QString status;
  bool operator==(const QueuePlace&) const = default;
};

/// The plant's key figures, from the scheduling service's report.
struct Figures {
  qint64 plantMs = 0;  ///< plant time of the report
  int released = 0;    ///< Lots that were started, imported or split off.
  int finished = 0;
  int cancelled = 0;  ///< Lots that were cancelled, scrapped or merged.
  int held = 0;
  int planned = 0;         ///< Past and planned starts; zero if no start is planned.
  qint64 meanCycleMs = 0;  ///< plant time; 0: none finished yet
  int shortBatches = 0;
  int refused = 0;  ///< duplicate starts refused by stations
  int takeovers = 0;
  QList<StationState> stations;
  /// True if the figures come from the plant's record, which does not store partial batches,
  /// refusals, failovers or the stations' totals and queue lengths.
  bool totalsUnknown = false;
  /// UTC time of plant time zero, as reported by a plant that runs in real time; otherwise zero.
  qint64 originMs = 0;
  /// These two lists are empty for the plant's record, older recordings and releases 0.1 to 0.3.
  QList<FamilyFigures> families = {};
  QList<QueuePlace> queuePlaces = {};  ///< Sorted by lot name.
  int split = 0;  ///< The part of `released` that was split off; zero in older recordings.
  bool operator==(const Figures&) const = default;

  int starts() const { return released - split; }
  int wip() const { return released - finished - cancelled; }
};

/// One point of the trends that the overview draws.
struct FigurePoint {
  qint64 atMs = 0;
  int inProcess = 0;
  int finished = 0;
  qint64 meanCycleMs = 0;
  int takeovers = 0;
  bool operator==(const FigurePoint&) const = default;
};

struct SensorInfo {
  QString name;  ///< "litho-1.temperature"
  QString station;
  QString quantity;  ///< "temperature"; empty in older recordings
  QString unit;
  double low = 0;  ///< normal band; low == high: none known
  double high = 0;
  Sample newest;  ///< what it read last, as far as the console knows
  bool operator==(const SensorInfo&) const = default;
};

/// A command's action number in the catalog (catalog::Command::action). Every number is a valid
/// value; only the commands that hand-written code refers to have an enumerator.
enum class CommandAction : int {
  kStart = 0,
  kStop = 1,
  kKill = 2,
  kReleaseLots = 3,
  kHoldLot = 4,
  kResumeLot = 5,
  kCancelLot = 6,
  kAcknowledgeAlarm = 7,
  kShelveAlarm = 8,
  kUnshelveAlarm = 9,
  kSetStationDown = 10,
  kSetStationStandby = 11,
  kTakeVehicleOut = 12,
  kBringVehicleBack = 13,
  kExpediteLot = 14,
  kSendLotBack = 15,
  kResolveLot = 16,
  kSplitLot = 17,
  kMergeLots = 18,
  kScrapWafers = 19,
  kTakeHostOut = 20,
  kBringHostBack = 21,
  kMoveService = 22,
  kSpreadService = 23,
  kSignShiftNote = 24,  ///< The command's target is the text of the note.
  kQualify = 27,
  kSignOffPm = 28,
  kDisqualify = 33,
  kPassReticle = 37,
  kQuarantineReticle = 38,
  kAddBottle = 39,
  kPlaceBottle = 40,
  kDiscardBottle = 41,
  kSaveChart = 43,
  kAnnotate = 47,
  kApprove = 48,
  kCommentLot = 49,
  kTrackIn = 53,
  kTrackOut = 54,
  kAbortStep = 55,
  kUndoTrackOut = 56,
  kEditRoute = 58,
  kDisplayText = 59,
};
enum class CommandPhase { kSent, kAccepted, kReported, kRejected, kOutcomeUnknown };

/// One act of an operator: what was commanded and what the plant reports of it.
struct CommandRecord {
  QString id;
  CommandAction action = CommandAction::kStart;
  CommandPhase phase = CommandPhase::kSent;
  QString target;  ///< service, lot or alarm
  int site = 0;    ///< the member's site; 0: not a member command
  QString user;
  QString reason;
  quint64 viewSeen = 0;
  qint64 sentMs = 0;
  qint64 changedMs = 0;
  QString answer;  ///< the service's words
  /// True if the command was refused because a second person must approve it.
  bool needsApproval = false;
  /// Arguments for repeating a command that needs approval. Recordings do not store them.
  QList<std::pair<QString, QString>> arguments = {};
  qint64 batchId = 0;  ///< CommandDraft::batchId. Recordings do not store it.
  bool operator==(const CommandRecord&) const = default;
};

/// A command under the two-person rule that its user has not yet repeated.
struct ApprovalRequest {
  qint64 number = 0;
  QString user;
  CommandAction action = CommandAction::kStart;
  QString target;
  QString command;  ///< The command and its arguments, in words.
  QString reason;
  QString preview;   ///< The predicted effect; may be empty.
  QString approver;  ///< Empty until the request is approved.
  bool operator==(const ApprovalRequest&) const = default;
};

/// The user of this console, the commands that its roles do not allow, and open approval requests.
struct PersonInfo {
  bool known = false;     ///< false: the plant has not answered yet
  bool hasUsers = false;  ///< false: the plant is open, everybody may command it
  QString user;           ///< empty: without a log-in
  QString roles;          ///< "operator, maintainer"
  qint64 untilMs = 0;     ///< when the session ends
  QList<std::pair<CommandAction, QString>>
      refusals;  ///< each with the reason, in the plant's words
  QList<ApprovalRequest> approvals = {};
  bool operator==(const PersonInfo&) const = default;
};

/// What a service says that a command would do now.
struct Foresight {
  QString act;          ///< actId() of what was asked about
  QString consequence;  ///< one line
  QString seen;         ///< what the command will be held against: "waiting at S3"
  QString changed;      ///< the difference to what the operator saw; may be empty
  QString refusal;      ///< why it would be refused; empty: it would not
  bool operator==(const Foresight&) const = default;
};

enum class FailureKind {
  kSiteFailed,
  kSiteAbsent,  ///< configured, and never seen in a site view by this console
  kMemberFailed,
  kMemberSlow,
  kMemberKilled,
  kBelowMinimum,
  kBlocked
};

/// Priority of a service that has lost a member or is below its minimum, as in the alarm service.
inline constexpr int kServicePriority = 2;

/// What this console has seen fail: facts only; its words are made by failure_text.h. Alarms and
/// their acknowledgements are the alarm service's.
struct Failure {
  QString id;
  FailureKind kind = FailureKind::kMemberFailed;
  bool isOver = false;
  int priority = 3;  ///< 1 high, 2 medium, 3 low
  qint64 sinceMs = 0;
  quint64 sequence = 0;  ///< delivery order at this console decides what was first
  QString service;       ///< empty for a site
  QString process;
  int site = 0;
  quint64 view = 0;
  int membersLeft = 0;
  int minimum = 0;
  QString detail;        ///< the daemon's words
  QString cause;         ///< id of the first-out failure that explains this one
  int consequences = 0;  ///< how many others name this one as their cause
  qint64 clearedMs = 0;
  QString departureCause;  ///< Read it with departureCauseOf().
  bool operator==(const Failure&) const = default;
};

struct PlantState {
  quint64 sequence = 0;  ///< events folded so far
  qint64 startedMs = 0;  ///< when this console began to hear the plant
  qint64 heardMs = 0;    ///< when the plant was last heard
  bool linked = false;   ///< the session with the site's daemon stands
  qint64 linkChangedMs = 0;
  QString linkReason;
  bool serving = true;  ///< false: the site has no quorum
  qint64 servingChangedMs = 0;
  QList<std::pair<int, QString>> suspects;  ///< sites that its daemon does not hear, and why
  bool recorded = false;                    ///< a recording plays: no commands
  int atSite = 0;                           ///< the site whose daemon this console uses
  int firstSite = 0;                        ///< the one that it tries first; 0: not known
  PlantInfo plant;
  quint64 siteView = 0;
  HostTable hosts;
  QList<SiteState> sites;
  QList<GroupState> groups;
  QList<NewsRow> news;
  LotList lots;
  QString lotsUnknown;  ///< why scheduling tells no lots now, as it is starting; empty: it does
  Forecast outlook;
  Figures figures;
  qint64 plantBeganMs = 0;  ///< UTC of the plant time 0, by its clock; 0: not known yet
  QList<FigurePoint> trend;
  QList<Request> requests;
  QList<SensorInfo> sensors;
  AlarmTable alarms;
  AlarmHistory alarmHistory;
  AlarmFlood alarmFlood;
  ClockAccuracy clock;
  QList<CommandRecord> commands;        ///< of this console
  QList<CommandRecord> othersCommands;  ///< out of the plant's record, oldest first
  PersonInfo person;
  int logInsAnswered = 0;
  QString logInFault;   ///< of the last answer; empty: it let the person in
  Foresight foresight;  ///< the latest
  QList<Failure> failures;
  Activity activity;       ///< postings
  MissedEvents missed;     ///< of the plant's record, when it was read last
  quint64 eventsLost = 0;  ///< dropped because this console could not keep up
  bool operator==(const PlantState&) const = default;
};

using PlantStatePtr = std::shared_ptr<const PlantState>;

/// Null if there is none; the pointer lives as long as the state.
const GroupState* findGroup(const PlantState& state, const QString& name);
const ServiceInfo* findService(const PlantState& state, const QString& name);
const SiteState* findSite(const PlantState& state, int site);
const Lot* findLot(const PlantState& state, const QString& name);
const SensorInfo* findSensor(const PlantState& state, const QString& name);
const PlantAlarm* findAlarm(const PlantState& state, const QString& name);
const Failure* findFailure(const PlantState& state, const QString& id);
/// Why the site is suspected to have failed, though it is in the view; empty: it is not.
QString suspicionOf(const PlantState& state, int site);
/// The configured name, or "site 3" if the plant file has none.
QString siteName(const PlantState& state, int site);
/// Returns the site number in a process id such as "2.7/5", or zero if there is none.
int siteOfProcess(const QString& process);

}  // namespace cohort::console

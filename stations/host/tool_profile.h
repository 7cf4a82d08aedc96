/// The vendor-specific settings that the plant needs to act as host for one tool model. Defaults
/// follow the SEMI standards; cohort_profile() describes Cohort's simulated stations. The file
/// format is described in docs/formats/tool-profile.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "stations/notation/step.h"
#include "stations/secs/secs1_options.h"

namespace cohort::stations {

/// Connection settings from the profile's [link] table.
struct LinkRules {
  std::uint16_t device = 0;
  Duration reply = seconds(45);          ///< HSMS reply timeout (T3).
  Duration separation = seconds(10);     ///< HSMS connect separation timeout (T5).
  Duration control = seconds(5);         ///< HSMS control transaction timeout (T6).
  Duration intercharacter = seconds(5);  ///< HSMS intercharacter timeout (T8).
  Duration linktest = seconds(60);
  /// If true, one member keeps the link open while the plant runs. If false, a member connects only
  /// for the duration of an order, and no events are received between orders.
  bool persistent = true;
  /// If true, the tool initiates the connection. It connects to the station's port on each host
  /// that runs the station's service.
  bool tool_connects = false;
  /// Offset from the main port to a second, read-only port. Zero if the tool has only one port.
  std::uint16_t readings_port = 0;
  bool counts_events = false;        ///< True if DATAID increases by one with each event.
  std::uint8_t greeting = 13;        ///< Function in stream 1 that establishes communication.
  std::uint8_t event_function = 11;  ///< Function in stream 6 with which the tool reports events.
  std::string encoding = {};  ///< The iconv name of the tool's text encoding. Empty if not set.
  std::optional<secs::Secs1Options> secs1 = {};  ///< Set if the tool uses SECS-I instead of HSMS.
  bool operator==(const LinkRules&) const = default;
};

enum class ClockFormat : std::uint8_t { k12Digits, k14Digits, k16Digits, kIso8601 };

/// The time that the host reports to the tool (S2F18), from the [clock] table.
struct ClockRules {
  std::string zone;  ///< A tz database name. Empty means UTC.
  ClockFormat format = ClockFormat::k16Digits;
  bool operator==(const ClockRules&) const = default;
};

/// Expected tool identity, from the [identity] table. A tool that does not match is rejected.
struct IdentityRules {
  std::string model;                    ///< Expected MDLN. Empty matches any model.
  std::optional<ToolId> name_variable;  ///< Variable that holds the station name.
  bool operator==(const IdentityRules&) const = default;
};

/// The formats in which numeric IDs are sent, from the [ids] table. Any format is accepted.
struct IdFormats {
  secs::Format variable = secs::Format::kU4;
  secs::Format event = secs::Format::kU4;
  secs::Format report = secs::Format::kU4;
  secs::Format alarm = secs::Format::kU4;
  secs::Format data = secs::Format::kU1;   ///< DATAID.
  secs::Format trace = secs::Format::kU1;  ///< TRID and REPGSZ.
  bool operator==(const IdFormats&) const = default;
};

/// A [[reports]] entry.
struct ReportRule {
  ToolId id = 0;
  std::vector<ToolId> variables;
  bool is_predefined = false;  ///< True if the tool defines and links the report itself.
  std::string key = {};        ///< The profile key that defines the report, such as "reports[2]".
  bool operator==(const ReportRule&) const = default;
};

/// The meaning of a tool event to the plant.
enum class Meaning : std::uint8_t {
  kNothing,
  kJobStarted,
  kJobComplete,
  kJobStopped,
  kJobAborted,
  kWaferDone,
  kCarrierArrived,
  kCarrierIdRead,
  kSlotMapRead,
  kCarrierReady,    ///< The carrier is ready to unload.
  kCarrierRemoved,  ///< The carrier was removed from its load port.
  kMeasured,
  kOffline,
  kLocal,
  kRemote,
  kRecipeChanged,
  kCarrierWaiting,  ///< The tool waits for the host to verify a carrier ID or slot map.
};

/// An [[events]] entry. If several entries have the same ID, the first one that applies is used.
struct EventRule {
  ToolId id = 0;
  std::optional<ToolId> report = {};
  Meaning means = Meaning::kNothing;
  EventFields fields = {};
  std::vector<ToolValue> success = {0};  ///< Values of `fields.result` that mean success.
  std::uint8_t at_port = 0;              ///< Load port that the event ID implies, or zero.
  /// If set, the entry applies only if this field contains one of `when_values`.
  std::optional<Field> when = {};
  std::vector<ToolValue> when_values = {};
  std::string run = {};  ///< Conversation to run if the event concerns one of the plant's jobs.
  std::string key = {};  ///< The profile key that defines the event, such as "events[2]".
  std::vector<ToolValue> skipped = {};  ///< Values of `fields.result` for a skipped wafer.
  bool operator==(const EventRule&) const = default;
};

/// A [[readings]] entry. The value is collected by a trace, or polled if the tool rejects the trace
/// request.
struct ReadingRule {
  ToolId variable = 0;
  std::string sensor;  ///< Sensor name, without the station prefix.
  std::string unit;
  double error = 0;                      ///< Half-width of the error interval.
  std::optional<ToolId> error_variable;  ///< ID of a variable whose value overrides `error`.
  std::string path = {};                 ///< Position of the reading within the variable's value.
  bool operator==(const ReadingRule&) const = default;
};

/// A [[states]] entry: a variable that reports the tool's availability. Unlisted values are treated
/// as unscheduled downtime.
struct StateRule {
  ToolId variable = 0;
  std::vector<ToolValue> up;
  std::vector<ToolValue> maintenance;
  bool operator==(const StateRule&) const = default;
};

/// An [[alarms]] entry in the profile.
struct AlarmRule {
  ToolId id = 0;
  std::uint8_t priority = 0;  ///< Alarm priority. Zero selects the plant's default priority.
  bool takes_down = false;
  bool operator==(const AlarmRule&) const = default;
};

enum class JobMethod : std::uint8_t {
  kProcessJob,     ///< SEMI E40: the job starts automatically once created.
  kControlJob,     ///< SEMI E94: a control job starts the process job.
  kRemoteCommand,  ///< 200 mm tools: PP-SELECT and START, sent in S2F41.
};
enum class MaterialFormat : std::uint8_t { kCarriers, kLots, kWafers };

/// Job settings from the profile's [job] table.
struct JobRules {
  /// How jobs are started. If unset, the plant creates a process job, and adds a control job if the
  /// process job stays queued.
  std::optional<JobMethod> by;
  MaterialFormat materials = MaterialFormat::kCarriers;
  /// Recipe or command parameters by name. job_parameters() in host/parameters.h expands values
  /// such as "{lot}", "B-{step}" and "<U4 {step}>".
  std::map<std::string, std::string> parameters;
  std::string select = "PP-SELECT";  ///< Remote command that selects the recipe, if any.
  std::string start = "START";       ///< Remote command that starts the job.
  /// The process state variable and its idle values, for jobs started by remote command. If unset,
  /// only an event can end the job.
  std::optional<ToolId> state;
  std::vector<ToolValue> idle;
  /// Maximum interval between job status queries. Zero disables polling.
  Duration poll = seconds(30);
  /// True if the tool keeps a job history, so that an unknown job ID means the job never started.
  bool keeps_history = false;
  /// True if jobs can be aborted only before they start, as is the case for vehicles.
  bool aborts_untouched = false;
  std::optional<ToolId> memory;  ///< Variable that changes when the job history is lost.
  /// Whether a tool without end events is assumed to have completed its job when it becomes idle.
  bool idle_means_complete = false;
  /// Whether a batch is complete only when end events have named every lot.
  bool end_names_all_lots = false;
  /// Length to which the tool truncates lot IDs, or zero if it does not.
  std::uint8_t max_lot_id_length = 0;
  /// Number of wafers that the tool measures in each lot, if it does not measure all of them.
  std::optional<std::uint8_t> measured_wafers;
  std::vector<ToolValue> not_found;  ///< The tool's own ERRCODE values for an unknown object.
  /// Maps the plant's quantity names to the names that the tool reports.
  std::map<std::string, std::string> quantity_names = {};
  bool count_wafers = true;  ///< Whether a wafer that the tool does not report holds its lot.
  /// Whether a wafer whose report may have been lost is in doubt, instead of unverified.
  bool hold_unverified = false;
  /// True if jobs that vehicles deliver need a known load port too. The edition sets it.
  bool needs_known_port = false;
  /// True if the list that `results` reads never has rows of an earlier job.
  bool clears_results = false;
  bool operator==(const JobRules&) const = default;
};

/// Carrier settings from the profile's [carriers] table.
struct CarrierRules {
  /// Number of load ports. If zero, carriers are delivered to the tool's area instead of a port.
  std::uint8_t ports = 0;
  bool notify = true;  ///< Whether to announce carriers (S3F17) before the job.
  bool bind = false;   ///< Whether to use Bind with a free port instead of CarrierNotification.
  bool auto_proceed = true;  ///< Whether to send ProceedWithCarrier once ID and slot map match.
  bool release = false;      ///< Whether to send CarrierRelease after the job.
  bool operator==(const CarrierRules&) const = default;
};

enum class RecipeMode : std::uint8_t {
  kNone,      ///< The tool's recipes are not checked.
  kCompare,   ///< The tool's recipe must match the approved body, if there is one.
  kDownload,  ///< The plant downloads its recipe to the tool.
};

/// Recipe settings from the profile's [recipes] table.
struct RecipeRules {
  RecipeMode manage = RecipeMode::kCompare;
  /// Maps the plant's recipe names to the tool's recipe names.
  std::map<std::string, std::string> names;
  std::optional<ToolId> checksum;  ///< Variable that changes whenever a recipe is modified.
  bool operator==(const RecipeRules&) const = default;
};

/// [transfers]: settings for a transfer controller (SEMI E82). Transfers are treated as jobs: they
/// use job events, in which `job` is the COMMANDID variable.
struct TransferRules {
  std::optional<ToolId> list;   ///< Variable that lists the current transfers.
  std::optional<ToolId> state;  ///< TSCState: 1 starting, 2 paused, 3 auto, 4 pausing
  /// Maps an area or load port ("T1:2") to the controller's port name.
  std::map<std::string, std::string> ports;
  std::uint16_t priority = 1;  ///< PRIORITY of every transfer.
  bool has_replace = true;     ///< Whether COMMANDINFO includes REPLACE = 0.
  bool operator==(const TransferRules&) const = default;
};

/// [simulation]: settings for a simulated station that emulates this tool.
struct SimulationRules {
  std::uint64_t id_offset = 0;  ///< Offset added to every variable, event and alarm ID.
  bool operator==(const SimulationRules&) const = default;
};

struct ToolProfile {
  std::string name;  ///< Display name, from the file name. Empty for the default profile.
  LinkRules link;
  IdentityRules identity;
  IdFormats ids;
  /// [online]: whether to send S1F17. If false, an operator switches the tool on-line.
  bool requests_online = true;
  std::vector<ReportRule> reports;
  std::vector<EventRule> events;
  std::vector<ReadingRule> readings;
  Duration sample_interval = seconds(1);
  std::vector<StateRule> states;
  std::vector<AlarmRule> alarms;
  JobRules job;
  CarrierRules carriers;
  RecipeRules recipes;
  TransferRules transfers;
  SimulationRules simulation;
  ClockRules clock;
  /// The profile's own conversations. steps_for() in config/standard_steps.h adds the defaults.
  StepTable steps;
  bool operator==(const ToolProfile&) const = default;
};

/// Returns true if carriers are announced to the tool before the job is sent.
bool announces_carriers(const ToolProfile& profile);

/// Returns the first event with the given meaning, or null.
const EventRule* find_event(const ToolProfile& profile, Meaning means);

/// Returns the profile of Cohort's simulated stations, including vehicles, stockers and transfer
/// controllers (stations/simulated/README.md).
ToolProfile cohort_profile(bool is_vehicle = false);

}  // namespace cohort::stations

/// What a service asks of a station. Between them lies SECS/GEM:
/// stations/adapters/station_client.h.
///
/// Single-threaded: every callback runs on the caller's own event loop, never from inside the call.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "stations/bake_trace.h"
#include "stations/job_results.h"
#include "stations/manual_request.h"
#include "stations/model/plant_time.h"
#include "stations/outage.h"

namespace cohort::stations {

struct ToolProfile;  // host/tool_profile.h

/// A batch of more than one product is a job of this product.
inline constexpr std::string_view kMixedProduct = "mixed";

/// The carrier that a lot is in.
struct LotCarrier {
  std::string id;
  std::uint32_t wafers = 0;   ///< bit 0: a wafer is in slot 1, and so on
  std::uint8_t port = 0;      ///< to which it was brought; 0: it is not known
  bool is_announced = false;  ///< the station may have been told that it comes
  std::map<std::uint8_t, std::string> wafer_ids = {};  ///< The IDs that the plant knows, by slot.
  bool operator==(const LotCarrier&) const = default;
};
inline constexpr std::uint32_t kFullCarrier = (1U << 25) - 1;
/// The recipes of a stocker's jobs, which take no time: carriers come in, or leave for a station.
inline constexpr std::string_view kStoreCarriers = "store";
inline constexpr std::string_view kRetrieveCarriers = "retrieve";

/// What the recipe requires of the values of one quantity.
struct QuantitySample {
  /// Number of wafers to measure in each lot. Zero if the recipe leaves that to the tool's profile.
  std::uint8_t wafers = 0;
  bool needs_sites = false;  ///< True if a wafer's values must not be averaged.
  bool operator==(const QuantitySample&) const = default;
};

/// The wafers that a job must report, if its tool reports single wafers.
enum class WaferCheck : std::uint8_t {
  kNone,  ///< The plant does not record wafer outcomes.
  kAll,
  kSample,  ///< A metrology tool need not touch every wafer.
};

/// One job at one station. A job is started at most once in the station's whole life: neither its
/// key nor a step of one of its lots is ever accepted a second time, unless the lot was sent back.
struct Job {
  std::string key;  ///< the order's; chosen by the asker, unique in the plant
  std::string station;
  std::uint16_t step = 0;  ///< on the lots' route, from 1; for a move the step that it leads to
  std::vector<std::string> lots;
  std::vector<std::uint16_t> passes;  ///< of each lot, how often it was sent back; empty: none was
  std::string product;                ///< or kMixedProduct
  std::string recipe;                 ///< for a move only people read it
  std::string from;                   ///< moves only: areas
  std::string to;
  std::string from_port = {};  ///< moves only: "T1:2" is load port 2 of "T1"; empty: none
  std::string to_port = {};
  /// Of the approved recipe that the station has to hold (recipe_version()); empty: any.
  std::string recipe_version = {};
  /// Of each lot; empty: full ones that are named after the lots. The station looks whether it is
  /// so, and does not remember it.
  std::vector<LotCarrier> carriers = {};
  /// Names of the quantities that the recipe measures, for the host's use. Unset if the recipe is
  /// unknown, or the plant stores only wafer means.
  std::optional<std::vector<std::string>> quantities = {};
  /// True if a person has loaded the carriers, so that only LotCarrier::port says where they are.
  bool is_hand_loaded = false;
  std::vector<QuantitySample> samples = {};  ///< One for each of `quantities`, or empty.
  WaferCheck wafer_check = WaferCheck::kNone;

  LotCarrier carrier_of(std::size_t lot) const {
    return lot < carriers.size() ? carriers[lot] : LotCarrier{lots[lot], kFullCarrier};
  }
  std::uint16_t pass_of(std::size_t lot) const { return lot < passes.size() ? passes[lot] : 0; }
  bool operator==(const Job&) const = default;
};

enum class StartOutcome : std::uint8_t {
  kStarted,
  kRefusedDuplicate,  ///< this key, or one of its (lot, step) pairs, was started before; counted
  kRefusedBusy,       ///< not now: another job is on the machine, or it is down, or holds another
                      ///< version of the recipe
  kRefusedInvalid,    ///< the machine cannot do such a job; the reason says why
};
/// "started", "refused-duplicate", "refused-busy", "refused-invalid".
std::string_view to_string(StartOutcome outcome);
/// Returns the cause (secs/tool_causes.h) of a refused start.
const char* refusal_cause(StartOutcome outcome);

enum class JobState : std::uint8_t {
  kUnknown,
  kRunning,
  kCompleted,
  kWithdrawn,  ///< a vehicle's: over before it had touched the carriers
  kStopped,    ///< ended early at the station, in good order: some wafers may be processed
  kAborted,    ///< broken off at the station
};
/// "unknown", "running", "completed", "withdrawn", "stopped", "aborted".
std::string_view to_string(JobState state);

/// The value measured on one wafer, or the mean if the tool reported several.
struct WaferValue {
  std::string lot;        ///< Empty if the tool did not say which lot of a batch it measured.
  std::uint8_t slot = 0;  ///< Zero if the tool did not identify the slot.
  double value = 0;
  bool operator==(const WaferValue&) const = default;
};

/// A lot for which fewer wafers were reported than the tool measures.
struct MissingValues {
  std::string lot;
  std::uint16_t received = 0;
  std::uint16_t expected = 0;
  bool operator==(const MissingValues&) const = default;
};

/// What the station remembers of a key. Unknown: it never started it, or `forgets` what is over.
struct JobStatus {
  std::string key;
  JobState state = JobState::kUnknown;
  PlantTime started_ms = 0;              ///< this and the next two: 0 if the station does not say
  PlantTime completed_ms = 0;            ///< running: when it will complete
  PlantTime setup_ms = 0;                ///< of it, spent on a set-up
  std::uint32_t duplicates_refused = 0;  ///< starts of this key that were refused as duplicates
  std::optional<double> measured = {};   ///< once completed, if the recipe measures a value
  BakeTrace baked = {};                  ///< once completed, of a track
  /// UTC in ns: the beginning of the station's memory; 0: unknown. Another value than before: it
  /// has lost its memory, and what it does not know may have been done all the same.
  std::int64_t memory_since_ns = 0;
  /// The station removes jobs that are over (SEMI E40 allows it): one that it does not know may
  /// have been done. Equipment::look_at_materials() may say more.
  bool forgets = false;
  std::string reason = {};  ///< Why the job was stopped or aborted, or is unknown. May be empty.
  /// The first quantity of a completed job, by wafer. `measured` is the mean of that quantity.
  std::vector<WaferValue> wafer_values = {};
  /// Set whenever the profile describes measurements, even if this recipe measures nothing.
  std::vector<MissingValues> missing_values = {};
  /// Time since the earliest moment at which the job can have ended. Set only by
  /// Equipment::await_completion(), for a station that reports no times.
  Duration max_end_age = {};
  JobResults results = {};  ///< Wafer outcomes and measurements of a completed job.
  /// digest_wafer_id() of each reported ID that contradicts LotCarrier::wafer_ids, by lot. The lot
  /// is empty if it is unknown.
  std::set<std::pair<std::string, std::uint64_t>> stray_wafers = {};
  bool operator==(const JobStatus&) const = default;
};

struct StartReply {
  StartOutcome outcome = StartOutcome::kStarted;
  std::string reason;  ///< refused: in words
  JobStatus status;    ///< of the key, after the call
  bool operator==(const StartReply&) const = default;
};

/// What happened to a job at the station, or to the station itself.
struct EquipmentEvent {
  enum class Kind : std::uint8_t { kStarted, kCompleted, kRefused, kDown, kUp };
  Kind kind = Kind::kStarted;
  Job job;
  StartOutcome outcome = StartOutcome::kStarted;  ///< refused: how
  JobStatus status;
  std::optional<Outage> outage = std::nullopt;  ///< down: which
  PlantTime at_ms = 0;                          ///< down and up
  bool operator==(const EquipmentEvent&) const = default;
};

/// One value of one sensor of a station.
struct Reading {
  std::string station;
  std::string sensor;  ///< "temperature", "pressure", "flow"
  std::string unit;    ///< "degC", "Pa", "sccm"
  double value = 0;
  double error = 0;       ///< half-width: the true value lies within value +- error
  PlantTime at_ms = 0;    ///< on the plant clock
  WallTime wall;          ///< UTC, on the station's host clock
  Duration wall_error{};  ///< half-width of `wall`
  bool operator==(const Reading&) const = default;
};

/// What keeps a station from doing what it was asked.
struct Obstacle {
  std::string key;  ///< of the job that waits; empty: all jobs of this station do
  /// For people, with the message that was refused: "it refuses recipe OXIDE_R7 (S7F4: ACKC7 5,
  /// mode unsupported)". Empty: the obstacle is gone.
  std::string text;
  /// That waits at its load port until Equipment::decide() has been called; empty: none does.
  std::string carrier = {};
  std::string cause = {};  ///< See secs/tool_causes.h. Empty if the obstacle is gone.
  bool operator==(const Obstacle&) const = default;
};

/// How far a job's carriers and wafers have come, as their own states say (SEMI E87, E90).
enum class Progress : std::uint8_t {
  kUnclear,    ///< the station does not say, or does not have them
  kUntouched,  ///< all carriers are there, and no wafer was taken out
  kBegun,
  kProcessed,  ///< all wafers are
};
/// "unclear", "untouched", "begun", "processed".
std::string_view to_string(Progress progress);

struct Materials {
  Progress progress = Progress::kUnclear;
  /// Of wafers that were begun with, for people: "slots of C0001: processed 1-4; aborted 5". Empty:
  /// the station does not say.
  std::string wafers = {};
  bool operator==(const Materials&) const = default;
};

/// What happens to a carrier at a station's load ports.
struct CarrierNews {
  enum class Kind : std::uint8_t { kArrived, kReadyToUnload, kRemoved };
  Kind kind = Kind::kArrived;
  std::string carrier;    ///< empty: it is not known
  std::uint8_t port = 0;  ///< 0: it is not known
  bool operator==(const CarrierNews&) const = default;
};

/// What a station says by itself, or through its standing link. Each may be empty.
struct StationHandlers {
  /// The station is reached, or cannot be although it should: why. Once for each change.
  std::function<void(bool is_up, const std::string& reason)> on_link = nullptr;
  /// Whenever an obstacle comes, changes or goes.
  std::function<void(const Obstacle&)> on_obstacle = nullptr;
  /// Samples of one moment. A station without a plant clock has at_ms 0.
  std::function<void(const std::vector<Reading>&)> on_readings = nullptr;
  /// All its alarms once the link is new, and each that changes.
  std::function<void(const std::string& alarm, const std::string& text, bool is_set)> on_alarm =
      nullptr;
  /// Once the link is new, and whenever it changes: kConditionUp and so on of station_words.h.
  std::function<void(std::uint8_t condition)> on_condition = nullptr;
  std::function<void(const CarrierNews&)> on_carrier = nullptr;
  /// For people: the station has sent what no host can expect, which is named. The link goes on.
  std::function<void(const std::string& text)> on_strange = nullptr;
  /// For people: the station refuses something, or does what it should not, and no job waits for
  /// it.
  std::function<void(const std::string& text)> on_remark = nullptr;
  /// Receives a text that an operator has entered at the tool (S10F1).
  std::function<void(const std::string& text)> on_terminal_text = nullptr;
};

/// One lot's part in a job that a tool has started.
struct RecordedStep {
  std::uint64_t number = 0;  ///< position of the job among all jobs of the tool, from 1
  std::string key;
  std::string lot;
  std::string product;
  std::uint16_t step = 0;
  std::uint16_t pass = 0;
  bool operator==(const RecordedStep&) const = default;
};
inline constexpr std::size_t kMaxRecordedSteps = 2'000;

/// A station's own account of its work and contents.
struct StationRecords {
  std::int64_t memory_since_ns = 0;  ///< as in JobStatus
  std::uint64_t jobs_started = 0;
  std::vector<RecordedStep> steps = {};       ///< a tool's last kMaxRecordedSteps, oldest first
  std::vector<std::string> stored_lots = {};  ///< the inventory of a stocker
  bool operator==(const StationRecords&) const = default;
};

/// A tool's reply to a ManualRequest.
struct ToolReply {
  std::string sml = {};        ///< Empty if the request asked for no reply.
  std::string rejection = {};  ///< The meaning of the reply's error code; empty if it has none.
};

class Equipment {
 public:
  virtual ~Equipment() = default;

  /// Runs the steps that precede the start command, which may take minutes but process no wafers.
  /// Returns false, and never calls back, if start() needs no separate preparation. Set
  /// `is_resumed` if another member may have left the job half prepared. Call this before each
  /// start(). Errors: kInvalidArgument (the tool refuses the job), kRefused (hold the lots for an
  /// operator); any other code means try again.
  virtual bool prepare(const Job& /*job*/, bool /*is_resumed*/,
                       std::function<void(Result<void>)> /*done*/) {
    return false;
  }
  /// Drops a job whose end will not be awaited. Undoes its preparation unless it may have started.
  virtual void abandon(const std::string& /*key*/) {}

  /// Asks the station to start a job. Errors: kOutcomeUnknown (the link broke or the answer is
  /// late: it may or may not have started; query before doing anything else), kClosed (no link; it
  /// was not sent), kLimit (too many calls outstanding; not sent).
  virtual void start(const Job& job, std::function<void(Result<StartReply>)> done) = 0;

  /// Makes sure that the station holds exactly this body (stations/host/recipe_body.h) under the
  /// recipe's name: compares, gives it the body if it has another one or none, and compares again.
  /// What was compared before is not asked again as long as the station's recipes have not changed.
  /// A body belongs to its tool: whether it may be given one is for the caller to decide
  /// (services/running/station_service/approved_recipe.h). Errors: kInvalidArgument (it does not
  /// take it: why), kRefused (it manages no recipes at all, which is asked once: why), kClosed,
  /// kTimedOut, kLimit; safe to repeat.
  virtual void hold_recipe(const std::string& name, const std::string& body,
                           std::function<void(Result<void>)> done) = 0;
  /// The body that the station holds under that name; empty: none. Errors: kRefused (it manages no
  /// recipes: why), kMalformed (what it gives is no recipe), kClosed, kTimedOut, kLimit.
  virtual void read_recipe(const std::string& name,
                           std::function<void(Result<std::optional<std::string>>)> done) = 0;

  /// Asks what the station knows of a key. Errors: kClosed, kTimedOut, kLimit; safe to repeat.
  virtual void query(const std::string& key, std::function<void(Result<JobStatus>)> done) = 0;

  /// Calls back once, when the job of this key is completed (soon, if it already is), however often
  /// the link breaks meanwhile; or with state unknown, if the station does not know it. Returns an
  /// id for stop_waiting().
  virtual std::uint64_t await_completion(const std::string& key,
                                         std::function<void(JobStatus)> done) = 0;
  virtual void stop_waiting(std::uint64_t id) = 0;

  /// Reads the station's records. Returns false, and never calls back, if the station is known to
  /// keep none. Errors: kRefused (it turned out to keep none), and those of query().
  virtual bool read_records(std::function<void(Result<StationRecords>)> /*done*/) { return false; }

  /// Sends a person's request once. Returns false, and never calls back, if the station does not
  /// use SECS/GEM. Errors: kTimedOut, kOutcomeUnknown and kMalformed if the tool may have executed
  /// the request; any other code if it has not.
  virtual bool send_request(const ManualRequest& /*request*/,
                            std::function<void(Result<ToolReply>)> /*done*/) {
    return false;
  }
  /// Asks the tool to abort the job if it is still running; await_completion() reports the end.
  /// Returns false, and never calls back, if the station cannot abort jobs. Errors: kRefused (the
  /// tool rejects the request); any other code means try again.
  virtual bool abort_job(const std::string& /*key*/, std::function<void(Result<void>)> /*done*/) {
    return false;
  }

  // ---- equipment with a standing link (ToolProfile::link.stays)

  /// True: this member of the service holds the station's one link from now on, whether or not
  /// there is work, and makes it again whenever it breaks. Exactly one member may. False: it lets
  /// go at once, and does not come back: calls end by kClosed (those under way by kOutcomeUnknown),
  /// and what is awaited waits until the link is kept again. Until the first call, and always with
  /// a station whose link does not stay, the link is there as long as there is work.
  virtual void keep_link(bool /*is_kept*/) {}
  /// True keeps a link that is not persistent open for a while after its last use. Changing to
  /// false closes an idle link at once.
  virtual void set_linger(bool /*lingers*/) {}
  /// Suspends or resumes the link. Suspending closes it at once, so that another member can
  /// connect. While it is suspended, calls and waits behave as after keep_link(false).
  virtual void set_suspended(bool /*is_suspended*/) {}
  virtual void listen(StationHandlers /*handlers*/) {}
  /// How it is talked to, until the next call. Null: the plant file does not say, and the station
  /// has not been reached yet.
  virtual const ToolProfile* profile() const { return nullptr; }
  /// What the states of the job's carriers and wafers say, for a job that the station does not know
  /// any more. Errors: as query(); safe to repeat.
  virtual void look_at_materials(const Job& job, std::function<void(Result<Materials>)> done) = 0;
  /// Another member has started this job, or may have: from now on its carriers are accepted here
  /// if they are as expected, and what the station says of its lots is said of this job.
  virtual void take_over(const Job& /*job*/) {}
  /// Tells the station that the carrier is on its way to that load port; or, if not `comes`, that
  /// it does not come any more. What the station knows already is not said. One that does not say
  /// what it knows is told what LotCarrier::is_announced does not say. Requires: it is told of
  /// carriers (announces_carriers() of its profile). Errors: kInvalidArgument (it refuses that:
  /// why), and those of query(); safe to repeat with is_announced.
  virtual void announce(const LotCarrier& carrier, bool comes,
                        std::function<void(Result<void>)> done) = 0;
  /// What a person has decided on a carrier that waits (Obstacle::carrier): it is taken as it is,
  /// or goes. Errors: kInvalidArgument (the station refuses: why), and those of query().
  virtual void decide(const std::string& carrier, bool is_accepted,
                      std::function<void(Result<void>)> done) = 0;

  // ---- vehicles

  /// The vehicle's area as soon as it is free. Errors: as query().
  virtual void locate(std::function<void(Result<std::string>)> done) = 0;
  /// Asks the vehicle to end a job early: before it has fetched the carriers it stops there and
  /// leaves them, afterwards it brings them to their end. Its end is reported as its completion.
  /// For a job that is over or never was it has no effect. Errors: as query(); safe to repeat.
  virtual void withdraw(const std::string& key, std::function<void(Result<void>)> done) = 0;
  /// Calls back with the areas that the vehicle has come to with this job, in their order, whenever
  /// there is one more; what it has passed while the link was down comes afterwards. Requires: the
  /// job's completion is waited for. Returns an id for stop_waiting().
  virtual std::uint64_t follow(
      const std::string& key,
      std::function<void(const std::vector<std::string>& areas)> on_area) = 0;
};

}  // namespace cohort::stations

/// A lot and its state machine (services/plant_book/README.md holds the same table).
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "services/catalog/hold_kind.h"
#include "services/plant_book/types/enums.h"
#include "services/plant_book/types/past_restriction.h"
#include "services/plant_book/types/wafer_past.h"
#include "services/plant_book/types/words.h"
#include "stations/model/plant_time.h"
#include "stations/wafer_outcome.h"

namespace cohort::services::dispatch {

using catalog::HoldCause;
using catalog::HoldKind;
using stations::PlantTime;

enum class LotState : std::uint8_t {
  kAwaitingMove,  ///< in an area in which it has no steps left to do
  kMoving,        ///< a transporter has the order
  kWaiting,       ///< in the area of its next step
  kReserved,      ///< a station has the order; not known to have started
  kProcessing,    ///< the station has started
  kHeld,          ///< it stays as it is until the hold is released
  kFinished,
  kCancelled,
  kScrapped,  ///< no wafer is left
  kMerged,    ///< its wafers are in another lot
};
constexpr auto words(LotState) {
  return std::to_array<std::string_view>({"awaiting-move", "moving", "waiting", "reserved",
                                          "processing", "held", "finished", "cancelled", "scrapped",
                                          "merged"});
}
inline constexpr std::size_t kLotStates = words(LotState{}).size();

enum class LotEvent : std::uint8_t {
  kMoveOrdered,
  kMoved,
  kMovedOut,
  kStepOrdered,
  kStepStarted,
  kStepDone,
  kNeverStarted,    ///< the order failed before anything happened
  kOutcomeUnknown,  ///< the order failed and something may have happened: a person decides
  kHold,
  kCancel,
  kScrap,
  kMerge,
};
inline constexpr std::size_t kLotEvents = 12;

/// The state table; empty: the event is illegal in this state. A held lot goes back, on release, to
/// the state that it was held in (Lot::held_in), which is no event of the table.
std::optional<LotState> next_state(LotState state, LotEvent event);

/// One wafer, and its place in the carrier.
struct Wafer {
  std::uint64_t lot = 0;    ///< serial of the lot in which it came into the plant
  std::uint8_t number = 0;  ///< there, from 1
  std::uint8_t slot = 0;    ///< from 1
  bool operator==(const Wafer&) const = default;

  /// Compares identity, ignoring the slot.
  bool is_same(const Wafer& other) const { return lot == other.lot && number == other.number; }
};

struct MeasuredWafer {
  /// The wafer and the slot that it occupied. `lot` and `number` are zero if it was not identified.
  Wafer wafer;
  double value = 0;
  bool operator==(const MeasuredWafer&) const = default;
};

/// A step's measurements by wafer. Empty without feature::kWaferValues.
struct StepValues {
  /// The lot's own values, then those of an unknown lot: up to LotValues::kMaxValues of each.
  std::vector<MeasuredWafer> wafers;
  std::uint32_t missing = 0;  ///< Number of expected values that did not arrive.
  std::uint32_t omitted = 0;  ///< Number of received values that are not in `wafers`.
  bool operator==(const StepValues&) const = default;
};

struct SiteValue {
  std::uint16_t site = 0;  ///< Zero if the site was not identified.
  double value = 0;
  bool operator==(const SiteValue&) const = default;
};

struct WaferValues {
  Wafer wafer;  ///< As in MeasuredWafer.
  std::vector<SiteValue> sites;
  bool operator==(const WaferValues&) const = default;
};

/// All values of one quantity that a step measured, with the limits that applied to them.
struct QuantityValues {
  std::string name;
  std::string unit;
  std::optional<double> low;
  std::optional<double> high;
  std::vector<WaferValues> wafers;
  std::uint32_t missing = 0;            ///< Number of expected values that did not arrive.
  std::optional<double> mean_low = {};  ///< See stations::WaferRules.
  std::optional<double> mean_high = {};
  std::optional<double> max_range = {};
  bool operator==(const QuantityValues&) const = default;
};

/// What a job did to one wafer, according to its tool.
struct WaferRecord {
  Wafer wafer;  ///< The wafer, and the slot that it occupied.
  stations::WaferOutcome outcome = stations::WaferOutcome::kProcessed;
  bool operator==(const WaferRecord&) const = default;
};

/// The wafers whose outcome in the lot's last job needs a person's decision.
struct UnresolvedWafers {
  std::vector<WaferRecord> wafers;
  std::uint16_t step = 0;  ///< The job's step, pass and station.
  std::uint16_t pass = 0;
  std::string station;
  std::uint32_t hold = 0;  ///< Number of their hold; zero if they share a hold with other reasons.
  bool operator==(const UnresolvedWafers&) const = default;
};

enum class MaterialKind : std::uint8_t { kReticle, kBottle, kBatch };
constexpr auto words(MaterialKind) {
  return std::to_array<std::string_view>({"reticle", "bottle", "batch"});
}

struct Material {
  MaterialKind kind = MaterialKind::kReticle;
  std::string name;
  std::string substance = {};  ///< The material that a batch consists of, such as "HPR504".
  bool operator==(const Material&) const = default;
};

/// The facts that make a history entry self-contained. Empty without feature::kCompleteHistory.
struct StepDetails {
  std::string operation;  ///< Empty if the step has no label.
  std::string recipe;
  std::string recipe_version;       ///< Empty unless a job was dispatched.
  std::string user;                 ///< Empty if the plant acted by itself, or the user is unknown.
  std::int64_t started_utc_ms = 0;  ///< Unix time; zero if unknown.
  std::int64_t completed_utc_ms = 0;
  std::vector<Material> materials;
  std::string started_by = {};  ///< The user who tracked the lot in, if any.
  /// stations::content_version() of a dispatched step. Empty without feature::kOperationIdentity.
  std::string content_version = {};
  bool operator==(const StepDetails&) const = default;
};

/// One step that was done or skipped, once on each pass.
struct StepRecord {
  std::uint16_t step = 0;
  std::uint64_t order = 0;
  std::string station;
  PlantTime started_ms = 0;
  PlantTime completed_ms = 0;
  bool short_batch = false;
  std::uint16_t pass = 0;                         ///< the lot's at that time
  std::optional<double> measured = std::nullopt;  ///< Mean of the lot's values.
  StepValues values = {};
  std::string skip_reason = {};
  StepDetails details = {};
  std::vector<QuantityValues> quantities = {};  ///< Empty without feature::kNamedValues.
  std::vector<WaferRecord> outcomes = {};       ///< Empty unless the tool reports single wafers.
  bool operator==(const StepRecord&) const = default;

  /// Returns true if no tool ran the step. `order` is then zero, and the two times are equal.
  bool is_skipped() const { return station.empty(); }
};

/// The numbers are stored, so new kinds go at the end.
enum class NoteKind : std::uint8_t {
  kComment,
  kHold,
  kRelease,
  kWaiver,         ///< A person accepted a bad or missing result, or lifted a restriction.
  kCorrection,     ///< A rework, route change, dedication or resolved outcome.
  kUnfinishedJob,  ///< A job that may have touched the wafers without completing its step.
  kVoid,           ///< An undone track-out, which voids the step records just before the note.
  kSplit,
  kMerge,
  kScrap,
  kAmendment,  ///< A corrected version of an earlier step record.
  kShipment,
};
constexpr auto words(NoteKind) {
  return std::to_array<std::string_view>({"comment", "hold", "release", "waiver", "correction",
                                          "unfinished-job", "void", "split", "merge", "scrap",
                                          "amendment", "shipment"});
}

/// An entry of a lot's history other than a step.
struct LotNote {
  NoteKind kind = NoteKind::kComment;
  std::uint32_t history_size =
      0;                   ///< Number of step records before the note, archived ones included.
  std::uint16_t step = 0;  ///< The lot's next step.
  PlantTime at_ms = 0;
  std::uint32_t hold = 0;  ///< Number of the hold that was placed or released; otherwise zero.
  std::string station;     ///< The station involved, if any.
  std::string text;        ///< The comment, or what happened.
  std::string reason;      ///< The reason that a person gave for a decision.
  StepDetails details;     ///< Details of `step`, with the note's user and time.
  std::uint32_t void_records = 0;  ///< Number of step records that a kVoid note voids.
  /// The record that a kAmendment note puts in the place of the one at `amended_position`.
  std::vector<StepRecord> amended = {};
  std::uint32_t amended_position = 0;
  bool operator==(const LotNote&) const = default;

  /// Returns true if the note voids the step record at this position in the lot's history.
  bool voids(std::uint32_t position) const {
    return position < history_size && position + void_records >= history_size;
  }
};

/// The lot has to begin with a step in time (stations::QueueLimit).
struct QueueTimer {
  std::uint16_t from_step = 0;
  std::uint16_t to_step = 0;
  PlantTime until_ms = 0;
  PlantTime warn_ms = 0;  ///< people are warned from now on
  bool operator==(const QueueTimer&) const = default;
};

/// Why a lot is not to go on: it does when none of its holds is left that has begun.
struct Hold {
  std::uint32_t number = 0;  ///< among those that the lot has
  std::string reason;
  std::uint16_t at_step = 0;  ///< it begins when the lot has come to this step; 0: at once
  /// Unset for a hold that was placed without feature::kHoldKinds. Read it with hold_cause().
  std::optional<HoldCause> cause = std::nullopt;
  bool operator==(const Hold&) const = default;
};

/// An order of the lot's with an unknown outcome, until a person reports it.
struct OpenQuestion {
  std::uint64_t order = 0;  ///< 0: there is none
  std::string station;
  std::string to;          ///< of a move: the lot's place if it was done
  std::uint32_t hold = 0;  ///< that it keeps
  bool operator==(const OpenQuestion&) const = default;
};

/// The tools that have a load port for the lot's carrier (load_ports.h); empty: none has.
struct LotPorts {
  std::string at;     ///< it stands on that port
  std::string ahead;  ///< it is on its way there; or was, if the outcome of its move is unknown
  std::string lost;   ///< it was to be processed by this one, which could not take it any more
  bool operator==(const LotPorts&) const = default;
};

/// What a lot has done before its history begins; the archives have it.
struct EarlierSteps {
  std::uint32_t steps = 0;      ///< how many
  std::uint16_t last_step = 0;  ///< the last of them, and its pass
  std::uint16_t last_pass = 0;
  std::set<std::string> stations;  ///< of a lot of test wafers: where they were done
  std::uint32_t notes = 0;         ///< Number of archived notes.
  /// Times of the last archived step. Set only when the archive takes all of the lot's steps.
  PlantTime last_started_ms = 0;
  PlantTime last_completed_ms = 0;
  bool operator==(const EarlierSteps&) const = default;
};

/// The most recent merge of a wafer. Its steps before the merge are those it had in the source lot.
struct WaferMerge {
  Wafer wafer;  ///< with its slot in the source lot
  std::string source;
  std::uint64_t source_serial = 0;
  std::uint32_t history_size = 0;  ///< steps that the receiving lot had completed by then
  bool operator==(const WaferMerge&) const = default;
};

struct WaferScrap {
  Wafer wafer;
  std::uint16_t step = 0;          ///< the lot's next step
  std::uint32_t history_size = 0;  ///< steps that the lot had completed by then
  PlantTime at_ms = 0;
  std::string reason;
  /// The station at which `step` was in progress. Empty if the wafer was scrapped between steps.
  std::string station = {};
  bool operator==(const WaferScrap&) const = default;
};

/// The wafers whose history differs from their lot's.
struct Genealogy {
  std::vector<WaferMerge> merges;  ///< at most one per wafer; a split moves it with the wafer
  std::vector<WaferScrap> scraps;
  bool operator==(const Genealogy&) const = default;

  bool empty() const { return merges.empty() && scraps.empty(); }
};

/// A lot's state under the rules of its route (docs/rules/process.md). With
/// feature::kDerivedRules, only update_rules() writes the fields other than `skipped_steps`.
struct LotFlow {
  PlantTime wait_until_ms = 0;  ///< End of the current timed wait; zero if there is none.
  std::map<std::uint16_t, std::string> dedications;  ///< Required tool, by step.
  std::map<std::uint16_t, std::uint16_t> reworks;    ///< Rework count, by inspection step.
  std::vector<QueueTimer> counted_timers;            ///< Timers of Route::counted_limits.
  std::uint32_t skipped_steps = 0;  ///< Number of skipped steps, including archived ones.
  bool operator==(const LotFlow&) const = default;
};

/// The ID that is marked on a wafer.
struct WaferId {
  std::uint64_t lot = 0;  ///< As in Wafer.
  std::uint8_t number = 0;
  std::string id;
  bool operator==(const WaferId&) const = default;
};

/// The fab's own IDs of a lot's box and wafers. Empty without feature::kLotImport.
struct LotIds {
  std::string box;              ///< Empty if the plant's carrier name applies.
  std::vector<WaferId> wafers;  ///< Includes the wafers that were scrapped in this lot.
  bool operator==(const LotIds&) const = default;

  /// Returns the wafer's ID, or an empty string if it has none.
  std::string_view find(const Wafer& wafer) const {
    for (const WaferId& each : wafers) {
      if (each.lot == wafer.lot && each.number == wafer.number) return each.id;
    }
    return {};
  }
};

struct Shipment {
  PlantTime at_ms = 0;
  std::int64_t utc_ms = 0;
  std::string recipient;
  std::string reference;
  std::string user;
  bool operator==(const Shipment&) const = default;
};

/// What reports and shipping need to know of a lot. Empty without feature::kLotRecords.
struct LotFacts {
  std::map<std::string, std::string> attributes;
  std::int64_t started_utc_ms = 0;  ///< Unix time; zero if unknown.
  std::int64_t closed_utc_ms = 0;   ///< The date of out_time().
  /// Set if the lot finished with the track-out of its last step, which can be entered late.
  std::optional<PlantTime> tracked_out_ms;
  std::uint8_t started_wafers = 0;  ///< Zero if unknown.
  std::uint8_t closed_wafers = 0;   ///< Includes those that were scrapped after the finish.
  bool is_imported = false;
  /// True from the finish to the shipment, with strict::kShipments. Such a lot takes holds.
  bool awaits_shipment = false;
  bool has_amendments = false;  ///< True if the history has a kAmendment note.
  std::optional<Shipment> shipment;
  bool operator==(const LotFacts&) const = default;
};

struct Lot {
  std::string id;
  std::uint64_t serial = 0;  ///< order of release: ties are broken by it
  std::string product;
  std::vector<Wafer> wafers;  ///< by slot
  std::uint32_t carrier = 0;  ///< its own; of a lot that is over, the last one
  std::string parent;         ///< that it was split from; empty: none
  std::string into;           ///< of a merged lot: where its wafers are
  LotState state = LotState::kAwaitingMove;
  LotState held_in = LotState::kAwaitingMove;  ///< of a held lot: the state in which it goes on
  std::vector<Hold> holds;  ///< a lot with an order is held when the order is over
  std::string end_reason;   ///< of a cancelled, scrapped or merged lot
  std::uint16_t step = 1;   ///< the next one; after the last, the one that leads out
  std::uint16_t pass = 0;   ///< number of reworks, route changes and repeated steps
  /// The version of its product's route that it is on (Book::earlier_routes); 0: the present one.
  std::uint32_t route = 0;
  std::vector<std::uint16_t> rerouted;  ///< the passes that began on another version of the route
  Priority priority = Priority::kNormal;
  PlantTime due_ms = 0;
  std::string area;
  LotPorts ports;
  std::uint64_t order = 0;  ///< outstanding; 0: none
  PlantTime since_ms = 0;   ///< when it entered its state
  PlantTime released_ms = 0;
  PlantTime finished_ms = 0;  ///< or cancelled
  Genealogy genealogy;
  EarlierSteps earlier;
  /// Steps 1, 2, 3...: each once on a pass, in order. They count in the version of the route that
  /// the lot was on.
  std::vector<StepRecord> history;
  std::vector<QueueTimer> timers;  ///< that run
  OpenQuestion question;           ///< of a held lot
  /// Orders that people say were not done: what they asked for may be begun again. The last ones.
  std::vector<std::uint64_t> undone;
  LotFlow flow;
  /// With feature::kDerivedRules, each wafer of an active lot is in exactly one group.
  std::vector<WaferGroup> groups = {};
  std::vector<LotNote> notes = {};  ///< Notes that are not archived yet, oldest first.
  std::uint32_t last_hold = 0;      ///< Highest hold number used so far.
  StepDetails job = {};  ///< Details of the step that is dispatched, or whose outcome is unknown.
  LotIds ids = {};
  UnresolvedWafers unresolved = {};
  std::vector<PastRestriction> past_holds = {};  ///< Those that a late entry can still overlap.
  LotFacts facts = {};
  bool operator==(const Lot&) const = default;
};

/// Returns when a closed lot really left the WIP. `finished_ms` is when the book learned of it.
inline PlantTime out_time(const Lot& lot) {
  return lot.facts.tracked_out_ms.value_or(lot.finished_ms);
}

/// Returns true if the lot has finished, and a hold prevents its shipment.
inline bool is_held_after_finish(const Lot& lot) {
  return lot.facts.awaits_shipment && !lot.holds.empty();
}

/// Replaces each step record with its latest corrected version. Requires: both lists are complete.
void apply_amendments(std::vector<StepRecord>& steps, const std::vector<LotNote>& notes);
/// Returns a flag for each of the first `steps` records, which is true if the record is void.
std::vector<bool> find_void_records(std::size_t steps, const std::vector<LotNote>& notes);

struct SplitLots {
  std::string parent;
  std::string child;
};
/// Returns the lots that a kSplit note names.
SplitLots lots_of_split(const LotNote& note);

/// Returns true if the archive has steps or notes of the lot.
inline bool has_archived_history(const Lot& lot) {
  return lot.earlier.steps > 0 || lot.earlier.notes > 0;
}

/// Returns the track-in time of the lot's last step record, or the lot's start if it has none.
inline PlantTime last_started_ms(const Lot& lot) {
  if (!lot.history.empty()) return lot.history.back().started_ms;
  return lot.earlier.steps > 0 ? lot.earlier.last_started_ms : lot.released_ms;
}

/// Returns the track-out time of the lot's last step record, or the lot's start if it has none.
inline PlantTime last_completed_ms(const Lot& lot) {
  if (!lot.history.empty()) return lot.history.back().completed_ms;
  return lot.earlier.steps > 0 ? lot.earlier.last_completed_ms : lot.released_ms;
}

/// Returns the number of the lot's step records, archived ones included.
inline std::uint32_t history_size(const Lot& lot) {
  return lot.earlier.steps + static_cast<std::uint32_t>(lot.history.size());
}

/// The moment by which the lot has to be at its most urgent step; none: no limit runs.
std::optional<PlantTime> deadline_of(const Lot& lot);

/// Returns a chart result without which the lot cannot start a step or finish, or null.
const PendingCheck* awaited_check(const Lot& lot);

/// True if a hold has begun: the lot is held, or will be when its order is over.
bool must_hold(const Lot& lot);
/// The reasons of the holds that have begun, for people.
std::string hold_text(const Lot& lot);
/// Errors: kCorrupt: steps that are missing, repeated within a pass or out of order.
Result<void> check_history(const Lot& lot);

/// True if the lot is at the place of its next step, for it.
inline bool waits_for_step(const Lot& lot) {
  const LotState state = lot.state == LotState::kHeld ? lot.held_in : lot.state;
  return state == LotState::kWaiting || state == LotState::kReserved ||
         state == LotState::kProcessing;
}
/// True while a station or transporter has an order for it.
inline bool is_ordered(LotState state) {
  return state == LotState::kMoving || state == LotState::kReserved ||
         state == LotState::kProcessing;
}
inline bool is_over(LotState state) {
  return state == LotState::kFinished || state == LotState::kCancelled ||
         state == LotState::kScrapped || state == LotState::kMerged;
}

}  // namespace cohort::services::dispatch

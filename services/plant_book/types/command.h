/// The commands to the plant's book. Commands travel as ordered updates of the
/// scheduling group and stand in its log (services/plant_book/format.md).
///
/// Each describes its fields once, for the bytes and for the messages of people (`kCommand` is its
/// name there): `io("reason", x.reason)`. `io.unless_default` leaves a field out of a message if it
/// has its default; `io.own` and `io.own_text` describe fields that only members set. Commands
/// without a name come from members only, and give their level as `kFeature`. The level of a named
/// command is in its description (services/catalog/command.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/feature_table.h"
#include "platform/base/levels.h"
#include "platform/base/result.h"
#include "platform/base/variant_index.h"
#include "services/plant_book/types/archive.h"
#include "services/plant_book/types/attachments.h"
#include "services/plant_book/types/chart_checks.h"
#include "services/plant_book/types/enums.h"
#include "services/plant_book/types/equipment_state.h"
#include "services/plant_book/types/import_commands.h"
#include "services/plant_book/types/lot.h"
#include "services/plant_book/types/lot_values.h"
#include "services/plant_book/types/manual_commands.h"
#include "services/plant_book/types/record_commands.h"
#include "services/plant_book/types/recovery_commands.h"
#include "services/plant_book/types/route_edit.h"
#include "services/plant_book/types/station_commands.h"
#include "stations/job_results.h"
#include "stations/model/plant_model.h"

namespace cohort::services::dispatch {

// ---- lots

/// Lots enter the plant now. With a name: one lot of this name; otherwise `count` lots with the
/// product's next names ("Pa-052").
struct ReleaseLots {
  std::string product;
  std::uint32_t count = 1;
  std::string lot;
  Priority priority = Priority::kNormal;
  /// Optional settings, which need feature::kProcessRules. Zero selects the default.
  struct Options {
    std::uint32_t wafers = 0;
    PlantTime due_in_ms = 0;  ///< Negative for a lot that is already overdue.
    std::uint16_t step = 0;   ///< First step, for a lot whose earlier steps were done elsewhere.
    bool operator==(const Options&) const = default;
  } options = {};
  /// Absolute due time, which overrides Options::due_in_ms unless zero. See drop_later_options().
  PlantTime due_ms = 0;
  /// The IDs of a single lot, as in LabelLot. See drop_later_options().
  std::string box = {};
  catalog::TextList wafer_ids = {};
  // The remaining fields need feature::kLotRecords.
  catalog::TextList attributes = {};              ///< As in SetAttributes.
  std::optional<PlantTime> at_ms = std::nullopt;  ///< The real time of a late entry.
  std::string reason = {};                        ///< Required for a late entry.

  static constexpr const char* kCommand = "release";
  static void fields(auto& io, auto& x) {
    io("product", x.product), io("count", x.count), io("lot", x.lot);
    io.unless_default("priority", x.priority);
    // The binary codec appends the options itself, and only if any is set.
    if constexpr (!requires { io.kIsBinary; }) {
      io.unless_default("wafers", x.options.wafers);
      io.unless_default("due_in_ms", x.options.due_in_ms);
      io.unless_default("step", x.options.step);
      io.unless_default("due_ms", x.due_ms);
      io.unless_default("box", x.box), io.unless_default("wafer_ids", x.wafer_ids);
      io.unless_default("attributes", x.attributes), io("at_ms", x.at_ms);
      io.unless_default("reason", x.reason);
    }
  }
};
/// A week's lots ("week") are planned, spread as the model says.
struct ReleasePlan {
  std::string plan = "week";
  std::uint32_t lots_most = 0;  ///< only the first so many; 0: all
  PlantTime from_ms = 0;        ///< the first release; earlier than now: now
  std::uint64_t seed = 0;       ///< 0: evenly; other: each lot at random within its two hours

  static constexpr const char* kCommand = "release-plan";
  static void fields(auto& io, auto& x) {
    io("plan", x.plan), io("lots", x.lots_most), io.own(x.from_ms, x.seed);
  }
};
struct HoldLot {
  std::string lot;
  std::string reason;
  std::uint16_t at_step = 0;  ///< once the lot has come there; 0: at once
  /// Set by the scheduling service, and only with feature::kHoldKinds. It is not a message field.
  std::optional<HoldCause> cause = std::nullopt;

  /// Message field with which the charts service marks its holds (ChartHoldSource).
  static constexpr const char* kChartField = "by_chart";
  /// Message flag with which a recall marks its holds; see strict::kRecallBlocks.
  static constexpr const char* kRecallField = "recall";

  static constexpr const char* kCommand = "hold";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("reason", x.reason), io("step", x.at_step);
  }
};
struct ReleaseHold {
  std::string lot;
  std::uint32_t hold = 0;   ///< its number; 0: the lot's only one
  std::string reason = {};  ///< Optional; see drop_later_options().

  static constexpr const char* kCommand = "release-hold";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("hold", x.hold);
    if constexpr (!requires { io.kIsBinary; }) io.unless_default("reason", x.reason);
  }
};
/// A person's comment, which is appended to the history of a lot.
struct CommentLot {
  std::string lot;
  std::string text;

  static constexpr const char* kCommand = "comment";
  static void fields(auto& io, auto& x) { io("lot", x.lot), io("text", x.text); }
};
struct CancelLot {
  std::string lot;
  std::string reason;

  static constexpr const char* kCommand = "cancel";
  static void fields(auto& io, auto& x) { io("lot", x.lot), io("reason", x.reason); }
};
struct SetPolicy {
  std::string policy;

  static constexpr const char* kCommand = "policy";
  static void fields(auto& io, auto& x) { io("policy", x.policy); }
};

// ---- the results of orders

/// The station began. Optional: shown to people, without effect on decisions.
struct OrderStarted {
  std::uint64_t order = 0;
  std::string remark = {};  ///< about the station, for people; may be empty

  static void fields(auto& io, auto& x) { io.own(x.order), io.own_text(x.remark); }
};
struct OrderDone {
  std::uint64_t order = 0;
  PlantTime started_ms = 0;  ///< at the station
  PlantTime completed_ms = 0;
  std::uint32_t duplicates_refused = 0;  ///< by the station, of this order's starts
  std::optional<double> measured = std::nullopt;
  /// Values by wafer, with feature::kWaferValues. Encoded after the other fields, and only if
  /// present.
  std::vector<LotValues> values = {};
  /// All values, with feature::kNamedValues. If present, they are encoded last, and take precedence
  /// over `measured` and `values`.
  stations::JobResults results = {};

  static void fields(auto& io, auto& x) {
    io.own(x.order, x.started_ms, x.completed_ms, x.duplicates_refused, x.measured);
  }
};
struct OrderFailed {
  std::uint64_t order = 0;
  /// True: the station did not begin, the lots wait again. False: it may have, the lots are held.
  bool never_started = false;
  std::string reason;
  std::string position = {};  ///< of a vehicle that has reported it: its area

  static void fields(auto& io, auto& x) {
    io.own(x.order, x.never_started), io.own_text(x.reason), io.own(x.position);
  }
};
/// A station that was given the order does not begin with it. For people, without effect on
/// decisions.
struct OrderWaits {
  std::uint64_t order = 0;
  std::string reason;  ///< empty: the obstacle is gone
  /// Only with feature::kCauses. Encoded after the other fields, and only if present.
  std::string cause = {};

  static constexpr Feature kFeature = feature::kToolObstacles;
  static void fields(auto& io, auto& x) { io.own(x.order), io.own_text(x.reason); }
};
/// Time passes: planned lots are released, paused stations get orders.
struct Tick {
  static void fields(auto&, auto&) {}
};

/// The plant is rebuilt: other stations, recipes, routes, products. Refused if a lot in the plant
/// or an order would lose its place.
struct ChangeModel {
  stations::PlantModel model;
  bool lifts_restrictions = false;  ///< See drop_later_options().

  static constexpr const char* kCommand = "change-plant";
  static void fields(auto& io, auto& x) {
    io("model", x.model);
    if constexpr (!requires { io.kIsBinary; })
      io.unless_default("lift_restrictions", x.lifts_restrictions);
  }
};

// ---- lots and their wafers

/// A person has found out what became of the order that a lot is held for.
struct ResolveLot {
  std::string lot;
  bool done = false;    ///< the station did it; otherwise the step is ordered again
  std::string reason;   ///< the source of this knowledge
  std::string at = {};  ///< of a move: the area in which the lot was found; empty: as `done` says
  /// The wafers that the decision is for; empty for all of Lot::unresolved. See
  /// drop_later_options().
  std::vector<std::uint8_t> from_slots = {};

  static constexpr const char* kCommand = "resolve";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("done", x.done), io("reason", x.reason), io("at", x.at);
    if constexpr (!requires { io.kIsBinary; }) io("slots", x.from_slots);
  }
};
/// Some wafers go on as a lot of their own, with the same past.
struct SplitLot {
  std::string lot;
  std::uint32_t wafers = 0;
  std::string child;  ///< its name; empty: chosen
  std::string reason;
  std::vector<std::uint8_t> from_slots = {};  ///< which; empty: the last ones

  static constexpr const char* kCommand = "split";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("wafers", x.wafers), io("child", x.child), io("reason", x.reason);
    io("slots", x.from_slots);
  }
};
/// All wafers of a lot go into another one at the same place of the same route.
struct MergeLot {
  std::string lot;
  std::string into;
  std::string reason;

  static constexpr const char* kCommand = "merge";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("into", x.into), io("reason", x.reason);
  }
};
struct ScrapWafers {
  std::string lot;
  std::uint32_t wafers = 0;  ///< 0: all, or by slots
  std::string reason;
  std::vector<std::uint8_t> from_slots = {};  ///< which; empty: the last ones

  static constexpr const char* kCommand = "scrap";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("wafers", x.wafers), io("reason", x.reason), io("slots", x.from_slots);
  }
};
/// The lot does again what it has done from that step on.
struct ReworkLot {
  std::string lot;
  std::uint16_t to_step = 0;
  std::string reason;
  bool bypasses_rework_route = false;  ///< See drop_later_options().

  static constexpr const char* kCommand = "rework";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.to_step), io("reason", x.reason);
    if constexpr (!requires { io.kIsBinary; })
      io.unless_default("bypass_rework_route", x.bypasses_rework_route);
  }
};
struct ExpediteLot {
  std::string lot;
  std::optional<Priority> priority;  ///< none: as it was
  PlantTime due_in_ms = 0;           ///< from now; 0: as it was
  /// Absolute due time, which overrides `due_in_ms` unless zero. See drop_later_options().
  PlantTime due_ms = 0;

  static constexpr const char* kCommand = "expedite";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("priority", x.priority), io("due_in_ms", x.due_in_ms);
    if constexpr (!requires { io.kIsBinary; }) io.unless_default("due_ms", x.due_ms);
  }
};

/// A lot that is on an earlier version of its product's route goes on with a step of the present
/// one.
struct ChangeRoute {
  std::string lot;
  std::uint16_t next_step = 0;
  std::string reason;
  bool lifts_restrictions = false;  ///< See drop_later_options().

  static constexpr const char* kCommand = "change-route";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.next_step), io("reason", x.reason);
    if constexpr (!requires { io.kIsBinary; })
      io.unless_default("lift_restrictions", x.lifts_restrictions);
  }
};
/// A decision that all lots on earlier route versions continue at the same place of the current
/// one.
struct UpdateRoutes {
  std::string reason;
  bool takes_new_masks = false;  ///< True to give patterned lots the current masks too.
  bool lifts_restrictions = false;

  static constexpr const char* kCommand = "update-routes";
  static void fields(auto& io, auto& x) {
    io("reason", x.reason), io.unless_default("new_masks", x.takes_new_masks);
    io.unless_default("lift_restrictions", x.lifts_restrictions);
  }
};
/// All hosts of the plant know this level (platform/base/levels.h): the book is kept by it from now
/// on.
struct UseLevel {
  std::uint32_t level = kFirstLevel;
  bool has_release3_file = false;  ///< See Book::has_release3_file. Encoded only if true.

  static void fields(auto& io, auto& x) { io.own(x.level); }
};

// ---- process rules (docs/rules/process.md)

/// A decision that an idle lot does not run its next step.
struct SkipStep {
  std::string lot;
  std::uint16_t step = 0;  ///< Must be the lot's next step, so that a retry cannot skip two.
  std::string reason;

  static constexpr const char* kCommand = "skip-step";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.step), io("reason", x.reason);
  }
};
/// A decision that a lot must run a step on a particular tool.
struct DedicateLot {
  std::string lot;
  std::uint16_t step = 0;
  std::string station;  ///< Empty to remove the dedication.
  std::string reason;

  static constexpr const char* kCommand = "dedicate";
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("step", x.step), io("station", x.station), io("reason", x.reason);
  }
};
/// A decision that a tool may, or may not, run a recipe. A running job is completed.
struct QualifyTool {
  std::string station;
  std::string recipe;
  bool is_qualified = true;
  std::string reason;

  static constexpr const char* kCommand = "qualify";
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("recipe", x.recipe), io("qualified", x.is_qualified);
    io("reason", x.reason);
  }
};
/// The sign-off of a PM, which may be early. The next one is due a full period later.
struct CompletePm {
  std::string station;
  std::string plan;
  std::string reason;

  static constexpr const char* kCommand = "complete-pm";
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("plan", x.plan), io("reason", x.reason);
  }
};

/// The place of an alternative is its number in the bytes.
using CommandVariant = std::variant<
    ReleaseLots, ReleasePlan, HoldLot, ReleaseHold, CancelLot, SetPolicy, OrderStarted, OrderDone,
    OrderFailed, Tick, ChangeModel, ResolveLot, SplitLot, MergeLot, ScrapWafers, ReworkLot,
    ExpediteLot, StationCondition, SetStation, DecideReticle, AddBottle, PlaceBottle, WithdrawMove,
    SetVehicleLevel, SetRecipe, UseLevel, ChangeRoute, KeepArchive, OrderWaits, ApproveBody,
    SetLoadPorts, CarriersRefused, PermitStart, ReturnPermit, OrderRejected, BeginRecovery,
    ReconcileTool, SetConnections, RecordRequest, SkipStep, DedicateLot, QualifyTool, CompletePm,
    CommentLot, SetCharts, ReportChartResults, HoldForChart, WaiveChartCheck, TrackIn, TrackOut,
    AbortStep, UndoTrackOut, ConfirmRun, LabelLot, ImportLots, EditRoute, NoteDataLoss, ResumePlant,
    RecordLostPeriod, CloseLostPeriod, ShiftDueDates, ConfirmClock, UpdateRoutes, LoadRecords,
    CorrectStep, ShipLot, SetAttributes, BlockMaterial, UnblockMaterial, SetMaterialExpiry>;

inline constexpr std::size_t kCommandKinds = std::variant_size_v<CommandVariant>;

/// Any command. Read it like the variant, with std::get_if() or std::visit().
///
/// A variant's constructors and assignments need a number of template instances that is quadratic
/// in its alternatives, so this class keeps them out of line (cmake/README.md).
class Command : public CommandVariant {
 public:
  Command();
  template <AlternativeOf<CommandVariant> Part>
  Command(Part part) : Command(kVariantIndex<CommandVariant, Part>) {
    std::get<kVariantIndex<CommandVariant, Part>>(*this) = std::move(part);
  }
  /// Creates the alternative with this index, with default values. Requires: kind < kCommandKinds.
  explicit Command(std::size_t kind);
  Command(const Command& other);
  Command(Command&& other) noexcept;
  Command& operator=(const Command& other);
  Command& operator=(Command&& other) noexcept;
  ~Command();
};

/// Returns the level that a plant needs for the command, from its type and its fields.
std::uint32_t level_of(const Command& command);

/// Clears the options that levels 5 and 6 add to released commands, if `level` is lower. Older
/// members ignore these message fields, and their rules need no such options.
void drop_later_options(Command& command, std::uint32_t level);

Bytes encode_command(const Command& command);
/// Errors: kMalformed.
Result<Command> decode_command(ByteView bytes);

}  // namespace cohort::services::dispatch

/// Lot, station and order records used in the scheduling service's replies and news items. Part of
/// api.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/catalog/facts.h"

namespace cohort::services::scheduling {

/// The first automatic hold that is in effect, or else the first user's hold. Empty if there is
/// none, and in data from released versions.
struct LeadingHold {
  std::string kind = {};  ///< One of catalog::kHoldKindNames.
  std::string origin = {};
  std::string station = {};
  catalog::Recommendation recommended = {};
  bool operator==(const LeadingHold&) const = default;

  static void fields(auto& io, auto& x) {
    io.unless_default("hold_kind", x.kind), io.unless_default("hold_origin", x.origin);
    io.unless_default("hold_station", x.station), io.unless_default("recommended", x.recommended);
  }
};

struct AttributeRow {
  std::string key;
  std::string value;
  bool operator==(const AttributeRow&) const = default;
  static void fields(auto& io, auto& x) { io("key", x.key), io("value", x.value); }
};

struct ShipmentRow {
  std::int64_t at_ms = 0;
  std::string recipient;
  std::string reference = {};
  bool operator==(const ShipmentRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("at_ms", x.at_ms), io("recipient", x.recipient), io.unless_default("reference", x.reference);
  }
};

/// A lot in a list or a news item.
struct LotRow {
  std::string lot;
  std::string product;
  /// Name of a dispatch::LotState. In replies, a finished lot with a hold is "held", and has
  /// `finished_ms`.
  std::string state;
  std::int64_t step = 0;
  std::int64_t steps_done = 0;  ///< Number of steps before `step`, minus `steps_skipped`.
  std::int64_t pass = 0;        ///< Rework count.
  std::string priority;
  std::int64_t due_ms = 0;
  std::int64_t wafers = 0;
  std::string carrier;
  std::string parent;  ///< The lot that this one was split from.
  std::string into;    ///< The lot that this one was merged into.
  std::string area;
  std::int64_t released_ms = 0;
  std::int64_t since_ms = 0;          ///< Time of the last state change.
  std::optional<std::int64_t> steps;  ///< Number of steps in the route.
  std::string route;  ///< Description of the route version. Empty for the current version.
  bool out = false;   ///< True if only the transfer to the exit remains.
  std::optional<std::int64_t> deadline_ms;
  std::string station;
  std::optional<std::int64_t> finished_ms;  ///< Time at which the lot was closed; unset until then.
  std::string hold_reason;
  bool outcome_unknown = false;
  std::int64_t steps_skipped = 0;  ///< Number of skipped and void steps in all passes.
  std::int64_t wait_until_ms = 0;  ///< End of the current timed wait; zero if there is none.
  /// Number of an earlier route version. Zero for the current one, and from releases 0.1 to 0.3.
  std::int64_t route_version = 0;
  LeadingHold hold = {};
  std::string operation = {};  ///< Label of `step`; empty if it has none or the lot is closed.
  /// The fab's own ID of the lot's box, which is then also `carrier`. A closed lot keeps its last.
  std::string box = {};
  /// Number of completed steps in all passes, without skipped and void ones. Unset below level 5.
  std::optional<std::int64_t> moves = {};
  std::vector<AttributeRow> attributes = {};  ///< Not set in news items.
  bool awaits_shipment = false;
  std::optional<ShipmentRow> shipment = {};
  bool is_imported = false;
  bool operator==(const LotRow&) const = default;

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("product", x.product), io("state", x.state), io("step", x.step);
    io("steps_done", x.steps_done), io.unless_default("pass", x.pass), io("priority", x.priority);
    io("due_ms", x.due_ms), io("wafers", x.wafers), io.unless_default("carrier", x.carrier);
    io.unless_default("parent", x.parent), io.unless_default("into", x.into), io("area", x.area);
    io("released_ms", x.released_ms), io("since_ms", x.since_ms), io("steps", x.steps);
    io.unless_default("route", x.route);
    io.unless_default("out", x.out), io("deadline_ms", x.deadline_ms);
    io.unless_default("station", x.station), io("finished_ms", x.finished_ms);
    io.unless_default("hold_reason", x.hold_reason), LeadingHold::fields(io, x.hold);
    io.unless_default("outcome_unknown", x.outcome_unknown);
    io.unless_default("steps_skipped", x.steps_skipped);
    io.unless_default("wait_until_ms", x.wait_until_ms);
    io.unless_default("route_version", x.route_version), io.unless_default("box", x.box);
    io.unless_default("operation", x.operation), io("moves", x.moves);
    io.unless_default("attributes", x.attributes), io.unless_default("imported", x.is_imported);
    io.unless_default("awaits_shipment", x.awaits_shipment), io("shipment", x.shipment);
  }
};

/// The second job in a cascading tool.
struct NextJob {
  std::int64_t order = 0;
  std::int64_t step = 0;
  std::vector<std::string> lots;
  std::string product;
  std::int64_t since_ms = 0;
  bool operator==(const NextJob&) const = default;

  static void fields(auto& io, auto& x) {
    io("order", x.order), io("step", x.step), io.each("lots", "name", x.lots);
    io("product", x.product), io("since_ms", x.since_ms);
  }
};

/// A recipe for which a user has disqualified a tool.
struct Disqualification {
  std::string recipe;
  std::int64_t since_ms = 0;
  std::string reason;
  bool operator==(const Disqualification&) const = default;

  static void fields(auto& io, auto& x) {
    io("recipe", x.recipe), io("since_ms", x.since_ms), io("reason", x.reason);
  }
};

/// A tool's first upcoming PM by time, and its first by wafer count. The PM that is due or in
/// progress is not included. A plan's name is empty if there is no such PM.
struct NextPm {
  std::string timed_plan = {};
  std::optional<std::int64_t> due_ms = {};
  std::string wafer_plan = {};
  std::optional<std::int64_t> wafers_left = {};
  bool operator==(const NextPm&) const = default;

  static void fields(auto& io, auto& x) {
    io.unless_default("next_pm", x.timed_plan), io("next_pm_ms", x.due_ms);
    io.unless_default("next_wafer_pm", x.wafer_plan), io("next_pm_wafers", x.wafers_left);
  }
};

/// A station in a list or a news item. The fields from `order` to `out` describe the current job.
struct StationRow {
  static constexpr std::size_t kMaxDisqualifications = 8;

  std::string station;
  std::string family;
  std::string kind;
  std::string area;
  std::string state;  ///< Name of a dispatch::EquipmentState.
  std::int64_t state_since_ms = 0;
  std::string state_reason;
  std::string remark;
  std::optional<std::int64_t> order;
  std::int64_t step = 0;
  std::optional<std::vector<std::string>> lots;
  std::string product;
  std::optional<std::int64_t> since_ms;
  bool out = false;
  /// Number of queued lots that the station may run. Omitted from news items.
  std::optional<std::int64_t> waiting;
  std::optional<NextJob> next_job = {};
  std::string setup = {};   ///< Current named setup.
  std::string pm_due = {};  ///< The PM plan that is due or in progress.
  bool is_manual = false;
  bool awaits_sign_off = false;  ///< True if `pm_due` has started, and ends only by a sign-off.
  NextPm next_pm = {};
  std::vector<Disqualification> disqualified = {};  ///< The most recent ones, newest first.
  std::int64_t disqualified_omitted = 0;
  std::string next_state = {};  ///< The state that a user has set for the end of the current job.
  std::string next_state_reason = {};
  bool operator==(const StationRow&) const = default;

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("family", x.family), io("kind", x.kind), io("area", x.area);
    io("state", x.state), io("state_since_ms", x.state_since_ms);
    io.unless_default("state_reason", x.state_reason), io.unless_default("remark", x.remark);
    io("order", x.order), io.unless_default("step", x.step), io.each("lots", "name", x.lots);
    io.unless_default("product", x.product), io("since_ms", x.since_ms);
    io.unless_default("out", x.out), io("waiting", x.waiting), io("next_job", x.next_job);
    io.unless_default("setup", x.setup), io.unless_default("pm_due", x.pm_due);
    io.unless_default("manual", x.is_manual);
    io.unless_default("awaits_sign_off", x.awaits_sign_off), NextPm::fields(io, x.next_pm);
    io.unless_default("disqualified", x.disqualified);
    io.unless_default("disqualified_omitted", x.disqualified_omitted);
    io.unless_default("next_state", x.next_state);
    io.unless_default("next_state_reason", x.next_state_reason);
  }
};

/// A news item about a lot. See services/clients/news/api.h for the fields of each subject.
struct LotNews {
  std::string lot;
  std::string product;
  std::optional<std::int64_t> cycle_time_ms;
  std::optional<std::int64_t> plant_time_ms;
  std::string state;
  std::optional<std::int64_t> step;
  std::string reason;
  std::optional<std::int64_t> from_step;
  std::optional<std::int64_t> to_step;
  std::optional<std::int64_t> until_ms;
  std::optional<bool> set;
  LeadingHold hold;
  std::vector<catalog::HoldEntry> holds;

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io.unless_default("product", x.product);
    io("cycle_time_ms", x.cycle_time_ms), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("state", x.state), io("step", x.step), io.unless_default("reason", x.reason);
    io("from_step", x.from_step), io("to_step", x.to_step), io("until_ms", x.until_ms);
    io("set", x.set), LeadingHold::fields(io, x.hold), io.unless_default("holds", x.holds);
  }
};

/// A news item about a step or a transfer.
struct OrderNews {
  std::int64_t order = 0;
  std::string station;
  std::optional<std::int64_t> step;
  std::string from;  ///< Source area; set only for transfers.
  std::string to;
  std::vector<std::string> lots;
  std::int64_t plant_time_ms = 0;
  std::string operation = {};  ///< Label of `step` in the first lot's route; may be empty.
  /// The order of the track-in, if the lot has left its batch early and so has a record of its own.
  std::optional<std::int64_t> started_order = {};
  std::optional<std::int64_t> actual_ms = {};  ///< Time of the event, if it was entered later.
  bool is_correction = false;  ///< True if a track-out resolves an aborted or undone step.
  std::string reason = {};     ///< Reason for an abort or an undo.

  static void fields(auto& io, auto& x) {
    io("order", x.order), io("station", x.station), io("step", x.step);
    io.unless_default("from", x.from), io.unless_default("to", x.to);
    io.each("lots", "name", x.lots), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("operation", x.operation), io("started_order", x.started_order);
    io("actual_ms", x.actual_ms), io.unless_default("correction", x.is_correction);
    io.unless_default("reason", x.reason);
  }
};

}  // namespace cohort::services::scheduling

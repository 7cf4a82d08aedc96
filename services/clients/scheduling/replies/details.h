/// The replies that describe one lot, one station or the plant's materials. Part of api.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "services/catalog/lost_period.h"
#include "services/clients/scheduling/replies/history_rows.h"
#include "services/clients/scheduling/replies/rows.h"

namespace cohort::services::scheduling {

/// Empty parameter struct for queries without parameters.
struct NoParameters {
  static void fields(auto&, auto&) {}
};

/// The place of a lot that is queued for a tool.
struct QueueStatus {
  /// The lot's best place, from 1, in the dispatch lists of `tools`. Tools that are out of service
  /// count only if all are. Zero if no tool may run the lot.
  std::int64_t position = 0;
  std::vector<std::string> tools;  ///< The tools that may run the lot, whatever their state.
  std::string status;              ///< One line, such as "8 qualified tools, all busy".
  bool operator==(const QueueStatus&) const = default;

  static void fields(auto& io, auto& x) {
    io("position", x.position), io.each("tools", "name", x.tools), io("status", x.status);
  }
};

struct Why {
  static constexpr const char* kQuestion = "why";
  struct Question {
    std::string lot;
    static void fields(auto& io, auto& x) { io("lot", x.lot); }
  };
  std::string lot;
  std::string why;
  std::int64_t plant_time_ms = 0;
  /// The texts of users in `why` that may look like plant time (Calendar::with_dates()).
  std::vector<std::string> user_texts = {};
  /// The connected station whose job has caused a hold, and whose messages may explain it.
  std::string messages_station = {};
  std::optional<QueueStatus> queue = {};  ///< Unset unless the lot is queued for a tool.

  template <typename Self>
  static void fields(auto& io, Self& x) {
    io("lot", x.lot), io("why", x.why), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("messages_station", x.messages_station), io("queue", x.queue);
    if (!std::is_const_v<Self> || !x.user_texts.empty())
      io.each("user_texts", "text", x.user_texts);
  }
};

/// A lot with its history.
struct LotDetail : LotRow {
  static constexpr const char* kQuestion = "lot";
  struct Question {
    std::string lot;
    HistoryPage page = {};
    static void fields(auto& io, auto& x) { io("lot", x.lot), HistoryPage::fields(io, x.page); }
  };
  struct Hold {
    std::int64_t hold = 0;  ///< Hold number.
    std::string reason;
    /// Step at which a future hold takes effect; zero for an immediate hold.
    std::int64_t step = 0;
    std::string kind =
        {};  ///< One of catalog::kHoldKindNames; empty if a released version replies.
    std::string origin = {};
    std::string station = {};
    catalog::Recommendation recommended = {};
    bool operator==(const Hold&) const = default;
    static void fields(auto& io, auto& x) {
      io("hold", x.hold), io("reason", x.reason), io.unless_default("step", x.step);
      io.unless_default("kind", x.kind), io.unless_default("origin", x.origin);
      io.unless_default("station", x.station), io.unless_default("recommended", x.recommended);
    }
  };
  struct Slot {
    std::int64_t slot = 0;
    std::string wafer;
    bool operator==(const Slot&) const = default;
    static void fields(auto& io, auto& x) { io("slot", x.slot), io("wafer", x.wafer); }
  };
  using WaferValue = ValueRow;
  using Step = StepRow;
  using Note = NoteRow;
  /// Maximum total number of wafer values in a reply, and likewise of the quantities' values.
  static constexpr std::size_t kMaxWaferValues = 25'000;
  /// Maximum number of notes in one list.
  static constexpr std::size_t kMaxNotes = 1'000;
  struct Undone {  ///< An order that was reported as not executed.
    std::int64_t order = 0;
    std::string key;
    bool operator==(const Undone&) const = default;
    static void fields(auto& io, auto& x) { io("order", x.order), io("key", x.key); }
  };
  /// A group of wafers that were added to the lot by the same sequence of merges. Wafers that are
  /// not in any group share the lot's `history`.
  struct WaferGroup {
    std::vector<std::string> wafers;
    /// Lots that these wafers previously belonged to, oldest first.
    std::vector<std::string> lots;
    /// Step history of the wafers, across all lots they have belonged to.
    std::vector<Step> history;
    bool incomplete = false;         ///< True if the earliest steps are no longer available.
    std::vector<Note> notes = {};    ///< The newest notes, with positions in this `history`.
    std::int64_t omitted_notes = 0;  ///< Number of older notes; the lots' own replies have them.
    bool operator==(const WaferGroup&) const = default;
    static void fields(auto& io, auto& x) {
      io.each("wafers", "name", x.wafers), io.each("lots", "name", x.lots);
      io("history", x.history), io.unless_default("incomplete", x.incomplete);
      io.unless_default("notes", x.notes), io.unless_default("omitted_notes", x.omitted_notes);
    }
  };
  /// A wafer that was scrapped while it was in this lot.
  struct Scrap {
    std::string wafer;
    std::int64_t slot = 0;
    std::int64_t step = 0;          ///< The lot's next step when the wafer was scrapped.
    std::int64_t history_size = 0;  ///< Length of the lot's `history` when the wafer was scrapped.
    std::int64_t at_ms = 0;
    std::string reason;
    std::string station = {};  ///< Set if the wafer was scrapped while this tool ran `step`.
    bool operator==(const Scrap&) const = default;
    static void fields(auto& io, auto& x) {
      io("wafer", x.wafer), io("slot", x.slot), io("step", x.step);
      io("history_size", x.history_size), io("at_ms", x.at_ms), io("reason", x.reason);
      io.unless_default("station", x.station);
    }
  };
  /// The tool that must run a step.
  struct Dedication {
    std::int64_t step = 0;
    std::string station;
    bool operator==(const Dedication&) const = default;
    static void fields(auto& io, auto& x) { io("step", x.step), io("station", x.station); }
  };
  /// The number of times that the lot has taken the rework loop of an inspection step.
  struct Rework {
    std::int64_t step = 0;
    std::int64_t count = 0;
    std::optional<std::int64_t> limit;  ///< Unset for a closed lot.
    bool operator==(const Rework&) const = default;
    static void fields(auto& io, auto& x) {
      io("step", x.step), io("count", x.count), io("limit", x.limit);
    }
  };
  std::string why;
  std::vector<Hold> holds;
  std::vector<Slot> wafer_slots;  ///< The name `slots` is avoided because it is a Qt macro.
  std::vector<Step> history;
  std::vector<Undone> undone;
  std::vector<WaferGroup> wafer_groups;
  std::vector<Scrap> scraps;
  std::vector<Dedication> dedications;
  std::vector<Rework> reworks;
  std::int64_t plant_time_ms = 0;
  std::vector<Note> notes = {};  ///< The newest notes after HistoryPage::note_offset, oldest first.
  std::int64_t omitted_notes = 0;  ///< Number of older notes.
  HistoryPage page = {};           ///< The page that was requested.
  /// Unset if the lot has no step left, and without feature::kManualJobs.
  std::optional<NextStepRow> next_step = {};
  std::vector<std::string> user_texts = {};  ///< As in Why.
  std::int64_t port = 0;  ///< The load port confirmed at track-in; zero if there is none.
  std::string messages_station = {};                   ///< As in Why.
  std::optional<QueueStatus> queue = {};               ///< As in Why.
  std::vector<catalog::LostPeriod> lost_periods = {};  ///< The periods that affect this lot.
  bool operator==(const LotDetail&) const = default;

  template <typename Self>
  static void fields(auto& io, Self& x) {
    io("lot", x.lot), io("why", x.why), LotRow::fields(io, x), io.unless_default("holds", x.holds);
    io.unless_default("messages_station", x.messages_station);
    io("slots", x.wafer_slots), io("history", x.history), io.unless_default("undone", x.undone);
    io.unless_default("port", x.port), io("queue", x.queue);
    io.unless_default("wafer_groups", x.wafer_groups), io.unless_default("scraps", x.scraps);
    io.unless_default("dedications", x.dedications), io.unless_default("reworks", x.reworks);
    io.unless_default("notes", x.notes), io.unless_default("omitted_notes", x.omitted_notes);
    HistoryPage::fields(io, x.page), io("next_step", x.next_step);
    io.unless_default("lost_periods", x.lost_periods);
    if (!std::is_const_v<Self> || !x.user_texts.empty())
      io.each("user_texts", "text", x.user_texts);
    io("plant_time_ms", x.plant_time_ms);
  }
};

/// A station with its PM counters and qualifications. For a transfer controller, the row is that of
/// the first vehicle.
struct StationDetail : StationRow {
  static constexpr const char* kQuestion = "station";
  struct Question {
    std::string station;
    static void fields(auto& io, auto& x) { io("station", x.station); }
  };
  /// A PM plan. Either the two times or the two wafer counts are set.
  struct Pm {
    std::string plan;
    std::optional<std::int64_t> period_ms;
    std::optional<std::int64_t> due_ms;
    std::optional<std::int64_t> period_wafers;
    std::optional<std::int64_t> wafers_left;  ///< Zero or negative if the PM is due.
    std::optional<std::int64_t> started_ms;   ///< Set while the PM is in progress.
    bool needs_sign_off = false;
    static void fields(auto& io, auto& x) {
      io("plan", x.plan), io("period_ms", x.period_ms), io("due_ms", x.due_ms);
      io("period_wafers", x.period_wafers), io("wafers_left", x.wafers_left);
      io("started_ms", x.started_ms), io("needs_sign_off", x.needs_sign_off);
    }
  };
  struct Qualification {
    std::string recipe;
    bool qualified = false;
    std::optional<std::int64_t> since_ms;  ///< Set if a user has overridden the plant file.
    std::string reason;
    static void fields(auto& io, auto& x) {
      io("recipe", x.recipe), io("qualified", x.qualified), io("since_ms", x.since_ms);
      io.unless_default("reason", x.reason);
    }
  };
  /// A load port, with the lot that is on it or on its way there.
  struct LoadPort {
    std::int64_t port = 0;
    std::string lot;
    bool operator==(const LoadPort&) const = default;
    static void fields(auto& io, auto& x) { io("port", x.port), io("lot", x.lot); }
  };
  std::int64_t lots_to_run = 0;  ///< Number of lots to run before the setup may change.
  std::vector<Pm> pm;
  std::vector<Qualification> qualifications;  ///< One per recipe of the station's family.
  std::int64_t plant_time_ms = 0;
  std::vector<LoadPort> load_ports = {};  ///< The ports in use.

  static void fields(auto& io, auto& x) {
    StationRow::fields(io, x), io.unless_default("lots_to_run", x.lots_to_run), io("pm", x.pm);
    io("qualifications", x.qualifications), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("load_ports", x.load_ports);
  }
};

struct Materials {
  static constexpr const char* kQuestion = "materials";
  using Question = NoParameters;
  struct Reticle {
    std::string reticle;
    std::string state;
    std::string station;
    std::int64_t lots = 0;  ///< Lots exposed since the last inspection.
    std::string reason;
    static void fields(auto& io, auto& x) {
      io("reticle", x.reticle), io("state", x.state), io.unless_default("station", x.station);
      io("lots", x.lots), io.unless_default("reason", x.reason);
    }
  };
  struct Bottle {
    std::string bottle;
    std::string resist;
    std::string station;
    double left_ml = 0;
    /// Time at which the bottle finishes warming up; unset if it is already warm.
    std::optional<std::int64_t> warm_ms;
    std::optional<std::int64_t> expires_ms;
    static void fields(auto& io, auto& x) {
      io("bottle", x.bottle), io("resist", x.resist), io.unless_default("station", x.station);
      io("left_ml", x.left_ml), io("warm_ms", x.warm_ms), io("expires_ms", x.expires_ms);
    }
  };
  /// A batch or mask that is blocked or has an expiry date.
  struct Restriction {
    std::string material;
    std::string reason;  ///< Empty unless the material is blocked.
    std::optional<std::int64_t> blocked_ms;
    std::optional<std::int64_t> expires_ms;
    bool operator==(const Restriction&) const = default;
    static void fields(auto& io, auto& x) {
      io("material", x.material), io.unless_default("reason", x.reason);
      io("blocked_ms", x.blocked_ms), io("expires_ms", x.expires_ms);
    }
  };
  std::vector<Reticle> reticles;
  std::vector<Bottle> bottles;
  std::int64_t plant_time_ms = 0;
  std::vector<Restriction> restrictions = {};

  static void fields(auto& io, auto& x) {
    io("reticles", x.reticles), io("bottles", x.bottles), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("restrictions", x.restrictions);
  }
};

}  // namespace cohort::services::scheduling

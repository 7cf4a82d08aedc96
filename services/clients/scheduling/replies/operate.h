/// The replies for work at a tool: its dispatch list, a lot's current step, and scanned IDs
/// (docs/guide/operate.md). All of it needs feature::kManualJobs. Part of api.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/clients/scheduling/replies/history_rows.h"
#include "services/clients/scheduling/replies/lists.h"

namespace cohort::services::scheduling {

/// A lot at its current step. All times are plant times.
struct QueuedLot {
  std::string lot;
  std::string product;
  std::string priority;
  std::int64_t wafers = 0;
  std::int64_t step = 0;
  std::int64_t pass = 0;  ///< The value that a command's `pass` must have.
  std::string operation;  ///< Empty if the step has no label.
  std::string recipe;     ///< Empty if the lot has no step left.
  /// Time since a waiting lot's last track-out; for other lots, the time in their current state.
  std::int64_t wait_ms = 0;
  /// Time until the earliest queue-time limit ends; negative if it has been exceeded.
  std::optional<std::int64_t> queue_time_left_ms;
  std::string hold;            ///< Reasons of the holds that have begun; empty if there are none.
  bool is_unresolved = false;  ///< True if the lot is held until its last job is resolved.

  // The remaining fields refer to the station of the query, and are unset if it names none.
  bool can_track_in = false;
  std::string refusal;  ///< Reason why the lot cannot be tracked in.
  std::string cause;    ///< Cause of `refusal` (services/catalog/causes.h).
  std::string warning;  ///< Reason why automatic dispatch would not start the step yet.
  bool needs_traveler_check = false;

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("product", x.product), io("priority", x.priority), io("wafers", x.wafers);
    io("step", x.step), io("pass", x.pass), io.unless_default("operation", x.operation);
    io("recipe", x.recipe), io("wait_ms", x.wait_ms);
    io("queue_time_left_ms", x.queue_time_left_ms), io("can_track_in", x.can_track_in);
    io.unless_default("hold", x.hold), io.unless_default("unresolved", x.is_unresolved);
    io.unless_default("refusal", x.refusal), io.unless_default("cause", x.cause);
    io.unless_default("warning", x.warning);
    io.unless_default("needs_traveler_check", x.needs_traveler_check);
  }
};

/// A lot's part in a job that has not ended.
struct RunningLot {
  std::string lot;
  std::string station;
  std::int64_t step = 0;
  std::int64_t pass = 0;
  std::string operation;
  std::string recipe;
  std::string user;  ///< Empty if the job was dispatched automatically, or the user is unknown.
  std::int64_t since_ms = 0;
  bool awaits_track_out = false;  ///< False if the tool reports the end of the job itself.

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("station", x.station), io("step", x.step), io("pass", x.pass);
    io.unless_default("operation", x.operation), io("recipe", x.recipe);
    io.unless_default("user", x.user), io("since_ms", x.since_ms);
    io("awaits_track_out", x.awaits_track_out);
  }
};

/// A station with its jobs and its advisory dispatch list.
struct StationQueue {
  std::string station;
  std::string state;
  std::string state_reason;
  bool is_manual = false;
  bool needs_track_in = false;  ///< False if the station gets its jobs from automatic dispatch.
  std::int64_t load_ports = 0;  ///< Number of ports from which a track-in must choose.
  std::vector<RunningLot> running;
  /// One page of the list: the queued lots that the station may run, in dispatch order, then the
  /// other lots whose next step is at the station's family, such as held ones, in start order.
  std::vector<QueuedLot> queue;
  std::int64_t total = 0;    ///< Length of the whole list.
  std::int64_t waiting = 0;  ///< Length of its first part. Equals StationRow::waiting for a tool.

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("state", x.state);
    io.unless_default("state_reason", x.state_reason), io("manual", x.is_manual);
    io("needs_track_in", x.needs_track_in), io.unless_default("load_ports", x.load_ports);
    io("running", x.running), io("queue", x.queue), io("total", x.total);
    io("waiting", x.waiting);
  }
};

/// Everything that an operator needs in order to run a lot's current step.
struct LotStep : QueuedLot {
  struct Wafer {
    std::int64_t slot = 0;
    std::string id;
    bool operator==(const Wafer&) const = default;
    static void fields(auto& io, auto& x) { io("slot", x.slot), io("wafer", x.id); }
  };
  struct Batch {
    std::string material;
    std::string id;
    static void fields(auto& io, auto& x) { io("material", x.material), io("batch", x.id); }
  };
  struct Value {
    std::string name;
    std::int64_t slot = 0;
    std::int64_t site = 0;  ///< Starts at 1.
    double value = 0;
    static void fields(auto& io, auto& x) {
      io("name", x.name), io("slot", x.slot), io("site", x.site), io("value", x.value);
    }
  };

  std::string status;  ///< The lot's situation, as `cohort lots why` describes it.
  std::string box;
  std::vector<Wafer> wafer_slots;
  NextStepRow next_step;  ///< Empty if the lot has no step left.
  std::int64_t max_batch_lots = 0;
  std::optional<RunningLot> job;
  bool can_abort = false;
  std::int64_t undoable_step = 0;  ///< The step whose track-out can be undone; zero if none.
  std::string undoable_operation;
  /// The batch that any lot in the book used last, for each of the step's materials that has one.
  std::vector<Batch> last_batches;
  std::vector<std::string> other_job_lots;  ///< The other lots that are still in `job`.
  std::int64_t started_ms = 0;              ///< Start of the step that awaits its track-out.
  /// End of that step, if a tool has reported it or its track-out was undone.
  std::optional<std::int64_t> ended_ms;
  std::vector<Value> void_values;  ///< The values of the track-out that was undone.
  /// The step's planned duration, if it would now end far earlier or later than that.
  std::optional<std::int64_t> missed_plan_ms;
  bool track_out_resolves = false;  ///< True if the track-out must say that it resolves the step.
  std::int64_t planned_ms = 0;      ///< The step's planned duration; zero if unknown.

  static void fields(auto& io, auto& x) {
    QueuedLot::fields(io, x);
    io("status", x.status), io("box", x.box);
    io("wafer_slots", x.wafer_slots), io("next_step", x.next_step);
    io("max_batch_lots", x.max_batch_lots), io("job", x.job), io("can_abort", x.can_abort);
    io.unless_default("undoable_step", x.undoable_step);
    io.unless_default("undoable_operation", x.undoable_operation);
    io("last_batches", x.last_batches), io.each("other_job_lots", "name", x.other_job_lots);
    io("started_ms", x.started_ms), io("ended_ms", x.ended_ms), io("void_values", x.void_values);
    io("missed_plan_ms", x.missed_plan_ms);
    io.unless_default("track_out_resolves", x.track_out_resolves);
    io.unless_default("planned_ms", x.planned_ms);
  }
};

/// A station and some lots at one moment. The reply shows only commands that are on disk.
struct OperateView {
  static constexpr const char* kQuestion = "operate";
  struct Question : Page {
    std::string station = {};            ///< May be empty.
    std::vector<std::string> lots = {};  ///< At most stations::limits::kLotsPerJob + 1.
    static void fields(auto& io, auto& x) {
      Page::fields(io, x), io.unless_default("station", x.station), io.each("lots", "name", x.lots);
    }
  };
  std::optional<StationQueue> station;
  std::vector<LotStep> lots;  ///< In the order of the query.
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("lots", x.lots), io("plant_time_ms", x.plant_time_ms);
  }
};

/// The object that a scanned text names: a station, lot, box or wafer, tried in that order, or else
/// a mask or a material batch.
struct ScanMatch {
  static constexpr const char* kQuestion = "scan";
  struct Question {
    std::string text;
    static void fields(auto& io, auto& x) { io("text", x.text); }
  };
  // At most one of these is set; neither if the text names no station or lot.
  std::string station;
  std::string lot;
  bool is_scrapped_wafer = false;  ///< True if the text names a wafer that was scrapped from `lot`.
  bool is_mask = false;
  std::vector<std::string> materials;  ///< The materials for which the book has this batch ID.

  static void fields(auto& io, auto& x) {
    io.unless_default("station", x.station), io.unless_default("lot", x.lot);
    io.unless_default("scrapped", x.is_scrapped_wafer), io.unless_default("mask", x.is_mask);
    io.each("materials", "name", x.materials);
  }
};

}  // namespace cohort::services::scheduling

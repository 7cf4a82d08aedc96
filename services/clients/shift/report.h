/// Summary of production during an interval (docs/guide/shift.md). Fields named *_ms are in plant
/// time. An empty optional means that the value was not recorded.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "services/catalog/lost_period.h"

namespace cohort::services::shift {

inline constexpr Duration kDefaultLength = std::chrono::hours(8);
/// The report lists the PMs and queue-time limits that are due within this time after its end, or
/// until the next shift ends if that is later.
inline constexpr std::int64_t kOutlookMs = std::int64_t{12} * 3'600'000;
/// The same for PMs by wafer count.
inline constexpr std::int64_t kOutlookWafers = 500;

/// The interval to report on, and the plant settings that the record does not contain.
struct Request {
  WallTime from = {};  ///< Exclusive, so that consecutive shifts count each event once.
  WallTime to = {};
  std::string plant = {};
  double clock_factor = 1;
  std::map<std::int64_t, std::string> hosts = {};  ///< Host names by site number.
  std::string area = {};  ///< Limits the lists of stations and lots to one area, unless empty.
  bool starts_with_shift = false;  ///< If true, the start of the latest shift replaces `from`.
  std::int64_t outlook_ms = kOutlookMs;  ///< Set by read_report().

  /// Copies the settings from a config::PlantFile, which this layer cannot include.
  void set_plant(const auto& file) {
    plant = file.plant.name;
    clock_factor = file.plant.clock_factor;
    for (const auto& site : file.sites) hosts[site.number.value] = site.name;
  }
};

/// Event counts, in lots.
struct Totals {
  std::int64_t moves = 0;
  std::int64_t starts = 0;
  std::int64_t outs = 0;
  std::int64_t late_outs = 0;
  std::int64_t splits = 0;
  std::int64_t removed = 0;  ///< Lots that were cancelled, scrapped or merged.
  std::int64_t undone = 0;   ///< Track-outs that were undone. Each is subtracted from `moves`.
  std::int64_t imports = 0;
  static void fields(auto& io, auto& x) {
    io("moves", x.moves), io("starts", x.starts), io("outs", x.outs), io("late_outs", x.late_outs);
    io("splits", x.splits), io("removed", x.removed), io.unless_default("undone", x.undone);
    io.unless_default("imports", x.imports);
  }
};

/// All outages of one station that have the same state and reason.
struct Downtime {
  std::string station = {};
  std::string state = {};  ///< Name of a dispatch::EquipmentState.
  std::string reason = {};
  std::int64_t count = 0;
  std::int64_t down_ms = 0;  ///< Recorded downtime within the interval.
  /// Full length so far of an outage that continues at the end of the interval.
  std::optional<std::int64_t> ongoing_ms = {};
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("state", x.state), io("reason", x.reason), io("count", x.count);
    io("down_ms", x.down_ms), io("ongoing_ms", x.ongoing_ms);
  }
};

struct Hold {
  std::string lot = {};
  std::string reason = {};
  /// "on hold", "pending", "released", "changed", "unknown", or the lot's final state.
  std::string status = {};
  std::string area = {};  ///< The lot's last area while it had the hold.
  bool is_active() const { return status == "on hold" || status == "pending"; }
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("reason", x.reason), io("status", x.status), io("area", x.area);
  }
};

struct Scrap {
  std::string lot = {};
  std::int64_t wafers = 0;
  std::string reason = {};
  std::string area = {};  ///< Empty for a finished lot.
  bool operator==(const Scrap&) const = default;
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("wafers", x.wafers), io("reason", x.reason), io("area", x.area);
  }
};

/// `moves`, `outs` and `down_ms` cover the interval. The other fields describe its end.
struct AreaFigures {
  std::string area = {};
  std::int64_t moves = 0;
  std::int64_t outs = 0;  ///< Lots that completed their route with a step in this area.
  std::int64_t wip = 0;
  std::int64_t held = 0;
  std::int64_t tools = 0;     ///< Stations other than vehicles and stockers.
  std::int64_t tools_up = 0;  ///< Tools that are productive or on standby.
  std::int64_t down_ms = 0;   ///< Sum of the tools' Downtime::down_ms.
  static void fields(auto& io, auto& x) {
    io("area", x.area), io("moves", x.moves), io("wip", x.wip), io("held", x.held);
    io("tools", x.tools), io("tools_up", x.tools_up), io("down_ms", x.down_ms);
    io("outs", x.outs);
  }
};

/// A PM that is open or upcoming at the end of the interval.
struct Pm {
  static constexpr const char* kUpcoming = "upcoming";
  std::string station = {};
  std::string plan = {};
  std::string status = {};  ///< "awaiting sign-off", "in progress", "due" or kUpcoming.
  std::optional<std::int64_t> due_in_ms = {};  ///< An upcoming PM has this field or the next one.
  std::optional<std::int64_t> due_in_wafers = {};
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("plan", x.plan), io("status", x.status);
    io("due_in_ms", x.due_in_ms), io("due_in_wafers", x.due_in_wafers);
  }
};

/// A limit on the use of a station that its state does not show.
struct Restriction {
  static constexpr const char* kRequalified = "requalified";
  std::string station = {};
  /// "disqualified", kRequalified, "remark", or a state followed by "after this job".
  std::string status = {};
  std::string recipe = {};
  std::string reason = {};
  bool is_active() const { return status != kRequalified; }
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("status", x.status), io.unless_default("recipe", x.recipe);
    io("reason", x.reason);
  }
};

/// A lot that has a queue-time limit to meet at the end of the interval.
struct QueueTime {
  std::string lot = {};
  std::string area = {};
  std::int64_t step = 0;
  std::string state = {};      ///< Name of a dispatch::LotState.
  std::int64_t left_ms = 0;    ///< Negative if the limit has been exceeded.
  std::string operation = {};  ///< Label of `step`; empty if it has none.
  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("area", x.area), io("step", x.step), io("state", x.state);
    io("left_ms", x.left_ms), io.unless_default("operation", x.operation);
  }
};

struct HostOutage {
  std::string host = {};
  std::string kind = {};  ///< "failure", "shutdown", "maintenance" or "offline" (cause unknown).
  std::string reason = {};
  std::optional<WallTime> from = {};  ///< Empty if the outage began earlier or in a gap.
  std::optional<WallTime> to = {};    ///< Empty if the outage continues.
  static void fields(auto& io, auto& x) {
    io("host", x.host), io("kind", x.kind), io("reason", x.reason);
    io("from_ns", x.from), io("to_ns", x.to);
  }
};

/// A period for which events may be missing from the record.
struct Gap {
  WallTime from = {};
  WallTime to = {};
  static void fields(auto& io, auto& x) { io("from_ns", x.from), io("to_ns", x.to); }
};

struct Note {
  WallTime at = {};
  std::string who = {};
  std::string text = {};
  bool operator==(const Note&) const = default;
  static void fields(auto& io, auto& x) { io("at_ns", x.at), io("who", x.who), io("text", x.text); }
};

struct Report {
  std::string plant = {};
  WallTime from = {};
  WallTime to = {};
  bool is_shortened = false;  ///< True if `from` was moved forward to the start of the record.
  std::optional<std::int64_t> from_ms = {};
  std::optional<std::int64_t> to_ms = {};
  std::vector<Gap> gaps = {};  ///< If there are gaps, the lists below may be incomplete.
  Totals totals = {};          ///< Lower bounds if there are gaps.
  std::optional<std::int64_t> wip_start = {};
  std::optional<std::int64_t> wip_end = {};
  std::optional<std::vector<std::string>> overdue = {};  ///< WIP at the end, most overdue first.
  std::vector<Downtime> downtime = {};  ///< Ongoing outages first, then by descending downtime.
  std::vector<Hold> holds = {};         ///< Current holds first.
  std::vector<HostOutage> hosts = {};
  /// The notes signed during the interval and the last earlier note, newest first.
  std::vector<Note> notes = {};
  bool is_real_time = false;  ///< True if the clock factor is 1. Not part of the JSON report.
  WallTime expired_before =
      {};  ///< The record's horizon, if the requested interval starts earlier.
  WallTime notes_expired_before = {};  ///< The same for handover notes.
  std::string area = {};               ///< Copy of Request::area.
  // The remaining lists are unset if the state at the end of the interval is unknown.
  std::optional<std::vector<AreaFigures>> areas = {};  ///< Sorted by name.
  std::optional<std::vector<Pm>> pms = {};             ///< Open PMs first, then the earliest.
  std::optional<std::vector<Restriction>> restrictions = {};  ///< Current restrictions first.
  std::optional<std::vector<QueueTime>> queue_times = {};     ///< Least time left first.
  std::optional<std::vector<std::string>> hot_lots = {};      ///< Super-hot lots first.

  /// Returns true if the lists include the stations and lots of this area.
  bool covers(const std::string& name) const { return area.empty() || area == name; }
  std::vector<catalog::LostPeriod> lost_periods = {};  ///< The periods that affect the report.
  std::vector<Scrap> scraps = {};
  std::int64_t outlook_ms = kOutlookMs;  ///< Not part of the JSON report.

  static void fields(auto& io, auto& x) {
    io("plant", x.plant), io("from_ns", x.from), io("to_ns", x.to), io("shortened", x.is_shortened);
    io("from_ms", x.from_ms), io("to_ms", x.to_ms), io("gaps", x.gaps);
    // The name differs so that a script cannot mistake lower bounds for totals.
    io(x.gaps.empty() ? "totals" : "min_totals", x.totals);
    io("wip_start", x.wip_start), io("wip_end", x.wip_end), io.each("overdue", "lot", x.overdue);
    io("downtime", x.downtime), io("holds", x.holds), io("hosts", x.hosts), io("notes", x.notes);
    io.unless_default("area", x.area), io("areas", x.areas), io("pms", x.pms),
        io("restrictions", x.restrictions);
    io("queue_times", x.queue_times), io.each("hot_lots", "lot", x.hot_lots);
    io.unless_default("expired_before_ns", x.expired_before);
    io.unless_default("notes_expired_before_ns", x.notes_expired_before);
    io.unless_default("lost_periods", x.lost_periods), io.unless_default("scraps", x.scraps);
  }
};

}  // namespace cohort::services::shift

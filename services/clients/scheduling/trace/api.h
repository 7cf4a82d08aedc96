/// Client API for recalls, and for finding a lot by its carrier or a wafer (docs/guide/recalls.md).
/// All of it needs feature::kCompleteHistory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/api.h"

namespace cohort::services::scheduling {

/// The conditions of a trace. One job must meet all of those that are set.
struct TraceFilter {
  std::string material = {};  ///< ID of a bottle, reticle, mask or material batch.
  std::string station = {};
  std::string recipe = {};
  /// The period [from, to), which the job must overlap.
  std::optional<WallTime> from = {};
  std::optional<WallTime> to = {};

  static void fields(auto& io, auto& x) {
    io.unless_default("material", x.material), io.unless_default("station", x.station);
    io.unless_default("recipe", x.recipe), io("from_ns", x.from), io("to_ns", x.to);
  }
};

/// Checks that a filter has at least one name and a valid period. Errors: kInvalidArgument.
Result<void> check_trace_filter(const TraceFilter& filter);

/// The wafers that matching jobs have processed, and their current locations.
struct Trace {
  static constexpr const char* kQuestion = "trace";
  struct Question {
    TraceFilter filter;
    std::string cursor = {};  ///< The previous page's `next`; empty for the first page.
    bool recent = false;      ///< Excludes archived lots.
    static void fields(auto& io, auto& x) {
      TraceFilter::fields(io, x.filter), io.unless_default("cursor", x.cursor);
      io.unless_default("recent", x.recent);
    }
  };
  struct Job {
    std::int64_t step = 0;
    std::string operation;
    std::string station;
    std::string recipe;
    std::string outcome;  ///< "completed", "unfinished", "running" or "unknown".
    WallTime started;
    static void fields(auto& io, auto& x) {
      io("step", x.step), io.unless_default("operation", x.operation), io("station", x.station);
      io.unless_default("recipe", x.recipe), io("outcome", x.outcome), io("started_ns", x.started);
    }
  };
  struct Wafer {
    std::string wafer;
    std::uint64_t id = 0;  ///< Unique in the plant, even if a lot name is reused.
    /// "wip", "finished" (and not shipped yet), "shipped", "scrapped" or "cancelled".
    std::string status;
    std::string lot;  ///< The lot that holds the wafer, or from which it was scrapped.
    std::int64_t slot = 0;
    std::string state;      ///< State of `lot`.
    std::int64_t step = 0;  ///< The wafer's current or next step.
    bool out = false;       ///< True if the wafer has no steps left.
    std::string operation;  ///< Label of `step`; set only for WIP, like `carrier` and `area`.
    std::string carrier;
    std::string area;
    std::int64_t jobs = 0;  ///< Number of matching jobs.
    Job first_job;
    std::string recipient = {};  ///< Set if the shipment is recorded.

    bool can_be_held() const { return status == kWip || status == kFinished; }
    static void fields(auto& io, auto& x) {
      io("wafer", x.wafer), io("id", x.id), io("status", x.status), io("lot", x.lot);
      io("slot", x.slot), io("state", x.state), io("step", x.step), io.unless_default("out", x.out);
      io.unless_default("operation", x.operation), io.unless_default("carrier", x.carrier);
      io.unless_default("area", x.area), io("jobs", x.jobs), io("first_job", x.first_job);
      io.unless_default("recipient", x.recipient);
    }
  };
  /// A reason why the list may be incomplete or inexact.
  struct Warning {
    /// "name-unknown", "details-missing", "times-estimated", "archive-purged",
    /// "archive-incomplete", "history-incomplete", "lost-period" or "near-match".
    std::string kind;
    std::string text;
    std::optional<WallTime> until = {};  ///< End of the period that the warning concerns.
    static void fields(auto& io, auto& x) {
      io("kind", x.kind), io("text", x.text), io("until_ns", x.until);
    }
  };
  static constexpr std::string_view kWip = "wip";
  static constexpr std::string_view kFinished = "finished";
  static constexpr std::string_view kNearMatch = "near-match";
  static constexpr std::string_view kNameUnknown = "name-unknown";

  std::vector<Wafer> wafers;
  std::vector<Warning> warnings;  ///< At most one of each kind.
  /// Cursor of the next page; empty on the last page. A page may be empty without being the last.
  /// A wafer that changes lots during the trace may appear again on a later page.
  std::string next;
  /// Material IDs that may be misspellings of the traced one, and whose jobs are not listed.
  std::vector<std::string> near_matches = {};

  /// Adds a warning, unless there is one of the same kind that extends at least as far.
  void add_warning(Warning warning);
  /// Adds an ID to `near_matches`, and to the warning about them.
  void add_near_match(const std::string& id);

  static void fields(auto& io, auto& x) {
    io("wafers", x.wafers), io("warnings", x.warnings), io.unless_default("next", x.next);
    if (!std::is_const_v<std::remove_reference_t<decltype(x)>> || !x.near_matches.empty())
      io.each("near_matches", "material", x.near_matches);
  }
};

/// Maximum number of wafers that trace_all() and hold_traced() accept.
inline constexpr std::size_t kMaxTraceWafers = 250'000;

/// Fetches pages until the trace ends or has at least `enough` wafers, and lists each wafer once.
/// `timeout` applies to each page. Errors: kInvalidArgument, kTimedOut, and those of read().
task::Task<Result<Trace>> trace_pages(client::Process& process, Trace::Question question,
                                      std::size_t enough, Duration timeout);
/// Fetches a whole trace. Errors: kLimit, and those of trace_pages().
task::Task<Result<Trace>> trace_all(client::Process& process, TraceFilter filter, Duration timeout);

/// A trace, and the outcome of holding its WIP.
struct Recall {
  struct Hold {
    std::string lot;
    std::string result;  ///< "held", "already-held", "closed" or "failed".
    std::string detail = {};
    static void fields(auto& io, auto& x) {
      io("lot", x.lot), io("result", x.result), io.unless_default("detail", x.detail);
    }
  };
  static constexpr std::string_view kFailed = "failed";

  Trace trace;
  std::vector<Hold> holds;
  std::string blocked = {};  ///< The material that the recall has blocked, if any.

  static void fields(auto& io, auto& x) {
    Trace::fields(io, x.trace), io("holds", x.holds), io.unless_default("blocked", x.blocked);
  }
};

/// Returns the hold reason to use if the user gives none, such as "recall: material PR-1".
std::string default_recall_reason(const TraceFilter& filter);

/// Traces wafers and holds each unshipped lot that contains one. If the filter names only a
/// material, first blocks it. Then traces again, to hold the lots that
/// were split or merged meanwhile. Safe to repeat. `timeout` applies to each request.
/// Errors: those of trace_all(), and those of command() if no hold was placed.
task::Task<Result<Recall>> hold_traced(client::Process& process, TraceFilter filter,
                                       std::string reason, operators::Person person,
                                       Duration timeout);

/// The lot that a lot, carrier or wafer name refers to, tried in that order.
struct LotLocation {
  static constexpr const char* kQuestion = "locate";
  struct Question {
    std::string name;
    static void fields(auto& io, auto& x) { io("name", x.name); }
  };
  std::string lot;
  std::string kind;       ///< What the name refers to: "lot", "carrier" or "wafer".
  std::int64_t slot = 0;  ///< Set only for a wafer.
  bool scrapped = false;  ///< True if the wafer was scrapped from the lot.

  static void fields(auto& io, auto& x) {
    io("lot", x.lot), io("kind", x.kind), io.unless_default("slot", x.slot);
    io.unless_default("scrapped", x.scrapped);
  }
};

}  // namespace cohort::services::scheduling

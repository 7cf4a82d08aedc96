/// Client API of the scheduling service, which replicates lots, routes, queues and orders, and
/// dispatches jobs.
///
/// Commands are ABCAST updates. Queries are answered by one member from its replica. Each struct
/// lists its message fields (platform/wire/message_fields.h). Fields named *_ms are plant times in
/// milliseconds. Messages omit empty strings and unset values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "platform/base/levels.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/message_fields.h"
#include "services/clients/operators/api.h"
#include "services/clients/scheduling/history_rows.h"
#include "services/clients/scheduling/lists.h"
#include "services/clients/scheduling/row_follower.h"
#include "services/clients/scheduling/rows.h"
#include "services/plant_book/types/body_facts.h"
#include "services/plant_book/types/command.h"
#include "services/plant_book/types/plant_report.h"

namespace cohort::services::scheduling {

inline constexpr const char* kGroup = "scheduling";
inline constexpr std::uint8_t kUpdateEntry = 16;   ///< Entry for commands.
inline constexpr std::uint8_t kReadEntry = 17;     ///< Entry for queries.
inline constexpr std::uint8_t kArchiveEntry = 18;  ///< Entry for archive transfers between members.

// ---- commands

/// Message name of a dispatch::ReleaseLots that has options. Releases 0.1 and 0.2 refuse this name;
/// under the usual name they would start the lots and ignore the options.
inline constexpr const char* kStartCommand = "start";
/// Name of the message {command, request_id}, which only records the ID. It needs
/// feature::kRequestRecords.
inline constexpr const char* kRecordRequestCommand = "record-request";

/// Message field that names a command's step by its operation label, instead of the field "step".
/// It needs feature::kOperations.
inline constexpr const char* kOperationField = "op";

/// Encodes a command as {command, fields...}; see services/plant_book/types/command.h. If the
/// caller adds {seen: "waiting at S3"}, the command is refused once the lot has moved on. The
/// special message {command: "tell"} only posts all active lots as news.
client::Message message_of(const dispatch::Command& command);
/// Decodes a command. `level` selects the known commands and the wording of errors. Errors:
/// kInvalidArgument, with the field and its allowed values.
Result<dispatch::Command> command_of(const client::Message& message,
                                     std::uint32_t level = kNewestLevel);

/// Checks that every host understands an encoded command or query. Errors: kRefused.
task::Task<Result<void>> check_supported(client::Process& process, client::Message request);

/// Sends a command, through the operators service if the plant has one. The reply is {ok, lots,
/// notice}: the names of new lots or the number of planned lots, and anything that delays the
/// command's effect. A command with a `request_id` that is already recorded is not executed again.
/// Errors: kUnknownGroup (scheduling is
/// not running), kNotServing (still starting), kRefused with the reason, and those of call().
task::Task<Result<client::Message>> command(client::Process& process, dispatch::Command given,
                                            operators::Person person = {},
                                            std::optional<std::int64_t> request_id = {});

/// Like command(), for a result of message_of() to which the caller has added fields.
task::Task<Result<client::Message>> send_message(client::Process& process, client::Message message,
                                                 operators::Person person,
                                                 std::optional<std::int64_t> request_id);

// ---- queries, named after their reply types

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
    bool operator==(const Scrap&) const = default;
    static void fields(auto& io, auto& x) {
      io("wafer", x.wafer), io("slot", x.slot), io("step", x.step);
      io("history_size", x.history_size), io("at_ms", x.at_ms), io("reason", x.reason);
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
  std::string messages_station = {};      ///< As in Why.
  std::optional<QueueStatus> queue = {};  ///< As in Why.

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
    if (!std::is_const_v<Self> || !x.user_texts.empty())
      io.each("user_texts", "text", x.user_texts);
    io("plant_time_ms", x.plant_time_ms);
  }
};

struct Report : dispatch::PlantReport {
  static constexpr const char* kQuestion = "report";
  struct Question {
    bool totals_only = false;  ///< Allows the member to omit the stations.
    static void fields(auto& io, auto& x) { io.unless_default("totals_only", x.totals_only); }
  };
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
  std::vector<Reticle> reticles;
  std::vector<Bottle> bottles;
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("reticles", x.reticles), io("bottles", x.bottles), io("plant_time_ms", x.plant_time_ms);
  }
};

struct Recipes {
  static constexpr const char* kQuestion = "recipes";
  struct Question {
    std::string station;  ///< Station filter. If empty, all recipes are listed.
    std::int64_t offset = 0;
    static void fields(auto& io, auto& x) {
      io.unless_default("station", x.station), io("offset", x.offset);
    }
  };
  using Body = dispatch::BodyRow;
  struct Row {
    std::string recipe;
    std::string family;
    std::string version;
    std::string text;  ///< Recipe text from the plant file, for stations that use recipe download.
    std::int64_t time_ms = 0;
    std::string state;   ///< Name of a dispatch::RecipeState.
    std::string reason;  ///< Reason for the recipe's state; empty if the recipe is released.
    std::optional<std::int64_t> since_ms;
    std::vector<Body> bodies;
    static void fields(auto& io, auto& x) {
      io("recipe", x.recipe), io("family", x.family), io("version", x.version), io("text", x.text);
      io("time_ms", x.time_ms), io("state", x.state), io.unless_default("reason", x.reason);
      io("since_ms", x.since_ms), io.unless_default("bodies", x.bodies);
    }
  };
  std::string service;  ///< The service that controls the station.
  std::int64_t total = 0;
  std::vector<Row> recipes;  ///< At most 50 recipes.
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io.unless_default("service", x.service), io("total", x.total), io("recipes", x.recipes);
    io("plant_time_ms", x.plant_time_ms);
  }
};

struct Transport {
  static constexpr const char* kQuestion = "transport";
  using Question = NoParameters;
  struct Vehicle {
    std::string station;
    std::string level;  ///< Name of a dispatch::VehicleLevel.
    std::string area;
    std::optional<std::int64_t> order;
    std::int64_t moves = 0;
    static void fields(auto& io, auto& x) {
      io("station", x.station), io("level", x.level), io.unless_default("area", x.area);
      io("order", x.order), io("moves", x.moves);
    }
  };
  struct Move {
    std::int64_t order = 0;
    std::string station;
    std::string state;  ///< Transfer state: "ordered", "withdrawn" or "stranded".
    std::vector<std::string> lots;
    std::string from;
    std::string to;
    std::int64_t since_ms = 0;
    std::optional<std::int64_t> deadline_ms;
    bool late = false;
    std::string withdrawal;  ///< Reason for the withdrawal.
    /// True if the withdrawal has been pending long enough that it may be forced.
    bool overdue = false;
    static void fields(auto& io, auto& x) {
      io("order", x.order), io("station", x.station), io("state", x.state);
      io.each("lots", "name", x.lots), io("from", x.from), io("to", x.to);
      io("since_ms", x.since_ms), io("deadline_ms", x.deadline_ms);
      io.unless_default("late", x.late), io.unless_default("withdrawal", x.withdrawal);
      io.unless_default("overdue", x.overdue);
    }
  };
  using Waiting = WaitingLots::Row;
  struct Stocker {
    std::string station;
    std::int64_t places = 0;
    std::int64_t coming = 0;  ///< Number of inbound lots.
    std::vector<std::string> lots;
    static void fields(auto& io, auto& x) {
      io("station", x.station), io("places", x.places), io("coming", x.coming);
      io.each("lots", "name", x.lots);
    }
  };
  std::vector<Vehicle> vehicles;
  std::vector<Move> moves;
  std::vector<Waiting> waiting;  ///< The first page of WaitingLots.
  std::vector<Stocker> stockers;
  std::int64_t plant_time_ms = 0;
  std::int64_t waiting_omitted = 0;  ///< Number of waiting lots on the later pages.

  static void fields(auto& io, auto& x) {
    io("vehicles", x.vehicles), io("moves", x.moves), io("waiting", x.waiting);
    io("stockers", x.stockers), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("waiting_omitted", x.waiting_omitted);
  }
};

/// A consistent snapshot of the book without its closed lots, for forecasts. For example, to
/// compute each lot's ETA and slack:
///
///     const auto answer = co_await ask<Cut>(process);
///     auto book = dispatch::PlantBook::decode(answer->book);
///     // Use a worker thread: each seed takes tens of milliseconds (planning/forecast.h).
///     const planning::PlantCut cut{std::move(*book), answer->plant_time_ms};
///     for (seed = 1; seed <= 5; ++seed) runs.push_back(*planning::run_forecast(cut, {}, seed));
///     for (const planning::LotEstimate& lot : planning::compute_etas(runs)) {
///       // ETA: lot.ready->mean_ms; slack: lot.due_ms - lot.ready->mean_ms
///     }
struct Cut {
  static constexpr const char* kQuestion = "cut";
  using Question = NoParameters;
  Bytes book;  ///< An encoded dispatch::PlantBook.
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("book", x.book), io("plant_time_ms", x.plant_time_ms);
  }
};

/// A past snapshot and the lots that have finished since it was taken, used for back-testing
/// (services/planning/forecast/backtest.h). Each member keeps a few snapshots in memory.
struct PastCut {
  static constexpr const char* kQuestion = "past-cut";
  struct Question {
    std::int64_t number = 0;  ///< Zero is the newest snapshot; higher numbers are older.
    static void fields(auto& io, auto& x) { io("number", x.number); }
  };
  struct Finished {
    std::string lot;
    std::int64_t finished_ms = 0;
    static void fields(auto& io, auto& x) { io("lot", x.lot), io("finished_ms", x.finished_ms); }
  };
  Bytes book;  ///< An encoded dispatch::PlantBook. Empty if there is no such snapshot.
  std::int64_t plant_time_ms = 0;
  std::vector<Finished> finished;  ///< Lots in the snapshot that have since finished.

  static void fields(auto& io, auto& x) {
    io("book", x.book), io("at_ms", x.plant_time_ms), io("finished", x.finished);
  }
};

/// A preview of a command's effect. If the command would be refused, the error gives the reason.
struct Foresight {
  static constexpr const char* kQuestion = "consequence";
  struct Question {
    /// The command as encoded by message_of(), with an optional `seen` field.
    client::Message change;
    static void fields(auto& io, auto& x) { io("change", x.change); }
  };
  std::string consequence;  ///< One-line summary of the command's effect.
  std::string seen;         ///< The lot's current state and step.
  /// Describes how the lot's state differs from the command's `seen` field, if at all.
  std::string changed;
  std::int64_t plant_time_ms = 0;
  std::int64_t step = 0;  ///< The step that the command's operation label names; zero without one.

  static void fields(auto& io, auto& x) {
    io("consequence", x.consequence), io.unless_default("seen", x.seen);
    io.unless_default("changed", x.changed), io("plant_time_ms", x.plant_time_ms);
    io.unless_default("step", x.step);
  }
};

/// Whether a request ID has been recorded. Needs feature::kRequestRecords.
struct RequestStatus {
  static constexpr const char* kQuestion = "request";
  struct Question {
    std::int64_t request_id = 0;
    static void fields(auto& io, auto& x) { io(dispatch::kRequestIdField, x.request_id); }
  };
  bool is_recorded = false;

  static void fields(auto& io, auto& x) { io("recorded", x.is_recorded); }
};

struct State {
  static constexpr const char* kQuestion = "state";
  using Question = NoParameters;
  struct Member {
    ProcessId process;
    std::int64_t site = 0;
    std::optional<std::uint64_t> life;  ///< The member's log position at startup.
    std::optional<std::uint64_t> position;
    static void fields(auto& io, auto& x) {
      io("process", x.process), io("site", x.site), io("life", x.life);
      io("position", x.position);
    }
  };
  bool open = false;     ///< False while the members compare their logs at startup.
  std::string starting;  ///< Startup status for display.
  std::uint64_t life = 0;
  std::uint64_t position = 0;
  double clock_factor = 0;
  std::vector<Member> members;
  std::uint64_t digest = 0;  ///< Digest of the book.
  std::int64_t plant_time_ms = 0;
  /// UTC time of plant time zero at the current clock factor. Unset below level 4.
  std::optional<WallTime> origin = {};

  static void fields(auto& io, auto& x) {
    io("open", x.open), io.unless_default("starting", x.starting);
    io("life", x.life), io("position", x.position);
    io("clock_factor", x.clock_factor), io("members", x.members), io("digest", x.digest);
    io("plant_time_ms", x.plant_time_ms), io("origin_ns", x.origin);
  }
};

/// Checks that the command's reason is not too long. Errors: kInvalidArgument.
Result<void> check_reason(const dispatch::Command& command);

/// Sends the raw query {question: Answer::kQuestion, fields...} and returns the reply. Errors: see
/// command().
task::Task<Result<client::Message>> read(client::Process& process, client::Message question);

template <typename Answer>
task::Task<Result<Answer>> ask(client::Process& process, typename Answer::Question question) {
  client::Message message = wire::to_message(question);
  message.set("question", Answer::kQuestion);
  const Result<client::Message> answer = co_await read(process, std::move(message));
  if (!answer) co_return std::unexpected(answer.error());
  co_return wire::from_message<Answer>(*answer);
}
template <typename Answer>
task::Task<Result<Answer>> ask(client::Process& process) {
  return ask<Answer>(process, typename Answer::Question());
}

/// Fetches all pages of a lot query, starting at its offset, and combines them into one reply.
task::Task<Result<Lots>> ask_all_lots(client::Process& process, Lots::Question question);

/// The model that the plant runs, which may differ from any plant file.
struct ModelVersions {
  /// A superseded version of a route that lots are still on.
  struct EarlierRoute {
    std::int64_t version = 0;  ///< Matches LotRow::route_version.
    std::string description;   ///< Matches LotRow::route below level 5.
    stations::Route route;     ///< Its steps refer to the recipes of `model`.
  };
  stations::PlantModel model;
  std::vector<EarlierRoute> earlier_routes;
  std::uint64_t digest = 0;  ///< Identifies `model` and `earlier_routes`; never zero.
  /// True if `digest` is the one that the caller knows. The two fields above it are then empty.
  bool is_unchanged = false;
  /// Minimum time between the calls of a client that polls. It is longer below level 5, where every
  /// call transfers a Cut.
  Duration poll_interval = {};
};

/// Fetches the plant's model, unless it still has `known_digest`. Works at every level.
/// Errors: see command(); kMalformed, kVersion.
task::Task<Result<ModelVersions>> ask_model(client::Process& process,
                                            std::uint64_t known_digest = 0);

}  // namespace cohort::services::scheduling

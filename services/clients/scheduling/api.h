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
#include <vector>

#include "platform/base/levels.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "platform/wire/message_fields.h"
#include "services/clients/operators/api.h"
#include "services/clients/scheduling/replies/api.h"
#include "services/clients/scheduling/row_follower.h"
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

/// Returns true if an encoded command can apply to an archived lot. See CommandBasis.
bool may_need_basis(const client::Message& message);

// ---- queries, named after their reply types

struct Report : dispatch::PlantReport {
  static constexpr const char* kQuestion = "report";
  struct Question {
    bool totals_only = false;  ///< Allows the member to omit the stations.
    static void fields(auto& io, auto& x) { io.unless_default("totals_only", x.totals_only); }
  };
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
  std::vector<catalog::LostPeriod> lost_periods = {};  ///< Open and closed ones, oldest first.
  bool is_paused = false;        ///< True from a restore until `cohort plant resume`.
  bool waits_for_clock = false;  ///< True if the start waits for a correct or confirmed clock.

  static void fields(auto& io, auto& x) {
    io("open", x.open), io.unless_default("starting", x.starting);
    io("life", x.life), io("position", x.position);
    io("clock_factor", x.clock_factor), io("members", x.members), io("digest", x.digest);
    io("plant_time_ms", x.plant_time_ms), io("origin_ns", x.origin);
    io.unless_default("lost_periods", x.lost_periods);
    io.unless_default("paused", x.is_paused),
        io.unless_default("waits_for_clock", x.waits_for_clock);
  }
};

/// Returns the plant's lost periods, or none if scheduling does not answer within two seconds.
task::Task<std::vector<catalog::LostPeriod>> ask_lost_periods(client::Process& process);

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

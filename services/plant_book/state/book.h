/// The whole replicated state of scheduling, as plain data. It changes only when PlantBook applies
/// a command; the files of this folder do that, one for each subject.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/editions.h"
#include "services/plant_book/dispatching/learned_wait.h"
#include "services/plant_book/state/lot_table.h"
#include "services/plant_book/state/station_table.h"
#include "services/plant_book/types/archive.h"
#include "services/plant_book/types/attachments.h"
#include "services/plant_book/types/body_facts.h"
#include "services/plant_book/types/chart_checks.h"
#include "services/plant_book/types/enums.h"
#include "services/plant_book/types/equipment_state.h"
#include "services/plant_book/types/lot.h"
#include "services/plant_book/types/manual_state.h"
#include "services/plant_book/types/record_commands.h"
#include "services/plant_book/types/start_state.h"
#include "stations/equipment.h"
#include "stations/host/recipe_format.h"
#include "stations/job_plan.h"
#include "stations/model/plant_clock.h"
#include "stations/model/plant_model.h"
#include "stations/model/policy_names.h"
#include "stations/model/step_matching.h"
#include "stations/model/way.h"

namespace cohort::services::dispatch {

// ---- orders

/// Reticle and resist that an order has taken for its job.
struct Supplies {
  std::string reticle;  ///< empty: none
  std::string bottle;
  std::int64_t microlitres = 0;
  bool operator==(const Supplies&) const = default;
};

/// The additional terms of a move.
struct MoveTerms {
  std::string at;  ///< where the vehicle stands when it gets the order; empty: its controller
                   ///< chooses the way, and it takes no blocks
  std::vector<stations::Stretch> way;  ///< the whole one: to the carrier, and with it
  /// If the lots arrive later, a queue time cannot be kept; none: no queue time runs.
  std::optional<PlantTime> deadline_ms;
  std::string withdrawal;      ///< why it is withdrawn; empty: it is not
  PlantTime withdrawn_ms = 0;  ///< since when
  bool is_diverted = false;    ///< withdrawn because the tool ahead cannot take the carriers
  /// The lots of a move that was withdrawn by force. The order has none any more, and lasts until
  /// its vehicle reports that it is free, or is taken out.
  std::vector<std::string> stranded;
  bool operator==(const MoveTerms&) const = default;
};

/// A job that a station or transporter is asked to do; outstanding until done or failed. Its key,
/// passes and carriers are added when it is sent: job_of().
struct Order : stations::Job {
  std::uint64_t id = 0;  ///< from 1, never reused in this book
  OrderKind kind = OrderKind::kStep;
  bool short_batch = false;
  bool started = false;
  PlantTime created_ms = 0;
  MoveTerms move;  ///< moves only
  Supplies supplies;
  OrderStart start = {};
  TrackInTerms track_in = {};
  /// Number of times that people have asked a connected tool to abort the job.
  std::uint8_t abort_requests = 0;
  bool operator==(const Order&) const = default;
};

struct ShortBatch {
  std::uint64_t order = 0;
  std::string station;
  std::uint16_t step = 0;
  std::vector<std::string> lots;
  bool operator==(const ShortBatch&) const = default;
};

// ---- stations

/// What keeps a station from beginning with lots, or from going on.
struct Obstacle {
  std::string reason;
  std::vector<std::string> lots;  ///< that were to be begun with
  std::string cause = {};         ///< Empty without feature::kCauses.
  bool operator==(const Obstacle&) const = default;
};

// ---- materials (docs/rules/process.md)

struct BookReticle {
  std::string name;
  ReticleState state = ReticleState::kStored;
  std::string station;     ///< that has it, or had it last
  std::uint32_t lots = 0;  ///< since it was inspected
  std::string reason;      ///< why it is quarantined
  bool operator==(const BookReticle&) const = default;
};

struct BookBottle {
  std::string name;
  std::string resist;
  std::string station;       ///< its place; empty: in stock
  PlantTime warm_ms = 0;     ///< it may be opened from then on
  PlantTime expires_ms = 0;  ///< 0: never
  std::int64_t left_microlitres = 0;
  bool operator==(const BookBottle&) const = default;
};

// ---- recipes (docs/rules/process.md)

/// The last decision of a person about a recipe that is not released.
struct RecipeDecision {
  RecipeState state = RecipeState::kDraft;
  PlantTime since_ms = 0;
  std::string reason;
  bool operator==(const RecipeDecision&) const = default;
};

/// The body of a recipe that an engineer has approved for one kind of tool. The members of
/// scheduling have the body itself on their disks.
struct ApprovedBody {
  std::string tool;  ///< the kind
  BodyFacts body;
  std::string who;  ///< empty: the plant has no users
  PlantTime since_ms = 0;
  std::string reason;
  bool operator==(const ApprovedBody&) const = default;
};

// ---- the book

/// The origin of a private step that is a copy of another one.
struct StepCopy {
  std::uint16_t original = 0;
  bool is_edited = false;  ///< True if the copy has content of its own.
  bool operator==(const StepCopy&) const = default;
};

/// A route version that lots are on, and that is not in the plant file: one that the file used to
/// have, or a private route (see is_private()).
struct EarlierRoute {
  stations::Route route;   ///< Its steps refer to the recipes of the current model.
  PlantTime until_ms = 0;  ///< Time at which it was superseded, or a private route was created.

  // The remaining fields need feature::kOperationIdentity.
  /// The operation that each step is in the current version. Empty until a command has needed it;
  /// read it with match_to_current().
  stations::StepMatches matches = {};
  std::map<std::uint16_t, StepCopy> copies = {};  ///< Keyed by step.
  std::uint16_t kept_recipe_step = 0;  ///< The step whose old recipe an open job has kept, if any.
  /// Estimated memory of a private route, as of its last edit. Needs feature::kLargeLines.
  std::size_t private_bytes = 0;
  bool operator==(const EarlierRoute&) const = default;
};

using simulation::LearnedWait;

/// What the policy planned-clock has learned (planned_clock.h); empty with the others.
struct FamilyWaits {
  std::vector<LearnedWait> of_families;  ///< of the model
  PlantTime faded_ms = 0;                ///< last
  /// Their means at that time, which today's timetables go by. Without feature::kFullPlannedClock:
  /// none.
  std::vector<PlantTime> usual_ms;
  bool operator==(const FamilyWaits&) const = default;
};

struct PlannedLot {
  PlantTime at_ms = 0;
  std::string lot;
  std::string product;
  bool operator==(const PlannedLot&) const = default;
};

/// A condition that a person should see to, until it is over.
struct Warning {
  enum class Kind : std::uint8_t {
    kSilentStation,  ///< it is down because it does not answer
    kQueueTime,      ///< little is left of the lot's time from one step to another
    kManyLots,       ///< the plant can take few more
  };
  Kind kind = Kind::kSilentStation;
  std::string about;  ///< the station, or the lot; empty: the plant
  std::uint16_t from_step = 0;
  std::uint16_t to_step = 0;
  auto operator<=>(const Warning&) const = default;
};

/// Totals since the plant gained feature::kGenealogy.
struct GenealogyCounters {
  std::uint64_t lots_split = 0;
  std::uint64_t lots_merged = 0;
  std::uint64_t lots_scrapped = 0;
  std::uint64_t wafers_scrapped = 0;
  bool operator==(const GenealogyCounters&) const = default;
};

struct Counters {
  std::uint64_t orders_created = 0;  ///< also the last order's id
  std::uint64_t orders_done = 0;
  std::uint64_t orders_failed = 0;
  std::uint64_t results_repeated = 0;    ///< results of orders that were over: ignored
  std::uint64_t duplicates_refused = 0;  ///< by stations
  std::uint64_t short_batches = 0;
  std::uint64_t lots_released = 0;                   ///< also the last lot's serial
  std::uint64_t queue_limits_exceeded = 0;           ///< lots that came too late to a step
  std::uint32_t carriers = 0;                        ///< that the plant has, from number 1
  std::map<std::string, std::uint32_t> last_number;  ///< of automatic names, by product
  std::set<std::string> bottles_seen;                ///< also those that are empty and gone
  GenealogyCounters genealogy;
  bool operator==(const Counters&) const = default;
};

/// The author of a command, and the calendar at the time. All members must see the same values.
struct Origin {
  std::string user;  ///< Empty for the plant's own commands, or if the user is unknown.
  std::optional<stations::PlantClock> clock = std::nullopt;  ///< Unset if there is no calendar.
  bool may_waive = true;             ///< False for a logged-in user who is not an engineer.
  bool has_two_person_rule = false;  ///< True if some commands need a second person's approval.

  /// The origin is not part of the book's state.
  bool operator==(const Origin& /*other*/) const { return true; }
};

/// Invariants: a lot is in `active` or `past`, never both; a lot has an order if and only if that
/// order is in `orders` and names it; so has a station; a load port is taken by a lot if and only
/// if the lot names the tool; planned lots have names of their own; the model is sound and knows
/// every station, product, area and step that is named here.
struct Book {
  /// What all hosts know (platform/base/levels.h): below 2 everything is decided, and written, as
  /// the first release does.
  std::uint32_t level = kFirstLevel;
  stations::PlantModel model;
  std::map<std::uint32_t, EarlierRoute> earlier_routes;  ///< that lots in the plant are on
  std::set<std::string> lots_with_kept_recipe;           ///< See EarlierRoute::kept_recipe_step.
  PlantTime now_ms = 0;                                  ///< never goes back
  Policy policy = Policy::kFifo;
  StationTable stations;
  /// All tools of these have load ports to which carriers are brought (load_ports.h). It follows
  /// from the stations and the model.
  std::set<std::size_t> families_with_ports;
  std::deque<PlannedLot> plan;            ///< by time
  LotTable active;                        ///< in the plant
  LotTable past;                          ///< finished, cancelled; the last ones
  std::map<std::uint64_t, Order> orders;  ///< outstanding
  std::vector<ShortBatch> short_batches;
  std::set<std::uint32_t> empty_carriers;
  std::vector<BookReticle> reticles;              ///< the model's
  std::map<std::string, BookBottle> bottles;      ///< that are not thrown away
  std::map<std::string, RecipeDecision> recipes;  ///< of the model's those that are not released
  /// Of the model's recipes, by name; of each kind of tool one, in the order of their names.
  std::map<std::string, std::vector<ApprovedBody>> bodies;
  std::map<std::string, std::string> remarks;  ///< about stations, for people
  std::map<std::string, Obstacle> obstacles;   ///< by station
  std::set<Warning> warnings;                  ///< that were posted
  Recovery recovery;
  FamilyWaits waits;
  Counters counters;
  ArchiveState archive;
  Attachments attachments;
  std::vector<BookChart> charts;  ///< The saved control charts, sorted by name.
  ManualState manual;
  RecordState records;
  /// True once any lot has had a box or wafer ID. Other plants need not search for such IDs.
  bool has_own_ids = false;
  std::set<std::uint64_t> imported_rows;  ///< Hashes of all rows that ImportLots has loaded.
  /// True if the plant file has none of the safety keys or model keys of release 0.4. Such a plant
  /// lifts restrictions with a warning, because release 0.3 did not refuse that.
  bool has_release3_file = false;
  /// Unix time of plant time zero. Set only in a plant that has a calendar and runs in real time.
  std::optional<std::int64_t> utc_origin_ms;
  Origin origin;  ///< Origin of the command that is being applied. Not encoded.
  /// True in a forecast, where every tool gets its jobs from automatic dispatch. Not encoded.
  bool simulates_operators = false;
  /// First and last steps of the counted limits by which simulated operators rank lots. Not
  /// encoded.
  std::set<std::pair<std::uint16_t, std::uint16_t>> operator_limits;
  /// The plant's own model, if a forecast has lengthened the times in `model`. Not encoded.
  std::shared_ptr<const stations::PlantModel> planned_model;

  // Defined out of line, so that they are compiled only once (cmake/README.md).
  Book();
  Book(const Book& other);
  Book(Book&& other) noexcept;
  Book& operator=(const Book& other);
  Book& operator=(Book&& other) noexcept;
  ~Book();
  bool operator==(const Book& other) const;

  /// Returns the rule set that the book follows at its level and edition.
  ActiveRules rules() const { return {level, model.edition}; }

  /// Null: there is none of this name.
  const Lot* lot(std::string_view id) const;
  const BookStation* station(std::string_view name) const;
  std::size_t stations_of(std::size_t family) const;

  const stations::Family& family_of(const BookStation& station) const {
    return model.families[station.family];
  }
  const stations::Product& product_of(const Lot& lot) const;
  /// The version of its product's route that the lot is on.
  const stations::Route& route_of(const Lot& lot) const;
  /// True once only the way out of the plant is left.
  bool is_done(const Lot& lot) const;
  /// What the lot's next step asks for. Requires: !is_done(lot).
  const stations::Recipe& recipe_of(const Lot& lot) const;
  /// Returns the name under which that step is recorded (stations::recorded_recipe()).
  std::string recorded_recipe(const Lot& lot) const;
  /// The area that the lot has to go to next.
  const std::string& next_area(const Lot& lot) const;
};

/// The lots and stations that a command may have changed. The lists depend on when the book was
/// loaded, so they can differ between members and must not influence replicated state.
struct ChangedRows {
  bool all = true;  ///< True if anything may have changed; the lists are then incomplete.
  std::vector<std::string> lots;      ///< Sorted names, including those of lots that have ended.
  std::vector<std::size_t> stations;  ///< Sorted indices into Book::stations.
};

/// The result of a command, to be carried out and posted as news.
struct Applied {
  std::vector<Order> orders;           ///< newly created: to be carried out
  std::vector<Order> may_start;        ///< orders whose start the command came too late to prevent
  std::vector<std::string> released;   ///< lots that entered the plant
  std::vector<std::string> finished;   ///< lots that left it
  std::vector<std::string> held;       ///< lots that came to a hold
  std::vector<std::string> resumed;    ///< Lots whose hold ended without a release by name.
  std::vector<Warning> warned;         ///< new ones
  std::vector<Warning> calmed;         ///< that are over
  std::vector<ArchiveEntry> archived;  ///< that have left the book for the archives
  std::vector<ManualRun> manual_runs;  ///< Steps that were tracked out, or whose record was voided.
  std::int64_t scrapped_wafers = 0;    ///< Zero without feature::kLotRecords.
  std::string corrected;               ///< The new and the old entries of a correction.
  std::uint32_t planned = 0;           ///< lots added to the plan
  bool repeated = false;               ///< the order was over already; no change
  /// The command was refused; what the time alone led to has happened all the same.
  std::optional<Error> refused;
  ChangedRows changed;
  /// Explanation of why an accepted command takes effect only later; normally empty.
  std::string notice;
  /// A risk of an accepted command, such as why the latest edition would refuse it; normally empty.
  std::string warning;
};

/// True for the last move of its lots.
bool leads_out(const Book& book, const Order& order);
/// For each of its lots how often it was sent back; empty if none was. Requires: it is in the book.
std::vector<std::uint16_t> passes_of(const Book& book, const Order& order);
/// The order as its station gets it, under the key that the asker chose.
stations::Job job_of(const Book& book, const Order& order, std::string key);

}  // namespace cohort::services::dispatch

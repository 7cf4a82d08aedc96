/// Indexes over the book for the dispatch rules: the queue of each family and of the vehicles, lot
/// counts per step, queue-time deadlines, and dispatch candidates. They are updated incrementally,
/// so a decision examines only the eligible lots.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "services/plant_book/queues/admission_gate.h"
#include "services/plant_book/queues/dispatch_candidates.h"
#include "services/plant_book/queues/obstacle_index.h"
#include "services/plant_book/queues/place_index.h"
#include "services/plant_book/queues/stream.h"
#include "services/plant_book/queues/tool_timers.h"
#include "services/plant_book/queues/zone_loads.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The properties that all lots in a batch must share: step, recipe and product. The product is
/// ignored if the recipe allows mixed batches.
struct BatchKind {
  std::uint16_t step = 0;
  std::size_t recipe = 0;
  std::string_view product;  ///< Product name, pointing into the model. Empty for mixed batches.
  auto operator<=>(const BatchKind&) const = default;
};

/// A queued lot. The fields used by the dispatch rules are copied here, so that the rules can scan
/// a flat array.
struct WaitingLot {
  static constexpr PlantTime kNoDeadline = std::numeric_limits<PlantTime>::max();

  const Lot* lot = nullptr;
  const Stream* stream = nullptr;
  std::size_t recipe = 0;  ///< Recipe of the next step. Zero if the lot is waiting for a vehicle.
  PlantTime deadline_ms = kNoDeadline;  ///< Earliest queue-time deadline.
  /// Time limit that applies while the lot waits for a batch to fill, a minimum run to end or
  /// the queue-time gate to open.
  PlantTime wait_limit_ms = kNoDeadline;
  PlantTime due_ms = 0;
  PlantTime since_ms = 0;
  PlantTime released_ms = 0;
  std::uint64_t serial = 0;
  std::uint16_t step = 0;
  Priority priority = Priority::kNormal;
  bool starts_queue_timer = false;  ///< True if the next step starts a queue timer.
};

class Queues {
 public:
  using Lots = std::vector<WaitingLot>;  ///< Waiting lots, in no particular order.

  Queues();
  /// Indexes all lots. The book must not change while these queues are in use.
  explicit Queues(const Book& book);
  /// A copy starts empty, because the pointers in the source object refer to a different book.
  Queues(const Queues& other);
  Queues& operator=(const Queues& other);
  ~Queues();

  /// Discards the indexes and indexes the whole book.
  void rebuild(const Book& book);
  /// Applies the book's changes since the previous call.
  void update(Book& book);
  /// Returns false until a book has been indexed.
  bool is_initialized() const { return !indexes_.waiting.empty(); }
  /// Returns what update() has seen change since the previous call.
  ChangedRows take_changed_rows();

  // ---- lots
  const Lots& waiting(std::size_t family) const { return indexes_.waiting[family].lots; }
  /// Returns the lots that wait for a vehicle, grouped by PlaceIndex::awaited_family().
  const std::map<std::size_t, const Lots*>& awaiting_move() const { return indexes_.awaiting_move; }
  /// Returns true if an active lot is on this version of Book::earlier_routes.
  bool is_route_in_use(std::uint32_t version) const {
    return indexes_.route_lots.contains(version);
  }
  /// Returns the active and closed lots that satisfy has_excess_history(), and forgets them.
  std::set<std::string> take_excess_histories() {
    return std::exchange(indexes_.excess_histories, {});
  }
  /// Returns the names of the lots that are on hold.
  const std::set<std::string>& held() const { return indexes_.held; }
  /// Returns the names of the lots whose wafers owe a chart result, even a waived one.
  const std::set<std::string>& with_pending_checks() const { return indexes_.pending_checks; }
  /// Returns the start times of the active lots.
  const std::multiset<PlantTime>& start_times() const { return indexes_.start_times; }
  using Streams = std::map<std::pair<std::uint32_t, std::size_t>, Stream>;
  const Streams& streams() const { return indexes_.streams; }
  /// Returns the number of planned lots per product.
  const std::vector<std::size_t>& planned() const { return indexes_.planned; }
  /// Updates planned() after a lot has been added to or removed from the plan.
  void on_plan_changed(const Book& book, const std::string& product, bool is_added);

  // ---- queue-time limits
  /// Returns the lots that have reached a queue-time warning.
  std::vector<const Lot*> warned(PlantTime now) const { return until(indexes_.warnings, now); }
  /// Returns the lots that have exceeded a queue-time limit.
  std::vector<const Lot*> overdue(PlantTime now) const { return until(indexes_.ends, now - 1); }
  /// Returns the next time at which the result of warned(), overdue(), expired_waits(),
  /// ended_timed_waits() or due_tools() grows, or a lot's is_in_long_wait() ends.
  std::optional<PlantTime> next_deadline(PlantTime now) const;
  /// Returns false if the gate prevents the lot from entering a queue-time zone.
  /// Requires: the lot is waiting.
  bool is_gate_open(const Book& book, const Lot& lot) const;
  const ZoneLoads& zone_loads() const { return indexes_.zone_loads; }

  // ---- bounded waits
  /// Returns the lots that have reached their WaitingLot::wait_limit_ms, earliest first.
  std::vector<const Lot*> expired_waits(PlantTime now) const {
    return until(indexes_.wait_limits, now);
  }
  /// Exempts one lot from the queue-time gate. Pass null to clear the exemption.
  void exempt_from_gate(const Lot* lot);
  bool is_exempt_from_gate(const Lot& lot) const { return indexes_.gate_exemption == &lot; }

  // ---- timed waits, during which a lot counts as in transit
  bool has_timed_waits() const { return !indexes_.timed_waits.empty(); }
  std::vector<const Lot*> ended_timed_waits(PlantTime now) const {
    return until(indexes_.timed_waits, now);
  }

  // ---- stations, by index in Book::stations
  DispatchCandidates& candidates() { return indexes_.candidates; }
  const DispatchCandidates& candidates() const { return indexes_.candidates; }
  PlaceIndex& places() { return indexes_.places; }
  const PlaceIndex& places() const { return indexes_.places; }
  ObstacleIndex& obstacles() { return indexes_.obstacles; }
  const std::set<std::size_t>& silent() const { return indexes_.silent; }
  /// Returns the tools that have reached a PM event or the end of a cascade interval.
  std::vector<std::size_t> due_tools(PlantTime now) const { return indexes_.timers.due(now); }
  /// Updates the indexes after a job has started or ended at a station.
  void update_station(const Book& book, std::size_t index);
  /// Updates the indexes after a station has gone down or come up.
  void on_state_changed(const Book& book, std::size_t index);

  // ---- data derived from the model
  const std::set<BatchKind>& kinds(std::size_t family) const { return indexes_.kinds[family]; }
  /// Returns the recipe's process time divided by the lot capacity of its family.
  PlantTime work_share(std::size_t recipe) const { return indexes_.work_shares[recipe]; }
  /// Returns stations::recipe_version() of the recipe's text. The result is cached.
  const std::string& recipe_version(const Book& book, std::size_t recipe);
  /// Returns stations::passage_time(). The result is cached for the queue-time limits of the routes
  /// that lots are on.
  PlantTime passage_ms(const Book& book, const stations::Route& route,
                       const stations::QueueLimit& limit) const;

 private:
  /// A lot's position in the indexes.
  struct Entry {
    const Lot* lot = nullptr;
    std::pair<std::uint32_t, std::size_t> stream;
    std::uint16_t step = 0;
    LotState state = LotState::kHeld;
    std::uint64_t serial = 0;
    PlantTime wait_until_ms = 0;
    std::multiset<PlantTime>::const_iterator start_time;
    std::vector<QueueTimer> timers;  ///< The lot's active queue timers.
    std::size_t queue = 0;           ///< Index of the lot's queue, if it is waiting.
    std::size_t index = 0;           ///< Position of the lot in its queue.
    std::size_t awaited_family = PlaceIndex::kNone;
    PlaceIndex::Claim place;
    AdmissionGate::Position position;
    ZoneLoads::Claim zone_load;
  };
  struct Queue {
    Lots lots;
    std::vector<Entry*> entries;  ///< Index entry of each lot, in the same order as `lots`.
  };
  /// Lots ordered by time, then by serial.
  using Deadlines = std::map<std::pair<PlantTime, std::uint64_t>, const Lot*>;
  struct Indexes {
    std::uint32_t level = 0;
    Policy policy = Policy::kFifo;
    std::uint32_t steps_kept = 0;
    DispatchCandidates candidates;
    std::set<std::size_t> silent;  ///< Indices of unresponsive stations.
    ToolTimers timers;
    PlaceIndex places;
    ObstacleIndex obstacles;
    ZoneLoads zone_loads;
    bool has_long_waits = false;  ///< True if is_in_long_wait() affects where lots go.
    ChangedRows changed;
    std::vector<std::set<BatchKind>> kinds;
    std::vector<PlantTime> work_shares;
    std::vector<std::string> recipe_versions;  ///< Empty strings until they are needed.
    std::map<const stations::QueueLimit*, PlantTime> passages;
    std::map<std::string, Entry> lots;
    /// One queue per tool family, followed by the queues of lots waiting for a vehicle: one for
    /// the lots that need no room, and one for each awaited family.
    std::vector<Queue> waiting;
    std::map<std::size_t, const Lots*> awaiting_move;  ///< The vehicle queues that are not empty.
    std::map<std::uint32_t, std::size_t> route_lots;   ///< Number of lots on each earlier route.
    Deadlines warnings;
    Deadlines ends;
    Deadlines wait_limits;
    Deadlines timed_waits;
    PlantTime updated_ms = 0;  ///< Plant time of the last update().
    const Lot* gate_exemption = nullptr;
    std::set<std::string> excess_histories;
    std::set<std::string> held;
    std::set<std::string> pending_checks;
    std::multiset<PlantTime> start_times;
    Streams streams;
    std::vector<std::size_t> planned;
    std::uint64_t lots_released = 0;  ///< Value of the book's counter at the last update().
    std::vector<PlantTime> waits;     ///< Queue times on which the timetables are based.
    /// The admission gate; null if the dispatch rule does not use one.
    std::unique_ptr<AdmissionGate> gate;
  };

  static std::vector<const Lot*> until(const Deadlines& deadlines, PlantTime last);

  void index_model(const Book& book);
  void update_timetables(const Book& book);
  void add(const Book& book, const Lot& lot);
  Stream& stream_of(const Book& book, const Lot& lot, const Entry& entry);
  void add_waiting(const Book& book, const Lot& lot, const Stream& stream, Entry& entry);
  void remove(const Book& book, const std::string& name);
  void leave_queue(const Book& book, const Entry& entry);
  void index_history(const Book& book, const Lot& lot);
  /// Indexes the lots that have closed or been amended since the last update.
  void index_closed_lots(Book& book);
  void add_places(const Book& book, const Lot& lot, Entry& entry);
  void update_ports_of(const Book& book, const Lot& lot);
  void end_long_waits(const Book& book);
  void update_timer(const Book& book, std::size_t index);
  void update_tool(const Book& book, std::size_t index);
  /// Marks the stations that may have been waiting for a lot to leave this step.
  void on_step_left(const Book& book, const Stream& stream, std::uint16_t step);

  Indexes indexes_;
};

}  // namespace cohort::services::dispatch

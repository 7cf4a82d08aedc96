/// What the rules ask about many lots at once: which wait for a family of stations or for a
/// vehicle, how many are on the way to a step, whose queue time runs; and which idle stations are
/// worth a look. It follows the book by what has changed, so that a decision looks at the lots that
/// it could take, and not at all.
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

#include "services/dispatch/book.h"
#include "services/dispatch/station_looks.h"
#include "services/dispatch/stretch_gate.h"

namespace cohort::services::dispatch {

/// The kind of a batch: a step with its recipe and, if the recipe takes one product at a time, the
/// product.
struct BatchKind {
  std::uint16_t step = 0;
  std::size_t recipe = 0;
  std::string_view product;  ///< of the model; empty: any
  auto operator<=>(const BatchKind&) const = default;
};

/// The lots of a product that are on one version of its route, without those on hold. The lists
/// count them by their next step.
struct Stream {
  const stations::Product* product = nullptr;
  const stations::Route* route = nullptr;
  std::uint32_t lots = 0;
  std::vector<std::uint32_t> at;
  std::vector<std::uint32_t> on_way;  ///< of them, those that are moved there or wait for that
  std::vector<std::uint32_t> begun;   ///< of them, those that a station has an order for
  std::vector<PlantTime> work_left;   ///< from each step to the end, as the model says
  std::vector<PlantTime> timetable;   ///< timetable_of(), if the policy goes by it
};

/// A lot that waits for a station or a vehicle, with what the rules ask of it: so a decision goes
/// through one flat list.
struct WaitingLot {
  static constexpr PlantTime kNoDeadline = std::numeric_limits<PlantTime>::max();

  const Lot* lot = nullptr;
  const Stream* stream = nullptr;
  std::size_t recipe = 0;               ///< of its next step; of a lot that waits for a vehicle: 0
  PlantTime deadline_ms = kNoDeadline;  ///< of the first queue time that runs
  PlantTime wait_limit_ms = kNoDeadline;  ///< end of its wait for partners or at a gate
  PlantTime due_ms = 0;
  PlantTime since_ms = 0;
  PlantTime released_ms = 0;
  std::uint64_t serial = 0;
  std::uint16_t step = 0;
  Priority priority = Priority::kNormal;
  bool begins_limit = false;  ///< a queue time begins with its next step
};

class Queues {
 public:
  using Lots = std::vector<WaitingLot>;  ///< in no order

  Queues() = default;
  /// For questions about a book that does not change meanwhile: looks at all its lots.
  explicit Queues(const Book& book) { look_at_all(book); }
  /// They belong to one book: a copy has to look at its own.
  Queues(const Queues& /*other*/) {}
  Queues& operator=(const Queues& other);
  ~Queues() = default;

  /// Looks at what has changed since the last call.
  void follow(Book& book);
  /// False: follow() was never called.
  bool has_looked() const { return !known_.stations.empty(); }

  // ---- lots
  const Lots& waiting(std::size_t family) const { return known_.waiting[family].lots; }
  const Lots& awaiting_move() const { return known_.waiting.back().lots; }
  /// By name: those with more steps than the book keeps (archive.h).
  const std::set<std::string>& with_long_history() const { return known_.long_histories; }
  using Streams = std::map<std::pair<std::uint32_t, std::size_t>, Stream>;
  const Streams& streams() const { return known_.streams; }
  /// How many lots of each product are planned.
  const std::vector<std::size_t>& planned() const { return known_.planned; }

  // ---- queue times that run
  /// Lots that people have to be warned of by now, or that had to be at a step before.
  std::vector<const Lot*> warned(PlantTime now) const { return until(known_.warnings, now); }
  std::vector<const Lot*> overdue(PlantTime now) const { return until(known_.ends, now - 1); }
  /// Returns the next time at which warned(), overdue() or expired_waits() gains a lot.
  std::optional<PlantTime> next_moment(PlantTime now) const;
  /// False: the policy keeps the lot out of the queue time that its step begins. Requires: it
  /// waits.
  bool may_enter_stretch(const Book& book, const Lot& lot) const;

  // ---- bounded waits
  /// Returns the lots that have reached their WaitingLot::wait_limit_ms, earliest first.
  std::vector<const Lot*> expired_waits(PlantTime now) const {
    return until(known_.wait_limits, now);
  }
  /// Lets one lot ignore the queue-time gate; null ends the exemption.
  void exempt_from_gate(const Lot* lot);
  bool is_exempt_from_gate(const Lot& lot) const { return known_.gate_exemption == &lot; }

  // ---- stations, by their places in Book::stations
  StationLooks& looks() { return known_.looks; }
  const StationLooks& looks() const { return known_.looks; }
  const std::vector<std::size_t>& silent() const { return known_.silent; }
  /// After a change of its state.
  void look_at_station(const Book& book, std::size_t place);
  /// After changes of their conditions.
  void look_at_stations(const Book& book);

  // ---- of the model
  /// Places in Book::stations of each family's.
  const std::vector<std::size_t>& stations(std::size_t family) const {
    return known_.stations[family];
  }
  const std::set<BatchKind>& kinds(std::size_t family) const { return known_.kinds[family]; }
  /// A lot's work by this recipe, divided among the stations that do it.
  PlantTime work_share(std::size_t recipe) const { return known_.work_shares[recipe]; }
  /// stations::passage_time() of a limit that a waiting lot would begin.
  PlantTime passage_ms(const Book& book, const stations::Route& route,
                       const stations::QueueLimit& limit) const;

 private:
  /// Where a lot is counted.
  struct Entry {
    std::pair<std::uint32_t, std::size_t> stream;
    std::uint16_t step = 0;
    LotState state = LotState::kHeld;
    std::uint64_t serial = 0;
    std::vector<QueueTimer> timers;  ///< that run
    std::size_t queue = 0;           ///< of a lot that waits
    std::size_t place = 0;           ///< there
    StretchGate::Position position;  ///< for the gate
  };
  struct Queue {
    Lots lots;
    std::vector<Entry*> entries;  ///< of the same lots
  };
  /// Lots by moments of theirs, and then by their serials.
  using Moments = std::map<std::pair<PlantTime, std::uint64_t>, const Lot*>;
  struct Known {
    std::uint32_t level = 0;  ///< of the book
    Policy policy = Policy::kFifo;
    std::uint32_t steps_kept = 0;
    StationLooks looks;
    std::vector<std::size_t> silent;  ///< in their order
    std::vector<std::vector<std::size_t>> stations;
    std::vector<std::set<BatchKind>> kinds;
    std::vector<PlantTime> work_shares;
    std::map<const stations::QueueLimit*, PlantTime> passages;
    std::map<std::string, Entry> lots;
    std::vector<Queue> waiting;  ///< for each family; the last one for a vehicle
    Moments warnings;
    Moments ends;
    Moments wait_limits;
    PlantTime followed_ms = 0;  ///< the book's time at the last follow()
    const Lot* gate_exemption = nullptr;
    std::set<std::string> long_histories;
    Streams streams;
    std::vector<std::size_t> planned;
    /// When these are the same, so is the plan: every change of it changes one of them.
    std::pair<std::size_t, std::uint64_t> plan_seen;
    std::vector<PlantTime> waits;       ///< that the timetables are made of
    std::unique_ptr<StretchGate> gate;  ///< null: the policy has none
  };

  static std::vector<const Lot*> until(const Moments& moments, PlantTime last);

  void look_at_all(const Book& book);
  void look_at_model(const Book& book);
  void look_at_plan(const Book& book);
  void look_at_waits(const Book& book);
  void add(const Book& book, const Lot& lot);
  Stream& stream_of(const Book& book, const Lot& lot, const Entry& entry);
  void add_waiting(const Book& book, const Lot& lot, const Stream& stream, Entry& entry);
  void forget(const Book& book, const std::string& name);
  void leave_queue(const Entry& entry);
  /// A lot is no longer at the step: others may have waited for that.
  void has_left(const Book& book, const Stream& stream, std::uint16_t step);

  Known known_;
};

}  // namespace cohort::services::dispatch

/// The replicated state of a station service: the orders, the members that started them, those that
/// took them over, the carriers that come to its tools, and what was heard on their links. Pure;
/// changed by the same calls in the same order at all members
/// (services/running/station_service/README.md).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "services/clients/station_service/order.h"
#include "services/running/station_service/expected_carriers.h"
#include "stations/host/tool_notes.h"

namespace cohort::services::station_service {

struct OrderRow {
  Order order;
  ProcessId coordinator;  ///< that acts; none: not yet, or it is gone
  std::uint32_t takeovers = 0;
  std::size_t behind = 0;  ///< stretches of its way that its vehicle has behind it
  /// The station's memory before any member could start the job; 0: it does not say; none: no
  /// member has announced the order.
  std::optional<std::int64_t> memory_since_ns;
  /// Another member had announced the order before the coordinator did: it may have started the
  /// job. Not transferred: a joiner coordinates no order yet.
  bool may_have_begun = false;
  bool is_withdrawn = false;  ///< it is not to begin any more
  bool done = false;
  wire::Message result;  ///< where done

  /// The order as it was named last: what ends it may know less of its way than what began it.
  void is_about(const Order& latest);
};

/// Whether a job that has not begun is still wanted.
enum class Interest : std::uint8_t {
  kWanted,
  kWithdrawn,  ///< it is not to begin any more
  kGivenUp,    ///< and its station is not waited for
};

struct Takeover {
  Order order;
  std::uint64_t view = 0;
  ProcessId from;
  ProcessId to;
};

class OrderTable {
 public:
  /// Finished orders that are remembered by key; older ones the stations still remember.
  static constexpr std::size_t kDoneKept = 2000;
  /// Maximum total size of the remembered results that list their values by site.
  static constexpr std::size_t kMaxResultBytes = std::size_t{16} * 1024 * 1024;
  static constexpr std::size_t kTakeoversKept = 1000;
  /// Maximum number of running orders: one for each lot that a plant can have.
  static constexpr std::size_t kRunningMost = 20'000;
  static constexpr std::size_t kMaxLegacyRunning = 1'000;
  /// Orders without permits may reach members of release 0.2, which must decide alike.
  static std::size_t max_running(const Order& order) {
    return order.needs_permit ? kRunningMost : kMaxLegacyRunning;
  }

  OrderTable() = default;
  OrderTable(OrderTable&&) = default;
  OrderTable& operator=(OrderTable&&) = default;
  ~OrderTable() = default;

  /// A coordinator announces that it acts. The first one counts until it is gone: of several that
  /// got one order (it was sent again), one acts and the others wait for it. So does the first word
  /// of the station; it may come with a second announcement, if the first had none. No effect if
  /// the order is done. Returns false, without effect, if there is no room for the order.
  bool begun(const Order& order, ProcessId coordinator,
             std::optional<std::int64_t> memory_since_ns);
  /// Its coordinator has ceased to coordinate.
  void member_gone(ProcessId member);
  /// The order's result. True the first time: later results of the same key have no effect.
  bool done(const Order& order, const wire::Message& result);
  void taken_over(const Order& order, std::uint64_t view, ProcessId from, ProcessId to);

  /// The order is not to begin any more; also where no member has heard of it yet.
  /// Returns false, without effect, if there is no room for the order.
  bool withdraw(const Order& order);
  /// Returns false if the order is new and max_running() others are running.
  bool has_room_for(const Order& order) const;
  /// The order's vehicle has so many stretches of its way behind it; it never goes back.
  void came_on(const std::string& key, std::size_t behind);
  /// The vehicles that are not waited for: all others are.
  void set_out(std::set<std::string> stations);
  Interest interest_in(const Order& order) const;

  ExpectedCarriers& carriers() { return carriers_; }
  const ExpectedCarriers& carriers() const { return carriers_; }
  /// An order that is not over has this lot at the station.
  bool has_job(const std::string& station, const std::string& lot) const;
  /// Returns true if a member coordinates an earlier order at the same station.
  bool has_earlier_job(const Order& order) const;
  /// Returns true if the order's station may still have the setup of a job that never started. Only
  /// the completion of the station's previous job rules this out.
  bool may_be_half_prepared(const Order& order) const;

  /// A member has heard this on the station's link. A job's note goes with its order's result.
  void heard(const std::string& station, const stations::ToolNotes& notes);
  stations::ToolNotes notes_of(const std::string& station) const;

  /// Arms (or with an empty phase disarms) the drill.
  void arm(std::string phase) { drill_ = std::move(phase); }
  /// True for the first claim of the armed phase, which disarms it.
  bool claim(std::string_view phase);
  const std::string& drill() const { return drill_; }

  /// Null if the key is unknown.
  const OrderRow* find(const std::string& key) const;
  std::vector<const OrderRow*> running() const;
  /// Returns the member that coordinates a job at the station, or else the one that did so last.
  /// Considers only `members`, and returns an invalid ID if none of them qualifies.
  ProcessId coordinator_at(const std::string& station, const std::vector<ProcessId>& members) const;
  /// Of the running ones the blocks that their vehicles still need, by the orders' keys.
  std::map<std::string, std::vector<std::string>> blocks_needed() const;
  const std::deque<Takeover>& takeovers() const { return takeovers_; }
  std::uint64_t done_count() const { return done_count_; }
  std::uint64_t takeover_count() const { return takeover_count_; }
  std::uint64_t duplicates_refused() const { return duplicates_refused_; }

  Bytes encode() const;
  Result<void> decode(ByteView bytes);

 private:
  /// The rows of one station's orders.
  struct StationOrders {
    std::map<std::string, const OrderRow*> running;  ///< By key.
    std::deque<const OrderRow*> done;                ///< Oldest first.
  };

  const StationOrders& orders_at(const std::string& station) const;
  /// Stores the order in its row, and indexes the row as running.
  void set_running(OrderRow& row, const Order& order);
  void remove_running(const OrderRow& row);
  void forget_oldest();
  Result<void> build_indexes();
  bool is_out(const std::string& station) const { return out_.contains(station); }
  /// Its fields as bytes, for both directions.
  static void describe(auto& io, auto& x);

  std::map<std::string, OrderRow> rows_;  ///< by key
  std::deque<std::string> done_keys_;     ///< in the order of their ends
  std::deque<Takeover> takeovers_;
  std::set<std::string> out_;
  ExpectedCarriers carriers_;
  std::map<std::string, stations::ToolNotes> notes_;  ///< by station; none is empty
  std::string drill_;
  std::uint64_t done_count_ = 0;
  std::uint64_t takeover_count_ = 0;
  std::uint64_t duplicates_refused_ = 0;

  // Indexes over rows_; they are not transferred.
  std::map<std::string, OrderRow*> running_;
  std::map<std::string, StationOrders> by_station_;  ///< No entry is empty.
  std::size_t result_bytes_ = 0;
};

}  // namespace cohort::services::station_service

/// Host-side carrier management (SEMI E87). Polls the carriers of pending jobs and tells the tool
/// to proceed with those that pass verification. Carriers that fail require an operator's decision.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "stations/adapters/optional_query.h"
#include "stations/adapters/tool_link.h"
#include "stations/host/carrier_state.h"
#include "stations/host/tool_events.h"
#include "stations/hsms/io.h"

namespace cohort::stations {

/// Not thread-safe; use only on the event loop.
class CarrierWatch {
 public:
  struct Handlers {
    /// Called when the result of obstacle_of() changes for a job.
    std::function<void(const std::string& key)> on_obstacle;
    std::function<void(const CarrierNews& news)> on_news;
    std::function<void(const std::string& text)> on_warning;
    /// Returns false while earlier events may still arrive.
    std::function<bool()> is_synchronized;
  };
  /// Requires: `link` outlives this object.
  CarrierWatch(hsms::Io& io, ToolLink& link, Handlers handlers);
  void close() {
    timer_.cancel();
    missed_wait_timer_.cancel();
    queries_.clear();
  }

  /// Starts tracking the carriers of a job that has been, or will be, sent to the tool.
  void expect(const Job& job);
  void forget(const std::string& key);
  /// Checks the slot maps of the job's carriers that the tool has already verified, and so will not
  /// present to the host. Requires: expect() was called for the job.
  /// Errors: kLimit (an operator has to decide), kRefused (an operator rejected a carrier), kClosed
  /// (try again).
  void check_verified(const Job& job, const std::function<void(Result<void>)>& done);
  /// Queries the state of every expected carrier.
  void poll();
  /// Looks for expected carriers that began to wait while events were being lost.
  void on_synchronized();
  void on_event(const ToolEvent& event);
  /// Verifies the carrier of a `carrier-waiting` event, and proceeds if it is as expected. Returns
  /// false if an operator has to decide.
  bool on_waiting(const std::string& carrier, const ToolEvent& event);
  /// Returns the key of the job that expects `carrier`, or an empty string.
  std::string job_of(const std::string& carrier) const;
  /// Returns the carrier problem that blocks the job. The obstacle's text is empty if there is no
  /// problem.
  Obstacle obstacle_of(const std::string& key) const;
  /// Returns the job with its carriers' load ports, as assigned by the transport service or,
  /// failing that, as reported by the tool. If the tool uses Bind, assigns free ports to the
  /// remaining carriers. If no port is free, relies on the tool to report the error.
  Job with_ports(const Job& job) const;
  /// Announces a carrier just before its job, unless the tool already knows it. Errors: see
  /// Equipment::announce().
  void ensure_announced(const LotCarrier& carrier, std::function<void(Result<void>)> done);

  /// These methods implement the corresponding Equipment methods.
  void announce(const LotCarrier& carrier, bool is_incoming,
                std::function<void(Result<void>)> done);
  void decide(const std::string& carrier, bool is_accepted, std::function<void(Result<void>)> done);
  void look_at_materials(const Job& job, std::function<void(Result<Materials>)> done);

 private:
  using CarrierPorts = std::map<std::string, std::uint8_t>;
  /// The verification that a carrier is waiting for.
  enum class Wait : std::uint8_t { kNone, kId, kSlotMap };
  struct Expected {
    Job job;  ///< The part of the job that is in this carrier.
    LotCarrier carrier;
    std::string obstacle = {};
    /// Incremented with each decision, so that a state read before the decision is ignored.
    std::uint32_t decisions = 0;
    /// Time until which a poll may still show the ID as waiting, although it has been accepted.
    MonotonicTime id_stale_until = {};
    /// The carrier's state when its slot map last differed from the plant book.
    CarrierSnapshot mismatch = {};
    std::optional<gem::SlotMap> accepted_slot_map = {};  ///< A mismatch that an operator accepted.
    bool is_rejected = false;
    /// Number of queries left to find a wait whose `carrier-waiting` event was lost.
    int missed_wait_queries = 0;
    Wait suspected_wait = Wait::kNone;  ///< The result of the last such query.
    Wait recovered_wait = Wait::kNone;  ///< The wait that was accepted without its event.

    /// Returns true if only the plant, and not the tool, is waiting for an operator's decision.
    bool has_verified_mismatch() const { return mismatch.slot_status == gem::Verification::kOk; }
  };
  struct MaterialQuery;
  struct StateQuery {
    std::string carrier;
    bool is_for_missed_wait = false;
    bool operator==(const StateQuery&) const = default;
  };

  void send_announcement(const LotCarrier& carrier, bool is_incoming,
                         const std::function<void(Result<void>)>& done);
  void check_next(const std::vector<LotCarrier>& carriers, std::size_t index,
                  const std::function<void(Result<void>)>& done);
  /// Returns false, and sets the obstacle, if an operator has to decide.
  bool check_slot_map(Expected& expected, const CarrierSnapshot& snapshot);
  void queue_query(StateQuery query);
  void send_next_query();
  void on_query_reply(const StateQuery& query, std::uint32_t decisions,
                      const ToolLink::Reply& reply);
  void suspect_missed_wait(Expected& expected);
  void query_missed_waits();
  void on_missed_wait_reply(Expected& expected, const ToolLink::Reply& reply);
  bool on_snapshot(const CarrierSnapshot& snapshot);
  void send_decision(const std::string& carrier, bool is_accepted, Conversations::Done done);
  void set_obstacle(Expected& expected, const std::string& text);
  void query_next(const std::shared_ptr<MaterialQuery>& query);

  ToolLink& link_;
  Handlers handlers_;
  OptionalQuery slot_map_query_;
  hsms::Timer timer_;
  hsms::Timer missed_wait_timer_;
  std::map<std::string, Expected> expected_;  ///< Keyed by carrier ID.
  std::deque<std::string> order_;
  std::deque<StateQuery> queries_;  ///< State queries that have not been sent yet.
  bool is_querying_ = false;
  CarrierPorts ports_;  ///< Load ports of the carriers at the tool.
};

}  // namespace cohort::stations

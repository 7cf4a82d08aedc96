/// What the oldest member of scheduling does: sends every outstanding order to the service that
/// owns it, brings the result back as an ordered update, lets the plant's time pass.
///
/// When the oldest dies, the next one sends all outstanding orders again; their owners know them by
/// their keys.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>

#include "platform/client/process.h"
#include "services/running/member/service_member.h"
#include "services/running/scheduling/driver/carrier_notices.h"
#include "services/running/scheduling/driver/command_sender.h"
#include "services/running/scheduling/driver/manual_run_sender.h"
#include "services/running/scheduling/driver/measurement_feed.h"
#include "services/running/scheduling/driver/order_alarms.h"
#include "services/running/scheduling/driver/permit_server.h"
#include "services/running/scheduling/driver/steady_time.h"
#include "services/running/scheduling/driver/stocker_sync.h"
#include "services/running/scheduling/driver/vehicle_notices.h"
#include "services/running/scheduling/state/journal.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

class Driver {
 public:
  /// Requires: all outlive the driver.
  Driver(ServiceMember& member, SchedulingState& state, Journal& journal, CommandSender& sender);
  ~Driver();
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;

  /// Begins to let the time pass. The arguments describe this site's plant file.
  void start(bool has_release3_file, bool has_sensor_service);
  /// The book or the view has changed: sends what is not under way yet.
  void look();
  /// Acts on the changes of a command. Must be called after every command.
  void on_command(const dispatch::Command& command, const dispatch::ChangedRows& changed);
  /// An owner said that the station has begun with the order. `remark`: on the station, for people.
  void order_started(std::uint64_t order, std::string remark);

  /// An owner said why the station does not begin with it; empty: the obstacle is gone.
  void order_waits(std::uint64_t order, std::string reason, std::string cause);
  /// The tool does not take the carriers that the move brings to it: why; empty: it does.
  void carriers_refused(std::uint64_t move, std::string tool, std::string reason);

  /// The plant's time; of a moment by the host's clock. Requires: the plant is open.
  dispatch::PlantTime plant_now() const;
  dispatch::PlantTime plant_at(WallTime wall) const { return time_.at(state_.clock(), wall); }

  /// Returns the alarms about orders, stockers and restores.
  std::vector<news::Standing> standing() const { return alarms_.standing(); }

 private:
  struct Shared {
    bool stopped = false;
    std::set<std::uint64_t> under_way;
    bool drove = false;                 ///< at the last look
    std::set<std::uint64_t> sent = {};  ///< orders that may have gone out, also by another driver
    std::uint64_t last_order = 0;       ///< The newest order that look() has seen.
    std::set<std::uint64_t> unattended =
        {};  ///< Orders whose task has ended since the last look().
  };
  bool drives() const;
  /// Returns the order if it is open and its station has yet to end it; otherwise returns null.
  const dispatch::Order* find_station_order(std::uint64_t number) const;
  bool is_known(const std::string& station, const std::string& obstacle) const;
  task::Task<void> tick(std::shared_ptr<Shared> shared);
  /// Raises the book's level with the plant's, and updates Book::has_release3_file. Ends when both
  /// are current.
  task::Task<void> follow_level(std::shared_ptr<Shared> shared, bool has_release3_file);
  task::Task<void> carry_out(std::shared_ptr<Shared> shared, std::uint64_t order);
  task::Task<bool> attempt(std::uint64_t order);
  /// Copies a job's values and run to the sensor history, unless its track-outs will.
  task::Task<void> record_result(dispatch::Order order, station_service::OrderResult result);
  /// Sends a command without waiting for it. Returns false if it cannot be sent.
  bool tell_all(const dispatch::Command& command);
  /// Sends a few of the pending obstacles, so that a flood of them cannot delay the permits.
  void send_obstacles();
  task::Task<bool> hand_in(dispatch::Command command);
  /// Builds the update for a command, with the current plant time.
  client::Message timed_change(const dispatch::Command& command);
  bool needs_tick() const;
  /// Returns the time until the next call of needs_tick().
  Duration tick_delay() const;
  task::Task<void> watch_orders(std::shared_ptr<Shared> shared);

  ServiceMember& member_;
  SchedulingState& state_;
  Journal& journal_;
  CommandSender& sender_;
  VehicleNotices notices_;
  CarrierNotices carrier_notices_;
  std::shared_ptr<DriverContext> context_;
  std::shared_ptr<PermitServer> permits_;
  std::shared_ptr<StockerSync> stockers_;
  std::shared_ptr<HistoryBacklog> backlog_ = std::make_shared<HistoryBacklog>();
  std::shared_ptr<ManualRunSender> manual_runs_;
  OrderAlarms alarms_;
  /// The latest report of each order.
  std::map<std::uint64_t, dispatch::OrderWaits> pending_obstacles_;
  std::multiset<std::uint64_t> obstacles_in_flight_;  ///< Order numbers.
  MonotonicTime time_sent_at_ = {};  ///< When a command last carried the plant time.
  dispatch::PlantTime sent_time_ms_ = 0;
  mutable SteadyTime time_;  ///< each look is remembered
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
};

/// The member's own commands as messages.
client::Message internal_change(const dispatch::Command& command, dispatch::PlantTime at_ms);

}  // namespace cohort::services::scheduling

/// One member of a station service: emulsion, processing and transport are three groups of these,
/// each with the stations that it owns (services/running/station_service/README.md).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "platform/client/process.h"
#include "platform/tools/coordinator_cohort.h"
#include "platform/tools/replicated_data.h"
#include "services/clients/transport/blocks/blocks.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/carrier_announcer.h"
#include "services/running/station_service/equipment_calls.h"
#include "services/running/station_service/moves.h"
#include "services/running/station_service/obstacle_reports.h"
#include "services/running/station_service/order_signals.h"
#include "services/running/station_service/order_table.h"
#include "services/running/station_service/permit_client.h"
#include "services/running/station_service/persistent_links.h"
#include "services/running/station_service/profile_comparison.h"
#include "services/running/station_service/recipe_desk.h"
#include "services/running/station_service/record_server.h"
#include "services/running/station_service/shared_notes.h"
#include "services/running/station_service/start_reports.h"
#include "services/running/station_service/station_directory.h"
#include "stations/equipment.h"
#include "stations/message_log.h"

namespace cohort::services::station_service {

class StationService {
 public:
  struct Options {
    MemberOptions member;
    std::map<std::string, stations::Equipment*> stations;  ///< by name; they outlive the service
    bool drills = false;                                   ///< stand still at armed phases
    std::map<std::string, stations::Equipment*> stockers;  ///< of the plant, by name
    bool shares_blocks = false;  ///< its stations are vehicles, one at a time in each block
    std::map<std::string, stations::NoteSource*> note_sources;  ///< the links of its stations
    ProfileComparison::Options profiles;
    ConnectStation connect = nullptr;  ///< Optional; for stations that are added or changed later.
    /// The Io of the station clients. Optional; for tools that connect to the host.
    std::shared_ptr<ToolRelay> relay = nullptr;
    /// The log to which the station clients write. Optional.
    std::shared_ptr<stations::MessageLog> message_log = nullptr;
  };
  /// Requires: before process.connect(); `process` outlives the service.
  StationService(client::Process& process, Options options);

  /// Joins the group with the table and the pending orders. Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  const OrderTable& table() const { return table_; }
  /// Null where its stations share no blocks.
  const transport::Blocks* blocks() const { return blocks_.get(); }

 private:
  /// The coordinator's work on one order, from its acceptance to its result.
  task::Task<client::Message> act(tools::Computation computation);
  task::Task<client::Message> run(Order order, std::uint32_t takeovers);
  /// What became of an announcement: this computation acts, or the order is done, or the session is
  /// over.
  enum class Claim : std::uint8_t { kActs, kDone, kClosed };
  task::Task<Claim> wait_for_turn(Order order, std::int64_t memory_since_ns);
  /// Returns once this computation acts. Not empty: the order ends in this way.
  task::Task<std::optional<client::Message>> take_turn(Order order, stations::Equipment* station);
  task::Task<void> announce_memory(Order order, std::int64_t memory_since_ns);
  /// Waits until the table has room for the order, and reports the wait as an obstacle.
  task::Task<void> wait_for_room(Order order);
  /// Waits until the tool has no earlier job, or the order is no longer wanted.
  task::Task<void> wait_for_empty_tool(Order order);
  bool announce(const Order& order, std::int64_t memory_since_ns);
  StartTerms terms_of(const Order& order);
  /// Reports what is in the order's way.
  Hindered hindrances_of(const Order& order);
  task::Task<client::Message> end_of(Order order, stations::Equipment* station,
                                     stations::JobStatus status);
  /// Returns true if the job that has just been reported complete may have ended much earlier.
  bool is_end_unseen(const Order& order, const Started& started, MonotonicTime started_at);
  task::Task<void> pause_at(std::string_view phase, Order order);
  /// Posts the failover if this member has taken the order over. `state` is the station's report.
  void tell_takeover(const Order& order, stations::JobState state);
  void tell_start(const Order& order, const Started& started);

  /// Its station may have heard of it. A withdrawn order that it has not received needs no answer
  /// of it.
  bool is_worth_asking(const Order& order) const;
  client::Message not_asked(const Order& order) const;
  /// Announces to the stocker of the order, if there is one, that the lots come or leave.
  task::Task<void> tell_stocker(Order order);

  void apply_result(const client::Delivery& request, const client::Message& result);
  void apply_takeover(const client::Delivery& request, ProcessId failed, ProcessId successor,
                      std::uint64_t view);
  client::Message apply_change(const client::Delivery& delivery);
  void apply_carriers(const client::Message& change);
  client::Message answer(const client::Message& question) const;

  client::Message result_of(const Order& order, client::Message outcome,
                            std::uint32_t takeovers) const;
  void post_drill(std::string_view phase, const Order& order);
  std::vector<tools::Domain> domains();
  /// Wakes the waiting coroutines, and gives back the blocks of orders that are over.
  void orders_changed();
  /// Does the same for a change that affects only one order.
  void order_changed(const std::string& key);

  Options options_;
  OrderTable table_;
  tools::CoordinatorCohort orders_;
  tools::ReplicatedData changes_;
  operators::Gate gate_;                       ///< for what people ask of recipes
  std::unique_ptr<transport::Blocks> blocks_;  ///< null: its stations share none
  ServiceMember member_;
  RecipeDesk recipes_;
  ObstacleReports reports_;
  StartReports starts_;
  PermitClient permits_;
  RecordServer records_;
  std::map<std::string, MonotonicTime> linked_at_;  ///< time of each station's newest link
  PersistentLinks links_;
  CarrierAnnouncer announcer_;
  SharedNotes notes_;
  StationDirectory directory_;
  ProfileComparison profiles_;
  OrderSignals moved_;            ///< notified when an order or the view has changed
  std::optional<Moves> moves_;    ///< of a service whose vehicles share blocks
  std::set<std::string> acting_;  ///< keys of this process's own computations
  /// Keys of this process's announcements that were rejected because the table was full.
  std::set<std::string> rejected_;
};

}  // namespace cohort::services::station_service

/// One member of the group "sensors": collects its share of the stations, and stores what all
/// members collect (sensors/README.md).
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/base/levels.h"
#include "platform/client/process.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "sensors/app/catch_up.h"
#include "sensors/app/drop_alarms.h"
#include "sensors/app/query_service.h"
#include "sensors/app/retention_watch.h"
#include "sensors/app/run_summarizer.h"
#include "sensors/app/silence_watch.h"
#include "sensors/app/value_retractor.h"
#include "sensors/intake/catalogue_book.h"
#include "sensors/intake/outbox.h"
#include "sensors/protocol/members.h"
#include "sensors/store/removal.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/authorization/seal.h"
#include "services/running/member/service_member.h"

namespace cohort::sensors {

class SensorService {
 public:
  struct Options {
    services::MemberOptions member;
    std::vector<std::string> stations;             ///< that this member's plant file has
    std::vector<std::string> devices = {};         ///< those of them that are Modbus devices
    std::function<void(const Error&)> on_failure;  ///< the store is broken: stop the process
    /// Why the store cannot write now; empty: it can. May be empty itself.
    std::function<std::string()> trouble = nullptr;
    /// Returns the free space on the store's disk. May be empty itself.
    std::function<StoreUsage()> room = nullptr;
    /// Called whenever it changes: the stations that this member is to collect from now on. Their
    /// readings go to outbox().
    std::function<void(const std::set<std::string>&)> on_stations;
    /// What station services hear over links of their own. May be empty.
    std::function<void(const ForwardedReadings&)> on_heard = nullptr;
  };
  /// Requires: before process.connect(); process and store outlive the service.
  SensorService(client::Process& process, Options options, Store& store);

  /// Joins with the group's state; what this member's store lacks is fetched afterwards. Errors:
  /// those of ServiceMember::join.
  task::Task<Result<void>> start();

  Outbox& outbox() { return outbox_; }
  const Intake& intake() const { return intake_; }
  /// This store holds what the others hold.
  bool is_whole() const { return is_whole_; }

 private:
  /// The time for which one batch gathers readings, unless there are limits::kBatchReadings before.
  static constexpr Duration kGather = millis(50);

  void bind_entries(client::Process& process);
  tools::LoggedGroup::Options logged();
  client::Message change(const client::Message& request);
  Bytes encode_catalogue() const;
  Result<void> decode_catalogue(ByteView bytes);
  std::optional<client::Message> import(const client::Delivery& delivery);
  client::Message describe(const Crossing& crossing) const;
  void post(const Crossing& crossing);
  void post_all();
  void attach(GroupId group);
  void on_view(const client::ViewChange& change);
  void store_runs(const client::Message& message);
  void look_at_shares();
  void take(const client::Delivery& delivery);
  void check(const Result<void>& done);
  task::Task<void> send();
  /// Sends this member's stations to the group, and from level 4 on also the level.
  task::Task<Result<void>> announce_stations();
  /// Adds the stations that a station service has connected since this member read the plant file.
  void add_new_stations(const std::vector<std::string>& connected);
  void tell_whole();
  /// Makes the other members compare their stores with this one. Returns false if sending failed.
  bool announce_whole();
  void look_at_store();
  void look_at_devices();
  /// What this member has posted and still holds.
  std::vector<services::news::Standing> standing() const;
  void add_limits(std::vector<services::news::Standing>& all) const;

  // ---- member_requests.cpp
  task::Task<void> answer_digest(client::Delivery request);
  task::Task<void> answer_page(client::Delivery request);
  task::Task<void> answer_copy(client::Delivery request);

  // ---- sensor_capacity.cpp
  void report_drop(const std::string& station, const std::string& cause);
  void report_rejected_sensors(const Batch& batch);
  task::Task<void> remove_unused_sensors(SensorRemoval removal);
  void apply_removal(const client::Message& message);

  client::Process& process_;
  Options options_;
  Store& store_;
  Intake intake_;
  Outbox outbox_;
  QueryService queries_;
  CatchUp catch_up_;
  RunSummarizer summarizer_;
  ValueRetractor retractor_;
  services::operators::Seal seal_;
  services::operators::Gate gate_;
  CatalogueBook book_;
  tools::ReplicatedData changes_;
  tools::LoggedGroup logged_;
  services::ServiceMember member_;
  client::Process::Subscription views_;
  GroupId group_;
  std::set<std::string> own_;
  SilenceWatch silence_;
  RetentionWatch retention_;
  DropAlarms drop_alarms_;
  SensorRemoval position_;  ///< The current view and write count; identical on all members.
  FeatureSet features_;     ///< The plant's features when the current batch was started.
  std::string trouble_;     ///< of the store, as last reported
  bool is_whole_ = false;
  bool has_new_stations_ = false;  ///< True if Options::stations must be announced again.
  bool has_told_ = false;          ///< the limits that are passed, as the oldest member
  bool is_broken_ = false;
};

}  // namespace cohort::sensors

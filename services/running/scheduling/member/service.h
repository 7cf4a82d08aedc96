/// One member of scheduling: the replicated book, its log on disk, the oldest member's driver
/// (services/running/scheduling/README.md).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/store/store.h"
#include "platform/tools/replicated_data.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/news/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/scheduling/model_reply.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/limits.h"
#include "services/running/member/news_follower.h"
#include "services/running/member/service_member.h"
#include "services/running/scheduling/driver/driver.h"
#include "services/running/scheduling/news/chart_wait_watch.h"
#include "services/running/scheduling/news/obstacle_watch.h"
#include "services/running/scheduling/news/publisher.h"
#include "services/running/scheduling/news/stall_watch.h"
#include "services/running/scheduling/queries/past_cuts.h"
#include "services/running/scheduling/queries/row_log.h"
#include "services/running/scheduling/state/journal.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/scheduling/storage/archive_replicator.h"
#include "services/running/scheduling/storage/body_replicator.h"

namespace cohort::services::scheduling {

class SchedulingService {
 public:
  struct Options {
    MemberOptions member;
    stations::PlantModel model;  ///< sound; what the plant file says now
    dispatch::Policy policy = dispatch::Policy::kFifo;
    double clock_factor = 1;
    /// Limit of the clock factor during an outage. A demo with a fast clock that is stopped
    /// overnight should not age by a year.
    double max_outage_factor = 1;
    WallTime file_modified = {};    ///< modification time of the plant file
    std::uint64_t random_seed = 0;  ///< for order keys; new at every start of the process
    /// Minimum number of log records between two checkpoints.
    std::uint64_t min_checkpoint_records = 2000;
    /// Of each tool whose profile could be read.
    std::map<std::string, std::uint8_t> load_ports = {};
    /// Of the past, what the book keeps and how long the archives keep the rest.
    dispatch::ArchiveRules archive = {dispatch::limits::kLotsOverKept, dispatch::limits::kStepsKept,
                                      dispatch::kKeptForEver};
    std::function<void(const Error&)> on_failure;  ///< the disk failed: stop the process
    /// Minimum number of open jobs for batching commands, log records and postings.
    std::size_t min_busy_jobs = SchedulingState::kMinBusyJobs;
    /// True if model changes need two-person approval, so that no file is applied at startup.
    bool needs_approval = false;
    /// True if a changed plant file is never applied at startup: the key fab.require_apply.
    bool requires_apply = false;
    /// Identifies the last restore of this site's data. Zero if it was never restored.
    std::int64_t restore_id = 0;
    std::string restore_cause = std::string(catalog::loss::kRestore);  ///< One of catalog::loss.
    /// True if the restore counts only if no other site has the plant's data.
    bool is_restore_local = false;
    WallTime first_started =
        {};  ///< Start of the lost period if all data is lost; zero if unknown.
    /// Returns the losses that this site's other services have found. May be empty.
    std::function<std::vector<dispatch::RecordLostPeriod>()> local_losses = nullptr;
    bool pauses_after_restore = false;  ///< The plant-file key fab.pause_after_restore.
    bool has_release3_file = false;     ///< See dispatch::Book::has_release3_file.
    bool has_sensor_service = false;
  };
  /// Requires: before process.connect(); process, store, archive and bodies outlive the service.
  /// Without an archive the book keeps every lot. The store holds the log below level 4.
  SchedulingService(client::Process& process, Options options, store::Store& store,
                    LotArchive* archive = nullptr, BodyStore* bodies = nullptr);

  /// Joins the group, or restarts it from the logs. Waits for logs that are missing.
  /// Errors: kCorrupt, kIo (the log); those of ServiceMember::join.
  task::Task<Result<void>> start();

  const SchedulingState& state() const { return state_; }

 private:
  std::optional<client::Message> apply_change(const client::Delivery& delivery);
  client::Message apply_member_change(const client::Message& change);
  client::Message apply_command(const client::Message& change, bool from_member);
  /// Applies a parsed command to the book, logs it, and acts on the result.
  client::Message execute(const dispatch::Command& command, dispatch::PlantTime at_ms,
                          bool from_member, const Author& author = {});
  /// Of a person, or of another service.
  client::Message apply_outside_command(const client::Message& request);
  void store_attachments(const client::Message& change);
  Result<dispatch::Command> parse(const client::Message& change, bool from_member) const;
  client::Message apply_assembly(const client::Delivery& delivery);
  std::optional<client::Message> take_question(const client::Delivery& delivery);
  client::Message answer(const client::Message& question) const;
  State describe_state() const;
  dispatch::PlantTime plant_now() const;
  std::optional<std::vector<news::Standing>> standing() const;

  task::Task<bool> take_condition(tools::NewsItem item);
  task::Task<void> follow_conditions();
  task::Task<void> watch_obstacles();
  task::Task<void> keep_load_ports();

  // ---- after a start of the whole group (assembly.cpp)
  task::Task<void> assemble();
  task::Task<void> report_log();
  bool has_enough_reports() const;
  void assemble_once(MonotonicTime since_majority, std::uint32_t level);
  task::Task<void> offer_log();
  /// The answer to everybody until the group is open.
  client::Message not_yet() const;
  client::Destinations to_members() const;
  task::Task<void> notify_members(client::Message change);
  Journal::Options journal_options();

  // ---- the plant file at startup (plant_file.cpp)
  /// The plant file may have changed since the log was written, or since the plant was opened.
  void compare_plant_file();
  /// Tells people of a changed plant file that is not taken; empty: the plant has taken one.
  void note_file(std::string refusal);
  /// Returns true if this member raises the alarm for its plant file.
  bool reports_plant_file() const {
    return member_.oldest() || options_.needs_approval || options_.requires_apply;
  }
  /// Executes the model change that the oldest member has sent, and has it audited.
  client::Message apply_plant_file(const dispatch::Command& command, dispatch::PlantTime at_ms);
  /// Sends a record to the operators service, and retries until it is stored.
  task::Task<void> send_audit_record(client::Message record);

  // ---- resuming at level 4 (resume.cpp)
  /// Builds the message that gives all members this host's readings for the RestartInfo.
  client::Message make_stamp() const;
  /// Builds the message "open": a stamp whose plant time includes the outage.
  client::Message make_resume(std::uint32_t level) const;
  void resume(const client::Message& change);
  /// Returns true if plant time stands for dates, because it also passes while the plant is down.
  bool keeps_dates() const { return options_.clock_factor == options_.max_outage_factor; }
  /// Returns true if the plant must not open, because its last entry is far in the future.
  bool waits_for_clock(std::uint32_t level);
  /// Handles ConfirmClock while the group is closed.
  client::Message confirm_clock(const client::Message& change);
  client::Message apply_stamp(const client::Message& stamp);
  bool needs_stamp() const;
  std::vector<news::PlantAlarm> restart_alarms() const;
  /// Sends stamps and posts the restart alarms while this member is the oldest.
  task::Task<void> maintain_restart_info();

  Options options_;
  /// What this member's legacy journal held at its start, until the group is open.
  std::optional<SchedulingState> stored_;
  SchedulingState state_;
  operators::Gate gate_;
  Journal journal_;
  tools::ReplicatedData changes_;
  ServiceMember member_;
  ArchiveReplicator archive_;
  BodyReplicator bodies_;
  Publisher publisher_;
  CommandSender sender_;
  Driver driver_;
  NewsFollower conditions_;  ///< that the stations report
  ObstacleWatch obstacles_;
  StallWatch stalls_;
  ChartWaitWatch chart_waits_;
  RowLog row_log_;
  PastCuts past_cuts_;
  bool file_waits_ = false;   ///< the changed plant file is taken once all hosts are new
  std::string file_refusal_;  ///< why a plant file that came with a start is not taken; empty: none
  // Cached results of scans over all stations. Reset by any command that may reconfigure a station.
  bool are_load_ports_current_ = false;
  mutable std::optional<std::int64_t> connections_digest_;
  mutable std::optional<ModelReply> model_reply_;  ///< Also reset when a route version is dropped.
  /// True if another starting member has reported a much later time than this host has.
  bool is_clock_behind_ = false;
  std::string clock_wait_;           ///< Why this member does not open the group; usually empty.
  bool is_clock_confirmed_ = false;  ///< True once an engineer has ended that wait.
};

}  // namespace cohort::services::scheduling

/// One member of the recorder: the replicated state of the record, its copy on disk, and, at the
/// oldest, the gathering of what happens (services/running/recorder/README.md).
#pragma once

#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "services/running/member/service_member.h"
#include "services/running/recorder/gatherer.h"
#include "services/running/recorder/keeper.h"
#include "services/running/recorder/record_files.h"
#include "services/running/recorder/record_state.h"
#include "services/running/recorder/upkeep.h"

namespace cohort::services::recorder {

class RecorderService {
 public:
  struct Options {
    MemberOptions member;
    double clock_factor = 1;                       ///< of the plant's clock
    std::vector<std::string> services;             ///< of the plant
    std::function<void(const Error&)> on_failure;  ///< the disk failed: stop the process
    RecordRetention retention = {};
    /// Called if this member lacks entries of this period that no other member has. May be empty.
    std::function<void(WallTime from, WallTime until)> on_loss = nullptr;
  };
  /// Requires: before process.connect(); process and shelf outlive the service.
  RecorderService(client::Process& process, Options options, Shelf& shelf);

  /// Joins with the state, from the other members or from the logs; what this member has missed is
  /// fetched afterwards. Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  const RecordState& state() const { return state_; }
  const RecordFiles& files() const { return files_; }
  /// Returns true while the member is fetching entries or chapters that it missed.
  bool is_behind() const { return is_behind_ || upkeep_.is_copying(); }

 private:
  tools::LoggedGroup::Options logged();
  client::Message apply(const client::Delivery& delivery);
  void apply_items(const client::Message& change);
  void apply_news(const client::Message& change, const client::Message& item);
  void add(std::string subject, const client::Message& change, const client::Message& item);
  void add_hole(const client::Message& change, const client::Message& item, std::string_view reason,
                std::uint64_t missed);
  void keep(const Added& added);
  void write(const Added& added);
  task::Task<void> answer(client::Delivery request);

  // ---- after the join: what others have recorded meanwhile
  task::Task<void> catch_up();
  /// Asks each other member once. Returns true if this member's files changed.
  task::Task<bool> fetch(bool is_late);
  bool take_items(const std::vector<Bytes>& items, bool over_a_hole);

  Options options_;
  RecordState state_;
  RecordState base_;           ///< as it was at the join: files_ has to come up to it
  std::deque<Added> waiting_;  ///< what has come since
  bool is_behind_ = true;
  bool has_diverged_ = false;  ///< True if catch-up found entries that the group does not have.
  RecordFiles files_;
  RecordKeeper keeper_;
  tools::ReplicatedData changes_;
  tools::LoggedGroup logged_;
  ServiceMember member_;
  Gatherer gatherer_;
  RecordUpkeep upkeep_;
};

}  // namespace cohort::services::recorder

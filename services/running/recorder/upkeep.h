/// A member's background work: it drives the keeper, copies missing chapters and notes from the
/// other members, and raises the retention alarm (services/running/recorder/README.md).
#pragma once

#include <optional>
#include <string>

#include "platform/task/event.h"
#include "services/running/member/service_member.h"
#include "services/running/recorder/keeper.h"

namespace cohort::services::recorder {

class RecordUpkeep {
 public:
  /// Requires: called before process.connect(); the arguments outlive this object.
  RecordUpkeep(ServiceMember& member, const RecordState& state, RecordFiles& files,
               RecordKeeper& keeper);

  /// Passes the time and the plant's level to the keeper.
  task::Task<void> tick();
  /// Runs until the session ends. Requires: the member has caught up. `is_new` says that it joined
  /// without any entries.
  task::Task<void> run(bool is_new);
  /// Returns true while other members may have older chapters that this one is about to get.
  bool is_copying() const { return is_copying_; }

 private:
  task::Task<bool> repair();
  task::Task<bool> copy_chapters(ProcessId peer);
  task::Task<Result<Bytes>> download(ProcessId peer, std::uint64_t first);
  task::Task<bool> copy_notes(ProcessId peer);
  void update_alarm();
  client::Message alarm_body(const std::string& text) const;

  ServiceMember& member_;
  const RecordState& state_;
  RecordFiles& files_;
  RecordKeeper& keeper_;
  task::Event written_;
  std::optional<MonotonicTime> ticked_at_;
  bool has_packing_ = false;  ///< True once the plant has feature::kPackedRecord.
  bool is_copying_ = false;
  std::optional<std::string> alarm_;  ///< Alarm text, which is empty if all is well.
};

}  // namespace cohort::services::recorder

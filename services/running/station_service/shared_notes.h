/// Replicates the events received on a tool's persistent link (stations/host/tool_notes.h) by safe
/// ABCAST. Events are acknowledged only after replication, so the tool retains any event that the
/// members have not yet received (services/running/station_service/README.md).
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>

#include "platform/task/task.h"
#include "platform/tools/replicated_data.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/order_table.h"
#include "stations/host/tool_notes.h"

namespace cohort::services::station_service {

class SharedNotes {
 public:
  /// Maximum number of pending acknowledgements per tool. Messages beyond this limit are never
  /// acknowledged.
  static constexpr std::size_t kMaxUnacknowledged = 2'000;

  struct Parts {
    ServiceMember& member;
    const std::map<std::string, stations::NoteSource*>& sources;  ///< Keyed by station name.
    const OrderTable& table;
    tools::ReplicatedData& changes;  ///< Replicates updates to `table`.
  };
  /// Requires: everything referenced by `parts` outlives this object.
  explicit SharedNotes(Parts parts);
  ~SharedNotes();
  SharedNotes(const SharedNotes&) = delete;
  SharedNotes& operator=(const SharedNotes&) = delete;

  /// Starts replicating the tool notes of an additional station.
  void add(const std::string& station, stations::NoteSource& source);
  /// Waits until all notes received from the station so far are replicated and acknowledged.
  task::Task<void> wait_until_replicated(std::string station);

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace cohort::services::station_service

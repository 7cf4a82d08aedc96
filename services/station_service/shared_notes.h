/// Gives all members what this one has heard on a tool's standing link
/// (stations/host/tool_notes.h), by a safe ABCAST. The tool gets its acknowledgement only then, so
/// it keeps what the members do not have (docs/protocol/station-service.md).
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>

#include "platform/task/task.h"
#include "platform/tools/replicated_data.h"
#include "services/member/service_member.h"
#include "services/station_service/order_table.h"
#include "stations/host/tool_notes.h"

namespace cohort::services::station_service {

class SharedNotes {
 public:
  /// Of one tool. Further messages are not acknowledged at all.
  static constexpr std::size_t kUnacknowledgedMost = 2'000;

  struct Parts {
    ServiceMember& member;
    const std::map<std::string, stations::NoteSource*>& sources;  ///< by station
    const OrderTable& table;
    tools::ReplicatedData& changes;  ///< of the table
  };
  /// Requires: all outlive the object.
  explicit SharedNotes(Parts parts);
  ~SharedNotes();
  SharedNotes(const SharedNotes&) = delete;
  SharedNotes& operator=(const SharedNotes&) = delete;

  /// Shares the notes of one more link.
  void add(const std::string& station, stations::NoteSource& source);
  /// Returns once all members have what was heard of the station so far, and that is acknowledged.
  task::Task<void> until_kept(std::string station);

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace cohort::services::station_service

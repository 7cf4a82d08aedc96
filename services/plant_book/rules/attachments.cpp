#include "services/plant_book/types/attachments.h"
#include "platform/base/feature_table.h"

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const SetConnections& command) {
  if (!change.book.rules().has(feature::kAttachments)) {
    return refused(cause::kUpgradeRequired, "storing station addresses requires level {}",
                   feature::kAttachments.level);
  }
  if (command.connections.size() > Attachments::kMaxConnectionsBytes) {
    return limit_exceeded(cause::kLimitExceeded, "the station addresses exceed {} bytes",
                          Attachments::kMaxConnectionsBytes);
  }
  change.book.attachments.connections = command.connections;
  change.book.attachments.applied_ns = command.applied_ns;
  return {};
}

Result<void> carry_out(Change& change, const RecordRequest& command) {
  if (!change.book.rules().has(feature::kAttachments)) {
    return refused(cause::kUpgradeRequired, "storing request ids requires level {}",
                   feature::kAttachments.level);
  }
  std::deque<std::int64_t>& ids = change.book.attachments.request_ids;
  ids.push_back(command.id);
  if (ids.size() > Attachments::kMaxRequestIds) ids.pop_front();
  return {};
}

}  // namespace cohort::services::dispatch

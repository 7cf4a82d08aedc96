/// Accepts handover notes and submits them to the record (services/running/recorder/README.md).
#pragma once

#include "platform/tools/replicated_data.h"
#include "services/running/member/service_member.h"

namespace cohort::services::recorder {

/// Kind of the update item that holds a note: {id, posted_ns, body}.
inline constexpr const char* kNoteItem = "note";

/// Handles a request to kNoteEntry, and replies once the note is durable. Every member submits the
/// note under the same ID, so the request succeeds even if some members fail.
/// Requires: `member` and `changes` outlive the task.
task::Task<void> accept_note(ServiceMember& member, tools::ReplicatedData& changes,
                             double clock_factor, client::Delivery request);

}  // namespace cohort::services::recorder

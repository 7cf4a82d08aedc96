/// The messages between a transaction's process and its groups, for transactions over several
/// groups. Private to platform/tools. State table: platform/tools/transactions.md.
#pragma once

#include "platform/client/process.h"
#include "platform/tools/joint_decisions.h"

namespace cohort::tools {

/// The values of the field "step" in messages to the commit entry.
namespace step {
inline constexpr const char* kCommit =
    "commit";  ///< commit a transaction of one group, or one that is open
inline constexpr const char* kOpen = "open";  ///< allow a transaction over several groups to commit
inline constexpr const char* kClose = "close";      ///< has it committed? if not, it never will
inline constexpr const char* kForget = "forget";    ///< all other groups know that it has
inline constexpr const char* kPrepare = "prepare";  ///< can it commit here? another group decides
inline constexpr const char* kEnd = "end";          ///< the decision of the other group
}  // namespace step

client::Message step_message(const char* step, const TransactionId& transaction);

/// Sends one step to a group, safe or durable: 1 ABCAST, all members reply. Errors: those in the
/// group's answer, and those of update_data().
task::Task<Result<client::Message>> ask_group(client::Process& process, JointGroup group,
                                              client::Message step);
/// The same, but looks the group up by name if it was restarted from its log. Errors: also
/// kTotalFailure (the group kept no log and is lost); after any other error try again later.
task::Task<Result<client::Message>> find_and_ask(client::Process& process, JointGroup group,
                                                 client::Message step);
/// The pause before another attempt to reach a group.
inline constexpr Duration kJointRetry = millis(500);

}  // namespace cohort::tools

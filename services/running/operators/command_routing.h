/// How a command gets from operators to the service that it is for.
#pragma once

#include <string>

#include "platform/client/process.h"
#include "platform/task/task.h"

namespace cohort::services::operators {

/// The answer to a command that was not carried out, and may be soon: {ok: false, error, not_yet}.
client::Message not_yet(std::string_view why);

/// The receiver of a command: that life of the service only, which remembers its commands.
struct Address {
  GroupId group;
  ProcessId process = {};     ///< of remote execution, the member at the site; else none
  std::string obstacle = {};  ///< why it cannot go there; empty: it can
  bool is_absent = false;     ///< as the service does not run now
};

/// `body`: as in protocol.h. A command for a member of a service that says which view of the group
/// the person saw ("view 41") has an obstacle once there is another one.
task::Task<Address> address_of(client::Process& process, client::Message body);

/// The service's answer, {ok, error, ...}. Errors: those of call(): the outcome is unknown.
task::Task<Result<client::Message>> hand_over(client::Process& process, std::string service,
                                              Address to, client::Message sealed);

}  // namespace cohort::services::operators

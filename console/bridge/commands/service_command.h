/// A console's acts as the services understand them: whether the present person may give them, what
/// they would do, and the commands themselves.
#pragma once

#include <string>

#include "console/models/operations/command_text.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/roles.h"

namespace cohort::console {

/// The acts that need more than these roles, each with the service's own words.
QList<std::pair<CommandAction, QString>> refusalsFor(services::operators::Roles roles);

/// Gives the command in the person's name, held against what the draft says that they saw. `user`:
/// the name to record without a log-in.
task::Task<Result<client::Message>> give(client::Process& process, CommandDraft draft,
                                         std::string reason, std::string user,
                                         services::operators::Person person);

/// Returns the service's preview of the command. Its texts are empty if the draft is incomplete.
task::Task<Foresight> foresee(client::Process& process, CommandDraft draft);

}  // namespace cohort::console

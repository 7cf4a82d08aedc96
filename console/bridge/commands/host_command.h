/// Multi-step commands that drain a host or move a service. They are executed by the remote
/// execution client (services/clients/remote_execution/api.h).
#pragma once

#include <functional>

#include "console/models/operations/command_text.h"
#include "platform/client/adapters/host.h"
#include "services/clients/operators/api.h"

namespace cohort::console {

/// The user who issues a command and the reason given for it.
struct Sender {
  std::string reason;
  std::string user;  ///< User name to record if the plant does not require a login.
  services::operators::Person person;
};

/// Runs the command and reports each step to `onProgress`. Requires: isHostAction(draft.action).
task::Task<Result<void>> runHostCommand(client::Host& host, CommandDraft draft, Sender sender,
                                        std::function<void(QString)> onProgress);

/// Previews the effect of the command.
task::Task<Foresight> previewHostCommand(client::Host& host, CommandDraft draft);

}  // namespace cohort::console

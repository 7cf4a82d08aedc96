/// Sends the commands of the catalog to their services. The command line, the MES gateway and the
/// console all use these functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/catalog/arguments.h"
#include "services/catalog/calendar.h"
#include "services/clients/operators/api.h"

namespace cohort::services::commands {

struct Request {
  const catalog::Command* command = nullptr;
  catalog::Arguments arguments = {};
  operators::Person person = {};
  /// Name to record if nobody is logged in. An argument named "who" overrides it.
  std::string who = {};
  WallTime now = {};
  /// Identifier that makes scheduling execute the request only once. Other services ignore it.
  std::optional<std::int64_t> id = {};
  /// Interprets dates and times. If it has no origin, the origin is fetched when needed.
  catalog::Calendar calendar = {};
};

/// The predicted effect of a command.
struct Preview {
  std::string consequence = {};  ///< Empty if the service cannot add to the command's description.
  std::string seen = {};         ///< Current state of the target, for Person::seeing().
  /// Difference between that state and the one that the request's person has seen; may be empty.
  std::string changed = {};
  std::int64_t step = 0;  ///< The step that the request's operation label names; zero without one.
};

/// Sends a command and returns the service's reply. A "reason" argument goes into the audit trail.
/// Requires: the command has fields in the catalog.
/// Errors: kInvalidArgument, kRefused, and those of operators::command().
task::Task<Result<client::Message>> send(client::Process& process, Request request);

/// Predicts the effect of a command without changing anything.
/// Errors: the refusal that send() would meet, if it can be predicted; those of a query.
task::Task<Result<Preview>> preview(client::Process& process, Request request);

}  // namespace cohort::services::commands

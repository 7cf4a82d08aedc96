/// Queries that only add detail to the output of a command.
#pragma once

#include <optional>
#include <utility>

#include "platform/client/adapters/host.h"
#include "platform/task/timeout.h"
#include "services/clients/scheduling/api.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

/// Limits the queries around a command, so that they cannot make its outcome look unknown.
inline constexpr Duration kSideQueryTimeout = seconds(2);

template <typename Answer>
task::Task<std::optional<Answer>> ask_on_the_side(Context context,
                                                  typename Answer::Question question) {
  auto query = task::within(
      context.host().scheduler(),
      services::scheduling::ask<Answer>(context.process(), std::move(question)), kSideQueryTimeout);
  auto answer = co_await query;
  if (!answer || !*answer) co_return std::nullopt;
  co_return std::move(**answer);
}

}  // namespace cohort::cli

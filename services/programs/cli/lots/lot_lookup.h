/// Lets a query about one lot name the lot by its carrier or one of its wafers.
#pragma once

#include <string>
#include <utility>

#include "services/catalog/causes.h"
#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {

/// Returns the lot that a carrier or wafer name refers to, and says so unless the output is JSON.
/// Errors: those of the query; `unknown_lot` if the plant is too old for the lookup.
task::Task<Result<std::string>> look_up_lot(Context context, std::string name, Error unknown_lot);

/// Works like show(), but if `question.lot` is not a lot, tries it as a carrier or wafer name.
template <typename Answer>
task::Task<Exit> show_for_lot(Context context, typename Answer::Question question,
                              void (*print)(const Context&, const Answer&)) {
  namespace scheduling = services::scheduling;
  const Result<Answer> answer = co_await scheduling::ask<Answer>(context.process(), question);
  if (answer) {
    context.json ? context.line(wire::to_message(*answer).to_json()) : print(context, *answer);
    if constexpr (requires { answer->lost_periods; }) {
      if (auto allowed = warn_about(context, answer->lost_periods); !allowed)
        co_return failed(context, allowed.error(), false);
    }
    co_return Exit::kOk;
  }
  Result<std::string> lot = std::unexpected(answer.error());
  if (answer.error().cause == services::catalog::cause::kLotUnknown) {
    lot = co_await look_up_lot(context, question.lot, answer.error());
  }
  if (!lot) co_return failed_at(context, scheduling::kGroup, lot.error(), false);
  question.lot = std::move(*lot);
  co_return co_await show<Answer>(context, std::move(question), print);
}

}  // namespace cohort::cli

/// Helpers shared by the gateway's queries and commands. Private to this folder.
#pragma once

#include <fmt/format.h>

#include "platform/task/timeout.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/mes/problem.h"

namespace cohort::services::gateways {

/// Appends the account name to client-supplied text to identify its author.
inline std::string signed_by(const std::string& words, const std::string& account) {
  return words.empty() ? account : fmt::format("{} ({})", words, account);
}

inline Error not_serving() {
  return {Errc::kNotServing, "this site cannot reach a majority of the plant's sites"};
}

/// Runs `work` with a timeout. If it times out, the outcome is reported as unknown. No request is
/// sent if the site is not serving.
template <typename Answer>
task::Task<Result<Answer>> in_time(client::Process& process, task::Task<Result<Answer>> work) {
  if (!process.serving()) co_return std::unexpected(not_serving());
  auto answer = co_await task::within(process.scheduler(), std::move(work), MesGateway::kPatience);
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kOutcomeUnknown, "the plant did not respond within 10 seconds");
}

inline HttpResponse described(const Operation& operation, int status, const wire::Message& answer) {
  return {status, "application/json", ApiDocument::get().shape(operation, status, answer)};
}
template <wire::Described Answer>
HttpResponse described(const Operation& operation, int status, const Answer& answer) {
  return described(operation, status, wire::to_message(answer));
}

/// Converts a query error to an HTTP response. The scheduling service reports unknown objects as
/// kRefused.
inline HttpResponse unanswered(const Error& error, int refused_status) {
  if (error.code != Errc::kRefused) return problem(error);
  return problem(refused_status, refused_status == 404 ? "not-found" : "invalid", error.text,
                 error.cause);
}

}  // namespace cohort::services::gateways

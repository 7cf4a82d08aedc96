/// What the gateway's questions and changes share. Private to this folder.
#pragma once

#include "platform/task/timeout.h"
#include "services/gateways/mes/gateway.h"
#include "services/gateways/mes/problem.h"

namespace cohort::services::gateways {

/// The answer in time, or an unknown outcome. No command is sent if it could not be carried out.
template <typename Answer>
task::Task<Result<Answer>> in_time(client::Process& process, task::Task<Result<Answer>> work) {
  if (!process.serving()) {
    co_return make_error(Errc::kNotServing,
                         "this site cannot reach a majority of the plant's sites");
  }
  auto answer = co_await task::within(process.scheduler(), std::move(work), MesGateway::kPatience);
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kOutcomeUnknown, "the plant has not answered in ten seconds");
}

inline HttpResponse described(const Operation& operation, int status, const wire::Message& answer) {
  return {status, "application/json", ApiDocument::get().shape(operation, status, answer)};
}
template <wire::Described Answer>
HttpResponse described(const Operation& operation, int status, const Answer& answer) {
  return described(operation, status, wire::to_message(answer));
}

/// Scheduling refuses questions for what does not exist.
inline HttpResponse unanswered(const Error& error, int refused_status) {
  if (error.code != Errc::kRefused) return problem(error);
  return problem(refused_status, refused_status == 404 ? "not-found" : "invalid", error.text);
}

}  // namespace cohort::services::gateways

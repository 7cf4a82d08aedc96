#include "services/running/gateways/mes/plant_user.h"

#include <fmt/format.h>

#include <algorithm>

#include "services/catalog/causes.h"
#include "services/clients/authorization/password.h"

namespace cohort::services::gateways {

task::Task<void> PlantUser::stay_logged_in() {
  while (!options_.name.empty() && !process_.closed()) {
    const Duration pause = co_await log_in();
    has_session_ended_ = false;
    for (Duration slept{0}; slept < pause && !has_session_ended_; slept += kRetry) {
      co_await process_.scheduler().sleep_for(std::min(kRetry, pause - slept));
    }
  }
}

bool PlantUser::is_to_log_in(const Error& refusal) {
  if (refusal.cause != catalog::cause::kLoginRequired || !person_.logged_in()) return false;
  has_session_ended_ = true;
  person_ = {};
  return true;
}

task::Task<Duration> PlantUser::log_in() {
  const operators::Seal session(operators::random_bytes(operators::Seal::kKeyBytes));
  const auto answer = co_await operators::log_in(process_, options_.name, options_.password,
                                                 session, options_.wall_now());
  if (!answer) {
    const std::string fault =
        fmt::format("{} cannot log in: {}", options_.name, answer.error().text);
    if (fault != last_fault_) options_.log(fault);
    last_fault_ = fault;
    co_return kRetry;
  }
  last_fault_.clear();
  person_ = operators::Person(session, options_.wall_now);
  const Duration left(answer->until.ns - options_.wall_now().ns);
  co_return std::max(kRetry, left / 2);
}

}  // namespace cohort::services::gateways

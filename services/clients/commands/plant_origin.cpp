#include "services/clients/commands/plant_origin.h"

#include "services/clients/scheduling/api.h"

namespace cohort::services::commands {

task::Task<Result<std::optional<WallTime>>> ask_origin(client::Process& process, WallTime now) {
  const MonotonicTime asked = process.scheduler().now();
  const auto state = co_await scheduling::ask<scheduling::State>(process);
  if (!state) co_return std::unexpected(state.error());
  if (!state->open) co_return make_error(Errc::kNotServing, state->starting);
  if (state->clock_factor != 1) co_return std::optional<WallTime>();
  if (state->origin) co_return state->origin;
  const Duration waited = process.scheduler().now() - asked;
  co_return std::optional(WallTime{now.ns + (waited - millis(state->plant_time_ms)).count()});
}

}  // namespace cohort::services::commands

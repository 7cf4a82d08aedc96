#include "console/bridge/live/clock_query.h"

#include "services/clients/clock/api.h"

namespace cohort::console {

task::Task<ClockAccuracy> queryClockAccuracy(client::Process& process, SiteId site) {
  const auto sites = co_await services::clock::ask_all(process);
  if (!sites) co_return ClockAccuracy{};
  for (const services::clock::SiteClock& one : *sites) {
    if (one.site != site.value || !one.earliest || !one.latest) continue;
    co_return ClockAccuracy{true, (one.latest->ns - one.earliest->ns) / 2};
  }
  co_return ClockAccuracy{};
}

}  // namespace cohort::console

/// clock: what every site knows of the plant's time.
#include "services/clients/clock/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using services::clock::SiteClock;

/// Half of the interval in which the true time is.
std::int64_t error_ns(const SiteClock& site) {
  return (site.latest->ns - site.earliest->ns + 1) / 2;
}

std::string time_of(const SiteClock& site) {
  if (!site.earliest) return std::string(kNothing);
  return moment_text({site.earliest->ns + error_ns(site)});
}

std::string error_of(const SiteClock& site) {
  if (!site.earliest) return std::string(kNothing);
  return "± " + number_text(static_cast<double>(error_ns(site)) / 1e6) + " ms";
}

task::Task<Exit> show_clock(Context context) {
  const auto sites = co_await services::clock::ask_all(context.process());
  if (!sites) co_return failed(context, sites.error(), false);
  const auto name = [&](std::uint16_t site) { return site_text(SiteId{site}, context.plant()); };
  const auto sources = [&](const SiteClock& site) {
    if (site.sources.empty() && site.defines) return std::string("local clock");
    std::vector<std::string> names;
    names.reserve(site.sources.size());
    for (const std::uint16_t source : site.sources) names.push_back(name(source));
    return text_of(names);
  };
  show_rows(context, *sites,
            {{"SITE", [&](const SiteClock& site) { return name(site.site); }},
             {"CLOCK", &SiteClock::state},
             {"TIME", time_of},
             {"TIME ERROR", error_of, Align::kRight},
             {"SOURCES", sources},
             {"SUSPECTS", &SiteClock::suspects},
             {"EPOCH", &SiteClock::epoch}});
  co_return Exit::kOk;
}

}  // namespace

void add_clock_command(CLI::App& app, Invocation& invocation) {
  add_command(app, invocation, "clock",
              "Show each site's clock: its time, its error and its sources", show_clock);
}

}  // namespace cohort::cli

#include "services/planning/plant_sheets/plant_template.h"

#include <fmt/format.h>

#include "platform/base/editions.h"

namespace cohort::services::sheets {
namespace {

// The site is not an inline table, because cohort-demo rewrites its `port` line if that is in use.
constexpr std::string_view kPlantSettings =
    R"(# The services, and the sites that run them. Keep this list above the first [table].
services = [
  # Lot tracking and dispatching.
  {{ name = "scheduling", sites = [1] }},{1}
  # Control of connected tools: emulsion runs tracks and scanners, processing runs the other tools.
  {{ name = "emulsion", sites = [1] }}, {{ name = "processing", sites = [1] }},
  # Events, alarms, sensor readings, control charts and the timeline that the console shows.
  {{ name = "news", sites = [1] }}, {{ name = "alarms", sites = [1] }},
  {{ name = "sensors", sites = [1] }}, {{ name = "charts", sites = [1] }},
  {{ name = "recorder", sites = [1] }},
  # Users and the audit trail; clock synchronization.
  {{ name = "operators", sites = [1] }}, {{ name = "clock", sites = [1] }},
  # The shop-floor terminal for browsers; the service that starts all others.
  {{ name = "terminal-gateway", sites = [1] }}, {{ name = "remote-execution", sites = [1] }},
]

[plant]
name = "{0}"
edition = {3}  # turns on the safe defaults: docs/guide/editions.md
clock_factor = {2}
# time_zone = "Europe/Berlin"  # for displaying and entering dates; the default is UTC
data_directory = "{0}-data"  # relative to this file

# A plant on one machine backs itself up while it runs in real time: docs/guide/one-machine.md.
[backup]
directory = "{0}-backups"  # choose a folder on another disk
# interval_hours = 24

# One site per host. A plant needs three sites to survive the loss of a host.
[[sites]]
number = 1
name = "alpha"
address = "127.0.0.1"
port = 7401
)";

}  // namespace

std::string format_plant_settings(std::string_view name, bool is_simulated) {
  return fmt::format(
      kPlantSettings, name, is_simulated ? R"( { name = "transport", sites = [1] },)" : "",
      is_simulated ? "3600  # one plant hour per second; use 1 with real tools" : "1",
      kLatestEdition);
}

}  // namespace cohort::services::sheets

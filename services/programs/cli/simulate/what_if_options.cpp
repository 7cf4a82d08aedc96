/// Converts the options of `cohort simulate --live` to a request.
#include <cmath>

#include "platform/config/files.h"
#include "services/programs/cli/simulate/start_list.h"
#include "services/programs/cli/simulate/what_if.h"

namespace cohort::cli {
namespace {

Result<void> prepare_what_if(const SimulateOptions& options, WhatIf& parsed) {
  parsed.days = options.length().value_or(parsed.days);
  parsed.seeds = options.seeds.value_or(parsed.seeds);
  parsed.with = options.with;
  parsed.policies = options.compared;
  if (std::isnan(options.station_clock_offset_hours)) {
    return make_error(Errc::kInvalidArgument, "--station-clock-offset must be a number of hours");
  }
  parsed.station_clock_offset_ms =
      std::llround(options.station_clock_offset_hours * stations::kPlantHour);
  if (!options.starts.empty()) {
    auto text = config::read_text_file(options.starts);
    if (!text) return std::unexpected(text.error());
    auto starts = parse_start_list(std::move(*text), options.starts);
    if (!starts) return std::unexpected(starts.error());
    parsed.starts = std::move(*starts);
  }
  const auto cases = build_cases(parsed);
  return cases ? Result<void>() : std::unexpected(cases.error());
}

}  // namespace

void set_up_live_simulation(Invocation& invocation,
                            const std::shared_ptr<SimulateOptions>& options) {
  const auto request = std::make_shared<WhatIf>();
  invocation.prepare = [options, request](Invocation&, const config::PlantFile&) {
    return prepare_what_if(*options, *request);
  };
  invocation.run = [request](Context context) {
    return simulate_live(std::move(context), *request);
  };
}

}  // namespace cohort::cli

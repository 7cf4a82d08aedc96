/// Finds the steps for `history lot`, `carrier` and `step`, in the stored runs and the event
/// record.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sensors/runs/run.h"
#include "services/clients/recorder/api.h"
#include "services/programs/cli/history/history_client.h"

namespace cohort::cli {

struct StayOptions {
  Result<void> complete(Invocation&, const config::PlantFile&) const {
    if (needs_step && step == 0 && operation.empty()) {
      return make_error(Errc::kInvalidArgument, "STEP or --op is required");
    }
    return check_times(times);
  }

  std::string lot;
  std::string carrier;
  int step = 0;
  std::string operation;
  bool needs_step = false;  ///< True if `step` or `operation` must be set.
  std::string station;
  std::string quantity;
  TimeOptions times;
  std::size_t last = 20;
};

struct FoundStay {
  services::recorder::Stay stay;
  std::optional<sensors::Run> run = {};
  bool is_recorded = true;      ///< False if only the run is left, because the events have expired.
  bool is_earlier_lot = false;  ///< True if the step precedes the history of the current lot.
};

/// Returns the last matching steps in order of time. Reports on standard error what is left out.
/// Errors: kRefused for an unknown lot; those of the recorder's queries.
task::Task<Result<std::vector<FoundStay>>> find_stays(Context context, StayOptions options);

}  // namespace cohort::cli

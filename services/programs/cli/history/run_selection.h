/// The options with which `history runs`, `compare` and `export` select runs.
#pragma once

#include <chrono>

#include "sensors/runs/run_message.h"
#include "services/clients/run_review/api.h"
#include "services/programs/cli/history/history_client.h"

namespace cohort::cli {

struct RunSelection {
  std::string lot;
  std::uint32_t route_step = 0;
  std::string run;
  std::string station;
  std::string recipe;
  std::string label;

  bool is_empty() const { return *this == RunSelection(); }
  bool operator==(const RunSelection&) const = default;
};

/// Adds --run, --station, --recipe and --label.
void add_run_options(CLI::App& command, RunSelection& selection);
/// Adds --lot and --route-step.
void add_lot_options(CLI::App& command, RunSelection& selection);

/// Adds --from and --to.
void add_track_out_options(CLI::App& command, TimeOptions& times);
/// Limits a query to the given times. Without --from or --span, it has no lower bound.
/// Errors: kInvalidArgument.
Result<void> apply_times(const TimeOptions& times, sensors::RunsQuery& query);

/// Finds a lot's lineage, and prints a warning if it may be incomplete.
task::Task<services::run_review::Lineage> read_lineage(Context context, std::string lot);

/// Returns the newest `limit` matching runs. `expired_before` is set only if the list may lack
/// expired runs. Warns of lost runs and of a reused lot name.
/// Errors: kRefused if a selection matches no run.
task::Task<Result<sensors::RunsAnswer>> select_runs(Context context, RunSelection selection,
                                                    TimeOptions times, std::size_t limit,
                                                    bool includes_void = false);
/// Returns the number of matching runs: "12" or "at least 12".
std::string total_text(const sensors::RunsAnswer& answer);
/// Prints a warning if --last has excluded some runs, or if older runs have expired.
void report_omitted_runs(const Context& context, const sensors::RunsAnswer& answer);

/// Prints a warning if runs may be lost, as an object with --json.
void report_loss(const Context& context, const std::optional<sensors::RunLoss>& loss);
/// Prints a warning if some runs may belong to an earlier lot, as an object with --json.
void report_name_reuse(const Context& context, const std::string& lot,
                       const std::optional<services::run_review::NameReuse>& reuse);

/// Reports the progress of a long command on standard error.
class RunProgress {
 public:
  RunProgress(Context context, std::size_t total);
  void update(std::size_t done);

 private:
  Context context_;
  std::size_t total_;
  std::chrono::steady_clock::time_point last_report_;
};

void add_runs_command(CLI::App& history, Invocation& invocation);
void add_compare_command(CLI::App& history, Invocation& invocation);
void add_references_command(CLI::App& history, Invocation& invocation);

}  // namespace cohort::cli

/// Decides whether a person may track a lot in (docs/rules/jobs.md). The rules are those
/// of automatic dispatch, except that a queue-time zone ahead only causes a warning.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns true if the tool's jobs start with a track-in instead of being dispatched.
inline bool needs_track_in(const Book& book, const BookStation& tool) {
  return (tool.is_manual || book.model.has_manual_transport) && !book.simulates_operators;
}

/// Returns true if no tool of the lot's next step gets its jobs from automatic dispatch. Requires:
/// the lot has a step left.
bool needs_track_in(const Book& book, const Lot& lot);

/// Returns true if the lot's last step must be compared with its traveler at the next track-in,
/// because the plant has restarted and may have lost steps that were done at manual tools.
bool needs_traveler_check(const Book& book, const Lot& lot);

/// Lists alternatives, such as "WET-1 or WET-2", or returns "no tool". Abbreviates a long list.
std::string format_tools(std::vector<std::string> names);
/// Lists the tools that may run the lot's next step, such as "WET-1 or WET-2", or returns "no
/// tool". Requires: the lot has a step left.
std::string format_allowed_tools(const Book& book, const Lot& lot);

/// Checks that an idle lot with a step left can be tracked in at the tool now, alone. Ignores the
/// traveler check, and the materials and ports that the operator must enter.
Result<void> check_track_in(const Book& book, const BookStation& tool, const Lot& lot);

/// Explains why the lot's next step would put a queue-time limit at risk if it started now, or
/// returns an empty string. Requires: the lot is waiting, and `queues` are those of the book.
std::string admission_warning(const Book& book, const Queues& queues, const Lot& lot);

// ---- private to this library

/// Checks that a command refers to the step and pass that the lot is at. The error says what has
/// happened instead, since the usual cause is a second scan or a stale screen.
Result<void> check_position(const Book& book, const Lot& lot, std::uint16_t step,
                            std::optional<std::uint16_t> pass);
/// Checks what even a late entry cannot override: the lot is idle, and its step is the tool's kind.
Result<void> check_lot_fits_tool(const Book& book, const BookStation& tool, const Lot& lot);
/// Checks the process rules for a step that starts at `at_ms`, which may be in the past.
Result<void> check_process_rules(const Book& book, const BookStation& tool, const Lot& lot,
                                 std::optional<PlantTime> at_ms);
/// Checks that the tool has room for a job. A late entry may overlap the job that runs now.
Result<void> check_tool_is_free(const Book& book, const BookStation& tool, const Lot& lot,
                                bool is_late);
Result<void> check_batch(const Book& book, const BookStation& tool, std::span<Lot* const> lots);
/// Checks that the lots' steps have the same content version.
Result<void> check_same_content(const Book& book, std::span<Lot* const> lots);
/// Returns the command with its time set to the present, if that time is only slightly ahead. The
/// book's clock advances once per second, so it lags behind the user's.
template <typename Tracking>
Tracking allow_for_clock_lag(const Book& book, Tracking command) {
  constexpr PlantTime kMaxLeadMs = 5'000;
  if (command.at_ms && *command.at_ms <= book.now_ms + kMaxLeadMs) {
    command.at_ms = std::min(*command.at_ms, book.now_ms);
  }
  return command;
}
/// Checks the time and reason of a late entry.
Result<void> check_late_entry(const Book& book, PlantTime at_ms, PlantTime earliest_ms,
                              const std::string& reason);

}  // namespace cohort::services::dispatch

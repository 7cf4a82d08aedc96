/// Converts the plant's recorded history to playback events. The console applies them directly;
/// `cohort record export` writes them to a file. Enumerators and actions are numbered as in
/// services/clients/playback/README.md. Performs no I/O and does not use Qt.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "services/clients/recorder/api.h"

namespace cohort::services::playback {

struct SitesEvent {
  std::int64_t view = 0;
  std::vector<std::pair<int, int>> members;  ///< Site number and incarnation of each member.
  /// Number of each departed site and the reason it left.
  std::vector<std::pair<int, std::string>> departed;
};

struct GroupEvent {
  std::string name;
  std::string id;
  std::int64_t view = 0;
  std::vector<std::string> members;
  /// Each departed process and its wire::Departure reason (0 if unknown).
  std::vector<std::pair<std::string, int>> departed;
};

enum class Phase : std::uint8_t { kReported = 2, kRejected = 3 };

struct CommandEvent {
  std::uint64_t entry = 0;  ///< Number of the record entry.
  WallTime at;
  int action = 0;  ///< catalog::Command::action.
  Phase phase = Phase::kReported;
  std::string target;
  int site = 0;  ///< Target site; zero if the command is not site-specific.
  std::string user;
  std::string reason;
  std::string error;
};

using Event = std::variant<SitesEvent, GroupEvent, CommandEvent>;

/// Converts a record entry to zero or more events. Skips commands that have no action number.
std::vector<Event> events_of_entry(const recorder::Entry& entry);
/// Returns the site and group views of a snapshot made by recorder::Moment::to_message().
std::vector<Event> events_of_snapshot(const wire::Message& snapshot);

enum class Stage : std::uint8_t {
  kWaiting,
  kMoving,
  kProcessing,
  kHeld,
  kFinished,
  kCancelled,
  kOther
};
/// Maps a lot state name to its stage. Returns kOther for states added in later releases.
Stage stage_of(const std::string& state);

/// Production totals. The recorder does not store totals, so they are computed from snapshots.
struct LotTotals {
  std::uint64_t released = 0;  ///< Lots that were started, imported or split off.
  std::uint64_t split = 0;
  std::uint64_t held = 0;
  std::uint64_t finished = 0;
  std::uint64_t cancelled = 0;
  std::int64_t total_cycle_ms = 0;

  /// Adds one lot from a snapshot to the totals.
  void add(const wire::Message& lot);
  /// Returns the mean cycle time, or zero if no lot has finished.
  std::int64_t mean_cycle_ms() const;
};

}  // namespace cohort::services::playback

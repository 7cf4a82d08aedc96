/// Tool notes: data that a tool sends only once and that cannot be queried later. Before
/// acknowledging a message, the host replicates its notes to the members that may take over the
/// link. No I/O.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "stations/equipment.h"

namespace cohort::stations {

/// A measurement, or the report of a wafer's outcome, that has been attributed to a job.
struct JobValue {
  static constexpr std::uint8_t kUnknownLot = 255;
  std::uint8_t lot = kUnknownLot;  ///< Index into Job::lots.
  std::uint8_t slot = 0;           ///< Zero if unknown.
  std::uint64_t wafer = 0;  ///< Hash of the ID, if it matches no wafer of the job. May be zero.
  std::uint64_t event = 0;  ///< ToolEvent::digest, to detect a message that is sent again.
  double value = 0;
  std::string quantity = {};  ///< Empty for the recipe's first quantity.
  /// Site number, or zero if unknown. Unset if the profile averages the values of a wafer.
  std::optional<std::uint16_t> site = {};
  /// Set for the report of a wafer's outcome, which has no value.
  std::optional<WaferOutcome> outcome = {};
  /// Number of the profile's entry that reported an unnamed value, from 1. Otherwise zero.
  std::uint8_t source = 0;
  bool operator==(const JobValue&) const = default;
};

/// Maximum number of values from earlier runs of a job's material in a tool's result list.
inline constexpr std::size_t kMaxOldResults = 4 * limits::kMaxValuesPerJob;

/// The evidence about a job that is replicated from level 4.
struct JobDetails {
  bool has_started = false;      ///< True if the tool is known to have accepted the job.
  std::string tool_job = {};     ///< The ID that the tool assigned to the job, if any.
  std::uint32_t ended_lots = 0;  ///< Bit n is set if the tool has completed Job::lots[n].
  /// Digests of the log entries that matched the job before it started. Unset if not known.
  std::optional<std::vector<std::uint64_t>> old_entries = {};
  /// `values` replaces the job's values from this position onward.
  std::size_t first_value = 0;
  std::vector<JobValue> values = {};
  /// Keys of the rows that `results` read before the job (result_baseline.h). Unset if they are not
  /// known, or have not changed since the previous note.
  std::optional<std::vector<std::uint64_t>> old_results = {};
  bool operator==(const JobDetails&) const = default;
};

struct JobNote {
  std::string key;
  /// Final job state, or kRunning if the tool has not reported one.
  JobState end = JobState::kRunning;
  std::string reason = {};
  double mean = 0;           ///< Mean of the measured values.
  std::uint64_t values = 0;  ///< Number of measured values.
  std::optional<JobDetails> details = {};
  bool operator==(const JobNote&) const = default;
};

/// An event from a tool that numbers its events sequentially.
struct CountedEvent {
  std::uint64_t number = 0;  ///< Sequence number (DATAID).
  std::uint64_t digest = 0;  ///< Hash of the whole report.
  bool operator==(const CountedEvent&) const = default;
};

/// An event report that is waiting for its job, or for the host's reaction.
struct PendingEvent {
  std::uint8_t function = 0;  ///< Function number in stream 6.
  Bytes body;
  bool operator==(const PendingEvent&) const = default;
};

/// The notes for one tool. Adding a note is idempotent. When the capacity is reached, the oldest
/// note is dropped.
class ToolNotes {
 public:
  static constexpr std::size_t kMaxJobs = 200;
  static constexpr std::size_t kMaxEvents = 100;
  static constexpr std::size_t kReasonBytes = 200;

  /// Merges a note, keeping the latest result and the mean with the larger sample count. Ignores
  /// invalid job keys.
  void add(const JobNote& note);
  void add(const CountedEvent& event);
  void add(const ToolNotes& later);
  void forget(const std::string& key);
  /// Returns the part of the notes that level 3 can store.
  ToolNotes without_details() const;

  /// Digest of the report definitions that the tool is known to have.
  std::optional<std::uint64_t> reports_digest;
  /// If set, replaces the earlier list.
  std::optional<std::vector<PendingEvent>> pending_events;

  const std::vector<JobNote>& jobs() const { return jobs_; }
  /// Returns the events in arrival order.
  const std::vector<CountedEvent>& events() const { return events_; }
  bool empty() const {
    return jobs_.empty() && events_.empty() && !reports_digest && !pending_events;
  }
  bool operator==(const ToolNotes&) const = default;

 private:
  std::vector<JobNote> jobs_;
  std::vector<CountedEvent> events_;
};

struct NoteHandlers {
  /// Replicates `notes`. Calls `done` once these and all earlier notes can survive a failure of
  /// this host. The callback may run immediately, and is not guaranteed to run at all. `done` may
  /// be empty.
  std::function<void(const ToolNotes& notes, std::function<void()> done)> keep;
  /// Returns all notes that this host and its predecessors passed to `keep`.
  std::function<ToolNotes()> recall;
};

/// The host side of a tool link. Without handlers, it acknowledges each message immediately.
class NoteSource {
 public:
  virtual ~NoteSource() = default;
  /// Installs the handlers. Only persistent links produce notes. Requires: both handlers are set.
  virtual void set_note_handlers(NoteHandlers handlers) = 0;
};

}  // namespace cohort::stations

/// Moves closed lots, and the older steps of long histories, from the book to the archive on each
/// member's disk (services/running/scheduling/archive.md). The book numbers the entries, so all
/// archives hold the same entries in the same order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "services/plant_book/types/lot.h"

namespace cohort::services::dispatch {

/// A retention time that never ends.
inline constexpr PlantTime kKeptForEver = PlantTime{1} << 60U;

/// Retention limits for the book and the archives.
struct ArchiveRules {
  std::uint32_t lots = 0;   ///< Maximum number of closed lots in the book. Zero disables archiving.
  std::uint32_t steps = 0;  ///< Maximum number of history steps per lot in the book.
  PlantTime kept_ms = 0;    ///< Retention time of closed lots in the archives.
  bool operator==(const ArchiveRules&) const = default;
};

/// Statistics of the archived lots.
struct ArchiveStats {
  std::uint64_t finished = 0;
  std::uint64_t cancelled = 0;  ///< Number of cancelled lots, including scrapped and merged lots.
  PlantTime cycles_ms = 0;      ///< Sum of the finished lots' cycle times.
  PlantTime longest_cycle_ms = 0;
  PlantTime first_released_ms = 0;
  PlantTime last_closed_ms = 0;
  bool operator==(const ArchiveStats&) const = default;
};

/// The archive metadata that is stored in the book.
struct ArchiveState {
  ArchiveRules rules;
  std::uint64_t entries = 0;  ///< Number of the latest entry.
  std::uint64_t digest = 0;   ///< Running digest of all entries.
  PlantTime purged_ms = 0;    ///< Lots closed before this time have been purged from the archives.
  ArchiveStats past;
  /// Hashes of recently retired lot and bottle names, oldest first. Stations may still have records
  /// with these names, so the names must not be reused.
  std::vector<std::uint64_t> names;
  /// Names of archived lots, keyed by serial number. Includes only lots whose original wafers are
  /// still in the book.
  std::map<std::uint64_t, std::string> origins;
  /// Sum of the time jumps that do not count towards retention, and the end of the last one.
  PlantTime jumped_ms = 0;
  PlantTime last_jump_ms = 0;
  bool operator==(const ArchiveState&) const = default;
};

// ---- entries

/// A closed lot. The history holds only the steps that were not archived earlier.
struct ArchivedLot {
  Lot lot;
};
/// Steps and notes of a lot that is still in the book.
struct ArchivedSteps {
  std::uint64_t lot = 0;  ///< The lot's serial number.
  std::vector<StepRecord> steps;
  std::vector<LotNote> notes = {};
};
/// A split: the child lot inherits the archived steps of its parent. Both fields are lot serial
/// numbers.
struct InheritedSteps {
  std::uint64_t lot = 0;
  std::uint64_t parent = 0;
};
/// A purge of all lots that closed before a given time.
struct Purge {
  PlantTime before_ms = 0;
};
/// A change to a lot that is already archived.
struct AmendedLot {
  /// The new notes, and the new state of the fields that apply_to() copies.
  Lot lot;

  void apply_to(Lot& archived) const;
};
/// The payload of an entry. The variant index is stored, so do not reorder the alternatives.
using ArchiveContent = std::variant<ArchivedLot, ArchivedSteps, InheritedSteps, Purge, AmendedLot>;

struct ArchiveEntry {
  std::uint64_t number = 0;  ///< Sequence number of the entry, starting at 1.
  std::uint64_t digest = 0;  ///< Running digest up to and including this entry.
  Bytes content;
  bool operator==(const ArchiveEntry&) const = default;
};

Bytes encode_content(const ArchiveContent& content);
/// Errors: kMalformed, kVersion.
Result<ArchiveContent> decode_content(ByteView bytes);
/// Extends the running digest `before` with an entry's content.
std::uint64_t next_digest(std::uint64_t before, ByteView content);

// ---- private to this library

struct Book;
struct Change;
struct KeepArchive;

Result<void> carry_out(Change& change, const KeepArchive& keep);
/// Excludes a long jump of the book's time to `at_ms` from retention, because the host clock may be
/// wrong. Call before the time advances.
void note_time_jump(Book& book, PlantTime at_ms);
/// Returns true if the lot has more steps, notes or measured values than the book keeps.
bool has_excess_history(const Book& book, const Lot& lot);
/// Archives everything that exceeds the retention limits. Runs before each command rather than
/// after it, so that newly closed lots are still in the book when the command's news items are
/// posted.
void archive_excess(Change& change);
/// Stores the changes to an archived lot. `lot` has only its new notes.
void archive_amendment(Change& change, const Lot& lot);
/// Records that `lot` was split from `parent` and inherits its archived steps and notes.
void inherit_steps(Change& change, const Lot& lot, const Lot& parent);

/// Returns true if an archived lot had this name.
bool is_retired_lot_name(const Book& book, const std::string& name);
/// Returns true if the name was used by a discarded bottle that has been removed from the book.
bool is_retired_bottle_name(const Book& book, const std::string& name);

}  // namespace cohort::services::dispatch

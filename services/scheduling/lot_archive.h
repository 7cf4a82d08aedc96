/// What has left the plant's book, at one member: the lots that are over, and steps that lots have
/// done long ago (docs/formats/lot-archive.md). All members have the same entries.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "services/dispatch/archive.h"

namespace cohort::services::scheduling {

/// How far an archive goes, and what it has until there.
struct ArchivePlace {
  std::uint64_t number = 0;  ///< of its last entry; 0: it has none
  std::uint64_t digest = 0;
  bool operator==(const ArchivePlace&) const = default;
};

/// All calls but is_durable() may read from the disk. Errors: kIo, kCorrupt.
class LotArchive {
 public:
  virtual ~LotArchive() = default;

  // ---- entries
  virtual ArchivePlace place() const = 0;
  /// Adds all or none. Requires: their numbers go up, and are beyond place().
  virtual Result<void> add(const std::vector<dispatch::ArchiveEntry>& entries) = 0;
  /// True if no entry would be lost with the power. Else the disk begins to write, and a later call
  /// finds that done. Blocks: never, however slow the disk is.
  virtual bool is_durable() = 0;
  /// Removes the entries behind this number. With 0 the archive begins anew, and what it had is
  /// kept aside.
  virtual Result<void> cut(std::uint64_t number) = 0;
  /// The last entry up to this number; {0, 0}: there is none.
  virtual Result<ArchivePlace> place_at(std::uint64_t number) const = 0;
  /// Those behind this number: as many as fit into `bytes`, and at least one.
  virtual Result<std::vector<dispatch::ArchiveEntry>> entries_behind(std::uint64_t number,
                                                                     std::size_t bytes) const = 0;

  // ---- damage
  /// Returns the first corruption that any call has found since the last successful discard().
  virtual std::optional<Error> damage() const { return std::nullopt; }
  /// Sets a damaged archive aside and starts an empty one. May be repeated after an error.
  virtual Result<void> discard() { return cut(0); }
  /// Returns true if opening the archive has already discarded a damaged one.
  virtual bool was_damaged_at_open() const { return false; }

  // ---- lots, known by their serials
  using State = std::optional<dispatch::LotState>;  ///< none: all lots
  virtual std::int64_t count(State state) const = 0;
  /// In their order, without the first `offset`.
  virtual Result<std::vector<std::uint64_t>> serials(State state, std::int64_t offset,
                                                     std::int64_t limit) const = 0;
  /// The last one of this name.
  virtual Result<std::optional<std::uint64_t>> find(std::string_view name) const = 0;
  /// Its history has only the steps that came into the archive with it.
  virtual Result<std::optional<dispatch::Lot>> lot(std::uint64_t serial) const = 0;
  /// The steps that came earlier, also of a lot in the plant, in their order.
  virtual Result<std::vector<dispatch::StepRecord>> earlier_steps(std::uint64_t serial) const = 0;
};

}  // namespace cohort::services::scheduling

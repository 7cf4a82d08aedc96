/// Keeps the volumes and the catalogue consistent. Private to this folder; used by the writing
/// thread only.
///
/// A volume is marked as open in the catalogue before it is changed. commit() then copies its
/// summary to the catalogue. After a crash, only the open volumes need to be read.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <span>
#include <vector>

#include "sensors/adapters/catalogue.h"

namespace cohort::sensors {

/// Errors of all functions: kIo, kCorrupt. After an error the object must not be used again, unless
/// corrupt_volume() is set.
class VolumeSet {
 public:
  static Result<VolumeSet> open(const std::filesystem::path& folder);

  Catalogue& catalogue() { return catalogue_; }
  /// Returns the volumes. Their totals and sizes include events that are not yet committed.
  const VolumeList& list() const { return volumes_; }
  /// Returns null if there is no such volume. The pointer is valid until the list changes.
  const VolumeInfo* find(const Period& period) const;
  const VolumeInfo* find(std::int64_t id) const;

  /// Opens a volume's file and passes it to `action`, which returns a Result.
  template <typename Action>
  auto with(const VolumeInfo& info, const Action& action) {
    const auto volume = cache_.open(info);
    auto result = volume ? action(**volume) : std::unexpected(volume.error());
    if (!result && result.error().code == Errc::kCorrupt) corrupt_volume_ = info.id;
    return result;
  }
  void close(const VolumeInfo& info) { cache_.close(info.id); }
  /// Returns and forgets the volume that caused the last kCorrupt error, or zero.
  std::int64_t corrupt_volume() { return std::exchange(corrupt_volume_, 0); }

  /// Creates the missing volumes of these periods, and marks all of them as open. Returns true if
  /// the list has changed.
  Result<bool> prepare(const std::set<Period>& periods);
  /// Updates the totals after events were added to an open volume.
  Result<void> count_events(const Period& period, std::span<const Event* const> events);
  Result<HourDigests> hours_of(const VolumeInfo& info);

  /// The effect of a commit or a removal.
  struct Delta {
    ReadingCounts readings;
    PerClass<WallTime> expired_before;
  };
  /// Completes the catalogue's transaction.
  using Finish = std::function<Result<void>(const Delta&)>;
  /// Closes the open volumes, and deletes those that are empty.
  Result<void> commit(const Finish& finish);
  enum class Disposal : bool { kDelete, kSetAside };
  /// Removes a volume without opening it.
  Result<void> remove(std::int64_t id, Disposal disposal, const Finish& finish);

 private:
  VolumeSet(std::filesystem::path folder, Catalogue catalogue, VolumeList volumes);
  VolumeInfo& at(const Period& period);
  Result<void> create(const Period& period);
  Result<VolumeContents> summarize(VolumeInfo& info);
  Result<void> subtract_counts(std::int64_t id, Delta& delta) const;
  void dispose(const VolumeInfo& info, Disposal disposal);
  void remove_leftovers() const;

  std::filesystem::path folder_;
  Catalogue catalogue_;
  VolumeList volumes_;
  VolumeCache cache_;
  std::int64_t corrupt_volume_ = 0;
};

}  // namespace cohort::sensors

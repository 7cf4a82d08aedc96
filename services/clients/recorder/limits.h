/// Size limits of the record (services/running/recorder/format.md).
#pragma once

#include <cstddef>
#include <cstdint>

#include "platform/base/time.h"

namespace cohort::services::recorder::limits {

// A chapter ends at either of these limits, so all members end their chapters at the same entries.
inline constexpr std::uint64_t kChapterEntries = 5'000;
inline constexpr std::size_t kChapterBytes = 4 * 1024 * 1024;
/// Number of chapters that release 0.3 kept with the default `max_disk_mb`.
inline constexpr std::size_t kLegacyChapters = 100;
/// Number of chapters that no byte budget deletes: the open one, and a complete one.
inline constexpr std::size_t kMinChapters = 2;
/// Maximum size of a packed file, and of each of its sections after decompression.
inline constexpr std::size_t kMaxPackedBytes = 32 * 1024 * 1024;
/// Maximum size of a snapshot in a file or a reply. It leaves room for a page of entries within the
/// size limit of a message.
inline constexpr std::size_t kMaxSnapshotBytes = 15 * 1024 * 1024;
/// Maximum total size of the handover notes that outlive their chapters.
inline constexpr std::size_t kMaxNoteBytes = 16 * 1024 * 1024;
inline constexpr std::size_t kPastLots = 500;    ///< Maximum number of closed lots in a snapshot.
inline constexpr std::size_t kBatchItems = 500;  ///< Maximum number of items in one update.
inline constexpr std::size_t kBatchBytes = 256 * 1024;
inline constexpr std::size_t kWaitingItems = 20'000;    ///< Items that have not been submitted.
inline constexpr std::size_t kWaitingEntries = 20'000;  ///< Entries buffered during catch-up.
inline constexpr std::size_t kAnswerBytes = 256 * 1024;
inline constexpr std::int64_t kAnswerEntries = 500;
inline constexpr std::size_t kAnswerChapters = 5'000;
/// Time after which entries that no member has supplied are recorded as a gap.
inline constexpr Duration kFetchPatience = seconds(20);

}  // namespace cohort::services::recorder::limits

/// Packs closed chapters and applies the retention limits, one background write at a time
/// (services/running/recorder/README.md#retention).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "sensors/store/retention.h"
#include "services/clients/recorder/limits.h"
#include "services/running/recorder/record_files.h"

namespace cohort::services::recorder {

/// Retention limits of one member. Zero means no limit.
struct RecordRetention {
  std::int64_t max_bytes = 0;
  std::int64_t min_days = 0;  ///< Only drives the alarm.
  std::int64_t max_days = 0;
  std::int64_t note_max_days = 0;
  /// Number of chapters that are kept even if they exceed `max_bytes`.
  std::size_t min_chapters = limits::kMinChapters;
};

/// Name of the file with the archived notes and the retention clock.
inline constexpr char kNotesFile[] = "notes.pack";

class RecordKeeper {
 public:
  /// Requires: the shelf and the files outlive this object.
  RecordKeeper(Shelf& shelf, RecordFiles& files, RecordRetention retention, RecordFiles::Log log);

  /// Reads the archived notes and the clock. Blocks on disk I/O.
  void load();
  /// Returns true, once for each loss, if the oldest chapters are gone without having expired, or
  /// if their archived notes are gone. Requires: no other member has a copy.
  bool notice_lost_chapters();

  struct Tick {
    WallTime wall = {};
    Duration elapsed = {};  ///< Monotonic time since the previous tick.
    /// Time of the group's last entry. A new clock starts there if the wall clock is ahead.
    WallTime record_time = {};
    bool may_pack = false;
  };
  /// Advances the clock, and retries failed writes. Nothing expires before the first call.
  void tick(const Tick& now);
  /// Starts packing and expiry if a chapter has been closed since the last call.
  void poll();
  /// Returns true while a write is in progress.
  bool is_busy() const { return is_writing_; }
  /// Called when a write has ended.
  std::function<void()> on_written;

  /// Returns true if this member lacks the chapter and has not deleted it since it started.
  bool lacks(const ChapterName& name) const;
  enum class Adoption : std::uint8_t {
    kStarted,
    kUnusable,  ///< The file is corrupt, or contradicts the neighbouring chapters.
    kNoRoom,    ///< The chapter would expire at once, or disk space is low.
  };
  /// Starts to store a packed chapter from another member. Requires: !is_busy().
  Adoption adopt(const ChapterName& name, Bytes file);
  /// Archives the result of another member's listing of all notes before the entry `before`.
  void adopt_notes(const Entries& listing, std::uint64_t before);

  const RecordRetention& retention() const { return retention_; }
  RecordUsage usage();
  /// Returns the time by which ages are measured.
  WallTime now() const { return clock_.now(); }

 private:
  using Written = std::function<void(Result<std::int64_t>)>;
  void run();
  void write(const std::string& file, std::function<Result<Bytes>()> produce, Written done);
  bool pack_next();
  bool is_due(const StoredChapter& chapter, std::size_t count, std::int64_t bytes);
  std::uint64_t archive_expired_chapters();
  void archive_notes(const StoredChapter& chapter, const ChapterName& next);
  void save_notes(std::uint64_t expire_before);
  bool fits_neighbours(const ChapterExtent& copy);
  bool would_expire(const ChapterExtent& copy, std::int64_t bytes) const;
  WallTime start_time(const StoredChapter& chapter);
  std::int64_t bytes_per_day();
  void report_failure(const std::string& text);

  Shelf& shelf_;
  RecordFiles& files_;
  RecordRetention retention_;
  RecordFiles::Log log_;
  sensors::RetentionClock clock_;
  std::optional<Duration> since_save_;  ///< Running time; empty before the first tick.
  bool may_pack_ = false;
  bool is_writing_ = false;
  bool has_notes_file_ = false;  ///< True if load() has found one, even a damaged one.
  bool has_unsaved_notes_ = false;
  // These failures suspend the work until the next tick.
  bool has_pack_failed_ = false;
  bool has_save_failed_ = false;
  std::string last_failure_;
  ChapterName newest_;                ///< The open chapter at the last poll().
  std::uint64_t expired_before_ = 0;  ///< Earlier chapters are deleted, and are not copied again.
  std::shared_ptr<bool> is_alive_ = std::make_shared<bool>(true);
};

}  // namespace cohort::services::recorder

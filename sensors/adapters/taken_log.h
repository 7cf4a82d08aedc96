/// Reads what the store has taken, in that order, out of its files and beside the process that
/// writes them: no reader ever holds up the writer.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <optional>

#include "platform/base/result.h"
#include "sensors/store/taken.h"

namespace cohort::sensors {

/// May be handed from thread to thread, not shared.
class TakenLog {
 public:
  /// `path` is SqliteOptions::path. Errors: kIo if there is no store yet or it is being converted;
  /// kCorrupt.
  static Result<TakenLog> open(const std::filesystem::path& path);
  ~TakenLog();
  TakenLog(TakenLog&&) noexcept;
  TakenLog& operator=(TakenLog&&) noexcept;

  /// The readings behind a place: about `wanted` of them, some thousand more if they are stored
  /// together. Ensures: a reader that goes on from each page's `next` is given every reading at
  /// least once, and one a second time only if it fell behind by more than 256 batches.
  /// Errors: kIo, kCorrupt. Blocks: for the disk.
  Result<TakenPage> read(const TakenPlace& after, std::size_t wanted) const;

  /// A place that everything taken before that reading lies before, and the reading behind. Empty:
  /// the store does not have it. Errors and blocking: as read().
  Result<std::optional<TakenPlace>> find(const ReadingKey& key) const;

  /// What a sensor is: known for every reading of a page.
  Result<SensorInfo> info(SensorId sensor) const;

  /// Returns the annotations that cover a measurement. Errors and blocking: as read().
  Result<std::vector<Event>> annotations_at(SensorId sensor, WallTime time) const;
  /// Returns the approximate time of the latest withdrawal as of the last read(), or zero.
  WallTime last_withdrawal() const;

 private:
  struct Parts;
  explicit TakenLog(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace cohort::sensors

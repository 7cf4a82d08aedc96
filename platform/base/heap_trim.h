/// Keeps freed memory in the process while there is traffic, and returns it to the host afterwards.
/// The C library's defaults serve neither purpose: after a burst a daemon would hold tens of
/// megabytes of which it uses a few, and a client of large messages would fault in the memory of
/// each message page by page, which doubles its cost.
#pragma once

#include <cstddef>
#include <functional>
#include <utility>

#include "platform/base/limits.h"
#include "platform/base/time.h"

namespace cohort {

class HeapTrim {
 public:
  /// `trim` returns the memory: release_free_memory, or a test's function.
  explicit HeapTrim(std::function<void()> trim) : trim_(std::move(trim)) {}

  /// To be called after each turn, with the number of inputs that it handled. Ensures: trims once
  /// after each burst, in the first second with less than a tenth of the inputs of its busiest
  /// second. A burst would need the memory again at once, so it is trimmed only every 30 seconds.
  void after_turn(MonotonicTime now, std::size_t inputs);
  /// True if no trim is due, however few inputs follow.
  bool rests() const;

 private:
  std::function<void()> trim_;
  MonotonicTime second_ends_{};
  std::size_t this_second_ = 0;
  std::size_t busiest_ = 0;       ///< inputs of the busiest second since the last trim
  std::size_t busy_seconds_ = 0;  ///< Seconds of traffic since the last trim.
};

/// Makes the process keep up to kFreedBytesKept of freed memory until release_free_memory(), in
/// blocks of up to the largest message, and use large pages above the first megabytes of the heap,
/// which makes messages of 16 MB a fifth faster. Applies to the whole process, so its main() calls
/// it.
void keep_freed_memory();
inline constexpr std::size_t kFreedBytesKept = 2 * limits::kLargeBytesPerOrigin;

/// Returns free memory to the host. Blocks: for some milliseconds if much is free.
void release_free_memory();

}  // namespace cohort

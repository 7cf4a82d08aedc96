#include "platform/base/heap_trim.h"

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>

namespace cohort {

namespace {
/// A process that handles fewer inputs a second has too little garbage to be worth a trim.
constexpr std::size_t kTraffic = 500;
constexpr std::size_t kQuietPart = 10;
/// A plant in production is never quiet, and would keep the peak of each state transfer.
constexpr std::size_t kMaxBusySeconds = 30;
/// More inputs a second than the heartbeats of the largest plant.
constexpr std::size_t kBusyTraffic = 2 * kTraffic;

constexpr std::size_t kLargePage = 2 * 1024 * 1024;
/// Kept in small pages, because large pages would cost a program without large messages memory.
constexpr std::size_t kHeapInSmallPages = 2 * kLargePage;

/// Asks for large pages above the first megabytes of the heap, which hold only large or short-lived
/// blocks. If the kernel has none to give, small pages are used.
void use_large_pages() {
  static const auto heap_begin = reinterpret_cast<std::uintptr_t>(::sbrk(0));
  // Grows the heap without touching the memory. `volatile` keeps the compiler from removing both
  // calls.
  void* const volatile room = std::malloc(2 * limits::kPayloadBytes - kLargePage);
  std::free(room);
  const std::uintptr_t wanted = heap_begin + kHeapInSmallPages + kLargePage - 1;
  const std::uintptr_t begin = wanted / kLargePage * kLargePage;
  const auto end = reinterpret_cast<std::uintptr_t>(::sbrk(0));
  if (end > begin) (void)::madvise(reinterpret_cast<void*>(begin), end - begin, MADV_HUGEPAGE);
}

}  // namespace

void HeapTrim::after_turn(MonotonicTime now, std::size_t inputs) {
  this_second_ += inputs;
  if (now < second_ends_) return;
  busiest_ = std::max(busiest_, this_second_);
  if (this_second_ >= kBusyTraffic) ++busy_seconds_;
  const bool over = busiest_ >= kTraffic && this_second_ * kQuietPart < busiest_;
  second_ends_ = now + seconds(1);
  this_second_ = 0;
  if (!over && busy_seconds_ < kMaxBusySeconds) return;
  busiest_ = 0;
  busy_seconds_ = 0;
  trim_();
}

bool HeapTrim::rests() const {
  return std::max(busiest_, this_second_) < kTraffic;
}

void keep_freed_memory() {
  ::mallopt(M_MMAP_THRESHOLD, 2 * static_cast<int>(limits::kPayloadBytes));
  ::mallopt(M_TRIM_THRESHOLD, static_cast<int>(kFreedBytesKept));
  ::mallopt(M_TOP_PAD, static_cast<int>(limits::kLargeBytesPerOrigin));
  use_large_pages();
}

void release_free_memory() {
  ::malloc_trim(0);
  use_large_pages();  // the trim has cut off the end of the heap, and its setting with it
}

}  // namespace cohort

/// A life line shows a daemon that a client's process has ended, before its socket closes. It is a
/// robust futex in the memory that the client writes. When the thread that holds it ends, for
/// whatever reason, the kernel marks the futex and wakes its waiters. It closes the process's
/// sockets only after it has released its memory, which takes milliseconds
/// (platform/wire/client-protocol.md).
///
/// The two processes do not trust each other: a client can only end its own link by what it writes
/// there. Source: Linux, Documentation/locking/robust-futex-ABI.rst.
#pragma once

#include <pthread.h>

#include <atomic>
#include <cstdint>
#include <memory>

#include "platform/net/ring.h"

namespace cohort::net {

/// Offset of the mutex in the first page of the memory that the client writes. Its first word is
/// the futex.
inline constexpr std::size_t kLifeLineOffset = 2048;
static_assert(kLifeLineOffset >= sizeof(RingHeader));
static_assert(kLifeLineOffset + sizeof(pthread_mutex_t) <= kRingHeaderBytes);

/// The client's end.
class LifeLine {
 public:
  /// Locks the mutex until the calling thread ends or the object is destroyed. Null if that is
  /// impossible; then the daemon notices the client's end by its socket.
  static std::unique_ptr<LifeLine> hold(int memory);
  /// Unlocks the mutex. In a thread other than the one that called hold(), the page stays mapped,
  /// because that thread's list of robust futexes still refers to it.
  ~LifeLine();
  LifeLine(const LifeLine&) = delete;
  LifeLine& operator=(const LifeLine&) = delete;

 private:
  explicit LifeLine(void* page) : page_(page) {}
  pthread_mutex_t& mutex() const;
  void* page_;
};

/// The daemon's end. Only reads.
class LifeLineWord {
 public:
  /// Null if it cannot be mapped.
  static std::shared_ptr<LifeLineWord> map(int memory);
  ~LifeLineWord();
  LifeLineWord(const LifeLineWord&) = delete;
  LifeLineWord& operator=(const LifeLineWord&) = delete;

  /// The value of the futex; 0 if it is not held.
  std::uint32_t value() const { return word().load(std::memory_order_acquire); }
  const std::atomic<std::uint32_t>& word() const;

  static bool is_held(std::uint32_t value);
  static bool holder_died(std::uint32_t value);

 private:
  explicit LifeLineWord(void* page) : page_(page) {}
  void* page_;
};

}  // namespace cohort::net

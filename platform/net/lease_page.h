/// A page of memory in which the daemon publishes the end of the site's lease to one client
/// (platform/wire/client-protocol.md). So a change applies even to records that the client has not
/// read yet, and the lease still runs out if the daemon has died (guarantee V11).
///
/// One writer and one reader, in two processes on the same host and thus with the same clock. No
/// system calls.
#pragma once

#include <atomic>
#include <cstdint>
#include <utility>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/net/ring_memory.h"

namespace cohort::net {

inline constexpr std::uint32_t kLeaseMagic = 0x504c4843;  // "CHLP"
inline constexpr std::uint32_t kLeaseVersion = 1;
inline constexpr std::size_t kLeaseBytes = 4096;

struct LeaseHeader {
  std::uint32_t magic = kLeaseMagic;
  std::uint32_t version = kLeaseVersion;
  alignas(64) std::atomic<std::int64_t> until_ns = 0;  ///< by CLOCK_BOOTTIME
};
static_assert(sizeof(LeaseHeader) <= kLeaseBytes);
static_assert(std::atomic<std::int64_t>::is_always_lock_free);

/// A mapping of the page, for one end. The destructor unmaps it.
class LeasePage {
 public:
  /// For the daemon: a new page with an expired lease, and the descriptor for the client.
  /// Errors: kIo.
  static Result<std::pair<LeasePage, Descriptor>> make();
  /// For the client: maps the page read-only. Errors: kCorrupt (wrong size or version, not sealed),
  /// kIo.
  static Result<LeasePage> map(int descriptor);
  ~LeasePage();
  LeasePage(LeasePage&& other) noexcept : header_(std::exchange(other.header_, nullptr)) {}
  LeasePage& operator=(LeasePage&&) = delete;

  /// Requires: created by make().
  void set(MonotonicTime until) {
    header_->until_ns.store(until.time_since_epoch().count(), std::memory_order_relaxed);
  }
  MonotonicTime until() const {
    return MonotonicTime{Duration(header_->until_ns.load(std::memory_order_relaxed))};
  }

 private:
  explicit LeasePage(LeaseHeader* header) : header_(header) {}
  LeaseHeader* header_ = nullptr;
};

}  // namespace cohort::net

/// One direction of a client's shared memory: a ring buffer with one writer and one reader, in two
/// processes that do not trust each other (platform/wire/client-protocol.md).
///
/// Invariants: both positions only grow; written - read <= size. Each end keeps its own position in
/// its own memory, and accepts the other's only if it is possible. So whatever the other end writes
/// into the memory can damage only its own data; it cannot make this end read or write outside the
/// ring. Never blocks and makes no system call: the results say whether the other end has to be
/// woken.
#pragma once

#include <atomic>
#include <cstdint>

#include "platform/base/bytes.h"
#include "platform/base/result.h"

namespace cohort::net {

/// The size of the ring in each direction: a power of two, larger than the longest record.
inline constexpr std::size_t kRingBytes = 256 * 1024;

inline constexpr std::uint32_t kRingMagic = 0x52524843;  // "CHRR"
inline constexpr std::uint32_t kRingVersion = 2;

/// The first page of the memory; the data follow it. Fields that are written often have their own
/// cache lines.
struct RingHeader {
  std::uint32_t magic = kRingMagic;
  std::uint32_t version = kRingVersion;
  std::uint64_t size = 0;                              ///< size of the data; a power of two
  alignas(64) std::atomic<std::uint64_t> written = 0;  ///< total bytes written; set by the writer
  alignas(64) std::atomic<std::uint64_t> read = 0;     ///< total bytes read; set by the reader
  alignas(64) std::atomic<std::uint32_t> reader_sleeps = 0;
  alignas(64) std::atomic<std::uint32_t> writer_waits = 0;
};
inline constexpr std::size_t kRingHeaderBytes = 4096;
static_assert(sizeof(RingHeader) <= kRingHeaderBytes);
static_assert(std::atomic<std::uint64_t>::is_always_lock_free);

/// The location of a ring. The owner of the mapping keeps it mapped.
struct RingPlace {
  RingHeader* header = nullptr;
  std::uint8_t* bytes = nullptr;
  std::uint64_t size = 0;  ///< as agreed; the header is not trusted
};

class RingWriter {
 public:
  explicit RingWriter(RingPlace place) : place_(place) {}

  struct Written {
    std::size_t count = 0;     ///< number of bytes that fitted
    bool wake_reader = false;  ///< the reader sleeps
  };
  /// Writes as much of `data` as fits. If not all fits, the reader is asked to wake this end when
  /// there is room. Errors: kCorrupt (the reader's position is impossible).
  Result<Written> write(ByteView data);

 private:
  RingPlace place_;
  std::uint64_t written_ = 0;
  std::uint64_t read_ = 0;  ///< the last valid position
};

class RingReader {
 public:
  explicit RingReader(RingPlace place) : place_(place) {}

  struct Read {
    std::size_t count = 0;     ///< number of bytes copied
    bool wake_writer = false;  ///< the writer waits for room
  };
  /// Appends the available bytes to `out`, at most `room` of them. Errors: kCorrupt.
  Result<Read> read(Bytes& out, std::size_t room);
  /// Marks this end as asleep. False if data arrived in the meantime: read again.
  bool sleep();

 private:
  RingPlace place_;
  std::uint64_t read_ = 0;
  std::uint64_t written_ = 0;  ///< the last valid position
};

}  // namespace cohort::net

/// The shared memory of one client: two rings, and an eventfd for each end. The daemon creates them
/// and passes them to the client over its Unix socket (platform/wire/client-protocol.md).
#pragma once

#include <array>
#include <optional>
#include <utility>

#include "platform/base/result.h"
#include "platform/net/ring.h"

namespace cohort::net {

/// A file descriptor. The destructor closes it.
class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(int descriptor) : descriptor_(descriptor) {}
  ~Descriptor() { reset(); }
  Descriptor(Descriptor&& other) noexcept : descriptor_(other.release()) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    if (this != &other) {
      reset();
      descriptor_ = other.release();
    }
    return *this;
  }
  int get() const { return descriptor_; }
  int release() { return std::exchange(descriptor_, -1); }
  void reset();

 private:
  int descriptor_ = -1;
};

/// In the order in which they are passed to the client.
struct RingDescriptors {
  Descriptor to_daemon;    ///< memory of the ring that the client writes
  Descriptor to_client;    ///< memory of the ring that the daemon writes
  Descriptor wake_daemon;  ///< eventfd
  Descriptor wake_client;  ///< eventfd
};

/// The mapped memory of one ring. The destructor unmaps it.
class RingMapping {
 public:
  /// Maps a ring of kRingBytes. Errors: kCorrupt (wrong size or version, or not sealed: such memory
  /// is not mapped, because the other end could shrink it and make an access fail), kIo.
  static Result<RingMapping> map(int descriptor);
  ~RingMapping();
  RingMapping(RingMapping&& other) noexcept : place_(std::exchange(other.place_, {})) {}
  RingMapping& operator=(RingMapping&&) = delete;

  const RingPlace& place() const { return place_; }

 private:
  explicit RingMapping(RingPlace place) : place_(place) {}
  RingPlace place_;
};

/// For the daemon: memory whose size is sealed, and two eventfds.
/// Errors: kIo (no memory or no descriptor left).
Result<RingDescriptors> make_rings();
/// Duplicates the descriptors; -1 for those for which none was left.
RingDescriptors duplicate(const RingDescriptors& rings);

/// The data sent with the descriptors: the client's request or the daemon's answer.
struct RingOffer {
  bool granted = false;  ///< in a request: the client asks for rings
  std::uint32_t version = kRingVersion;
};
/// Starts with kind 0, which no client record has.
inline constexpr std::size_t kRingOfferBytes = 6;
std::array<std::uint8_t, kRingOfferBytes> encode(const RingOffer& offer);
/// No value if the bytes are no offer.
std::optional<RingOffer> decode_ring_offer(ByteView bytes);

/// Sends the framed answer as one message of the socket, with the descriptors of the rings, if any,
/// and of the lease page (lease_page.h). Errors: kIo.
Result<void> send_answer(int socket, const RingOffer& answer, const RingDescriptors* rings,
                         int lease);
struct ReceivedAnswer {
  RingOffer answer;
  RingDescriptors rings;  ///< empty if none were granted
  Descriptor lease;
};
/// Reads exactly the framed answer from the socket. Requires: the socket is readable. Errors: kIo,
/// kClosed, kMalformed.
Result<ReceivedAnswer> receive_answer(int socket);

}  // namespace cohort::net

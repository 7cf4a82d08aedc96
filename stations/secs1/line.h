/// The SECS-I block transfer protocol: handshake, checksum, retries, contention, T1 and T2.
/// Performs no I/O. The state table is in stations/secs1/README.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "stations/secs/secs1_options.h"
#include "stations/secs1/block.h"

namespace cohort::secs1 {

inline constexpr std::uint8_t kEot = 0x04;  ///< Ready to receive.
inline constexpr std::uint8_t kEnq = 0x05;  ///< Request to send.
inline constexpr std::uint8_t kAck = 0x06;
inline constexpr std::uint8_t kNak = 0x15;

/// Sends one block at a time, and receives the peer's blocks in between.
class Line {
 public:
  /// Maximum number of bytes that are discarded while waiting for a pause after an invalid block.
  static constexpr std::size_t kMaxNoiseBytes = 4096;

  enum class Event : std::uint8_t {
    kNone,
    kReceived,     ///< A valid block was acknowledged; see received().
    kRejected,     ///< An invalid or missing block was answered with NAK.
    kTransmitted,  ///< The pending block was written, so the peer may have it.
    kDelivered,    ///< The peer acknowledged the pending block.
    kUnanswered,   ///< The retry limit was exceeded, and the peer never sent EOT.
    kUndelivered,  ///< The retry limit was exceeded, and the peer never sent ACK.
    kNoise,        ///< More than kMaxNoiseBytes arrived without a pause.
  };

  explicit Line(const secs::Secs1Options& options) : options_(options) {}

  Event on_byte(std::uint8_t byte, MonotonicTime now);
  Event on_time(MonotonicTime now);
  MonotonicTime deadline() const { return deadline_; }

  /// Returns true if T1 or T2 has expired while a byte from the peer was due.
  bool has_timed_out(MonotonicTime now) const {
    return now >= deadline_ && state_ != State::kDiscarding;
  }

  bool is_idle() const { return state_ == State::kIdle; }
  bool has_pending() const { return !pending_.empty(); }
  /// Sets the block to send. Requires: the line is idle.
  void set_pending(const Block& block);
  /// Abandons the pending block. Requires: the line is idle.
  void clear_pending() { pending_.clear(); }
  /// Starts the next attempt to send. Requires: the line is idle, and has a pending block.
  void request_line(MonotonicTime now);

  /// Returns the block of the latest kReceived event.
  const Block& received() const { return received_; }
  /// Returns the bytes to write, and forgets them.
  Bytes take_output() { return std::exchange(output_, {}); }

 private:
  enum class State : std::uint8_t { kIdle, kAwaitingEot, kAwaitingAck, kReceiving, kDiscarding };

  void enter(State state, MonotonicTime deadline);
  Event grant_line(MonotonicTime now);
  Event transmit(MonotonicTime now);
  Event on_acknowledgement(std::uint8_t byte, MonotonicTime now);
  Event on_block_byte(std::uint8_t byte, MonotonicTime now);
  Event finish_receiving(std::uint8_t answer);
  Event retry();

  secs::Secs1Options options_;
  State state_ = State::kIdle;
  MonotonicTime deadline_ = kNever;
  Bytes output_;
  Bytes pending_;  ///< The encoded block to send, or empty.
  unsigned failures_ = 0;
  bool was_transmitted_ = false;  ///< True if the pending block was written at least once.
  Bytes input_;                   ///< The block being received.
  std::size_t discarded_bytes_ = 0;
  Block received_;
};

}  // namespace cohort::secs1

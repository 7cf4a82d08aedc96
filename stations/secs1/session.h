/// The SECS-I message protocol (SEMI E4) as a pure state machine; see stations/secs1/README.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "stations/hsms/message_session.h"
#include "stations/secs1/assembler.h"
#include "stations/secs1/line.h"

namespace cohort::secs1 {

/// SECS-I has no select procedure, so the session is selected as soon as it is connected. ask() and
/// answer() only queue a message; the next call of on_time() or on_bytes() requests the line.
class Session final : public hsms::MessageSession {
 public:
  /// Limits of the send queue. The session closes if the peer causes more replies than fit.
  static constexpr std::size_t kMaxQueuedMessages = 4096;
  static constexpr std::size_t kMaxQueuedBytes = std::size_t{32} * 1024 * 1024;
  /// Maximum number of consecutive messages or invalid blocks that may delay a queued block.
  static constexpr unsigned kMaxPostponements = 1000;

  Session(hsms::Options options, const secs::Secs1Options& line_options,
          std::uint32_t first_system);

  hsms::Effects on_connected(MonotonicTime now) override;
  hsms::Effects on_bytes(ByteView bytes, MonotonicTime now) override;
  hsms::Effects on_time(MonotonicTime now) override;
  MonotonicTime deadline() const override;
  /// Closes at once, and discards queued replies.
  hsms::Effects separate() override;
  hsms::Effects test_now(MonotonicTime now) override;

 private:
  struct Outgoing {
    hsms::Frame frame;
    bool is_request = false;      ///< True if the message began a transaction in open_.
    std::size_t block_index = 0;  ///< The block to send next.
    bool is_at_last_block() const { return (block_index + 1) * kMaxBlockData >= frame.text.size(); }
  };

  Result<bool> transmit(hsms::Frame frame) override;
  void on_line_event(Line::Event event, MonotonicTime now);
  void on_transmitted();
  void on_delivered(MonotonicTime now);
  void on_send_failure(bool was_transmitted);
  void on_block(const Block& block, MonotonicTime now);
  bool is_duplicate(const Block& block);
  void on_rejected();
  void on_lost(const LostMessage& lost);
  void count_postponement();
  void pop_message();
  void start_link_test(MonotonicTime now);
  void postpone_link_test(MonotonicTime now);
  void flush_line();
  /// Requests the line if there is a block to send, and returns all effects.
  hsms::Effects finish(MonotonicTime now);

  secs::Secs1Options line_options_;
  Line line_;
  Assembler assembler_;
  std::deque<Outgoing> queue_;
  std::size_t queued_bytes_ = 0;
  std::optional<Block> last_block_;  ///< The last valid block received.
  bool has_sent_since_ = false;      ///< True if a block was delivered after last_block_ arrived.
  unsigned rejections_ = 0;          ///< Number of consecutive invalid blocks.
  unsigned postponements_ = 0;
  MonotonicTime updated_at_{};
  MonotonicTime test_at_ = kNever;
};

}  // namespace cohort::secs1

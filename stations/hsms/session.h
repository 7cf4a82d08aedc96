/// One HSMS connection (HSMS-SS, SEMI E37.1) as a pure state machine. The state table is in
/// stations/hsms/README.md.
#pragma once

#include <cstdint>
#include <optional>

#include "stations/hsms/message_session.h"

namespace cohort::hsms {

class Session final : public MessageSession {
 public:
  Session(Options options, std::uint32_t first_system);

  Effects on_connected(MonotonicTime now) override;
  Effects on_bytes(ByteView bytes, MonotonicTime now) override;
  Effects on_time(MonotonicTime now) override;
  MonotonicTime deadline() const override;
  Effects separate() override;
  Effects test_now(MonotonicTime now) override;

 private:
  Result<bool> transmit(Frame frame) override;
  void on_frame(const Frame& frame, MonotonicTime now);
  void on_control(const Frame& frame, MonotonicTime now);
  void on_too_long(const Frame& frame);
  void on_select_request(const Frame& frame, MonotonicTime now);
  void on_select_response(const Frame& frame, MonotonicTime now);
  void on_reject(const Frame& frame, MonotonicTime now);
  void test_link(MonotonicTime now);
  void on_life_sign(MonotonicTime now);
  void become_selected(MonotonicTime now);
  void send(const Frame& frame);
  void reject(const Frame& frame, std::uint8_t refused, std::uint8_t reason);

  FrameReader reader_;
  bool awaits_selection_ = false;     ///< Select.req of this side is not answered yet
  MonotonicTime select_by_ = kNever;  ///< T7, or T6 if this side has asked for it
  MonotonicTime byte_by_ = kNever;    ///< T8
  MonotonicTime test_at_ = kNever;
  MonotonicTime tested_by_ = kNever;  ///< T6 of a Linktest.req
};

/// The answer to a second connection while one is served already: that there is one. The answer to
/// the first frame, or empty; then it is closed.
std::optional<Frame> busy_answer(const Frame& first);

}  // namespace cohort::hsms

/// A stream socket that carries frames in both directions: TCP between sites, Unix between a client
/// and its daemon. All frames sent within one turn of the loop leave in one write.
///
/// Handlers are called only from the loop, never from inside send() or close().
#pragma once

#include <array>
#include <boost/asio/generic/stream_protocol.hpp>
#include <functional>
#include <memory>
#include <string>

#include "platform/base/bytes.h"
#include "platform/net/frame_decoder.h"
#include "platform/net/net_limits.h"
#include "platform/net/outgoing_bytes.h"
#include "platform/net/runtime.h"
#include "platform/net/secure_layer.h"

namespace cohort::net {

class FrameConnection : public std::enable_shared_from_this<FrameConnection> {
 public:
  using Socket = boost::asio::generic::stream_protocol::socket;
  struct Limits {
    std::size_t frame_bytes = limits::kFrameBytes;  ///< length of a received frame
    /// Sent, but not yet accepted by the kernel.
    std::size_t queue_bytes = limits::kClientQueueBytes;
  };
  struct Handlers {
    std::function<void(Bytes)> on_frame;
    /// Called once, unless close() was called before: the other end closed, there was an error,
    /// invalid data or an overflow, or close_after_flush() has finished.
    std::function<void(std::string reason)> on_closed;
    /// Called if a frame could not be read or the queue would overflow. The frame that it returns,
    /// if any, is the last one sent to the other end. May be empty.
    std::function<Bytes(const Error&)> make_goodbye;
  };

  static std::shared_ptr<FrameConnection> make(Runtime& runtime, Socket socket, Limits limits);
  ~FrameConnection();

  /// Sends and receives everything through the layer, which starts with its handshake. Call before
  /// start(). Requires: the layer uses socket().
  void secure(std::unique_ptr<SecureLayer> layer) { layer_ = std::move(layer); }
  /// The name that the other end has proved. Empty without a layer, and before the first frame.
  std::string peer_name() const { return layer_ ? layer_->peer_name() : std::string(); }
  /// Returns the other end's certificate chain in PEM format, under the same conditions.
  std::string peer_chain() const { return layer_ ? layer_->peer_chain() : std::string(); }

  /// Starts reading. Call once.
  void start(Handlers handlers);
  void set_frame_limit(std::size_t frame_bytes) { decoder_.set_limit(frame_bytes); }

  /// Queues one frame. Has no effect after the end. If the queue would exceed its limit, the
  /// connection ends. Blocks: never.
  void send(ByteView frame) { send(frame, nullptr); }
  /// The same for a frame that ends with `body`, which is not copied.
  void send(ByteView frame, const SharedBytes& body);
  /// The same for any number of frames with their lengths in front, as in the stream.
  void send_framed(ByteView frames);

  /// Closes the connection at once. Queued frames may be lost, and no handler is called any more.
  void close();
  /// Closes the connection when the kernel has accepted all queued frames, or after kLinger; then
  /// calls on_closed.
  void close_after_flush(std::string reason);
  /// The same, but calls no handler any more, so its owner may be destroyed.
  void release();

  bool open() const { return state_ == State::kOpen; }
  /// Returns true if an error in the secure layer has ended the connection.
  bool has_layer_error() const { return has_layer_error_; }
  Socket& socket() { return socket_; }

 private:
  enum class State { kOpen, kClosing, kClosed };

  FrameConnection(Runtime& runtime, Socket socket, Limits limits);
  void shake_hands();
  bool has_room(std::size_t bytes);
  void read();
  void on_read(const boost::system::error_code& error, std::size_t size);
  void flush_later();
  void write();
  void on_written(const boost::system::error_code& error);
  void give_up(const Error& error);
  void end_with_error(const boost::system::error_code& error);
  void end(std::string reason);

  Socket socket_;
  std::unique_ptr<SecureLayer> layer_;  ///< null: no encryption
  bool shaking_hands_ = false;
  bool has_layer_error_ = false;
  Limits limits_;
  Handlers handlers_;
  FrameDecoder decoder_;
  OutgoingBytes pending_;  ///< framed; waiting for the current write or the end of this turn
  OutgoingBytes writing_;  ///< being written by the kernel
  State state_ = State::kOpen;
  bool flush_posted_ = false;
  std::string closing_reason_;
  Alarm linger_;
  std::array<std::uint8_t, kReadBytes> input_;
};

}  // namespace cohort::net

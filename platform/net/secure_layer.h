/// An interface for encrypting a connection, which keeps FrameConnection independent of OpenSSL.
#pragma once

#include <boost/asio/buffer.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace cohort::net {

/// Encrypts one connection, over a socket that outlives it. Blocks: never. Handlers are called from
/// the loop.
class SecureLayer {
 public:
  /// The role in the handshake.
  enum class Side { kConnects, kAccepts };
  using Error = boost::system::error_code;
  using Moved = std::function<void(const Error&, std::size_t)>;

  SecureLayer() = default;
  SecureLayer(const SecureLayer&) = delete;
  SecureLayer& operator=(const SecureLayer&) = delete;
  virtual ~SecureLayer() = default;

  /// Must be called first. In all handlers, an end of the stream without TLS's closing message is
  /// reported as boost::asio::error::eof.
  virtual void shake_hands(std::function<void(const Error&)> done) = 0;
  virtual void read_some(boost::asio::mutable_buffer into, Moved done) = 0;
  /// Writes all buffers completely.
  virtual void write(const std::vector<boost::asio::const_buffer>& from, Moved done) = 0;
  /// The name that the other end has proved; empty until the handshake is complete.
  virtual std::string peer_name() const = 0;
  /// Returns the other end's certificate chain in PEM format; empty until the handshake is
  /// complete.
  virtual std::string peer_chain() const = 0;
  /// Describes the error for operators.
  virtual std::string explain(const Error& error) const = 0;
};

}  // namespace cohort::net

/// Byte stream of one HTTP connection, with or without TLS. Private to this folder.
#pragma once

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <vector>

namespace boost::asio::ssl {
class context;
}

namespace cohort::services::gateways {

/// An Asio AsyncStream with virtual operations, so that Beast is instantiated only once for plain
/// and TLS connections.
/// Requires: each callback keeps the stream alive.
class HttpStream {
 public:
  using executor_type = boost::asio::any_io_executor;
  using Then = std::move_only_function<void()>;
  using Done = std::move_only_function<void(boost::system::error_code, std::size_t)>;

  virtual ~HttpStream() = default;

  /// Performs any handshake, then calls `then`. On failure, `then` is not called.
  virtual void open(Then then) = 0;
  /// Closes the connection gracefully, so that the client can read the last response.
  virtual void close(Then then) = 0;
  /// Sets a deadline for subsequent operations. A timeout closes the connection.
  virtual void expires_after(std::chrono::seconds time) = 0;
  virtual void expires_never() = 0;
  virtual executor_type get_executor() = 0;

  /// Reads into the first of the buffers.
  template <typename Buffers>
  void async_read_some(const Buffers& buffers, Done done) {
    read_some(*boost::asio::buffer_sequence_begin(buffers), std::move(done));
  }
  template <typename Buffers>
  void async_write_some(const Buffers& buffers, Done done) {
    write_some(
        {boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)},
        std::move(done));
  }

 private:
  virtual void read_some(boost::asio::mutable_buffer buffer, Done done) = 0;
  virtual void write_some(const std::vector<boost::asio::const_buffer>& buffers, Done done) = 0;
};

std::unique_ptr<HttpStream> plain_stream(boost::asio::ip::tcp::socket socket);
std::unique_ptr<HttpStream> secure_stream(std::unique_ptr<HttpStream> plain,
                                          boost::asio::ssl::context& context);

}  // namespace cohort::services::gateways

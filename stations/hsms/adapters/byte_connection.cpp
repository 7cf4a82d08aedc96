#include "stations/hsms/adapters/byte_connection.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "platform/net/runtime.h"

namespace cohort::hsms {

using boost::system::error_code;

namespace {
// Most links carry only short messages, so the read buffer grows on demand.
constexpr std::size_t kInitialReadBytes = 1024;
constexpr std::size_t kMaxReadBytes = 16 * 1024;
constexpr std::size_t kUnsentBytesMost = 64 * 1024 * 1024;
}  // namespace

std::shared_ptr<ByteConnection> ByteConnection::open(Socket socket, Handlers handlers) {
  error_code ignored;
  socket.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
  net::close_on_exec(socket.native_handle());
  std::shared_ptr<ByteConnection> connection(
      new ByteConnection(std::move(socket), std::move(handlers)));
  connection->read();
  return connection;
}

ByteConnection::ByteConnection(Socket socket, Handlers handlers)
    : socket_(std::move(socket)), handlers_(std::move(handlers)), in_(kInitialReadBytes) {}

void ByteConnection::read() {
  socket_.async_read_some(boost::asio::buffer(in_),
                          [self = shared_from_this()](const error_code& error, std::size_t bytes) {
                            if (!self->is_open_ || self->is_closing_) return;
                            if (error) {
                              self->end(error == boost::asio::error::eof
                                            ? "the peer closed the connection"
                                            : error.message());
                              return;
                            }
                            self->handlers_.on_bytes(ByteView(self->in_).first(bytes));
                            if (bytes == self->in_.size()) self->in_.resize(kMaxReadBytes);
                            if (self->is_open_ && !self->is_closing_) self->read();
                          });
}

void ByteConnection::send(const Bytes& bytes) {
  if (!is_open_ || is_closing_) return;
  if (waiting_.size() + bytes.size() > kUnsentBytesMost) {
    end("send buffer full: the peer is not reading");
    return;
  }
  waiting_.insert(waiting_.end(), bytes.begin(), bytes.end());
  if (sending_.empty()) write();
}

void ByteConnection::write() {
  sending_ = std::exchange(waiting_, {});
  boost::asio::async_write(socket_, boost::asio::buffer(sending_),
                           [self = shared_from_this()](const error_code& error, std::size_t) {
                             self->sending_.clear();
                             if (!self->is_open_) return;
                             if (error) {
                               self->end(error.message());
                             } else if (!self->waiting_.empty()) {
                               self->write();
                             } else if (self->is_closing_) {
                               self->close_now();
                             }
                           });
}

void ByteConnection::close() {
  if (!is_open_) return;
  is_closing_ = true;
  if (sending_.empty()) close_now();
}

void ByteConnection::close_now() {
  if (!is_open_) return;
  is_open_ = false;
  error_code ignored;
  socket_.shutdown(Socket::shutdown_both, ignored);
  socket_.close(ignored);
}

void ByteConnection::end(const std::string& reason) {
  const bool tell = !is_closing_;
  close_now();
  if (tell) handlers_.on_closed(reason);
}

}  // namespace cohort::hsms

#include <boost/beast/core/tcp_stream.hpp>

#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/adapters/http_stream.h"

namespace cohort::services::gateways {
namespace {

class PlainStream final : public HttpStream {
 public:
  explicit PlainStream(boost::asio::ip::tcp::socket socket) : stream_(std::move(socket)) {}

  void open(Then then) override { then(); }
  void close(Then then) override {
    // Errors are ignored because the client may have disconnected.
    boost::system::error_code ignored;
    stream_.socket().shutdown(boost::asio::ip::tcp::socket::shutdown_send, ignored);
    expires_after(HttpServer::kFarewell);
    unread_.resize(HttpServer::kHeaderBytes);
    drain(std::move(then));
  }
  void expires_after(std::chrono::seconds time) override { stream_.expires_after(time); }
  void expires_never() override { stream_.expires_never(); }
  executor_type get_executor() override { return stream_.get_executor(); }

 private:
  void read_some(boost::asio::mutable_buffer buffer, Done done) override {
    stream_.async_read_some(buffer, std::move(done));
  }
  void write_some(const std::vector<boost::asio::const_buffer>& buffers, Done done) override {
    stream_.async_write_some(buffers, std::move(done));
  }

  /// Discards input until the client closes the connection. Closing a socket with unread data would
  /// cause the kernel to drop the response.
  void drain(Then then) {
    read_some(boost::asio::buffer(unread_),
              [this, then = std::move(then)](boost::system::error_code error, std::size_t) mutable {
                if (error) return then();
                drain(std::move(then));
              });
  }

  boost::beast::tcp_stream stream_;
  std::vector<char> unread_;
};

}  // namespace

std::unique_ptr<HttpStream> plain_stream(boost::asio::ip::tcp::socket socket) {
  return std::make_unique<PlainStream>(std::move(socket));
}

}  // namespace cohort::services::gateways

#include <boost/beast/ssl/ssl_stream.hpp>

#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/adapters/http_stream.h"

namespace cohort::services::gateways {
namespace {

/// Adapts an HttpStream to the interface that the TLS layer requires.
class TlsTransport {
 public:
  using executor_type = HttpStream::executor_type;
  using lowest_layer_type = TlsTransport;

  explicit TlsTransport(HttpStream& plain) : plain_(plain) {}

  TlsTransport& lowest_layer() { return *this; }
  executor_type get_executor() { return plain_.get_executor(); }
  template <typename Buffers>
  void async_read_some(const Buffers& buffers, HttpStream::Done done) {
    plain_.async_read_some(buffers, std::move(done));
  }
  template <typename Buffers>
  void async_write_some(const Buffers& buffers, HttpStream::Done done) {
    plain_.async_write_some(buffers, std::move(done));
  }

 private:
  HttpStream& plain_;
};

class SecureStream final : public HttpStream {
 public:
  SecureStream(std::unique_ptr<HttpStream> plain, boost::asio::ssl::context& context)
      : plain_(std::move(plain)), stream_(*plain_, context) {}

  void open(Then then) override {
    expires_after(HttpServer::kIdle);
    stream_.async_handshake(boost::asio::ssl::stream_base::server,
                            [then = std::move(then)](boost::system::error_code error) mutable {
                              if (!error) then();
                            });
  }
  void close(Then then) override {
    expires_after(HttpServer::kIdle);
    stream_.async_shutdown([then = std::move(then)](boost::system::error_code) mutable { then(); });
  }
  void expires_after(std::chrono::seconds time) override { plain_->expires_after(time); }
  void expires_never() override { plain_->expires_never(); }
  executor_type get_executor() override { return stream_.get_executor(); }

 private:
  void read_some(boost::asio::mutable_buffer buffer, Done done) override {
    stream_.async_read_some(buffer, std::move(done));
  }
  void write_some(const std::vector<boost::asio::const_buffer>& buffers, Done done) override {
    stream_.async_write_some(buffers, std::move(done));
  }

  std::unique_ptr<HttpStream> plain_;
  boost::beast::ssl_stream<TlsTransport> stream_;
};

}  // namespace

std::unique_ptr<HttpStream> secure_stream(std::unique_ptr<HttpStream> plain,
                                          boost::asio::ssl::context& context) {
  return std::make_unique<SecureStream>(std::move(plain), context);
}

}  // namespace cohort::services::gateways

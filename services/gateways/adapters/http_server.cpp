#include "services/gateways/adapters/http_server.h"

#include <fmt/format.h>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>

#include "services/gateways/adapters/http_session.h"

namespace cohort::services::gateways {
namespace {

using boost::asio::ip::tcp;
namespace ssl = boost::asio::ssl;

Result<std::unique_ptr<ssl::context>> read_certificate(const HttpServerOptions& options) {
  auto context = std::make_unique<ssl::context>(ssl::context::tls_server);
  boost::system::error_code error;
  context->set_options(ssl::context::default_workarounds | ssl::context::no_tlsv1 |
                       ssl::context::no_tlsv1_1);
  context->use_certificate_chain_file(options.certificate.string(), error);
  if (!error) context->use_private_key_file(options.key.string(), ssl::context::pem, error);
  if (!error) return context;
  return make_error(
      Errc::kIo, fmt::format("cannot load certificate {} with key {}: {}",
                             options.certificate.string(), options.key.string(), error.message()));
}

}  // namespace

struct HttpServer::State : std::enable_shared_from_this<HttpServer::State> {
  State(net::Runtime& the_runtime, Handler the_handler)
      : runtime(the_runtime),
        handler(std::move(the_handler)),
        acceptor(the_runtime.context()),
        accept_again(the_runtime, [this] { accept(); }) {}

  Result<void> listen(const HttpServerOptions& options) {
    boost::system::error_code error;
    const auto address = boost::asio::ip::make_address(options.address, error);
    if (error) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("'{}' is not a valid address", options.address));
    }
    const tcp::endpoint at(address, options.port);
    acceptor.open(at.protocol(), error);
    if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor.bind(at, error);
    if (!error) acceptor.listen(tcp::acceptor::max_listen_connections, error);
    if (!error) return {};
    const Errc code =
        error == boost::asio::error::address_in_use ? Errc::kAlreadyExists : Errc::kIo;
    return make_error(code, fmt::format("cannot listen on port {} of {}: {}", options.port,
                                        options.address, error.message()));
  }

  void accept() {
    acceptor.async_accept(
        [weak = weak_from_this()](const boost::system::error_code& error, tcp::socket socket) {
          const auto self = weak.lock();
          if (!self || error == boost::asio::error::operation_aborted) return;
          // Too many open files, perhaps: that is over once connections have ended.
          if (error) return self->accept_again.set_in(millis(100));
          self->serve(std::move(socket));
          self->accept();
        });
  }

  void serve(tcp::socket socket) {
    if (places.use_count() > static_cast<long>(kConnections)) return;
    net::close_on_exec(socket.native_handle());
    auto stream = plain_stream(std::move(socket));
    if (secure) stream = secure_stream(std::move(stream), *secure);
    start_http_session(std::move(stream), handler, places);
  }

  net::Runtime& runtime;
  Handler handler;
  std::unique_ptr<ssl::context> secure;
  tcp::acceptor acceptor;
  net::Alarm accept_again;
  std::shared_ptr<void> places = std::make_shared<int>();  ///< one more holder for each connection
};

HttpServer::HttpServer(std::shared_ptr<State> state) : state_(std::move(state)) {}

HttpServer::~HttpServer() {
  boost::system::error_code ignored;
  state_->acceptor.close(ignored);
}

Result<std::unique_ptr<HttpServer>> HttpServer::open(net::Runtime& runtime,
                                                     HttpServerOptions options, Handler handler) {
  auto state = std::make_shared<State>(runtime, std::move(handler));
  if (!options.certificate.empty()) {
    auto secure = read_certificate(options);
    if (!secure) return std::unexpected(secure.error());
    state->secure = std::move(*secure);
  }
  if (auto listening = state->listen(options); !listening) {
    return std::unexpected(listening.error());
  }
  state->accept();
  return std::unique_ptr<HttpServer>(new HttpServer(std::move(state)));
}

std::uint16_t HttpServer::port() const {
  return state_->acceptor.local_endpoint().port();
}

}  // namespace cohort::services::gateways

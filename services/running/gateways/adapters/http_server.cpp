#include "services/running/gateways/adapters/http_server.h"

#include <fmt/format.h>

#include <boost/asio/ip/tcp.hpp>
#include <optional>

#include "platform/net/certificate_loader.h"
#include "services/running/gateways/adapters/http_session.h"

namespace cohort::services::gateways {

using boost::asio::ip::tcp;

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
    boost::system::error_code ignored;  // A client that has already left has no address.
    std::string peer = socket.remote_endpoint(ignored).address().to_string();
    auto stream = plain_stream(std::move(socket));
    if (certificate) {
      const net::CertificateLoader::Update update = certificate->update();
      if (log && update.has_changed) log("loaded the renewed certificate");
      if (log && !update.rejection.empty()) {
        log("keeping the previous certificate: " + update.rejection);
      }
      stream = secure_stream(std::move(stream), certificate->context());
    }
    start_http_session(std::move(stream), {handler, places, std::move(peer), max_body_bytes});
  }

  net::Runtime& runtime;
  Handler handler;
  std::uint64_t max_body_bytes = 0;
  std::optional<net::CertificateLoader> certificate;
  std::function<void(const std::string&)> log;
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
  state->max_body_bytes = options.max_body_bytes.value_or(kBodyBytes);
  if (!options.certificate.empty()) {
    const net::CertificateLoader& loader = state->certificate.emplace(
        net::CertificateFiles{.certificate = options.certificate, .key = options.key});
    if (const auto loaded = loader.check_loaded(); !loaded) {
      return make_error(Errc::kIo, "cannot load the certificate: " + loaded.error().text);
    }
    state->log = options.log;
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

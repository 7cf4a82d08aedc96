/// Requests over HTTP/1.1, also through TLS (Boost.Beast), one at a time on each connection.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "platform/base/result.h"
#include "platform/net/runtime.h"
#include "services/running/gateways/mes/http_message.h"

namespace cohort::services::gateways {

struct HttpServerOptions {
  std::string address;
  std::uint16_t port = 0;                  ///< 0: a free one
  std::filesystem::path certificate = {};  ///< PEM, with its chain; empty: no TLS
  std::filesystem::path key = {};
  /// Receives reports about replaced certificate files, which are checked at each new connection.
  std::function<void(const std::string&)> log = {};
  std::optional<std::uint64_t> max_body_bytes = {};  ///< Default: HttpServer::kBodyBytes.
};

class HttpServer {
 public:
  static constexpr std::size_t kConnections = 256;  ///< one more is closed at once
  static constexpr std::uint32_t kHeaderBytes = 8 * 1024;
  static constexpr std::uint64_t kBodyBytes = 64 * 1024;
  /// A client may take so long to send a request, or to begin the next one.
  static constexpr std::chrono::seconds kIdle{30};
  /// A client may go on sending so long after an answer that ends the connection.
  static constexpr std::chrono::seconds kFarewell{2};

  using Respond = std::function<void(HttpResponse)>;  ///< to be called once, in the loop's thread
  using Handler = std::function<void(HttpRequest, Respond)>;

  /// Errors: kAlreadyExists if the port is in use; kInvalidArgument if the address is invalid;
  /// kIo if the address or a file cannot be used.
  static Result<std::unique_ptr<HttpServer>> open(net::Runtime& runtime, HttpServerOptions options,
                                                  Handler handler);
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  std::uint16_t port() const;

 private:
  struct State;
  explicit HttpServer(std::shared_ptr<State> state);
  std::shared_ptr<State> state_;
};

}  // namespace cohort::services::gateways

#include "services/running/gateways/adapters/http_session.h"

#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>
#include <cctype>
#include <optional>
#include <string>

#include "services/running/gateways/adapters/http_target.h"
#include "services/running/gateways/mes/problem.h"

namespace cohort::services::gateways {
namespace {

namespace beast = boost::beast;
namespace http = boost::beast::http;

/// Returns the token of a Bearer authorization, or an empty string. The scheme is case-insensitive.
std::string bearer_token(const std::string& authorization) {
  const std::size_t space = authorization.find(' ');
  const std::size_t token = authorization.find_first_not_of(' ', space);
  const bool is_bearer = beast::iequals(authorization.substr(0, space), "Bearer");
  return is_bearer && token != std::string::npos ? authorization.substr(token) : "";
}

/// One HTTP connection. Pending operations keep the session alive.
class HttpSession : public std::enable_shared_from_this<HttpSession> {
 public:
  HttpSession(std::unique_ptr<HttpStream> stream, HttpSessionOptions options)
      : stream_(std::move(stream)), options_(std::move(options)) {}

  void start() {
    stream_->open([self = shared_from_this()] { self->read(); });
  }

 private:
  void read() {
    is_head_ = false;
    parser_.emplace();
    parser_->header_limit(HttpServer::kHeaderBytes);
    parser_->body_limit(options_.max_body_bytes);
    stream_->expires_after(HttpServer::kIdle);
    http::async_read_header(*stream_, buffer_, *parser_,
                            [self = shared_from_this()](beast::error_code error, std::size_t) {
                              self->on_header(error);
                            });
  }

  void on_header(beast::error_code error) {
    if (error || parser_->is_done()) return on_read(error);
    const auto& message = parser_->get();
    // RFC 9110, section 10.1.1, requires a server to ignore the expectation in HTTP/1.0.
    if (message.version() < 11 || !beast::iequals(message[http::field::expect], "100-continue")) {
      return read_body();
    }
    static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
    boost::asio::async_write(
        *stream_, boost::asio::buffer(kContinue),
        [self = shared_from_this()](beast::error_code write_error, std::size_t) {
          if (!write_error) self->read_body();
        });
  }

  void read_body() {
    http::async_read(*stream_, buffer_, *parser_,
                     [self = shared_from_this()](beast::error_code error, std::size_t) {
                       self->on_read(error);
                     });
  }

  void on_read(beast::error_code error) {
    if (!error) return hand_over();
    // Send an error response if the request is invalid, but not if the connection was closed.
    if (error == http::error::body_limit) {
      return refuse(
          413, "too-large",
          "the request body exceeds " + std::to_string(options_.max_body_bytes) + " bytes");
    }
    if (error == http::error::header_limit) {
      return refuse(
          431, "too-large",
          "the request headers exceed " + std::to_string(HttpServer::kHeaderBytes) + " bytes");
    }
    if (error.category() == http::make_error_code(http::error::bad_method).category() &&
        error != http::error::end_of_stream && error != http::error::partial_message) {
      refuse(400, "malformed", "invalid HTTP/1.1 request: " + error.message());
    }
  }

  void refuse(int status, const char* title, const std::string& detail) {
    keep_alive_ = false;
    write(problem(status, title, detail));
  }

  void hand_over() {
    const auto& message = parser_->get();
    keep_alive_ = message.keep_alive();
    is_head_ = message.method() == http::verb::head;
    HttpRequest request;
    request.method = std::string(message.method_string());
    request.body = message.body();
    request.key = std::string(message["Idempotency-Key"]);
    request.token = bearer_token(std::string(message[http::field::authorization]));
    request.peer = options_.peer;
    for (const auto& field : message) {
      std::string name(field.name_string());
      for (char& letter : name)
        letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
      request.headers[name] = std::string(field.value());
    }
    const std::string_view target(message.target().data(), message.target().size());
    if (!read_target(target, request)) {
      return write(problem(400, "malformed", "the request target is not a valid path"));
    }
    stream_->expires_never();  // Disable the stream timeout, because the handler has its own.
    options_.handler(std::move(request), [self = shared_from_this()](HttpResponse response) {
      self->write(std::move(response));
    });
  }

  void write(HttpResponse response) {
    response_ = {};
    response_.version(11);
    response_.result(static_cast<unsigned>(response.status));
    if (!response.content_type.empty()) {
      response_.set(http::field::content_type, response.content_type);
    }
    response_.set(http::field::cache_control, "no-store");
    for (const auto& [name, value] : response.headers) response_.set(name, value);
    response_.keep_alive(keep_alive_);
    response_.body() = std::move(response.body);
    response_.prepare_payload();
    if (is_head_) response_.body().clear();  // A HEAD response keeps its Content-Length header.
    stream_->expires_after(HttpServer::kIdle);
    http::async_write(*stream_, response_,
                      [self = shared_from_this()](beast::error_code error, std::size_t) {
                        if (!error && self->keep_alive_) return self->read();
                        self->stream_->close([self] {});
                      });
  }

  std::unique_ptr<HttpStream> stream_;
  HttpSessionOptions options_;
  beast::flat_buffer buffer_;
  std::optional<http::request_parser<http::string_body>> parser_;
  http::response<http::string_body> response_;
  bool keep_alive_ = false;
  bool is_head_ = false;
};

}  // namespace

void start_http_session(std::unique_ptr<HttpStream> stream, HttpSessionOptions options) {
  std::make_shared<HttpSession>(std::move(stream), std::move(options))->start();
}

}  // namespace cohort::services::gateways

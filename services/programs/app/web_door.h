/// What the gateways that answer over HTTP share: the server at one site, its accounts, and the
/// member that uses them.
#pragma once

#include <fmt/format.h>

#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "platform/client/adapters/host.h"
#include "platform/config/files.h"
#include "platform/task/event.h"
#include "services/running/gateways/adapters/account_file.h"
#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/config/gateway_file.h"

namespace cohort::services::app {

class WebDoor {
 public:
  using Answer = std::function<task::Task<gateways::HttpResponse>(gateways::HttpRequest)>;

  /// Requires: the host outlives the door.
  WebDoor(client::Host& host, gateways::WebSettings settings)
      : host_(host),
        settings_(std::move(settings)),
        accounts_(settings_.accounts,
                  [&host](std::string_view text) { host.log(client::LogLevel::kInfo, text); }) {}

  /// Those that count now.
  const gateways::Accounts& accounts() { return accounts_.current(); }

  /// Starts listening, and waits for the port if another program is using it. Requests are queued
  /// until serve() is called. `path` is used only in the log. Errors: those of HttpServer::open.
  task::Task<Result<void>> open(Answer answer, std::string_view path) {
    for (bool is_first = true;; is_first = false) {
      Result<void> result = listen(answer, path);
      if (result || result.error().code != Errc::kAlreadyExists || host_.stopping()) {
        co_return result;
      }
      if (is_first) {
        host_.log(client::LogLevel::kWarning, result.error().text + "; waiting for the port");
      }
      co_await host_.scheduler().sleep_for(kPortRetryInterval);
    }
  }

  void serve() { serving_.set(); }

 private:
  static constexpr Duration kPortRetryInterval = millis(500);

  Result<void> listen(const Answer& answer, std::string_view path) {
    // Reports empty and binary files in the same words as for other input files.
    for (const std::filesystem::path& file : {settings_.certificate, settings_.key}) {
      if (file.empty()) continue;
      if (const auto text = config::read_text_file(file); !text)
        return std::unexpected(text.error());
    }
    accounts_.current();  // Logs a problem with the file now, not at the first request.
    gateways::HttpServerOptions options;
    options.address = settings_.address.empty() ? host_.site().address : settings_.address;
    options.port = settings_.port;
    options.certificate = settings_.certificate;
    options.key = settings_.key;
    options.log = [this](const std::string& text) { host_.log(client::LogLevel::kInfo, text); };
    auto server = gateways::HttpServer::open(
        host_.loop().runtime(), options,
        [this, answer](gateways::HttpRequest request, gateways::HttpServer::Respond respond) {
          host_.scheduler().spawn(pass(answer, std::move(request), std::move(respond)));
        });
    if (!server) return std::unexpected(server.error());
    server_ = std::move(*server);
    host_.log(client::LogLevel::kInfo, fmt::format("listening on {}://{}:{}{}",
                                                   options.certificate.empty() ? "http" : "https",
                                                   options.address, options.port, path));
    return {};
  }

  task::Task<void> pass(Answer answer, gateways::HttpRequest request,
                        gateways::HttpServer::Respond respond) {
    co_await serving_.wait();
    respond(co_await answer(std::move(request)));
  }

  client::Host& host_;
  gateways::WebSettings settings_;
  gateways::AccountFile accounts_;
  task::Event serving_{host_.scheduler()};
  std::unique_ptr<gateways::HttpServer> server_;
};

/// A gateway that answers over HTTP.
template <typename Gateway>
class WebMember {
 public:
  /// `path`: where it answers, for people. `read`: what is done to each request first.
  WebMember(client::Host& host, const gateways::WebSettings& settings,
            typename Gateway::Options options, std::string_view path,
            void (*read)(gateways::HttpRequest&) = nullptr)
      : door_(host, settings), path_(path), read_(read) {
    options.requests_per_second = settings.requests_per_second;
    options.accounts = [this]() -> const gateways::Accounts& { return door_.accounts(); };
    options.hash = gateways::hash_of;
    gateway_.emplace(host.process(), std::move(options));
  }

  /// Opens the port before joining the group, so that only a reachable gateway counts as a member.
  task::Task<Result<void>> start() {
    WebDoor::Answer answer = [this](gateways::HttpRequest request) {
      if (read_ != nullptr) read_(request);
      return gateway_->answer(std::move(request));
    };
    Result<void> result = co_await door_.open(std::move(answer), path_);
    if (result) result = co_await gateway_->start();
    if (result) door_.serve();
    co_return result;
  }

 private:
  WebDoor door_;
  std::string_view path_;
  void (*read_)(gateways::HttpRequest&);
  std::optional<Gateway> gateway_;
};

}  // namespace cohort::services::app

/// The shop-floor terminal for browsers (docs/guide/terminal.md).
///
/// It keeps no state for its users, so any member can answer any request.
#pragma once

#include "services/running/gateways/terminal/login.h"

namespace cohort::services::terminal {

/// Maximum size of a request. It holds the values of the largest step, or a result file.
inline constexpr std::size_t kMaxRequestBytes = std::size_t{4} << 20U;

/// How browsers reach the terminal.
struct Access {
  std::vector<std::string> host_names;  ///< The names that a request may be addressed to.
  std::uint16_t port = 0;
  bool has_tls = false;
  bool is_local = true;  ///< True if the gateway listens only on a loopback address.
  Duration idle_limit = {};
};

class Terminal {
 public:
  /// Requires: the process outlives the terminal.
  Terminal(client::Process& process, PlantOptions options);

  /// Must be called before the first request.
  void set_access(Access access) { access_ = std::move(access); }
  /// Returns the address to give to users. If it is local, it contains the secret that admits them
  /// to a plant without users.
  std::string address() const;

  /// Requires: the request's form has been decoded.
  task::Task<HttpResponse> answer(HttpRequest request);

 private:
  /// Returns a response if the request must not reach a page.
  std::optional<HttpResponse> screen_request(const HttpRequest& request) const;
  task::Task<HttpResponse> route(Visit& visit, Login& login);
  bool has_key(const HttpRequest& request) const;
  std::string cookie_name() const;
  Login read_cookie(const HttpRequest& request) const;
  std::string format_cookie(const HttpRequest& request, const Login& login) const;

  Plant plant_;
  std::string key_;  ///< The secret in a local address.
  Access access_;
  Logins logins_;
};

}  // namespace cohort::services::terminal

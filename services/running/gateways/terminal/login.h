/// Logins at the terminal (docs/security.md#the-browser-terminal). Private to this folder.
///
/// The gateway keeps no sessions. The browser holds the session's private key in an encrypted
/// cookie, and the plant decides at each request whether the session is still valid.
#pragma once

#include "services/running/gateways/terminal/page.h"

namespace cohort::services::terminal {

/// The content of the session cookie.
struct Login {
  std::string name = {};
  Bytes session = {};  ///< Empty in a plant without users.
  std::int64_t started_ms = 0;
  std::int64_t active_ms = 0;  ///< Unix time of the user's last input.
  /// The key from a read-only user's password, with which a wall display renews its session.
  Bytes renewal_key = {};

  bool operator==(const Login&) const = default;
  static void fields(auto& io, auto& x) {
    io("name", x.name), io("session", x.session), io("started_ms", x.started_ms);
    io("active_ms", x.active_ms), io("renewal_key", x.renewal_key);
  }
};

class Logins {
 public:
  /// Number of failed logins that one network address may make in a minute.
  static constexpr int kMaxFailuresPerMinute = 10;

  // Requires: the arguments outlive the tasks.

  /// Sets the visit's user. Clears `login` if it is no longer valid, and renews it if that is due.
  /// Errors: those of a query, if the plant cannot tell.
  static task::Task<Result<void>> identify(Visit& visit, Login& login, Duration idle_limit);
  /// Checks the posted name and password, and replaces `login` if they are right.
  task::Task<HttpResponse> log_in(const Visit& visit, Login& login);
  /// Ends the session at the plant, and clears `login`. Errors: those of a command.
  static task::Task<Result<void>> log_out(Plant& plant, Login& login);

 private:
  std::map<std::string, int> failures_;  ///< By network address, including the running attempts.
  std::int64_t failures_minute_ = 0;
};

HttpResponse login_page(const Visit& visit, const std::string& problem = {});

}  // namespace cohort::services::terminal

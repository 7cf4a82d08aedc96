/// The plant's users, their roles and their sessions: the same at every member. Pure. Holds no
/// secrets: a password and a session are known by the keys of their seals (seal.h).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/wire/codec.h"
#include "services/clients/operators/roles.h"

namespace cohort::services::operators {

/// What was sealed once counts once: the numbers that its messages bore.
class Serials {
 public:
  /// False: it was here already, or is older than all that are remembered.
  bool take(std::uint64_t serial);
  /// Those beyond this one are taken again. Requires: what they sealed is of no use to others.
  void forget_beyond(std::uint64_t serial);
  void encode_to(wire::Encoder& out) const;
  void decode_from(wire::Decoder& in);
  bool operator==(const Serials&) const = default;

 private:
  std::set<std::uint64_t> last_;
};

/// By what a user is known.
struct Password {
  Bytes salt;
  Bytes key;  ///< of the seal that password and salt make (password.h)
  bool operator==(const Password&) const = default;
};

struct User {
  Password password;
  Roles roles;
  bool disabled = false;
  std::uint32_t failures = 0;  ///< wrong passwords in a row
  WallTime locked_until;
  Serials serials;
  bool operator==(const User&) const = default;
};

struct Session {
  std::string user;
  WallTime until;
  Serials serials;
  bool operator==(const Session&) const = default;
};

class People {
 public:
  /// There are no users: everyone may do everything.
  bool empty() const { return users_.empty(); }
  const std::map<std::string, User>& users() const { return users_; }
  /// By their keys.
  const std::map<Bytes, Session>& sessions() const { return sessions_; }

  /// Errors: kInvalidArgument, kAlreadyExists, kLimit; kRefused: the first user must be an
  /// administrator.
  Result<void> add(const std::string& name, Password password, Roles roles);
  /// Errors of these: kInvalidArgument (no such user), kRefused (it would leave users, and no
  /// administrator among them).
  Result<void> set_roles(const std::string& name, Roles roles);
  Result<void> disable(const std::string& name);
  Result<void> remove(const std::string& name);
  /// Errors: kInvalidArgument. Ends a lock, too.
  Result<void> enable(const std::string& name);
  /// Errors: kInvalidArgument. Ends the user's sessions but the one of `keeps`.
  Result<void> set_password(const std::string& name, Password password, const Bytes& keeps);

  /// Opens what a password sealed, and begins a session; counts wrong passwords. Errors: kRefused.
  Result<void> log_in(const std::string& name, const wire::Message& sealed, WallTime until,
                      WallTime now);
  /// Opens what a session sealed. Errors: kRefused (none of this key, over, a copy of an old one).
  Result<wire::Message> open(const Bytes& session, const wire::Message& sealed, WallTime now);
  void log_out(const Bytes& session) { sessions_.erase(session); }
  void forget_all();
  /// The clock that dated sessions, locks and log-ins was ahead, and is right now. `session`: how
  /// long one lasts; 0: they stay.
  void follow_clock_back(WallTime now, Duration session);

  void encode_to(wire::Encoder& out) const;
  void decode_from(wire::Decoder& in);
  bool operator==(const People&) const = default;

 private:
  Result<User*> find(const std::string& name);
  /// Whether another administrator is left.
  Result<void> check_others(const std::string& name) const;
  void end_sessions(const std::string& name, const Bytes& but);
  Result<void> begin_session(const std::string& name, const Bytes& key, WallTime until);

  std::map<std::string, User> users_;
  std::map<Bytes, Session> sessions_;
};

}  // namespace cohort::services::operators

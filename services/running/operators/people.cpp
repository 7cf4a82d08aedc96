#include "services/running/operators/people.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/dated.h"
#include "services/catalog/causes.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/password.h"
#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

namespace {

std::unexpected<Error> refused(std::string text) {
  return make_error(Errc::kRefused, std::move(text));
}

std::unexpected<Error> login_required(std::string text) {
  return make_error(Errc::kRefused, std::move(text), catalog::cause::kLoginRequired);
}

bool is_name(std::string_view name) {
  return !name.empty() && name.size() <= limits::kNameBytes &&
         std::ranges::all_of(name, [](char letter) {
           return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
                  (letter >= '0' && letter <= '9') || letter == '.' || letter == '-' ||
                  letter == '_' || letter == '@';
         });
}

Result<void> check(const Password& password) {
  if (password.salt.size() == kSaltBytes && password.key.size() == Seal::kKeyBytes) return {};
  return make_error(Errc::kInvalidArgument, "the password's salt or key is invalid");
}

}  // namespace

// ---- what counts once

bool Serials::take(std::uint64_t serial) {
  const bool full = last_.size() >= limits::kSerialsKept;
  if (full && serial < *last_.begin()) return false;
  if (!last_.insert(serial).second) return false;
  if (full) last_.erase(last_.begin());
  return true;
}

void Serials::forget_beyond(std::uint64_t serial) {
  last_.erase(last_.upper_bound(serial), last_.end());
}

void Serials::encode_to(wire::Encoder& out) const {
  out.varint(last_.size());
  for (const std::uint64_t serial : last_) out.varint(serial);
}

void Serials::decode_from(wire::Decoder& in) {
  last_.clear();
  const std::size_t count = in.count(limits::kSerialsKept);
  for (std::size_t i = 0; i < count; ++i) {
    const std::uint64_t serial = in.varint();
    if (!last_.empty() && serial <= *last_.rbegin()) in.fail("serial numbers out of order");
    last_.insert(serial);
  }
}

// ---- users

Result<User*> People::find(const std::string& name) {
  const auto found = users_.find(name);
  if (found != users_.end()) return &found->second;
  return make_error(Errc::kInvalidArgument, fmt::format("there is no user '{}'", name));
}

Result<void> People::check_others(const std::string& name) const {
  const bool another = std::ranges::any_of(users_, [&](const auto& entry) {
    return entry.first != name && entry.second.roles.has(Role::kAdmin) && !entry.second.disabled;
  });
  if (another) return {};
  return refused(
      fmt::format("'{}' is the last administrator; give another user the admin role first", name));
}

Result<void> People::add(const std::string& name, Password password, Roles roles) {
  if (!is_name(name)) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("invalid user name '{}': use 1 to {} letters, digits, '.', '-', '_' or '@'",
                    name, limits::kNameBytes));
  }
  if (auto sound = check(password); !sound) return sound;
  if (roles.empty())
    return make_error(Errc::kInvalidArgument, "a user must have at least one role");
  if (users_.contains(name)) {
    return make_error(Errc::kAlreadyExists, fmt::format("user '{}' already exists", name));
  }
  if (users_.size() >= limits::kUsers) {
    return make_error(Errc::kLimit,
                      fmt::format("too many users; the maximum is {}", limits::kUsers));
  }
  if (users_.empty() && !roles.has(Role::kAdmin)) {
    return refused("the first user must be an admin, because adding a user makes login mandatory");
  }
  User user;
  user.password = std::move(password);
  user.roles = roles;
  users_.emplace(name, std::move(user));
  return {};
}

Result<void> People::set_roles(const std::string& name, Roles roles) {
  const auto user = find(name);
  if (!user) return std::unexpected(user.error());
  if (roles.empty())
    return make_error(Errc::kInvalidArgument, "a user must have at least one role");
  if (!roles.has(Role::kAdmin)) {
    if (auto others = check_others(name); !others) return others;
  }
  (*user)->roles = roles;
  return {};
}

Result<void> People::disable(const std::string& name) {
  const auto user = find(name);
  if (!user) return std::unexpected(user.error());
  if (auto others = check_others(name); !others) return others;
  (*user)->disabled = true;
  end_sessions(name, {});
  return {};
}

Result<void> People::enable(const std::string& name) {
  const auto user = find(name);
  if (!user) return std::unexpected(user.error());
  (*user)->disabled = false;
  (*user)->failures = 0;
  (*user)->locked_until = {};
  return {};
}

Result<void> People::remove(const std::string& name) {
  const auto user = find(name);
  if (!user) return std::unexpected(user.error());
  if (users_.size() > 1) {
    if (auto others = check_others(name); !others) return others;
  }
  end_sessions(name, {});
  users_.erase(name);
  return {};
}

Result<void> People::set_password(const std::string& name, Password password, const Bytes& keeps) {
  const auto user = find(name);
  if (!user) return std::unexpected(user.error());
  if (auto sound = check(password); !sound) return sound;
  (*user)->password = std::move(password);
  (*user)->failures = 0;
  (*user)->locked_until = {};
  end_sessions(name, keeps);
  return {};
}

void People::forget_all() {
  users_.clear();
  sessions_.clear();
}

// ---- sessions

void People::end_sessions(const std::string& name, const Bytes& but) {
  std::erase_if(sessions_,
                [&](const auto& entry) { return entry.second.user == name && entry.first != but; });
}

Result<void> People::begin_session(const std::string& name, const Bytes& key, WallTime until) {
  if (key.size() != Seal::kKeyBytes || sessions_.contains(key)) {
    return make_error(Errc::kInvalidArgument, "the session key is invalid or already in use");
  }
  std::size_t open = 0;
  auto first = sessions_.end();
  for (auto session = sessions_.begin(); session != sessions_.end(); ++session) {
    if (session->second.user != name) continue;
    ++open;
    if (first == sessions_.end() || session->second.until < first->second.until) first = session;
  }
  if (open >= limits::kSessionsPerUser) sessions_.erase(first);
  sessions_[key] = {name, until, {}};
  return {};
}

Result<void> People::log_in(const std::string& name, const wire::Message& sealed, WallTime until,
                            WallTime now) {
  std::erase_if(sessions_, [&](const auto& entry) { return entry.second.until <= now; });
  const auto user = find(name);
  if (!user) return refused(user.error().text);
  User& known = **user;
  if (known.disabled) return refused(fmt::format("user '{}' is disabled; ask an admin", name));
  if (now < known.locked_until) {
    const std::int64_t minutes = (known.locked_until.ns - now.ns - 1) / 60'000'000'000 + 1;
    return refused(
        fmt::format("user '{}' is locked after {} wrong passwords: try again in {} min, "
                    "or ask an admin to enable it",
                    name, limits::kFailuresToLock, minutes));
  }
  const Result<wire::Message> opened = open_seal(sealed, known.password.key);
  if (!opened) {
    ++known.failures;
    if (known.failures < limits::kFailuresToLock) return refused("the password is wrong");
    known.failures = 0;
    known.locked_until = {now.ns + limits::kLockTime.count()};
    return refused(
        fmt::format("the password is wrong, for the {}th time: user '{}' is locked for "
                    "{} min",
                    limits::kFailuresToLock, name,
                    std::chrono::duration_cast<std::chrono::minutes>(limits::kLockTime).count()));
  }
  if (!known.serials.take(static_cast<std::uint64_t>(opened->integer("serial")))) {
    return refused("duplicate login request, or the clock was set back; log in again");
  }
  known.failures = 0;
  return begin_session(name, opened->bytes("session"), until);
}

/// A log-in is of no use to others, who do not have the session's key that is sealed in it.
void People::follow_clock_back(WallTime now, Duration session) {
  const WallTime unlocked{now.ns + limits::kLockTime.count()};
  for (auto& [name, user] : users_) {
    user.locked_until = std::min(user.locked_until, unlocked);
    user.serials.forget_beyond(static_cast<std::uint64_t>(now.ns + kClocksDiffer.count()));
  }
  if (session == Duration(0)) return;
  const WallTime latest{now.ns + session.count()};
  for (auto& [key, each] : sessions_) each.until = std::min(each.until, latest);
}

Result<wire::Message> People::open(const Bytes& session, const wire::Message& sealed,
                                   WallTime now) {
  const auto found = sessions_.find(session);
  if (found == sessions_.end())
    return login_required("you are no longer logged in; run cohort login USER");
  if (found->second.until <= now) {
    sessions_.erase(found);
    return login_required("your session has expired; run cohort login USER");
  }
  Result<wire::Message> opened = open_seal(sealed, session);
  if (!opened) return opened;
  if (!found->second.serials.take(static_cast<std::uint64_t>(opened->integer("serial")))) {
    return login_required("duplicate command, or the clock was set back; log in again");
  }
  return opened;
}

// ---- as bytes

void People::encode_to(wire::Encoder& out) const {
  out.varint(users_.size());
  for (const auto& [name, user] : users_) {
    out.text(name);
    out.bytes(user.password.salt);
    out.bytes(user.password.key);
    out.u8(user.roles.bits());
    out.boolean(user.disabled);
    out.varint(user.failures);
    out.zigzag(user.locked_until.ns);
    user.serials.encode_to(out);
  }
  out.varint(sessions_.size());
  for (const auto& [key, session] : sessions_) {
    out.bytes(key);
    out.text(session.user);
    out.zigzag(session.until.ns);
    session.serials.encode_to(out);
  }
}

void People::decode_from(wire::Decoder& in) {
  const auto bytes = [&in](std::size_t size) {
    const ByteView read = in.bytes(size);
    return Bytes(read.begin(), read.end());
  };
  forget_all();
  const std::size_t users = in.count(limits::kUsers);
  for (std::size_t i = 0; i < users && !in.failed(); ++i) {
    const std::string name = in.text(limits::kNameBytes);
    User user;
    user.password.salt = bytes(kSaltBytes);
    user.password.key = bytes(Seal::kKeyBytes);
    user.roles = Roles::from_bits(in.u8());
    user.disabled = in.boolean();
    user.failures = static_cast<std::uint32_t>(in.varint());
    user.locked_until.ns = in.zigzag();
    user.serials.decode_from(in);
    if (!users_.emplace(name, std::move(user)).second) in.fail("duplicate user");
  }
  const std::size_t sessions = in.count(limits::kUsers * limits::kSessionsPerUser);
  for (std::size_t i = 0; i < sessions && !in.failed(); ++i) {
    const Bytes key = bytes(Seal::kKeyBytes);
    Session session;
    session.user = in.text(limits::kNameBytes);
    session.until.ns = in.zigzag();
    session.serials.decode_from(in);
    if (!users_.contains(session.user)) in.fail("a session refers to an unknown user");
    if (!sessions_.emplace(key, std::move(session)).second) in.fail("duplicate session");
  }
}

}  // namespace cohort::services::operators

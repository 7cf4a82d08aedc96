/// Client interface of the operators service, which manages users, permissions and the audit trail
/// (services/running/operators/README.md). User commands for other services pass through it.
///
/// Until the first user is added, no login is required: anyone who can reach a daemon may send
/// commands, and the trail records no names.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/operators/question.h"

namespace cohort::services::operators {

inline constexpr const char* kGroup = "operators";

/// Entry for user requests (coordinator-cohort). The request is an envelope from Person::close()
/// that contains {service, change, seen, who, serial}, or {session, serial} for a login. The reply
/// is the target service's {ok, error, ...}. It includes {unknown: true} if the outcome is unknown,
/// and {not_yet: true} if the command was not executed because a service is starting or not
/// running.
inline constexpr std::uint8_t kRequestEntry = 16;
inline constexpr std::uint8_t kResultEntry = 17;
/// Entry for signed updates between members (services/running/operators/state.h).
inline constexpr std::uint8_t kUpdateEntry = 18;

/// Entry for the queries below.
inline constexpr std::uint8_t kReadEntry = 19;

struct UserRow {
  std::string user = {};
  std::string roles = {};
  bool disabled = false;
  std::int64_t sessions = 0;
  std::optional<WallTime> locked_until = {};
  static void fields(auto& io, auto& x) {
    io("user", x.user), io("roles", x.roles), io("disabled", x.disabled);
    io("sessions", x.sessions), io("locked_until_ns", x.locked_until);
  }
};
struct Users {
  std::vector<UserRow> users = {};
  static void fields(auto& io, auto& x) { io("users", x.users); }
};
struct UsersQuery {
  static constexpr std::string_view kQuestion = "users";
  using Answer = Users;
  static void fields(auto&, auto&) {}
};

/// A record of the audit trail (services/running/operators/audit.md).
struct TrailRow {
  client::Message fields_of = {};  ///< The record's fields: number, at_ns, event, etc.
  std::string line = {};           ///< The record as written to the audit files.
  static void fields(auto& io, auto& x) { io("fields", x.fields_of), io("line", x.line); }
};
struct TrailPage {
  std::uint64_t last = 0;  ///< Number of the newest record in the trail.
  std::vector<TrailRow> records = {};
  static void fields(auto& io, auto& x) { io("last", x.last), io("records", x.records); }
};
/// Query for up to 100 records, starting at number `from`. The service keeps the latest 5,000.
struct TrailQuery {
  static constexpr std::string_view kQuestion = "trail";
  using Answer = TrailPage;
  std::uint64_t from = 1;
  static void fields(auto& io, auto& x) { io("from", x.from); }
};

/// A part of the answering site's audit files.
struct StoredLines {
  std::uint64_t first = 0;  ///< Number of the first line's record; zero if there are no lines.
  Bytes lines = {};         ///< Consecutive records, each with its line feed.
  static void fields(auto& io, auto& x) { io("first", x.first), io("lines", x.lines); }
};
/// Query for the stored records from number `from`, or from the next one that the site has.
/// Releases before 0.5 refuse it.
struct StoredLinesQuery {
  static constexpr std::string_view kQuestion = "stored-lines";
  using Answer = StoredLines;
  std::uint64_t from = 1;
  static void fields(auto& io, auto& x) { io("from", x.from); }
};

/// The salt for deriving a user's signing key from the password.
struct Salt {
  Bytes salt = {};
  static void fields(auto& io, auto& x) { io("salt", x.salt); }
};
struct SaltQuery {
  static constexpr std::string_view kQuestion = "salt";
  using Answer = Salt;
  std::string user = {};
  static void fields(auto& io, auto& x) { io("user", x.user); }
};

struct SessionInfo {
  bool open = false;      ///< True if no login is required.
  std::string user = {};  ///< User name; empty if the session is unknown.
  WallTime until = {};
  std::string roles = {};
  static void fields(auto& io, auto& x) {
    io("open", x.open), io.unless_default("user", x.user);
    io.unless_default("until_ns", x.until), io.unless_default("roles", x.roles);
  }
};
struct SessionQuery {
  static constexpr std::string_view kQuestion = "session";
  using Answer = SessionInfo;
  Bytes session = {};
  static void fields(auto& io, auto& x) { io("session", x.session); }
};

/// A command that waits for a second person's approval, or has it and waits to be repeated.
struct ApprovalRow {
  std::uint64_t number = 0;  ///< The number to approve; also that of the request's audit record.
  std::string who = {};      ///< The requester.
  std::string service = {};
  std::string command = {};  ///< The message name; see catalog::find_message().
  std::string what = {};     ///< The command's fields, as in the audit trail.
  std::string reason = {};   ///< The requester's reason.
  /// The command's effect, one statement per line. The operators service obtains it from the plant,
  /// not from the requester. Empty below level 5 and for commands that have no preview.
  std::vector<std::string> preview = {};
  std::string approved_by = {};  ///< Empty until the request is approved.
  WallTime until = {};           ///< When the request or its approval expires.
  bool operator==(const ApprovalRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("number", x.number), io("who", x.who), io("service", x.service), io("command", x.command);
    io("what", x.what), io("reason", x.reason), io.each("preview", "line", x.preview);
    io("approved_by", x.approved_by), io("until_ns", x.until);
  }
};
struct Approvals {
  std::vector<ApprovalRow> approvals = {};  ///< Oldest first.
  static void fields(auto& io, auto& x) { io("approvals", x.approvals); }
};
/// Query for the requests that have not expired. Members of releases 0.1 to 0.3 refuse it.
struct ApprovalsQuery {
  static constexpr std::string_view kQuestion = "approvals";
  using Answer = Approvals;
  static void fields(auto&, auto&) {}
};

/// A user-management command: "log-out", "approve" {number} or "change-password" {salt, key}; or,
/// with {user}: "add-user" {roles, salt, key}, "set-roles" {roles}, "set-password" {salt, key},
/// "disable-user", "enable-user" or "remove-user".
struct AccountCommand {
  std::string command = {};
  std::string user = {};
  std::string roles = {};
  std::string reason = {};
  std::uint64_t number = 0;  ///< Approval request number, as reported when the command was refused.
  /// Salt for a new password. `key` is the public key derived from that password.
  Bytes salt = {};
  Bytes key = {};
  static void fields(auto& io, auto& x) {
    io("command", x.command), io.unless_default("user", x.user);
    io.unless_default("roles", x.roles), io.unless_default("reason", x.reason);
    io.unless_default("number", x.number), io.unless_default("salt", x.salt);
    io.unless_default("key", x.key);
  }
};

/// The reply to a login.
struct LogIn {
  bool ok = false;
  std::string user = {};
  std::string roles = {};
  WallTime until = {};
  static void fields(auto& io, auto& x) {
    io("ok", x.ok), io("user", x.user), io("roles", x.roles), io("until_ns", x.until);
  }
};

/// The sender of a command. A program that acts on behalf of users has its own account.
class Person {
 public:
  /// Creates an anonymous sender, for a plant without users.
  Person() = default;
  /// Creates a sender for a logged-in user. `now` returns the current time in this process.
  Person(Seal session, std::function<WallTime()> now);

  /// Returns a copy that records the lot state shown to the user, such as "waiting at S3". The
  /// scheduling service rejects the command if the lot has moved since then.
  Person seeing(std::string what) const;
  const std::string& seen() const { return seen_; }
  /// Returns a copy that carries a reason for the audit trail. Used for commands that have no
  /// reason field, such as starts, stops, priority changes and hold releases.
  Person because(std::string reason) const;
  /// Returns a copy that carries an unverified name, such as the OS user. Services receive the name
  /// as `who`, unless the plant has users: it is then replaced with the authenticated one.
  Person named(std::string name) const;
  const std::string& name() const { return name_; }

  bool logged_in() const { return session_ != nullptr; }
  /// Returns the session key, which is empty if the user is not logged in.
  Bytes session() const;
  /// Wraps a command in an envelope, signed if the user is logged in.
  wire::Message close(const std::string& service, const wire::Message& change) const;

 private:
  struct Session;
  std::shared_ptr<Session> session_;
  std::string seen_;
  std::string reason_;
  std::string name_;
};

/// Converts a reply with ok = false to an error with the same text: kOutcomeUnknown, kNotServing
/// (not executed; retry later) or kRefused. A refusal has a cause from services/catalog/causes.h if
/// the service gave one, or if it can be derived from the text of a released version.
Error refusal_of(const client::Message& answer);

/// Sends a command through the operators service. Returns nullopt if the plant has no such service;
/// the caller may then send it directly.
/// Errors: kRefused, kNotServing (not executed; retry later), kOutcomeUnknown, any error of call().
/// Costs: 3 ABCASTs and a reply, plus the target service's work.
task::Task<std::optional<Result<client::Message>>> command(client::Process& process,
                                                           std::string service,
                                                           client::Message change, Person person);

/// Logs in and registers `session`. Blocks for about 20 ms to hash the password.
/// Errors: kRefused, kUnknownGroup, any error of call().
task::Task<Result<LogIn>> log_in(client::Process& process, std::string user, std::string password,
                                 Seal session, WallTime now);

/// Logs in with the result of password_seal(), so that the caller can hash the password elsewhere.
task::Task<Result<LogIn>> log_in_with_key(client::Process& process, std::string user, Seal key,
                                          Seal session, WallTime now);

/// Sends a user-management command. Errors: as for command(), and kUnknownGroup.
task::Task<Result<client::Message>> give(client::Process& process, AccountCommand command,
                                         Person person);

/// Sends one of the queries above. Errors: as for read_service().
template <typename Question>
task::Task<Result<typename Question::Answer>> ask(client::Process& process, Question question) {
  return ask_service(process, kGroup, kReadEntry, std::move(question));
}

}  // namespace cohort::services::operators

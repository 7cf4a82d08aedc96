/// login, logout, whoami, and users: list, add, roles, password, disable, enable, remove.
#include <fmt/format.h>
#include <termios.h>
#include <unistd.h>
#include <filesystem>
#include <iostream>

#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/password.h"
#include "services/clients/authorization/session_file.h"
#include "services/clients/operators/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"
#include "services/programs/cli/users/approve_command.h"

namespace cohort::cli {

namespace {

namespace operators = services::operators;
using operators::AccountCommand;
using operators::UserRow;

/// What is typed is not shown as long as this lives.
class Hidden {
 public:
  Hidden() {
    shows_ = tcgetattr(STDIN_FILENO, &before_) == 0;
    if (!shows_) return;
    termios silent = before_;
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
  }
  ~Hidden() {
    if (shows_) tcsetattr(STDIN_FILENO, TCSAFLUSH, &before_);
  }
  Hidden(const Hidden&) = delete;
  Hidden& operator=(const Hidden&) = delete;

 private:
  termios before_{};
  bool shows_ = false;
};

Result<std::string> ask_password(const std::string& prompt) {
  const bool on_terminal = isatty(STDIN_FILENO) != 0;
  if (on_terminal) std::cerr << prompt << ": " << std::flush;
  std::string password;
  {
    const Hidden hidden;
    std::getline(std::cin, password);
  }
  if (on_terminal) std::cerr << "\n";
  if (!password.empty()) return password;
  return make_error(
      Errc::kInvalidArgument,
      "no password entered; without a terminal, pass it as one line on standard input");
}

Result<std::string> ask_new_password(const std::string& user) {
  auto password = ask_password("New password for " + user);
  if (!password) return password;
  if (password->size() < operators::kPasswordBytesLeast ||
      password->size() > operators::kPasswordBytesMost) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("the password must be {} to {} characters long",
                                  operators::kPasswordBytesLeast, operators::kPasswordBytesMost));
  }
  if (isatty(STDIN_FILENO) == 0) return password;
  const auto again = ask_password("Retype new password");
  if (!again) return again;
  if (*again == *password) return password;
  return make_error(Errc::kInvalidArgument, "the passwords do not match");
}

/// Passwords are asked for before the connection is made, so that no site waits for the person.
struct LogInOptions {
  std::string user = {};
  std::string password = {};
  Result<void> complete(Invocation&, const config::PlantFile&) {
    auto given = ask_password("Password for " + user);
    if (!given) return std::unexpected(given.error());
    password = std::move(*given);
    return {};
  }
};

struct PeopleOptions {
  AccountCommand command = {};
  std::string done = {};
};

struct PasswordOptions {
  AccountCommand command = {};
  std::string password = {};
  Result<void> complete(Invocation&, const config::PlantFile&) {
    auto given = ask_new_password(command.user.empty() ? "your account" : command.user);
    if (!given) return std::unexpected(given.error());
    password = std::move(*given);
    return {};
  }
};

std::filesystem::path session_of(const Context& context) {
  return operators::session_path(context.plant().plant.name);
}

std::string session_text(const std::string& user, const std::string& roles, WallTime until) {
  return harmless(user + " (" + roles + ") until " + moment_text(until));
}

task::Task<Exit> log_in(Context context, LogInOptions options) {
  const Bytes secret = operators::random_bytes(operators::Seal::kKeyBytes);
  const operators::Seal session(secret);
  const auto answer = co_await operators::log_in(context.process(), options.user, options.password,
                                                 session, wall_now());
  if (!answer) co_return failed(context, answer.error(), false);
  if (const auto kept = operators::keep_session(session_of(context), secret); !kept) {
    co_return failed(context, kept.error(), false);
  }
  co_return show(context, answer, [&](const operators::LogIn& done) {
    context.line("logged in as " + session_text(options.user, done.roles, done.until));
  });
}

task::Task<Exit> who_am_i(Context context) {
  const operators::SessionQuery question{context.person().session()};
  const auto answer = co_await operators::ask(context.process(), question);
  const Exit exit = show(context, answer, [&](const operators::SessionInfo& session) {
    if (!session.user.empty()) {
      return context.line(session_text(session.user, session.roles, session.until));
    }
    context.line(session.open ? "not logged in: this plant has no users, so anyone may control it"
                              : "not logged in: use cohort login USER");
  });
  const bool may_act = answer && (!answer->user.empty() || answer->open);
  co_return exit == Exit::kOk && !may_act ? Exit::kRefused : exit;
}

task::Task<Exit> list_users(Context context) {
  const operators::UsersQuery question;
  const auto answer = co_await operators::ask(context.process(), question);
  co_return show(context, answer, [&](const operators::Users& all) {
    if (all.users.empty()) {
      return context.line(
          "no users: anyone may control this plant; to restrict it: cohort users add NAME --roles "
          "admin");
    }
    const auto state_of = [](const UserRow& user) {
      if (user.disabled) return std::string("disabled");
      return user.locked_until ? "locked until " + moment_text(*user.locked_until) : "enabled";
    };
    print_table(context, all.users,
                {{"USER", &UserRow::user},
                 {"ROLES", &UserRow::roles},
                 {"STATE", state_of},
                 {"SESSIONS", &UserRow::sessions}});
  });
}

task::Task<Exit> change_people(Context context, PeopleOptions options) {
  const auto answer =
      co_await operators::give(context.process(), options.command, context.person());
  co_return changed(context, answer, options.done + options.command.user);
}

task::Task<Exit> log_out(Context context) {
  const PeopleOptions options{{"log-out"}, "logged out"};
  const Exit exit = co_await change_people(context, options);
  std::error_code error;
  std::filesystem::remove(session_of(context), error);  // an old one is of no use, either
  co_return exit;
}

/// Warns once the plant has 90 % of the maximum number of users.
task::Task<void> warn_about_user_limit(Context context) {
  const operators::UsersQuery question;
  const auto all = co_await operators::ask(context.process(), question);
  if (!all || all->users.size() < operators::limits::kUsers * 9 / 10) co_return;
  context.printer->problem(
      fmt::format("warning: the plant has {} of at most {} users; remove former users with: cohort "
                  "users remove USER",
                  all->users.size(), operators::limits::kUsers));
}

task::Task<Exit> change_password(Context context, PasswordOptions options) {
  AccountCommand& command = options.command;
  const bool is_new = command.command == "add-user";
  if (!is_new) {
    command.command = command.user.empty() ? "change-password" : "set-password";
  }
  command.salt = operators::random_bytes(operators::kSaltBytes);
  const auto seal = operators::password_seal(options.password, command.salt);
  if (!seal) co_return failed(context, seal.error(), false);
  command.key = seal->key();
  const auto answer = co_await operators::give(context.process(), command, context.person());
  if (answer && is_new) co_await warn_about_user_limit(context);
  co_return changed(
      context, answer,
      is_new ? "added: " + command.user : "password changed; other sessions were logged out");
}

void add_session_commands(CLI::App& app, Invocation& invocation) {
  const auto login =
      add_command(app, invocation, "login", "Log in; asks for your password", log_in);
  login->add_option("USER", login.options.user, "your user name at this plant")->required();
  add_command(app, invocation, "logout", "Log out", log_out);
  add_command(app, invocation, "whoami", "Show who is logged in, and until when", who_am_i);
}

Command<PeopleOptions> add_user_change(CLI::App& users, Invocation& invocation,
                                       const std::string& name, const char* command,
                                       const char* about) {
  const auto added = add_command(users, invocation, name, about, change_people, {.changes = true});
  added.options = {{command}, name + " done: "};
  added->add_option("USER", added.options.command.user, "the user's name")->required();
  added->add_option("--reason", added.options.command.reason, "reason, for the audit trail")
      ->type_name("TEXT");
  return added;
}

void add_passwords(CLI::App& users, Invocation& invocation) {
  const auto add =
      add_command(users, invocation, "add",
                  "Add a user; the first user must be an admin, and login is required from then on",
                  change_password, {.changes = true});
  add.options.command.command = "add-user";
  add->add_option("USER", add.options.command.user,
                  "user name: letters, digits, '.', '-', '_', '@'")
      ->required();
  add->add_option("--roles", add.options.command.roles,
                  "viewer, operator, engineer, maintainer, admin; separate several with commas")
      ->type_name("ROLES")
      ->required();
  const auto password = add_command(users, invocation, "password",
                                    "Change your password or, as an admin, another user's",
                                    change_password, {.changes = true});
  password->add_option("USER", password.options.command.user, "the user (default: you)");
}

}  // namespace

void add_people_commands(CLI::App& app, Invocation& invocation) {
  add_session_commands(app, invocation);
  add_approve_command(app, invocation);
  CLI::App* const users = app.add_subcommand("users", "Manage the plant's users");
  users->require_subcommand(0, 1);
  add_command(*users, invocation, "list", "List the users (default)", list_users);
  add_passwords(*users, invocation);
  const auto roles =
      add_user_change(*users, invocation, "roles", "set-roles", "Change a user's roles");
  roles
      ->add_option("--roles", roles.options.command.roles,
                   "complete list of roles, replacing the current ones")
      ->type_name("ROLES")
      ->required();
  add_user_change(*users, invocation, "disable", "disable-user",
                  "Log a user out and block further logins");
  add_user_change(*users, invocation, "enable", "enable-user",
                  "Allow a disabled or locked user to log in again");
  add_user_change(*users, invocation, "remove", "remove-user",
                  "Remove a user; if no users remain, anyone may control the plant");
}

}  // namespace cohort::cli

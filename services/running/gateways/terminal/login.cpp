#include "services/running/gateways/terminal/login.h"

#include <algorithm>

#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/password.h"
#include "services/clients/operate/text.h"

namespace cohort::services::terminal {

namespace {

operators::Person person_of(const Plant& plant, const Login& login) {
  if (login.session.empty()) return {};
  return {operators::Seal(login.session), plant.options().wall_now};
}

task::Task<Result<Login>> open_session(Plant& plant, std::string name, Bytes key) {
  Login login{name, operators::random_bytes(operators::Seal::kKeyBytes), plant.now_ms(),
              plant.now_ms()};
  auto request =
      operators::log_in_with_key(plant.process(), name, operators::Seal(key),
                                 operators::Seal(login.session), plant.options().wall_now());
  const auto reply = co_await plant.in_time(std::move(request), Plant::kCommandTimeout);
  if (!reply) co_return std::unexpected(reply.error());
  if (operators::parse_roles(reply->roles) == operators::Roles(operators::Role::kViewer))
    login.renewal_key = key;
  co_return login;
}

task::Task<Result<Login>> log_in_with_password(Plant& plant, std::string name,
                                               std::string password) {
  const operators::SaltQuery question{name};
  const auto salt = co_await plant.in_time(operators::ask(plant.process(), question));
  if (!salt) co_return std::unexpected(salt.error());
  const auto key = std::make_shared<Result<Bytes>>();
  std::function<void()> hash = [key, password, bytes = salt->salt] {
    *key = operators::password_secret(password, bytes);
  };
  if (auto done = co_await plant.run_in_background(std::move(hash)); !done)
    co_return std::unexpected(done.error());
  if (!*key) co_return std::unexpected(key->error());
  co_return co_await open_session(plant, std::move(name), **key);
}

/// Accepts any name that is not an ID. A scan at a locked terminal must not become a name.
task::Task<Result<Login>> log_in_with_name(Plant& plant, std::string name) {
  const scheduling::ScanMatch::Question question{name};
  const auto match = co_await plant.ask<scheduling::ScanMatch>(question);
  if (match && (!match->station.empty() || !match->lot.empty() || match->is_mask ||
                !match->materials.empty())) {
    co_return make_error(Errc::kRefused,
                         name + " is a tool, lot or material; enter your own name first");
  }
  const Login login{.name = name, .active_ms = plant.now_ms()};
  co_return login;
}

/// Replaces a wall display's session halfway through its time. An ended session is never renewed.
task::Task<void> renew_session(Plant& plant, Login& login, WallTime until) {
  const std::int64_t halfway_ms = (login.started_ms + (until.ns / 1'000'000)) / 2;
  if (login.renewal_key.empty() || plant.now_ms() < halfway_ms) co_return;
  const Result<Login> renewed = co_await open_session(plant, login.name, login.renewal_key);
  if (!renewed) {
    // Retrying with an outdated password would lock the user's account.
    if (renewed.error().code == Errc::kRefused) login.renewal_key.clear();
    co_return;
  }
  [[maybe_unused]] const Result<void> ended =
      co_await Logins::log_out(plant, login);  // Otherwise it expires.
  login = *renewed;
}

}  // namespace

task::Task<Result<void>> Logins::identify(Visit& visit, Login& login, Duration idle_limit) {
  Plant& plant = visit.plant;
  operators::SessionInfo session{.open = true};
  const operators::Person person = person_of(plant, login);
  if (plant.options().has_operators_service) {
    const operators::SessionQuery question{person.session()};
    const auto reply = co_await plant.in_time(operators::ask(plant.process(), question));
    if (!reply) co_return std::unexpected(reply.error());
    session = *reply;
  }
  User user{session.open ? login.name : session.user, person};
  if (!session.open)
    user.roles = operators::parse_roles(session.roles).value_or(operators::Roles());
  visit.user.roles = session.open ? std::nullopt : std::optional(operators::Roles());
  if (user.name.empty()) {
    login = {};
    co_return Result<void>();
  }
  if (!user.is_read_only() && millis(plant.now_ms() - login.active_ms) > idle_limit) {
    co_return co_await log_out(plant, login);
  }
  visit.user = user;
  const bool is_input = visit.form("do") != "poll" || !visit.form("active").empty();
  if (is_input) login.active_ms = plant.now_ms();
  if (user.is_read_only()) {
    co_await renew_session(plant, login, session.until);
  } else {
    login.renewal_key.clear();
  }
  co_return Result<void>();
}

task::Task<HttpResponse> Logins::log_in(const Visit& visit, Login& login) {
  Plant& plant = visit.plant;
  const std::string name = operate::trimmed(visit.form("user"));
  const auto is_control = [](unsigned char letter) { return letter < ' '; };
  if (name.empty() || name.size() > operators::limits::kNameBytes ||
      std::ranges::any_of(name, is_control)) {
    co_return login_page(
        visit, fmt::format("enter a name of at most {} bytes", operators::limits::kNameBytes));
  }
  const std::int64_t minute = plant.now_ms() / operate::kMsPerMinute;
  if (std::exchange(failures_minute_, minute) != minute) failures_.clear();
  const std::string peer = visit.request.peer;
  if (failures_[peer] >= kMaxFailuresPerMinute) {
    HttpResponse refusal =
        login_page(visit, "too many failed logins from this terminal; wait one minute");
    refusal.status = 429;
    co_return refusal;
  }
  ++failures_[peer];
  Result<Login> accepted;
  if (visit.user.roles) {
    accepted = co_await log_in_with_password(plant, name, visit.form("password"));
  } else {
    accepted = co_await log_in_with_name(plant, name);
  }
  if (!accepted) co_return login_page(visit, accepted.error().text);
  --failures_[peer];
  [[maybe_unused]] const Result<void> ended =
      co_await log_out(plant, login);  // Otherwise it expires.
  login = *accepted;
  HttpResponse empty{204, "", ""};
  co_return empty;
}

task::Task<Result<void>> Logins::log_out(Plant& plant, Login& login) {
  if (!login.session.empty()) {
    const operators::AccountCommand command{"log-out"};
    const auto reply =
        co_await plant.in_time(operators::give(plant.process(), command, person_of(plant, login)));
    // A refusal means that the session has already ended.
    if (!reply && reply.error().code != Errc::kRefused) co_return std::unexpected(reply.error());
  }
  login = {};
  co_return Result<void>();
}

HttpResponse login_page(const Visit& visit, const std::string& problem) {
  const bool has_users = visit.user.roles.has_value();
  const Html message =
      problem.empty() ? banner(operate::Tone::kPrompt,
                               has_users ? "Log in. The lot history records the user of each op."
                                         : "Enter your name. This plant has no users, so it is "
                                           "recorded without a password.")
                      : banner(operate::Tone::kError, operate::as_sentence(problem));
  const std::string name = has_users ? visit.form("user") : "";
  const Html main = markup(
      R"(<section class="card">{}<div id="recent" class="buttons"></div>)"
      R"(<label class="field">User name<input id="name" name="user" value="{}" autocomplete="off" autocapitalize="off" )"
      R"(spellcheck="false" placeholder="Scan your badge, or type your name"></label>{})"
      R"(<button type="button" id="login" class="primary" data-action="login">{}</button></section>)",
      message, name,
      markup_if(
          has_users,
          R"(<label class="field">Password<input id="password" name="password" type="password" )"
          R"(autocomplete="off"></label>)"),
      has_users ? "Log in" : "Use this name");
  return render(visit, {.kind = "login",
                        .title = "Log in",
                        .main = main,
                        .focus = name.empty() ? "name" : "password",
                        .status = 403});
}

}  // namespace cohort::services::terminal

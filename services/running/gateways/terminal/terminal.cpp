#include "services/running/gateways/terminal/terminal.h"

#include <algorithm>
#include <cctype>

#include "services/clients/traveler/printed_page.h"

namespace cohort::services::terminal {

namespace {

constexpr std::string_view kCookiePurpose = "session cookie 1";
/// The first segment of every path.
constexpr std::string_view kRoot = "t";
constexpr std::size_t kKeyDigits = 32;

constexpr std::pair<std::string_view, task::Task<HttpResponse> (*)(const Visit&)> kPages[] = {
    {"operate", operate_page},
    {"lot", lot_page},
    {"board", board_page},
    {"labels", labels_page},
    {"command", command_page}};

HttpResponse plain_text(int status, const std::string& text) {
  return {status, "text/plain; charset=utf-8", text + "\n"};
}

HttpResponse with_security_headers(HttpResponse response) {
  response.headers["Content-Security-Policy"] =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; "
      "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  response.headers["X-Content-Type-Options"] = "nosniff";
  response.headers["Referrer-Policy"] = "same-origin";
  response.headers["Cross-Origin-Resource-Policy"] = "same-origin";
  response.headers["Cross-Origin-Opener-Policy"] = "same-origin";
  return response;
}

/// Returns the name in a Host header, in lower case and without a port or brackets.
std::string host_name_of(std::string host) {
  const std::size_t colon = host.rfind(':');
  if (colon != std::string::npos && !host.ends_with(']')) host.resize(colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  for (char& letter : host)
    letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return host;
}

}  // namespace

Terminal::Terminal(client::Process& process, PlantOptions options)
    : plant_(process, std::move(options)),
      key_(operators::to_hex(plant_.cipher().derive("terminal address")).substr(0, kKeyDigits)) {}

std::string Terminal::address() const {
  const std::string& host = access_.host_names.front();
  return fmt::format("{}://{}:{}/{}/{}", access_.has_tls ? "https" : "http",
                     host.contains(':') ? "[" + host + "]" : host, access_.port, kRoot,
                     access_.is_local ? key_ + "/" : "");
}

bool Terminal::has_key(const HttpRequest& request) const {
  return access_.is_local && request.path.size() > 1 &&
         operators::equals_secret(request.path[1], key_);
}

task::Task<HttpResponse> Terminal::answer(HttpRequest request) {
  if (auto early = screen_request(request)) co_return with_security_headers(std::move(*early));
  Visit visit{plant_, std::move(request)};
  const Login before = read_cookie(visit.request);
  Login login = before;
  HttpResponse response = co_await route(visit, login);
  if (login != before) response.headers["Set-Cookie"] = format_cookie(visit.request, login);
  co_return with_security_headers(std::move(response));
}

std::optional<HttpResponse> Terminal::screen_request(const HttpRequest& request) const {
  // Reject unknown host names to prevent DNS rebinding.
  if (std::ranges::count(access_.host_names, host_name_of(request.header("host"))) == 0) {
    return plain_text(421,
                      "This terminal does not answer to that host name. Use the address that "
                      "`cohort plant terminal` prints.");
  }
  if (request.method == "POST") {
    const std::string origin = (access_.has_tls ? "https://" : "http://") + request.header("host");
    if (request.header("origin") != origin || request.header("cohort-terminal").empty()) {
      return plain_text(
          403, "The request was refused, because it did not come from a page of this terminal.");
    }
  } else if (request.method != "GET" && request.method != "HEAD") {
    return HttpResponse{405, "", "", {{"Allow", "GET, HEAD, POST"}}};
  }
  const std::size_t depth = has_key(request) ? 2 : 1;
  if (request.path.size() > depth + 1 || (!request.path.empty() && request.path.front() != kRoot)) {
    return plain_text(
        404, "There is no such page. Use the address that `cohort plant terminal` prints.");
  }
  if (request.path.size() <= depth || request.path.back().empty()) {
    const std::string base = depth == 2 ? key_ + "/" : "";
    return HttpResponse{303, "", "", {{"Location", fmt::format("/{}/{}operate", kRoot, base)}}};
  }
  if (request.path.back() == "terminal.js") {
    return HttpResponse{200, "text/javascript; charset=utf-8", std::string(script())};
  }
  if (request.path.back() == "terminal.css") {
    return HttpResponse{200, "text/css; charset=utf-8",
                        fmt::format("{}{}", style_sheet(), traveler::printed_style())};
  }
  return std::nullopt;
}

task::Task<HttpResponse> Terminal::route(Visit& visit, Login& login) {
  const std::string name = visit.request.path.back();
  const bool is_post = visit.request.method == "POST";
  if (!is_post) visit.request.form.clear();
  const Result<void> known = co_await Logins::identify(visit, login, access_.idle_limit);
  if (!known) {
    const Error outage{Errc::kNotServing, known.error().text};
    co_return render_error(visit, outage);
  }
  const bool has_users = visit.user.roles.has_value();
  if (!has_users && !has_key(visit.request)) {
    co_return plain_text(403, access_.is_local ? "This plant has no users, so its address contains "
                                                 "a secret. `cohort plant terminal` prints it."
                                               : "This plant has no users, so it is closed to the "
                                                 "network. Add one with `cohort users add`.");
  }
  if (name == "login" && is_post) co_return co_await logins_.log_in(visit, login);
  if (name == "logout" && is_post) {
    const Result<void> ended = co_await Logins::log_out(plant_, login);
    co_return ended ? HttpResponse{204, "", ""} : render_error(visit, ended.error());
  }
  const auto* const page =
      std::ranges::find(kPages, name, [](const auto& each) { return each.first; });
  if (page == std::end(kPages)) co_return plain_text(404, "There is no such page.");
  // A wall display in a plant without users needs no name.
  if (visit.user.name.empty() && (has_users || name != "board")) co_return login_page(visit);
  co_await plant_.update_calendar();
  co_return co_await page->second(visit);
}

/// Browsers do not separate cookies by port, and a host may run several plants.
std::string Terminal::cookie_name() const {
  return fmt::format("{}cohort-{}", access_.has_tls && !access_.is_local ? "__Host-" : "",
                     access_.port);
}

Login Terminal::read_cookie(const HttpRequest& request) const {
  const std::string cookies = "; " + request.header("cookie");
  const std::string prefix = "; " + cookie_name() + "=";
  const std::size_t at = cookies.find(prefix);
  if (at == std::string::npos) return {};
  const std::string_view rest = std::string_view(cookies).substr(at + prefix.size());
  const std::optional<Bytes> bytes =
      plant_.cipher().decrypt(kCookiePurpose, rest.substr(0, rest.find(';')));
  if (!bytes) return {};
  const Result<wire::Message> message = wire::Message::decode(*bytes);
  return message ? wire::from_message<Login>(*message).value_or(Login()) : Login();
}

std::string Terminal::format_cookie(const HttpRequest& request, const Login& login) const {
  // With the secret in its path, the cookie is not sent to another local account's web server.
  std::string path = "/";
  if (access_.is_local) path = fmt::format("/{}/{}", kRoot, has_key(request) ? key_ + "/" : "");
  // Only a wall display's login survives a restart of its browser.
  std::string lifetime = login.renewal_key.empty() ? "" : "; Max-Age=2592000";
  if (login.name.empty()) lifetime = "; Max-Age=0";
  const std::string token =
      login.name.empty()
          ? ""
          : plant_.cipher().encrypt(kCookiePurpose, wire::to_message(login).encode());
  return fmt::format("{}={}; Path={}; HttpOnly; SameSite=Strict{}{}", cookie_name(), token, path,
                     access_.has_tls ? "; Secure" : "", lifetime);
}

}  // namespace cohort::services::terminal

#include "services/running/gateways/terminal/page.h"

#include "platform/wire/history.h"
#include "services/clients/operate/text.h"

namespace cohort::services::terminal {

namespace {

/// Change this whenever a page's state changes its meaning, so that older states are not misread.
constexpr std::string_view kStateVersion = " state 1";

std::string parameter(const std::map<std::string, std::string>& parameters,
                      const std::string& name) {
  const auto found = parameters.find(name);
  return found == parameters.end() ? std::string() : found->second;
}

Html navigation(const Visit& visit, std::string_view kind) {
  Html links;
  for (const auto& [address, label] :
       {std::pair("operate", "Operate"), std::pair("lot", "Lot"), std::pair("board", "Board")}) {
    links += markup(R"(<a href="{}"{}>{}</a>)", address,
                    markup_if(kind == address, R"( aria-current="page")"), label);
  }
  const std::string& name = visit.user.name;
  const Html user =
      name.empty()
          ? markup_if(kind != "login", R"(<a href="operate">Log in</a>)")
          : markup(
                R"(<button type="button" id="user" data-action="logout" aria-label="Change user" )"
                R"(aria-keyshortcuts="F9"><b>{}</b> <small>Change</small></button>)",
                name);
  return markup(
      R"(<header><nav>{}</nav><span class="plant">{}</span>)"
      R"(<button type="button" id="theme" data-action="theme" aria-label="Switch theme">◐</button>{}</header>)",
      links, visit.plant.options().name, user);
}

std::string stamp_of(const Visit& visit, std::string_view content) {
  const int roles = visit.user.roles ? visit.user.roles->bits() : -1;
  return element_id(fmt::format("{}\n{}\n{}", visit.user.name, roles, content));
}

}  // namespace

std::string User::refusal(const catalog::Command& command) const {
  if (name.empty()) return "log in first";
  if (!roles) return {};
  const Result<void> allowed = operators::check_roles(*roles, command.service, command.message);
  return allowed ? std::string() : allowed.error().text;
}

std::string Visit::query(const std::string& name) const {
  return parameter(request.query, name);
}

std::string Visit::form(const std::string& name) const {
  return parameter(request.form, name);
}

std::map<std::string, std::string> Visit::typed_fields() const {
  std::map<std::string, std::string> fields;
  for (const auto& [name, text] : request.form) {
    if (name.starts_with("f:")) fields[name.substr(2)] = text;
  }
  return fields;
}

commands::Request Visit::command_request(const catalog::Command& command,
                                         catalog::Arguments arguments) const {
  return {.command = &command,
          .arguments = std::move(arguments),
          .person = user.person.named(user.name),
          .who = user.name,
          .now = plant.options().wall_now(),
          .calendar = plant.calendar()};
}

Html Visit::state_field(std::string_view purpose, const wire::Message& state) const {
  // The token has only hexadecimal digits.
  const Html token{
      plant.cipher().encrypt(fmt::format("{}{}", purpose, kStateVersion), state.encode())};
  return markup(R"(<input type="hidden" id="state" name="state" value="{}">)", token);
}

std::optional<wire::Message> Visit::posted_state(std::string_view purpose) const {
  const auto bytes =
      plant.cipher().decrypt(fmt::format("{}{}", purpose, kStateVersion), form("state"));
  if (!bytes) return std::nullopt;
  Result<wire::Message> state = wire::Message::decode(*bytes);
  return state ? std::optional(std::move(*state)) : std::nullopt;
}

HttpResponse render(const Visit& visit, const Page& page) {
  const Html document = markup(
      R"(<!DOCTYPE html><html lang="en"><head><meta charset="utf-8">)"
      R"(<meta name="viewport" content="width=device-width, initial-scale=1"><title>{} · Cohort</title>)"
      R"(<link rel="icon" href="data:,"><link rel="stylesheet" href="terminal.css"><script src="terminal.js"></script></head>)"
      R"(<body data-page="{}"{}{}>{}<p id="contact" role="alert" hidden></p>)"
      R"(<noscript><p class="banner error">This terminal needs JavaScript.</p></noscript>)"
      R"(<main id="{}">{}</main></body></html>)",
      page.title, page.kind,
      markup_if(!page.address.empty(), R"( data-address="{}")", page.address),
      markup_if(page.focus.has_value(), R"( data-focus="{}")", page.focus.value_or("")),
      navigation(visit, page.kind), fmt::format("{}-page", page.kind), page.main);
  return {page.status, "text/html; charset=utf-8", document.source};
}

HttpResponse redirect(const Visit& visit, const std::string& address) {
  // The script's fetch() would follow a Location header without telling the browser.
  if (visit.request.method == "POST") return {204, "", "", {{"Cohort-Location", address}}};
  return {303, "", "", {{"Location", address}}};
}

HttpResponse render_error(const Visit& visit, const Error& error) {
  const bool is_outage = error.code != Errc::kRefused && error.code != Errc::kInvalidArgument;
  const std::string text = operate::as_sentence(error.text);
  if (is_outage && visit.request.method == "POST") return {503, "text/plain; charset=utf-8", text};
  Html main = scan_field("Scan a lot or a tool");
  main += banner(operate::Tone::kError, text);
  return render(visit,
                {.kind = "error", .title = "Error", .main = main, .status = is_outage ? 503 : 422});
}

Html banner(operate::Tone tone, std::string_view text) {
  return markup(R"(<p id="message" class="banner {}" role="status">{}</p>)",
                operate::kToneNames.at(static_cast<std::size_t>(tone)), text);
}

Html scan_field(std::string_view placeholder) {
  // Without an input mode, a tablet would show its keyboard whenever the cursor returns here.
  return markup(
      R"(<input id="scan" aria-label="Scan" placeholder="{}" inputmode="none" autocomplete="off" )"
      R"(autocapitalize="off" spellcheck="false" enterkeyhint="go">)",
      placeholder);
}

std::string element_id(std::string_view text) {
  return fmt::format("e{:x}", wire::history_digest(Bytes(text.begin(), text.end())));
}

Html command_link(const User& user, const catalog::Command& command, const std::string& target) {
  std::string label = command.name == "lots start" ? "Start a lot" : std::string(command.title);
  // A button on a lot's page need not name the lot: "Scrap wafers of lot {lot}" is "Scrap wafers".
  for (const std::string_view suffix : {" of lot {lot}", " on lot {lot}", " lot {lot}"}) {
    if (label.ends_with(suffix)) label.resize(label.size() - suffix.size());
  }
  return markup_if(user.refusal(command).empty(),
                   R"(<a class="button" href="command?name={}&amp;lot={}">{}…</a>)",
                   url_encoded(command.name), url_encoded(target), label);
}

Html stamp_field(const Visit& visit, std::string_view content) {
  return markup(R"(<input type="hidden" id="stamp" name="stamp" value="{}">)",
                stamp_of(visit, content));
}

bool is_unchanged(const Visit& visit, std::string_view content) {
  return visit.form("do") == "poll" && visit.form("stamp") == stamp_of(visit, content);
}

}  // namespace cohort::services::terminal

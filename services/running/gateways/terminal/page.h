/// What the terminal's pages share. Private to this folder.
///
/// A page is drawn by GET, and by POST after each input. The script posts the page's fields, with
/// the input in `do` and `name`, and merges the reply into the page. A GET never changes the plant.
#pragma once

#include "services/clients/operate/screen.h"
#include "services/clients/operators/roles.h"
#include "services/running/gateways/mes/http_message.h"
#include "services/running/gateways/terminal/plant.h"

namespace cohort::services::terminal {

using gateways::HttpRequest;
using gateways::HttpResponse;

struct User {
  std::string name = {};  ///< Empty if nobody is logged in.
  operators::Person person = {};
  std::optional<operators::Roles> roles = {};  ///< Unset in a plant without users.

  /// Returns the reason why the user may not send a command, or an empty string.
  std::string refusal(const catalog::Command& command) const;
  bool is_read_only() const { return roles == operators::Roles(operators::Role::kViewer); }
};

/// One request for a page.
struct Visit {
  Plant& plant;
  HttpRequest request;
  User user = {};

  /// These functions return an empty string for an absent parameter.
  std::string query(const std::string& name) const;
  std::string form(const std::string& name) const;
  /// Returns the posted fields whose names start with "f:", without that prefix.
  std::map<std::string, std::string> typed_fields() const;
  /// Returns true if the script repeats an input whose reply it has not received. Such an input
  /// must not start a command, because the user may have left long ago.
  bool is_repeat() const { return request.form.contains("lost_ms"); }
  commands::Request command_request(const catalog::Command& command,
                                    catalog::Arguments arguments) const;

  /// Returns a hidden field that carries a page's state to the next request.
  Html state_field(std::string_view purpose, const wire::Message& state) const;
  /// Returns that state, or no value if there is none or this member cannot read it.
  std::optional<wire::Message> posted_state(std::string_view purpose) const;
};

struct Page {
  std::string_view kind;  ///< Selects the page's style and the script's behavior.
  std::string title;
  Html main;
  std::string address = {};               ///< If set, replaces the address in the browser.
  std::optional<std::string> focus = {};  ///< ID of the element that gets the cursor.
  int status = 200;
};

HttpResponse render(const Visit& visit, const Page& page);
HttpResponse redirect(const Visit& visit, const std::string& address);
/// Reports a failure. During an outage, the script keeps the page and shows only the text.
HttpResponse render_error(const Visit& visit, const Error& error);

Html banner(operate::Tone tone, std::string_view text);
Html scan_field(std::string_view placeholder);
/// Returns an element ID that is the same for the same text.
std::string element_id(std::string_view text);
/// Returns a link to the form of a command, or nothing if the user may not send it.
Html command_link(const User& user, const catalog::Command& command,
                  const std::string& target = {});
/// Returns a hidden field for a page that only changes with `content`.
Html stamp_field(const Visit& visit, std::string_view content);
/// Returns true if a poll comes from a page that has the same stamp.
bool is_unchanged(const Visit& visit, std::string_view content);

std::string_view style_sheet();
std::string_view script();

// Requires: `visit` outlives the task.
task::Task<HttpResponse> operate_page(const Visit& visit);
task::Task<HttpResponse> lot_page(const Visit& visit);
task::Task<HttpResponse> labels_page(const Visit& visit);
task::Task<HttpResponse> board_page(const Visit& visit);
task::Task<HttpResponse> command_page(const Visit& visit);

/// Returns the commands that the command page offers.
std::vector<const catalog::Command*> terminal_commands();

}  // namespace cohort::services::terminal

// [[gateways.notification.rules]]
#include <fmt/format.h>

#include <cctype>

#include "platform/config/plant_checks.h"
#include "services/running/gateways/config/readers.h"
#include "services/running/gateways/config/url_problem.h"
#include "services/running/gateways/notification/notice_table.h"

namespace cohort::services::gateways {
namespace {

using config::TableReader;

constexpr double kRepeatMinutesMost = 7 * 24 * 60;

std::string to_lower(std::string text) {
  for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

/// Recognizes a chat service by its webhook URL, which must be in lower case.
NoticeFormat default_format(std::string_view url) {
  const std::string_view server = webhook_server(url);
  const std::string_view host = server.substr(0, server.find(':'));
  // Slack's workflow triggers use other paths and read fields that the user chooses.
  if (host == "hooks.slack.com" && url.contains("/services/")) return NoticeFormat::kSlack;
  if (host == "chat.googleapis.com") return NoticeFormat::kGoogleChat;
  if (host == "discord.com" || host == "discordapp.com") {
    return url.contains("/slack") ? NoticeFormat::kSlack : NoticeFormat::kDiscord;
  }
  const bool is_teams =
      host.ends_with(".logic.azure.com") || host.ends_with(".api.powerplatform.com");
  return is_teams ? NoticeFormat::kTeams : NoticeFormat::kPlain;
}

NoticeFormat read_format(TableReader& reader, const NotificationRule& rule) {
  if (!reader.has("format")) return default_format(to_lower(rule.webhook));
  const bool is_webhook = rule.command.empty();
  const char* const allowed =
      is_webhook ? "plain, slack, teams, google-chat, discord" : "plain, email";
  const std::string name = reader.text("format", allowed).value_or("plain");
  if (is_webhook && name == "slack") return NoticeFormat::kSlack;
  if (is_webhook && name == "teams") return NoticeFormat::kTeams;
  if (is_webhook && name == "google-chat") return NoticeFormat::kGoogleChat;
  if (is_webhook && name == "discord") return NoticeFormat::kDiscord;
  if (!is_webhook && name == "email") return NoticeFormat::kEmail;
  if (name != "plain") {
    reader.fault(
        "format",
        fmt::format("'{}' is not a format for a {}", name, is_webhook ? "webhook" : "command"),
        allowed);
  }
  return NoticeFormat::kPlain;
}

/// By webhook, or by command.
void read_way(TableReader& reader, const config::PlantFile& plant, NotificationRule& rule) {
  constexpr const char* kWays = "a webhook (a URL) or a command (a program and its arguments)";
  constexpr const char* kUrl = "http://... or https://...";
  constexpr const char* kCommand = "[\"/path/of/program\", \"argument\", ...]";
  if (reader.has("webhook") == reader.has("command")) {
    reader.fault("webhook",
                 reader.has("command") ? "cannot be combined with command" : "is missing", kWays);
  }
  if (reader.has("webhook")) {
    rule.webhook = reader.text("webhook", kUrl).value_or("");
    const std::string url = to_lower(rule.webhook);
    if (!url.starts_with("http://") && !url.starts_with("https://")) {
      reader.fault("webhook", fmt::format("'{}' is not a valid URL", rule.webhook), kUrl);
    }
  }
  if (reader.has("command")) {
    rule.command =
        reader.texts("command", kCommand).value_or(std::vector<std::string>{"/bin/false"});
    if (rule.command.empty() || !rule.command.front().starts_with('/')) {
      reader.fault("command", "does not start with an absolute path", kCommand);
    }
  }
  rule.token_file = file_of(reader, "token_file", plant);
  if (!rule.token_file.empty() && rule.webhook.empty()) {
    reader.fault("token_file", "requires 'webhook' to be set", "token_file together with webhook");
  }
  rule.authority = file_of(reader, "authority", plant);
  if (!rule.authority.empty() && !to_lower(rule.webhook).starts_with("https://")) {
    reader.fault("authority", "requires an HTTPS webhook", "a webhook that begins with https://");
  }
}

/// The URL can contain a password, so errors do not quote it.
std::string read_proxy(TableReader& reader, const NotificationRule& rule) {
  constexpr const char* kProxy = "http://HOST:PORT, https://HOST:PORT or socks5h://HOST:PORT";
  if (!reader.has("proxy")) return {};
  const std::optional<std::string> proxy = reader.text("proxy", kProxy);
  if (!proxy) return {};
  const std::string url = to_lower(*proxy);
  const bool has_scheme =
      url.starts_with("http://") || url.starts_with("https://") || url.starts_with("socks5h://");
  if (rule.webhook.empty()) {
    reader.fault("proxy", "requires 'webhook' to be set", "proxy together with webhook");
  } else if (!has_scheme) {
    reader.fault("proxy", "is not a valid proxy URL", kProxy);
  } else if (const std::string_view problem = find_url_problem(url); !problem.empty()) {
    reader.fault("proxy", std::string(problem), kProxy);
  }
  return *proxy;
}

NotificationRule read_rule(TableReader& reader, const config::PlantFile& plant,
                           config::UniqueCheck& names) {
  NotificationRule rule;
  rule.name = reader.text("name", config::kPlainNameRule).value_or("");
  if (!rule.name.empty() && !config::is_plain_name(rule.name)) {
    reader.fault("name", fmt::format("'{}' is not a valid name", rule.name),
                 config::kPlainNameRule);
  }
  names.use(rule.name, "name", reader);
  if (reader.has("alarms")) {
    rule.alarms =
        reader.text("alarms", "an alarm name pattern, such as \"station.*\"").value_or("*");
  }
  if (reader.has("priority")) {
    rule.priority = static_cast<std::uint8_t>(reader.integer("priority", 1, 4).value_or(2));
  }
  if (reader.has("repeat_minutes")) {
    const double minutes = reader.real("repeat_minutes", 0, kRepeatMinutesMost).value_or(0);
    rule.repeat = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(60 * minutes));
  }
  read_way(reader, plant, rule);
  rule.proxy = read_proxy(reader, rule);
  rule.format = read_format(reader, rule);
  reader.finish();
  return rule;
}

}  // namespace

std::vector<NotificationRule> read_notification(TableReader& reader,
                                                const config::PlantFile& plant) {
  config::UniqueCheck names("rule", "a unique rule name");
  std::vector<NotificationRule> rules;
  const auto tables = reader.tables("rules", "one [[gateways.notification.rules]] table per rule");
  for (std::size_t i = 0; i < tables.size(); ++i) {
    TableReader rule =
        reader.reader_of(*tables[i], fmt::format("{}[{}]", reader.full_key("rules"), i + 1));
    rules.push_back(read_rule(rule, plant, names));
  }
  if (rules.size() > NoticeTable::kRules) {
    reader.fault("rules", fmt::format("has {} entries", rules.size()),
                 fmt::format("at most {}", NoticeTable::kRules));
  }
  reader.finish();
  return rules;
}

}  // namespace cohort::services::gateways

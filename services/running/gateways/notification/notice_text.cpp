#include "services/running/gateways/notification/notice_text.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <chrono>
#include <limits>

#include "platform/wire/message.h"

namespace cohort::services::gateways {
namespace {

using wire::Message;

constexpr const char* kAcknowledgeHint =
    "To acknowledge an alarm: cohort alarms acknowledge ALARM --by YOUR-NAME";

std::string moment(WallTime time) {
  const std::tm whole = fmt::gmtime(std::time_t{time.ns / 1'000'000'000});
  return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", whole);
}

std::string headline(const std::string& plant, const Notice& notice) {
  if (notice.alarms.size() == 1) return fmt::format("Plant {}: an alarm needs attention", plant);
  return fmt::format("Plant {}: {} alarms need attention", plant, notice.alarms.size());
}

std::string alarm_line(const NoticedAlarm& alarm) {
  return fmt::format("[{}] {} {} (since {}; {})", alarm.priority, alarm.source, alarm.text,
                     moment(alarm.raised), alarm.alarm);
}

std::string plain_text(const std::string& plant, const Notice& notice) {
  std::string text = headline(plant, notice) + ".\n\n";
  for (const NoticedAlarm& alarm : notice.alarms) text += alarm_line(alarm) + "\n";
  return text + "\n" + kAcknowledgeHint + "\n";
}

Message plain_json(const std::string& plant, const std::string& rule, const Notice& notice) {
  Message::List alarms;
  for (const NoticedAlarm& alarm : notice.alarms) {
    Message row;
    row.set("alarm", alarm.alarm).set("source", alarm.source).set("text", alarm.text);
    row.set("priority", int{alarm.priority}).set("raised_ns", alarm.raised.ns);
    alarms.push_back(std::move(row));
  }
  Message body;
  body.set("plant", plant).set("rule", rule).set("number", notice.number);
  body.set("text", plain_text(plant, notice)).set("alarms", std::move(alarms));
  return body;
}

std::string escape_for_slack(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    escaped += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
  }
  return escaped;
}

/// Wraps text in a code block, which disables markup. Code blocks have no escape character, so
/// zero-width spaces keep the text from closing the block or forming a mention.
std::string code_block(const std::string& text) {
  std::string block = "```\n";
  for (const char c : text) {
    block += c;
    if (c == '`' || c == '<') block += "\u200b";
  }
  return block + "```";
}

/// Builds a paragraph of an Adaptive Card. Unlike a TextBlock, a TextRun is not parsed as Markdown.
Message card_paragraph(const std::string& text, const char* weight = "Default") {
  Message run;
  run.set("type", "TextRun").set("text", text).set("weight", weight);
  return Message().set("type", "RichTextBlock").set("inlines", Message::List{run});
}

Message card_attachment(const std::string& plant, const Notice& notice) {
  Message::List body{card_paragraph(headline(plant, notice), "Bolder")};
  for (const NoticedAlarm& alarm : notice.alarms) body.push_back(card_paragraph(alarm_line(alarm)));
  body.push_back(card_paragraph(kAcknowledgeHint));
  Message card;
  card.set("type", "AdaptiveCard").set("version", "1.2").set("body", std::move(body));
  return Message()
      .set("contentType", "application/vnd.microsoft.card.adaptive")
      .set("content", std::move(card));
}

/// Returns a body size that is within the service's limit, however the service counts characters.
std::size_t max_body_bytes(NoticeFormat format) {
  if (format == NoticeFormat::kDiscord) return 2'000;
  if (format == NoticeFormat::kSlack || format == NoticeFormat::kGoogleChat) return 4'000;
  return format == NoticeFormat::kTeams ? 14'000 : std::numeric_limits<std::size_t>::max();
}

}  // namespace

std::string format_notice(const std::string& plant, const NotificationRule& rule,
                          const Notice& notice) {
  std::string text = plain_text(plant, notice);
  Message body;
  switch (rule.format) {
    case NoticeFormat::kPlain:
      if (!rule.command.empty()) return text;
      body = plain_json(plant, rule.name, notice);
      break;
    case NoticeFormat::kSlack:
      body.set("text", escape_for_slack(text)).set("mrkdwn", false);
      break;
    case NoticeFormat::kTeams:
      body = plain_json(plant, rule.name, notice);  // Custom workflows can use these fields.
      body.set("type", "message").set("attachments", Message::List{card_attachment(plant, notice)});
      break;
    case NoticeFormat::kGoogleChat:
      body.set("text", code_block(text));
      break;
    case NoticeFormat::kDiscord:
      body.set("content", code_block(text));
      body.set("allowed_mentions", Message().set("parse", Message::List()));
      break;
    case NoticeFormat::kEmail:
      return fmt::format(
          "Subject: {}\nMIME-Version: 1.0\nContent-Type: text/plain; charset=UTF-8\n"
          "Content-Transfer-Encoding: 8bit\nAuto-Submitted: auto-generated\n\n{}",
          headline(plant, notice), text);
  }
  return body.to_json();
}

std::vector<NoticedAlarm> fit_to_message(const std::string& plant, const NotificationRule& rule,
                                         std::vector<NoticedAlarm> alarms) {
  Notice notice{0, std::move(alarms)};
  while (notice.alarms.size() > 1 &&
         format_notice(plant, rule, notice).size() > max_body_bytes(rule.format)) {
    notice.alarms.pop_back();
  }
  return std::move(notice.alarms);
}

std::string key_of(const std::string& plant, const std::string& rule, const Notice& notice) {
  return fmt::format("{}/{}/{}/{}", plant, rule, notice.number, notice.alarms.front().raised.ns);
}

}  // namespace cohort::services::gateways

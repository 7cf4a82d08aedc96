#include "services/gateways/notification/notice_text.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <chrono>

#include "platform/wire/message.h"

namespace cohort::services::gateways {
namespace {

std::string moment(WallTime time) {
  const std::chrono::sys_seconds whole{std::chrono::seconds(time.ns / 1'000'000'000)};
  return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", whole);
}

}  // namespace

std::string text_of(const std::string& plant, const Notice& notice) {
  std::string text = notice.alarms.size() == 1 ? fmt::format(
                                                     "Plant {}: an alarm needs attention.\n"
                                                     "\n",
                                                     plant)
                                               : fmt::format(
                                                     "Plant {}: {} alarms need attention.\n"
                                                     "\n",
                                                     plant, notice.alarms.size());
  for (const NoticedAlarm& alarm : notice.alarms) {
    text += fmt::format("[{}] {} {} (since {}; {})\n", alarm.priority, alarm.source, alarm.text,
                        moment(alarm.raised), alarm.alarm);
  }
  return text +
         "\n"
         "To acknowledge an alarm: cohort alarms acknowledge ALARM --by YOUR-NAME\n";
}

std::string json_of(const std::string& plant, const std::string& rule, const Notice& notice) {
  wire::Message::List alarms;
  for (const NoticedAlarm& alarm : notice.alarms) {
    wire::Message row;
    row.set("alarm", alarm.alarm).set("source", alarm.source).set("text", alarm.text);
    row.set("priority", int{alarm.priority}).set("raised_ns", alarm.raised.ns);
    alarms.push_back(std::move(row));
  }
  wire::Message body;
  body.set("plant", plant).set("rule", rule).set("number", notice.number);
  body.set("text", text_of(plant, notice)).set("alarms", std::move(alarms));
  return body.to_json();
}

std::string key_of(const std::string& plant, const std::string& rule, const Notice& notice) {
  return fmt::format("{}/{}/{}/{}", plant, rule, notice.number, notice.alarms.front().raised.ns);
}

}  // namespace cohort::services::gateways

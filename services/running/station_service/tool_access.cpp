#include "services/running/station_service/tool_access.h"

#include <fmt/format.h>

#include <utility>

#include "platform/base/text.h"
#include "platform/task/one_shot.h"
#include "sensors/api.h"
#include "services/clients/station_service/messages.h"
#include "stations/manual_request.h"

namespace cohort::services::station_service {

bool is_tool_message(const client::Message& command) {
  const std::string name = command.text("command");
  return name == ToolMessage::kCommand || name == TerminalText::kCommand;
}

void post_station_notice(ServiceMember& member, const std::string& station, const std::string& name,
                         const std::string& text) {
  member.log(fmt::format("station {}: {}", station, text));
  for (const bool is_set : {true, false}) {
    client::Message body;
    body.set("station", station).set("name", name).set("text", text).set("set", is_set);
    member.post(sensors::protocol::kStationAlarm, std::move(body));
  }
}

task::Task<Result<client::Message>> execute_tool_message(ServiceMember* member,
                                                         stations::Equipment* tool,
                                                         client::Message command) {
  const std::string station = command.text("station");
  const bool is_text = command.text("command") == TerminalText::kCommand;
  const Result<stations::ManualRequest> request =
      is_text ? stations::terminal_request(command.text("text"))
              : stations::parse_manual_request(command.text("sml"), command.flag("modify"));
  if (!request) co_return std::unexpected(request.error());
  if (request->modifies) {
    // Posted first, so that a failover cannot hide a message that the tool has executed.
    const std::string who = command.has("who") ? " by " + command.text("who") : "";
    post_station_notice(*member, station, "manual-message",
                        fmt::format("manual message requested{}: {}", who, request->sml));
  }
  task::OneShot<Result<stations::ToolReply>> sent(member->process().scheduler());
  const bool is_supported = tool->send_request(
      *request, [sent](Result<stations::ToolReply> reply) mutable { sent.set(std::move(reply)); });
  if (!is_supported) co_return make_error(Errc::kRefused, station + " is not a SECS/GEM tool");
  const Result<stations::ToolReply> reply = co_await sent.wait();
  if (!reply) {
    const Errc code = reply.error().code;
    const bool is_unknown =
        code == Errc::kTimedOut || code == Errc::kOutcomeUnknown || code == Errc::kMalformed;
    co_return make_error(is_unknown ? Errc::kOutcomeUnknown : Errc::kRefused,
                         fmt::format("station {}: {}{}", station, reply.error().text,
                                     is_unknown ? "; the tool may have executed the message" : ""),
                         reply.error().cause);
  }
  if (is_text && !reply->rejection.empty()) {
    co_return make_error(Errc::kRefused, fmt::format("station {} did not display the text ({})",
                                                     station, reply->rejection));
  }
  const ToolMessageReply answer{station, cut_text(reply->sml, ToolMessageReply::kMaxSmlBytes),
                                reply->sml.size() > ToolMessageReply::kMaxSmlBytes,
                                reply->rejection};
  co_return wire::to_message(answer);
}

}  // namespace cohort::services::station_service

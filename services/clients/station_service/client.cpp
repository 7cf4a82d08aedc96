#include <fmt/format.h>

#include "platform/tools/group_rpc.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/station_service/api.h"

namespace cohort::services::station_service {

bool is_phase(std::string_view text) {
  return text == kBeforeAct || text == kAfterStart || text == kAfterCompletion ||
         text == kAfterReply;
}

std::vector<std::string> lots_of(const client::Message& message) {
  std::vector<std::string> names;
  for (const client::Message& row : message.list("lots")) names.push_back(row.text("name"));
  return names;
}

client::Message::List to_lots(const std::vector<std::string>& names) {
  client::Message::List rows;
  for (const std::string& name : names) {
    client::Message row;
    row.set("name", name);
    rows.push_back(std::move(row));
  }
  return rows;
}

task::Task<Result<void>> arm_drill(client::Process& process, std::string group, std::string phase) {
  client::Message change;
  change.set("change", "drill").set("phase", phase);
  const Result<client::Message> answer =
      co_await operators::change_service(process, group, kUpdateEntry, std::move(change));
  if (!answer) co_return std::unexpected(answer.error());
  if (phase != "none" && !answer->flag("armed")) {
    co_return make_error(Errc::kRefused, fmt::format("'{}' was started without --drills", group));
  }
  co_return Result<void>{};
}

task::Task<Result<client::Message>> call_recipe_entry(client::Process& process, std::string group,
                                                      client::Message question) {
  const Result<client::GroupView> view = co_await process.look_up(group);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.order = client::Order::kTotal;
  auto replies =
      co_await tools::call(process, std::move(to), kRecipeEntry, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  co_return std::move(replies->front().message);
}

namespace {

/// Through the service operators, if the plant has it.
task::Task<Result<client::Message>> tell_station(client::Process& process, std::string group,
                                                 client::Message command,
                                                 operators::Person person) {
  std::optional<Result<client::Message>> through =
      co_await operators::command(process, group, command, person);
  if (through) co_return std::move(*through);
  co_return co_await call_recipe_entry(process, std::move(group), std::move(command));
}

task::Task<Result<client::Message>> tell_tool(client::Process& process, std::string group,
                                              client::Message command, operators::Person person) {
  Result<client::Message> answer =
      co_await tell_station(process, std::move(group), std::move(command), std::move(person));
  if (answer && !answer->flag("ok")) co_return std::unexpected(operators::refusal_of(*answer));
  co_return answer;
}

}  // namespace

task::Task<Result<client::Message>> send_message(client::Process& process, std::string group,
                                                 const ToolMessage& request,
                                                 operators::Person person) {
  client::Message command = wire::to_message(request);
  command.set("command", ToolMessage::kCommand);
  return tell_tool(process, std::move(group), std::move(command), std::move(person));
}

task::Task<Result<client::Message>> display_text(client::Process& process, std::string group,
                                                 const TerminalText& request,
                                                 operators::Person person) {
  client::Message command = wire::to_message(request);
  command.set("command", TerminalText::kCommand);
  return tell_tool(process, std::move(group), std::move(command), std::move(person));
}

task::Task<Result<stations::LogPage>> read_messages(client::Process& process, ProcessId member,
                                                    stations::LogFilter filter) {
  client::Message question = wire::to_message(filter);
  question.set("question", kMessagesQuestion);
  client::Destinations to;
  to.processes.push_back(member);
  tools::CallOptions options;
  options.timeout = seconds(2);
  const auto replies =
      co_await tools::call(process, std::move(to), kReadEntry, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  const client::Message& answer = replies->front().message;
  if (answer.has("error")) {
    co_return make_error(Errc::kRefused, "it keeps no message log; upgrade its host");
  }
  co_return wire::from_message<stations::LogPage>(answer);
}

task::Task<Result<client::Message>> ask_recipe(client::Process& process, std::string group,
                                               const RecipeQuery& request) {
  return call_recipe_entry(process, std::move(group), wire::to_message(request));
}

task::Task<Result<client::Message>> download_recipe(client::Process& process, std::string group,
                                                    const RecipeDownload& request,
                                                    operators::Person person) {
  client::Message command = wire::to_message(request);
  command.set("command", "download-recipe");
  return tell_station(process, std::move(group), std::move(command), std::move(person));
}

task::Task<Result<client::Message>> decide_carrier(client::Process& process, std::string group,
                                                   const CarrierDecision& request,
                                                   operators::Person person) {
  client::Message command = wire::to_message(request);
  command.set("command", "decide-carrier");
  return tell_station(process, std::move(group), std::move(command), std::move(person));
}

task::Task<Result<void>> change(client::Process& process, std::string group,
                                client::Message change) {
  const Result<client::Message> answer = co_await operators::change_service(
      process, std::move(group), kUpdateEntry, std::move(change));
  if (!answer) co_return std::unexpected(answer.error());
  co_return Result<void>{};
}

task::Task<Result<client::Message>> ask(client::Process& process, std::string group,
                                        client::Message question) {
  return operators::read_service(process, std::move(group), kReadEntry, std::move(question));
}

}  // namespace cohort::services::station_service

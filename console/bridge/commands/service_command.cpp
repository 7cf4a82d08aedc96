#include "console/bridge/commands/service_command.h"

#include "console/bridge/convert/plant_reading.h"
#include "console/models/operations/form_fields.h"
#include "platform/client/adapters/loop.h"
#include "services/clients/commands/client.h"
#include "services/clients/recorder/api.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::console {

namespace {

namespace commands = services::commands;
namespace operators = services::operators;
namespace remote = services::remote_execution;

commands::Request requestOf(const CommandDraft& draft, const QString& reason,
                            const operators::Person& person) {
  commands::Request request;
  request.command = &commandOf(draft.action);
  request.arguments = argumentsOf(draft, reason.isEmpty() ? defaultReason(draft.action) : reason);
  request.person = person.seeing(draft.seen.toStdString());
  request.now = client::Loop::wall_now();
  if (draft.requestId != 0) request.id = draft.requestId;
  return request;
}

/// Starts, stops or kills a member.
task::Task<Result<remote::Started>> controlMember(client::Process& process, CommandDraft draft,
                                                  operators::Person person) {
  const SiteId site{static_cast<std::uint16_t>(draft.site)};
  const std::string target = draft.target.toStdString();
  const operators::Person looking = person.seeing("view " + std::to_string(draft.viewSeen));
  if (draft.action == CommandAction::kStart) {
    co_return co_await remote::start(process, site, target, looking);
  }
  if (draft.action == CommandAction::kStop) {
    co_return co_await remote::stop(process, site, target, looking);
  }
  co_return co_await remote::signal(process, site, target, "KILL", looking);
}

}  // namespace

QList<std::pair<CommandAction, QString>> refusalsFor(operators::Roles roles) {
  QList<std::pair<CommandAction, QString>> refusals;
  for (const catalog::Command& command : catalog::all_commands()) {
    if (command.console == catalog::Form::kNone) continue;
    const Result<void> allowed = operators::check_roles(roles, command.service, command.message);
    if (!allowed) refusals.append({actionOf(command), textFrom(allowed.error().text)});
  }
  return refusals;
}

task::Task<Result<client::Message>> give(client::Process& process, CommandDraft draft,
                                         std::string reason, std::string user,
                                         operators::Person person) {
  if (draft.action == CommandAction::kSignShiftNote) {
    const services::recorder::ShiftNote note{user, draft.target.toStdString()};
    co_return co_await services::recorder::sign_note(process, note, person);
  }
  if (isMemberAction(draft.action)) {
    const Result<remote::Started> done = co_await controlMember(process, draft, person);
    if (!done) co_return std::unexpected(done.error());
    co_return wire::to_message(*done);
  }
  commands::Request request = requestOf(draft, toQString(reason), person);
  request.who = user;
  co_return co_await commands::send(process, std::move(request));
}

task::Task<Foresight> foresee(client::Process& process, CommandDraft draft) {
  Foresight foresight;
  foresight.act = actId(draft);
  if (draft.action == CommandAction::kStart) {
    // Views show what a start does to the service, but not whether the host can start anything.
    const SiteId site{static_cast<std::uint16_t>(draft.site)};
    const auto programs = co_await remote::list(process, site);
    if (!programs) foresight.refusal = textFrom(programs.error().text);
  }
  // The user enters the reason last, and the effect does not depend on it.
  commands::Request request = requestOf(draft, QStringLiteral("preview"), {});
  const catalog::Command& command = *request.command;
  // A track-in or track-out takes a reason only as a late entry.
  const catalog::Field* const time = command.field_of_type(catalog::FieldType::kEventTime);
  if (time != nullptr && time->name == "at" && !request.arguments.contains(time->name))
    request.arguments.erase("reason");
  if (command.fields.empty() || !catalog::check_presence(command, request.arguments)) {
    co_return foresight;
  }
  const Result<commands::Preview> preview = co_await commands::preview(process, std::move(request));
  if (!preview) {
    foresight.refusal = textFrom(preview.error().text);
    co_return foresight;
  }
  foresight.consequence = textFrom(preview->consequence);
  foresight.seen = textFrom(preview->seen);
  foresight.changed = textFrom(preview->changed);
  co_return foresight;
}

}  // namespace cohort::console

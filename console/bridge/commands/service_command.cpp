#include "console/bridge/commands/service_command.h"

#include "console/bridge/commands/lot_command.h"
#include "console/bridge/convert/plant_reading.h"
#include "platform/client/adapters/loop.h"
#include "services/alarms/api.h"
#include "services/playback/events.h"
#include "services/recorder/api.h"
#include "services/remote_execution/api.h"
#include "services/scheduling/api.h"

namespace cohort::console {

namespace {

namespace alarms = services::alarms;
namespace operators = services::operators;
namespace remote = services::remote_execution;
namespace scheduling = services::scheduling;

static_assert(std::size_t(CommandAction::kCompletePm) + 1 == services::playback::kActionCount);

services::playback::CommandName wordsFor(CommandAction action) {
  return services::playback::command_of(std::size_t(action));
}

services::dispatch::Command floorChange(const CommandDraft& draft, std::string reason) {
  namespace dispatch = services::dispatch;
  using dispatch::EquipmentState;
  const std::string target = draft.target.toStdString();
  if (reason.empty()) reason = "from the console";
  if (auto about_lots = lotCommand(draft, reason)) return std::move(*about_lots);
  if (draft.action == CommandAction::kSetStationDown) {
    const EquipmentState down =
        draft.isUnscheduled ? EquipmentState::kUnscheduledDown : EquipmentState::kScheduledDown;
    return dispatch::SetStation{target, down, reason};
  }
  if (draft.action == CommandAction::kSetStationStandby) {
    return dispatch::SetStation{target, EquipmentState::kStandby, reason};
  }
  if (draft.action == CommandAction::kTakeVehicleOut) {
    return dispatch::SetVehicleLevel{target, "respected"};
  }
  return dispatch::SetVehicleLevel{target, "utilized"};
}

/// `user`: the name to record without a log-in.
alarms::AlarmChange alarmChange(const CommandDraft& draft, const std::string& reason,
                                const std::string& user) {
  alarms::AlarmChange change{wordsFor(draft.action).command, draft.target.toStdString(), user};
  change.at = client::Loop::wall_now();
  if (draft.action != CommandAction::kShelveAlarm) return change;
  change.reason = reason;
  change.until = {change.at.ns + Duration(std::chrono::minutes(draft.count)).count()};
  return change;
}

/// As the answers of the other services.
Result<client::Message> inWords(const Result<remote::Started>& done) {
  if (!done) return std::unexpected(done.error());
  return wire::to_message(*done);
}

}  // namespace

QList<std::pair<CommandAction, QString>> refusalsFor(operators::Roles roles) {
  QList<std::pair<CommandAction, QString>> refusals;
  for (std::size_t number = 0; number < services::playback::kActionCount; ++number) {
    const auto action = CommandAction(number);
    const auto [service, command] = wordsFor(action);
    const Result<void> allowed = operators::check_roles(roles, service, command);
    if (!allowed) refusals.append({action, textFrom(allowed.error().text)});
  }
  return refusals;
}

task::Task<Result<client::Message>> give(client::Process& process, CommandDraft draft,
                                         std::string reason, std::string user,
                                         operators::Person person) {
  const SiteId site{static_cast<std::uint16_t>(draft.site)};
  const std::string target = draft.target.toStdString();
  const operators::Person looking = draft.site != 0
                                        ? person.seeing("view " + std::to_string(draft.viewSeen))
                                        : person.seeing(draft.seen.toStdString());
  switch (draft.action) {
    case CommandAction::kStart:
      co_return inWords(co_await remote::start(process, site, target, looking));
    case CommandAction::kStop:
      co_return inWords(co_await remote::stop(process, site, target, looking));
    case CommandAction::kKill:
      co_return inWords(co_await remote::signal(process, site, target, "KILL", looking));
    case CommandAction::kReleaseLots:
    case CommandAction::kHoldLot:
    case CommandAction::kResumeLot:
    case CommandAction::kCancelLot:
    case CommandAction::kSetStationDown:
    case CommandAction::kSetStationStandby:
    case CommandAction::kTakeVehicleOut:
    case CommandAction::kBringVehicleBack:
    case CommandAction::kExpediteLot:
    case CommandAction::kSendLotBack:
    case CommandAction::kResolveLot:
    case CommandAction::kSplitLot:
    case CommandAction::kMergeLots:
    case CommandAction::kScrapWafers:
      break;
    case CommandAction::kTakeHostOut:
    case CommandAction::kBringHostBack:
    case CommandAction::kMoveService:
    case CommandAction::kSpreadService:
      co_return make_error(Errc::kInvalidArgument,
                           "internal error: host commands must use runHostCommand()");
    case CommandAction::kSkipStep:
    case CommandAction::kDedicateLot:
    case CommandAction::kQualifyTool:
    case CommandAction::kCompletePm:
      co_return make_error(Errc::kInvalidArgument,
                           "internal error: the console cannot send this command");
    case CommandAction::kSignShiftNote: {
      const services::recorder::ShiftNote note{user, target};
      co_return co_await services::recorder::sign_note(process, note, person);
    }
    case CommandAction::kAcknowledgeAlarm:
    case CommandAction::kShelveAlarm:
    case CommandAction::kUnshelveAlarm:
      co_return co_await alarms::command(process, alarmChange(draft, reason, user), looking);
  }
  co_return co_await scheduling::command(process, floorChange(draft, reason), looking);
}

namespace {

/// Views say what a start does to the service, but not whether the host can start anything.
task::Task<std::optional<Foresight>> foreseeStart(client::Process& process, CommandDraft draft) {
  const SiteId site{static_cast<std::uint16_t>(draft.site)};
  const auto programs = co_await remote::list(process, site);
  Foresight foresight;
  foresight.act = actId(draft);
  if (!programs) foresight.refusal = textFrom(programs.error().text);
  co_return foresight;
}

}  // namespace

task::Task<std::optional<Foresight>> foresee(client::Process& process, CommandDraft draft) {
  if (draft.action == CommandAction::kStart) co_return co_await foreseeStart(process, draft);
  // Views say all of members, and alarms are what they are.
  if (wordsFor(draft.action).service != std::string_view(scheduling::kGroup))
    co_return std::nullopt;
  scheduling::Foresight::Question question;
  question.change = scheduling::message_of(floorChange(draft, {}));
  if (!draft.seen.isEmpty()) question.change.set("seen", draft.seen.toStdString());
  const auto answer = co_await scheduling::ask<scheduling::Foresight>(process, std::move(question));
  Foresight foresight;
  foresight.act = actId(draft);
  if (!answer) {
    foresight.refusal = textFrom(answer.error().text);
    co_return foresight;
  }
  foresight.consequence = textFrom(answer->consequence);
  foresight.seen = textFrom(answer->seen);
  foresight.changed = textFrom(answer->changed);
  co_return foresight;
}

}  // namespace cohort::console

#include <fmt/chrono.h>

#include "services/alarms/api.h"
#include "services/gate/service_call.h"

namespace cohort::services::alarms {

std::string sight_of(const AlarmRow& alarm) {
  constexpr std::int64_t kNsPerMs = 1'000'000;
  const std::int64_t raised_ms = alarm.raised.ns / kNsPerMs;
  return fmt::format("{} since {:%F %T}.{:03} UTC", alarm.state,
                     fmt::gmtime(std::time_t{raised_ms / 1000}), raised_ms % 1000);
}

task::Task<Result<client::Message>> command(client::Process& process, AlarmChange change,
                                            operators::Person person) {
  for (const auto& [what, text] :
       {std::pair("the name", &change.who), std::pair("the reason", &change.reason)}) {
    const Result<void> sound = operators::check_length(what, *text, kMaxTextBytes);
    if (!sound) co_return std::unexpected(sound.error());
  }
  co_return co_await operators::command_service(process, kGroup, kUpdateEntry,
                                                wire::to_message(change), std::move(person),
                                                tools::UpdateMode::kDurable);
}

task::Task<Result<Alarms>> ask(client::Process& process) {
  return operators::ask_service(process, kGroup, kReadEntry, AlarmsQuery{});
}

}  // namespace cohort::services::alarms

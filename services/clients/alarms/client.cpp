#include <fmt/chrono.h>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/clients/alarms/api.h"
#include "services/clients/alarms/legacy_sight.h"
#include "services/clients/operators/service_call.h"

namespace cohort::services::alarms {

std::string sight_of(const AlarmRow& alarm) {
  constexpr std::int64_t kNsPerMs = 1'000'000;
  const std::int64_t raised_ms = alarm.raised.ns / kNsPerMs;
  return fmt::format("{} since {:%F %T}.{:03} UTC", alarm.state,
                     fmt::gmtime(std::time_t{raised_ms / 1000}), raised_ms % 1000);
}

std::string to_legacy_sight(const std::string& sight) {
  const std::size_t start = sight.find(" since ");
  if (start == std::string::npos) return sight;
  std::tm utc{};
  const char* const rest = strptime(&sight[start], " since %F %T", &utc);
  if (rest == nullptr) return sight;
  return fmt::format("{} since {:%F %T}{}", sight.substr(0, start), fmt::localtime(timegm(&utc)),
                     rest);
}

task::Task<Result<client::Message>> command(client::Process& process, AlarmChange change,
                                            operators::Person person) {
  for (const auto& [what, text] :
       {std::pair("the name", &change.who), std::pair("the reason", &change.reason)}) {
    const Result<void> sound = operators::check_length(what, *text, kMaxTextBytes);
    if (!sound) co_return std::unexpected(sound.error());
  }
  if (!person.seen().empty() || !change.seen.empty()) {
    const FeatureSet features = co_await tools::plant_features(process);
    if (!features.has(feature::kUtcSights)) {
      person = person.seeing(to_legacy_sight(person.seen()));
      change.seen = to_legacy_sight(change.seen);
    }
  }
  co_return co_await operators::command_service(process, kGroup, kUpdateEntry,
                                                wire::to_message(change), std::move(person),
                                                tools::UpdateMode::kDurable);
}

task::Task<Result<Alarms>> ask(client::Process& process) {
  return operators::ask_service(process, kGroup, kReadEntry, AlarmsQuery{});
}

}  // namespace cohort::services::alarms

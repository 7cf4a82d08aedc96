// cohort-alarm-notification: notifies people outside of the plant of its alarms.
#include "services/programs/app/member_main.h"
#include "services/running/gateways/adapters/world_messenger.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/notification/service.h"

namespace {

using namespace cohort;
using namespace cohort::services::gateways;
using services::app::Member;

Result<Member<AlarmNotification>> make(client::Host& host, services::MemberOptions member) {
  auto rules = read_gateway_table(host.plant().path, &Gateways::notification, "notification");
  if (!rules) return std::unexpected(rules.error());
  AlarmNotification::Options options;
  options.member = std::move(member);
  options.plant = host.plant().plant.name;
  options.rules = std::move(*rules);
  const auto messenger = std::make_shared<WorldMessenger>(host.loop().runtime(), host.scheduler());
  return Member(std::make_unique<AlarmNotification>(host.process(), std::move(options), *messenger),
                messenger);
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<AlarmNotification>(
      argc, argv, kNotificationGroup,
      "Sends the plant's alarms by webhook or email until they are acknowledged.", make);
}

// cohort-alarms: the alarm service's member at one site.
#include "services/programs/app/member_main.h"
#include "services/running/alarms/service.h"

int main(int argc, char** argv) {
  using namespace cohort;
  using services::alarms::AlarmService;
  return services::app::run_member<AlarmService>(
      argc, argv, services::alarms::kGroup,
      "Runs the alarm service at one site. Each alarm is kept until it is cleared and "
      "acknowledged, even if all members fail.",
      [](client::Host& host, services::MemberOptions member) {
        return std::make_unique<AlarmService>(host.process(), std::move(member),
                                              services::app::minimums_of(host.plant()));
      });
}

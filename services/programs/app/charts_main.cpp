// cohort-charts: the charts service's member at one site.
#include "services/programs/app/member_main.h"
#include "services/running/charts/service.h"

int main(int argc, char** argv) {
  using namespace cohort;
  using services::charts::ChartService;
  return services::app::run_member<ChartService>(
      argc, argv, services::charts::kGroup,
      "Runs the charts service at one site. The service checks each run against the saved control "
      "charts, raises alarms and holds lots.",
      [](client::Host& host, services::MemberOptions member) {
        return std::make_unique<ChartService>(host.process(), std::move(member),
                                              sensors::Client(&host.process()));
      });
}

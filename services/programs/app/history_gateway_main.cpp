// cohort-history-gateway: answers Grafana out of the plant's history at one site.
#include "sensors/zone/time_zone.h"
#include "services/programs/app/member_main.h"
#include "services/programs/app/web_door.h"
#include "services/running/gateways/adapters/http_target.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/history/gateway.h"

namespace {

using namespace cohort;
using namespace cohort::services::gateways;
using Web = services::app::WebMember<HistoryGateway>;

/// Grafana's setting "HTTP method: POST" sends what GET has in its target as a form.
void read_form(HttpRequest& request) {
  HttpRequest form;
  if (!request.body.empty() && read_target("/?" + request.body, form)) {
    request.query.merge(form.query);
  }
}

Result<services::app::Member<Web>> make(client::Host& host, services::MemberOptions member) {
  const auto settings = read_gateway_table(host.plant().path, &Gateways::history, "history");
  if (!settings) return std::unexpected(settings.error());
  HistoryGateway::Options options;
  options.member = std::move(member);
  options.zones = [](const std::string& name) { return find_zone(name); };
  return std::make_unique<Web>(host, *settings, std::move(options), "/query", read_form);
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<Web>(
      argc, argv, kHistoryGatewayGroup,
      "Serves the plant's sensor history to Grafana, as an InfluxDB data source.", make);
}

// cohort-mes-gateway: answers a MES over HTTP at one site.
#include "services/programs/app/member_main.h"
#include "services/programs/app/plant_calendar.h"
#include "services/programs/app/web_door.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/secrets/secret_file.h"

namespace {

using namespace cohort;
using namespace cohort::services::gateways;
using Web = services::app::WebMember<MesGateway>;

Result<services::app::Member<Web>> make(client::Host& host, services::MemberOptions member) {
  const auto settings = read_gateway_table(host.plant().path, &Gateways::mes, "mes");
  if (!settings) return std::unexpected(settings.error());
  auto password = read_secret(settings->password_file);
  if (!password) return std::unexpected(password.error());
  MesGateway::Options options;
  options.member = std::move(member);
  options.minimums = services::app::minimums_of(host.plant());
  options.calendar = services::app::read_calendar(host.plant());
  options.user = settings->user;
  options.password = std::move(*password);
  return std::make_unique<Web>(host, *settings, std::move(options), "/v1");
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<Web>(argc, argv, kMesGroup,
                                        "Serves lots, stations and alarms to an MES over HTTP at "
                                        "one site; /v1/openapi.json describes the API.",
                                        make);
}

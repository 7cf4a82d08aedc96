// cohort-mes-gateway: answers a MES and browser terminals over HTTP at one site.
#include "platform/config/time_zone.h"
#include "services/programs/app/member_main.h"
#include "services/programs/app/terminal_member.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/secrets/secret_file.h"

namespace {

using namespace cohort;
using namespace cohort::services::gateways;

/// The member, with or without the terminal.
struct Web {
  std::function<task::Task<Result<void>>()> start;
};

template <typename Gateway>
services::app::Member<Web> as_member(std::shared_ptr<Gateway> gateway) {
  return std::make_unique<Web>(std::bind_front(&Gateway::start, std::move(gateway)));
}

Result<services::catalog::Calendar> read_calendar(const config::PlantFile& plant) {
  std::string zone;
  const auto read = config::read_plant_file(plant.path, config::time_zone_reader(zone));
  if (!read) return std::unexpected(read.error());
  auto calendar = services::catalog::Calendar::in_zone(zone);
  if (calendar) return calendar;
  return make_error(Errc::kInvalidArgument,
                    "plant.time_zone '" + zone + "' is unknown; allowed: " + calendar.error().text);
}

Result<services::app::Member<Web>> make(client::Host& host, services::MemberOptions member) {
  const auto settings = read_gateway_table(host.plant().path, &Gateways::mes, "mes");
  if (!settings) return std::unexpected(settings.error());
  auto password = read_secret(settings->password_file);
  if (!password) return std::unexpected(password.error());
  MesGateway::Options options;
  options.member = std::move(member);
  options.minimums = services::app::minimums_of(host.plant());
  options.calendar = read_calendar(host.plant());
  options.user = settings->user;
  options.password = std::move(*password);
  if (!settings->has_terminal) {
    return as_member(std::make_shared<services::app::WebMember<MesGateway>>(
        host, *settings, std::move(options), "/v1"));
  }
  auto terminal = services::app::TerminalMember::create(host, *settings, std::move(options));
  if (!terminal) return std::unexpected(terminal.error());
  return as_member<services::app::TerminalMember>(std::move(*terminal));
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<Web>(argc, argv, kMesGroup,
                                        "Serves lots, stations and alarms to an MES over HTTP at "
                                        "one site; /v1/openapi.json describes the API.",
                                        make);
}

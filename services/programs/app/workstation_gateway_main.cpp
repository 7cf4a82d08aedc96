// cohort-workstation-gateway: connects remote consoles and commands to one site. It is a separate
// process so that network load on its port cannot delay the daemon's heartbeats.
#include "platform/base/feature_table.h"
#include "platform/config/workstations.h"
#include "platform/tools/plant_level.h"
#include "services/clients/authorization/workstation.h"
#include "services/programs/app/member_main.h"
#include "services/running/gateways/adapters/workstation_server.h"

namespace {

using namespace cohort;

class WorkstationGateway {
 public:
  WorkstationGateway(client::Host& host, services::MemberOptions options,
                     const config::GatewayEndpoint& endpoint)
      : process_(host.process()),
        member_(process_, std::move(options), {}),
        server_(host.loop().runtime(),
                {.plant = host.plant().plant.name,
                 .site = host.site().number,
                 .endpoint = {endpoint.address, endpoint.port},
                 .tls_directory = host.plant().plant.tls_directory,
                 .daemon_socket = config::socket_path(host.plant(), host.site().number),
                 .check_ready = [this] { return check_ready(); },
                 .log = [this](const std::string& text) { member_.log(text); }}) {}

  task::Task<Result<GroupId>> start() {
    const FeatureSet features = co_await tools::plant_features(process_);
    is_enabled_ = features.has(feature::kWorkstations);
    const Result<void> listening = server_.listen();
    if (!listening) co_return std::unexpected(listening.error());
    process_.scheduler().spawn(await_upgrade());
    co_return co_await member_.join();
  }

 private:
  task::Task<void> await_upgrade() {
    is_enabled_ = co_await tools::until_plant_has(process_, feature::kWorkstations);
  }

  Result<void> check_ready() const {
    if (!process_.may_act()) {
      return make_error(Errc::kNotServing, "the site is not serving (no quorum)");
    }
    if (is_enabled_) return {};
    return make_error(Errc::kVersion, "workstations cannot connect until all hosts are upgraded");
  }

  client::Process& process_;
  bool is_enabled_ = false;
  services::ServiceMember member_;
  services::workstation::Server server_;
};

Result<services::app::Member<WorkstationGateway>> make(client::Host& host,
                                                       services::MemberOptions member) {
  const auto endpoint = config::read_gateway_endpoint(host.plant(), host.site().number);
  if (!endpoint) return std::unexpected(endpoint.error());
  return std::make_unique<WorkstationGateway>(host, std::move(member), *endpoint);
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<WorkstationGateway>(
      argc, argv, config::kWorkstationGateway,
      "Accepts TLS connections from consoles and commands on workstations.", make);
}

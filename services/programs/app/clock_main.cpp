// cohort-clock: the member of the plant's clock at one site.
#include <openssl/rand.h>

#include <array>
#include <bit>

#include "platform/net/runtime.h"
#include "sensors/clock/adapters/clock_page.h"
#include "sensors/clock/adapters/host_clock.h"
#include "services/clients/clock/api.h"
#include "services/programs/app/clock_ports.h"
#include "services/programs/app/member_main.h"
#include "services/running/clock/service.h"
#include "services/running/clock/time_servers.h"

namespace cohort::services::app {

namespace {

/// The host's kernel, if its clock is synchronised.
void ask_kernel(cohort::clock::KernelClock& kernel, cohort::clock::ClusterClock& reference) {
  const auto told = cohort::clock::kernel_time();
  const auto time = told ? kernel.take(*told) : std::nullopt;
  if (!time) return;
  reference.set_sources({0}, false);
  reference.hear(0, *time, told->at);
}

/// Hard to guess, so that no other host can answer in the server's place.
std::uint64_t random_number() {
  std::array<unsigned char, 8> bytes{};
  RAND_bytes(bytes.data(), static_cast<int>(bytes.size()));
  return std::bit_cast<std::uint64_t>(bytes);
}

class ClockProgram {
 public:
  static Result<Member<ClockProgram>> make(client::Host& host, MemberOptions member) {
    auto servers = sensors::read_time_server_file(host.plant().path);
    if (!servers) return std::unexpected(servers.error());
    auto page =
        cohort::clock::ClockPage::open(config::clock_path(host.plant(), host.site().number));
    if (!page) return std::unexpected(page.error());
    std::unique_ptr<ClockProgram> program(
        new ClockProgram(host, std::move(member), std::move(*servers), std::move(*page)));
    auto port = ClockPort::open(host.loop().runtime(), host.site().address, host.site().port,
                                [service = &program->service_](const clock::Packet& packet) {
                                  return service->take(packet);
                                });
    if (!port) return std::unexpected(port.error());
    program->port_ = std::move(*port);
    if (!program->servers_.empty()) program->ask_servers(host);
    program->port_->key = [service = &program->service_]() -> const Bytes& {
      return service->key();
    };
    return Member(std::move(program));
  }

  task::Task<Result<void>> start() {
    const Result<void> started = co_await service_.start();
    if (started) tick();
    co_return started;
  }

 private:
  ClockProgram(client::Host& host, MemberOptions member, std::vector<sensors::TimeServer> servers,
               cohort::clock::ClockPage page)
      : servers_(std::move(servers)),
        page_(std::move(page)),
        service_(host.process(), std::move(member), surroundings(host), page_.published()),
        alarm_(host.loop().runtime(), [this] { tick(); }) {}

  clock::Surroundings surroundings(client::Host& host) {
    clock::Surroundings surroundings;
    surroundings.address = host.site().address;
    surroundings.port = host.site().port;
    surroundings.key.resize(32);
    RAND_bytes(surroundings.key.data(), static_cast<int>(surroundings.key.size()));
    surroundings.seed = random_number();
    surroundings.host_time = cohort::clock::host_time;
    for (const sensors::TimeServer& server : servers_) {
      surroundings.servers.push_back("time server " + server.address + " port " +
                                     std::to_string(server.port));
    }
    // The host's own clock follows the same servers, most likely: it would count them twice.
    if (servers_.empty()) {
      surroundings.ask_reference = [this](cohort::clock::ClusterClock& reference) {
        ask_kernel(kernel_, reference);
      };
    }
    surroundings.publish = [this](const cohort::clock::Reckoning& known) { page_.publish(known); };
    return surroundings;
  }

  void ask_servers(client::Host& host) {
    const auto take = [this, &host](std::size_t server, ByteView packet) {
      const std::string refused =
          asked_->take(server, packet, cohort::clock::host_time(), service_.reference());
      if (refused.empty()) return;
      host.log(client::LogLevel::kWarning,
               "time server " + servers_.at(server).address + " " + refused);
    };
    server_port_.emplace(host.loop().runtime(), servers_, take);
    asked_.emplace(server_port_->addresses(), Rng(random_number()));
  }

  void tick() {
    if (asked_) {
      for (const clock::TimeServers::Asked& each : asked_->tick(cohort::clock::host_time())) {
        server_port_->send(each.server, each.packet);
      }
    }
    for (const clock::ClockService::Sent& sent : service_.tick()) {
      port_->send(sent.address, sent.port, sent.packet);
    }
    alarm_.set_in(cohort::clock::Member::kPeriod);
  }

  std::vector<sensors::TimeServer> servers_;
  cohort::clock::KernelClock kernel_;
  cohort::clock::ClockPage page_;
  clock::ClockService service_;
  std::unique_ptr<ClockPort> port_;
  std::optional<clock::TimeServers> asked_;
  std::optional<TimeServerPort> server_port_;
  net::Alarm alarm_;
};

}  // namespace

}  // namespace cohort::services::app

int main(int argc, char** argv) {
  using cohort::services::app::ClockProgram;
  return cohort::services::app::run_member<ClockProgram>(
      argc, argv, cohort::services::clock::kGroup,
      "Runs the plant clock at one site. Synchronizes with the other members and gives local "
      "processes an interval that contains the true time.",
      ClockProgram::make);
}

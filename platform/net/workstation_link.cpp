#include "platform/net/workstation_link.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/net/dial.h"
#include "platform/net/listener.h"
#include "platform/net/tls.h"
#include "platform/wire/workstation_protocol.h"

namespace cohort::net {

namespace {

constexpr Duration kGatewayConnectTimeout = seconds(2);
constexpr int kMaxMissedHeartbeats = 5;
constexpr std::string_view kCertificateRejected = "this workstation's certificate was rejected";

class WorkstationLink final : public wire::ClientLink {
 public:
  WorkstationLink(Runtime& runtime, WorkstationLinkSettings settings, std::shared_ptr<Tls> tls,
                  const Dial::Tcp::endpoint& gateway)
      : runtime_(runtime),
        settings_(std::move(settings)),
        tls_(std::move(tls)),
        watchdog_(runtime, [this] { check_heartbeat(); }),
        dial_(runtime, {}, gateway, kGatewayConnectTimeout,
              std::bind_front(&WorkstationLink::on_dialled, this)) {}
  ~WorkstationLink() override {
    if (connection_) connection_->close();
  }

  void send(Bytes record) override {
    if (state_ == State::kConnecting) append_frame(pending_, record);
    if (state_ == State::kOpen) connection_->send(record);
  }
  MonotonicTime now() const override { return Runtime::now(); }
  /// A workstation needs no lease, because it joins no group and no process takes over its work.
  MonotonicTime lease_until() const override {
    return state_ == State::kOpen ? kNever : MonotonicTime{};
  }

 private:
  enum class State { kConnecting, kOpen, kClosed };

  void on_dialled(DialOutcome outcome, Dial::Tcp::socket socket, const std::string& reason) {
    if (outcome != DialOutcome::kConnected) {
      return close(reason + "; check that workstation-gateway is running, and check the firewall");
    }
    boost::system::error_code ignored;
    socket.set_option(Dial::Tcp::no_delay(true), ignored);
    connection_ = FrameConnection::make(runtime_, FrameConnection::Socket(std::move(socket)), {});
    tls_->secure(*connection_, SecureLayer::Side::kConnects);
    connection_->start({std::bind_front(&WorkstationLink::on_frame, this),
                        std::bind_front(&WorkstationLink::on_disconnected, this),
                        {}});
    watchdog_.set_in(wire::kGatewayHeartbeatInterval);
  }

  void on_frame(const Bytes& frame) {
    missed_heartbeats_ = 0;
    if (state_ == State::kConnecting) {
      const std::string expected = certificate_name(settings_.plant, settings_.site);
      if (const std::string name = connection_->peer_name(); name != expected) {
        return close(fmt::format("the certificate is for '{}' instead of '{}'", name, expected));
      }
      state_ = State::kOpen;
      connection_->send_framed(std::exchange(pending_, {}));
    }
    if (on_record && !std::ranges::equal(frame, wire::kGatewayHeartbeat)) on_record(frame);
  }

  void on_disconnected(const std::string& reason) {
    if (state_ == State::kOpen || !reason.contains(" alert ")) return close(reason);
    close(fmt::format("{} ({}); request a new bundle", kCertificateRejected, reason));
  }

  /// Counts intervals instead of measuring time, so that a pause of this process does not count
  /// against the gateway.
  void check_heartbeat() {
    if (++missed_heartbeats_ > kMaxMissedHeartbeats) return close("the host is not responding");
    watchdog_.set_in(wire::kGatewayHeartbeatInterval);
  }

  void close(const std::string& reason) {
    state_ = State::kClosed;
    watchdog_.cancel();
    if (connection_) connection_->close();
    const wire::Endpoint& gateway = settings_.gateway;
    if (on_closed) on_closed(fmt::format("{} port {}: {}", gateway.address, gateway.port, reason));
  }

  Runtime& runtime_;
  WorkstationLinkSettings settings_;
  std::shared_ptr<Tls> tls_;
  State state_ = State::kConnecting;
  Bytes pending_;  ///< Frames queued until the gateway is authenticated.
  int missed_heartbeats_ = 0;
  std::shared_ptr<FrameConnection> connection_;
  Alarm watchdog_;
  Dial dial_;
};

}  // namespace

Result<std::unique_ptr<wire::ClientLink>> connect_workstation(Runtime& runtime,
                                                              WorkstationLinkSettings settings) {
  auto tls = Tls::open_workstation(settings.tls_directory, settings.plant);
  if (!tls) return std::unexpected(tls.error());
  const auto gateway = to_tcp(settings.gateway);
  if (!gateway) return std::unexpected(gateway.error());
  return std::make_unique<WorkstationLink>(runtime, std::move(settings), std::move(*tls), *gateway);
}

bool is_certificate_rejection(std::string_view reason) {
  return reason.contains(kCertificateRejected);
}

}  // namespace cohort::net

#include "services/running/gateways/adapters/workstation_server.h"

#include <fmt/format.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <list>
#include <map>
#include <optional>
#include <utility>

#include "platform/net/listener.h"
#include "platform/net/tls.h"
#include "platform/net/unix_client_link.h"
#include "platform/wire/workstation_protocol.h"
#include "services/running/gateways/workstation/relay.h"

namespace cohort::services::workstation {

namespace {

using net::FrameConnection;
using net::Runtime;

// A tick is one heartbeat interval.
constexpr int kMaxUnreadyTicks = 3;
constexpr std::uint64_t kExpiryCheckTicks = 60;
constexpr std::size_t kMaxLogLinesPerTick = 20;
/// Time after which the kernel drops a connection whose peer accepts no data. Clients send no
/// heartbeats, because a command may be waiting for its user.
constexpr int kDeadPeerTimeoutMs = 30'000;

Bytes encode_goodbye(const Error& error) {
  return wire::encode(wire::ClientEvent(wire::Goodbye{error.code, error.text}));
}

struct Connection {
  Connection(Runtime& runtime, std::string from, std::shared_ptr<FrameConnection> accepted)
      : address(std::move(from)), client(std::move(accepted)), timer(runtime, [this] { poll(); }) {}
  ~Connection() { client->close(); }

  void poll() {
    if (client->open()) timer.set(relay->poll(Runtime::now()));
  }
  void close(const Error& error) const {
    client->send(encode_goodbye(error));
    client->close_after_flush(error.text);
  }

  std::string address;
  std::shared_ptr<FrameConnection> client;
  MonotonicTime accepted_at = Runtime::now();
  std::string workstation;  ///< Empty until the first frame has been received.
  std::unique_ptr<net::UnixClientLink> daemon;
  std::optional<Relay> relay;  ///< Empty until the session has been admitted.
  net::Alarm timer;
};

}  // namespace

struct Server::Parts {
  Parts(Runtime& loop, Settings given)
      : runtime(loop),
        settings(std::move(given)),
        listener(loop, settings.endpoint, std::bind_front(&Parts::accept, this)),
        ticker(loop, [this] { tick(); }) {}

  void accept(net::Listener::Socket socket);
  bool reserve_handshake(const std::string& address);
  void on_frame(Connection& connection, Bytes frame);
  Result<void> admit(Connection& connection);
  void start_relay(Connection& connection);
  void tick();
  void check_certificates();
  void log(const std::string& text) {
    if (++log_lines <= kMaxLogLinesPerTick) settings.log(text);
  }
  void log(const Connection& connection, const std::string& text) {
    const std::string& name = connection.workstation;
    log(fmt::format("{} at {}: {}", name.empty() ? "client" : name, connection.address, text));
  }
  std::size_t count(const std::function<bool(const Connection&)>& matches) const {
    return static_cast<std::size_t>(std::ranges::count_if(connections, matches));
  }

  Runtime& runtime;
  Settings settings;
  std::shared_ptr<net::Tls> tls;
  std::map<std::string, RateLimiter> rates;     ///< By workstation.
  std::map<std::string, std::size_t> attempts;  ///< Connections in this tick, by address.
  std::list<Connection> connections;            ///< Oldest first.
  std::uint64_t ticks = 0;
  int unready_ticks = 0;
  std::size_t log_lines = 0;
  net::Listener listener;
  net::Alarm ticker;
};

void Server::Parts::accept(net::Listener::Socket socket) {
  boost::system::error_code error;
  const std::string address = socket.remote_endpoint(error).address().to_string();
  if (error) return;  // The client has already disconnected.
  if (!reserve_handshake(address)) return log("too many connection attempts from " + address);
  socket.set_option(boost::asio::ip::tcp::no_delay(true), error);
  ::setsockopt(socket.native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &kDeadPeerTimeoutMs,
               sizeof kDeadPeerTimeoutMs);
  const auto client = FrameConnection::make(runtime, FrameConnection::Socket(std::move(socket)),
                                            {.queue_bytes = kMaxUnreadBytes});
  const auto added = connections.emplace(connections.end(), runtime, address, client);
  tls->secure(*client, net::SecureLayer::Side::kAccepts);
  client->start({[this, added](Bytes frame) { on_frame(*added, std::move(frame)); },
                 [this, added](const std::string& reason) {
                   log(*added, (added->relay ? "disconnected: " : "refused: ") + reason);
                   connections.erase(added);
                 },
                 encode_goodbye});
  client->send(wire::kGatewayHeartbeat);
}

/// Evicts the oldest handshake if necessary, so that idle connections cannot block the port.
bool Server::Parts::reserve_handshake(const std::string& address) {
  const auto is_pending = [](const Connection& each) { return !each.relay; };
  const auto is_own = [&](const Connection& each) {
    return !each.relay && each.address == address;
  };
  if (++attempts[address] > kMaxConnectionRate || count(is_own) >= kMaxHandshakesPerAddress) {
    return false;
  }
  if (count(is_pending) >= kMaxHandshakes) {
    const auto oldest = std::ranges::find_if(connections, is_pending);
    log(*oldest, "refused: too many incomplete handshakes");
    connections.erase(oldest);
  }
  return true;
}

void Server::Parts::on_frame(Connection& connection, Bytes frame) {
  if (!connection.relay) {
    if (const auto admitted = admit(connection); !admitted) {
      return connection.close(admitted.error());
    }
    start_relay(connection);
  }
  connection.relay->on_client_record(std::move(frame));
  connection.poll();
}

Result<void> Server::Parts::admit(Connection& connection) {
  const auto name = net::parse_workstation_name(settings.plant, connection.client->peer_name());
  if (!name) {
    return make_error(Errc::kRefused,
                      "the certificate is not for a workstation of plant " + settings.plant);
  }
  connection.workstation = *name;
  // The certificate may have been revoked since the connection was accepted.
  if (auto valid = tls->verify_peer(*connection.client); !valid) return valid;
  if (auto ready = settings.check_ready(); !ready) return ready;
  const auto is_own = [&](const Connection& each) {
    return each.relay && each.workstation == name;
  };
  if (count(is_own) >= kMaxSessionsPerWorkstation) {
    return make_error(Errc::kLimit,
                      fmt::format("workstation {} already has {} sessions at this site; close one",
                                  *name, kMaxSessionsPerWorkstation));
  }
  if (count([](const Connection& each) { return each.relay.has_value(); }) >= kMaxSessions) {
    return make_error(Errc::kLimit,
                      fmt::format("this site already has {} workstation sessions; use another site",
                                  kMaxSessions));
  }
  auto daemon = net::UnixClientLink::connect(runtime, settings.daemon_socket,
                                             net::UnixClientLink::Transport::kSocket);
  if (!daemon) return std::unexpected(daemon.error());
  connection.daemon = std::move(*daemon);
  return {};
}

void Server::Parts::start_relay(Connection& connection) {
  Relay::Handlers handlers;
  handlers.send_to_client = [&connection](ByteView record) { connection.client->send(record); };
  handlers.send_to_daemon = [&connection](Bytes record) {
    connection.daemon->send(std::move(record));
  };
  handlers.on_refused = [this, &connection](const std::string& reason) { log(connection, reason); };
  handlers.on_failed = [&connection](const Error& error) { connection.close(error); };
  connection.relay.emplace(connection.workstation, rates[connection.workstation],
                           std::move(handlers));
  connection.daemon->on_record = [&connection](ByteView record) {
    connection.relay->on_daemon_record(record, Runtime::now());
    connection.poll();
  };
  connection.daemon->on_closed = [&connection](const std::string&) {
    connection.close({Errc::kClosed, "the site's daemon closed the session"});
  };
  log(connection, "connected");
}

void Server::Parts::tick() {
  if (log_lines > kMaxLogLinesPerTick) {
    settings.log(fmt::format("{} more events were not logged", log_lines - kMaxLogLinesPerTick));
  }
  log_lines = 0;
  attempts.clear();
  check_certificates();
  const Result<void> ready = settings.check_ready();
  unready_ticks = ready ? 0 : unready_ticks + 1;
  for (const Connection& connection : connections) {
    if (!connection.relay) {
      const bool is_late = Runtime::now() - connection.accepted_at > kHelloTimeout;
      if (is_late) connection.close({Errc::kTimedOut, "the handshake timed out"});
    } else if (unready_ticks >= kMaxUnreadyTicks) {
      connection.close(ready.error());
    } else {
      connection.client->send(wire::kGatewayHeartbeat);
    }
  }
  ticker.set_in(wire::kGatewayHeartbeatInterval);
}

void Server::Parts::check_certificates() {
  const net::CertificateLoader::Update update = tls->loader().update();
  if (!update.rejection.empty()) {
    settings.log("keeping the previous certificates: " + update.rejection);
  }
  if (++ticks % kExpiryCheckTicks != 0 && !update.has_changed) return;
  for (const Connection& connection : connections) {
    if (!connection.relay) continue;
    if (const auto valid = tls->verify_peer(*connection.client); !valid) {
      connection.close(valid.error());
    }
  }
}

Server::Server(Runtime& runtime, Settings settings)
    : parts_(std::make_unique<Parts>(runtime, std::move(settings))) {}

Server::~Server() = default;

Result<void> Server::listen() {
  const Settings& settings = parts_->settings;
  auto tls = net::Tls::open(settings.tls_directory, settings.plant, settings.site);
  if (!tls) return std::unexpected(tls.error());
  parts_->tls = std::move(*tls);
  parts_->ticker.set_in(wire::kGatewayHeartbeatInterval);
  return parts_->listener.listen(/*absent_too=*/false);
}

}  // namespace cohort::services::workstation

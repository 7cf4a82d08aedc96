#include "services/running/station_service/tool_relay.h"

#include <fmt/format.h>

#include <algorithm>
#include <compare>
#include <deque>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/tools/plant_level.h"
#include "stations/secs/tool_causes.h"

namespace cohort::services::station_service {
namespace {

constexpr std::size_t kRelayChunkBytes = std::size_t{32} * 1024;
/// Connections are paced, so that a large recipe leaves room for the member's other multicasts.
constexpr std::size_t kRelayBurstBytes = 4 * kRelayChunkBytes;
constexpr Duration kRelayBurstInterval = millis(10);

struct ToolEndpoint {
  std::string address;
  std::uint16_t port = 0;
  bool operator==(const ToolEndpoint&) const = default;
};

struct ChannelId {
  ProcessId peer;
  std::int64_t number = 0;
  bool is_accepted_here = false;
  bool is_serial() const { return number < 0; }
  auto operator<=>(const ChannelId&) const = default;
};

/// One end of a forwarded connection.
struct RelayChannel {
  std::string station;                 ///< Set at the accepting member.
  std::unique_ptr<hsms::Stream> tool;  ///< Set at the accepting member.
  hsms::Stream::Handlers client;       ///< Set at the link owner.
  std::deque<client::Message> backlog;
  std::size_t backlog_bytes = 0;
  std::size_t burst_bytes = 0;
  bool is_closed = false;  ///< A closed channel is removed once its backlog has been sent.
};

}  // namespace

struct ToolRelay::State : std::enable_shared_from_this<State> {
  class ForwardedStream;
  class Listener;
  struct Tool {
    ToolEndpoint endpoint;
    std::unique_ptr<Socket> socket;
    bool has_logged_error = false;
  };

  State(client::Process& member, std::shared_ptr<Io> base,
        std::function<void(std::string_view)> logger)
      : process(member),
        io(std::move(base)),
        log(std::move(logger)),
        burst_timer(*io, [this] { next_burst(); }) {}

  static task::Task<void> await_level(std::weak_ptr<State> weak, client::Process& process);
  void update_sockets();
  void on_accepted(const std::string& station, std::unique_ptr<hsms::Stream> stream);
  /// Passes the stream to the station's client, or closes it if the client is not listening.
  void hand_to_client(const std::string& station, std::unique_ptr<hsms::Stream> stream);
  void on_message(const client::Delivery& delivery);
  /// Opens one of this host's serial devices for the link owner.
  void serve_device(const ChannelId& id, const client::Message& request);
  /// Starts forwarding the tool's bytes to the channel's peer.
  void forward(const ChannelId& id, std::unique_ptr<hsms::Stream> stream);

  void send(const ChannelId& id, ByteView bytes);
  void enqueue(const ChannelId& id, client::Message message);
  void flush(const ChannelId& id, RelayChannel& channel);
  void next_burst();
  void schedule_burst();
  /// Closes this end, and then the peer's end after the backlog.
  void close(const ChannelId& id, const std::string& reason);
  /// Discards the backlog and closes both ends.
  void abort(const ChannelId& id, const std::string& reason);
  RelayChannel* find_open(const ChannelId& id);
  bool is_member(ProcessId id) const { return std::ranges::count(members, id) > 0; }

  client::Process& process;
  std::shared_ptr<Io> io;
  std::function<void(std::string_view)> log;
  hsms::Timer burst_timer;
  bool is_burst_scheduled = false;
  bool has_asked_level = false;
  bool is_enabled = false;  ///< True once the plant has feature::kToolRelay.
  bool is_stopped = false;
  std::vector<ProcessId> members;
  std::map<std::string, ProcessId> owners;
  std::map<std::string, Tool> tools;
  std::map<std::string, SiteId> sites;
  std::vector<Listener*> listeners;
  std::map<ChannelId, RelayChannel> channels;
  std::int64_t last_number = 0;
};

/// A station client's request for connections.
class ToolRelay::State::Listener final : public Socket {
 public:
  explicit Listener(std::shared_ptr<State> state) : state_(std::move(state)) {
    state_->listeners.push_back(this);
  }
  ~Listener() override { std::erase(state_->listeners, this); }
  std::uint16_t port() const override { return endpoint.port; }

  ToolEndpoint endpoint;
  OnAccepted on_accepted;
  std::unique_ptr<Socket> socket;  ///< The client's own socket, until the relay is enabled.

 private:
  std::shared_ptr<State> state_;
};

/// The link owner's view of a connection that another member has accepted.
class ToolRelay::State::ForwardedStream final : public hsms::Stream {
 public:
  ForwardedStream(std::shared_ptr<State> state, ChannelId id) : state_(std::move(state)), id_(id) {}
  ~ForwardedStream() override { state_->close(id_, "closed by the link owner"); }

  void start(Handlers handlers) override {
    RelayChannel* const channel = state_->find_open(id_);
    if (channel == nullptr) return;
    channel->client.on_bytes = std::move(handlers.on_bytes);
    channel->client.on_closed = [alive = std::weak_ptr(lifetime_),
                                 notify =
                                     std::move(handlers.on_closed)](const std::string& reason) {
      if (!alive.expired()) notify(reason);
    };
  }
  void send(const Bytes& bytes) override { state_->send(id_, bytes); }

 private:
  std::shared_ptr<State> state_;
  ChannelId id_;
  std::shared_ptr<bool> lifetime_ = std::make_shared<bool>();
};

// ---- accepting connections

task::Task<void> ToolRelay::State::await_level(std::weak_ptr<State> weak,
                                               client::Process& process) {
  const bool is_upgraded = co_await tools::until_plant_has(process, feature::kToolRelay);
  const auto state = weak.lock();
  if (!state || !is_upgraded) co_return;
  state->is_enabled = true;
  for (Listener* const each : state->listeners) each->socket.reset();
  state->update_sockets();
}

void ToolRelay::State::update_sockets() {
  for (auto& [station, tool] : tools) {
    const bool is_needed = is_enabled && owners.contains(station) &&
                           !hsms::parse_serial_address(tool.endpoint.address);
    if (!is_needed) tool.socket.reset();
    if (!is_needed || tool.socket) continue;
    if (tool.has_logged_error && COHORT_MUTANT("listen_not_retried")) continue;
    const auto& [address, port] = tool.endpoint;
    auto opened = io->listen(address.contains(':') ? "::" : "0.0.0.0", port, address,
                             std::bind_front(&State::on_accepted, this, station));
    if (opened) tool.socket = std::move(*opened);
    if (std::exchange(tool.has_logged_error, !opened) || opened) continue;
    log(fmt::format("station {}: {}; retrying (expected if members share this machine)", station,
                    opened.error().text));
  }
}

void ToolRelay::State::on_accepted(const std::string& station,
                                   std::unique_ptr<hsms::Stream> stream) {
  const ProcessId owner = owners.at(station);
  if (owner == process.id()) return hand_to_client(station, std::move(stream));
  const auto count = std::ranges::count_if(channels, [&station](const auto& each) {
    return each.first.is_accepted_here && each.second.station == station;
  });
  if (std::cmp_greater_equal(count, kMaxConnections)) {
    return log(fmt::format("station {}: connection refused: {} connections are already open",
                           station, kMaxConnections));
  }
  const ChannelId id{owner, ++last_number, true};
  channels[id].station = station;
  enqueue(id, client::Message().set("open", station));
  forward(id, std::move(stream));
}

void ToolRelay::State::serve_device(const ChannelId& id, const client::Message& request) {
  if (!id.is_accepted_here || !id.is_serial() || !channels.try_emplace(id).second) return;
  const std::string address = request.text("serial");
  const auto serial = hsms::parse_serial_address(address);
  const auto tool = std::ranges::find_if(
      tools, [&address](const auto& each) { return each.second.endpoint.address == address; });
  if (!serial || tool == tools.end()) {
    return close(id,
                 fmt::format("the member on site {} has no station at {}; run cohort plant apply",
                             process.id().site().value, address));
  }
  auto stream = io->open_serial(serial->path, static_cast<std::uint32_t>(request.integer("baud")));
  if (!stream) return close(id, fmt::format("host {}: {}", serial->site, stream.error().text));
  channels.at(id).station = tool->first;
  forward(id, std::move(*stream));
}

void ToolRelay::State::forward(const ChannelId& id, std::unique_ptr<hsms::Stream> stream) {
  RelayChannel& channel = channels.at(id);
  channel.tool = std::move(stream);
  // The ID is copied because closing the channel destroys these handlers.
  channel.tool->start({[this, id](ByteView bytes) { send(ChannelId(id), bytes); },
                       [this, id](const std::string& reason) { close(ChannelId(id), reason); }});
}

void ToolRelay::State::hand_to_client(const std::string& station,
                                      std::unique_ptr<hsms::Stream> stream) {
  const auto tool = tools.find(station);
  if (tool == tools.end()) return;
  const auto found = std::ranges::find(listeners, tool->second.endpoint, &Listener::endpoint);
  if (found == listeners.end()) return;
  const OnAccepted accept = (*found)->on_accepted;  // The handler may destroy its listener.
  accept(std::move(stream));
}

// ---- forwarding

void ToolRelay::State::on_message(const client::Delivery& delivery) {
  // Only members are trusted to have checked the tool's address.
  if (!is_member(delivery.sender)) return;
  const client::Message& message = delivery.message;
  const ChannelId id{delivery.sender, message.integer("connection"), !message.flag("to_owner")};
  if (message.has("serial")) return serve_device(id, message);
  if (message.has("open")) {
    if (id.is_accepted_here || !channels.try_emplace(id).second) return;
    return hand_to_client(message.text("open"),
                          std::make_unique<ForwardedStream>(shared_from_this(), id));
  }
  const RelayChannel* const channel = find_open(id);
  if (channel == nullptr) return;
  const hsms::Stream::Handlers client = channel->client;  // A handler may close the channel.
  if (message.has("closed")) {
    channels.erase(id);
    if (client.on_closed) client.on_closed(message.text("closed"));
  } else if (channel->tool) {
    channel->tool->send(message.bytes("bytes"));
  } else if (client.on_bytes) {
    client.on_bytes(message.bytes("bytes"));
  }
}

RelayChannel* ToolRelay::State::find_open(const ChannelId& id) {
  const auto found = channels.find(id);
  return found == channels.end() || found->second.is_closed ? nullptr : &found->second;
}

void ToolRelay::State::send(const ChannelId& id, ByteView bytes) {
  const RelayChannel* const channel = find_open(id);
  if (channel == nullptr) return;
  if (channel->backlog_bytes + bytes.size() > kMaxBacklogBytes) {
    return abort(id, fmt::format("more than {} bytes are waiting to be forwarded to site {}",
                                 kMaxBacklogBytes, id.peer.site().value));
  }
  while (!bytes.empty()) {
    const ByteView chunk = bytes.first(std::min(bytes.size(), kRelayChunkBytes));
    enqueue(id, client::Message().set("bytes", Bytes(chunk.begin(), chunk.end())));
    bytes = bytes.subspan(chunk.size());
  }
}

/// Sends at once if possible, so that an event's acknowledgement precedes the job's result.
void ToolRelay::State::enqueue(const ChannelId& id, client::Message message) {
  RelayChannel& channel = channels.at(id);
  message.set("connection", id.number).set("to_owner", id.is_accepted_here);
  channel.backlog_bytes += message.encoded_size();
  channel.backlog.push_back(std::move(message));
  flush(id, channel);
}

void ToolRelay::State::flush(const ChannelId& id, RelayChannel& channel) {
  if (!channel.backlog.empty()) schedule_burst();
  while (!channel.backlog.empty() && channel.burst_bytes < kRelayBurstBytes) {
    client::Destinations to;
    to.processes.push_back(id.peer);
    const client::Message& next = channel.backlog.front();
    if (!process.multicast(client::Order::kCausal, std::move(to), kRelayEntry, next)) return;
    channel.burst_bytes += next.encoded_size();
    channel.backlog_bytes -= next.encoded_size();
    channel.backlog.pop_front();
  }
}

void ToolRelay::State::schedule_burst() {
  if (!std::exchange(is_burst_scheduled, true)) burst_timer.set_in(kRelayBurstInterval);
}

void ToolRelay::State::next_burst() {
  is_burst_scheduled = false;
  for (auto& [id, channel] : channels) {
    channel.burst_bytes = 0;
    flush(id, channel);
  }
  std::erase_if(channels, [](const auto& each) {
    return each.second.is_closed && each.second.backlog.empty();
  });
}

void ToolRelay::State::close(const ChannelId& id, const std::string& reason) {
  RelayChannel* const channel = find_open(id);
  if (channel == nullptr) return;
  channel->is_closed = true;
  if (is_member(id.peer)) enqueue(id, client::Message().set("closed", reason));
  schedule_burst();
  channel->tool.reset();
}

void ToolRelay::State::abort(const ChannelId& id, const std::string& reason) {
  RelayChannel* const channel = find_open(id);
  if (channel == nullptr) return;
  channel->backlog.clear();
  channel->backlog_bytes = 0;
  if (channel->client.on_closed) io->post(std::bind_front(channel->client.on_closed, reason));
  close(id, reason);
}

// ---- the interface

ToolRelay::ToolRelay(client::Process& process, std::shared_ptr<hsms::Io> io,
                     std::function<void(std::string_view)> log)
    : state_(std::make_shared<State>(process, std::move(io), std::move(log))) {
  process.bind_update(kRelayEntry, client::EntryRule(),
                      [weak = std::weak_ptr(state_)](const client::Delivery& delivery) {
                        if (const auto state = weak.lock()) state->on_message(delivery);
                        return std::optional<client::Message>();
                      });
}

ToolRelay::~ToolRelay() {
  stop();
}

void ToolRelay::stop() {
  state_->is_stopped = true;
  state_->members.clear();
  state_->owners.clear();
  state_->tools.clear();
  state_->channels.clear();
}

void ToolRelay::set_address(const std::string& station, const std::string& address,
                            std::uint16_t port) {
  const ToolEndpoint endpoint{address, port};
  State::Tool& tool = state_->tools[station];
  if (tool.endpoint == endpoint) return;
  tool = {endpoint, nullptr};
  for (const auto& [id, channel] : state_->channels) {
    if (channel.station == station) state_->abort(id, "the station's address has changed");
  }
  state_->update_sockets();
}

void ToolRelay::set_site(const std::string& name, SiteId number) {
  state_->sites[name] = number;
}

void ToolRelay::update(std::vector<ProcessId> members, std::map<std::string, ProcessId> owners) {
  State& state = *state_;
  if (state.is_stopped || COHORT_MUTANT("only_owner_listens")) return;
  state.members = std::move(members);
  state.owners = std::move(owners);
  if (!state.owners.empty() && !std::exchange(state.has_asked_level, true)) {
    state.process.scheduler().spawn(State::await_level(state_, state.process));
  }
  for (const auto& [id, channel] : state.channels) {
    const auto owner = state.owners.find(channel.station);
    if (!state.is_member(id.peer)) {
      state.abort(id,
                  fmt::format("the forwarding member on site {} has left", id.peer.site().value));
    } else if (id.is_accepted_here && !id.is_serial() &&
               (owner == state.owners.end() || owner->second != id.peer)) {
      state.abort(id, "the link owner has changed");
    }
  }
  state.update_sockets();
}

Result<std::unique_ptr<hsms::Io::Socket>> ToolRelay::listen(const std::string& address,
                                                            std::uint16_t port,
                                                            const std::string& peer,
                                                            OnAccepted on_accepted) {
  auto listener = std::make_unique<State::Listener>(state_);
  listener->endpoint = {peer, port};
  listener->on_accepted = on_accepted;
  if (state_->is_enabled) return listener;
  auto opened = state_->io->listen(address, port, peer, std::move(on_accepted));
  if (!opened) return std::unexpected(opened.error());
  listener->socket = std::move(*opened);
  return listener;
}

Result<std::unique_ptr<hsms::Io::Socket>> ToolRelay::connect(const std::string& address,
                                                             std::uint16_t port, Duration timeout,
                                                             OnConnected done) {
  return state_->io->connect(address, port, timeout, std::move(done));
}

Result<std::unique_ptr<hsms::Stream>> ToolRelay::open_serial(const std::string& address,
                                                             std::uint32_t baud) {
  State& state = *state_;
  const auto serial = hsms::parse_serial_address(address);
  const auto site = serial ? state.sites.find(serial->site) : state.sites.end();
  if (!serial || site == state.sites.end()) {
    return make_error(Errc::kIo,
                      fmt::format("the site of {} is not in this member's plant file; distribute "
                                  "the file and restart the member",
                                  address),
                      tool_cause::kUnreachable);
  }
  if (site->second == state.process.id().site()) return state.io->open_serial(serial->path, baud);
  const auto member = std::ranges::find(state.members, site->second, &ProcessId::site);
  if (member == state.members.end()) {
    return make_error(
        Errc::kIo,
        fmt::format("the serial cable is on host {}, where the service is not "
                    "running; start it there, or move the cable and change the address",
                    serial->site),
        tool_cause::kUnreachable);
  }
  const ChannelId id{*member, -++state.last_number, false};
  state.channels.try_emplace(id);
  state.enqueue(id, client::Message().set("serial", address).set("baud", std::int64_t{baud}));
  return std::make_unique<State::ForwardedStream>(state_, id);
}

MonotonicTime ToolRelay::now() const {
  return state_->io->now();
}

WallTime ToolRelay::wall_now() const {
  return state_->io->wall_now();
}

void ToolRelay::post(std::function<void()> function) {
  state_->io->post(std::move(function));
}

std::unique_ptr<hsms::Io::TimerHandle> ToolRelay::make_timer(std::function<void()> on_expiry) {
  return state_->io->make_timer(std::move(on_expiry));
}

}  // namespace cohort::services::station_service

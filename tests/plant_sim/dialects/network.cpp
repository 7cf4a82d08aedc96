#include "tests/plant_sim/dialects/network.h"

#include <deque>

namespace cohort::plant_sim {

namespace {

constexpr Duration kPacketDelay = millis(1);

using NodePtr = std::shared_ptr<const NetworkNode>;

/// Runs `action` on the node's event loop, unless the node or `target` is gone by then.
template <typename T, typename Action>
void run_on(const NodePtr& node, Duration at, const std::weak_ptr<T>& target, Action action) {
  if (!node->is_alive()) return;
  node->run_at(at, [target, action = std::move(action)] {
    if (const auto locked = target.lock()) action(*locked);
  });
}

/// One end of a connection.
struct Endpoint {
  hsms::Stream::Handlers handlers;
  /// Packets on their way here. TCP keeps their order, but the simulator shuffles simultaneous
  /// events, so an arrival event takes the oldest packet instead of carrying its own.
  std::deque<Bytes> in_flight;
  /// Packets that arrived before Stream::start(). An empty packet closes the connection.
  std::vector<Bytes> backlog;
  bool is_closed = false;
  bool has_lost_packet = false;

  void receive(const Bytes& bytes) {
    backlog.push_back(bytes);
    flush();
  }
  void receive_next() {
    const Bytes bytes = std::move(in_flight.front());
    in_flight.pop_front();
    receive(bytes);
  }
  void flush() {
    if (!handlers.on_bytes) return;
    for (const Bytes& bytes : std::exchange(backlog, {})) {
      if (is_closed) return;
      is_closed = bytes.empty();
      is_closed ? handlers.on_closed("connection closed by the peer") : handlers.on_bytes(bytes);
    }
  }
};

class VirtualStream final : public hsms::Stream {
 public:
  VirtualStream(Context& context, NodePtr node) : context_(context), node_(std::move(node)) {}
  ~VirtualStream() override {
    end_->is_closed = true;
    transmit({});
  }

  void connect_to(const VirtualStream& peer) {
    peer_node_ = peer.node_;
    peer_ = peer.end_;
  }
  void start(Handlers handlers) override {
    end_->handlers = std::move(handlers);
    run_on<Endpoint>(node_, context_.now(), end_, [](Endpoint& end) { end.flush(); });
  }
  void send(const Bytes& bytes) override {
    if (node_->is_alive() && !bytes.empty()) transmit(bytes);
  }

 private:
  void transmit(const Bytes& bytes) {
    const auto peer = peer_.lock();
    const Duration arrival = context_.now() + kPacketDelay;
    if (!node_->is_reachable() || !peer_node_->is_reachable()) {
      end_->has_lost_packet = true;
    } else if (!peer || peer->has_lost_packet || end_->has_lost_packet) {
      run_on<Endpoint>(node_, arrival + kPacketDelay, end_, [](Endpoint& end) { end.receive({}); });
    } else {
      peer->in_flight.push_back(bytes);
      run_on(peer_node_, arrival, peer_, [](Endpoint& end) { end.receive_next(); });
    }
  }

  Context& context_;
  NodePtr node_;
  NodePtr peer_node_;
  std::shared_ptr<Endpoint> end_ = std::make_shared<Endpoint>();
  std::weak_ptr<Endpoint> peer_;
};

/// A timer that schedules no new event when it is postponed, which HSMS does for every message.
class VirtualTimer final : public hsms::Io::TimerHandle {
 public:
  VirtualTimer(Context& context, NodePtr node, std::function<void()> on_expiry)
      : context_(context),
        node_(std::move(node)),
        on_expiry_(std::make_shared<Callback>(std::move(on_expiry))) {}

  void set(MonotonicTime at) override {
    expiry_ = at = std::max(at, MonotonicTime(context_.now()));
    if (at >= wakeup_) return;
    wakeup_ = at;
    run_on<Callback>(node_, at.time_since_epoch(), on_expiry_,
                     [this, at](const Callback& on_expiry) {
                       if (at != wakeup_) return;
                       wakeup_ = kNever;
                       expiry_ > MonotonicTime(context_.now()) ? set(expiry_) : on_expiry();
                     });
  }

 private:
  using Callback = std::function<void()>;

  Context& context_;
  NodePtr node_;
  std::shared_ptr<Callback> on_expiry_;
  MonotonicTime expiry_ = kNever;
  MonotonicTime wakeup_ = kNever;
};

/// The owner of a listener or a connection attempt.
class VirtualSocket final : public hsms::Io::Socket {
 public:
  VirtualSocket(std::shared_ptr<void> state, std::uint16_t port)
      : state_(std::move(state)), port_(port) {}
  std::uint16_t port() const override { return port_; }

 private:
  std::shared_ptr<void> state_;
  std::uint16_t port_;
};

}  // namespace

struct ToolNetwork::Listener {
  NodePtr node;
  std::string peer;
  hsms::Io::OnAccepted on_accepted;
  std::vector<std::unique_ptr<hsms::Stream>> backlog = {};
};

class ToolNetwork::NodeIo final : public hsms::Io {
 public:
  NodeIo(ToolNetwork& network, NodePtr node)
      : network_(network), context_(network.context_), node_(std::move(node)) {}

  MonotonicTime now() const override { return MonotonicTime(context_.now()); }
  WallTime wall_now() const override { return context_.wall_now(); }
  void post(std::function<void()> function) override {
    if (node_->is_alive()) node_->run_at(context_.now(), std::move(function));
  }
  std::unique_ptr<TimerHandle> make_timer(std::function<void()> on_expiry) override {
    return std::make_unique<VirtualTimer>(context_, node_, std::move(on_expiry));
  }

  Result<std::unique_ptr<Socket>> connect(const std::string& address, std::uint16_t port,
                                          Duration timeout, OnConnected done) override {
    const std::string host =
        address == kAnyHost ? host_address(1 + attempts_++ % context_.scenario.hosts) : address;
    const auto listener = network_.listeners_[{host, port}].lock();
    const bool is_lost = !node_->is_reachable() || (listener && !listener->node->is_reachable());
    const auto attempt = std::make_shared<Attempt>(
        std::move(done), make_error(Errc::kIo, is_lost ? "timed out" : "connection refused"));
    if (!is_lost && listener && (listener->peer.empty() || listener->peer == node_->address))
      attempt->result = open_stream(listener);
    run_on<Attempt>(node_, context_.now() + (is_lost ? timeout : 2 * kPacketDelay), attempt,
                    [](Attempt& ended) { ended.done(std::move(ended.result)); });
    return std::make_unique<VirtualSocket>(attempt, 0);
  }

  Result<std::unique_ptr<Socket>> listen(const std::string& /*address*/, std::uint16_t port,
                                         const std::string& peer, OnAccepted on_accepted) override {
    std::weak_ptr<Listener>& entry = network_.listeners_[{node_->address, port}];
    if (!entry.expired() || context_.now() < node_->ports_in_use_until)
      return make_error(Errc::kIo, "address already in use");
    const auto listener = std::make_shared<Listener>(node_, peer, std::move(on_accepted));
    entry = listener;
    return std::make_unique<VirtualSocket>(listener, port);
  }

 private:
  struct Attempt {
    OnConnected done;
    Result<std::unique_ptr<hsms::Stream>> result;
  };

  std::unique_ptr<hsms::Stream> open_stream(const std::shared_ptr<Listener>& listener) {
    auto client = std::make_unique<VirtualStream>(context_, node_);
    auto server = std::make_unique<VirtualStream>(context_, listener->node);
    client->connect_to(*server);
    server->connect_to(*client);
    listener->backlog.push_back(std::move(server));
    run_on<Listener>(listener->node, context_.now() + kPacketDelay, listener, [](Listener& socket) {
      auto stream = std::move(socket.backlog.front());
      socket.backlog.erase(socket.backlog.begin());
      socket.on_accepted(std::move(stream));
    });
    return client;
  }

  ToolNetwork& network_;
  Context& context_;
  NodePtr node_;
  int attempts_ = 0;
};

std::shared_ptr<hsms::Io> ToolNetwork::attach(NetworkNode node) {
  return std::make_shared<NodeIo>(*this, std::make_shared<NetworkNode>(std::move(node)));
}

}  // namespace cohort::plant_sim

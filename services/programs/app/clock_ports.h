/// UDP sockets of the clock service: authenticated packets to other members, and queries to time
/// servers. All calls are non-blocking; packets that cannot be sent are dropped.
#pragma once

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/udp.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/net/runtime.h"
#include "sensors/config/time_server_file.h"
#include "services/running/clock/packet.h"

namespace cohort::services::app {

using Udp = boost::asio::ip::udp;

class ClockPort {
 public:
  using Packet = clock::Packet;
  using Handler = std::function<std::optional<Packet>(Packet)>;

  /// Binds the socket. `handler` is called for each packet and returns the reply, if any.
  /// Errors: kIo if the port cannot be bound. Requires: the runtime outlives the port.
  static Result<std::unique_ptr<ClockPort>> open(net::Runtime& runtime, const std::string& address,
                                                 std::uint16_t port, Handler handler) {
    std::unique_ptr<ClockPort> opened(new ClockPort(runtime, std::move(handler)));
    boost::system::error_code error;
    const Udp::endpoint local(boost::asio::ip::make_address(address, error), port);
    if (!error) opened->socket_.open(local.protocol(), error);
    if (!error) opened->socket_.bind(local, error);
    if (!error) opened->socket_.non_blocking(true, error);
    if (error) {
      return make_error(Errc::kIo, "cannot bind the clock's UDP port " + std::to_string(port) +
                                       " on " + address + ": " + error.message());
    }
    net::close_on_exec(opened->socket_.native_handle());
    opened->receive();
    return opened;
  }

  /// Returns the members' shared key. While it is empty, packets are neither sent nor accepted.
  std::function<const Bytes&()> key;

  void send(const std::string& address, std::uint16_t port, const Packet& packet) {
    boost::system::error_code error;
    const Udp::endpoint to(boost::asio::ip::make_address(address, error), port);
    if (!error) send(to, packet);
  }

 private:
  static constexpr std::size_t kMacBytes = 16;

  ClockPort(net::Runtime& runtime, Handler handler)
      : socket_(runtime.context()), handler_(std::move(handler)) {}

  /// Computes HMAC-SHA-256, truncated to 128 bits.
  static std::array<std::uint8_t, kMacBytes> compute_mac(const Bytes& key, ByteView bytes) {
    std::array<std::uint8_t, EVP_MAX_MD_SIZE> digest{};
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytes.data(), bytes.size(),
         digest.data(), nullptr);
    std::array<std::uint8_t, kMacBytes> mac{};
    std::copy_n(digest.begin(), mac.size(), mac.begin());
    return mac;
  }

  void receive() {
    socket_.async_receive_from(boost::asio::buffer(buffer_), from_,
                               [this](const boost::system::error_code& error, std::size_t bytes) {
                                 if (error == boost::asio::error::operation_aborted) return;
                                 if (!error) handle_packet(bytes);
                                 receive();
                               });
  }

  void handle_packet(std::size_t bytes) {
    const Bytes& shared_key = key();
    if (shared_key.empty() || bytes != clock::kPacketBytes + kMacBytes) return;
    const ByteView body = ByteView(buffer_).first(clock::kPacketBytes);
    const auto mac = compute_mac(shared_key, body);
    if (CRYPTO_memcmp(mac.data(), buffer_.data() + body.size(), mac.size()) != 0) return;
    const Result<Packet> packet = clock::decode_packet(body);
    if (!packet) return;
    if (const std::optional<Packet> answer = handler_(*packet)) send(from_, *answer);
  }

  void send(const Udp::endpoint& to, const Packet& packet) {
    const Bytes& shared_key = key();
    if (shared_key.empty()) return;
    Bytes bytes = clock::encode(packet);
    const auto mac = compute_mac(shared_key, bytes);
    bytes.insert(bytes.end(), mac.begin(), mac.end());
    boost::system::error_code ignored;
    socket_.send_to(boost::asio::buffer(bytes), to, 0, ignored);
  }

  Udp::socket socket_;
  Handler handler_;
  std::array<std::uint8_t, 512> buffer_{};
  Udp::endpoint from_;
};

/// One connected socket per time server.
class TimeServerPort {
 public:
  using Handler = std::function<void(std::size_t server, ByteView packet)>;

  /// Requires: the runtime outlives the port.
  TimeServerPort(net::Runtime& runtime, const std::vector<sensors::TimeServer>& servers,
                 Handler handler)
      : handler_(std::move(handler)) {
    for (const sensors::TimeServer& server : servers) {
      Link& link = *links_.emplace_back(std::make_unique<Link>(runtime));
      link.server = {boost::asio::ip::make_address(server.address), server.port};
      boost::system::error_code error;  // On error, this server is skipped.
      link.socket.open(link.server.protocol(), error);
      if (!error) link.socket.connect(link.server, error);
      if (!error) link.socket.non_blocking(true, error);
      if (error) continue;
      net::close_on_exec(link.socket.native_handle());
      receive(links_.size() - 1);
    }
  }

  /// Returns the servers' IPv4 addresses as integers, or 0 for IPv6 (see clock::TimeServers).
  std::vector<std::uint32_t> addresses() const {
    std::vector<std::uint32_t> numbers;
    for (const auto& link : links_) {
      const auto address = link->server.address();
      numbers.push_back(address.is_v4() ? address.to_v4().to_uint() : 0);
    }
    return numbers;
  }

  void send(std::size_t server, const Bytes& packet) {
    boost::system::error_code ignored;
    links_.at(server)->socket.send(boost::asio::buffer(packet), 0, ignored);
  }

 private:
  struct Link {
    explicit Link(net::Runtime& runtime) : socket(runtime.context()) {}
    Udp::socket socket;
    Udp::endpoint server;
    std::array<std::uint8_t, 512> buffer{};
  };

  void receive(std::size_t server) {
    Link& link = *links_[server];
    link.socket.async_receive(
        boost::asio::buffer(link.buffer),
        [this, server, &link](const boost::system::error_code& error, std::size_t bytes) {
          if (error == boost::asio::error::operation_aborted) return;
          if (!error) handler_(server, ByteView(link.buffer).first(bytes));
          receive(server);  // Continue after errors, since the server may start later.
        });
  }

  Handler handler_;
  std::vector<std::unique_ptr<Link>> links_;
};

}  // namespace cohort::services::app

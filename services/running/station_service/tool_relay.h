/// Serves tools that connect to the host (`link.tool_connects`). From level 4, every member listens
/// for them, and the member that accepts a connection forwards its bytes to and from the link owner
/// (services/running/station_service/README.md). The member on a serial device's host forwards that
/// device's bytes in the same way.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "platform/client/process.h"
#include "stations/hsms/io.h"

namespace cohort::services::station_service {

/// CBCAST between two members: {connection, to_owner, and one of open (the station's name), bytes
/// and closed (the reason)}. The accepting member numbers its connections. A link owner requests a
/// serial device with {serial (the address), baud}, and gives these connections negative numbers.
inline constexpr std::uint8_t kRelayEntry = 28;

/// The Io for a member's station clients. Its listen() also yields the connections that other
/// members accept, and open_serial() reaches the devices of other hosts. All other calls go
/// directly to the underlying Io.
class ToolRelay final : public hsms::Io {
 public:
  /// Maximum number of connections that a member forwards for one tool. Further ones are closed.
  static constexpr std::size_t kMaxConnections = 4;
  /// Maximum backlog of one connection, twice the largest HSMS message. Exceeding it closes the
  /// connection.
  static constexpr std::size_t kMaxBacklogBytes = std::size_t{32} * 1024 * 1024;

  /// Requires: called before process.connect(); `process` exists until stop() or destruction.
  ToolRelay(client::Process& process, std::shared_ptr<hsms::Io> io,
            std::function<void(std::string_view)> log);
  ~ToolRelay() override;
  ToolRelay(const ToolRelay&) = delete;
  ToolRelay& operator=(const ToolRelay&) = delete;

  /// Records the address and port that the station's client uses.
  void set_address(const std::string& station, const std::string& address, std::uint16_t port);
  /// Records the number of a site that serial addresses may name.
  void set_site(const std::string& name, SiteId number);
  /// Listens for exactly the stations in `owners`, which maps each to its link owner, and closes
  /// the connections whose route has changed. Call it periodically, to retry ports that are in use.
  void update(std::vector<ProcessId> members, std::map<std::string, ProcessId> owners);
  /// Stops listening and forwarding permanently, without calling any handler.
  void stop();

  Result<std::unique_ptr<Socket>> listen(const std::string& address, std::uint16_t port,
                                         const std::string& peer, OnAccepted on_accepted) override;
  Result<std::unique_ptr<Socket>> connect(const std::string& address, std::uint16_t port,
                                          Duration timeout, OnConnected done) override;
  Result<std::unique_ptr<hsms::Stream>> open_serial(const std::string& address,
                                                    std::uint32_t baud) override;
  MonotonicTime now() const override;
  WallTime wall_now() const override;
  void post(std::function<void()> function) override;
  std::unique_ptr<TimerHandle> make_timer(std::function<void()> on_expiry) override;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace cohort::services::station_service

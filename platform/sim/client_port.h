/// The connection of a simulated process to its daemon. Records keep their order in both
/// directions, and each has its own delay. The connection closes when either side dies.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/core/input.h"
#include "platform/sim/action.h"
#include "platform/sim/history_tap.h"
#include "platform/wire/client_link.h"
#include "platform/wire/parts.h"

namespace cohort::sim {

class World;

class ClientPort final : public wire::ClientLink, public std::enable_shared_from_this<ClientPort> {
 public:
  /// Requires: the site's daemon is up (Site::connect creates ports). `lease`: the lease that the
  /// daemon has reported, on the world's clock.
  ClientPort(World& world, SiteId site, std::uint64_t life, core::ClientHandle handle,
             std::shared_ptr<const Duration> lease);

  void send(Bytes record) override;
  MonotonicTime now() const override;
  MonotonicTime lease_until() const override;
  /// The process is killed. It receives no more records; the daemon notices a little later.
  void die();
  /// The run has ended while this process was alive.
  void run_over();
  void note(wire::HistoryRecord record);
  /// The process stops reading. When it resumes, it receives all records that have arrived.
  void hang();
  void go_on();
  /// Performs the actions that is_misbehaviour() names.
  void misbehave(const Action& action);

  // ---- for the site
  void from_daemon(Bytes record);
  /// The daemon dies. The lease that it reported last remains valid.
  void closed_by_daemon(std::string reason);
  /// The daemon ends this session. Records that are still unread may not be acted upon.
  void ended_by_daemon(std::string reason);
  /// The host fails: the process ends with its daemon.
  void host_died();
  /// The process hangs for a time, for example because it gets no processor time when the daemon
  /// dies.
  void hang_for(Duration time);

  ProcessId process() const { return tap_.process(); }
  SiteId site() const { return site_; }
  bool open() const { return open_; }
  /// True while the process behaves like a stopped one: it neither reads nor acts.
  bool hung() const { return hung_; }
  std::function<void()> on_go_on;

 private:
  Duration next_arrival(Duration& last, std::uint64_t number, std::uint64_t direction);
  void report_end();
  void hand_up(Bytes record);
  void add_to_history(ByteView record);
  void session_over();

  World& world_;
  SiteId site_;
  std::uint64_t life_;  ///< the daemon's life; a later one does not know this port
  core::ClientHandle handle_;
  std::shared_ptr<const Duration> lease_;
  HistoryTap tap_;
  wire::DeliveryAssembler assembler_;
  bool open_ = true;
  bool ended_ = false;  ///< the daemon has ended this session, and with it the lease
  bool hung_ = false;
  std::vector<Bytes> unread_;
  std::optional<std::string>
      why_closed_;  ///< set when the connection has closed; earlier unread records come first
  Duration to_daemon_{0};  ///< when the last record to the daemon arrives
  Duration to_client_{0};
  std::uint64_t sent_ = 0;
  std::uint64_t received_ = 0;
};

}  // namespace cohort::sim

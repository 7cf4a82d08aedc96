/// One member of the plant's clock. The group has the list of members, their addresses, which of
/// them have a reference, and the key of the packets; the time itself is sent by UDP.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/replicated_data.h"
#include "sensors/clock/member.h"
#include "services/running/clock/packet.h"
#include "services/running/member/service_member.h"

namespace cohort::services::clock {

/// What the service needs of its host.
struct Surroundings {
  std::string address;  ///< the address at which the other members reach this one
  std::uint16_t port = 0;
  Bytes key;  ///< random: the group's, if this member is its first one
  std::uint64_t seed = 0;
  std::vector<std::string> servers = {};  ///< the plant's time servers, for people
  std::function<cohort::clock::HostTime()> host_time;
  /// Called each period with the time by the host's own clock; empty: others call reference().
  std::function<void(cohort::clock::ClusterClock& reference)> ask_reference;
  std::function<void(const cohort::clock::Reckoning&)> publish;
};

class ClockService {
 public:
  /// Requires: before process.connect(); `process` outlives the service.
  ClockService(client::Process& process, MemberOptions options, Surroundings surroundings,
               const cohort::clock::Reckoning& known);

  /// Joins the group. Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  struct Sent {
    std::string address;
    std::uint16_t port = 0;
    Packet packet;
  };
  /// To be called each clock::Member::kPeriod. Returns what is to be asked, and whom.
  std::vector<Sent> tick();
  /// A packet of another member; returns the answer to a question.
  std::optional<Packet> take(const Packet& packet);

  /// The clock of this site, which takes the answers of time servers.
  cohort::clock::ClusterClock& reference() { return clock_.reference(); }

  /// The site of each member by its name; empty before the first one has announced itself.
  const Bytes& key() const { return key_; }

 private:
  struct Place {
    std::string address;
    std::uint16_t port = 0;
    bool has_reference = false;
  };
  void look_at_host(const cohort::clock::HostTime& at);
  Bytes encode() const;
  Result<void> decode(ByteView state);
  std::optional<client::Message> apply(const client::Delivery& delivery);
  void announce();
  void on_view();
  void follow();
  std::set<std::string> suspects();
  void tell_changes();
  std::optional<std::vector<news::Standing>> standing() const;
  client::Message state() const;

  Surroundings surroundings_;
  cohort::clock::Member clock_;
  Bytes key_;                       ///< replicated
  std::map<SiteId, Place> places_;  ///< replicated
  ServiceMember member_;
  std::optional<std::int64_t> host_ahead_ns_;  ///< its clock, of its oscillator
  std::optional<std::int64_t> first_tick_ns_;  ///< Oscillator time of the first tick as a member.
  bool has_announced_ = false;
  bool has_reference_ = false;  ///< as announced
  cohort::clock::State told_state_ = cohort::clock::State::kUnknown;
  std::set<std::string> told_suspects_;
};

}  // namespace cohort::services::clock

/// Brings the readings of this member's stations to the group.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/client/adapters/host.h"
#include "sensors/app/modbus_feed.h"
#include "sensors/app/station_feed.h"
#include "sensors/intake/outbox.h"
#include "sensors/protocol/members.h"
#include "stations/equipment.h"
#include "stations/model/plant_clock.h"

namespace cohort::sensors {

class Collector {
 public:
  /// What can be collected from: the plant's stations that have sensors, and its Modbus devices.
  struct Sources {
    std::vector<config::Station> stations;
    std::vector<modbus::Device> devices;
    /// Those of the stations that have one port, and are heard by the service that they belong to.
    std::set<std::string> heard_by_services = {};
    std::vector<std::string> names() const;
  };
  /// Requires: host and outbox outlive the collector.
  Collector(client::Host& host, Sources sources, Outbox& outbox);

  /// Connects to these sources, and disconnects from all others.
  void collect(const std::set<std::string>& names);
  /// Services have heard this. A station whose link they keep is not looked for at a second port,
  /// whatever the plant file says, until they have been silent about it for kMissedAfter.
  void hear(const ForwardedReadings& heard);

 private:
  bool is_heard_by_service(const std::string& station) const;
  void forget_links();
  /// Closes the links while the site has no lease, so that the next collector can connect.
  void check_lease();
  std::unique_ptr<StationFeed> feed_of(const config::Station& station);
  std::unique_ptr<ModbusFeed> feed_of(const modbus::Device& device);
  void tell_condition(const std::string& station, std::string_view condition);
  void post(const char* subject, wire::Message body);
  void take(const stations::Reading& reading);
  void take(const SensorInfo& sensor, const Reading& reading);
  void introduce(const modbus::Device& device);
  void tell_link(const std::string& station, bool is_up, const std::string& reason);
  void tell_alarm(const std::string& station, std::uint64_t alarm, const std::string& text,
                  bool is_set);

  client::Host& host_;
  Sources sources_;
  Outbox& outbox_;
  std::map<std::string, std::unique_ptr<StationFeed>> stations_;
  std::map<std::string, std::unique_ptr<ModbusFeed>> devices_;
  /// The stations' latest reports; devices have none of their own.
  std::optional<stations::PlantClock> plant_clock_;
  std::map<std::string, bool> links_;              ///< as last reported
  std::set<std::string> own_;                      ///< sources that this member collects
  std::map<std::string, MonotonicTime> heard_at_;  ///< stations whose links services keep
  net::Alarm forgetting_;
  net::Alarm lease_timer_;
  int checks_without_lease_ = 0;  ///< Consecutive checks, up to the number that closes the links.
};

}  // namespace cohort::sensors

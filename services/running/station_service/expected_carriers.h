/// Tracks the carriers assigned to each tool's load ports and which of them have been announced, so
/// that each is announced before arrival and cancelled if diverted. This is part of the service's
/// replicated table (services/running/station_service/README.md).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/wire/byte_fields.h"
#include "platform/wire/message.h"
#include "services/clients/station_service/messages.h"
#include "stations/equipment.h"
#include "stations/model/limits.h"

namespace cohort::services::station_service {

/// Reads the carriers from a SetCarriers message (api.h), skipping invalid entries.
std::vector<ExpectedCarrier> parse_carriers(const wire::Message& message);

/// An announcement to send to a tool, or a cancellation if `comes` is false.
struct CarrierAnnouncement {
  ExpectedCarrier about;
  bool comes = false;
};

class ExpectedCarriers {
 public:
  /// Maximum number of carriers per tool, chosen to exceed the load port count of any tool.
  static constexpr std::size_t kMaxCarriers = 256;

  /// Replaces the tool's load port assignments. `watchers` is the group to notify if a carrier is
  /// rejected.
  void expect(const std::string& tool, std::vector<ExpectedCarrier> carriers, GroupId watchers);
  /// Records that an announcement is about to be sent, or that a cancellation has been sent.
  void record_announcement(const std::string& tool, const std::string& carrier, std::uint8_t port,
                           bool comes);

  /// Returns true if the carrier may have been announced and has not been cancelled since.
  bool may_be_announced(const std::string& tool, const std::string& carrier) const;
  /// Returns the next announcement for which `is_settled` is false, if any.
  std::optional<CarrierAnnouncement> next_announcement(
      const std::string& tool,
      const std::function<bool(const CarrierAnnouncement& announcement)>& is_settled) const;
  GroupId watchers(const std::string& tool) const;
  /// Returns the tools that have carriers or pending cancellations.
  std::vector<std::string> tools() const;
  bool empty() const { return tools_.empty(); }

  /// Encodes or decodes the state.
  static void describe(auto& io, auto& x) {
    io(wire::elements(stations::limits::kStations, x.tools_, [](auto& each, auto& entry) {
      each(entry.first, wire::at_most(kMaxCarriers, entry.second.carriers),
           wire::at_most(kMaxCarriers, entry.second.announced), entry.second.watchers);
    }));
  }

 private:
  struct Tool {
    std::vector<ExpectedCarrier> carriers;
    std::map<std::string, std::uint8_t> announced;  ///< Announced port, by carrier.
    std::uint64_t watchers = 0;  ///< GroupId of the group to notify if a carrier is rejected.
  };

  std::map<std::string, Tool> tools_;
};

void fields(auto& io, wire::Of<ExpectedCarrier> auto& x) {
  io(x.lot, x.carrier.id, x.carrier.wafers, x.carrier.port, x.move);
}

}  // namespace cohort::services::station_service

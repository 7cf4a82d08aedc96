/// Queries and verifies the state of carriers and wafers at a tool (SEMI E87, SEMI E90). No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "stations/equipment.h"
#include "stations/gem/gem300/carriers.h"
#include "stations/host/tool_profile.h"
#include "stations/secs/message.h"

namespace cohort::stations {

secs::Message carrier_query(const std::string& carrier);  // Builds an S14F1 carrier query.
secs::Message wafer_query();                              // S14F1 for all wafers
/// Returns whether the tool has or expects the carrier, or nullopt if the S14F2 is inconclusive.
std::optional<bool> knows_carrier(const ToolProfile& profile, const Result<secs::Message>& reply);
/// Builds the S14F1 query for all load ports.
secs::Message load_port_query();
/// Returns true if the reply to load_port_query() shows that `port` is not ready for a transfer.
bool is_transfer_blocked(const Result<secs::Message>& reply, std::uint8_t port);
/// Parses a slot map: a list, an array or a text with one SEMI E87 state per slot.
std::optional<gem::SlotMap> parse_slot_map(const secs::Item& item);

struct CarrierSnapshot {
  std::string id;
  std::uint8_t port = 0;  ///< Zero if unknown.
  gem::Verification id_status = gem::Verification::kNone;
  gem::Verification slot_status = gem::Verification::kNone;
  gem::Access access = gem::Access::kNone;
  std::optional<gem::SlotMap> slot_map;
};
/// Parses S14F2. Returns nullopt if the reply does not describe the carrier.
std::optional<CarrierSnapshot> parse_carrier_reply(const std::string& id,
                                                   const Result<secs::Message>& reply);

/// Describes a mismatch in a slot map that is waiting for the host or has been verified. Returns an
/// empty string if there is none.
std::string carrier_fault(const CarrierSnapshot& snapshot, const LotCarrier& expected);
bool waits_for_host(const CarrierSnapshot& snapshot);

struct WaferSnapshot {
  std::string lot;
  std::string source;  ///< Source location, including the carrier ID.
  std::uint8_t state = 0;
};
std::vector<WaferSnapshot> parse_wafer_reply(const Result<secs::Message>& reply);

/// Derives a job's progress from carrier and wafer states. A job counts as not started only if the
/// tool reported the state of every carrier.
Progress progress_of(const Job& job, const std::vector<CarrierSnapshot>& carriers,
                     const std::vector<WaferSnapshot>& wafers);
/// Formats the state of each wafer that the tool has started to process, for use in
/// Materials::wafers.
std::string format_wafer_states(const Job& job, const std::vector<WaferSnapshot>& wafers);

}  // namespace cohort::stations

/// IDs and states shared by a transfer controller (SEMI E82) and its host. See
/// stations/simulated/README.md.
#pragma once

#include <cstdint>

namespace cohort::stations {

// ---- events
inline constexpr std::uint64_t kTransferInitiated = 201;
inline constexpr std::uint64_t kTransferCompleted = 202;
inline constexpr std::uint64_t kTransferCancelCompleted = 203;
inline constexpr std::uint64_t kTransferCancelFailed = 204;
inline constexpr std::uint64_t kTransferAbortFailed = 205;
inline constexpr std::uint64_t kControllerPaused = 206;
inline constexpr std::uint64_t kControllerAuto = 207;
inline constexpr std::uint64_t kCarrierStranded = 208;  ///< A carrier is on a failed vehicle.
inline constexpr std::uint64_t kControllerPausing = 209;

// ---- variables
inline constexpr std::uint64_t kTransfers = 210;  ///< The last ten transfers per vehicle.
/// TSCState. The value is a ControllerState.
inline constexpr std::uint64_t kControllerState = 211;
inline constexpr std::uint64_t kCommandId = 212;  ///< COMMANDID of the current event.
inline constexpr std::uint64_t kCarrierId = 213;
inline constexpr std::uint64_t kResultCode = 214;  ///< 0 for success, 1 for failure.
inline constexpr std::uint64_t kVehicles = 215;
/// Unfinished transfers, in the SEMI E82 format.
inline constexpr std::uint64_t kActiveTransfers = 216;

/// Object type with which S14F1 queries one transfer by its COMMANDID. The attributes are those of
/// a job (station_words.h). Controllers of releases 0.1 and 0.2 do not have this type.
inline constexpr const char* kTransferType = "Transfer";

// ---- alarms, in addition to the station alarm for the failure of all vehicles
/// Base ID of the vehicle failure alarms. Add the vehicle number, starting at 1.
inline constexpr std::uint64_t kVehicleAlarm = 10;
/// Parameter of FAIL and REPAIR. If omitted, the command applies to all vehicles.
inline constexpr const char* kVehicleParameter = "VEHICLE";

/// TRANSFERSTATE in the rows of kTransfers.
enum class TransferState : std::uint8_t { kActive = 2, kCompleted = 6, kCanceled = 7 };
/// TSCState, as defined by SEMI E82.
enum class ControllerState : std::uint8_t { kStarting = 1, kPaused = 2, kAuto = 3, kPausing = 4 };

}  // namespace cohort::stations

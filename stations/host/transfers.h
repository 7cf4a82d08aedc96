/// Builds commands for a transfer controller (SEMI E82) and interprets its replies. TransferRules
/// adapts them to third-party controllers. No I/O.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "stations/equipment.h"
#include "stations/host/tool_profile.h"
#include "stations/secs/message.h"

namespace cohort::stations {

/// Returns the rules for Cohort's own controllers, which use area names as ports.
TransferRules cohort_transfers();
/// Builds S2F49 TRANSFER for one carrier. An unmapped load port uses its area's port name, and an
/// unmapped area uses its own name.
secs::Message transfer_command(const Job& job, const TransferRules& rules = cohort_transfers());
secs::Message cancel_command(const std::string& key);
/// Maps HCACK to a start outcome. Returns nullopt if `answer` is not a command reply.
std::optional<StartOutcome> transfer_outcome(const secs::Item& answer);
/// Finds a job's status in the value of TransferRules::list, or returns nullopt if the value is
/// malformed. Only Cohort's own controllers also list finished transfers.
std::optional<JobStatus> transfer_status(const secs::Item& transfers, const std::string& key);

// ---- Cohort's own controllers

/// Builds the status query for one transfer (S14F1).
secs::Message transfer_query(const std::string& key);
/// Builds the requests that add COMMANDID to the events at the end of a transfer.
std::vector<secs::Message> transfer_report_requests();
/// Returns the COMMANDID from such an event (S6F11), or an empty string if it has none.
std::string reported_transfer(const secs::Message& event);

}  // namespace cohort::stations

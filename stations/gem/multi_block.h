/// SEMI E5's rules for host requests that exceed one SECS-I block (stations/secs1/README.md). No
/// I/O.
#pragma once

#include <optional>
#include <vector>

#include "platform/base/result.h"
#include "stations/secs/message.h"

namespace cohort::gem {

/// Splits a query for a list of IDs, such as S1F3, into queries that each fit into one block.
/// Returns any other request as it is.
std::vector<secs::Message> split_query(const secs::Message& request);

/// Returns the inquiry that must precede a multi-block request, if SEMI E5 has one. `data_id` is
/// used if the request has no DATAID of its own.
std::optional<secs::Message> inquiry_for(const secs::Message& request, const secs::Item& data_id);

/// Checks the GRANT in the reply to an inquiry. A reply without one does not deny the request.
/// Errors: kLimit (the tool is busy), kRefused.
Result<void> check_grant(const secs::Message& request, const secs::Message& reply);

}  // namespace cohort::gem

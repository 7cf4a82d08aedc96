/// Calls that update a service's replicated data. The service clients are built on them.
#pragma once

#include "platform/tools/replicated_data.h"
#include "services/clients/operators/api.h"

namespace cohort::services::operators {

/// Sends an update directly, as one service does to another.
/// Errors: as for read_service() and refusal_of().
task::Task<Result<client::Message>> change_service(
    client::Process& process, std::string service, std::uint8_t entry, client::Message change,
    tools::UpdateMode mode = tools::UpdateMode::kOrdered);

/// Sends a user command through the operators service, or directly if the plant has none.
/// Errors: as for change_service().
task::Task<Result<client::Message>> command_service(
    client::Process& process, std::string service, std::uint8_t entry, client::Message change,
    Person person, tools::UpdateMode mode = tools::UpdateMode::kOrdered);

/// Checks the length of `text` in bytes before it is sent. The check runs in the client so that the
/// error can include the actual length; the service's own error messages must stay identical across
/// releases.
/// Errors: kInvalidArgument, for example "the reason has 260 bytes; allowed: 256".
Result<void> check_length(std::string_view what, std::string_view text, std::size_t max);
/// Checks a text's length in Unicode characters. Errors: as for check_length().
Result<void> check_characters(std::string_view what, std::string_view text, std::size_t max);

}  // namespace cohort::services::operators

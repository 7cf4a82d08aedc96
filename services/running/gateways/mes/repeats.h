/// What makes that a request may be repeated after its answer was lost, at any member: names that
/// follow from the client's own key, and answers for what is so already. Pure.
#pragma once

#include <string>

#include "services/clients/scheduling/api.h"

namespace cohort::services::gateways {

/// The name of the lot that a request creates: its name stays taken, also once the lot
/// is over, so the same request releases no second one. `hash` is that of the account's name and
/// key.
std::string lot_name_of(const std::string& hash);

/// Identifies a request by its account, its Idempotency-Key and its whole content.
std::int64_t request_id_of(const std::string& account, const std::string& key,
                           const std::string& operation, const wire::Message& content);

/// What the gateway knows about the request that took a lot's name.
enum class NameOwner : std::uint8_t {
  kUnknown,
  kSameKey,       ///< The name is derived from this request's key.
  kOtherRequest,  ///< Scheduling records request ids, and does not have this one.
};

/// Returns true if the lot is already as the refused command would have left it. `lot` is the lot
/// that the answer describes. `owner` matters only for commands that create a lot.
bool is_so_already(const dispatch::Command& command, const scheduling::LotDetail& lot,
                   NameOwner owner);

}  // namespace cohort::services::gateways

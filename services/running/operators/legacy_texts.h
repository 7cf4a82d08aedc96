/// Keeps rejection messages in the audit trail identical on all members during an upgrade. Each
/// member writes its own copy of the hash-chained trail, so old and new releases must produce the
/// same bytes.
#pragma once

#include <cstdint>
#include <string>

#include "platform/wire/replicated_text.h"

namespace cohort::services::operators {

/// Translates the current rejection message `text` to the wording used at `level`.
std::string refusal_at_level(const std::string& text, std::int64_t level);

}  // namespace cohort::services::operators

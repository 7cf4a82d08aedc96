/// Derives facts from the texts of releases 0.1 to 0.3, which send and store only sentences. No
/// other code may search Cohort's own messages.
#pragma once

#include <string_view>

namespace cohort::services::catalog {

/// Returns the cause of a refusal (causes.h), or an empty string if the text is not known.
std::string_view released_refusal_cause(std::string_view text);

/// Returns the cause of a site's departure (causes.h), or an empty string if the text is not known.
std::string_view released_departure_cause(std::string_view reason);

}  // namespace cohort::services::catalog

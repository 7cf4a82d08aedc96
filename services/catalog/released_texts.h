/// Derives facts from the texts of releases 0.1 to 0.3, which send and store only sentences. No
/// other code may search Cohort's own messages.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "services/catalog/facts.h"

namespace cohort::services::catalog {

/// Returns the cause of a refusal (causes.h), or an empty string if the text is not known.
std::string_view released_refusal_cause(std::string_view text);

/// Returns the cause of a site's departure (causes.h), or an empty string if the text is not known.
std::string_view released_departure_cause(std::string_view reason);

/// Returns the cause of an obstacle that was recorded below level 5, or an empty string.
std::string_view released_obstacle_cause(std::string_view reason);

/// Returns the cause of a hold that was placed below level 5. A reason that no released version
/// generates is a user's.
HoldCause released_hold_cause(std::string_view reason);

/// Returns the facts of an alarm that was stored or sent without any.
AlarmFacts released_alarm_facts(std::string_view alarm, std::string_view text);

/// Returns true if the text of a held lot's alarm lists a reason that `before` did not list.
bool released_alarm_has_new_hold(std::string_view text, std::string_view before);

/// Returns what news::changed_alarms() returns, from the summary that older console recordings
/// store, such as "MET2 stage stuck (returned), 2 more".
std::vector<std::pair<std::string, std::string>> released_changed_alarms(std::string_view summary);

}  // namespace cohort::services::catalog

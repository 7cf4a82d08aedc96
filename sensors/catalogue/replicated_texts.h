/// Event and error messages whose wording depends on the plant's compatibility level. Every member
/// generates and stores these messages independently, so old and new releases must produce
/// identical bytes.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/wire/replicated_text.h"

namespace cohort::sensors {

using wire::ReplicatedText;

/// Formats a message using the wording for compatibility level `level`. The legacy and current
/// format strings are both checked at compile time.
template <const ReplicatedText& Text, typename... Args>
std::string format_text(std::int64_t level, Args&&... args) {
  if (!FeatureSet(level).has(feature::kRevisedTexts))
    return fmt::format(Text.legacy, std::forward<Args>(args)...);
  return fmt::format(Text.current, std::forward<Args>(args)...);
}

/// Converts the error message `text` from the current wording to the wording for compatibility
/// level `level`.
std::string refusal_at_level(const std::string& text, std::int64_t level);

/// Converts a pending (not yet stored) gap reason or view change description to the current
/// wording.
std::string revise_pending_text(const std::string& text);

namespace wording {

inline constexpr ReplicatedText kMemberJoined{.current = "the member at site {} joined",
                                              .legacy = "the member at site {} has come"};
inline constexpr ReplicatedText kMemberLeft{.current = "the member at site {} left",
                                            .legacy = "the member at site {} has gone"};
inline constexpr ReplicatedText kCollectorLeft{
    .current = "the collector at site {} was lost",
    .legacy = "the member at site {} has gone that collected it"};
inline constexpr ReplicatedText kStoreDown{.current = "the sensor store was not running",
                                           .legacy = "the sensor store did not run"};
inline constexpr ReplicatedText kCollectorChanged{
    .current = "collection moved to another member",
    .legacy = "another member has taken the station over"};
inline constexpr ReplicatedText kEquipmentUnitChanged{
    .current = "the equipment now reports {} instead of {}",
    .legacy = "the equipment says {} now, not {}"};
inline constexpr ReplicatedText kSensorSilent{
    .current = "no readings for more than three sampling periods",
    .legacy = "the sensor said nothing for more than three periods"};
inline constexpr ReplicatedText kClockAhead{
    .current = "readings in this range were timestamped by a clock that was ahead",
    .legacy = "readings were dated here by a clock that was ahead"};
inline constexpr ReplicatedText kLimitsRemoved{.current = "limits removed",
                                               .legacy = "has no limits any more"};
inline constexpr ReplicatedText kRescaled{
    .current = "scale factor {}, offset {}: {}",
    .legacy = "{} times what the equipment says, plus {}: {}"};
inline constexpr ReplicatedText kRestored{.current = "restored", .legacy = "in use again"};
inline constexpr ReplicatedText kRenamed{.current = "renamed from '{}' to '{}'",
                                         .legacy = "'{}' is called '{}' now"};
inline constexpr ReplicatedText kImportWithdrawn{.current = "{}, withdrawn: {}",
                                                 .legacy = "{}, taken back: {}"};
inline constexpr ReplicatedText kReadingsWithdrawn{.current = "readings withdrawn: {}",
                                                   .legacy = "readings taken back: {}"};
inline constexpr ReplicatedText kUnitGap{.current = "the unit changed from {} to {}",
                                         .legacy = "the unit was {}, not {}"};
inline constexpr ReplicatedText kUnitChanged{.current = "unit changed from {1} to {0}, {2}",
                                             .legacy = "{} instead of {}, {}"};

/// Validation also runs in clients and stores, so it always uses the current wording, which
/// refusal_at_level() then converts. For the conversion to be exact, each error message must match
/// at most one entry, and the text between user-supplied values must be identical in both wordings.
inline constexpr ReplicatedText kRefusals[] = {
    {"a correction requires a value", "a correction has no value"},
    {"a range of readings requires a sensor name and a valid time range between 1970 and 2100",
     "a stretch of readings has a sensor, and a time from 1970 to 2100"},
    {"specify what to withdraw: either an import, or a sensor and a time range",
     "what is taken back is an import, or a sensor's readings from a time to another"},
    {"the import has {} ranges of readings; the maximum is {}",
     "an import has {} stretches of readings; allowed: {}"},
    {"an import must specify the process that sends the readings",
     "an import names no process that sends the readings"},
    {"the reason is {} bytes long; the maximum is {}", "the reason has {} bytes; allowed: {}"},
    {"unknown change type '{}'", "there is no change '{}'"},
    {"a sensor name is required for '{}'", "'{}' is of a sensor, and names none"},
    {"the text or reason must not be empty", "it says nothing: text is empty"},
    {"unknown function '{}'; allowed: {}", "readings are not derived by '{}'; allowed: {}"},
    {"each factor must be a finite, non-zero number", "a factor is a finite number that is not 0"},
    {"function '{}' requires 2 to {} sensors, without duplicates",
     "readings are derived as {} from 2 to {} sensors, each once"},
    {"specify a low limit, a high limit or both", "there is no limit; give a low or a high one"},
    {"limits must be finite, the hysteresis finite and non-negative, and the priority 1 to 4",
     "limits are finite numbers, the hysteresis at least 0, the priority 1 to 4"},
    {"the low limit ({}) must be below the high limit ({})",
     "the low limit, {}, is not below the high one, {}"},
    {"the limits {} and {} are too close together for a hysteresis of {}",
     "between {} and {} there is no room for a hysteresis of {}"},
    {"the factor and offset must be finite, and the factor must not be zero",
     "a scale is a factor that is not 0 and an offset, both finite numbers"},
    {"name already in use: the equipment still calls sensor '{}' '{}'",
     "equipment calls the sensor '{}' '{}'"},
    {"sensor '{}' is itself derived; use its source sensors instead",
     "'{}' is derived itself; name what it is derived from"},
    {"cannot change the unit: '{}' is derived from '{}' in {}; retire the derived sensor first",
     "'{}' is derived from '{}' in {}: retire it first"},
    {"sensor '{}' has reached the limit of {} different units",
     "'{}' has had {} units, the most that are kept"},
    {"nothing to change: sensor '{}' is already {}", "'{}' is {} already"},
    {"sensor '{}' only holds readings in a previous unit; change the current sensor instead",
     "'{}' is what a sensor read when its unit was another one; change the sensor itself"},
    {"a sensor name must not be empty or end with ']'",
     "a sensor's name is not empty and does not end with ']'"},
    {"a sensor named '{}' already exists", "another sensor is called '{}' already"},
    {"the name '{}' is {} bytes long; the maximum for a renamed or rescaled sensor is {}",
     "'{}' has {} bytes; allowed for a name that people give, and of a sensor whose scale changes: "
     "{}"},
    {"the plant has reached its limit of {} added or modified sensors",
     "people have said something of {} sensors, the most that a plant has"},
    {"import {} does not exist or can no longer be withdrawn",
     "there is no import {} that can be taken back"},
    {"import {} has already been withdrawn", "import {} was taken back already"},
    {"cannot add sensor '{}': the plant has reached its sensor limit",
     "sensor '{}' is one too many"},
    {"cannot add sensor '{}': the plant has reached its limit of {} sensors",
     "sensor '{}' is refused: the plant has {} sensors, the most that are kept"},
    {"cannot store sensor '{}': the store has reached its limit of {} sensors",
     "sensor '{}' is refused: the store has {} sensors, the most that it keeps"},
    {"the event field '{}' is {} bytes long; the maximum is {}",
     "an event's {} has {} bytes; allowed: {}"},
    {"invalid time range {} to {} ns: an event must be between 1970 and 2100 and must not end "
     "before it starts",
     "an event lasts from {} to {} ns; allowed: 1970 to 2100, the end not before the beginning"},
    {"unknown event kind", "an event's kind is unknown"},
    {"the event value must be a finite number", "an event's value is no finite number"},
    {"an event of kind '{}' requires a sensor", "an event of kind '{}' names no sensor"},
    {"the sensor's {} must not be empty", "a sensor's {} is empty"},
    {"the sensor's {} is {} bytes long; the maximum is {}",
     "a sensor's {} has {} bytes; allowed: {}"},
};

}  // namespace wording

}  // namespace cohort::sensors

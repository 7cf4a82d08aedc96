/// The causes of refusals and site departures: stable identifiers for programs, listed in
/// docs/reference/causes.md. An error without one of these has the generic cause of its code.
#pragma once

#include <string_view>

namespace cohort::services::catalog::cause {

// ---- Refusals

inline constexpr std::string_view kAlarmAcknowledged = "alarm-acknowledged";
inline constexpr std::string_view kAlarmUnknown = "alarm-unknown";
inline constexpr std::string_view kApprovalRequired = "approval-required";
inline constexpr std::string_view kApprovalUnknown = "approval-unknown";
inline constexpr std::string_view kAreaInvalid = "area-invalid";
inline constexpr std::string_view kBaselineInvalid = "baseline-invalid";
inline constexpr std::string_view kBatchInvalid = "batch-invalid";
inline constexpr std::string_view kBottleExpired = "bottle-expired";
inline constexpr std::string_view kBottleInvalid = "bottle-invalid";
inline constexpr std::string_view kBottleUnknown = "bottle-unknown";
inline constexpr std::string_view kChartUnknown = "chart-unknown";
inline constexpr std::string_view kCommandUnknown = "command-unknown";
inline constexpr std::string_view kDedicationUnknown = "dedication-unknown";
inline constexpr std::string_view kDueDateInvalid = "due-date-invalid";
inline constexpr std::string_view kHoldAmbiguous = "hold-ambiguous";
inline constexpr std::string_view kHoldExists = "hold-exists";
inline constexpr std::string_view kHoldLimit = "hold-limit";
inline constexpr std::string_view kHoldUnknown = "hold-unknown";
inline constexpr std::string_view kInvalidArgument = "invalid-argument";
inline constexpr std::string_view kJobUnknown = "job-unknown";
inline constexpr std::string_view kKeyRequired = "key-required";
inline constexpr std::string_view kLimitExceeded = "limit-exceeded";
inline constexpr std::string_view kLoginRequired = "login-required";
inline constexpr std::string_view kLotBusy = "lot-busy";
inline constexpr std::string_view kLotHeld = "lot-held";
inline constexpr std::string_view kLotClosed = "lot-closed";
inline constexpr std::string_view kLotCountInvalid = "lot-count-invalid";
inline constexpr std::string_view kLotNotFinished = "lot-not-finished";
inline constexpr std::string_view kLotNotHeld = "lot-not-held";
inline constexpr std::string_view kLotNotReady = "lot-not-ready";
inline constexpr std::string_view kLotNotStarted = "lot-not-started";
inline constexpr std::string_view kLotShipped = "lot-shipped";
inline constexpr std::string_view kLotUnknown = "lot-unknown";
inline constexpr std::string_view kMaterialInUse = "material-in-use";
inline constexpr std::string_view kMaterialInvalid = "material-invalid";
inline constexpr std::string_view kMaterialUnavailable = "material-unavailable";
inline constexpr std::string_view kMergeMismatch = "merge-mismatch";
inline constexpr std::string_view kModelInUse = "model-in-use";
inline constexpr std::string_view kModelInvalid = "model-invalid";
inline constexpr std::string_view kNameInUse = "name-in-use";
inline constexpr std::string_view kNameInvalid = "name-invalid";
inline constexpr std::string_view kNameUnknown = "name-unknown";
inline constexpr std::string_view kNothingToResolve = "nothing-to-resolve";
inline constexpr std::string_view kNothingToUndo = "nothing-to-undo";
inline constexpr std::string_view kNothingToWaive = "nothing-to-waive";
inline constexpr std::string_view kNotTrackedIn = "not-tracked-in";
inline constexpr std::string_view kClockNotDoubted = "clock-not-doubted";
inline constexpr std::string_view kPeriodNotOpen = "period-not-open";
inline constexpr std::string_view kPlantNotPaused = "plant-not-paused";
inline constexpr std::string_view kPlantPaused = "plant-paused";
inline constexpr std::string_view kPmPlanUnknown = "pm-plan-unknown";
inline constexpr std::string_view kPmInProgress = "pm-in-progress";
inline constexpr std::string_view kPortInvalid = "port-invalid";
inline constexpr std::string_view kProductUnknown = "product-unknown";
inline constexpr std::string_view kReasonInvalid = "reason-invalid";
inline constexpr std::string_view kRecipeNotApproved = "recipe-not-approved";
inline constexpr std::string_view kRecipeStateInvalid = "recipe-state-invalid";
inline constexpr std::string_view kRecipeUnknown = "recipe-unknown";
inline constexpr std::string_view kRecordExpired = "record-expired";
inline constexpr std::string_view kRecordNotLoaded = "record-not-loaded";
inline constexpr std::string_view kRecoveryPending = "recovery-pending";
inline constexpr std::string_view kResistUnknown = "resist-unknown";
inline constexpr std::string_view kResolveRequired = "resolve-required";
inline constexpr std::string_view kRestrictionLifted = "restriction-lifted";
inline constexpr std::string_view kReticleUnknown = "reticle-unknown";
inline constexpr std::string_view kReworkLimit = "rework-limit";
inline constexpr std::string_view kReworkRouteBypassed = "rework-route-bypassed";
inline constexpr std::string_view kRoleRequired = "role-required";
inline constexpr std::string_view kRouteCurrent = "route-current";
inline constexpr std::string_view kRouteUnknown = "route-unknown";
inline constexpr std::string_view kRuleUnknown = "rule-unknown";
inline constexpr std::string_view kReferenceUnknown = "reference-unknown";
inline constexpr std::string_view kSensorUnknown = "sensor-unknown";
inline constexpr std::string_view kSlotsInvalid = "slots-invalid";
inline constexpr std::string_view kStationBusy = "station-busy";
inline constexpr std::string_view kStationDown = "station-down";
inline constexpr std::string_view kStationStateInvalid = "station-state-invalid";
inline constexpr std::string_view kStationUnknown = "station-unknown";
inline constexpr std::string_view kStationUnsuitable = "station-unsuitable";
inline constexpr std::string_view kStepInvalid = "step-invalid";
inline constexpr std::string_view kTargetChanged = "target-changed";
inline constexpr std::string_view kTimeInvalid = "time-invalid";
inline constexpr std::string_view kTransferWithdrawn = "transfer-withdrawn";
inline constexpr std::string_view kTravelerCheckRequired = "traveler-check-required";
inline constexpr std::string_view kUpgradeRequired = "upgrade-required";
inline constexpr std::string_view kValuesInvalid = "values-invalid";
inline constexpr std::string_view kWaferCountInvalid = "wafer-count-invalid";
inline constexpr std::string_view kWipLimit = "wip-limit";

// ---- Obstacles at a station, in addition to those of stations/secs/tool_causes.h

inline constexpr std::string_view kCarriersRejected = "carriers-rejected";
inline constexpr std::string_view kJobFailed = "job-failed";
inline constexpr std::string_view kJobUnresolved = "job-unresolved";
inline constexpr std::string_view kStockerBlocked = "stocker-blocked";

// ---- Site departures: the names of wire::RemovalCause, as released in `cohort --json why-left`

inline constexpr std::string_view kSiteLeft = "left";
inline constexpr std::string_view kSiteExited = "exited";
inline constexpr std::string_view kSiteRestarted = "new-life";
inline constexpr std::string_view kSiteSilent = "silent";
inline constexpr std::string_view kSiteBrokenLink = "broken-link";
inline constexpr std::string_view kSiteSlow = "slow";
inline constexpr std::string_view kSiteForcedOut = "override";
inline constexpr std::string_view kSiteRemoved = "operator";

}  // namespace cohort::services::catalog::cause

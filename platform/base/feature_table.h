/// The table of features and the levels that enable them (platform/base/levels.md). A released
/// entry never changes. The names are not part of the stable interface.
///
/// Include this file from source files where possible, so that a new entry rebuilds little.
#pragma once

#include "platform/base/levels.h"

namespace cohort::feature {

// ---- Level 2 (release 0.2): platform

/// Site views record a longer lease that processes may still hold.
inline constexpr Feature kFormerLeases{2};
/// Group numbers are not reused after a forced view.
inline constexpr Feature kForcedViewGroupNumbers{2};
/// One message can carry several news postings.
inline constexpr Feature kBatchedPostings{2};

// ---- Level 2 (release 0.2): plant book

/// The encoded book includes its level.
inline constexpr Feature kStoredLevel{2};
/// A lot stays on the route version on which it started.
inline constexpr Feature kRouteVersions{2};
/// Lot names may contain dots and slashes.
inline constexpr Feature kLotNames{2};
/// Finished and cancelled lots move to the archive.
inline constexpr Feature kLotArchive{2};
/// Recipe bodies can be approved.
inline constexpr Feature kRecipeApproval{2};
/// Tools report why a job cannot start.
inline constexpr Feature kToolObstacles{2};
/// The dispatch rule planned-clock ranks lots.
inline constexpr Feature kPlannedClock{2};
/// A super-hot lot does not wait for a full batch.
inline constexpr Feature kSuperHotBatches{2};
/// One command can start more lots.
inline constexpr Feature kLargeStarts{2};
/// Reasons are measured and truncated in characters instead of bytes.
inline constexpr Feature kUnicodeReasons{2};
/// A release without a hold number applies to the only active hold.
inline constexpr Feature kDefaultHold{2};

// ---- Level 2 (release 0.2): other services

/// Alarms follow the polled state of services, in addition to news.
inline constexpr Feature kPolledAlarms{2};
/// Audit records contain all of a command's values and changes.
inline constexpr Feature kFullAuditRecords{2};
/// Stored times follow a clock that is set back.
inline constexpr Feature kClockCorrections{2};
/// Readings and imports can be withdrawn.
inline constexpr Feature kWithdrawnReadings{2};

// ---- Level 3 (release 0.2): platform

/// Views and ballot replies carry log markers.
inline constexpr Feature kCarriedMarkers{3};

// ---- Level 3 (release 0.2): plant book

/// The rule planned-clock makes the same decisions as in simulated fabs.
inline constexpr Feature kFullPlannedClock{3};
/// The rules slack, first-released, shortest-step and operation-due are available.
inline constexpr Feature kMoreDispatchRules{3};
/// Vehicles report why a transfer cannot start.
inline constexpr Feature kVehicleObstacles{3};
/// Carriers are delivered to load ports.
inline constexpr Feature kLoadPorts{3};
/// Transfers name the carriers of their lots.
inline constexpr Feature kMovedCarriers{3};
/// A station's retry delay has a reason, and ends when an operator lets the lot continue.
inline constexpr Feature kPauseReasons{3};

// ---- Level 3 (release 0.2): other services

/// Station services replicate what tools have reported.
inline constexpr Feature kToolNotes{3};

// ---- Level 4 (release 0.3): all services

/// Replicated texts use the wording of release 0.3.
inline constexpr Feature kRevisedTexts{4};
/// A hung member raises an alarm.
inline constexpr Feature kHangAlarms{4};

// ---- Level 4 (release 0.3): plant book

/// Generated names fit the name limit; model edits, times and amounts are fully validated.
inline constexpr Feature kValidation{4};
/// Splits, merges and scraps are recorded; a merge keeps the holds of both lots.
inline constexpr Feature kGenealogy{4};
/// Reticles and bottles can be removed while in use; bottles are opened in order of expiry.
inline constexpr Feature kMaterialRemoval{4};
/// Every wait of a lot without a job has a time limit or an alarm.
inline constexpr Feature kBoundedWaits{4};
/// The retry delay after a failed job has a reason, and ends when one of its lots is resolved.
inline constexpr Feature kResolvedDelays{4};
/// The book stores station addresses and request IDs.
inline constexpr Feature kAttachments{4};
/// The limits on lots, stations and families are higher.
inline constexpr Feature kLargePlants{4};
/// The rules in docs/rules/process.md apply.
inline constexpr Feature kProcessRules{4};
/// Measurements are stored and checked by wafer.
inline constexpr Feature kWaferValues{4};
/// Jobs need a start permit, and the book is reconciled with the stations.
inline constexpr Feature kPermits{4};
/// Neither a lot's final transfer nor `lots resolve` releases an operator's hold.
inline constexpr Feature kLastingHolds{4};

// ---- Level 4 (release 0.3): scheduling

/// Events have IDs, so that they can be posted again after a failover.
inline constexpr Feature kEventIds{4};
/// The scheduling log is kept in the daemons' group logs.
inline constexpr Feature kGroupLog{4};
/// The state records what is needed to resume after a total restart.
inline constexpr Feature kRestartInfo{4};
/// A damaged lot archive raises an alarm.
inline constexpr Feature kArchiveAlarm{4};

// ---- Level 4 (release 0.3): sensors

/// Runs and their statistics are stored.
inline constexpr Feature kRuns{4};
/// A plant can have more than 1,024 sensors and stations.
inline constexpr Feature kManySensors{4};
/// Withdrawing an import removes the sensors that it leaves unused.
inline constexpr Feature kSensorRemoval{4};
/// A sensor does not need a unit.
inline constexpr Feature kOptionalUnits{4};

// ---- Level 4 (release 0.3): other services

/// Alarm confirmations state their time in UTC.
inline constexpr Feature kUtcSights{4};
/// An alarm stays shelved after it clears.
inline constexpr Feature kKeptShelves{4};
/// Control charts can be saved.
inline constexpr Feature kCharts{4};
/// Workstations can connect, because the operators service checks a command's workstation.
inline constexpr Feature kWorkstations{4};
/// A rejected notification does not delay later ones.
inline constexpr Feature kRejectedNotifications{4};
/// Handover notes can be signed.
inline constexpr Feature kHandoverNotes{4};
/// Replicated tool notes include their details.
inline constexpr Feature kToolNoteDetails{4};
/// Every member accepts connections from tools and relays them.
inline constexpr Feature kToolRelay{4};

// ---- Level 5 (release 0.4): all services

/// Replicated replies and records carry a cause.
inline constexpr Feature kCauses{5};

// ---- Level 5 (release 0.4): scheduling

/// A hold stores its kind and station.
inline constexpr Feature kHoldKinds{5};
/// A command that cannot take effect is refused.
inline constexpr Feature kEffectiveCommands{5};
/// Request IDs can be recorded and queried without a production command.
inline constexpr Feature kRequestRecords{5};
/// Clients can query the plant model and its route versions.
inline constexpr Feature kModelQuery{5};
/// Steps can have operation labels, and a recipe can measure several quantities.
inline constexpr Feature kOperations{5};
/// A lot's history records each step's details, and notes; hold numbers are never reused.
inline constexpr Feature kCompleteHistory{5};
/// Measurements are carried and stored by quantity, wafer and site.
inline constexpr Feature kNamedValues{5};
/// Timers, waits, required tools, rework counts and owed results follow from the wafers' past.
inline constexpr Feature kDerivedRules{5};
/// A lot waits for the verdict of a control chart that holds lots.
inline constexpr Feature kChartChecks{5};
/// No lot enters a queue-time zone that is known to be blocked.
inline constexpr Feature kBlockedZones{5};
/// Lots do not wait for stockers, ports or batch partners that cannot serve them.
inline constexpr Feature kUsefulWaits{5};
/// A PM's due value follows from the last PM.
inline constexpr Feature kLastPm{5};
/// A model change lifts no active restriction implicitly, and cannot bypass approval.
inline constexpr Feature kChangeControl{5};
/// People can track lots in and out, at manual tools and in plants without vehicles.
inline constexpr Feature kManualJobs{5};
/// Lots can have the fab's own box and wafer IDs, and existing WIP can be imported.
inline constexpr Feature kLotImport{5};
/// A lot can have a private route version, for an experiment or an unplanned rework.
inline constexpr Feature kPrivateRoutes{5};

// ---- Level 5 (release 0.4): other services

/// An alarm stores its kind, origin, station, lots and recommended command.
inline constexpr Feature kAlarmFacts{5};
/// An approval request stores a description and a preview of its command.
inline constexpr Feature kApprovalPreviews{5};
/// A stored run can be marked as void.
inline constexpr Feature kVoidRuns{5};
/// Sensor stores copy whole chunks, store run statistics, and delete their files of format 3.
inline constexpr Feature kLongHistory{5};
/// Closed record chapters are compressed and indexed, and handover notes outlive them.
inline constexpr Feature kPackedRecord{5};

// ---- Level 6 (unreleased): plant book

/// A model can have an edition. Plants without one get warnings in place of its refusals.
inline constexpr Feature kEditions{6};
/// The book records the periods whose entries were lost.
inline constexpr Feature kLostPeriods{6};
/// A clock that is far behind needs confirmation. A clock step moves no due date and purges no lot.
inline constexpr Feature kClockChecks{6};
/// Operations are recognized by their work, and a step's record has its content version.
inline constexpr Feature kOperationIdentity{6};
/// Jobs carry wafer IDs and the step's whole measurement plan. Measuring again is not a rework.
inline constexpr Feature kWaferIdentity{6};
/// Late entries are judged by past restrictions, and queue times survive mistakes.
inline constexpr Feature kPastRestrictions{6};
/// Steps can be corrected and closed lots amended. Lots have attributes and shipments, and
/// materials can be blocked. The sensor history retracts void values.
inline constexpr Feature kLotRecords{6};
/// The limits on routes, recipes, measurements, route versions and comments are higher.
inline constexpr Feature kLargeLines{6};
/// A longer copy of a log completes the runs and replaces the cut-off value of an earlier import.
inline constexpr Feature kGrowingLogs{6};
/// A model can have a working calendar, crews and lot sizes.
inline constexpr Feature kWorkCalendar{6};

}  // namespace cohort::feature

// Written by tests/release/record_calls.py: every function, field and enumerator of the public headers, as a program may use it.
#include "platform/base/assert.h"
#include "platform/base/bytes.h"
#include "platform/base/dated.h"
#include "platform/base/feature_table.h"
#include "platform/base/heap_trim.h"
#include "platform/base/ids.h"
#include "platform/base/instrument.h"
#include "platform/base/instrument_run.h"
#include "platform/base/levels.h"
#include "platform/base/limits.h"
#include "platform/base/lives.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "platform/base/small_vector.h"
#include "platform/base/text.h"
#include "platform/base/time.h"
#include "platform/base/time_text.h"
#include "platform/client/adapters/history_file.h"
#include "platform/client/adapters/host.h"
#include "platform/client/adapters/lines.h"
#include "platform/client/adapters/loop.h"
#include "platform/client/adapters/service_main.h"
#include "platform/client/calls.h"
#include "platform/client/payload.h"
#include "platform/client/process.h"
#include "platform/client/tooling.h"
#include "platform/daemon/embedded_site.h"
#include "platform/sim/test_plant.h"
#include "platform/task/event.h"
#include "platform/task/gate.h"
#include "platform/task/one_shot.h"
#include "platform/task/scheduler.h"
#include "platform/task/task.h"
#include "platform/task/timeout.h"
#include "platform/tools/action_ledger.h"
#include "platform/tools/action_table.h"
#include "platform/tools/asker.h"
#include "platform/tools/board_table.h"
#include "platform/tools/bulletin_boards.h"
#include "platform/tools/configuration.h"
#include "platform/tools/coordinator_cohort.h"
#include "platform/tools/deadlock.h"
#include "platform/tools/described.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/join_gate.h"
#include "platform/tools/join_gate_table.h"
#include "platform/tools/joint_decisions.h"
#include "platform/tools/lock_table.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/migration.h"
#include "platform/tools/monitoring.h"
#include "platform/tools/news.h"
#include "platform/tools/news_board.h"
#include "platform/tools/news_desk.h"
#include "platform/tools/news_protocol.h"
#include "platform/tools/pending_requests.h"
#include "platform/tools/plant_clock.h"
#include "platform/tools/plant_level.h"
#include "platform/tools/quorum.h"
#include "platform/tools/refusal.h"
#include "platform/tools/replicated_data.h"
#include "platform/tools/scheduled_actions.h"
#include "platform/tools/semaphore_table.h"
#include "platform/tools/semaphores.h"
#include "platform/tools/state_transfer.h"
#include "platform/tools/subgroups.h"
#include "platform/tools/transaction_record.h"
#include "platform/tools/transaction_store.h"
#include "platform/tools/transactions.h"
#include "platform/tools/transfer_image.h"

namespace cohort {
static_assert(std::is_same_v<AssertDumpHook, void (*)()>);
static_assert(gives<decltype(set_assert_dump_hook(of<void (*)()>())), void>);
static_assert(gives<decltype(assertion_failed(of<const char *>(), of<const char *>(), of<const char *>(), of<int>())), void>);
static_assert(std::is_same_v<Bytes, Bytes>);
static_assert(std::is_same_v<ByteView, ByteView>);
static_assert(std::is_same_v<SharedBytes, std::shared_ptr<const Bytes>>);
static_assert(std::is_same_v<Duration, Duration>);

// MonotonicClock
static_assert(std::is_same_v<MonotonicClock::rep, long>);
static_assert(std::is_same_v<MonotonicClock::period, std::ratio<1, 1000000000>>);
static_assert(std::is_same_v<MonotonicClock::duration, Duration>);
static_assert(std::is_same_v<MonotonicClock::time_point, std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(gives<decltype(MonotonicClock::is_steady), const bool>);
static_assert(std::is_same_v<MonotonicTime, std::chrono::time_point<MonotonicClock, Duration>>);

// WallTime
static_assert(holds<decltype((of<WallTime&>().ns)), long>);
static_assert(gives<decltype(WallTime{.ns = of<long>()}), WallTime>);
static_assert(gives<decltype(WallTime{of<long>()}), WallTime>);
static_assert(gives<decltype(kNever), const std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(gives<decltype(millis(of<long>())), Duration>);
static_assert(gives<decltype(seconds(of<long>())), Duration>);
static_assert(gives<decltype(to_millis(of<Duration>())), long>);
static_assert(gives<decltype(kClocksDiffer), const Duration>);
static_assert(gives<decltype(is_dated_ahead(of<WallTime>(), of<WallTime>())), bool>);
static_assert(gives<decltype(may_have_passed(of<Duration>(), of<WallTime>(), of<WallTime>())), bool>);
static_assert(gives<decltype(kFirstLevel), const unsigned int>);
static_assert(gives<decltype(kNewestLevel), const unsigned int>);

// Feature
static_assert(holds<decltype((of<Feature&>().level)), unsigned int>);
static_assert(gives<decltype(Feature{.level = of<unsigned int>()}), Feature>);
static_assert(gives<decltype(Feature{of<unsigned int>()}), Feature>);

// FeatureSet
static_assert(std::is_constructible_v<FeatureSet>);
static_assert(std::is_constructible_v<FeatureSet, long>);
static_assert(gives<decltype(of<const FeatureSet&>().has(of<Feature>())), bool>);
static_assert(gives<decltype(feature::kFormerLeases), const Feature>);
static_assert(gives<decltype(feature::kForcedViewGroupNumbers), const Feature>);
static_assert(gives<decltype(feature::kBatchedPostings), const Feature>);
static_assert(gives<decltype(feature::kStoredLevel), const Feature>);
static_assert(gives<decltype(feature::kRouteVersions), const Feature>);
static_assert(gives<decltype(feature::kLotNames), const Feature>);
static_assert(gives<decltype(feature::kLotArchive), const Feature>);
static_assert(gives<decltype(feature::kRecipeApproval), const Feature>);
static_assert(gives<decltype(feature::kToolObstacles), const Feature>);
static_assert(gives<decltype(feature::kPlannedClock), const Feature>);
static_assert(gives<decltype(feature::kSuperHotBatches), const Feature>);
static_assert(gives<decltype(feature::kLargeStarts), const Feature>);
static_assert(gives<decltype(feature::kUnicodeReasons), const Feature>);
static_assert(gives<decltype(feature::kDefaultHold), const Feature>);
static_assert(gives<decltype(feature::kPolledAlarms), const Feature>);
static_assert(gives<decltype(feature::kFullAuditRecords), const Feature>);
static_assert(gives<decltype(feature::kClockCorrections), const Feature>);
static_assert(gives<decltype(feature::kWithdrawnReadings), const Feature>);
static_assert(gives<decltype(feature::kCarriedMarkers), const Feature>);
static_assert(gives<decltype(feature::kFullPlannedClock), const Feature>);
static_assert(gives<decltype(feature::kMoreDispatchRules), const Feature>);
static_assert(gives<decltype(feature::kVehicleObstacles), const Feature>);
static_assert(gives<decltype(feature::kLoadPorts), const Feature>);
static_assert(gives<decltype(feature::kMovedCarriers), const Feature>);
static_assert(gives<decltype(feature::kPauseReasons), const Feature>);
static_assert(gives<decltype(feature::kToolNotes), const Feature>);
static_assert(gives<decltype(feature::kRevisedTexts), const Feature>);
static_assert(gives<decltype(feature::kHangAlarms), const Feature>);
static_assert(gives<decltype(feature::kValidation), const Feature>);
static_assert(gives<decltype(feature::kGenealogy), const Feature>);
static_assert(gives<decltype(feature::kMaterialRemoval), const Feature>);
static_assert(gives<decltype(feature::kBoundedWaits), const Feature>);
static_assert(gives<decltype(feature::kResolvedDelays), const Feature>);
static_assert(gives<decltype(feature::kAttachments), const Feature>);
static_assert(gives<decltype(feature::kLargePlants), const Feature>);
static_assert(gives<decltype(feature::kProcessRules), const Feature>);
static_assert(gives<decltype(feature::kWaferValues), const Feature>);
static_assert(gives<decltype(feature::kPermits), const Feature>);
static_assert(gives<decltype(feature::kLastingHolds), const Feature>);
static_assert(gives<decltype(feature::kEventIds), const Feature>);
static_assert(gives<decltype(feature::kGroupLog), const Feature>);
static_assert(gives<decltype(feature::kRestartInfo), const Feature>);
static_assert(gives<decltype(feature::kArchiveAlarm), const Feature>);
static_assert(gives<decltype(feature::kRuns), const Feature>);
static_assert(gives<decltype(feature::kManySensors), const Feature>);
static_assert(gives<decltype(feature::kSensorRemoval), const Feature>);
static_assert(gives<decltype(feature::kOptionalUnits), const Feature>);
static_assert(gives<decltype(feature::kUtcSights), const Feature>);
static_assert(gives<decltype(feature::kKeptShelves), const Feature>);
static_assert(gives<decltype(feature::kCharts), const Feature>);
static_assert(gives<decltype(feature::kWorkstations), const Feature>);
static_assert(gives<decltype(feature::kRejectedNotifications), const Feature>);
static_assert(gives<decltype(feature::kHandoverNotes), const Feature>);
static_assert(gives<decltype(feature::kToolNoteDetails), const Feature>);
static_assert(gives<decltype(feature::kToolRelay), const Feature>);
static_assert(gives<decltype(feature::kCauses), const Feature>);
static_assert(gives<decltype(feature::kHoldKinds), const Feature>);
static_assert(gives<decltype(feature::kEffectiveCommands), const Feature>);
static_assert(gives<decltype(feature::kRequestRecords), const Feature>);
static_assert(gives<decltype(feature::kModelQuery), const Feature>);
static_assert(gives<decltype(feature::kOperations), const Feature>);
static_assert(gives<decltype(feature::kCompleteHistory), const Feature>);
static_assert(gives<decltype(feature::kNamedValues), const Feature>);
static_assert(gives<decltype(feature::kDerivedRules), const Feature>);
static_assert(gives<decltype(feature::kChartChecks), const Feature>);
static_assert(gives<decltype(feature::kBlockedZones), const Feature>);
static_assert(gives<decltype(feature::kUsefulWaits), const Feature>);
static_assert(gives<decltype(feature::kLastPm), const Feature>);
static_assert(gives<decltype(feature::kChangeControl), const Feature>);
static_assert(gives<decltype(feature::kManualJobs), const Feature>);
static_assert(gives<decltype(feature::kLotImport), const Feature>);
static_assert(gives<decltype(feature::kPrivateRoutes), const Feature>);
static_assert(gives<decltype(feature::kAlarmFacts), const Feature>);
static_assert(gives<decltype(feature::kApprovalPreviews), const Feature>);
static_assert(gives<decltype(feature::kVoidRuns), const Feature>);
static_assert(gives<decltype(feature::kLongHistory), const Feature>);
static_assert(gives<decltype(feature::kPackedRecord), const Feature>);
static_assert(gives<decltype(limits::kSitesPerPlant), const unsigned long>);
static_assert(gives<decltype(limits::kGroupsPerPlant), const unsigned long>);
static_assert(gives<decltype(limits::kMembersPerGroup), const unsigned long>);
static_assert(gives<decltype(limits::kGroupsPerProcess), const unsigned long>);
static_assert(gives<decltype(limits::kClientsPerSite), const unsigned long>);
static_assert(gives<decltype(limits::kPathsPerSite), const unsigned long>);
static_assert(gives<decltype(limits::kTimersPerPlant), const unsigned long>);
static_assert(gives<decltype(limits::kPlantRequestsPerView), const unsigned long>);
static_assert(gives<decltype(limits::kFrameBytes), const unsigned long>);
static_assert(gives<decltype(limits::kPayloadBytes), const unsigned long>);
static_assert(gives<decltype(limits::kPartBytes), const unsigned long>);
static_assert(gives<decltype(limits::kGlobalPayloadBytes), const unsigned long>);
static_assert(gives<decltype(limits::kNumbersPerBatch), const unsigned long>);
static_assert(gives<decltype(limits::kSnapshotFrameBytes), const unsigned long>);
static_assert(gives<decltype(limits::kDestinations), const unsigned long>);
static_assert(gives<decltype(limits::kRecipientsPerMulticast), const unsigned long>);
static_assert(gives<decltype(limits::kMessageFields), const unsigned long>);
static_assert(gives<decltype(limits::kMessageDepth), const unsigned long>);
static_assert(gives<decltype(limits::kCredentialBytes), const unsigned long>);
static_assert(gives<decltype(limits::kNameBytes), const unsigned long>);
static_assert(gives<decltype(limits::kTextBytes), const unsigned long>);
static_assert(gives<decltype(limits::kEvidenceBytes), const unsigned long>);
static_assert(gives<decltype(limits::kSemaphores), const unsigned long>);
static_assert(gives<decltype(limits::kSemaphoreUnits), const unsigned long>);
static_assert(gives<decltype(limits::kSemaphoreWaiters), const unsigned long>);
static_assert(gives<decltype(limits::kConfigurationItems), const unsigned long>);
static_assert(gives<decltype(limits::kConfigurationBytes), const unsigned long>);
static_assert(gives<decltype(limits::kBoards), const unsigned long>);
static_assert(gives<decltype(limits::kPostsPerBoard), const unsigned long>);
static_assert(gives<decltype(limits::kBoardBytes), const unsigned long>);
static_assert(gives<decltype(limits::kBoardWaiters), const unsigned long>);
static_assert(gives<decltype(limits::kScheduledActions), const unsigned long>);
static_assert(gives<decltype(limits::kLedgerActions), const unsigned long>);
static_assert(gives<decltype(limits::kActionKeyBytes), const unsigned long>);
static_assert(gives<decltype(limits::kTransactions), const unsigned long>);
static_assert(gives<decltype(limits::kTransactionDepth), const unsigned long>);
static_assert(gives<decltype(limits::kTransactionLocks), const unsigned long>);
static_assert(gives<decltype(limits::kTransactionBytes), const unsigned long>);
static_assert(gives<decltype(limits::kLockWaiters), const unsigned long>);
static_assert(gives<decltype(limits::kTransactionGroups), const unsigned long>);
static_assert(gives<decltype(limits::kTransactionsInDoubt), const unsigned long>);
static_assert(gives<decltype(limits::kStoredItems), const unsigned long>);
static_assert(gives<decltype(limits::kStoredBytes), const unsigned long>);
static_assert(gives<decltype(limits::kDescriptionBytes), const unsigned long>);
static_assert(gives<decltype(limits::kLogBytes), const unsigned long>);
static_assert(gives<decltype(limits::kUnstableBytesPerOrigin), const unsigned long>);
static_assert(gives<decltype(limits::kUnnumberedBytesPerClient), const unsigned long>);
static_assert(gives<decltype(limits::kClientQueueBytes), const unsigned long>);
static_assert(gives<decltype(limits::kMessageCostBytes), const unsigned long>);
static_assert(gives<decltype(limits::kUntakenPartsBytes), const unsigned long>);
static_assert(gives<decltype(limits::kLargeSendsPerOrigin), const unsigned long>);
static_assert(gives<decltype(limits::kLargeBytesPerOrigin), const unsigned long>);
static_assert(gives<decltype(limits::kConsumedReportBytes), const unsigned long>);
static_assert(gives<decltype(limits::kClientHighWaterBytes), const unsigned long>);
static_assert(gives<decltype(limits::kUnackedBytesFloor), const unsigned long>);
static_assert(gives<decltype(limits::kUnackedBytesCeiling), const unsigned long>);
static_assert(gives<decltype(limits::kUnacknowledgedBytes), const unsigned long>);
static_assert(gives<decltype(limits::kDirectWindowBytes), const unsigned long>);
static_assert(gives<decltype(limits::kDirectTowardsSiteBytes), const unsigned long>);
static_assert(gives<decltype(limits::kDirectUntakenBytes), const unsigned long>);
static_assert(gives<decltype(limits::kDirectStateBytes), const unsigned long>);
static_assert(gives<decltype(limits::kParkedFrames), const unsigned long>);
static_assert(gives<decltype(limits::kChangesPerEpoch), const unsigned long>);
static_assert(gives<decltype(limits::kDurableWaiting), const unsigned long>);
static_assert(gives<decltype(limits::kLogMarkersKept), const unsigned long>);
static_assert(gives<decltype(limits::kLogQuestions), const unsigned long>);
static_assert(gives<decltype(limits::kLongLogRecords), const unsigned long>);
static_assert(gives<decltype(limits::kTraceRing), const unsigned long>);
static_assert(gives<decltype(limits::kOverridesKept), const unsigned long>);
static_assert(gives<decltype(limits::kHeartbeatPeriod), const Duration>);
static_assert(gives<decltype(limits::kSuspicionFloor), const Duration>);
static_assert(gives<decltype(limits::kSuspicionCeiling), const Duration>);
static_assert(gives<decltype(limits::kLoneAccuserWait), const Duration>);
static_assert(gives<decltype(limits::kSettlingWindow), const Duration>);
static_assert(gives<decltype(limits::kLease), const Duration>);
static_assert(gives<decltype(limits::kLeaseMargin), const Duration>);
static_assert(gives<decltype(limits::kLeaseStep), const Duration>);
static_assert(gives<decltype(limits::kLeaseLook), const Duration>);
static_assert(gives<decltype(limits::kSettlesMs), const unsigned long>);
static_assert(gives<decltype(limits::kEpochDeadline), const Duration>);
static_assert(gives<decltype(limits::kBallotTimeout), const Duration>);
static_assert(gives<decltype(limits::kOwnPauseCredit), const Duration>);
static_assert(gives<decltype(limits::kQuorumLossRestart), const Duration>);
static_assert(gives<decltype(limits::kSlowMember), const Duration>);

// HeapTrim
static_assert(std::is_constructible_v<HeapTrim, std::function<void ()>>);
static_assert(gives<decltype(of<HeapTrim&>().after_turn(of<std::chrono::time_point<MonotonicClock, Duration>>(), of<unsigned long>())), void>);
static_assert(gives<decltype(of<const HeapTrim&>().rests()), bool>);
static_assert(gives<decltype(keep_freed_memory()), void>);
static_assert(gives<decltype(kFreedBytesKept), const unsigned long>);
static_assert(gives<decltype(release_free_memory()), void>);

// SiteId
static_assert(holds<decltype((of<SiteId&>().value)), unsigned short>);
static_assert(gives<decltype(SiteId{.value = of<unsigned short>()}), SiteId>);
static_assert(gives<decltype(SiteId{of<unsigned short>()}), SiteId>);

// Incarnation
static_assert(holds<decltype((of<Incarnation&>().value)), unsigned short>);
static_assert(gives<decltype(Incarnation{.value = of<unsigned short>()}), Incarnation>);
static_assert(gives<decltype(Incarnation{of<unsigned short>()}), Incarnation>);

// SiteLife
static_assert(holds<decltype((of<SiteLife&>().site)), SiteId>);
static_assert(holds<decltype((of<SiteLife&>().incarnation)), Incarnation>);
static_assert(gives<decltype(SiteLife{.site = of<SiteId>(), .incarnation = of<Incarnation>()}), SiteLife>);
static_assert(gives<decltype(SiteLife{of<SiteId>(), of<Incarnation>()}), SiteLife>);

// ProcessId
static_assert(holds<decltype((of<ProcessId&>().value)), unsigned long>);
static_assert(gives<decltype(ProcessId::make(of<SiteLife>(), of<unsigned int>())), ProcessId>);
static_assert(gives<decltype(of<const ProcessId&>().life()), SiteLife>);
static_assert(gives<decltype(of<const ProcessId&>().site()), SiteId>);
static_assert(gives<decltype(of<const ProcessId&>().counter()), unsigned int>);
static_assert(gives<decltype(of<const ProcessId&>().valid()), bool>);
static_assert(gives<decltype(ProcessId{.value = of<unsigned long>()}), ProcessId>);
static_assert(gives<decltype(ProcessId{of<unsigned long>()}), ProcessId>);

// GroupId
static_assert(holds<decltype((of<GroupId&>().value)), unsigned long>);
static_assert(gives<decltype(GroupId::make(of<unsigned long>())), GroupId>);
static_assert(gives<decltype(of<const GroupId&>().counter()), unsigned long>);
static_assert(gives<decltype(of<const GroupId&>().valid()), bool>);
static_assert(gives<decltype(GroupId{.value = of<unsigned long>()}), GroupId>);
static_assert(gives<decltype(GroupId{of<unsigned long>()}), GroupId>);
static_assert(gives<decltype(to_string(of<SiteLife>())), std::string>);
static_assert(gives<decltype(to_string(of<ProcessId>())), std::string>);
static_assert(gives<decltype(to_string(of<GroupId>())), std::string>);
static_assert(gives<decltype(instrument::recent()), std::vector<std::string> &>);
static_assert(gives<decltype(instrument::counting()), bool &>);
static_assert(gives<decltype(instrument::cell(of<std::string_view>(), of<std::string_view>(), of<std::string_view>())), std::string>);

// instrument::Buggify
static_assert(holds<decltype((of<instrument::Buggify&>().seed)), unsigned long>);
static_assert(holds<decltype((of<instrument::Buggify&>().on)), bool>);
static_assert(holds<decltype((of<instrument::Buggify&>().asked)), std::map<std::string, unsigned long>>);
static_assert(gives<decltype(instrument::Buggify{.seed = of<unsigned long>(), .on = of<bool>(), .asked = of<std::map<std::string, unsigned long>>()}), instrument::Buggify>);
static_assert(gives<decltype(instrument::Buggify{of<unsigned long>(), of<bool>(), of<std::map<std::string, unsigned long>>()}), instrument::Buggify>);
static_assert(gives<decltype(instrument::buggify_state()), instrument::Buggify &>);
static_assert(gives<decltype(instrument::buggify(of<std::string_view>())), bool>);
static_assert(gives<decltype(kLivesInARound), const unsigned short>);
static_assert(gives<decltype(lives_between(of<Incarnation>(), of<Incarnation>())), unsigned short>);
static_assert(gives<decltype(began_later(of<Incarnation>(), of<Incarnation>())), bool>);
static_assert(gives<decltype(later_of(of<Incarnation>(), of<Incarnation>())), Incarnation>);
static_assert(gives<decltype(next_life(of<Incarnation>())), Incarnation>);
static_assert(static_cast<long>(Errc::kOk) == 0);
static_assert(static_cast<long>(Errc::kMalformed) == 1);
static_assert(static_cast<long>(Errc::kLimit) == 2);
static_assert(static_cast<long>(Errc::kNotMember) == 3);
static_assert(static_cast<long>(Errc::kUnknownGroup) == 4);
static_assert(static_cast<long>(Errc::kAlreadyExists) == 5);
static_assert(static_cast<long>(Errc::kRefused) == 6);
static_assert(static_cast<long>(Errc::kNoReplyPossible) == 7);
static_assert(static_cast<long>(Errc::kTimedOut) == 8);
static_assert(static_cast<long>(Errc::kOutcomeUnknown) == 9);
static_assert(static_cast<long>(Errc::kNotServing) == 10);
static_assert(static_cast<long>(Errc::kTotalFailure) == 11);
static_assert(static_cast<long>(Errc::kClosed) == 12);
static_assert(static_cast<long>(Errc::kIo) == 13);
static_assert(static_cast<long>(Errc::kCorrupt) == 14);
static_assert(static_cast<long>(Errc::kInvalidArgument) == 15);
static_assert(static_cast<long>(Errc::kVersion) == 16);
static_assert(static_cast<long>(Errc::kDeadlock) == 17);
static_assert(gives<decltype(kLastErrc), const Errc>);
static_assert(gives<decltype(to_string(of<Errc>())), std::string_view>);
static_assert(gives<decltype(retryable(of<Errc>())), bool>);

// Error
static_assert(holds<decltype((of<Error&>().code)), Errc>);
static_assert(holds<decltype((of<Error&>().text)), std::string>);
static_assert(holds<decltype((of<Error&>().cause)), std::string>);
static_assert(gives<decltype(Error{.code = of<Errc>(), .text = of<std::string>(), .cause = of<std::string>()}), Error>);
static_assert(gives<decltype(Error{of<Errc>(), of<std::string>(), of<std::string>()}), Error>);
static_assert(gives<decltype(cause_of(of<const Error &>())), std::string>);
static_assert(gives<decltype(make_error(of<Errc>(), of<std::string>())), std::unexpected<Error>>);
static_assert(gives<decltype(make_error(of<Errc>(), of<std::string>(), of<std::string_view>())), std::unexpected<Error>>);
static_assert(gives<decltype(mix64(of<unsigned long>())), unsigned long>);

// Rng
static_assert(std::is_constructible_v<Rng, unsigned long>);
static_assert(gives<decltype(of<const Rng&>().fork(of<std::string_view>())), Rng>);
static_assert(gives<decltype(of<Rng&>().next()), unsigned long>);
static_assert(gives<decltype(of<Rng&>().below(of<unsigned long>())), unsigned long>);
static_assert(gives<decltype(of<Rng&>().unit()), double>);
static_assert(gives<decltype(of<Rng&>().chance(of<double>())), bool>);
static_assert(gives<decltype(cut_text(of<std::string>(), of<unsigned long>())), std::string>);
static_assert(gives<decltype(characters_in(of<std::string_view>())), unsigned long>);
static_assert(gives<decltype(format_plant_time(of<long>())), std::string>);
static_assert(gives<decltype(format_plant_time(of<long>(), of<bool>())), std::string>);
static_assert(gives<decltype(parse_duration(of<std::string_view>())), std::optional<Duration>>);
static_assert(gives<decltype(parse_duration_unit(of<std::string_view>())), std::optional<Duration>>);

// client::HistoryFile
static_assert(gives<decltype(client::HistoryFile::kBytes), const unsigned long>);
static_assert(std::is_constructible_v<client::HistoryFile, std::filesystem::path, std::string>);
static_assert(std::is_constructible_v<client::HistoryFile, std::filesystem::path, std::string, unsigned long>);
static_assert(gives<decltype(of<client::HistoryFile&>().add(of<const wire::HistoryRecord &>())), void>);
static_assert(gives<decltype(of<client::HistoryFile&>().flush()), void>);
static_assert(gives<decltype(of<client::HistoryFile&>().end(of<std::string_view>(), of<std::chrono::time_point<MonotonicClock, Duration>>())), void>);
static_assert(gives<decltype(of<const client::HistoryFile&>().waiting()), bool>);
static_assert(holds<decltype((of<client::HistoryFile&>().on_failure)), std::function<void (const std::string &)>>);

// task::Scheduler
static_assert(std::is_constructible_v<task::Scheduler>);
static_assert(gives<decltype(of<const task::Scheduler&>().now()), std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(gives<decltype(of<task::Scheduler&>().spawn(of<task::Task<void>>())), void>);
static_assert(gives<decltype(of<task::Scheduler&>().post(of<std::function<void ()>>())), void>);
static_assert(gives<decltype(of<task::Scheduler&>().resume_later(of<std::coroutine_handle<void>>())), void>);
static_assert(gives<decltype(of<task::Scheduler&>().call_at(of<std::chrono::time_point<MonotonicClock, Duration>>(), of<std::function<void ()>>())), unsigned long>);
static_assert(gives<decltype(of<task::Scheduler&>().cancel(of<unsigned long>())), void>);

// task::Scheduler::Sleep
static_assert(std::is_constructible_v<task::Scheduler::Sleep, task::Scheduler &, std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(gives<decltype(of<const task::Scheduler::Sleep&>().await_ready()), bool>);
static_assert(gives<decltype(of<task::Scheduler::Sleep&>().await_suspend(of<std::coroutine_handle<void>>())), void>);
static_assert(gives<decltype(of<const task::Scheduler::Sleep&>().await_resume()), void>);
static_assert(gives<decltype(of<task::Scheduler&>().sleep_for(of<Duration>())), task::Scheduler::Sleep>);
static_assert(gives<decltype(of<task::Scheduler&>().sleep_until(of<std::chrono::time_point<MonotonicClock, Duration>>())), task::Scheduler::Sleep>);
static_assert(gives<decltype(of<task::Scheduler&>().drop_tasks()), void>);
static_assert(gives<decltype(of<const task::Scheduler&>().tasks()), unsigned long>);
static_assert(gives<decltype(of<task::Scheduler&>().run(of<std::chrono::time_point<MonotonicClock, Duration>>())), void>);
static_assert(gives<decltype(of<const task::Scheduler&>().next_deadline()), std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(holds<decltype((of<task::Scheduler&>().on_ready)), std::function<void ()>>);

// client::Loop
static_assert(std::is_constructible_v<client::Loop>);
static_assert(gives<decltype(of<client::Loop&>().scheduler()), task::Scheduler &>);
static_assert(gives<decltype(of<client::Loop&>().runtime()), net::Runtime &>);
static_assert(gives<decltype(of<client::Loop&>().post(of<std::function<void ()>>())), void>);
static_assert(gives<decltype(of<client::Loop&>().on_terminate(of<std::function<void ()>>())), void>);
static_assert(gives<decltype(of<client::Loop&>().run()), int>);
static_assert(gives<decltype(of<client::Loop&>().stop(of<int>())), void>);
static_assert(gives<decltype(client::Loop::wall_now()), WallTime>);
static_assert(std::is_same_v<client::Departure, wire::Departure>);
static_assert(std::is_same_v<client::Destinations, wire::Destinations>);
static_assert(std::is_same_v<client::GroupView, wire::GroupView>);
static_assert(std::is_same_v<client::Message, wire::Message>);
static_assert(std::is_same_v<client::MessageId, wire::MessageId>);
static_assert(std::is_same_v<client::Order, wire::Order>);
static_assert(std::is_same_v<client::Safety, wire::Safety>);
static_assert(std::is_same_v<client::SiteView, wire::SiteView>);

// client::Delivery
static_assert(holds<decltype((of<client::Delivery&>().id)), wire::MessageId>);
static_assert(holds<decltype((of<client::Delivery&>().sender)), ProcessId>);
static_assert(holds<decltype((of<client::Delivery&>().order)), wire::Order>);
static_assert(holds<decltype((of<client::Delivery&>().group)), GroupId>);
static_assert(holds<decltype((of<client::Delivery&>().view)), wire::GroupView>);
static_assert(holds<decltype((of<client::Delivery&>().destinations)), wire::Destinations>);
static_assert(holds<decltype((of<client::Delivery&>().entry)), unsigned char>);
static_assert(holds<decltype((of<client::Delivery&>().call)), unsigned long>);
static_assert(holds<decltype((of<client::Delivery&>().answers)), wire::MessageId>);
static_assert(holds<decltype((of<client::Delivery&>().tag)), unsigned long>);
static_assert(holds<decltype((of<client::Delivery&>().message)), wire::Message>);
static_assert(gives<decltype(client::Delivery{.id = of<wire::MessageId>(), .sender = of<ProcessId>(), .order = of<wire::Order>(), .group = of<GroupId>(), .view = of<wire::GroupView>(), .destinations = of<wire::Destinations>(), .entry = of<unsigned char>(), .call = of<unsigned long>(), .answers = of<wire::MessageId>(), .tag = of<unsigned long>(), .message = of<wire::Message>()}), client::Delivery>);
static_assert(gives<decltype(client::Delivery{of<wire::MessageId>(), of<ProcessId>(), of<wire::Order>(), of<GroupId>(), of<wire::GroupView>(), of<wire::Destinations>(), of<unsigned char>(), of<unsigned long>(), of<wire::MessageId>(), of<unsigned long>(), of<wire::Message>()}), client::Delivery>);

// client::ViewChange
static_assert(holds<decltype((of<client::ViewChange&>().view)), wire::GroupView>);
static_assert(holds<decltype((of<client::ViewChange&>().joined)), std::vector<ProcessId>>);
static_assert(holds<decltype((of<client::ViewChange&>().departed)), std::vector<std::pair<ProcessId, wire::Departure>>>);
static_assert(gives<decltype(client::ViewChange{.view = of<wire::GroupView>(), .joined = of<std::vector<ProcessId>>(), .departed = of<std::vector<std::pair<ProcessId, wire::Departure>>>()}), client::ViewChange>);
static_assert(gives<decltype(client::ViewChange{of<wire::GroupView>(), of<std::vector<ProcessId>>(), of<std::vector<std::pair<ProcessId, wire::Departure>>>()}), client::ViewChange>);

// client::EntryRule
static_assert(holds<decltype((of<client::EntryRule&>().weakest)), wire::Order>);
static_assert(holds<decltype((of<client::EntryRule&>().role)), std::string>);
static_assert(gives<decltype(client::EntryRule{.weakest = of<wire::Order>(), .role = of<std::string>()}), client::EntryRule>);
static_assert(gives<decltype(client::EntryRule{of<wire::Order>(), of<std::string>()}), client::EntryRule>);
static_assert(gives<decltype(client::kFirstApplicationEntry), const unsigned char>);
static_assert(std::is_same_v<client::UpdateEntry, std::function<std::optional<wire::Message> (const client::Delivery &)>>);
static_assert(std::is_same_v<client::TaskEntry, std::function<task::Task<void> (client::Delivery)>>);
static_assert(std::is_same_v<client::Filter, std::function<std::expected<void, Error> (const client::Delivery &)>>);
static_assert(std::is_same_v<client::Validator, std::function<std::expected<void, Error> (const client::Delivery &, const std::string &)>>);

// client::Process
static_assert(std::is_constructible_v<client::Process, wire::ClientLink &, task::Scheduler &, std::string, unsigned long>);
static_assert(gives<decltype(of<client::Process&>().connect()), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<const client::Process&>().id()), ProcessId>);
static_assert(gives<decltype(of<const client::Process&>().sites()), const wire::SiteView &>);
static_assert(gives<decltype(of<const client::Process&>().serving()), bool>);
static_assert(gives<decltype(of<const client::Process&>().closed()), bool>);
static_assert(gives<decltype(of<client::Process&>().scheduler()), task::Scheduler &>);
static_assert(gives<decltype(of<const client::Process&>().may_act()), bool>);
static_assert(gives<decltype(of<const client::Process&>().lease_left()), Duration>);
static_assert(gives<decltype(of<client::Process&>().until_may_act()), task::Task<bool>>);
static_assert(gives<decltype(of<client::Process&>().bind_update(of<unsigned char>(), of<client::EntryRule>(), of<std::function<std::optional<wire::Message> (const client::Delivery &)>>())), void>);
static_assert(gives<decltype(of<client::Process&>().bind_task(of<unsigned char>(), of<client::EntryRule>(), of<std::function<task::Task<void> (client::Delivery)>>())), void>);
static_assert(gives<decltype(of<client::Process&>().add_filter(of<std::function<std::expected<void, Error> (const client::Delivery &)>>())), void>);
static_assert(gives<decltype(of<client::Process&>().validate_senders(of<std::function<std::expected<void, Error> (const client::Delivery &, const std::string &)>>())), void>);
static_assert(gives<decltype(of<client::Process&>().create_group(of<std::string>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<client::Process&>().join_group(of<std::string>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<client::Process&>().join_group(of<std::string>(), of<bool>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<client::Process&>().join_group(of<std::string>(), of<bool>(), of<Bytes>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<client::Process&>().leave_group(of<GroupId>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<client::Process&>().kill_group(of<GroupId>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<client::Process&>().look_up(of<std::string>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<const client::Process&>().view_of(of<GroupId>())), const wire::GroupView *>);
static_assert(gives<decltype(of<client::Process&>().multicast(of<wire::Order>(), of<wire::Destinations>(), of<unsigned char>(), of<const wire::Message &>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<client::Process&>().multicast(of<wire::Order>(), of<wire::Destinations>(), of<unsigned char>(), of<const wire::Message &>(), of<wire::Safety>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<client::Process&>().multicast_numbered(of<wire::Order>(), of<wire::Destinations>(), of<unsigned char>(), of<wire::Message>())), task::Task<std::expected<wire::Sent, Error>>>);
static_assert(gives<decltype(of<client::Process&>().multicast_numbered(of<wire::Order>(), of<wire::Destinations>(), of<unsigned char>(), of<wire::Message>(), of<wire::Safety>())), task::Task<std::expected<wire::Sent, Error>>>);
static_assert(gives<decltype(of<client::Process&>().flush()), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<client::Process&>().keep_log(of<GroupId>(), of<std::function<Bytes ()>>())), task::Task<std::expected<void, Error>>>);
static_assert(std::is_same_v<client::Process::Subscription, std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_view(of<GroupId>(), of<std::function<void (const client::ViewChange &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_process_gone(of<std::function<void (ProcessId, wire::Departure)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_durable(of<std::function<void (const wire::MessageId &, bool)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_sites(of<std::function<void (const wire::Sites &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_serving(of<std::function<void (bool)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_closed(of<std::function<void (const std::string &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().on_refused(of<std::function<void (const wire::MessageId &, const Error &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<client::Process&>().monitor(of<GroupId>())), void>);
static_assert(gives<decltype(of<client::Process&>().change_plant(of<wire::PlantChange>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<client::Process&>().inspect(of<std::string>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(of<client::Process&>().inspect(of<std::string>(), of<std::string>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(of<client::Process&>().force_form(of<std::string>())), task::Task<std::expected<std::string, Error>>>);
static_assert(static_cast<long>(client::ExitCode::kExitOk) == 0);
static_assert(static_cast<long>(client::ExitCode::kExitFailed) == 1);
static_assert(static_cast<long>(client::ExitCode::kExitUsage) == 2);
static_assert(static_cast<long>(client::ExitCode::kExitNoDaemon) == 3);
static_assert(static_cast<long>(client::ExitCode::kExitDaemonGone) == 5);
static_assert(std::is_same_v<client::LogLevel, LogLevel>);

// client::RecordHistory
static_assert(std::is_constructible_v<client::RecordHistory>);
static_assert(std::is_constructible_v<client::RecordHistory, bool>);
static_assert(gives<decltype(of<const client::RecordHistory&>().in(of<const config::PlantFile &>())), bool>);

// client::HostOptions
static_assert(holds<decltype((of<client::HostOptions&>().program)), std::string>);
static_assert(holds<decltype((of<client::HostOptions&>().plant)), config::PlantFile>);
static_assert(holds<decltype((of<client::HostOptions&>().site)), SiteId>);
static_assert(holds<decltype((of<client::HostOptions&>().socket)), std::filesystem::path>);
static_assert(holds<decltype((of<client::HostOptions&>().record_history)), client::RecordHistory>);
static_assert(holds<decltype((of<client::HostOptions&>().log_to_file)), bool>);
static_assert(holds<decltype((of<client::HostOptions&>().verbose)), bool>);
static_assert(holds<decltype((of<client::HostOptions&>().handle_signals)), bool>);
static_assert(gives<decltype(client::HostOptions{.program = of<std::string>(), .plant = of<config::PlantFile>(), .site = of<SiteId>(), .socket = of<std::filesystem::path>(), .record_history = of<client::RecordHistory>(), .log_to_file = of<bool>(), .verbose = of<bool>(), .handle_signals = of<bool>()}), client::HostOptions>);
static_assert(gives<decltype(client::HostOptions{of<std::string>(), of<config::PlantFile>(), of<SiteId>(), of<std::filesystem::path>(), of<client::RecordHistory>(), of<bool>(), of<bool>(), of<bool>()}), client::HostOptions>);

// client::Host
static_assert(gives<decltype(client::Host::open(of<client::HostOptions>())), std::expected<std::unique_ptr<client::Host>, Error>>);
static_assert(gives<decltype(of<client::Host&>().loop()), client::Loop &>);
static_assert(gives<decltype(of<client::Host&>().scheduler()), task::Scheduler &>);
static_assert(gives<decltype(of<client::Host&>().process()), client::Process &>);
static_assert(gives<decltype(of<const client::Host&>().plant()), const config::PlantFile &>);
static_assert(gives<decltype(of<const client::Host&>().site()), const config::Site &>);
static_assert(gives<decltype(of<client::Host&>().post(of<std::function<void ()>>())), void>);
static_assert(gives<decltype(of<client::Host&>().until_stopped()), task::Task<void>>);
static_assert(gives<decltype(of<const client::Host&>().stopping()), bool>);
static_assert(gives<decltype(of<client::Host&>().request_stop()), void>);
static_assert(gives<decltype(of<client::Host&>().fail(of<const Error &>())), int>);
static_assert(gives<decltype(of<client::Host&>().log(of<LogLevel>(), of<std::string_view>())), void>);
static_assert(gives<decltype(of<client::Host&>().run(of<task::Task<int>>())), int>);

// client::Application
static_assert(holds<decltype((of<client::Application&>().program)), std::string>);
static_assert(holds<decltype((of<client::Application&>().description)), std::string>);
static_assert(holds<decltype((of<client::Application&>().record_history)), client::RecordHistory>);
static_assert(holds<decltype((of<client::Application&>().add_options)), std::function<void (CLI::App &)>>);
static_assert(holds<decltype((of<client::Application&>().before_connect)), std::function<void (client::Host &)>>);
static_assert(gives<decltype(client::Application{.program = of<std::string>(), .description = of<std::string>(), .record_history = of<client::RecordHistory>(), .add_options = of<std::function<void (CLI::App &)>>(), .before_connect = of<std::function<void (client::Host &)>>()}), client::Application>);
static_assert(gives<decltype(client::Application{of<std::string>(), of<std::string>(), of<client::RecordHistory>(), of<std::function<void (CLI::App &)>>(), of<std::function<void (client::Host &)>>()}), client::Application>);
static_assert(gives<decltype(client::run_application(of<int>(), of<char **>(), of<const client::Application &>(), of<std::function<task::Task<int> (client::Host &)>>())), int>);

// client::Lines
static_assert(gives<decltype(client::Lines::kLineBytes), const unsigned long>);
static_assert(std::is_constructible_v<client::Lines, client::Host &>);
static_assert(std::is_constructible_v<client::Lines, client::Host &, int>);
static_assert(gives<decltype(of<client::Lines&>().next()), task::Task<std::optional<std::string>>>);
static_assert(static_cast<long>(client::PayloadKind::kPlain) == 0);
static_assert(static_cast<long>(client::PayloadKind::kRequest) == 1);
static_assert(static_cast<long>(client::PayloadKind::kReply) == 2);
static_assert(static_cast<long>(client::PayloadKind::kNullReply) == 3);
static_assert(static_cast<long>(client::PayloadKind::kAbort) == 4);
static_assert(static_cast<long>(client::PayloadKind::kTagged) == 5);

// client::PayloadHeader
static_assert(holds<decltype((of<client::PayloadHeader&>().kind)), client::PayloadKind>);
static_assert(holds<decltype((of<client::PayloadHeader&>().number)), unsigned long>);
static_assert(holds<decltype((of<client::PayloadHeader&>().caller)), ProcessId>);
static_assert(holds<decltype((of<client::PayloadHeader&>().request)), wire::MessageId>);
static_assert(gives<decltype(of<const client::PayloadHeader&>().is_reply()), bool>);
static_assert(gives<decltype(client::PayloadHeader{.kind = of<client::PayloadKind>(), .number = of<unsigned long>(), .caller = of<ProcessId>(), .request = of<wire::MessageId>()}), client::PayloadHeader>);
static_assert(gives<decltype(client::PayloadHeader{of<client::PayloadKind>(), of<unsigned long>(), of<ProcessId>(), of<wire::MessageId>()}), client::PayloadHeader>);

// client::Payload
static_assert(holds<decltype((of<client::Payload&>().header)), client::PayloadHeader>);
static_assert(holds<decltype((of<client::Payload&>().message)), wire::Message>);
static_assert(gives<decltype(client::Payload{.header = of<client::PayloadHeader>(), .message = of<wire::Message>()}), client::Payload>);
static_assert(gives<decltype(client::Payload{of<client::PayloadHeader>(), of<wire::Message>()}), client::Payload>);
static_assert(gives<decltype(client::payload_size(of<const client::PayloadHeader &>(), of<const wire::Message &>())), unsigned long>);
static_assert(gives<decltype(client::encode_payload(of<const client::PayloadHeader &>(), of<const wire::Message &>())), Bytes>);
static_assert(gives<decltype(client::decode_payload(of<ByteView>())), std::expected<client::Payload, Error>>);
static_assert(gives<decltype(client::kAllReplies), const unsigned int>);

// client::CallReply
static_assert(holds<decltype((of<client::CallReply&>().from)), ProcessId>);
static_assert(holds<decltype((of<client::CallReply&>().message)), wire::Message>);
static_assert(gives<decltype(client::CallReply{.from = of<ProcessId>(), .message = of<wire::Message>()}), client::CallReply>);
static_assert(gives<decltype(client::CallReply{of<ProcessId>(), of<wire::Message>()}), client::CallReply>);

// client::CallResult
static_assert(holds<decltype((of<client::CallResult&>().request)), wire::MessageId>);
static_assert(holds<decltype((of<client::CallResult&>().number)), unsigned long>);
static_assert(holds<decltype((of<client::CallResult&>().replies)), std::expected<std::vector<client::CallReply>, Error>>);
static_assert(gives<decltype(client::CallResult{.request = of<wire::MessageId>(), .number = of<unsigned long>(), .replies = of<std::expected<std::vector<client::CallReply>, Error>>()}), client::CallResult>);
static_assert(gives<decltype(client::CallResult{of<wire::MessageId>(), of<unsigned long>(), of<std::expected<std::vector<client::CallReply>, Error>>()}), client::CallResult>);

// client::Calls
static_assert(std::is_same_v<client::Calls::Done, task::OneShot<client::CallResult>>);
static_assert(std::is_constructible_v<client::Calls, task::Scheduler &>);
static_assert(gives<decltype(of<client::Calls&>().next_number()), unsigned long>);
static_assert(gives<decltype(of<client::Calls&>().open(of<unsigned long>(), of<unsigned int>())), task::OneShot<client::CallResult>>);
static_assert(gives<decltype(of<client::Calls&>().on_sent(of<unsigned long>(), of<const std::expected<wire::Sent, Error> &>())), void>);
static_assert(gives<decltype(of<client::Calls&>().on_reply(of<const client::PayloadHeader &>(), of<ProcessId>(), of<const wire::Message &>())), void>);
static_assert(gives<decltype(of<client::Calls&>().on_gone(of<ProcessId>())), void>);
static_assert(gives<decltype(of<client::Calls&>().on_gone(of<SiteLife>())), void>);
static_assert(gives<decltype(of<client::Calls&>().close(of<const std::string &>())), void>);
static_assert(gives<decltype(of<client::Calls&>().forget(of<unsigned long>())), void>);
static_assert(gives<decltype(client::kReplyEntry), const unsigned char>);
static_assert(gives<decltype(client::kFirstTransferEntry), const unsigned char>);
static_assert(gives<decltype(client::kLastTransferEntry), const unsigned char>);
static_assert(gives<decltype(client::kDescribeEntry), const unsigned char>);
static_assert(gives<decltype(client::kMigrationEntry), const unsigned char>);
static_assert(gives<decltype(client::kLogEntry), const unsigned char>);
static_assert(std::is_same_v<client::OwnRefused, std::function<void (const client::Delivery &, const Error &)>>);

// client::Interceptor
static_assert(gives<decltype(of<client::Interceptor&>().before_view(of<const wire::View &>())), void>);
static_assert(gives<decltype(of<client::Interceptor&>().holds(of<const wire::View &>())), bool>);
static_assert(gives<decltype(of<client::Interceptor&>().passes(of<const wire::Deliver &>())), bool>);
static_assert(gives<decltype(of<client::Interceptor&>().peek(of<const std::variant<wire::Welcome, wire::Goodbye, wire::ChangeDone, wire::LookupDone, wire::Sent, wire::Deliver, wire::View, wire::ProcessGone, wire::Sites, wire::Serving, wire::FlushDone, wire::Inspection, wire::DeliverPart, wire::PartsTaken, wire::Direct, wire::Numbered, wire::Durable> &>())), void>);

// client::Tooling
static_assert(std::is_constructible_v<client::Tooling, client::Process &>);
static_assert(gives<decltype(of<const client::Tooling&>().id()), ProcessId>);
static_assert(gives<decltype(of<const client::Tooling&>().scheduler()), task::Scheduler &>);
static_assert(gives<decltype(of<const client::Tooling&>().view_of(of<GroupId>())), const wire::GroupView *>);
static_assert(gives<decltype(of<const client::Tooling&>().is_member(of<GroupId>())), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().is_leaving(of<GroupId>())), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().gone(of<ProcessId>())), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().closed()), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().may_act()), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().until_may_act()), task::Task<bool>>);

// client::Tooling::Outgoing
static_assert(holds<decltype((of<client::Tooling::Outgoing&>().order)), wire::Order>);
static_assert(holds<decltype((of<client::Tooling::Outgoing&>().safety)), wire::Safety>);
static_assert(holds<decltype((of<client::Tooling::Outgoing&>().to)), wire::Destinations>);
static_assert(holds<decltype((of<client::Tooling::Outgoing&>().entry)), unsigned char>);
static_assert(holds<decltype((of<client::Tooling::Outgoing&>().header)), client::PayloadHeader>);
static_assert(holds<decltype((of<client::Tooling::Outgoing&>().waits_for_slow)), bool>);
static_assert(gives<decltype(client::Tooling::Outgoing{.order = of<wire::Order>(), .safety = of<wire::Safety>(), .to = of<wire::Destinations>(), .entry = of<unsigned char>(), .header = of<client::PayloadHeader>(), .waits_for_slow = of<bool>()}), client::Tooling::Outgoing>);
static_assert(gives<decltype(client::Tooling::Outgoing{of<wire::Order>(), of<wire::Safety>(), of<wire::Destinations>(), of<unsigned char>(), of<client::PayloadHeader>(), of<bool>()}), client::Tooling::Outgoing>);
static_assert(gives<decltype(of<const client::Tooling&>().send(of<const client::Tooling::Outgoing &>(), of<const wire::Message &>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<const client::Tooling&>().send_owed(of<const client::Tooling::Outgoing &>(), of<const wire::Message &>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().send_numbered(of<const client::Tooling::Outgoing &>(), of<const wire::Message &>(), of<std::function<void (const std::expected<wire::Sent, Error> &)>>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<const client::Tooling&>().send_when_room(of<client::Tooling::Outgoing>(), of<wire::Message>())), task::Task<std::expected<wire::Sent, Error>>>);
static_assert(gives<decltype(of<const client::Tooling&>().room()), task::Task<void>>);
static_assert(gives<decltype(of<const client::Tooling&>().room(of<unsigned long>())), task::Task<void>>);
static_assert(gives<decltype(of<const client::Tooling&>().call(of<client::Tooling::Outgoing>(), of<wire::Message>(), of<unsigned int>(), of<Duration>())), task::Task<client::CallResult>>);
static_assert(gives<decltype(of<const client::Tooling&>().call(of<client::Tooling::Outgoing>(), of<wire::Message>(), of<unsigned int>(), of<Duration>(), of<std::function<void (unsigned long)>>())), task::Task<client::CallResult>>);
static_assert(gives<decltype(of<const client::Tooling&>().send_direct(of<ProcessId>(), of<unsigned char>(), of<Bytes>(), of<std::function<bool ()>>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<const client::Tooling&>().bind_direct(of<unsigned char>(), of<std::function<void (ProcessId, const Bytes &)>>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().take_direct(of<ProcessId>(), of<unsigned char>(), of<unsigned long>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().look_again()), void>);

// client::Tooling::Answer
static_assert(holds<decltype((of<client::Tooling::Answer&>().kind)), client::PayloadKind>);
static_assert(holds<decltype((of<client::Tooling::Answer&>().copies)), wire::Destinations>);
static_assert(holds<decltype((of<client::Tooling::Answer&>().copy_entry)), unsigned char>);
static_assert(holds<decltype((of<client::Tooling::Answer&>().order)), wire::Order>);
static_assert(holds<decltype((of<client::Tooling::Answer&>().safety)), wire::Safety>);
static_assert(gives<decltype(client::Tooling::Answer{.kind = of<client::PayloadKind>(), .copies = of<wire::Destinations>(), .copy_entry = of<unsigned char>(), .order = of<wire::Order>(), .safety = of<wire::Safety>()}), client::Tooling::Answer>);
static_assert(gives<decltype(client::Tooling::Answer{of<client::PayloadKind>(), of<wire::Destinations>(), of<unsigned char>(), of<wire::Order>(), of<wire::Safety>()}), client::Tooling::Answer>);
static_assert(gives<decltype(of<const client::Tooling&>().answer(of<const client::Delivery &>(), of<const client::Tooling::Answer &>(), of<const wire::Message &>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<const client::Tooling&>().accepts(of<const client::Delivery &>())), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().replay(of<const client::Delivery &>())), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().bind_update(of<unsigned char>(), of<client::EntryRule>(), of<std::function<std::optional<wire::Message> (const client::Delivery &)>>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().bind_update(of<unsigned char>(), of<client::EntryRule>(), of<std::function<std::optional<wire::Message> (const client::Delivery &)>>(), of<std::function<void (const client::Delivery &, const Error &)>>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().bind_task(of<unsigned char>(), of<client::EntryRule>(), of<std::function<task::Task<void> (client::Delivery)>>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().on_view(of<GroupId>(), of<std::function<void (const client::ViewChange &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<const client::Tooling&>().on_any_view(of<std::function<void (const client::ViewChange &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<const client::Tooling&>().shared(of<const std::string &>())), std::shared_ptr<void> &>);
static_assert(gives<decltype(of<const client::Tooling&>().intercept(of<client::Interceptor &>())), std::shared_ptr<void>>);
static_assert(gives<decltype(of<const client::Tooling&>().release()), void>);
static_assert(gives<decltype(of<const client::Tooling&>().release_without(of<GroupId>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().record_history(of<std::function<void (const wire::HistoryRecord &)>>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().recording()), bool>);
static_assert(gives<decltype(of<const client::Tooling&>().note(of<wire::HistoryRecord>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().note(of<std::string>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().note(of<std::string>(), of<unsigned long>())), void>);
static_assert(gives<decltype(of<const client::Tooling&>().note(of<std::string>(), of<unsigned long>(), of<unsigned long>())), void>);
static_assert(gives<decltype(client::history_token(of<const wire::MessageId &>())), unsigned long>);

// daemon::EmbeddedSite
static_assert(gives<decltype(daemon::EmbeddedSite::start(of<net::Runtime &>(), of<LogFile &>(), of<daemon::SiteDaemon::Settings>())), std::expected<std::unique_ptr<daemon::EmbeddedSite>, Error>>);
static_assert(gives<decltype(of<daemon::EmbeddedSite&>().connect()), std::unique_ptr<wire::ClientLink>>);
static_assert(gives<decltype(of<const daemon::EmbeddedSite&>().life()), SiteLife>);
static_assert(gives<decltype(of<daemon::EmbeddedSite&>().leave()), void>);

// sim::TestProcess
static_assert(std::is_constructible_v<sim::TestProcess, sim::World &, SiteId, const std::string &, unsigned long>);
static_assert(gives<decltype(of<sim::TestProcess&>().process()), client::Process &>);
static_assert(gives<decltype(of<sim::TestProcess&>().scheduler()), task::Scheduler &>);
static_assert(gives<decltype(of<const sim::TestProcess&>().alive()), bool>);
static_assert(gives<decltype(of<const sim::TestProcess&>().site()), SiteId>);
static_assert(gives<decltype(of<sim::TestProcess&>().spawn(of<task::Task<void>>())), void>);

// sim::TestPlant
static_assert(std::is_constructible_v<sim::TestPlant, unsigned int>);
static_assert(std::is_constructible_v<sim::TestPlant, unsigned int, unsigned long>);
static_assert(gives<decltype(of<sim::TestPlant&>().open(of<unsigned short>(), of<const std::string &>())), sim::TestProcess &>);
static_assert(gives<decltype(of<sim::TestPlant&>().kill(of<sim::TestProcess &>())), void>);
static_assert(gives<decltype(of<sim::TestPlant&>().crash(of<unsigned short>())), void>);
static_assert(gives<decltype(of<sim::TestPlant&>().restart(of<unsigned short>())), void>);
static_assert(gives<decltype(of<sim::TestPlant&>().cut(of<unsigned short>(), of<unsigned short>())), void>);
static_assert(gives<decltype(of<sim::TestPlant&>().cut(of<unsigned short>(), of<unsigned short>(), of<bool>())), void>);
static_assert(gives<decltype(of<sim::TestPlant&>().run(of<Duration>())), void>);
static_assert(gives<decltype(of<sim::TestPlant&>().run_until(of<const std::function<bool ()> &>())), bool>);
static_assert(gives<decltype(of<sim::TestPlant&>().run_until(of<const std::function<bool ()> &>(), of<Duration>())), bool>);
static_assert(gives<decltype(of<sim::TestPlant&>().now()), Duration>);
static_assert(gives<decltype(of<sim::TestPlant&>().judge()), std::vector<std::string>>);

// task::Event
static_assert(std::is_constructible_v<task::Event, task::Scheduler &>);
static_assert(gives<decltype(of<const task::Event&>().is_set()), bool>);
static_assert(gives<decltype(of<task::Event&>().set()), void>);
static_assert(gives<decltype(of<task::Event&>().reset()), void>);
static_assert(gives<decltype(of<task::Event&>().pulse()), void>);

// task::Event::Wait
static_assert(gives<decltype(of<const task::Event::Wait&>().await_ready()), bool>);
static_assert(gives<decltype(of<task::Event::Wait&>().await_suspend(of<std::coroutine_handle<void>>())), void>);
static_assert(gives<decltype(of<const task::Event::Wait&>().await_resume()), void>);
static_assert(gives<decltype(of<const task::Event&>().wait()), task::Event::Wait>);

// task::Gate
static_assert(std::is_constructible_v<task::Gate, task::Scheduler &>);

// task::Gate::Pass
static_assert(std::is_constructible_v<task::Gate::Pass>);
static_assert(std::is_constructible_v<task::Gate::Pass, task::Gate &>);
static_assert(std::is_constructible_v<task::Gate::Pass, task::Gate::Pass &&>);
static_assert(gives<decltype(of<task::Gate&>().enter()), task::Gate::Pass>);
static_assert(gives<decltype(of<const task::Gate&>().inside()), unsigned long>);
static_assert(gives<decltype(of<task::Gate&>().close()), void>);
static_assert(gives<decltype(of<const task::Gate&>().wait_empty()), task::Event::Wait>);

// tools::Asker
static_assert(holds<decltype((of<tools::Asker&>().request)), wire::MessageId>);
static_assert(holds<decltype((of<tools::Asker&>().process)), ProcessId>);
static_assert(holds<decltype((of<tools::Asker&>().call)), unsigned long>);
static_assert(holds<decltype((of<tools::Asker&>().tag)), unsigned long>);
static_assert(gives<decltype(tools::Asker{.request = of<wire::MessageId>(), .process = of<ProcessId>(), .call = of<unsigned long>(), .tag = of<unsigned long>()}), tools::Asker>);
static_assert(gives<decltype(tools::Asker{of<wire::MessageId>(), of<ProcessId>(), of<unsigned long>(), of<unsigned long>()}), tools::Asker>);
static_assert(gives<decltype(tools::asker_of(of<const client::Delivery &>())), tools::Asker>);
static_assert(gives<decltype(tools::question_of(of<const tools::Asker &>())), client::Delivery>);
static_assert(gives<decltype(tools::write_asker(of<wire::Encoder &>(), of<const tools::Asker &>())), void>);
static_assert(gives<decltype(tools::read_asker(of<wire::Decoder &>())), tools::Asker>);
static_assert(gives<decltype(tools::write_message_id(of<wire::Encoder &>(), of<const wire::MessageId &>())), void>);
static_assert(gives<decltype(tools::read_message_id(of<wire::Decoder &>())), wire::MessageId>);
static_assert(gives<decltype(tools::to_bytes(of<const wire::MessageId &>())), Bytes>);
static_assert(gives<decltype(tools::message_id_of(of<ByteView>())), std::expected<wire::MessageId, Error>>);
static_assert(gives<decltype(tools::to_text(of<const wire::MessageId &>())), std::string>);
static_assert(static_cast<long>(tools::ActionState::kIntended) == 1);
static_assert(static_cast<long>(tools::ActionState::kDone) == 2);
static_assert(static_cast<long>(tools::ActionState::kRefused) == 3);
static_assert(static_cast<long>(tools::ActionState::kUnknown) == 4);
static_assert(gives<decltype(tools::to_text(of<tools::ActionState>())), std::string>);

// tools::ExternalAction
static_assert(holds<decltype((of<tools::ExternalAction&>().key)), std::string>);
static_assert(holds<decltype((of<tools::ExternalAction&>().device)), std::string>);
static_assert(holds<decltype((of<tools::ExternalAction&>().what)), wire::Message>);
static_assert(holds<decltype((of<tools::ExternalAction&>().state)), tools::ActionState>);
static_assert(holds<decltype((of<tools::ExternalAction&>().outcome)), wire::Message>);
static_assert(holds<decltype((of<tools::ExternalAction&>().attempts)), unsigned int>);
static_assert(holds<decltype((of<tools::ExternalAction&>().ordinal)), unsigned long>);
static_assert(holds<decltype((of<tools::ExternalAction&>().owner)), wire::MessageId>);
static_assert(holds<decltype((of<tools::ExternalAction&>().resolved_by)), std::string>);
static_assert(gives<decltype(tools::ExternalAction{.key = of<std::string>(), .device = of<std::string>(), .what = of<wire::Message>(), .state = of<tools::ActionState>(), .outcome = of<wire::Message>(), .attempts = of<unsigned int>(), .ordinal = of<unsigned long>(), .owner = of<wire::MessageId>(), .resolved_by = of<std::string>()}), tools::ExternalAction>);
static_assert(gives<decltype(tools::ExternalAction{of<std::string>(), of<std::string>(), of<wire::Message>(), of<tools::ActionState>(), of<wire::Message>(), of<unsigned int>(), of<unsigned long>(), of<wire::MessageId>(), of<std::string>()}), tools::ExternalAction>);

// tools::ActionTable
static_assert(gives<decltype(of<tools::ActionTable&>().intend(of<const std::string &>(), of<const std::string &>(), of<wire::Message>(), of<const wire::MessageId &>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<tools::ActionTable&>().conclude(of<const std::string &>(), of<tools::ActionState>(), of<wire::Message>())), void>);
static_assert(gives<decltype(of<tools::ActionTable&>().resolve(of<const std::string &>(), of<tools::ActionState>(), of<wire::Message>(), of<std::string>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<const tools::ActionTable&>().find(of<const std::string &>())), const tools::ExternalAction *>);
static_assert(gives<decltype(of<const tools::ActionTable&>().actions()), const std::map<std::string, tools::ExternalAction> &>);
static_assert(gives<decltype(of<const tools::ActionTable&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::ActionTable&>().decode(of<ByteView>())), std::expected<void, Error>>);

// tools::DeviceWord
static_assert(static_cast<long>(tools::DeviceWord::Kind::kNeverBegan) == 0);
static_assert(static_cast<long>(tools::DeviceWord::Kind::kUnderWay) == 1);
static_assert(static_cast<long>(tools::DeviceWord::Kind::kDone) == 2);
static_assert(static_cast<long>(tools::DeviceWord::Kind::kCannotTell) == 3);
static_assert(holds<decltype((of<tools::DeviceWord&>().kind)), tools::DeviceWord::Kind>);
static_assert(holds<decltype((of<tools::DeviceWord&>().outcome)), wire::Message>);
static_assert(gives<decltype(tools::DeviceWord{.kind = of<tools::DeviceWord::Kind>(), .outcome = of<wire::Message>()}), tools::DeviceWord>);
static_assert(gives<decltype(tools::DeviceWord{of<tools::DeviceWord::Kind>(), of<wire::Message>()}), tools::DeviceWord>);

// tools::DeviceAdapter
static_assert(holds<decltype((of<tools::DeviceAdapter&>().execute)), std::function<task::Task<std::expected<wire::Message, Error>> (const tools::ExternalAction &)>>);
static_assert(holds<decltype((of<tools::DeviceAdapter&>().ask)), std::function<task::Task<std::expected<tools::DeviceWord, Error>> (const tools::ExternalAction &)>>);
static_assert(gives<decltype(tools::DeviceAdapter{.execute = of<std::function<task::Task<std::expected<wire::Message, Error>> (const tools::ExternalAction &)>>(), .ask = of<std::function<task::Task<std::expected<tools::DeviceWord, Error>> (const tools::ExternalAction &)>>()}), tools::DeviceAdapter>);
static_assert(gives<decltype(tools::DeviceAdapter{of<std::function<task::Task<std::expected<wire::Message, Error>> (const tools::ExternalAction &)>>(), of<std::function<task::Task<std::expected<tools::DeviceWord, Error>> (const tools::ExternalAction &)>>()}), tools::DeviceAdapter>);
static_assert(gives<decltype(tools::kAskAgainAfter), const Duration>);

// tools::ActionLedger

// tools::ActionLedger::Entries
static_assert(holds<decltype((of<tools::ActionLedger::Entries&>().request)), unsigned char>);
static_assert(holds<decltype((of<tools::ActionLedger::Entries&>().result)), unsigned char>);
static_assert(holds<decltype((of<tools::ActionLedger::Entries&>().resolve)), unsigned char>);
static_assert(gives<decltype(tools::ActionLedger::Entries{.request = of<unsigned char>(), .result = of<unsigned char>(), .resolve = of<unsigned char>()}), tools::ActionLedger::Entries>);
static_assert(gives<decltype(tools::ActionLedger::Entries{of<unsigned char>(), of<unsigned char>(), of<unsigned char>()}), tools::ActionLedger::Entries>);
static_assert(std::is_constructible_v<tools::ActionLedger, client::Process &, tools::ActionLedger::Entries, tools::DeviceAdapter>);
static_assert(gives<decltype(of<tools::ActionLedger&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<const tools::ActionLedger&>().table()), const tools::ActionTable &>);
static_assert(holds<decltype((of<tools::ActionLedger&>().on_change)), std::function<void (const tools::ExternalAction &)>>);
static_assert(gives<decltype(of<const tools::ActionLedger&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::ActionLedger&>().decode_state(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::perform_action(of<client::Process &>(), of<GroupId>(), of<tools::ActionLedger::Entries>(), of<std::string>(), of<std::string>(), of<wire::Message>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::perform_action(of<client::Process &>(), of<GroupId>(), of<tools::ActionLedger::Entries>(), of<std::string>(), of<std::string>(), of<wire::Message>(), of<Duration>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::resolve_action(of<client::Process &>(), of<GroupId>(), of<tools::ActionLedger::Entries>(), of<std::string>(), of<tools::ActionState>(), of<wire::Message>(), of<std::string>())), task::Task<std::expected<void, Error>>>);

// tools::BoardPattern
static_assert(holds<decltype((of<tools::BoardPattern&>().equal)), wire::Message>);
static_assert(holds<decltype((of<tools::BoardPattern&>().present)), std::vector<std::string>>);
static_assert(gives<decltype(of<const tools::BoardPattern&>().matches(of<const wire::Message &>())), bool>);
static_assert(gives<decltype(tools::BoardPattern{.equal = of<wire::Message>(), .present = of<std::vector<std::string>>()}), tools::BoardPattern>);
static_assert(gives<decltype(tools::BoardPattern{of<wire::Message>(), of<std::vector<std::string>>()}), tools::BoardPattern>);

// tools::BoardPost
static_assert(holds<decltype((of<tools::BoardPost&>().number)), unsigned long>);
static_assert(holds<decltype((of<tools::BoardPost&>().poster)), ProcessId>);
static_assert(holds<decltype((of<tools::BoardPost&>().message)), wire::Message>);
static_assert(gives<decltype(tools::BoardPost{.number = of<unsigned long>(), .poster = of<ProcessId>(), .message = of<wire::Message>()}), tools::BoardPost>);
static_assert(gives<decltype(tools::BoardPost{of<unsigned long>(), of<ProcessId>(), of<wire::Message>()}), tools::BoardPost>);

// tools::BoardTake
static_assert(holds<decltype((of<tools::BoardTake&>().taker)), tools::Asker>);
static_assert(holds<decltype((of<tools::BoardTake&>().post)), tools::BoardPost>);
static_assert(gives<decltype(tools::BoardTake{.taker = of<tools::Asker>(), .post = of<tools::BoardPost>()}), tools::BoardTake>);
static_assert(gives<decltype(tools::BoardTake{of<tools::Asker>(), of<tools::BoardPost>()}), tools::BoardTake>);

// tools::BoardTable

// tools::BoardTable::Taker
static_assert(holds<decltype((of<tools::BoardTable::Taker&>().asker)), tools::Asker>);
static_assert(holds<decltype((of<tools::BoardTable::Taker&>().pattern)), tools::BoardPattern>);
static_assert(gives<decltype(tools::BoardTable::Taker{.asker = of<tools::Asker>(), .pattern = of<tools::BoardPattern>()}), tools::BoardTable::Taker>);
static_assert(gives<decltype(tools::BoardTable::Taker{of<tools::Asker>(), of<tools::BoardPattern>()}), tools::BoardTable::Taker>);

// tools::BoardTable::Board
static_assert(holds<decltype((of<tools::BoardTable::Board&>().last_number)), unsigned long>);
static_assert(holds<decltype((of<tools::BoardTable::Board&>().bytes)), unsigned long>);
static_assert(holds<decltype((of<tools::BoardTable::Board&>().posts)), std::deque<tools::BoardPost>>);
static_assert(holds<decltype((of<tools::BoardTable::Board&>().takers)), std::deque<tools::BoardTable::Taker>>);
static_assert(gives<decltype(tools::BoardTable::Board{.last_number = of<unsigned long>(), .bytes = of<unsigned long>(), .posts = of<std::deque<tools::BoardPost>>(), .takers = of<std::deque<tools::BoardTable::Taker>>()}), tools::BoardTable::Board>);
static_assert(gives<decltype(tools::BoardTable::Board{of<unsigned long>(), of<unsigned long>(), of<std::deque<tools::BoardPost>>(), of<std::deque<tools::BoardTable::Taker>>()}), tools::BoardTable::Board>);

// tools::BoardTable::Posted
static_assert(holds<decltype((of<tools::BoardTable::Posted&>().post)), tools::BoardPost>);
static_assert(holds<decltype((of<tools::BoardTable::Posted&>().take)), std::optional<tools::BoardTake>>);
static_assert(gives<decltype(tools::BoardTable::Posted{.post = of<tools::BoardPost>(), .take = of<std::optional<tools::BoardTake>>()}), tools::BoardTable::Posted>);
static_assert(gives<decltype(tools::BoardTable::Posted{of<tools::BoardPost>(), of<std::optional<tools::BoardTake>>()}), tools::BoardTable::Posted>);
static_assert(gives<decltype(of<tools::BoardTable&>().post(of<const std::string &>(), of<ProcessId>(), of<wire::Message>())), std::expected<tools::BoardTable::Posted, Error>>);
static_assert(gives<decltype(of<tools::BoardTable&>().take(of<const std::string &>(), of<const tools::Asker &>(), of<tools::BoardPattern>())), std::expected<std::optional<tools::BoardPost>, Error>>);
static_assert(gives<decltype(of<tools::BoardTable&>().give_up(of<const tools::Asker &>())), std::optional<tools::Asker>>);
static_assert(gives<decltype(of<tools::BoardTable&>().depart(of<ProcessId>())), void>);
static_assert(gives<decltype(of<const tools::BoardTable&>().processes()), std::vector<ProcessId>>);
static_assert(gives<decltype(of<const tools::BoardTable&>().find(of<const std::string &>(), of<const tools::BoardPattern &>())), const tools::BoardPost *>);
static_assert(gives<decltype(of<const tools::BoardTable&>().find_all(of<const std::string &>(), of<const tools::BoardPattern &>())), std::vector<const tools::BoardPost *>>);
static_assert(gives<decltype(of<const tools::BoardTable&>().boards()), const std::map<std::string, tools::BoardTable::Board> &>);
static_assert(gives<decltype(of<const tools::BoardTable&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::BoardTable&>().decode(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::write_pattern(of<wire::Message &>(), of<const tools::BoardPattern &>())), void>);
static_assert(gives<decltype(tools::read_pattern(of<const wire::Message &>())), tools::BoardPattern>);

// tools::BulletinBoards

// tools::BulletinBoards::Entries
static_assert(holds<decltype((of<tools::BulletinBoards::Entries&>().post)), unsigned char>);
static_assert(holds<decltype((of<tools::BulletinBoards::Entries&>().take)), unsigned char>);
static_assert(gives<decltype(tools::BulletinBoards::Entries{.post = of<unsigned char>(), .take = of<unsigned char>()}), tools::BulletinBoards::Entries>);
static_assert(gives<decltype(tools::BulletinBoards::Entries{of<unsigned char>(), of<unsigned char>()}), tools::BulletinBoards::Entries>);
static_assert(std::is_constructible_v<tools::BulletinBoards, client::Process &, tools::BulletinBoards::Entries>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().post(of<std::string>(), of<wire::Message>())), task::Task<std::expected<unsigned long, Error>>>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().post_and_go_on(of<const std::string &>(), of<const wire::Message &>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().take(of<std::string>(), of<tools::BoardPattern>())), task::Task<std::expected<tools::BoardPost, Error>>>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().take(of<std::string>(), of<tools::BoardPattern>(), of<Duration>())), task::Task<std::expected<tools::BoardPost, Error>>>);
static_assert(gives<decltype(of<const tools::BulletinBoards&>().read(of<const std::string &>())), std::vector<tools::BoardPost>>);
static_assert(gives<decltype(of<const tools::BulletinBoards&>().read(of<const std::string &>(), of<const tools::BoardPattern &>())), std::vector<tools::BoardPost>>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().wait(of<std::string>(), of<tools::BoardPattern>())), task::Task<std::expected<tools::BoardPost, Error>>>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().wait(of<std::string>(), of<tools::BoardPattern>(), of<Duration>())), task::Task<std::expected<tools::BoardPost, Error>>>);
static_assert(gives<decltype(of<const tools::BulletinBoards&>().table()), const tools::BoardTable &>);
static_assert(gives<decltype(of<const tools::BulletinBoards&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::BulletinBoards&>().decode_state(of<ByteView>())), std::expected<void, Error>>);

// tools::ConfigurationItem
static_assert(holds<decltype((of<tools::ConfigurationItem&>().value)), wire::Message>);
static_assert(holds<decltype((of<tools::ConfigurationItem&>().version)), unsigned long>);
static_assert(holds<decltype((of<tools::ConfigurationItem&>().changed_by)), ProcessId>);
static_assert(gives<decltype(tools::ConfigurationItem{.value = of<wire::Message>(), .version = of<unsigned long>(), .changed_by = of<ProcessId>()}), tools::ConfigurationItem>);
static_assert(gives<decltype(tools::ConfigurationItem{of<wire::Message>(), of<unsigned long>(), of<ProcessId>()}), tools::ConfigurationItem>);

// tools::Configuration
static_assert(std::is_constructible_v<tools::Configuration, client::Process &, unsigned char>);
static_assert(gives<decltype(of<tools::Configuration&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<tools::Configuration&>().set(of<std::string>(), of<wire::Message>())), task::Task<std::expected<unsigned long, Error>>>);
static_assert(gives<decltype(of<tools::Configuration&>().set_if(of<std::string>(), of<unsigned long>(), of<wire::Message>())), task::Task<std::expected<unsigned long, Error>>>);
static_assert(gives<decltype(of<tools::Configuration&>().remove(of<std::string>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<const tools::Configuration&>().items()), const std::map<std::string, tools::ConfigurationItem> &>);
static_assert(gives<decltype(of<const tools::Configuration&>().find(of<const std::string &>())), const tools::ConfigurationItem *>);
static_assert(holds<decltype((of<tools::Configuration&>().on_change)), std::function<void (const std::string &, const tools::ConfigurationItem *)>>);
static_assert(gives<decltype(of<const tools::Configuration&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::Configuration&>().decode_state(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::set_configuration(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<std::string>(), of<wire::Message>())), task::Task<std::expected<unsigned long, Error>>>);
static_assert(gives<decltype(tools::kAll), const unsigned int>);

// tools::Reply
static_assert(holds<decltype((of<tools::Reply&>().from)), ProcessId>);
static_assert(holds<decltype((of<tools::Reply&>().message)), wire::Message>);
static_assert(gives<decltype(tools::Reply{.from = of<ProcessId>(), .message = of<wire::Message>()}), tools::Reply>);
static_assert(gives<decltype(tools::Reply{of<ProcessId>(), of<wire::Message>()}), tools::Reply>);

// tools::CallOptions
static_assert(holds<decltype((of<tools::CallOptions&>().want)), unsigned int>);
static_assert(holds<decltype((of<tools::CallOptions&>().order)), wire::Order>);
static_assert(holds<decltype((of<tools::CallOptions&>().safety)), wire::Safety>);
static_assert(holds<decltype((of<tools::CallOptions&>().timeout)), Duration>);
static_assert(gives<decltype(tools::CallOptions{.want = of<unsigned int>(), .order = of<wire::Order>(), .safety = of<wire::Safety>(), .timeout = of<Duration>()}), tools::CallOptions>);
static_assert(gives<decltype(tools::CallOptions{of<unsigned int>(), of<wire::Order>(), of<wire::Safety>(), of<Duration>()}), tools::CallOptions>);
static_assert(gives<decltype(tools::call(of<client::Process &>(), of<wire::Destinations>(), of<unsigned char>(), of<wire::Message>())), task::Task<std::expected<std::vector<tools::Reply>, Error>>>);
static_assert(gives<decltype(tools::call(of<client::Process &>(), of<wire::Destinations>(), of<unsigned char>(), of<wire::Message>(), of<tools::CallOptions>())), task::Task<std::expected<std::vector<tools::Reply>, Error>>>);
static_assert(gives<decltype(tools::reply(of<client::Process &>(), of<const client::Delivery &>(), of<const wire::Message &>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::reply_with_copies(of<client::Process &>(), of<const client::Delivery &>(), of<const wire::Message &>(), of<wire::Destinations>(), of<unsigned char>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::reply_with_copies(of<client::Process &>(), of<const client::Delivery &>(), of<const wire::Message &>(), of<wire::Destinations>(), of<unsigned char>(), of<wire::Order>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::null_reply(of<client::Process &>(), of<const client::Delivery &>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::abort_reply(of<client::Process &>(), of<const client::Delivery &>(), of<std::string_view>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::decline(of<client::Process &>(), of<const client::Delivery &>())), std::optional<wire::Message>>);
static_assert(gives<decltype(tools::refuse(of<client::Process &>(), of<const client::Delivery &>(), of<std::string_view>())), std::optional<wire::Message>>);
static_assert(static_cast<long>(tools::Role::kOriginal) == 0);
static_assert(static_cast<long>(tools::Role::kTakeover) == 1);

// tools::Computation
static_assert(holds<decltype((of<tools::Computation&>().request)), client::Delivery>);
static_assert(holds<decltype((of<tools::Computation&>().role)), tools::Role>);
static_assert(holds<decltype((of<tools::Computation&>().takeovers)), unsigned int>);
static_assert(holds<decltype((of<tools::Computation&>().is_mine)), std::function<bool ()>>);
static_assert(gives<decltype(tools::Computation{.request = of<client::Delivery>(), .role = of<tools::Role>(), .takeovers = of<unsigned int>(), .is_mine = of<std::function<bool ()>>()}), tools::Computation>);
static_assert(gives<decltype(tools::Computation{of<client::Delivery>(), of<tools::Role>(), of<unsigned int>(), of<std::function<bool ()>>()}), tools::Computation>);
static_assert(std::is_same_v<tools::Action, std::function<task::Task<wire::Message> (tools::Computation)>>);
static_assert(std::is_same_v<tools::Apply, std::function<void (const client::Delivery &, const wire::Message &)>>);
static_assert(std::is_same_v<tools::OnRequest, std::function<void (const client::Delivery &)>>);
static_assert(std::is_same_v<tools::OnTakeover, std::function<void (const client::Delivery &, ProcessId, ProcessId, unsigned long)>>);

// tools::Affinity
static_assert(holds<decltype((of<tools::Affinity&>().resource_of)), std::function<std::string (const client::Delivery &)>>);
static_assert(holds<decltype((of<tools::Affinity&>().holder_of)), std::function<ProcessId (const std::string &, const std::vector<ProcessId> &)>>);
static_assert(gives<decltype(tools::Affinity{.resource_of = of<std::function<std::string (const client::Delivery &)>>(), .holder_of = of<std::function<ProcessId (const std::string &, const std::vector<ProcessId> &)>>()}), tools::Affinity>);
static_assert(gives<decltype(tools::Affinity{of<std::function<std::string (const client::Delivery &)>>(), of<std::function<ProcessId (const std::string &, const std::vector<ProcessId> &)>>()}), tools::Affinity>);

// tools::CoordinatorCohort

// tools::CoordinatorCohort::Options
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().request_entry)), unsigned char>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().result_entry)), unsigned char>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().action)), std::function<task::Task<wire::Message> (tools::Computation)>>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().apply)), std::function<void (const client::Delivery &, const wire::Message &)>>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().on_request)), std::function<void (const client::Delivery &)>>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().on_takeover)), std::function<void (const client::Delivery &, ProcessId, ProcessId, unsigned long)>>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().result_order)), wire::Order>);
static_assert(holds<decltype((of<tools::CoordinatorCohort::Options&>().affinity)), tools::Affinity>);
static_assert(gives<decltype(tools::CoordinatorCohort::Options{.request_entry = of<unsigned char>(), .result_entry = of<unsigned char>(), .action = of<std::function<task::Task<wire::Message> (tools::Computation)>>(), .apply = of<std::function<void (const client::Delivery &, const wire::Message &)>>(), .on_request = of<std::function<void (const client::Delivery &)>>(), .on_takeover = of<std::function<void (const client::Delivery &, ProcessId, ProcessId, unsigned long)>>(), .result_order = of<wire::Order>(), .affinity = of<tools::Affinity>()}), tools::CoordinatorCohort::Options>);
static_assert(gives<decltype(tools::CoordinatorCohort::Options{of<unsigned char>(), of<unsigned char>(), of<std::function<task::Task<wire::Message> (tools::Computation)>>(), of<std::function<void (const client::Delivery &, const wire::Message &)>>(), of<std::function<void (const client::Delivery &)>>(), of<std::function<void (const client::Delivery &, ProcessId, ProcessId, unsigned long)>>(), of<wire::Order>(), of<tools::Affinity>()}), tools::CoordinatorCohort::Options>);
static_assert(std::is_constructible_v<tools::CoordinatorCohort, client::Process &, tools::CoordinatorCohort::Options>);
static_assert(gives<decltype(of<tools::CoordinatorCohort&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<const tools::CoordinatorCohort&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::CoordinatorCohort&>().decode_state(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<const tools::CoordinatorCohort&>().pending()), unsigned long>);
static_assert(gives<decltype(tools::call_cohort(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::call_cohort(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<wire::Order>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::call_cohort(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<wire::Order>(), of<Duration>())), task::Task<std::expected<wire::Message, Error>>>);

// tools::Agent
static_assert(holds<decltype((of<tools::Agent&>().process)), ProcessId>);
static_assert(holds<decltype((of<tools::Agent&>().number)), unsigned long>);
static_assert(gives<decltype(tools::Agent{.process = of<ProcessId>(), .number = of<unsigned long>()}), tools::Agent>);
static_assert(gives<decltype(tools::Agent{of<ProcessId>(), of<unsigned long>()}), tools::Agent>);

// tools::AgentWait
static_assert(holds<decltype((of<tools::AgentWait&>().agent)), tools::Agent>);
static_assert(holds<decltype((of<tools::AgentWait&>().item)), std::string_view>);
static_assert(holds<decltype((of<tools::AgentWait&>().request)), wire::MessageId>);
static_assert(holds<decltype((of<tools::AgentWait&>().in_the_way)), std::span<const tools::Agent>>);
static_assert(holds<decltype((of<tools::AgentWait&>().needed)), unsigned long>);
static_assert(gives<decltype(tools::AgentWait{.agent = of<tools::Agent>(), .item = of<std::string_view>(), .request = of<wire::MessageId>(), .in_the_way = of<std::span<const tools::Agent>>(), .needed = of<unsigned long>()}), tools::AgentWait>);
static_assert(gives<decltype(tools::AgentWait{of<tools::Agent>(), of<std::string_view>(), of<wire::MessageId>(), of<std::span<const tools::Agent>>(), of<unsigned long>()}), tools::AgentWait>);

// tools::DeadlockStep
static_assert(holds<decltype((of<tools::DeadlockStep&>().process)), ProcessId>);
static_assert(holds<decltype((of<tools::DeadlockStep&>().agent)), unsigned long>);
static_assert(holds<decltype((of<tools::DeadlockStep&>().item)), std::string>);
static_assert(holds<decltype((of<tools::DeadlockStep&>().request)), wire::MessageId>);
static_assert(gives<decltype(tools::DeadlockStep{.process = of<ProcessId>(), .agent = of<unsigned long>(), .item = of<std::string>(), .request = of<wire::MessageId>()}), tools::DeadlockStep>);
static_assert(gives<decltype(tools::DeadlockStep{of<ProcessId>(), of<unsigned long>(), of<std::string>(), of<wire::MessageId>()}), tools::DeadlockStep>);
static_assert(std::is_same_v<tools::DeadlockCycle, std::vector<tools::DeadlockStep>>);
static_assert(gives<decltype(tools::find_deadlocks(of<const std::vector<tools::AgentWait> &>())), std::vector<std::vector<tools::DeadlockStep>>>);
static_assert(gives<decltype(tools::to_text(of<const std::vector<tools::DeadlockStep> &>())), std::string>);

// tools::Described
static_assert(std::is_constructible_v<tools::Described, client::Process &, std::string, std::function<wire::Message ()>>);

// tools::ToolDescription
static_assert(holds<decltype((of<tools::ToolDescription&>().kind)), std::string>);
static_assert(holds<decltype((of<tools::ToolDescription&>().what)), wire::Message>);
static_assert(gives<decltype(tools::ToolDescription{.kind = of<std::string>(), .what = of<wire::Message>()}), tools::ToolDescription>);
static_assert(gives<decltype(tools::ToolDescription{of<std::string>(), of<wire::Message>()}), tools::ToolDescription>);

// tools::ToolReport
static_assert(holds<decltype((of<tools::ToolReport&>().process)), ProcessId>);
static_assert(holds<decltype((of<tools::ToolReport&>().tools)), std::vector<tools::ToolDescription>>);
static_assert(gives<decltype(tools::ToolReport{.process = of<ProcessId>(), .tools = of<std::vector<tools::ToolDescription>>()}), tools::ToolReport>);
static_assert(gives<decltype(tools::ToolReport{of<ProcessId>(), of<std::vector<tools::ToolDescription>>()}), tools::ToolReport>);
static_assert(gives<decltype(tools::describe_tools(of<client::Process &>(), of<GroupId>())), task::Task<std::expected<std::vector<tools::ToolReport>, Error>>>);
static_assert(gives<decltype(tools::describe_tools(of<client::Process &>(), of<GroupId>(), of<Duration>())), task::Task<std::expected<std::vector<tools::ToolReport>, Error>>>);
static_assert(gives<decltype(tools::kTransferBlockBytes), const unsigned long>);
static_assert(gives<decltype(tools::kTransferStateBytes), const unsigned long>);

// tools::Snapshot
static_assert(holds<decltype((of<tools::Snapshot&>().bytes)), unsigned long>);
static_assert(holds<decltype((of<tools::Snapshot&>().read)), std::function<Bytes (unsigned long, unsigned long)>>);
static_assert(gives<decltype(tools::Snapshot{.bytes = of<unsigned long>(), .read = of<std::function<Bytes (unsigned long, unsigned long)>>()}), tools::Snapshot>);
static_assert(gives<decltype(tools::Snapshot{of<unsigned long>(), of<std::function<Bytes (unsigned long, unsigned long)>>()}), tools::Snapshot>);

// tools::TransferImage
static_assert(holds<decltype((of<tools::TransferImage&>().complete)), std::set<ProcessId>>);
static_assert(holds<decltype((of<tools::TransferImage&>().domains)), std::vector<std::pair<std::string, Bytes>>>);
static_assert(gives<decltype(of<const tools::TransferImage&>().encode()), Bytes>);
static_assert(gives<decltype(tools::TransferImage{.complete = of<std::set<ProcessId>>(), .domains = of<std::vector<std::pair<std::string, Bytes>>>()}), tools::TransferImage>);
static_assert(gives<decltype(tools::TransferImage{of<std::set<ProcessId>>(), of<std::vector<std::pair<std::string, Bytes>>>()}), tools::TransferImage>);

// tools::TransferContents
static_assert(holds<decltype((of<tools::TransferContents&>().complete)), std::set<ProcessId>>);
static_assert(holds<decltype((of<tools::TransferContents&>().domains)), std::vector<std::pair<std::string, ByteView>>>);
static_assert(gives<decltype(tools::TransferContents::decode(of<ByteView>(), of<const std::vector<std::string> &>())), std::expected<tools::TransferContents, Error>>);
static_assert(gives<decltype(tools::TransferContents{.complete = of<std::set<ProcessId>>(), .domains = of<std::vector<std::pair<std::string, ByteView>>>()}), tools::TransferContents>);
static_assert(gives<decltype(tools::TransferContents{of<std::set<ProcessId>>(), of<std::vector<std::pair<std::string, ByteView>>>()}), tools::TransferContents>);

// tools::SlicedImage
static_assert(std::is_constructible_v<tools::SlicedImage, const std::set<ProcessId> &, unsigned long>);
static_assert(gives<decltype(of<tools::SlicedImage&>().add(of<const std::string &>(), of<const Bytes &>())), void>);
static_assert(gives<decltype(of<tools::SlicedImage&>().add(of<const std::string &>(), of<tools::Snapshot>())), void>);
static_assert(gives<decltype(of<const tools::SlicedImage&>().size()), unsigned long>);
static_assert(gives<decltype(of<const tools::SlicedImage&>().at_hand()), bool>);
static_assert(gives<decltype(of<const tools::SlicedImage&>().read(of<unsigned long>(), of<unsigned long>())), Bytes>);

// tools::TransferBlock
static_assert(holds<decltype((of<tools::TransferBlock&>().view)), unsigned long>);
static_assert(holds<decltype((of<tools::TransferBlock&>().index)), unsigned int>);
static_assert(holds<decltype((of<tools::TransferBlock&>().count)), unsigned int>);
static_assert(holds<decltype((of<tools::TransferBlock&>().data)), Bytes>);
static_assert(gives<decltype(of<const tools::TransferBlock&>().to_message()), wire::Message>);
static_assert(gives<decltype(tools::TransferBlock::from_message(of<const wire::Message &>())), tools::TransferBlock>);
static_assert(gives<decltype(tools::TransferBlock{.view = of<unsigned long>(), .index = of<unsigned int>(), .count = of<unsigned int>(), .data = of<Bytes>()}), tools::TransferBlock>);
static_assert(gives<decltype(tools::TransferBlock{of<unsigned long>(), of<unsigned int>(), of<unsigned int>(), of<Bytes>()}), tools::TransferBlock>);
static_assert(gives<decltype(tools::block_count(of<unsigned long>())), unsigned int>);
static_assert(gives<decltype(tools::cut_block(of<ByteView>(), of<unsigned long>(), of<unsigned int>())), tools::TransferBlock>);
static_assert(gives<decltype(tools::cut_block(of<const tools::SlicedImage &>(), of<unsigned long>(), of<unsigned int>())), tools::TransferBlock>);

// tools::BlockCollector
static_assert(gives<decltype(of<tools::BlockCollector&>().add(of<ProcessId>(), of<tools::TransferBlock>())), std::optional<Bytes>>);
static_assert(gives<decltype(of<const tools::BlockCollector&>().received(of<ProcessId>())), unsigned int>);
static_assert(gives<decltype(of<tools::BlockCollector&>().forget(of<ProcessId>())), void>);

// tools::Domain
static_assert(holds<decltype((of<tools::Domain&>().name)), std::string>);
static_assert(holds<decltype((of<tools::Domain&>().encode)), std::function<Bytes ()>>);
static_assert(holds<decltype((of<tools::Domain&>().decode)), std::function<std::expected<void, Error> (ByteView)>>);
static_assert(holds<decltype((of<tools::Domain&>().snapshot)), std::function<tools::Snapshot ()>>);
static_assert(holds<decltype((of<tools::Domain&>().adopt)), std::function<std::expected<void, Error> (ByteView, const std::shared_ptr<const Bytes> &)>>);
static_assert(holds<decltype((of<tools::Domain&>().attach)), std::function<void (GroupId)>>);
static_assert(gives<decltype(tools::Domain{.name = of<std::string>(), .encode = of<std::function<Bytes ()>>(), .decode = of<std::function<std::expected<void, Error> (ByteView)>>(), .snapshot = of<std::function<tools::Snapshot ()>>(), .adopt = of<std::function<std::expected<void, Error> (ByteView, const std::shared_ptr<const Bytes> &)>>(), .attach = of<std::function<void (GroupId)>>()}), tools::Domain>);
static_assert(gives<decltype(tools::Domain{of<std::string>(), of<std::function<Bytes ()>>(), of<std::function<std::expected<void, Error> (ByteView)>>(), of<std::function<tools::Snapshot ()>>(), of<std::function<std::expected<void, Error> (ByteView, const std::shared_ptr<const Bytes> &)>>(), of<std::function<void (GroupId)>>()}), tools::Domain>);
static_assert(gives<decltype(tools::kTransferPatience), const Duration>);

// tools::StateTransfer
static_assert(std::is_constructible_v<tools::StateTransfer, client::Process &, std::vector<tools::Domain>>);
static_assert(std::is_constructible_v<tools::StateTransfer, client::Process &, std::vector<tools::Domain>, unsigned long>);
static_assert(gives<decltype(of<tools::StateTransfer&>().join(of<std::string>(), of<bool>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<tools::StateTransfer&>().join(of<std::string>(), of<bool>(), of<Bytes>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(std::is_same_v<tools::StateTransfer::Founding, std::function<task::Task<std::expected<void, Error>> (wire::GroupView)>>);
static_assert(gives<decltype(of<tools::StateTransfer&>().found_by(of<std::function<task::Task<std::expected<void, Error>> (wire::GroupView)>>())), void>);
static_assert(gives<decltype(of<const tools::StateTransfer&>().complete()), bool>);

// tools::StateTransfer::Progress
static_assert(holds<decltype((of<tools::StateTransfer::Progress&>().donor)), ProcessId>);
static_assert(holds<decltype((of<tools::StateTransfer::Progress&>().joiner)), ProcessId>);
static_assert(holds<decltype((of<tools::StateTransfer::Progress&>().blocks_done)), unsigned int>);
static_assert(holds<decltype((of<tools::StateTransfer::Progress&>().blocks)), unsigned int>);
static_assert(gives<decltype(tools::StateTransfer::Progress{.donor = of<ProcessId>(), .joiner = of<ProcessId>(), .blocks_done = of<unsigned int>(), .blocks = of<unsigned int>()}), tools::StateTransfer::Progress>);
static_assert(gives<decltype(tools::StateTransfer::Progress{of<ProcessId>(), of<ProcessId>(), of<unsigned int>(), of<unsigned int>()}), tools::StateTransfer::Progress>);
static_assert(holds<decltype((of<tools::StateTransfer&>().on_progress)), std::function<void (const tools::StateTransfer::Progress &)>>);

// tools::JoinInhibition
static_assert(std::is_constructible_v<tools::JoinInhibition, std::unique_ptr<tools::JoinInhibition::Parts>>);
static_assert(std::is_constructible_v<tools::JoinInhibition, tools::JoinInhibition &&>);
static_assert(gives<decltype(of<tools::JoinInhibition&>().release()), void>);

// tools::JoinGate
static_assert(std::is_constructible_v<tools::JoinGate, client::Process &, unsigned char>);
static_assert(gives<decltype(of<tools::JoinGate&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<tools::JoinGate&>().inhibit()), task::Task<std::expected<tools::JoinInhibition, Error>>>);
static_assert(gives<decltype(of<tools::JoinGate&>().join(of<tools::StateTransfer &>(), of<std::string>(), of<bool>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<tools::JoinGate&>().join(of<tools::StateTransfer &>(), of<std::string>(), of<bool>(), of<Bytes>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<const tools::JoinGate&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::JoinGate&>().decode_state(of<ByteView>())), std::expected<void, Error>>);

// tools::JoinGateTable

// tools::JoinGateTable::Request
static_assert(holds<decltype((of<tools::JoinGateTable::Request&>().asker)), tools::Asker>);
static_assert(holds<decltype((of<tools::JoinGateTable::Request&>().inhibits)), bool>);
static_assert(gives<decltype(tools::JoinGateTable::Request{.asker = of<tools::Asker>(), .inhibits = of<bool>()}), tools::JoinGateTable::Request>);
static_assert(gives<decltype(tools::JoinGateTable::Request{of<tools::Asker>(), of<bool>()}), tools::JoinGateTable::Request>);
static_assert(std::is_same_v<tools::JoinGateTable::Requests, std::vector<tools::JoinGateTable::Request>>);
static_assert(gives<decltype(of<tools::JoinGateTable&>().ask(of<tools::JoinGateTable::Request>())), std::expected<std::vector<tools::JoinGateTable::Request>, Error>>);
static_assert(gives<decltype(of<tools::JoinGateTable&>().end(of<const wire::MessageId &>())), std::vector<tools::JoinGateTable::Request>>);
static_assert(gives<decltype(of<tools::JoinGateTable&>().end(of<ProcessId>())), std::vector<tools::JoinGateTable::Request>>);
static_assert(gives<decltype(of<const tools::JoinGateTable&>().inside()), const std::vector<tools::JoinGateTable::Request> &>);
static_assert(gives<decltype(of<const tools::JoinGateTable&>().waiting()), const std::deque<tools::JoinGateTable::Request> &>);
static_assert(gives<decltype(of<const tools::JoinGateTable&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::JoinGateTable&>().decode(of<ByteView>())), std::expected<void, Error>>);
static_assert(std::is_same_v<tools::TransactionId, tools::Agent>);
static_assert(gives<decltype(tools::write(of<wire::Encoder &>(), of<const tools::Agent &>())), void>);
static_assert(gives<decltype(tools::read_transaction_id(of<wire::Decoder &>())), tools::Agent>);
static_assert(gives<decltype(tools::to_text(of<const tools::Agent &>())), std::string>);

// tools::TransactionRecord
static_assert(holds<decltype((of<tools::TransactionRecord&>().number)), unsigned long>);
static_assert(holds<decltype((of<tools::TransactionRecord&>().reads)), std::map<std::string, unsigned long>>);
static_assert(holds<decltype((of<tools::TransactionRecord&>().writes)), std::map<std::string, std::optional<Bytes>>>);
static_assert(gives<decltype(of<const tools::TransactionRecord&>().bytes()), unsigned long>);
static_assert(gives<decltype(tools::TransactionRecord{.number = of<unsigned long>(), .reads = of<std::map<std::string, unsigned long>>(), .writes = of<std::map<std::string, std::optional<Bytes>>>()}), tools::TransactionRecord>);
static_assert(gives<decltype(tools::TransactionRecord{of<unsigned long>(), of<std::map<std::string, unsigned long>>(), of<std::map<std::string, std::optional<Bytes>>>()}), tools::TransactionRecord>);
static_assert(gives<decltype(tools::encode(of<const tools::TransactionRecord &>())), Bytes>);
static_assert(gives<decltype(tools::decode_transaction_record(of<ByteView>())), std::expected<tools::TransactionRecord, Error>>);

// tools::JointGroup
static_assert(holds<decltype((of<tools::JointGroup&>().name)), std::string>);
static_assert(holds<decltype((of<tools::JointGroup&>().group)), GroupId>);
static_assert(holds<decltype((of<tools::JointGroup&>().commit_entry)), unsigned char>);
static_assert(holds<decltype((of<tools::JointGroup&>().durable)), bool>);
static_assert(gives<decltype(tools::JointGroup{.name = of<std::string>(), .group = of<GroupId>(), .commit_entry = of<unsigned char>(), .durable = of<bool>()}), tools::JointGroup>);
static_assert(gives<decltype(tools::JointGroup{of<std::string>(), of<GroupId>(), of<unsigned char>(), of<bool>()}), tools::JointGroup>);
static_assert(gives<decltype(tools::write(of<wire::Encoder &>(), of<const tools::JointGroup &>())), void>);
static_assert(gives<decltype(tools::read_joint_group(of<wire::Decoder &>())), tools::JointGroup>);
static_assert(gives<decltype(tools::encode(of<const std::vector<tools::JointGroup> &>())), Bytes>);
static_assert(gives<decltype(tools::decode_joint_groups(of<ByteView>())), std::expected<std::vector<tools::JointGroup>, Error>>);

// tools::DecisionTable

// tools::DecisionTable::Decision
static_assert(holds<decltype((of<tools::DecisionTable::Decision&>().is_committed)), bool>);
static_assert(holds<decltype((of<tools::DecisionTable::Decision&>().others)), std::vector<tools::JointGroup>>);
static_assert(gives<decltype(tools::DecisionTable::Decision{.is_committed = of<bool>(), .others = of<std::vector<tools::JointGroup>>()}), tools::DecisionTable::Decision>);
static_assert(gives<decltype(tools::DecisionTable::Decision{of<bool>(), of<std::vector<tools::JointGroup>>()}), tools::DecisionTable::Decision>);
static_assert(gives<decltype(of<tools::DecisionTable&>().open(of<const tools::Agent &>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<const tools::DecisionTable&>().is_open(of<const tools::Agent &>())), bool>);
static_assert(gives<decltype(of<tools::DecisionTable&>().commit(of<const tools::Agent &>(), of<std::vector<tools::JointGroup>>())), void>);
static_assert(gives<decltype(of<tools::DecisionTable&>().close(of<const tools::Agent &>())), bool>);
static_assert(gives<decltype(of<tools::DecisionTable&>().forget(of<const tools::Agent &>())), void>);
static_assert(gives<decltype(of<const tools::DecisionTable&>().all()), const std::map<tools::Agent, tools::DecisionTable::Decision> &>);
static_assert(gives<decltype(of<const tools::DecisionTable&>().encode(of<wire::Encoder &>())), void>);
static_assert(gives<decltype(of<tools::DecisionTable&>().decode(of<wire::Decoder &>())), void>);
static_assert(static_cast<long>(tools::LockMode::kShared) == 0);
static_assert(static_cast<long>(tools::LockMode::kExclusive) == 1);
static_assert(gives<decltype(tools::locks_of(of<const tools::TransactionRecord &>())), std::map<std::string, tools::LockMode>>);

// tools::LockRequest
static_assert(holds<decltype((of<tools::LockRequest&>().asker)), tools::Asker>);
static_assert(holds<decltype((of<tools::LockRequest&>().transaction)), tools::Agent>);
static_assert(holds<decltype((of<tools::LockRequest&>().mode)), tools::LockMode>);
static_assert(holds<decltype((of<tools::LockRequest&>().ordinal)), unsigned long>);
static_assert(gives<decltype(tools::LockRequest{.asker = of<tools::Asker>(), .transaction = of<tools::Agent>(), .mode = of<tools::LockMode>(), .ordinal = of<unsigned long>()}), tools::LockRequest>);
static_assert(gives<decltype(tools::LockRequest{of<tools::Asker>(), of<tools::Agent>(), of<tools::LockMode>(), of<unsigned long>()}), tools::LockRequest>);

// tools::LockTable

// tools::LockTable::Granted
static_assert(holds<decltype((of<tools::LockTable::Granted&>().item)), std::string>);
static_assert(holds<decltype((of<tools::LockTable::Granted&>().request)), tools::LockRequest>);
static_assert(holds<decltype((of<tools::LockTable::Granted&>().failed)), ProcessId>);
static_assert(gives<decltype(tools::LockTable::Granted{.item = of<std::string>(), .request = of<tools::LockRequest>(), .failed = of<ProcessId>()}), tools::LockTable::Granted>);
static_assert(gives<decltype(tools::LockTable::Granted{of<std::string>(), of<tools::LockRequest>(), of<ProcessId>()}), tools::LockTable::Granted>);

// tools::LockTable::Refused
static_assert(holds<decltype((of<tools::LockTable::Refused&>().request)), tools::LockRequest>);
static_assert(holds<decltype((of<tools::LockTable::Refused&>().why)), Error>);
static_assert(gives<decltype(tools::LockTable::Refused{.request = of<tools::LockRequest>(), .why = of<Error>()}), tools::LockTable::Refused>);
static_assert(gives<decltype(tools::LockTable::Refused{of<tools::LockRequest>(), of<Error>()}), tools::LockTable::Refused>);

// tools::LockTable::Changes
static_assert(holds<decltype((of<tools::LockTable::Changes&>().granted)), std::vector<tools::LockTable::Granted>>);
static_assert(holds<decltype((of<tools::LockTable::Changes&>().refused)), std::vector<tools::LockTable::Refused>>);
static_assert(gives<decltype(tools::LockTable::Changes{.granted = of<std::vector<tools::LockTable::Granted>>(), .refused = of<std::vector<tools::LockTable::Refused>>()}), tools::LockTable::Changes>);
static_assert(gives<decltype(tools::LockTable::Changes{of<std::vector<tools::LockTable::Granted>>(), of<std::vector<tools::LockTable::Refused>>()}), tools::LockTable::Changes>);
static_assert(gives<decltype(of<tools::LockTable&>().lock(of<const std::string &>(), of<tools::LockRequest>(), of<const std::vector<unsigned long> &>())), std::expected<tools::LockTable::Changes, Error>>);
static_assert(gives<decltype(of<tools::LockTable&>().inherit(of<const tools::Agent &>())), tools::LockTable::Changes>);
static_assert(gives<decltype(of<tools::LockTable&>().release(of<const tools::Agent &>())), tools::LockTable::Changes>);
static_assert(gives<decltype(of<tools::LockTable&>().depart(of<ProcessId>())), tools::LockTable::Changes>);
static_assert(gives<decltype(of<tools::LockTable&>().keep(of<const tools::Agent &>(), of<const std::map<std::string, tools::LockMode> &>())), void>);
static_assert(gives<decltype(of<const tools::LockTable&>().is_kept(of<const tools::Agent &>())), bool>);

// tools::LockTable::Hold
static_assert(holds<decltype((of<tools::LockTable::Hold&>().transaction)), tools::Agent>);
static_assert(holds<decltype((of<tools::LockTable::Hold&>().mode)), tools::LockMode>);
static_assert(gives<decltype(tools::LockTable::Hold{.transaction = of<tools::Agent>(), .mode = of<tools::LockMode>()}), tools::LockTable::Hold>);
static_assert(gives<decltype(tools::LockTable::Hold{of<tools::Agent>(), of<tools::LockMode>()}), tools::LockTable::Hold>);

// tools::LockTable::Item
static_assert(holds<decltype((of<tools::LockTable::Item&>().held)), std::vector<tools::LockTable::Hold>>);
static_assert(holds<decltype((of<tools::LockTable::Item&>().waiting)), std::deque<tools::LockRequest>>);
static_assert(gives<decltype(tools::LockTable::Item{.held = of<std::vector<tools::LockTable::Hold>>(), .waiting = of<std::deque<tools::LockRequest>>()}), tools::LockTable::Item>);
static_assert(gives<decltype(tools::LockTable::Item{of<std::vector<tools::LockTable::Hold>>(), of<std::deque<tools::LockRequest>>()}), tools::LockTable::Item>);

// tools::LockTable::Open
static_assert(holds<decltype((of<tools::LockTable::Open&>().around)), unsigned long>);
static_assert(holds<decltype((of<tools::LockTable::Open&>().is_kept)), bool>);
static_assert(holds<decltype((of<tools::LockTable::Open&>().items)), std::set<std::string>>);
static_assert(gives<decltype(tools::LockTable::Open{.around = of<unsigned long>(), .is_kept = of<bool>(), .items = of<std::set<std::string>>()}), tools::LockTable::Open>);
static_assert(gives<decltype(tools::LockTable::Open{of<unsigned long>(), of<bool>(), of<std::set<std::string>>()}), tools::LockTable::Open>);
static_assert(gives<decltype(of<const tools::LockTable&>().items()), const std::map<std::string, tools::LockTable::Item> &>);
static_assert(gives<decltype(of<const tools::LockTable&>().open()), const std::map<tools::Agent, tools::LockTable::Open> &>);
static_assert(gives<decltype(of<const tools::LockTable&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::LockTable&>().decode(of<ByteView>())), std::expected<void, Error>>);

// tools::RestartStep
static_assert(static_cast<long>(tools::RestartStep::Kind::kRejoins) == 0);
static_assert(static_cast<long>(tools::RestartStep::Kind::kBegins) == 1);
static_assert(static_cast<long>(tools::RestartStep::Kind::kWaits) == 2);
static_assert(static_cast<long>(tools::RestartStep::Kind::kRestarts) == 3);
static_assert(static_cast<long>(tools::RestartStep::Kind::kOverride) == 4);
static_assert(holds<decltype((of<tools::RestartStep&>().kind)), tools::RestartStep::Kind>);
static_assert(holds<decltype((of<tools::RestartStep&>().why)), std::string>);
static_assert(holds<decltype((of<tools::RestartStep&>().missing)), std::vector<SiteId>>);
static_assert(holds<decltype((of<tools::RestartStep&>().by_operator)), bool>);
static_assert(gives<decltype(tools::RestartStep{.kind = of<tools::RestartStep::Kind>(), .why = of<std::string>(), .missing = of<std::vector<SiteId>>(), .by_operator = of<bool>()}), tools::RestartStep>);
static_assert(gives<decltype(tools::RestartStep{of<tools::RestartStep::Kind>(), of<std::string>(), of<std::vector<SiteId>>(), of<bool>()}), tools::RestartStep>);

// tools::RestartOverride
static_assert(holds<decltype((of<tools::RestartOverride&>().who_and_why)), std::string>);
static_assert(holds<decltype((of<tools::RestartOverride&>().without)), std::vector<SiteId>>);
static_assert(holds<decltype((of<tools::RestartOverride&>().version)), unsigned long>);
static_assert(gives<decltype(tools::RestartOverride{.who_and_why = of<std::string>(), .without = of<std::vector<SiteId>>(), .version = of<unsigned long>()}), tools::RestartOverride>);
static_assert(gives<decltype(tools::RestartOverride{of<std::string>(), of<std::vector<SiteId>>(), of<unsigned long>()}), tools::RestartOverride>);

// tools::LoggedVersion
static_assert(holds<decltype((of<tools::LoggedVersion&>().states)), std::vector<std::pair<std::string, Bytes>>>);
static_assert(holds<decltype((of<tools::LoggedVersion&>().updates)), std::vector<client::Delivery>>);
static_assert(gives<decltype(tools::LoggedVersion{.states = of<std::vector<std::pair<std::string, Bytes>>>(), .updates = of<std::vector<client::Delivery>>()}), tools::LoggedVersion>);
static_assert(gives<decltype(tools::LoggedVersion{of<std::vector<std::pair<std::string, Bytes>>>(), of<std::vector<client::Delivery>>()}), tools::LoggedVersion>);

// tools::LoggedGroup

// tools::LoggedGroup::Options
static_assert(holds<decltype((of<tools::LoggedGroup::Options&>().logged)), std::vector<tools::Domain>>);
static_assert(holds<decltype((of<tools::LoggedGroup::Options&>().others)), std::vector<tools::Domain>>);
static_assert(holds<decltype((of<tools::LoggedGroup::Options&>().entries)), Bytes>);
static_assert(holds<decltype((of<tools::LoggedGroup::Options&>().checkpoint_after_bytes)), unsigned long>);
static_assert(holds<decltype((of<tools::LoggedGroup::Options&>().manual)), bool>);
static_assert(gives<decltype(tools::LoggedGroup::Options{.logged = of<std::vector<tools::Domain>>(), .others = of<std::vector<tools::Domain>>(), .entries = of<Bytes>(), .checkpoint_after_bytes = of<unsigned long>(), .manual = of<bool>()}), tools::LoggedGroup::Options>);
static_assert(gives<decltype(tools::LoggedGroup::Options{of<std::vector<tools::Domain>>(), of<std::vector<tools::Domain>>(), of<Bytes>(), of<unsigned long>(), of<bool>()}), tools::LoggedGroup::Options>);
static_assert(std::is_constructible_v<tools::LoggedGroup, client::Process &, tools::LoggedGroup::Options>);
static_assert(gives<decltype(of<tools::LoggedGroup&>().join(of<std::string>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<tools::LoggedGroup&>().join(of<std::string>(), of<Bytes>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<tools::LoggedGroup&>().checkpoint()), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<tools::LoggedGroup&>().go_on_without(of<std::string>())), void>);
static_assert(gives<decltype(of<const tools::LoggedGroup&>().as_of(of<unsigned long>())), task::Task<std::expected<tools::LoggedVersion, Error>>>);
static_assert(gives<decltype(of<const tools::LoggedGroup&>().version()), unsigned long>);
static_assert(gives<decltype(of<const tools::LoggedGroup&>().overrides()), const std::vector<tools::RestartOverride> &>);
static_assert(holds<decltype((of<tools::LoggedGroup&>().on_step)), std::function<void (const tools::RestartStep &)>>);

// tools::Migration
static_assert(std::is_same_v<tools::Migration::Finish, std::function<task::Task<void> (GroupId)>>);
static_assert(std::is_constructible_v<tools::Migration, client::Process &>);
static_assert(std::is_constructible_v<tools::Migration, client::Process &, std::function<task::Task<void> (GroupId)>>);
static_assert(gives<decltype(of<tools::Migration&>().take_place_of(of<ProcessId>(), of<tools::StateTransfer &>(), of<std::string>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<tools::Migration&>().take_place_of(of<ProcessId>(), of<tools::StateTransfer &>(), of<std::string>(), of<Bytes>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(of<tools::Migration&>().take_place_of(of<ProcessId>(), of<tools::StateTransfer &>(), of<std::string>(), of<Bytes>(), of<Duration>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(static_cast<long>(tools::Happening::kProcessGone) == 0);
static_assert(static_cast<long>(tools::Happening::kSiteGone) == 1);
static_assert(static_cast<long>(tools::Happening::kSiteUp) == 2);
static_assert(static_cast<long>(tools::Happening::kMemberJoined) == 3);
static_assert(static_cast<long>(tools::Happening::kMemberGone) == 4);
static_assert(static_cast<long>(tools::Happening::kGroupGone) == 5);

// tools::Event
static_assert(holds<decltype((of<tools::Event&>().what)), tools::Happening>);
static_assert(holds<decltype((of<tools::Event&>().site)), SiteLife>);
static_assert(holds<decltype((of<tools::Event&>().process)), ProcessId>);
static_assert(holds<decltype((of<tools::Event&>().group)), GroupId>);
static_assert(holds<decltype((of<tools::Event&>().why)), std::string>);
static_assert(gives<decltype(tools::Event{.what = of<tools::Happening>(), .site = of<SiteLife>(), .process = of<ProcessId>(), .group = of<GroupId>(), .why = of<std::string>()}), tools::Event>);
static_assert(gives<decltype(tools::Event{of<tools::Happening>(), of<SiteLife>(), of<ProcessId>(), of<GroupId>(), of<std::string>()}), tools::Event>);
static_assert(gives<decltype(tools::on_events(of<client::Process &>(), of<std::function<void (const tools::Event &)>>())), std::shared_ptr<void>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<ProcessId>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<ProcessId>(), of<Duration>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<SiteLife>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<SiteLife>(), of<Duration>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<GroupId>(), of<ProcessId>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<GroupId>(), of<ProcessId>(), of<Duration>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<wire::GroupView>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_gone(of<client::Process &>(), of<wire::GroupView>(), of<Duration>())), task::Task<std::expected<tools::Event, Error>>>);
static_assert(gives<decltype(tools::until_up(of<client::Process &>(), of<SiteId>())), task::Task<std::expected<SiteLife, Error>>>);
static_assert(gives<decltype(tools::until_up(of<client::Process &>(), of<SiteId>(), of<Duration>())), task::Task<std::expected<SiteLife, Error>>>);
static_assert(gives<decltype(tools::until_up(of<client::Process &>(), of<std::string>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(tools::until_up(of<client::Process &>(), of<std::string>(), of<Duration>())), task::Task<std::expected<wire::GroupView, Error>>>);
static_assert(gives<decltype(tools::kNewsGroup), const char *const>);
static_assert(gives<decltype(tools::kNewsLost), const char *const>);

// tools::NewsItem
static_assert(holds<decltype((of<tools::NewsItem&>().number)), unsigned long>);
static_assert(holds<decltype((of<tools::NewsItem&>().posted)), WallTime>);
static_assert(holds<decltype((of<tools::NewsItem&>().poster)), ProcessId>);
static_assert(holds<decltype((of<tools::NewsItem&>().subject)), std::string>);
static_assert(holds<decltype((of<tools::NewsItem&>().body)), wire::Message>);
static_assert(holds<decltype((of<tools::NewsItem&>().missed)), unsigned long>);
static_assert(gives<decltype(tools::NewsItem{.number = of<unsigned long>(), .posted = of<WallTime>(), .poster = of<ProcessId>(), .subject = of<std::string>(), .body = of<wire::Message>(), .missed = of<unsigned long>()}), tools::NewsItem>);
static_assert(gives<decltype(tools::NewsItem{of<unsigned long>(), of<WallTime>(), of<ProcessId>(), of<std::string>(), of<wire::Message>(), of<unsigned long>()}), tools::NewsItem>);
static_assert(gives<decltype(tools::use_news_of(of<client::Process &>(), of<std::string>())), void>);
static_assert(gives<decltype(tools::post_news(of<client::Process &>(), of<std::string>(), of<wire::Message>(), of<WallTime>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::queued_postings(of<client::Process &>())), unsigned long>);

// tools::NewsOptions
static_assert(holds<decltype((of<tools::NewsOptions&>().is_batched)), bool>);
static_assert(holds<decltype((of<tools::NewsOptions&>().after)), std::optional<unsigned long>>);
static_assert(holds<decltype((of<tools::NewsOptions&>().group)), GroupId>);
static_assert(gives<decltype(tools::NewsOptions{.is_batched = of<bool>(), .after = of<std::optional<unsigned long>>(), .group = of<GroupId>()}), tools::NewsOptions>);
static_assert(gives<decltype(tools::NewsOptions{of<bool>(), of<std::optional<unsigned long>>(), of<GroupId>()}), tools::NewsOptions>);

// tools::NewsSubscription
static_assert(std::is_constructible_v<tools::NewsSubscription, client::Process &, std::string, unsigned int, std::function<void (const tools::NewsItem &)>>);
static_assert(std::is_constructible_v<tools::NewsSubscription, client::Process &, std::string, unsigned int, tools::NewsOptions, std::function<void (const tools::NewsItem &)>>);
static_assert(gives<decltype(of<tools::NewsSubscription&>().enrol()), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<const tools::NewsSubscription&>().last()), unsigned long>);

// tools::NewsBoard

// tools::NewsBoard::Posting
static_assert(holds<decltype((of<tools::NewsBoard::Posting&>().number)), unsigned long>);
static_assert(holds<decltype((of<tools::NewsBoard::Posting&>().posted_ns)), long>);
static_assert(holds<decltype((of<tools::NewsBoard::Posting&>().poster)), ProcessId>);
static_assert(holds<decltype((of<tools::NewsBoard::Posting&>().subject)), std::string>);
static_assert(holds<decltype((of<tools::NewsBoard::Posting&>().body)), Bytes>);
static_assert(gives<decltype(tools::NewsBoard::Posting{.number = of<unsigned long>(), .posted_ns = of<long>(), .poster = of<ProcessId>(), .subject = of<std::string>(), .body = of<Bytes>()}), tools::NewsBoard::Posting>);
static_assert(gives<decltype(tools::NewsBoard::Posting{of<unsigned long>(), of<long>(), of<ProcessId>(), of<std::string>(), of<Bytes>()}), tools::NewsBoard::Posting>);
static_assert(std::is_same_v<tools::NewsBoard::Key, std::pair<ProcessId, unsigned long>>);

// tools::NewsBoard::Subscription
static_assert(holds<decltype((of<tools::NewsBoard::Subscription&>().pattern)), std::string>);
static_assert(holds<decltype((of<tools::NewsBoard::Subscription&>().acknowledged)), unsigned long>);
static_assert(gives<decltype(tools::NewsBoard::Subscription{.pattern = of<std::string>(), .acknowledged = of<unsigned long>()}), tools::NewsBoard::Subscription>);
static_assert(gives<decltype(tools::NewsBoard::Subscription{of<std::string>(), of<unsigned long>()}), tools::NewsBoard::Subscription>);
static_assert(gives<decltype(of<tools::NewsBoard&>().post(of<tools::NewsBoard::Posting>())), std::expected<unsigned long, Error>>);
static_assert(gives<decltype(of<tools::NewsBoard&>().subscribe(of<std::pair<ProcessId, unsigned long>>(), of<std::string>(), of<unsigned long>())), std::expected<unsigned long, Error>>);
static_assert(gives<decltype(of<tools::NewsBoard&>().unsubscribe(of<std::pair<ProcessId, unsigned long>>())), void>);
static_assert(gives<decltype(of<tools::NewsBoard&>().remove_subscribers(of<const std::function<bool (ProcessId)> &>())), void>);
static_assert(gives<decltype(of<tools::NewsBoard&>().acknowledge(of<std::pair<ProcessId, unsigned long>>(), of<unsigned long>())), void>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().last_number()), unsigned long>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().postings()), const std::deque<tools::NewsBoard::Posting> &>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().subscriptions()), const std::map<std::pair<ProcessId, unsigned long>, tools::NewsBoard::Subscription> &>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().next_after(of<unsigned long>(), of<const std::string &>())), const tools::NewsBoard::Posting *>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().count_between(of<unsigned long>(), of<unsigned long>(), of<const std::string &>())), unsigned long>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().dropped_after(of<unsigned long>())), unsigned long>);
static_assert(gives<decltype(of<const tools::NewsBoard&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::NewsBoard&>().decode(of<ByteView>())), std::expected<void, Error>>);

// tools::NewsDesk
static_assert(std::is_constructible_v<tools::NewsDesk, client::Process &>);
static_assert(std::is_constructible_v<tools::NewsDesk, client::Process &, std::function<void (std::string_view)>>);
static_assert(gives<decltype(of<tools::NewsDesk&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<const tools::NewsDesk&>().board()), const tools::NewsBoard &>);
static_assert(gives<decltype(of<const tools::NewsDesk&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::NewsDesk&>().decode_state(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::news_protocol::kPostEntry), const unsigned char>);
static_assert(gives<decltype(tools::news_protocol::kSubscribeEntry), const unsigned char>);
static_assert(gives<decltype(tools::news_protocol::kUnsubscribeEntry), const unsigned char>);
static_assert(gives<decltype(tools::news_protocol::kAcknowledgeEntry), const unsigned char>);
static_assert(gives<decltype(tools::news_protocol::kReadEntry), const unsigned char>);
static_assert(gives<decltype(tools::news_protocol::kItemEntry), const unsigned char>);
static_assert(gives<decltype(tools::news_protocol::kAcknowledgeEvery), const unsigned long>);
static_assert(gives<decltype(tools::news_protocol::kBackIssues), const unsigned long>);
static_assert(gives<decltype(tools::news_protocol::kSubjectBytes), const unsigned long>);
static_assert(gives<decltype(tools::news_protocol::kBodyBytes), const unsigned long>);
static_assert(gives<decltype(tools::news_protocol::kSubscriptions), const unsigned long>);
static_assert(gives<decltype(tools::news_protocol::matches(of<std::string_view>(), of<std::string_view>())), bool>);
static_assert(gives<decltype(tools::news_protocol::digest_of(of<std::string_view>(), of<ByteView>())), unsigned long>);
static_assert(gives<decltype(tools::pick_coordinator(of<ProcessId>(), of<const std::vector<ProcessId> &>())), ProcessId>);

// tools::PendingRequest
static_assert(holds<decltype((of<tools::PendingRequest&>().request)), client::Delivery>);
static_assert(holds<decltype((of<tools::PendingRequest&>().participants)), std::vector<ProcessId>>);
static_assert(holds<decltype((of<tools::PendingRequest&>().coordinator)), ProcessId>);
static_assert(holds<decltype((of<tools::PendingRequest&>().takeovers)), unsigned int>);
static_assert(holds<decltype((of<tools::PendingRequest&>().failed)), ProcessId>);
static_assert(gives<decltype(tools::PendingRequest{.request = of<client::Delivery>(), .participants = of<std::vector<ProcessId>>(), .coordinator = of<ProcessId>(), .takeovers = of<unsigned int>(), .failed = of<ProcessId>()}), tools::PendingRequest>);
static_assert(gives<decltype(tools::PendingRequest{of<client::Delivery>(), of<std::vector<ProcessId>>(), of<ProcessId>(), of<unsigned int>(), of<ProcessId>()}), tools::PendingRequest>);

// tools::Takeover
static_assert(holds<decltype((of<tools::Takeover&>().request)), wire::MessageId>);
static_assert(holds<decltype((of<tools::Takeover&>().failed)), ProcessId>);
static_assert(holds<decltype((of<tools::Takeover&>().successor)), ProcessId>);
static_assert(gives<decltype(tools::Takeover{.request = of<wire::MessageId>(), .failed = of<ProcessId>(), .successor = of<ProcessId>()}), tools::Takeover>);
static_assert(gives<decltype(tools::Takeover{of<wire::MessageId>(), of<ProcessId>(), of<ProcessId>()}), tools::Takeover>);

// tools::PendingRequests
static_assert(std::is_constructible_v<tools::PendingRequests>);
static_assert(std::is_constructible_v<tools::PendingRequests, tools::Affinity>);
static_assert(gives<decltype(of<tools::PendingRequests&>().add(of<client::Delivery>())), const tools::PendingRequest &>);
static_assert(gives<decltype(of<const tools::PendingRequests&>().find(of<const wire::MessageId &>())), const tools::PendingRequest *>);
static_assert(gives<decltype(of<tools::PendingRequests&>().finish(of<const wire::MessageId &>())), std::optional<tools::PendingRequest>>);
static_assert(gives<decltype(of<tools::PendingRequests&>().on_view(of<const std::vector<ProcessId> &>())), std::vector<tools::Takeover>>);
static_assert(gives<decltype(of<const tools::PendingRequests&>().size()), unsigned long>);
static_assert(gives<decltype(of<const tools::PendingRequests&>().all()), const std::map<wire::MessageId, tools::PendingRequest> &>);
static_assert(gives<decltype(of<tools::PendingRequests&>().clear()), void>);
static_assert(gives<decltype(of<const tools::PendingRequests&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::PendingRequests&>().decode(of<ByteView>())), std::expected<void, Error>>);

// tools::PlantClock
static_assert(gives<decltype(of<const tools::PlantClock&>().now()), WallTime>);

// tools::SiteClock
static_assert(std::is_constructible_v<tools::SiteClock, std::function<WallTime ()>>);
static_assert(gives<decltype(of<const tools::SiteClock&>().now()), WallTime>);
static_assert(gives<decltype(tools::plant_level(of<client::Process &>())), task::Task<unsigned int>>);
static_assert(gives<decltype(tools::plant_features(of<client::Process &>())), task::Task<FeatureSet>>);
static_assert(gives<decltype(tools::until_plant_has(of<client::Process &>(), of<Feature>())), task::Task<bool>>);

// tools::QuorumEntry
static_assert(std::is_constructible_v<tools::QuorumEntry, client::Process &, unsigned char, wire::Order, std::function<wire::Message (const client::Delivery &)>>);

// tools::QuorumOptions
static_assert(holds<decltype((of<tools::QuorumOptions&>().order)), wire::Order>);
static_assert(holds<decltype((of<tools::QuorumOptions&>().timeout)), Duration>);
static_assert(gives<decltype(tools::QuorumOptions{.order = of<wire::Order>(), .timeout = of<Duration>()}), tools::QuorumOptions>);
static_assert(gives<decltype(tools::QuorumOptions{of<wire::Order>(), of<Duration>()}), tools::QuorumOptions>);
static_assert(gives<decltype(tools::call_quorum(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<unsigned int>())), task::Task<std::expected<std::vector<tools::Reply>, Error>>>);
static_assert(gives<decltype(tools::call_quorum(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<unsigned int>(), of<tools::QuorumOptions>())), task::Task<std::expected<std::vector<tools::Reply>, Error>>>);
static_assert(gives<decltype(tools::call_all(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>())), task::Task<std::expected<std::vector<tools::Reply>, Error>>>);
static_assert(gives<decltype(tools::call_all(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<tools::QuorumOptions>())), task::Task<std::expected<std::vector<tools::Reply>, Error>>>);
static_assert(gives<decltype(tools::refusal(of<Errc>(), of<std::string_view>())), wire::Message>);
static_assert(gives<decltype(tools::refusal(of<const Error &>())), wire::Message>);
static_assert(gives<decltype(tools::outcome_of(of<std::expected<wire::Message, Error>>())), std::expected<wire::Message, Error>>);
static_assert(static_cast<long>(tools::UpdateMode::kOrdered) == 0);
static_assert(static_cast<long>(tools::UpdateMode::kAsynchronous) == 1);
static_assert(static_cast<long>(tools::UpdateMode::kGlobal) == 2);
static_assert(static_cast<long>(tools::UpdateMode::kDurable) == 3);

// tools::UpdateOptions
static_assert(holds<decltype((of<tools::UpdateOptions&>().timeout)), Duration>);
static_assert(holds<decltype((of<tools::UpdateOptions&>().on_timed_out)), std::function<void (const tools::Asker &)>>);
static_assert(holds<decltype((of<tools::UpdateOptions&>().grace)), Duration>);
static_assert(holds<decltype((of<tools::UpdateOptions&>().safety)), wire::Safety>);
static_assert(gives<decltype(tools::UpdateOptions{.timeout = of<Duration>(), .on_timed_out = of<std::function<void (const tools::Asker &)>>(), .grace = of<Duration>(), .safety = of<wire::Safety>()}), tools::UpdateOptions>);
static_assert(gives<decltype(tools::UpdateOptions{of<Duration>(), of<std::function<void (const tools::Asker &)>>(), of<Duration>(), of<wire::Safety>()}), tools::UpdateOptions>);

// tools::ReplicatedData

// tools::ReplicatedData::Options
static_assert(holds<decltype((of<tools::ReplicatedData::Options&>().update_entry)), unsigned char>);
static_assert(holds<decltype((of<tools::ReplicatedData::Options&>().read_entry)), unsigned char>);
static_assert(holds<decltype((of<tools::ReplicatedData::Options&>().mode)), tools::UpdateMode>);
static_assert(holds<decltype((of<tools::ReplicatedData::Options&>().apply)), std::function<std::optional<wire::Message> (const client::Delivery &)>>);
static_assert(holds<decltype((of<tools::ReplicatedData::Options&>().read)), std::function<wire::Message (const wire::Message &)>>);
static_assert(gives<decltype(tools::ReplicatedData::Options{.update_entry = of<unsigned char>(), .read_entry = of<unsigned char>(), .mode = of<tools::UpdateMode>(), .apply = of<std::function<std::optional<wire::Message> (const client::Delivery &)>>(), .read = of<std::function<wire::Message (const wire::Message &)>>()}), tools::ReplicatedData::Options>);
static_assert(gives<decltype(tools::ReplicatedData::Options{of<unsigned char>(), of<unsigned char>(), of<tools::UpdateMode>(), of<std::function<std::optional<wire::Message> (const client::Delivery &)>>(), of<std::function<wire::Message (const wire::Message &)>>()}), tools::ReplicatedData::Options>);
static_assert(std::is_constructible_v<tools::ReplicatedData, client::Process &, tools::ReplicatedData::Options>);
static_assert(gives<decltype(of<tools::ReplicatedData&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<const tools::ReplicatedData&>().group()), GroupId>);
static_assert(gives<decltype(of<tools::ReplicatedData&>().update(of<wire::Message>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(of<tools::ReplicatedData&>().update(of<wire::Message>(), of<tools::UpdateOptions>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(of<tools::ReplicatedData&>().read(of<wire::Message>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(of<tools::ReplicatedData&>().answer(of<const tools::Asker &>(), of<const wire::Message &>())), void>);
static_assert(gives<decltype(of<tools::ReplicatedData&>().decline(of<const tools::Asker &>())), void>);
static_assert(gives<decltype(tools::update_data(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::update_data(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<tools::UpdateMode>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::update_data(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>(), of<tools::UpdateMode>(), of<tools::UpdateOptions>())), task::Task<std::expected<wire::Message, Error>>>);
static_assert(gives<decltype(tools::read_data(of<client::Process &>(), of<GroupId>(), of<unsigned char>(), of<wire::Message>())), task::Task<std::expected<wire::Message, Error>>>);

// tools::ScheduledAction
static_assert(holds<decltype((of<tools::ScheduledAction&>().number)), unsigned long>);
static_assert(holds<decltype((of<tools::ScheduledAction&>().at)), WallTime>);
static_assert(holds<decltype((of<tools::ScheduledAction&>().what)), wire::Message>);
static_assert(holds<decltype((of<tools::ScheduledAction&>().scheduled_by)), ProcessId>);
static_assert(gives<decltype(tools::ScheduledAction{.number = of<unsigned long>(), .at = of<WallTime>(), .what = of<wire::Message>(), .scheduled_by = of<ProcessId>()}), tools::ScheduledAction>);
static_assert(gives<decltype(tools::ScheduledAction{of<unsigned long>(), of<WallTime>(), of<wire::Message>(), of<ProcessId>()}), tools::ScheduledAction>);
static_assert(gives<decltype(tools::kDuePatience), const Duration>);

// tools::ScheduledActions

// tools::ScheduledActions::Entries
static_assert(holds<decltype((of<tools::ScheduledActions::Entries&>().schedule)), unsigned char>);
static_assert(holds<decltype((of<tools::ScheduledActions::Entries&>().due)), unsigned char>);
static_assert(gives<decltype(tools::ScheduledActions::Entries{.schedule = of<unsigned char>(), .due = of<unsigned char>()}), tools::ScheduledActions::Entries>);
static_assert(gives<decltype(tools::ScheduledActions::Entries{of<unsigned char>(), of<unsigned char>()}), tools::ScheduledActions::Entries>);
static_assert(std::is_constructible_v<tools::ScheduledActions, client::Process &, tools::ScheduledActions::Entries, const tools::PlantClock &, std::function<void (const tools::ScheduledAction &)>>);
static_assert(gives<decltype(of<tools::ScheduledActions&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<tools::ScheduledActions&>().schedule(of<WallTime>(), of<wire::Message>())), task::Task<std::expected<unsigned long, Error>>>);
static_assert(gives<decltype(of<tools::ScheduledActions&>().cancel(of<unsigned long>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<const tools::ScheduledActions&>().agenda()), const std::map<unsigned long, tools::ScheduledAction> &>);
static_assert(gives<decltype(of<const tools::ScheduledActions&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::ScheduledActions&>().decode_state(of<ByteView>())), std::expected<void, Error>>);

// tools::SemaphoreRequest
static_assert(holds<decltype((of<tools::SemaphoreRequest&>().asker)), tools::Asker>);
static_assert(holds<decltype((of<tools::SemaphoreRequest&>().agent)), unsigned long>);
static_assert(holds<decltype((of<tools::SemaphoreRequest&>().kept_on_failure)), bool>);
static_assert(holds<decltype((of<tools::SemaphoreRequest&>().ordinal)), unsigned long>);
static_assert(gives<decltype(tools::SemaphoreRequest{.asker = of<tools::Asker>(), .agent = of<unsigned long>(), .kept_on_failure = of<bool>(), .ordinal = of<unsigned long>()}), tools::SemaphoreRequest>);
static_assert(gives<decltype(tools::SemaphoreRequest{of<tools::Asker>(), of<unsigned long>(), of<bool>(), of<unsigned long>()}), tools::SemaphoreRequest>);

// tools::SemaphoreGrant
static_assert(holds<decltype((of<tools::SemaphoreGrant&>().semaphore)), std::string>);
static_assert(holds<decltype((of<tools::SemaphoreGrant&>().request)), tools::SemaphoreRequest>);
static_assert(holds<decltype((of<tools::SemaphoreGrant&>().failed)), ProcessId>);
static_assert(gives<decltype(tools::SemaphoreGrant{.semaphore = of<std::string>(), .request = of<tools::SemaphoreRequest>(), .failed = of<ProcessId>()}), tools::SemaphoreGrant>);
static_assert(gives<decltype(tools::SemaphoreGrant{of<std::string>(), of<tools::SemaphoreRequest>(), of<ProcessId>()}), tools::SemaphoreGrant>);

// tools::SemaphoreTable
static_assert(std::is_same_v<tools::SemaphoreTable::Grants, std::vector<tools::SemaphoreGrant>>);
static_assert(gives<decltype(of<tools::SemaphoreTable&>().define(of<const std::string &>(), of<unsigned int>())), std::expected<std::vector<tools::SemaphoreGrant>, Error>>);
static_assert(gives<decltype(of<tools::SemaphoreTable&>().acquire(of<const std::string &>(), of<tools::SemaphoreRequest>())), std::expected<std::vector<tools::SemaphoreGrant>, Error>>);
static_assert(gives<decltype(of<tools::SemaphoreTable&>().end(of<const wire::MessageId &>())), std::vector<tools::SemaphoreGrant>>);
static_assert(gives<decltype(of<tools::SemaphoreTable&>().depart(of<ProcessId>())), std::vector<tools::SemaphoreGrant>>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().processes()), std::vector<ProcessId>>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().find(of<const wire::MessageId &>())), const tools::SemaphoreRequest *>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().find(of<const tools::Asker &>())), const tools::SemaphoreRequest *>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().holds(of<const wire::MessageId &>())), bool>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().is_orphan(of<const wire::MessageId &>())), bool>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().name_of(of<const wire::MessageId &>())), const std::string *>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().freed_by(of<ProcessId>())), std::vector<wire::MessageId>>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().deadlocks()), std::vector<std::vector<tools::DeadlockStep>>>);

// tools::SemaphoreTable::Holding
static_assert(holds<decltype((of<tools::SemaphoreTable::Holding&>().request)), tools::SemaphoreRequest>);
static_assert(holds<decltype((of<tools::SemaphoreTable::Holding&>().is_orphan)), bool>);
static_assert(gives<decltype(tools::SemaphoreTable::Holding{.request = of<tools::SemaphoreRequest>(), .is_orphan = of<bool>()}), tools::SemaphoreTable::Holding>);
static_assert(gives<decltype(tools::SemaphoreTable::Holding{of<tools::SemaphoreRequest>(), of<bool>()}), tools::SemaphoreTable::Holding>);

// tools::SemaphoreTable::Semaphore
static_assert(holds<decltype((of<tools::SemaphoreTable::Semaphore&>().units)), unsigned int>);
static_assert(holds<decltype((of<tools::SemaphoreTable::Semaphore&>().held)), std::vector<tools::SemaphoreTable::Holding>>);
static_assert(holds<decltype((of<tools::SemaphoreTable::Semaphore&>().waiting)), std::deque<tools::SemaphoreRequest>>);
static_assert(gives<decltype(tools::SemaphoreTable::Semaphore{.units = of<unsigned int>(), .held = of<std::vector<tools::SemaphoreTable::Holding>>(), .waiting = of<std::deque<tools::SemaphoreRequest>>()}), tools::SemaphoreTable::Semaphore>);
static_assert(gives<decltype(tools::SemaphoreTable::Semaphore{of<unsigned int>(), of<std::vector<tools::SemaphoreTable::Holding>>(), of<std::deque<tools::SemaphoreRequest>>()}), tools::SemaphoreTable::Semaphore>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().semaphores()), const std::map<std::string, tools::SemaphoreTable::Semaphore> &>);
static_assert(gives<decltype(of<const tools::SemaphoreTable&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::SemaphoreTable&>().decode(of<ByteView>())), std::expected<void, Error>>);

// tools::SemaphoreEntries
static_assert(holds<decltype((of<tools::SemaphoreEntries&>().acquire)), unsigned char>);
static_assert(holds<decltype((of<tools::SemaphoreEntries&>().release)), unsigned char>);
static_assert(holds<decltype((of<tools::SemaphoreEntries&>().define)), unsigned char>);
static_assert(gives<decltype(tools::SemaphoreEntries{.acquire = of<unsigned char>(), .release = of<unsigned char>(), .define = of<unsigned char>()}), tools::SemaphoreEntries>);
static_assert(gives<decltype(tools::SemaphoreEntries{of<unsigned char>(), of<unsigned char>(), of<unsigned char>()}), tools::SemaphoreEntries>);

// tools::AcquireOptions
static_assert(holds<decltype((of<tools::AcquireOptions&>().agent)), unsigned long>);
static_assert(holds<decltype((of<tools::AcquireOptions&>().kept_on_failure)), bool>);
static_assert(holds<decltype((of<tools::AcquireOptions&>().timeout)), Duration>);
static_assert(gives<decltype(tools::AcquireOptions{.agent = of<unsigned long>(), .kept_on_failure = of<bool>(), .timeout = of<Duration>()}), tools::AcquireOptions>);
static_assert(gives<decltype(tools::AcquireOptions{of<unsigned long>(), of<bool>(), of<Duration>()}), tools::AcquireOptions>);

// tools::SemaphoreHold
static_assert(std::is_constructible_v<tools::SemaphoreHold, client::Process &, GroupId, tools::SemaphoreEntries, wire::MessageId>);
static_assert(std::is_constructible_v<tools::SemaphoreHold, tools::SemaphoreHold &&>);
static_assert(gives<decltype(of<tools::SemaphoreHold&>().release()), void>);
static_assert(gives<decltype(of<const tools::SemaphoreHold&>().request()), const wire::MessageId &>);

// tools::Semaphores
static_assert(std::is_constructible_v<tools::Semaphores, client::Process &, tools::SemaphoreEntries>);
static_assert(gives<decltype(of<tools::Semaphores&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<tools::Semaphores&>().define(of<std::string>(), of<unsigned int>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<tools::Semaphores&>().acquire(of<std::string>())), task::Task<std::expected<tools::SemaphoreHold, Error>>>);
static_assert(gives<decltype(of<tools::Semaphores&>().acquire(of<std::string>(), of<tools::AcquireOptions>())), task::Task<std::expected<tools::SemaphoreHold, Error>>>);
static_assert(gives<decltype(of<const tools::Semaphores&>().table()), const tools::SemaphoreTable &>);
static_assert(gives<decltype(of<const tools::Semaphores&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::Semaphores&>().decode_state(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::acquire_semaphore(of<client::Process &>(), of<GroupId>(), of<tools::SemaphoreEntries>(), of<std::string>())), task::Task<std::expected<tools::SemaphoreHold, Error>>>);
static_assert(gives<decltype(tools::acquire_semaphore(of<client::Process &>(), of<GroupId>(), of<tools::SemaphoreEntries>(), of<std::string>(), of<tools::AcquireOptions>())), task::Task<std::expected<tools::SemaphoreHold, Error>>>);
static_assert(gives<decltype(tools::define_semaphore(of<client::Process &>(), of<GroupId>(), of<tools::SemaphoreEntries>(), of<std::string>(), of<unsigned int>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(tools::release_orphan(of<client::Process &>(), of<GroupId>(), of<tools::SemaphoreEntries>(), of<const wire::MessageId &>())), std::expected<void, Error>>);
static_assert(gives<decltype(tools::define_subgroup(of<tools::Configuration &>(), of<std::string>(), of<std::vector<ProcessId>>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(tools::subgroup(of<const tools::Configuration &>(), of<const wire::GroupView &>(), of<const std::string &>())), std::expected<wire::Destinations, Error>>);

// tools::TransactionStore

// tools::TransactionStore::Item
static_assert(holds<decltype((of<tools::TransactionStore::Item&>().value)), Bytes>);
static_assert(holds<decltype((of<tools::TransactionStore::Item&>().version)), unsigned long>);
static_assert(gives<decltype(tools::TransactionStore::Item{.value = of<Bytes>(), .version = of<unsigned long>()}), tools::TransactionStore::Item>);
static_assert(gives<decltype(tools::TransactionStore::Item{of<Bytes>(), of<unsigned long>()}), tools::TransactionStore::Item>);
static_assert(gives<decltype(of<tools::TransactionStore&>().commit(of<const tools::TransactionRecord &>())), std::expected<void, Error>>);

// tools::TransactionStore::Promise
static_assert(holds<decltype((of<tools::TransactionStore::Promise&>().record)), tools::TransactionRecord>);
static_assert(holds<decltype((of<tools::TransactionStore::Promise&>().decides)), tools::JointGroup>);
static_assert(gives<decltype(tools::TransactionStore::Promise{.record = of<tools::TransactionRecord>(), .decides = of<tools::JointGroup>()}), tools::TransactionStore::Promise>);
static_assert(gives<decltype(tools::TransactionStore::Promise{of<tools::TransactionRecord>(), of<tools::JointGroup>()}), tools::TransactionStore::Promise>);
static_assert(gives<decltype(of<tools::TransactionStore&>().prepare(of<const tools::Agent &>(), of<tools::TransactionStore::Promise>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<tools::TransactionStore&>().end(of<const tools::Agent &>(), of<bool>())), void>);
static_assert(gives<decltype(of<const tools::TransactionStore&>().in_doubt()), const std::map<tools::Agent, tools::TransactionStore::Promise> &>);
static_assert(gives<decltype(of<const tools::TransactionStore&>().find(of<const std::string &>())), const tools::TransactionStore::Item *>);
static_assert(gives<decltype(of<const tools::TransactionStore&>().items()), const std::map<std::string, tools::TransactionStore::Item> &>);
static_assert(gives<decltype(of<const tools::TransactionStore&>().commits()), unsigned long>);
static_assert(gives<decltype(of<const tools::TransactionStore&>().digest()), unsigned long>);
static_assert(gives<decltype(of<const tools::TransactionStore&>().encode()), Bytes>);
static_assert(gives<decltype(of<tools::TransactionStore&>().decode(of<ByteView>())), std::expected<void, Error>>);

// tools::TransactionEntries
static_assert(holds<decltype((of<tools::TransactionEntries&>().lock)), unsigned char>);
static_assert(holds<decltype((of<tools::TransactionEntries&>().commit)), unsigned char>);
static_assert(holds<decltype((of<tools::TransactionEntries&>().durable)), bool>);
static_assert(gives<decltype(tools::TransactionEntries{.lock = of<unsigned char>(), .commit = of<unsigned char>(), .durable = of<bool>()}), tools::TransactionEntries>);
static_assert(gives<decltype(tools::TransactionEntries{of<unsigned char>(), of<unsigned char>(), of<bool>()}), tools::TransactionEntries>);

// tools::TransactionOptions
static_assert(holds<decltype((of<tools::TransactionOptions&>().lock_timeout)), Duration>);
static_assert(gives<decltype(tools::TransactionOptions{.lock_timeout = of<Duration>()}), tools::TransactionOptions>);
static_assert(gives<decltype(tools::TransactionOptions{of<Duration>()}), tools::TransactionOptions>);

// tools::Transaction
static_assert(std::is_constructible_v<tools::Transaction, std::shared_ptr<tools::Transaction::Scope>>);
static_assert(std::is_constructible_v<tools::Transaction, tools::Transaction &&>);
static_assert(gives<decltype(of<tools::Transaction&>().read(of<std::string>())), task::Task<std::expected<std::optional<Bytes>, Error>>>);
static_assert(gives<decltype(of<tools::Transaction&>().read(of<std::string>(), of<tools::LockMode>())), task::Task<std::expected<std::optional<Bytes>, Error>>>);
static_assert(gives<decltype(of<tools::Transaction&>().write(of<std::string>(), of<Bytes>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<tools::Transaction&>().erase(of<std::string>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<tools::Transaction&>().begin()), std::expected<tools::Transaction, Error>>);
static_assert(gives<decltype(of<tools::Transaction&>().commit()), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(of<tools::Transaction&>().abort()), void>);
static_assert(gives<decltype(of<const tools::Transaction&>().number()), unsigned long>);

// tools::Transactions
static_assert(std::is_constructible_v<tools::Transactions, client::Process &, tools::TransactionEntries>);
static_assert(gives<decltype(of<tools::Transactions&>().attach(of<GroupId>())), void>);
static_assert(gives<decltype(of<tools::Transactions&>().begin()), tools::Transaction>);
static_assert(gives<decltype(of<tools::Transactions&>().begin(of<tools::TransactionOptions>())), tools::Transaction>);
static_assert(gives<decltype(of<const tools::Transactions&>().is_settled()), bool>);
static_assert(gives<decltype(of<const tools::Transactions&>().store()), const tools::TransactionStore &>);
static_assert(gives<decltype(of<const tools::Transactions&>().locks()), const tools::LockTable &>);
static_assert(gives<decltype(of<const tools::Transactions&>().encode_state()), Bytes>);
static_assert(gives<decltype(of<tools::Transactions&>().decode_state(of<ByteView>())), std::expected<void, Error>>);
static_assert(gives<decltype(of<tools::Transactions&>().logged_domain()), tools::Domain>);
static_assert(gives<decltype(of<tools::Transactions&>().locks_domain()), tools::Domain>);
static_assert(gives<decltype(tools::begin_transaction(of<client::Process &>(), of<GroupId>(), of<tools::TransactionEntries>())), tools::Transaction>);
static_assert(gives<decltype(tools::begin_transaction(of<client::Process &>(), of<GroupId>(), of<tools::TransactionEntries>(), of<tools::TransactionOptions>())), tools::Transaction>);
static_assert(gives<decltype(tools::commit_together(of<std::vector<tools::Transaction>>())), task::Task<std::expected<void, Error>>>);
static_assert(gives<decltype(tools::end_in_doubt(of<client::Process &>(), of<wire::GroupView>(), of<tools::TransactionEntries>(), of<tools::Agent>(), of<bool>(), of<std::string>())), task::Task<std::expected<void, Error>>>);

// wire::HistoryRecord
static_assert(holds<decltype((of<wire::HistoryRecord&>().kind)), wire::HistoryKind>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().time_ns)), long>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().process)), ProcessId>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().sequence)), unsigned long>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().token)), unsigned long>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().id)), wire::MessageId>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().peer)), ProcessId>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().order)), wire::Order>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().safety)), wire::Safety>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().group)), GroupId>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().view)), unsigned long>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().entry)), unsigned char>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().digest)), unsigned long>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().destinations)), wire::Destinations>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().members)), std::vector<ProcessId>>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().peers)), std::vector<ProcessId>>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().sites)), std::vector<SiteLife>>);
static_assert(holds<decltype((of<wire::HistoryRecord&>().text)), std::string>);
static_assert(gives<decltype(wire::HistoryRecord{.kind = of<wire::HistoryKind>(), .time_ns = of<long>(), .process = of<ProcessId>(), .sequence = of<unsigned long>(), .token = of<unsigned long>(), .id = of<wire::MessageId>(), .peer = of<ProcessId>(), .order = of<wire::Order>(), .safety = of<wire::Safety>(), .group = of<GroupId>(), .view = of<unsigned long>(), .entry = of<unsigned char>(), .digest = of<unsigned long>(), .destinations = of<wire::Destinations>(), .members = of<std::vector<ProcessId>>(), .peers = of<std::vector<ProcessId>>(), .sites = of<std::vector<SiteLife>>(), .text = of<std::string>()}), wire::HistoryRecord>);
static_assert(gives<decltype(wire::HistoryRecord{of<wire::HistoryKind>(), of<long>(), of<ProcessId>(), of<unsigned long>(), of<unsigned long>(), of<wire::MessageId>(), of<ProcessId>(), of<wire::Order>(), of<wire::Safety>(), of<GroupId>(), of<unsigned long>(), of<unsigned char>(), of<unsigned long>(), of<wire::Destinations>(), of<std::vector<ProcessId>>(), of<std::vector<ProcessId>>(), of<std::vector<SiteLife>>(), of<std::string>()}), wire::HistoryRecord>);

// wire::MessageId
static_assert(holds<decltype((of<wire::MessageId&>().origin)), SiteLife>);
static_assert(holds<decltype((of<wire::MessageId&>().view)), unsigned long>);
static_assert(holds<decltype((of<wire::MessageId&>().number)), unsigned long>);
static_assert(gives<decltype(wire::MessageId{.origin = of<SiteLife>(), .view = of<unsigned long>(), .number = of<unsigned long>()}), wire::MessageId>);
static_assert(gives<decltype(wire::MessageId{of<SiteLife>(), of<unsigned long>(), of<unsigned long>()}), wire::MessageId>);
static_assert(static_cast<long>(wire::Order::kCausal) == 1);
static_assert(static_cast<long>(wire::Order::kTotal) == 2);
static_assert(static_cast<long>(wire::Order::kGlobal) == 3);

// wire::GroupView
static_assert(holds<decltype((of<wire::GroupView&>().group)), GroupId>);
static_assert(holds<decltype((of<wire::GroupView&>().name)), std::string>);
static_assert(holds<decltype((of<wire::GroupView&>().number)), unsigned long>);
static_assert(holds<decltype((of<wire::GroupView&>().members)), std::vector<ProcessId>>);
static_assert(gives<decltype(wire::GroupView{.group = of<GroupId>(), .name = of<std::string>(), .number = of<unsigned long>(), .members = of<std::vector<ProcessId>>()}), wire::GroupView>);
static_assert(gives<decltype(wire::GroupView{of<GroupId>(), of<std::string>(), of<unsigned long>(), of<std::vector<ProcessId>>()}), wire::GroupView>);

// wire::Destinations
static_assert(holds<decltype((of<wire::Destinations&>().groups)), SmallVector<GroupId, 2>>);
static_assert(holds<decltype((of<wire::Destinations&>().processes)), SmallVector<ProcessId, 2>>);
static_assert(gives<decltype(wire::Destinations{.groups = of<SmallVector<GroupId, 2>>(), .processes = of<SmallVector<ProcessId, 2>>()}), wire::Destinations>);
static_assert(gives<decltype(wire::Destinations{of<SmallVector<GroupId, 2>>(), of<SmallVector<ProcessId, 2>>()}), wire::Destinations>);

// wire::Message
static_assert(std::is_same_v<wire::Message::List, std::vector<wire::Message>>);
static_assert(std::is_same_v<wire::Message::Value, std::variant<bool, long, double, std::string, Bytes, ProcessId, GroupId, wire::Message, std::vector<wire::Message>>>);
static_assert(std::is_constructible_v<wire::Message>);
static_assert(std::is_constructible_v<wire::Message, const wire::Message &>);
static_assert(std::is_constructible_v<wire::Message, wire::Message &&>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<bool>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<long>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<int>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<unsigned int>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<unsigned long>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<double>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<std::string_view>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<const char *>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<Bytes>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<ProcessId>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<GroupId>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<wire::Message>())), wire::Message &>);
static_assert(gives<decltype(of<wire::Message&>().set(of<std::string_view>(), of<std::vector<wire::Message>>())), wire::Message &>);
static_assert(gives<decltype(of<const wire::Message&>().has(of<std::string_view>())), bool>);
static_assert(gives<decltype(of<wire::Message&>().erase(of<std::string_view>())), void>);
static_assert(gives<decltype(of<const wire::Message&>().size()), unsigned long>);
static_assert(gives<decltype(of<const wire::Message&>().empty()), bool>);
static_assert(gives<decltype(of<const wire::Message&>().flag(of<std::string_view>())), bool>);
static_assert(gives<decltype(of<const wire::Message&>().flag(of<std::string_view>(), of<bool>())), bool>);
static_assert(gives<decltype(of<const wire::Message&>().integer(of<std::string_view>())), long>);
static_assert(gives<decltype(of<const wire::Message&>().integer(of<std::string_view>(), of<long>())), long>);
static_assert(gives<decltype(of<const wire::Message&>().real(of<std::string_view>())), double>);
static_assert(gives<decltype(of<const wire::Message&>().real(of<std::string_view>(), of<double>())), double>);
static_assert(gives<decltype(of<const wire::Message&>().text(of<std::string_view>())), std::string>);
static_assert(gives<decltype(of<const wire::Message&>().text(of<std::string_view>(), of<std::string_view>())), std::string>);
static_assert(gives<decltype(of<const wire::Message&>().bytes(of<std::string_view>())), Bytes>);
static_assert(gives<decltype(of<const wire::Message&>().process(of<std::string_view>())), ProcessId>);
static_assert(gives<decltype(of<const wire::Message&>().group(of<std::string_view>())), GroupId>);
static_assert(gives<decltype(of<const wire::Message&>().message(of<std::string_view>())), wire::Message>);
static_assert(gives<decltype(of<const wire::Message&>().list(of<std::string_view>())), std::vector<wire::Message>>);
static_assert(gives<decltype(of<const wire::Message&>().message_ref(of<std::string_view>())), const wire::Message &>);
static_assert(gives<decltype(of<const wire::Message&>().list_ref(of<std::string_view>())), const std::vector<wire::Message> &>);
static_assert(gives<decltype(of<const wire::Message&>().find(of<std::string_view>())), const std::variant<bool, long, double, std::string, Bytes, ProcessId, GroupId, wire::Message, std::vector<wire::Message>> *>);
static_assert(gives<decltype(of<const wire::Message&>().fields()), const std::vector<std::pair<std::string, std::variant<bool, long, double, std::string, Bytes, ProcessId, GroupId, wire::Message, std::vector<wire::Message>>>> &>);
static_assert(gives<decltype(of<const wire::Message&>().encode()), Bytes>);
static_assert(gives<decltype(of<const wire::Message&>().encode_to(of<wire::Encoder &>())), void>);
static_assert(gives<decltype(of<const wire::Message&>().encoded_size()), unsigned long>);
static_assert(gives<decltype(wire::Message::decode(of<ByteView>())), std::expected<wire::Message, Error>>);
static_assert(gives<decltype(of<const wire::Message&>().to_json()), std::string>);
static_assert(static_cast<long>(wire::Departure::kLeft) == 1);
static_assert(static_cast<long>(wire::Departure::kProcessFailed) == 2);
static_assert(static_cast<long>(wire::Departure::kSiteFailed) == 3);
static_assert(static_cast<long>(wire::Departure::kKilled) == 4);
static_assert(static_cast<long>(wire::Departure::kSlow) == 5);

// wire::ClientLink
static_assert(gives<decltype(of<wire::ClientLink&>().send(of<Bytes>())), void>);
static_assert(gives<decltype(of<const wire::ClientLink&>().now()), std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(gives<decltype(of<const wire::ClientLink&>().lease_until()), std::chrono::time_point<MonotonicClock, Duration>>);
static_assert(holds<decltype((of<wire::ClientLink&>().on_record)), std::function<void (ByteView)>>);
static_assert(holds<decltype((of<wire::ClientLink&>().on_closed)), std::function<void (std::string)>>);

// wire::SiteView
static_assert(holds<decltype((of<wire::SiteView&>().number)), unsigned long>);
static_assert(holds<decltype((of<wire::SiteView&>().members)), std::vector<SiteLife>>);
static_assert(gives<decltype(wire::SiteView{.number = of<unsigned long>(), .members = of<std::vector<SiteLife>>()}), wire::SiteView>);
static_assert(gives<decltype(wire::SiteView{of<unsigned long>(), of<std::vector<SiteLife>>()}), wire::SiteView>);
static_assert(static_cast<long>(wire::Safety::kAgreed) == 0);
static_assert(static_cast<long>(wire::Safety::kSafe) == 1);
static_assert(static_cast<long>(wire::Safety::kDurable) == 2);

// wire::Sent
static_assert(holds<decltype((of<wire::Sent&>().token)), unsigned long>);
static_assert(holds<decltype((of<wire::Sent&>().code)), Errc>);
static_assert(holds<decltype((of<wire::Sent&>().text)), std::string>);
static_assert(holds<decltype((of<wire::Sent&>().id)), wire::MessageId>);
static_assert(holds<decltype((of<wire::Sent&>().recipients)), std::vector<ProcessId>>);
static_assert(gives<decltype(wire::Sent{.token = of<unsigned long>(), .code = of<Errc>(), .text = of<std::string>(), .id = of<wire::MessageId>(), .recipients = of<std::vector<ProcessId>>()}), wire::Sent>);
static_assert(gives<decltype(wire::Sent{of<unsigned long>(), of<Errc>(), of<std::string>(), of<wire::MessageId>(), of<std::vector<ProcessId>>()}), wire::Sent>);

// wire::Sites
static_assert(holds<decltype((of<wire::Sites&>().view)), wire::SiteView>);
static_assert(holds<decltype((of<wire::Sites&>().joined)), std::vector<SiteLife>>);
static_assert(holds<decltype((of<wire::Sites&>().departed)), std::vector<std::pair<SiteLife, std::string>>>);
static_assert(holds<decltype((of<wire::Sites&>().settles_ms)), unsigned long>);
static_assert(gives<decltype(wire::Sites{.view = of<wire::SiteView>(), .joined = of<std::vector<SiteLife>>(), .departed = of<std::vector<std::pair<SiteLife, std::string>>>(), .settles_ms = of<unsigned long>()}), wire::Sites>);
static_assert(gives<decltype(wire::Sites{of<wire::SiteView>(), of<std::vector<SiteLife>>(), of<std::vector<std::pair<SiteLife, std::string>>>(), of<unsigned long>()}), wire::Sites>);

// wire::PlantChange
static_assert(holds<decltype((of<wire::PlantChange&>().kind)), wire::PlantChangeKind>);
static_assert(holds<decltype((of<wire::PlantChange&>().host)), wire::Host>);
static_assert(holds<decltype((of<wire::PlantChange&>().timer)), wire::TimerSetting>);
static_assert(gives<decltype(wire::PlantChange{.kind = of<wire::PlantChangeKind>(), .host = of<wire::Host>(), .timer = of<wire::TimerSetting>()}), wire::PlantChange>);
static_assert(gives<decltype(wire::PlantChange{of<wire::PlantChangeKind>(), of<wire::Host>(), of<wire::TimerSetting>()}), wire::PlantChange>);

// config::PlantFile
static_assert(holds<decltype((of<config::PlantFile&>().path)), std::filesystem::path>);
static_assert(holds<decltype((of<config::PlantFile&>().plant)), config::Plant>);
static_assert(holds<decltype((of<config::PlantFile&>().sites)), std::vector<config::Site>>);
static_assert(holds<decltype((of<config::PlantFile&>().services)), std::vector<config::Service>>);
static_assert(holds<decltype((of<config::PlantFile&>().programs)), std::vector<config::Program>>);
static_assert(holds<decltype((of<config::PlantFile&>().stations)), std::vector<config::Station>>);
static_assert(holds<decltype((of<config::PlantFile&>().people)), config::People>);
static_assert(holds<decltype((of<config::PlantFile&>().retention)), config::Retention>);
static_assert(gives<decltype(of<const config::PlantFile&>().site(of<SiteId>())), const config::Site *>);
static_assert(gives<decltype(of<const config::PlantFile&>().site_named(of<std::string_view>())), const config::Site *>);
static_assert(gives<decltype(of<const config::PlantFile&>().service(of<std::string_view>())), const config::Service *>);
static_assert(gives<decltype(of<const config::PlantFile&>().program(of<std::string_view>())), const config::Program *>);
static_assert(gives<decltype(of<const config::PlantFile&>().station(of<std::string_view>())), const config::Station *>);
static_assert(gives<decltype(config::PlantFile{.path = of<std::filesystem::path>(), .plant = of<config::Plant>(), .sites = of<std::vector<config::Site>>(), .services = of<std::vector<config::Service>>(), .programs = of<std::vector<config::Program>>(), .stations = of<std::vector<config::Station>>(), .people = of<config::People>(), .retention = of<config::Retention>()}), config::PlantFile>);
static_assert(gives<decltype(config::PlantFile{of<std::filesystem::path>(), of<config::Plant>(), of<std::vector<config::Site>>(), of<std::vector<config::Service>>(), of<std::vector<config::Program>>(), of<std::vector<config::Station>>(), of<config::People>(), of<config::Retention>()}), config::PlantFile>);

// config::Site
static_assert(holds<decltype((of<config::Site&>().number)), SiteId>);
static_assert(holds<decltype((of<config::Site&>().name)), std::string>);
static_assert(holds<decltype((of<config::Site&>().address)), std::string>);
static_assert(holds<decltype((of<config::Site&>().port)), unsigned short>);
static_assert(holds<decltype((of<config::Site&>().second_address)), std::string>);
static_assert(holds<decltype((of<config::Site&>().second_port)), unsigned short>);
static_assert(holds<decltype((of<config::Site&>().witness)), bool>);
static_assert(gives<decltype(config::Site{.number = of<SiteId>(), .name = of<std::string>(), .address = of<std::string>(), .port = of<unsigned short>(), .second_address = of<std::string>(), .second_port = of<unsigned short>(), .witness = of<bool>()}), config::Site>);
static_assert(gives<decltype(config::Site{of<SiteId>(), of<std::string>(), of<std::string>(), of<unsigned short>(), of<std::string>(), of<unsigned short>(), of<bool>()}), config::Site>);
static_assert(static_cast<long>(LogLevel::kDebug) == 0);
static_assert(static_cast<long>(LogLevel::kInfo) == 1);
static_assert(static_cast<long>(LogLevel::kWarning) == 2);
static_assert(static_cast<long>(LogLevel::kError) == 3);

// LogFile
static_assert(gives<decltype(LogFile::kBytes), const unsigned long>);
static_assert(gives<decltype(LogFile::open(of<const std::string &>(), of<const std::filesystem::path &>(), of<bool>())), std::expected<std::unique_ptr<LogFile>, Error>>);
static_assert(gives<decltype(LogFile::open(of<const std::string &>(), of<const std::filesystem::path &>(), of<bool>(), of<unsigned long>())), std::expected<std::unique_ptr<LogFile>, Error>>);
static_assert(gives<decltype(of<LogFile&>().write(of<LogLevel>(), of<std::string_view>())), void>);
static_assert(gives<decltype(of<LogFile&>().flush()), void>);

// daemon::SiteDaemon::Settings
static_assert(holds<decltype((of<daemon::SiteDaemon::Settings&>().plant)), config::PlantFile>);
static_assert(holds<decltype((of<daemon::SiteDaemon::Settings&>().site)), SiteId>);
static_assert(holds<decltype((of<daemon::SiteDaemon::Settings&>().on_end)), std::function<void (const daemon::LifeEnd &)>>);
static_assert(holds<decltype((of<daemon::SiteDaemon::Settings&>().joins)), bool>);
static_assert(gives<decltype(daemon::SiteDaemon::Settings{.plant = of<config::PlantFile>(), .site = of<SiteId>(), .on_end = of<std::function<void (const daemon::LifeEnd &)>>(), .joins = of<bool>()}), daemon::SiteDaemon::Settings>);
static_assert(gives<decltype(daemon::SiteDaemon::Settings{of<config::PlantFile>(), of<SiteId>(), of<std::function<void (const daemon::LifeEnd &)>>(), of<bool>()}), daemon::SiteDaemon::Settings>);

// wire::Encoder
static_assert(std::is_constructible_v<wire::Encoder>);
static_assert(std::is_constructible_v<wire::Encoder, Bytes &&>);
static_assert(gives<decltype(of<wire::Encoder&>().u8(of<unsigned char>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().fixed32(of<unsigned int>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().fixed64(of<unsigned long>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().varint(of<unsigned long>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().zigzag(of<long>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().real(of<double>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().boolean(of<bool>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().bytes(of<ByteView>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().raw(of<ByteView>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().text(of<std::string_view>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().site_life(of<SiteLife>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().process(of<ProcessId>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().group(of<GroupId>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().patch32(of<unsigned long>(), of<unsigned int>())), void>);
static_assert(gives<decltype(of<wire::Encoder&>().expect(of<unsigned long>())), void>);
static_assert(gives<decltype(of<const wire::Encoder&>().size()), unsigned long>);
static_assert(gives<decltype(of<const wire::Encoder&>().view()), const Bytes &>);
static_assert(gives<decltype(of<wire::Encoder&>().take()), Bytes>);

// wire::Decoder
static_assert(std::is_constructible_v<wire::Decoder, ByteView>);
static_assert(gives<decltype(of<wire::Decoder&>().u8()), unsigned char>);
static_assert(gives<decltype(of<wire::Decoder&>().fixed32()), unsigned int>);
static_assert(gives<decltype(of<wire::Decoder&>().fixed64()), unsigned long>);
static_assert(gives<decltype(of<wire::Decoder&>().varint()), unsigned long>);
static_assert(gives<decltype(of<wire::Decoder&>().zigzag()), long>);
static_assert(gives<decltype(of<wire::Decoder&>().real()), double>);
static_assert(gives<decltype(of<wire::Decoder&>().boolean()), bool>);
static_assert(gives<decltype(of<wire::Decoder&>().bytes(of<unsigned long>())), ByteView>);
static_assert(gives<decltype(of<wire::Decoder&>().text(of<unsigned long>())), std::string>);
static_assert(gives<decltype(of<wire::Decoder&>().site_life()), SiteLife>);
static_assert(gives<decltype(of<wire::Decoder&>().process()), ProcessId>);
static_assert(gives<decltype(of<wire::Decoder&>().group()), GroupId>);
static_assert(gives<decltype(of<wire::Decoder&>().count(of<unsigned long>())), unsigned long>);
static_assert(gives<decltype(of<wire::Decoder&>().fail(of<std::string_view>())), void>);
static_assert(gives<decltype(of<const wire::Decoder&>().failed()), bool>);
static_assert(gives<decltype(of<const wire::Decoder&>().left()), unsigned long>);
static_assert(gives<decltype(of<const wire::Decoder&>().rest()), ByteView>);
static_assert(gives<decltype(of<const wire::Decoder&>().finish()), std::expected<void, Error>>);
static_assert(static_cast<long>(wire::HistoryKind::kBegin) == 1);
static_assert(static_cast<long>(wire::HistoryKind::kEnd) == 2);
static_assert(static_cast<long>(wire::HistoryKind::kSend) == 3);
static_assert(static_cast<long>(wire::HistoryKind::kSent) == 4);
static_assert(static_cast<long>(wire::HistoryKind::kDeliver) == 5);
static_assert(static_cast<long>(wire::HistoryKind::kView) == 6);
static_assert(static_cast<long>(wire::HistoryKind::kGone) == 7);
static_assert(static_cast<long>(wire::HistoryKind::kSites) == 8);
static_assert(static_cast<long>(wire::HistoryKind::kFlushBegin) == 9);
static_assert(static_cast<long>(wire::HistoryKind::kFlushEnd) == 10);
static_assert(static_cast<long>(wire::HistoryKind::kServing) == 11);
static_assert(static_cast<long>(wire::HistoryKind::kNote) == 12);
static_assert(static_cast<long>(wire::HistoryKind::kAsk) == 13);
static_assert(static_cast<long>(wire::PlantChangeKind::kAddHost) == 1);
static_assert(static_cast<long>(wire::PlantChangeKind::kRemoveHost) == 2);
static_assert(static_cast<long>(wire::PlantChangeKind::kSetEndpoints) == 3);
static_assert(static_cast<long>(wire::PlantChangeKind::kSetTimer) == 4);

// wire::Host
static_assert(holds<decltype((of<wire::Host&>().site)), SiteId>);
static_assert(holds<decltype((of<wire::Host&>().name)), std::string>);
static_assert(holds<decltype((of<wire::Host&>().endpoints)), std::vector<wire::Endpoint>>);
static_assert(holds<decltype((of<wire::Host&>().witness)), bool>);
static_assert(gives<decltype(wire::Host{.site = of<SiteId>(), .name = of<std::string>(), .endpoints = of<std::vector<wire::Endpoint>>(), .witness = of<bool>()}), wire::Host>);
static_assert(gives<decltype(wire::Host{of<SiteId>(), of<std::string>(), of<std::vector<wire::Endpoint>>(), of<bool>()}), wire::Host>);

// wire::TimerSetting
static_assert(holds<decltype((of<wire::TimerSetting&>().name)), std::string>);
static_assert(holds<decltype((of<wire::TimerSetting&>().value_ms)), long>);
static_assert(gives<decltype(wire::TimerSetting{.name = of<std::string>(), .value_ms = of<long>()}), wire::TimerSetting>);
static_assert(gives<decltype(wire::TimerSetting{of<std::string>(), of<long>()}), wire::TimerSetting>);

// config::Plant
static_assert(holds<decltype((of<config::Plant&>().name)), std::string>);
static_assert(holds<decltype((of<config::Plant&>().clock_factor)), double>);
static_assert(holds<decltype((of<config::Plant&>().data_directory)), std::filesystem::path>);
static_assert(holds<decltype((of<config::Plant&>().id)), std::string>);
static_assert(holds<decltype((of<config::Plant&>().tls)), config::TlsMode>);
static_assert(holds<decltype((of<config::Plant&>().tls_directory)), std::filesystem::path>);
static_assert(holds<decltype((of<config::Plant&>().operators)), std::vector<std::string>>);
static_assert(holds<decltype((of<config::Plant&>().histories)), bool>);
static_assert(holds<decltype((of<config::Plant&>().files_mb)), long>);
static_assert(gives<decltype(config::Plant::kUsualFilesMb), const long>);
static_assert(holds<decltype((of<config::Plant&>().lots_kept_years)), long>);
static_assert(holds<decltype((of<config::Plant&>().sample_interval_ms)), long>);
static_assert(gives<decltype(config::Plant{.name = of<std::string>(), .clock_factor = of<double>(), .data_directory = of<std::filesystem::path>(), .id = of<std::string>(), .tls = of<config::TlsMode>(), .tls_directory = of<std::filesystem::path>(), .operators = of<std::vector<std::string>>(), .histories = of<bool>(), .files_mb = of<long>(), .lots_kept_years = of<long>(), .sample_interval_ms = of<long>()}), config::Plant>);
static_assert(gives<decltype(config::Plant{of<std::string>(), of<double>(), of<std::filesystem::path>(), of<std::string>(), of<config::TlsMode>(), of<std::filesystem::path>(), of<std::vector<std::string>>(), of<bool>(), of<long>(), of<long>(), of<long>()}), config::Plant>);

// config::Service
static_assert(holds<decltype((of<config::Service&>().name)), std::string>);
static_assert(holds<decltype((of<config::Service&>().sites)), std::vector<SiteId>>);
static_assert(holds<decltype((of<config::Service&>().minimum)), unsigned int>);
static_assert(gives<decltype(config::Service{.name = of<std::string>(), .sites = of<std::vector<SiteId>>(), .minimum = of<unsigned int>()}), config::Service>);
static_assert(gives<decltype(config::Service{of<std::string>(), of<std::vector<SiteId>>(), of<unsigned int>()}), config::Service>);

// config::Program
static_assert(holds<decltype((of<config::Program&>().name)), std::string>);
static_assert(holds<decltype((of<config::Program&>().file)), std::filesystem::path>);
static_assert(holds<decltype((of<config::Program&>().sites)), std::vector<SiteId>>);
static_assert(holds<decltype((of<config::Program&>().with_site)), bool>);
static_assert(gives<decltype(config::Program{.name = of<std::string>(), .file = of<std::filesystem::path>(), .sites = of<std::vector<SiteId>>(), .with_site = of<bool>()}), config::Program>);
static_assert(gives<decltype(config::Program{of<std::string>(), of<std::filesystem::path>(), of<std::vector<SiteId>>(), of<bool>()}), config::Program>);

// config::Station
static_assert(holds<decltype((of<config::Station&>().name)), std::string>);
static_assert(holds<decltype((of<config::Station&>().family)), std::string>);
static_assert(holds<decltype((of<config::Station&>().address)), std::string>);
static_assert(holds<decltype((of<config::Station&>().port)), unsigned short>);
static_assert(holds<decltype((of<config::Station&>().profile)), std::filesystem::path>);
static_assert(holds<decltype((of<config::Station&>().entry)), unsigned long>);
static_assert(gives<decltype(config::Station{.name = of<std::string>(), .family = of<std::string>(), .address = of<std::string>(), .port = of<unsigned short>(), .profile = of<std::filesystem::path>(), .entry = of<unsigned long>()}), config::Station>);
static_assert(gives<decltype(config::Station{of<std::string>(), of<std::string>(), of<std::string>(), of<unsigned short>(), of<std::filesystem::path>(), of<unsigned long>()}), config::Station>);

// config::People
static_assert(holds<decltype((of<config::People&>().session_minutes)), long>);
static_assert(holds<decltype((of<config::People&>().second_person)), bool>);
static_assert(gives<decltype(config::People{.session_minutes = of<long>(), .second_person = of<bool>()}), config::People>);
static_assert(gives<decltype(config::People{of<long>(), of<bool>()}), config::People>);

// config::Retention
static_assert(holds<decltype((of<config::Retention&>().readings)), config::RetentionRule>);
static_assert(holds<decltype((of<config::Retention&>().record)), config::RetentionRule>);
static_assert(holds<decltype((of<config::Retention&>().results)), config::RetentionRule>);
static_assert(gives<decltype(config::Retention{.readings = of<config::RetentionRule>(), .record = of<config::RetentionRule>(), .results = of<config::RetentionRule>()}), config::Retention>);
static_assert(gives<decltype(config::Retention{of<config::RetentionRule>(), of<config::RetentionRule>(), of<config::RetentionRule>()}), config::Retention>);

// daemon::LifeEnd
static_assert(holds<decltype((of<daemon::LifeEnd&>().reason)), std::string>);
static_assert(holds<decltype((of<daemon::LifeEnd&>().final)), bool>);
static_assert(holds<decltype((of<daemon::LifeEnd&>().disk_failed)), bool>);
static_assert(gives<decltype(daemon::LifeEnd{.reason = of<std::string>(), .final = of<bool>(), .disk_failed = of<bool>()}), daemon::LifeEnd>);
static_assert(gives<decltype(daemon::LifeEnd{of<std::string>(), of<bool>(), of<bool>()}), daemon::LifeEnd>);

// wire::Endpoint
static_assert(holds<decltype((of<wire::Endpoint&>().address)), std::string>);
static_assert(holds<decltype((of<wire::Endpoint&>().port)), unsigned short>);
static_assert(gives<decltype(wire::Endpoint{.address = of<std::string>(), .port = of<unsigned short>()}), wire::Endpoint>);
static_assert(gives<decltype(wire::Endpoint{of<std::string>(), of<unsigned short>()}), wire::Endpoint>);
static_assert(static_cast<long>(config::TlsMode::kOn) == 0);
static_assert(static_cast<long>(config::TlsMode::kOff) == 1);
static_assert(static_cast<long>(config::TlsMode::kOffClosedNetwork) == 2);

// config::RetentionRule
static_assert(holds<decltype((of<config::RetentionRule&>().min_days)), long>);
static_assert(holds<decltype((of<config::RetentionRule&>().max_days)), long>);
static_assert(holds<decltype((of<config::RetentionRule&>().max_mb)), long>);
static_assert(holds<decltype((of<config::RetentionRule&>().has_explicit_budget)), bool>);
static_assert(gives<decltype(config::RetentionRule{.min_days = of<long>(), .max_days = of<long>(), .max_mb = of<long>(), .has_explicit_budget = of<bool>()}), config::RetentionRule>);
static_assert(gives<decltype(config::RetentionRule{of<long>(), of<long>(), of<long>(), of<bool>()}), config::RetentionRule>);
}  // namespace cohort

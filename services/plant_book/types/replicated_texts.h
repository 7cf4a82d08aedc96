/// Refusals and automatic hold reasons whose wording depends on the plant's level. To reword a
/// replicated text that is still a plain literal, move it here.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/wire/replicated_text.h"

namespace cohort::services::dispatch {

using wire::ReplicatedText;

/// Formats a text in the wording of `level`. Both format strings are checked at compile time.
template <const ReplicatedText& Text, typename... Args>
std::string format_text(std::int64_t level, Args&&... args) {
  if (!FeatureSet(level).has(feature::kRevisedTexts))
    return fmt::format(Text.legacy, std::forward<Args>(args)...);
  return fmt::format(Text.current, std::forward<Args>(args)...);
}

namespace texts {

// ---- lots and holds

inline constexpr ReplicatedText kBadRetention{
    .current =
        "invalid retention limits: at least 2 lots, 2 steps and a positive retention time are "
        "required",
    .legacy = "the book keeps at least 2 lots and 2 steps, and an archive some time"};
inline constexpr ReplicatedText kReasonRequired{
    .current = "a reason is required (1 to {} characters)",
    .legacy = "a reason of 1 to {} bytes is needed"};
inline constexpr ReplicatedText kBadHoldStep{
    .current = "lot {} is at step {}; a future hold must be at a later step, up to step {}",
    .legacy = "lot {} is at step {}; a hold can begin at a later step, up to {}"};
inline constexpr ReplicatedText kTooManyHolds{
    .current = "lot {} already has the maximum of {} holds",
    .legacy = "lot {} has {} holds, the maximum"};
inline constexpr ReplicatedText kAmbiguousHold{
    .current = "lot {} has {} holds: {}; select one with --hold N",
    .legacy = "lot {} has {} holds: {}; say which one (--hold N)"};
inline constexpr ReplicatedText kResolveFirst{
    .current = "the outcome of job {} for lot {} at {} is unknown; first run: cohort lots resolve",
    .legacy =
        "the outcome of order {} of lot {} at {} is unknown: report it first (cohort lots "
        "resolve)"};
inline constexpr ReplicatedText kUnknownHold{.current = "lot {} has no hold {}; current holds: {}",
                                             .legacy = "lot {} has no hold {}; it has: {}"};
inline constexpr ReplicatedText kNothingToResolve{
    .current = "lot {} is {} and has no job with an unknown outcome",
    .legacy = "lot {} is {}; none of its orders has an unknown outcome"};
inline constexpr ReplicatedText kBadLotLocation{
    .current =
        "cannot place lot {} in '{}': this requires an interrupted transfer and one of these "
        "areas: {}",
    .legacy =
        "lot {} cannot be in '{}': only a lot that was being moved can be elsewhere; allowed: {}"};
inline constexpr ReplicatedText kBadReworkStep{
    .current = "lot {} is at step {}; rework must start at a completed step",
    .legacy = "lot {} is at step {}; it can only go back to a completed step"};
inline constexpr ReplicatedText kReworkLimit{
    .current = "lot {} has reached the rework limit after {} reworks",
    .legacy = "lot {} was sent back {} times, the maximum"};
inline constexpr ReplicatedText kUnknownProduct{
    .current = "product '{}' is unknown; allowed: {}",
    .legacy = "product '{}' is unknown; products are {}"};
inline constexpr ReplicatedText kBadLotCount{
    .current = "cannot start {} lots at once; allowed: 1 to {}",
    .legacy = "{} lots at once; 1 to {} are allowed"};
inline constexpr ReplicatedText kNameNeedsSingleLot{
    .current = "a lot name can only be given when starting a single lot",
    .legacy = "a name can be given to one lot only"};
inline constexpr ReplicatedText kBadDueDate{.current = "the due date must be within the next year",
                                            .legacy = "a lot has to be due within a year"};
inline constexpr ReplicatedText kUnknownRule{
    .current = "dispatch rule '{}' is unknown; allowed: {}",
    .legacy = "policy '{}' is unknown; policies are {}"};
inline constexpr ReplicatedText kLotArchived{.current = "lot {} is closed and archived",
                                             .legacy = "lot {} is over"};
inline constexpr ReplicatedText kLotNotStarted{
    .current = "lot {} is planned but has not started yet",
    .legacy = "lot {} is planned and not released yet"};
inline constexpr ReplicatedText kLotBusy{.current = "cannot change lot {} while it is {}",
                                         .legacy = "lot {} is {}: its wafers cannot be moved now"};
inline constexpr ReplicatedText kAwaitingResolve{
    .current = "waiting for its last job to be resolved",
    .legacy = "waiting for a report on its last order"};
inline constexpr ReplicatedText kBadLotName{
    .current =
        "invalid lot name; allowed: 1 to {} letters, digits, '-' or '_', optionally separated by "
        "single dots or slashes",
    .legacy =
        "a lot's name is 1 to {} letters, digits, '-' or '_', with single dots and slashes between "
        "them"};
inline constexpr ReplicatedText kLotExists{.current = "lot {} already exists",
                                           .legacy = "lot {} exists already"};
inline constexpr ReplicatedText kWipLimit{
    .current = "WIP limit reached: at most {} lots can be active or planned",
    .legacy = "at most {} lots can be planned or in the plant"};
inline constexpr ReplicatedText kBookFull{
    .current = "the plant book is limited to {} lots because no lot archive is in use",
    .legacy = "the book holds {} lots, its limit; begin a new one"};
inline constexpr ReplicatedText kUnknownPlan{.current = "start plan '{}' is unknown; allowed: week",
                                             .legacy = "plan '{}' is unknown; plans are: week"};
inline constexpr ReplicatedText kPlanTooLate{
    .current = "the start plan must begin within the next year",
    .legacy = "a plan has to begin within a year"};
inline constexpr ReplicatedText kBadSlots{
    .current = "invalid slots for carrier {}: a slot is empty or listed twice",
    .legacy = "carrier {} has no wafer in one of these slots, or it is named twice"};
inline constexpr ReplicatedText kLotsNotMergeable{
    .current =
        "lots {} and {} cannot be merged: they must be different lots of the same product, at the "
        "same step and in the same area",
    .legacy =
        "lots {} and {} cannot be merged: they have to be two lots of one product that wait in one "
        "place for the same step"};
inline constexpr ReplicatedText kTooManyWafers{
    .current = "the merged lot would have {1} wafers (maximum {0})",
    .legacy = "a lot has at most {} wafers, not {}"};

// ---- jobs, stations and transfers

inline constexpr ReplicatedText kToolRejectedJob{.current = "could not start a job",
                                                 .legacy = "could not take an order"};
inline constexpr ReplicatedText kTransferDiverted{
    .current = "{} {}: diverting the carriers to another tool",
    .legacy = "{} {}: another tool can take the carriers"};
inline constexpr ReplicatedText kNotAProcessTool{
    .current = "cannot set load ports: {} is not a process tool", .legacy = "{} processes no lots"};
inline constexpr ReplicatedText kStranded{
    .current = "stranded: transfer by {} was forcibly withdrawn: {}",
    .legacy = "stranded: its move by {} was withdrawn by force: {}"};
inline constexpr ReplicatedText kNotATransfer{.current = "job {} is not an active transfer",
                                              .legacy = "order {} is not a move in progress"};
inline constexpr ReplicatedText kAlreadyStranded{
    .current =
        "transfer {} was already forcibly withdrawn and its lots are on hold; {} has not reported "
        "its position yet",
    .legacy =
        "order {} was withdrawn by force and its lots are held; {} has not reported its position "
        "yet"};
inline constexpr ReplicatedText kAlreadyWithdrawn{
    .current =
        "transfer {} was withdrawn at {} and will end once its carriers are safe; use --force to "
        "end it now",
    .legacy =
        "order {} is withdrawn since {} and ends when its carriers are safe; it can be withdrawn "
        "by force (--force)"};
inline constexpr ReplicatedText kUnknownVehicleLevel{
    .current = "vehicle level '{}' is unknown; allowed: {}",
    .legacy = "level '{}' is unknown; levels are {}"};
inline constexpr ReplicatedText kUnknownVehicle{.current = "vehicle '{}' is unknown",
                                                .legacy = "'{}' is not a vehicle of the plant"};
inline constexpr ReplicatedText kVehicleBusy{
    .current = "{} is busy with transfer {}; first run: cohort transport withdraw {}",
    .legacy = "{} has order {}: withdraw it first (transport withdraw {})"};
inline constexpr ReplicatedText kUnknownJob{.current = "job {} was never issued",
                                            .legacy = "order {} was never given"};
inline constexpr ReplicatedText kBadJobTimes{
    .current = "job {} has invalid times: track-in at {} ms, track-out at {} ms",
    .legacy = "order {}: started at {} ms, completed at {} ms"};
inline constexpr ReplicatedText kJobFailed{.current = "job {} at {}: {}",
                                           .legacy = "order {} at {}: {}"};
inline constexpr ReplicatedText kProductiveIsAutomatic{
    .current = "the state productive is set automatically while a job runs; use standby instead",
    .legacy = "the state productive cannot be set: a station has it while it works"};
inline constexpr ReplicatedText kReportedByStation{.current = "reported by the station",
                                                   .legacy = "the station says so"};
inline constexpr ReplicatedText kNotResponding{.current = "not responding",
                                               .legacy = "it does not answer"};

// ---- recipes and materials

inline constexpr ReplicatedText kBadBottle{
    .current =
        "a bottle needs a name of 1 to {} letters, digits, '-' or '_', a positive volume and an "
        "expiry that is not in the past",
    .legacy =
        "a bottle needs a name of 1 to {} letters, digits, '-' or '_', and a content above zero"};
inline constexpr ReplicatedText kTooManyBottles{
    .current = "cannot add the bottle: the limit on bottle names is reached",
    .legacy = "the plant has used too many names of bottles"};
inline constexpr ReplicatedText kBadRecipeTransition{
    .current = "recipe {} is {} and can only be set to: {}",
    .legacy = "recipe {} is {}, and can become {}"};
inline constexpr ReplicatedText kTooManyBodies{
    .current =
        "recipe storage limit exceeded: {} approved bodies, {} bytes; allowed: {} bodies, {} bytes",
    .legacy = "{} approved bodies would have {} bytes; allowed: {} with {} bytes"};
inline constexpr ReplicatedText kBadToolKind{
    .current = "the tool kind must be 1 to {} bytes long",
    .legacy = "a kind of tool has a name of 1 to {} bytes"};
inline constexpr ReplicatedText kBadDigest{
    .current = "the SHA-256 digest must be {} lowercase hexadecimal digits",
    .legacy = "a SHA-256 has {} of the digits 0 to 9, a to f"};
inline constexpr ReplicatedText kBodyTooLarge{
    .current = "the recipe body is too large: {} bytes (maximum {})",
    .legacy = "the body has {} bytes; allowed: {}"};
inline constexpr ReplicatedText kNoApprovedBody{
    .current = "recipe {} has no approved body for {}",
    .legacy = "no body of recipe {} is approved for {}"};

// ---- model and route changes

inline constexpr ReplicatedText kProductInUse{
    .current = "cannot remove product {1}: lot {0} still uses it",
    .legacy = "lot {} is of product {}, which the change would remove"};
inline constexpr ReplicatedText kStepRelocated{
    .current = "lot {} is at {}, but the change would remove that area or relocate step {}",
    .legacy = "lot {} is at {}, but step {} would be done elsewhere"};
inline constexpr ReplicatedText kDestinationRelocated{
    .current = "lot {} is in transit to {}, but the change would relocate step {}",
    .legacy = "lot {} is on its way to {}, but step {} would be done elsewhere"};
inline constexpr ReplicatedText kRouteBroken{
    .current = "{} could not complete the original route: {}",
    .legacy = "{} would not go on as they began: {}"};
inline constexpr ReplicatedText kOtherLotsAffected{.current = "; also affected: {}",
                                                   .legacy = "; {} could not stay either"};
inline constexpr ReplicatedText kTooManyRouteVersions{
    .current =
        "the change would leave {} old route versions in use (maximum {}); first switch some lots "
        "with: cohort lots change-route",
    .legacy =
        "lots would be on {} earlier versions of routes, more than {}: move some to the present "
        "ones first (cohort lots change-route)"};
inline constexpr ReplicatedText kProductPlanned{
    .current = "cannot remove product {1}: planned lot {0} uses it{2}",
    .legacy = "lot {} is planned, and the change would remove its product {}{}"};
inline constexpr ReplicatedText kOtherPlannedLotsAffected{.current = "; also affected: ",
                                                          .legacy = "; so it is with "};
inline constexpr ReplicatedText kStationInUse{
    .current = "cannot remove station {} or the areas it is using while job {} is in progress",
    .legacy = "station {} has order {}, and the change would remove it"};
inline constexpr ReplicatedText kRecipeChangesKind{
    .current = "recipe {} would run on a different kind of equipment; use a new recipe name",
    .legacy =
        "recipe {} would be done by another kind of equipment: give the new recipe a name of its "
        "own"};
inline constexpr ReplicatedText kRecipeRemoved{
    .current = "recipe {} would be removed; keep it in the plant file until no lot's route uses it",
    .legacy = "recipe {} is gone: leave it in the plant file until no lot is on a route with it"};
inline constexpr ReplicatedText kRouteIsCurrent{
    .current =
        "lot {} is already on the current version of {}; to repeat steps, run: cohort lots rework",
    .legacy =
        "lot {} is on the present version of {} already; to repeat steps: cohort lots rework"};
inline constexpr ReplicatedText kHoldBeforeRouteChange{
    .current = "lot {} is {}; put it on hold before changing its route",
    .legacy = "lot {} is {}: hold it, and change its route once it is held"};
inline constexpr ReplicatedText kBadRouteStep{
    .current = "route {1} has no step {0}; allowed: 1 to {2}, or {3} for the exit",
    .legacy = "step {} is not one of route {}; allowed: 1 to {}, and {} for the way out"};

// ---- command messages

inline constexpr ReplicatedText kLotChanged{
    .current = "lot {} has changed since it was displayed: it was {} and is now {}",
    .legacy = "lot {} has changed since you looked: it was {}, now it is {}"};
inline constexpr ReplicatedText kUnknownValue{.current = "unknown {} '{}'; allowed: {}",
                                              .legacy = "no {} '{}'; allowed: {}"};
inline constexpr ReplicatedText kUnknownCommand{.current = "unknown command '{}'; allowed: {}",
                                                .legacy = "no command '{}'; allowed: {}"};
inline constexpr ReplicatedText kUpgradeRequired{
    .current =
        "this command requires every host to be upgraded; to list the remaining hosts, run: cohort "
        "sites",
    .legacy =
        "not every host of the plant has been there with the release that knows this command: "
        "cohort sites names the others"};
inline constexpr ReplicatedText kMembersOnly{
    .current = "only members of scheduling may send internal commands",
    .legacy = "only members of scheduling may do that"};

}  // namespace texts

}  // namespace cohort::services::dispatch

/// Event names of 300 mm equipment, one for each state transition in stations/gem/README.md. Users
/// select events by name, so each name describes what happened.
#pragma once

#include <array>
#include <cstdint>

namespace cohort::gem {

struct EventName {
  std::uint8_t transition = 0;
  const char* name = "";
};

inline constexpr std::array<EventName, 18> kJobEventNames{{{1, "PRJobQueued"},
                                                           {2, "PRJobSettingUp"},
                                                           {3, "PRJobWaitingForStart"},
                                                           {4, "PRJobProcessing"},
                                                           {5, "PRJobStartedByHost"},
                                                           {6, "PRJobProcessed"},
                                                           {7, "PRJobOver"},
                                                           {8, "PRJobPausing"},
                                                           {9, "PRJobPaused"},
                                                           {10, "PRJobResumed"},
                                                           {11, "PRJobStopping"},
                                                           {12, "PRJobStoppingFromPause"},
                                                           {13, "PRJobAborting"},
                                                           {14, "PRJobAbortingFromStop"},
                                                           {15, "PRJobAbortingFromPause"},
                                                           {16, "PRJobAborted"},
                                                           {17, "PRJobStopped"},
                                                           {18, "PRJobCancelled"}}};

inline constexpr std::array<EventName, 13> kControlJobEventNames{{{1, "CtrlJobQueued"},
                                                                  {2, "CtrlJobCancelled"},
                                                                  {3, "CtrlJobSelected"},
                                                                  {4, "CtrlJobDeselected"},
                                                                  {5, "CtrlJobExecuting"},
                                                                  {6, "CtrlJobWaitingForStart"},
                                                                  {7, "CtrlJobStartedByHost"},
                                                                  {8, "CtrlJobPaused"},
                                                                  {9, "CtrlJobResumed"},
                                                                  {10, "CtrlJobCompleted"},
                                                                  {11, "CtrlJobStopped"},
                                                                  {12, "CtrlJobAborted"},
                                                                  {13, "CtrlJobRemoved"}}};

inline constexpr std::array<EventName, 10> kPortEventNames{{{1, "LoadPortCreated"},
                                                            {2, "LoadPortInService"},
                                                            {3, "LoadPortOutOfService"},
                                                            {4, "LoadPortLookedAt"},
                                                            {5, "LoadPortReadyForTransfer"},
                                                            {6, "CarrierPlacedOnPort"},
                                                            {7, "CarrierBeingFetched"},
                                                            {8, "LoadPortReadyToLoad"},
                                                            {9, "LoadPortReadyToUnload"},
                                                            {10, "LoadPortTransferFailed"}}};

inline constexpr std::array<EventName, 16> kCarrierEventNames{{{2, "CarrierAnnounced"},
                                                               {3, "CarrierIDNotExpected"},
                                                               {6, "CarrierIDVerificationOK"},
                                                               {7, "CarrierIDVerificationFailed"},
                                                               {8, "CarrierIDAcceptedByHost"},
                                                               {9, "CarrierIDRefusedByHost"},
                                                               {12, "SlotMapNotRead"},
                                                               {13, "SlotMapVerificationOK"},
                                                               {14, "SlotMapVerificationFailed"},
                                                               {15, "SlotMapAcceptedByHost"},
                                                               {16, "SlotMapRefusedByHost"},
                                                               {17, "CarrierNotAccessed"},
                                                               {18, "CarrierInAccess"},
                                                               {19, "CarrierComplete"},
                                                               {20, "CarrierStopped"},
                                                               {21, "CarrierRemoved"}}};

inline constexpr std::array<EventName, 12> kSubstrateEventNames{{{1, "SubstrateAtSource"},
                                                                 {2, "SubstrateAtWork"},
                                                                 {3, "SubstrateBackAtSource"},
                                                                 {4, "SubstrateMovedAtWork"},
                                                                 {5, "SubstrateAtDestination"},
                                                                 {6, "SubstrateBackAtWork"},
                                                                 {7, "SubstrateLeft"},
                                                                 {9, "SubstrateRemoved"},
                                                                 {10, "SubstrateNeedsProcessing"},
                                                                 {11, "SubstrateInProcess"},
                                                                 {12, "SubstrateProcessingOver"},
                                                                 {14, "SubstrateNotProcessed"}}};

inline constexpr std::array<EventName, 9> kPerformanceEventNames{{{1, "EPTBegun"},
                                                                  {2, "EPTIdleToBusy"},
                                                                  {3, "EPTBusyToIdle"},
                                                                  {4, "EPTBusyToBusy"},
                                                                  {5, "EPTBusyToBlocked"},
                                                                  {6, "EPTBlockedToBusy"},
                                                                  {7, "EPTBlockedToIdle"},
                                                                  {8, "EPTIdleToBlocked"},
                                                                  {9, "EPTBlockedToBlocked"}}};

}  // namespace cohort::gem

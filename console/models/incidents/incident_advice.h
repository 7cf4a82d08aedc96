/// Recommended responses to incidents, as text and as button actions.
#pragma once

#include <array>
#include <optional>

#include "console/models/incidents/incident.h"
#include "console/models/operations/command_text.h"

namespace cohort::console {

/// The commands that have a button of their own. One more button offers any other command that an
/// alarm recommends.
inline constexpr std::array kAdvisedCommands = {
    CommandAction::kStart,       CommandAction::kSetStationDown, CommandAction::kSetStationStandby,
    CommandAction::kExpediteLot, CommandAction::kResumeLot,      CommandAction::kCancelLot};

/// A recommended action, which either opens a command's confirmation dialog or navigates to a
/// screen.
struct AdvisedAction {
  QString text;  ///< Label, such as "Log MET2 down…"; empty if the action does not apply.
  std::optional<CommandDraft> draft;
  QString screen;   ///< Screen to open if there is no command.
  QString id;       ///< Row to select on `screen`.
  QString refused;  ///< Reason why the action is unavailable; empty if it is available.
};

struct Advice {
  bool isKnown = true;  ///< False if there is no advice for this kind of alarm.
  QStringList sentences;
  /// Recommended actions: at most one per command, plus at most one link.
  QList<AdvisedAction> acts;
};

Advice adviceFor(const PlantState& state, const Incident& incident);

/// Returns the title of the console's action that replaces the command in the alarm's text, or an
/// empty string if the banner should name none.
QString bannerActionText(const PlantState& state, const Incident& incident);

/// Returns the action for `command`, or the link action if `command` is empty.
AdvisedAction findAdvisedAction(const Advice& advice, std::optional<CommandAction> command);

/// Returns the action whose command is not in kAdvisedCommands. There is at most one.
AdvisedAction findOtherAction(const Advice& advice);

}  // namespace cohort::console

#include "console/models/state/shell_state.h"

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

constexpr int kMissedPeriodsBeforeStale = 3;

}  // namespace

ShellState shellStateOf(const PlantState& state, qint64 nowMs) {
  if (!state.linked) return ShellState::kOffline;
  if (!state.serving) return ShellState::kBlocked;
  const qint64 silence = nowMs - state.heardMs;
  return silence > qint64{kMissedPeriodsBeforeStale} * state.plant.periodMs ? ShellState::kStale
                                                                            : ShellState::kLive;
}

bool isStale(ShellState state) {
  return state != ShellState::kLive && state != ShellState::kPast;
}

QString shellWord(ShellState state, bool recorded) {
  if (recorded) {
    return state == ShellState::kLive ? tr("RECORDING")
                                      : tr("RECORDING, %1").arg(shellWord(state, false));
  }
  switch (state) {
    case ShellState::kLive:
      return tr("LIVE");
    case ShellState::kStale:
      return tr("STALE");
    case ShellState::kOffline:
      return tr("OFFLINE");
    case ShellState::kBlocked:
      return tr("BLOCKED");
    case ShellState::kPast:
      return tr("PAST");
  }
  return {};
}

QString throughText(const PlantState& state) {
  const QString text = tr("via %1").arg(siteName(state, state.atSite));
  const SiteState* first = findSite(state, state.firstSite);
  const bool isGone = first != nullptr && !first->inView && state.firstSite != state.atSite;
  return isGone ? tr("%1, %2 is down").arg(text, siteName(state, state.firstSite)) : text;
}

QString commandRefused(const PlantState& state, ShellState shell, CommandAction action) {
  if (shell == ShellState::kPast) {
    return tr("You are viewing past data. Press Esc to return to live data.");
  }
  if (shell == ShellState::kOffline) {
    return tr("Not connected: commands are disabled until the connection is restored.");
  }
  if (shell == ShellState::kBlocked) {
    return tr("No quorum: commands are disabled until the host recovers.");
  }
  if (state.recorded) return tr("Commands are not available in a recording.");
  if (shell == ShellState::kStale) {
    return tr("The data is stale: commands are disabled until updates resume.");
  }
  if (state.person.hasUsers && state.person.user.isEmpty()) {
    return tr("Log in first (Ctrl+L) to send commands.");
  }
  for (const auto& [refused, why] : state.person.refusals) {
    if (refused == action) return why;
  }
  return {};
}

}  // namespace cohort::console

/// Decides when the console sounds an alarm.
#pragma once

#include <QSet>
#include <optional>

#include "console/models/incidents/incident.h"
#include "console/models/state/shell_state.h"

namespace cohort::console {

class Annunciator {
 public:
  static constexpr qint64 kRepeatMs = 30'000;
  /// Minimum time between two sounds, so that a flood does not sound continuously.
  static constexpr qint64 kMinIntervalMs = 5'000;

  /// Returns true if the sound is due: for a new active incident whose priority is at most
  /// `maxPriority`, repeatedly until it is acknowledged, and once when live data is lost. A
  /// `maxPriority` of zero turns the sound off.
  bool update(const QList<Incident>& incidents, ShellState shell, int maxPriority, qint64 nowMs);

 private:
  QSet<QString> announced_;
  bool wasLive_ = false;
  bool isPending_ = false;
  std::optional<qint64> soundedMs_;
};

}  // namespace cohort::console

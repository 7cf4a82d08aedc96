#include "console/models/incidents/annunciator.h"

#include <cstdlib>
#include <utility>

namespace cohort::console {

bool Annunciator::update(const QList<Incident>& incidents, ShellState shell, int maxPriority,
                         qint64 nowMs) {
  const bool isLive = shell == ShellState::kLive;
  bool isNew = std::exchange(wasLive_, isLive) && !isLive;
  bool isUnacknowledged = false;
  if (isLive) {
    QSet<QString> urgent;
    for (const Incident& incident : incidents) {
      const bool awaitsUser = incident.state == IncidentState::kUnacknowledged;
      if (incident.priority > maxPriority) continue;
      if (!awaitsUser && incident.state != IncidentState::kNoAlarm) continue;
      urgent.insert(incident.id);
      isUnacknowledged = isUnacknowledged || awaitsUser;
    }
    isNew = !announced_.contains(urgent);
    isPending_ = isPending_ && !urgent.isEmpty();
    announced_ = urgent;
  }
  isPending_ = maxPriority > 0 && (isPending_ || isNew);
  const qint64 quietMs = soundedMs_ ? std::abs(nowMs - *soundedMs_) : kRepeatMs;
  const bool isDue =
      isPending_ ? quietMs >= kMinIntervalMs : isUnacknowledged && quietMs >= kRepeatMs;
  if (!isDue) return false;
  isPending_ = false;
  soundedMs_ = nowMs;
  return true;
}

}  // namespace cohort::console

#include "console/models/incidents/alarm_kind.h"

#include "services/catalog/manual_hold.h"
#include "services/catalog/released_texts.h"

namespace cohort::console {

AlarmFacts factsOf(const PlantAlarm& alarm) {
  if (!alarm.facts.kind.empty()) return alarm.facts;
  return services::catalog::released_alarm_facts(alarm.name.toStdString(),
                                                 alarm.text.toStdString());
}

AlarmSubject subjectOf(const QString& alarm, const AlarmFacts& facts) {
  const AlarmKind kind = services::catalog::find_alarm_kind(facts.kind);
  if (kind == AlarmKind::kUnknown) return {};
  const auto name = services::catalog::parse_alarm_name(alarm.toStdString());
  return {kind, QString::fromStdString(name.subject), name.site, name.peer};
}

bool isManualHold(const AlarmFacts& facts) {
  return services::catalog::is_manual_hold(facts);
}

}  // namespace cohort::console

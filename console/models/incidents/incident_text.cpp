#include "console/models/incidents/incident_text.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/incidents/alarm_summary.h"
#include "console/models/incidents/incident_story.h"
#include "console/models/news/news_text.h"
#include "console/models/state/failure_text.h"
#include "console/models/state/host_names.h"

namespace cohort::console {

namespace {

/// Postings within this window around the start of an incident count as evidence.
constexpr qint64 kBeforeMs = 3'000;
constexpr qint64 kAfterMs = 12'000;
constexpr int kMaxEvidencePostings = 5;

struct Tenses {
  const char* present;
  const char* past;
};
constexpr Tenses kTenses[] = {{"is ", "was "},           {"are ", "were "},
                              {"has ", "had "},          {"does not ", "did not "},
                              {"cannot ", "could not "}, {"keeps ", "kept "},
                              {"differs ", "differed "}, {"reports", "reported"}};

QString servicesBelow(const QStringList& services) {
  if (services.size() == 1) {
    return tr("%1 is below its minimum").arg(services.first());
  }
  if (services.size() == 2) {
    return tr("%1 and %2 are below their minimum").arg(services.first(), services.last());
  }
  return tr("%1 services are below their minimum").arg(QString::number(services.size()));
}

QString degradedServicesText(const QList<int>& members) {
  const auto [minimum, maximum] = std::minmax_element(members.cbegin(), members.cend());
  const QString with = *minimum != *maximum ? tr("fewer members")
                       : *minimum == 1      ? tr("1 member")
                                            : tr("%1 members").arg(*minimum);
  return members.size() == 1
             ? tr("1 service running with %1").arg(with)
             : tr("%1 services running with %2").arg(QString::number(members.size()), with);
}

/// Returns true if the posting refers to the incident's host or object.
bool concerns(const NewsRow& row, const Incident& incident) {
  const QString host = QString::number(incident.subject.host);
  return std::any_of(row.fields.cbegin(), row.fields.cend(), [&](const auto& field) {
    const auto& [name, value] = field;
    if (name == QStringLiteral("site")) return incident.subject.host != 0 && value == host;
    return !incident.subject.name.isEmpty() && value == incident.subject.name;
  });
}

QStringList postingsAround(const PlantState& state, const Incident& incident, Zone zone) {
  QStringList lines;
  if (incident.sinceMs == 0) return lines;
  for (const NewsRow& row : state.news) {
    if (lines.size() == kMaxEvidencePostings) break;
    if (row.atMs < incident.sinceMs - kBeforeMs || row.atMs > incident.sinceMs + kAfterMs) continue;
    if (!concerns(row, incident) || row.subject == u"program.started") continue;
    const QString sentence = newsSentence(state.plant, row);
    if (!sentence.isEmpty()) {
      lines += tr("%1  %2").arg(timeText(row.atMs, zone, true), sentence);
    }
  }
  return lines;
}

const PlantAlarm* alarmOf(const PlantState& state, const Incident& incident) {
  if (const PlantAlarm* alarm = findAlarm(state, incident.alarm)) {
    if (incident.state != IncidentState::kOver) return alarm;
  }
  const QList<PlantAlarm>& over = state.alarmHistory.over;
  const auto found = std::find_if(over.crbegin(), over.crend(), [&](const PlantAlarm& one) {
    return one.name == incident.alarm && one.raisedMs == incident.sinceMs;
  });
  return found == over.crend() ? nullptr : &*found;
}

}  // namespace

QString alarmSourceText(const PlantState& state, const PlantAlarm& alarm,
                        const AlarmSubject& subject) {
  if (subject.host != 0 && subject.name.isEmpty()) return siteName(state, subject.host);
  return withHostNames(state.plant, alarm.source);
}

QString alarmDescription(const PlantState& state, const PlantAlarm& alarm,
                         const AlarmSubject& subject) {
  if (QString summary = alarmSummary(factsOf(alarm)); !summary.isEmpty()) return summary;
  switch (subject.kind) {
    case AlarmKind::kHostLost:
      return tr("is down");
    case AlarmKind::kServiceMembers:
      return tr("%1 (below its minimum)").arg(alarm.text);
    case AlarmKind::kSensorLimit:
      return tr("is at %1").arg(alarm.text);
    case AlarmKind::kStationAlarm:
    case AlarmKind::kStationMessages:
    case AlarmKind::kStationProfile:
    case AlarmKind::kStationReadings:
    case AlarmKind::kHostDisk:
    // These alarm texts need a verb to form a sentence with the source name.
    case AlarmKind::kHostDiskLow:
      return tr("reports: %1").arg(withHostNames(state.plant, alarm.text));
    default:
      return withHostNames(state.plant, alarm.text);
  }
}

QString toPastTense(const QString& what) {
  for (const auto& [present, past] : kTenses) {
    if (!what.startsWith(QLatin1String(present))) continue;
    return QLatin1String(past) + what.mid(qsizetype(qstrlen(present)));
  }
  return what;
}

QString incidentSentence(const Incident& incident) {
  const QString text = tr("%1 %2").arg(
      incident.about, isActive(incident) ? incident.what : toPastTense(incident.what));
  return incident.occurrence > 1 ? text + tr(" (occurrence %1)").arg(incident.occurrence) : text;
}

IncidentImpact::IncidentImpact(const PlantState& state) : state_(state) {
  for (const StationState& station : state.figures.stations) {
    if (station.waiting > 0) waiting_.insert(station.name, station.waiting);
  }
}

/// Describes the impact of a host outage on the services configured for that host.
QString IncidentImpact::ofHost(int host) const {
  QStringList below;
  QList<int> remainingMemberCounts;
  for (const ServiceInfo& service : state_.plant.services) {
    const GroupState* group = findGroup(state_, service.name);
    if (!service.sites.contains(host) || group == nullptr) continue;
    const int members = int(group->members.size());
    if (members < service.minimum) {
      below += service.name;
    } else if (members < service.sites.size()) {
      remainingMemberCounts += members;
    }
  }
  QStringList parts;
  if (!remainingMemberCounts.isEmpty()) parts += degradedServicesText(remainingMemberCounts);
  if (!below.isEmpty()) parts += servicesBelow(below);
  return parts.join(QStringLiteral(", "));
}

QString IncidentImpact::of(const Incident& incident, const QList<Incident>& consequences) const {
  const AlarmSubject& subject = incident.subject;
  const bool isHostDown = subject.kind == AlarmKind::kHostLost && isActive(incident);
  if (const auto story = storyOf(state_, incident);
      story && (story->affects_lots() || !isActive(incident))) {
    QStringList parts{QString::fromStdString(story->summary())};
    if (isHostDown) parts += ofHost(subject.host);
    parts.removeAll(QString());
    if (!parts.isEmpty()) return parts.join(QStringLiteral("; "));
  }
  if (isHostDown) return ofHost(subject.host);
  if (consequences.size() == 1) return incidentSentence(consequences.first());
  if (!consequences.isEmpty()) {
    const QString more = QString::number(consequences.size());
    return consequences.first().isSimilar ? tr("%1 similar alarms").arg(more)
                                          : tr("%1 related incidents").arg(more);
  }
  const int waiting = isActive(incident) ? waiting_.value(subject.name) : 0;
  if (waiting == 0) return {};
  return waiting == 1 ? tr("1 lot queued") : tr("%1 lots queued").arg(waiting);
}

QString incidentHeadline(const Incident& incident, Zone zone, qint64 nowMs) {
  QString text = incidentSentence(incident);
  if (incident.sinceMs == 0) {
    text = tr("%1 (start time unknown)").arg(text);
  } else if (isActive(incident)) {
    text = tr("%1, %2, %3 ago")
               .arg(text, timeText(incident.sinceMs, zone), ageText(nowMs - incident.sinceMs));
  } else {
    const qint64 lengthMs = incident.clearedMs - incident.sinceMs;
    text = tr("%1, %2, for %3")
               .arg(text, timeText(incident.sinceMs, zone),
                    lengthMs < 1'000 ? tr("less than 1 s") : ageText(lengthMs));
  }
  return incident.impact.isEmpty() ? text : tr("%1 · %2").arg(text, incident.impact);
}

QString incidentStateName(IncidentState state) {
  switch (state) {
    case IncidentState::kUnacknowledged:
      return tr("unacknowledged");
    case IncidentState::kNoAlarm:
      return tr("active");
    case IncidentState::kAcknowledged:
      return tr("acknowledged");
    case IncidentState::kReturned:
      return tr("cleared, unacknowledged");
    case IncidentState::kShelved:
      return tr("shelved");
    case IncidentState::kSuppressed:
      return tr("on hold");
    case IncidentState::kOutOfService:
      return tr("out of service");
    case IncidentState::kOver:
      return tr("closed");
  }
  return {};
}

QString handledByText(const Incident& incident, Zone zone) {
  if (incident.byMs == 0 || incident.by.isEmpty()) return incident.by;
  const QString words =
      incident.state == IncidentState::kShelved ? tr("%1, until %2") : tr("%1, %2");
  return words.arg(incident.by, timeText(incident.byMs, zone));
}

QStringList incidentEvidence(const PlantState& state, const Incident& incident, Zone zone) {
  QStringList lines;
  if (const Failure* failure = findFailure(state, incident.failure)) {
    lines += failureEvidence(state, *failure, zone);
  }
  if (const PlantAlarm* alarm = alarmOf(state, incident)) {
    lines +=
        tr("Alarm raised at %1: %2")
            .arg(timeText(alarm->raisedMs, zone, true), withHostNames(state.plant, alarm->text));
    if (alarm->times > 1) {
      lines += tr("Raised %1 times; earlier occurrences are on the Closed tab").arg(alarm->times);
    }
  }
  if (incident.clearedMs != 0) {
    lines += tr("Cleared at %1").arg(timeText(incident.clearedMs, zone, true));
  }
  return lines + postingsAround(state, incident, zone);
}

}  // namespace cohort::console

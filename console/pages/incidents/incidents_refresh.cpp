/// The IncidentsPage methods that handle plant updates.
#include <QPushButton>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/incidents/incident_actions.h"
#include "console/models/incidents/incident_text.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/fixed_width_tab_bar.h"
#include "console/pages/common/label.h"
#include "console/pages/incidents/incident_detail.h"
#include "console/pages/incidents/incidents_page.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr qint64 kRecordMs = 86'400'000;
constexpr qint64 kRecordIntervalMs = 600'000;
constexpr qint64 kReadingsMarginMs = 300'000;
constexpr qint64 kMaxReadingsSpanMs = 8 * 3'600'000;
/// Polling interval for new readings.
constexpr qint64 kReadingsIntervalMs = 10'000;

QString alarmRateText(const AlarmFlood& flood, const QList<Incident>& incidents, Zone zone) {
  if (flood.sinceMs == 0) {
    return tr("Alarms in the last 10 min: %1").arg(flood.alarms);
  }
  const int causes = countOpen(incidents);
  return tr("FLOOD since %1: %2 alarms in 10 min, %3")
      .arg(timeText(flood.sinceMs, zone))
      .arg(flood.alarms)
      .arg(causes == 1 ? tr("1 root cause") : tr("%1 root causes").arg(causes));
}

QString noRowsText(IncidentScope scope, bool isAlarmServiceKnown) {
  if (!isAlarmServiceKnown && scope != IncidentScope::kEarlier) {
    return tr(
        "The alarm service is not responding: alarm status is unknown. Check its members on the "
        "Groups "
        "screen.");
  }
  switch (scope) {
    case IncidentScope::kOpen:
      return tr("No open incidents. Past incidents are on the Closed tab.");
    case IncidentScope::kSuppressed:
      return tr("No shelved alarms, manual holds, or alarms of equipment that is out of service.");
    case IncidentScope::kEarlier:
      return tr("No incidents closed in the last 24 hours.");
  }
  return {};
}

}  // namespace

const QList<Incident>& IncidentsPage::listed() {
  if (scope() != IncidentScope::kEarlier) return snapshot().incidents;
  const PlantStatePtr& now = snapshot().state;
  const bool isSame = earlierSourceState_ != nullptr && snapshot().area == earlierArea_ &&
                      now->alarmHistory.over.isSharedWith(earlierSourceState_->alarmHistory.over) &&
                      now->alarms.alarms.isSharedWith(earlierSourceState_->alarms.alarms) &&
                      now->failures.isSharedWith(earlierSourceState_->failures);
  earlierArea_ = snapshot().area;
  if (!isSame) earlier_ = earlierArea_.select(*now, closedIncidents(*now, record_.over));
  earlierSourceState_ = now;
  return earlier_;
}

/// Requests the recorded alarms, at most once every ten minutes. Newer alarms are tracked from live
/// updates.
void IncidentsPage::requestRecord() {
  const qint64 toMs = snapshot().nowMs / kRecordIntervalMs * kRecordIntervalMs;
  // Include the current interval, which may have begun before the console started.
  const qint64 endMs = snapshot().past ? snapshot().nowMs : toMs + kRecordIntervalMs;
  requests_.want(QStringLiteral("alarms"), PastAlarmsQuery{toMs - kRecordMs, endMs});
}

void IncidentsPage::take(const HistoryAnswer& answer) {
  const QString key = requests_.take(answer).first;
  if (key.isEmpty() || !answer.fault.isEmpty()) return;
  if (const auto* const trend = std::get_if<Trend>(&answer.body)) {
    detail_->setTrend(key, *trend);
    return;
  }
  record_ = std::get<PastAlarms>(answer.body);
  earlierSourceState_ = nullptr;
  isChanged_ = isChanged_ || scope() == IncidentScope::kEarlier;
  if (isVisible()) refresh();
}

void IncidentsPage::refreshPageHeader() {
  const QList<Incident>& incidents = snapshot().incidents;
  for (int tab = 0; tab < int(IncidentScope::kEarlier); ++tab) {
    tabs_->setCount(tab, countIn(incidents, IncidentScope(tab)));
  }
  const AlarmFlood& flood = state().alarmFlood;
  const int elsewhere = snapshot().incidentsElsewhere;
  const QString rate = snapshot().past ? tr("Alarm rate: not recorded")
                                       : alarmRateText(flood, incidents, snapshot().zone);
  rate_->setText(elsewhere == 0 ? rate
                                : tr("Open in other areas: %1 · %2").arg(elsewhere).arg(rate));
  rate_->setFont(flood.sinceMs == 0 && elsewhere == 0 ? textFont() : strongFont());
}

void IncidentsPage::refresh() {
  refreshPageHeader();
  if (scope() == IncidentScope::kEarlier) requestRecord();
  refreshList();
  refreshDetail();
}

void IncidentsPage::refreshList() {
  const QList<Incident>& incidents = listed();
  table_.setZone(snapshot().zone);
  if (isChanged_ || !incidents.isSharedWith(drawn_)) {
    const bool wasEmpty = table_.rowCount() == 0;
    table_.assign(incidentRows(incidents, scope(), unfolded_, isFiltered_));
    if (wasEmpty || isChanged_) table_.resort();
    drawn_ = incidents;
    isChanged_ = false;
  }
  const bool hasExpired =
      scope() == IncidentScope::kEarlier && record_.knownFromMs > snapshot().nowMs - kRecordMs;
  const QString text = hasExpired ? tr("No incidents closed since %1. Earlier events have expired.")
                                        .arg(dateTimeText(record_.knownFromMs, snapshot().zone))
                                  : noRowsText(scope(), areAlarmsKnown(state()));
  const AreaFilter& area = snapshot().area;
  list_->setEmptyText(area.isActive() ? tr("%1 only: %2").arg(area.name(), text) : text);
  if (hasChosen_ || table_.rowCount() == 0) return;
  hasChosen_ = true;
  list_->selectId(table_.idAt(0));
}

void IncidentsPage::refreshAlarmButtons(const Incident* incident, qsizetype toAcknowledge) {
  const bool hasAlarm = incident != nullptr && scope() != IncidentScope::kEarlier &&
                        findAlarm(state(), incident->alarm) != nullptr;
  const bool isShelved = hasAlarm && incident->state == IncidentState::kShelved;
  const bool canFold =
      incident != nullptr && (incident->consequences > 0 || !incident->cause.isEmpty());
  // A button that disappears must not move its neighbours under the pointer.
  for (QPushButton* button : {acknowledge_, fold_}) keepSpaceWhenHidden(button, true);
  keepSpaceWhenHidden(shelve_, !isShelved);
  setApplicable(acknowledge_, toAcknowledge > 0);
  setApplicable(shelve_, hasAlarm && !isShelved);
  setApplicable(unshelve_, isShelved);
  setApplicable(fold_, canFold);
  fold_->setChecked(canFold && (!incident->cause.isEmpty() || unfolded_.contains(incident->id)));
}

void IncidentsPage::refreshAdvised(const Incident* incident) {
  advice_ = incident == nullptr ? Advice() : adviceFor(state(), *incident);
  for (const auto& [command, button] : std::as_const(advised_)) {
    const AdvisedAction act = findAdvisedAction(advice_, command);
    setApplicable(button, !act.text.isEmpty());
    setTarget(button, act.text);
    button->setProperty("refused", act.refused);
    if (!command) setTip(button, act.text);
  }
  const AdvisedAction other = findOtherAction(advice_);
  setApplicable(other_, other.draft.has_value());
  setTarget(other_, other.text);
  if (!other.draft) return;
  other_->setText(tr("%1…").arg(commandLabel(commandOf(other.draft->action))));
  setCommandAction(other_, other.draft->action);
}

/// Requests trends up to the end of the incident or the current time, rounded up to the polling
/// interval.
void IncidentsPage::requestTrends(const QList<SensorInfo>& sensors, const Incident& first) {
  QStringList names;
  for (const SensorInfo& sensor : sensors) names += sensor.name;
  if (names != trendSensors_) {
    for (const QString& name : std::as_const(trendSensors_)) requests_.forget(name);
    trendSensors_ = names;
  }
  const qint64 begin = first.sinceMs != 0 ? first.sinceMs : state().startedMs;
  const qint64 end = first.clearedMs != 0
                         ? std::min(first.clearedMs + kReadingsMarginMs, snapshot().nowMs)
                         : snapshot().nowMs;
  const qint64 from = begin - kReadingsMarginMs;
  const qint64 to =
      std::min((end / kReadingsIntervalMs + 1) * kReadingsIntervalMs, from + kMaxReadingsSpanMs);
  for (const QString& name : std::as_const(names)) {
    requests_.want(name, TrendQuestion{name, {from * kNsPerMs, to * kNsPerMs}});
  }
}

void IncidentsPage::refreshReadings(const Incident* incident) {
  const QList<Incident>& incidents = listed();
  const Incident* first = incident;
  if (first != nullptr && !first->cause.isEmpty()) {
    if (const Incident* cause = findIncident(incidents, first->cause)) first = cause;
  }
  if (first == nullptr) {
    subject_ = {};
    subjectId_.clear();
  } else if (first->id != subjectId_ || !incidents.isSharedWith(subjectOf_)) {
    subject_ = evidenceOf(state(), incidents, *first, snapshot().zone);
    subjectId_ = first->id;
    subjectOf_ = incidents;
  }
  const QList<SensorInfo> sensors = sensorsOf(state(), subject_).mid(0, IncidentDetail::kTrends);
  detail_->setSensors(sensors, stale(), snapshot().zone);
  if (first != nullptr) requestTrends(sensors, *first);
}

void IncidentsPage::refreshDetail() {
  const Incident* incident = findIncident(listed(), list_->currentId());
  refreshAlarmButtons(incident, wanted().size());
  refreshAdvised(incident);
  updateCommandButtons();
  pane_->setEmptyText(tr("Select an incident to see its details and recommended actions."));
  pane_->showEmpty(incident == nullptr);
  pane_->setTitle(incident == nullptr ? QString() : incidentSentence(*incident));
  if (incident != nullptr) detail_->present(snapshot(), *incident, advice_);
  refreshReadings(incident);
}

}  // namespace cohort::console

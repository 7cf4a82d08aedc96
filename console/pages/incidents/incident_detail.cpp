#include "console/pages/incidents/incident_detail.h"

#include <QVBoxLayout>

#include "console/models/common/translate.h"
#include "console/models/incidents/incident_story.h"
#include "console/models/incidents/incident_text.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kMaxConsequencesShown = 15;

/// Leaves out the services that lost a member if `hasStory`, because the story covers them.
QString consequencesText(const QList<Incident>& incidents, const Incident& first, bool hasStory) {
  QStringList lines;
  for (const Incident& one : incidents) {
    const bool isMembership = one.subject.kind == AlarmKind::kServiceMembers ||
                              one.subject.kind == AlarmKind::kMemberFailed;
    if (one.cause != first.id || (hasStory && isMembership)) continue;
    if (lines.size() == kMaxConsequencesShown) {
      lines += tr("and more: see Show related");
      break;
    }
    lines += incidentSentence(one);
  }
  return lines.join(QLatin1Char('\n'));
}

Html storyTable(const Snapshot& snapshot, const services::catalog::FailureStory& story) {
  const auto host = [&](int site) { return siteName(*snapshot.state, site).toStdString(); };
  const auto time = [&](qint64 ms) { return timeText(ms, snapshot.zone).toStdString(); };
  Html table("<table cellpadding='3'>");
  for (const auto& [label, text] : story.lines(host, time)) {
    QString heading = toQString(label);
    for (const QString& line : toQString(text).split(u'\n')) {
      table += Html("<tr><td><nobr><b>{}</b></nobr></td><td>{}</td></tr>",
                    {std::exchange(heading, {}), line});
    }
  }
  return table += Html("</table>");
}

QString capital(const QString& text) {
  return text.left(1).toUpper() + text.mid(1);
}

/// Formats the incident's state and impact.
QString stateLines(const Incident& incident, Zone zone) {
  const QString by = handledByText(incident, zone);
  const QString word = capital(incidentStateName(incident.state));
  const QString line = by.isEmpty() ? word : tr("%1 by %2").arg(word, by);
  return incident.impact.isEmpty() ? line : line + QLatin1Char('\n') + capital(incident.impact);
}

/// Formats the advice and the target of each action button.
QString adviceLines(const Advice& advice) {
  QStringList lines = advice.sentences;
  for (const AdvisedAction& act : advice.acts) {
    if (!act.draft) continue;
    const QString what = act.text.chopped(act.text.endsWith(QChar(0x2026)) ? 1 : 0);
    const bool isStart = act.draft->action == CommandAction::kStart;
    if (act.refused.isEmpty()) {
      lines += tr("→ %1").arg(what);
    } else if (isStart) {  // Show the reason inline, because a tooltip is easy to miss.
      lines += tr("→ %1 (unavailable): %2").arg(what, act.refused);
    }
  }
  return lines.join(QLatin1Char('\n'));
}

}  // namespace

IncidentDetail::IncidentDetail(QWidget* parent) : QWidget(parent) {
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap / 2);
  story_ = addText(tr("What happened"));
  advice_ = addText(tr("Recommended action"));
  state_ = addText(tr("State"));
  followed_ = addText(tr("Consequences"));
  evidence_ = addText(tr("Evidence"));
  readings_ = addHeading(tr("Readings (from 5 min before)"));
  sensors_ = new SensorTrends(this);
  connect(sensors_, &SensorTrends::opened, this, &IncidentDetail::sensorOpened);
  box->addWidget(sensors_);
  box->addStretch(1);
  setSensors({}, false, Zone::kUtc);
}

Label* IncidentDetail::addHeading(const QString& text) {
  auto* heading = new Label(text, this);
  heading->setFont(strongFont());
  heading->setContentsMargins(0, kGap, 0, 0);
  layout()->addWidget(heading);
  return heading;
}

Label* IncidentDetail::addText(const QString& heading) {
  auto* text = new Label(this);
  headings_.insert(text, addHeading(heading));
  text->setAccessibleName(heading);
  text->setWordWrap(true);
  text->setAlignment(Qt::AlignTop | Qt::AlignLeft);
  text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
  layout()->addWidget(text);
  return text;
}

void IncidentDetail::setSensors(const QList<SensorInfo>& sensors, bool stale, Zone zone) {
  sensors_->setSensors(sensors, stale, zone);
  readings_->setVisible(!sensors.isEmpty());
  sensors_->setVisible(!sensors.isEmpty());
}

void IncidentDetail::setTrend(const QString& sensor, const Trend& trend) {
  sensors_->setTrend(sensor, trend);
}

void IncidentDetail::present(const Snapshot& snapshot, const Incident& incident,
                             const Advice& advice) {
  advice_->setText(adviceLines(advice));
  state_->setText(stateLines(incident, snapshot.zone));
  const auto story = storyOf(*snapshot.state, incident);
  story_->setRichText(story ? storyTable(snapshot, *story) : Html());
  followed_->setText(consequencesText(snapshot.incidents, incident, story.has_value()));
  evidence_->setText(
      incidentEvidence(*snapshot.state, incident, snapshot.zone).join(QLatin1Char('\n')));
  for (const auto [text, heading] : headings_.asKeyValueRange()) {
    text->setVisible(!text->text().isEmpty());
    heading->setVisible(!text->text().isEmpty());
  }
}

}  // namespace cohort::console

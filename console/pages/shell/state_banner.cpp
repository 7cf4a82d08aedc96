#include "console/pages/shell/state_banner.h"

#include <QHBoxLayout>
#include <QPainter>

#include "console/models/common/translate.h"
#include "console/models/incidents/incident_text.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kBannerEdge = 12;

QString pastIncidentText(const Snapshot& snapshot) {
  for (const Incident& incident : snapshot.incidents) {
    if (isOpen(incident) && isActive(incident)) return incidentSentence(incident);
  }
  return areAlarmsKnown(*snapshot.state) ? tr("no active incidents at that time")
                                         : tr("alarms were not recorded");
}

}  // namespace

StateBanner::StateBanner(QWidget* parent) : QWidget(parent), label_(new ElidedLabel(this)) {
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(kBannerEdge + kGap, 0, kGap, 0);
  row->setSpacing(kGap);
  label_->setFont(strongFont());
  row->addWidget(label_, 1);
}

QString StateBanner::text() const {
  return label_->text();
}

void StateBanner::present(const Snapshot& snapshot) {
  const PlantState& state = *snapshot.state;
  shell_ = snapshot.shell;
  setVisible(shell_ != ShellState::kLive);
  const auto since = [&](qint64 ms) {
    return tr("%1 (%2)").arg(timeText(ms, snapshot.zone), ageText(snapshot.nowMs - ms));
  };
  QString text;
  switch (shell_) {
    case ShellState::kLive:
      break;
    case ShellState::kPast:
      text = tr("PAST %1: %2")
                 .arg(timeText(snapshot.nowMs, snapshot.zone), pastIncidentText(snapshot));
      break;
    case ShellState::kStale:
      text = tr("STALE: no data since %1. Values may have changed.").arg(since(state.heardMs));
      break;
    case ShellState::kOffline:
      text = state.siteView == 0
                 ? tr("NOT CONNECTED: the plant is stopped, starting or unreachable. %1")
                       .arg(state.linkReason)
                 : tr("NOT CONNECTED since %1. Commands are disabled. %2")
                       .arg(since(state.linkChangedMs), state.linkReason);
      break;
    case ShellState::kBlocked:
      text = tr("BLOCKED since %1: %2 has no quorum. The network may be partitioned, or most hosts "
                "may be down.")
                 .arg(since(state.servingChangedMs), siteName(state, state.atSite));
      break;
  }
  label_->setText(text);
  setAccessibleName(text);
  update();
}

void StateBanner::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), shell_ == ShellState::kPast ? theme().selection : theme().staleFill);
  const QRectF edge(0, 0, kBannerEdge, height());
  if (shell_ == ShellState::kStale) {
    // Stale is no alarm of the plant: hatched, without an alarm's fill.
    paintHatch(painter, edge);
    painter.fillRect(QRectF(0, 0, 4, height()), theme().muted);
  } else if (shell_ == ShellState::kPast) {
    painter.fillRect(edge, theme().focus);
  } else {
    painter.fillRect(edge, shell_ == ShellState::kBlocked ? theme().high.fill : theme().muted);
  }
  painter.setPen(theme().border);
  painter.drawLine(rect().bottomLeft(), rect().bottomRight());
}

}  // namespace cohort::console

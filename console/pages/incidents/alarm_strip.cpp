#include "console/pages/incidents/alarm_strip.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QHelpEvent>
#include <QPainter>
#include <QPushButton>

#include "console/models/incidents/incident_actions.h"
#include "console/models/incidents/incident_advice.h"
#include "console/models/incidents/incident_text.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kStripHeight = 32;

CellFrame frameFor(const Incident& cause) {
  if (!isActive(cause)) return CellFrame::kReturned;
  return cause.unacknowledged > 0 ? CellFrame::kUnacknowledged : CellFrame::kPlain;
}

}  // namespace

AlarmStrip::AlarmStrip(QWidget* parent)
    : QWidget(parent),
      show_(new QPushButton(tr("Show"), this)),
      acknowledge_(new QPushButton(tr("Acknowledge"), this)) {
  setFixedHeight(kStripHeight);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(kGap, 3, kGap, 3);
  row->setSpacing(kGap);
  row->addStretch(1);
  for (QPushButton* button : {show_, acknowledge_}) {
    button->setFixedHeight(kButtonHeight);
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus);
    row->addWidget(button);
  }
  keepSpaceWhenHidden(acknowledge_, true);
  // A click is for what was there when the button went down.
  connect(show_, &QPushButton::pressed, this, [this] { pressedId_ = id_; });
  connect(show_, &QPushButton::clicked, this,
          [this] { emit showRequested(QStringLiteral("incidents"), pressedId_); });
  connect(acknowledge_, &QPushButton::pressed, this, [this] { pressed_ = wanted_; });
  connect(acknowledge_, &QPushButton::clicked, this, &AlarmStrip::acknowledge);
}

void AlarmStrip::acknowledge() {
  for (const CommandDraft& draft : std::exchange(pressed_, {})) emit alarmSeen(draft);
}

void AlarmStrip::presentCause(const Snapshot& snapshot, const Incident& cause) {
  id_ = cause.id;
  priority_ = cause.urgency;
  frame_ = frameFor(cause);
  text_ = incidentHeadline(cause, snapshot.zone, snapshot.nowMs);
  const QString action = bannerActionText(*snapshot.state, cause);
  if (!action.isEmpty()) text_ = tr("%1 · Action: %2").arg(text_, action);
  wanted_ = acknowledgements(*snapshot.state, snapshot.incidents, {cause.id}, false);
}

void AlarmStrip::presentNone(const Snapshot& snapshot) {
  id_.clear();
  priority_ = 0;
  wanted_.clear();
  const qsizetype hidden = snapshot.incidents.size();
  if (!areAlarmsKnown(*snapshot.state)) {
    text_ = tr("The alarm service is not responding: alarm status is unknown.");
  } else if (stale_) {
    text_ = tr("The data is stale: alarm status is unknown.");
  } else if (hidden > 0) {
    text_ = tr("Nothing needs attention. Shelved, out of service or on hold: %1").arg(hidden);
  } else {
    text_ = tr("Nothing needs attention.");
  }
}

void AlarmStrip::present(const Snapshot& snapshot, bool isPastShown) {
  const PlantState& state = *snapshot.state;
  const Incident* cause = firstRootCause(snapshot.incidents);
  stale_ = isStale(snapshot.shell);
  const QString before = id_;
  if (cause != nullptr) {
    presentCause(snapshot, *cause);
  } else {
    presentNone(snapshot);
  }
  if (isPastShown) text_ = tr("%1: %2").arg(shellWord(snapshot.shell, false), text_);
  setAccessibleName(text_);
  setTarget(show_, id_);
  setTarget(acknowledge_, id_);
  const QString refused = commandRefused(state, snapshot.shell, CommandAction::kAcknowledgeAlarm);
  if (wanted_.isEmpty() && acknowledge_->hasFocus()) show_->setFocus();
  acknowledge_->setVisible(!wanted_.isEmpty());
  acknowledge_->setEnabled(refused.isEmpty());
  setTip(acknowledge_, refused.isEmpty()
                           ? tr("Acknowledges this alarm and the alarms it caused, for all users.")
                           : refused);
  if (priority_ == 1 && before != id_) {
    QAccessibleEvent alert(this, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
  }
  update();
}

bool AlarmStrip::event(QEvent* event) {
  if (event->type() == QEvent::ToolTip) {
    showTip(static_cast<QHelpEvent*>(event)->globalPos(), text_, this);
    return true;
  }
  return QWidget::event(event);
}

void AlarmStrip::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme().background);
  painter.setPen(theme().grid);
  painter.drawLine(rect().bottomLeft(), rect().bottomRight());
  int x = kGap;
  if (priority_ > 0) {
    paintMark(painter, QRectF(x, 0, kMarkSize + 4, height()), priorityMark(priority_), frame_,
              stale_);
    x += kMarkSize + 4 + kGap;
  }
  const int room = show_->x() - x - kGap;
  const bool isNow = priority_ > 0 && frame_ != CellFrame::kReturned;
  painter.setFont(isNow ? strongFont() : textFont());
  painter.setPen(isNow && !stale_ ? theme().text : theme().muted);
  painter.drawText(QRect(x, 0, room, height()), Qt::AlignVCenter,
                   painter.fontMetrics().elidedText(text_, Qt::ElideRight, room));
}

}  // namespace cohort::console

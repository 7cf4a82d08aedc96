#include "console/pages/shell/status_strip.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QStackedWidget>
#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/models/shell/clock_text.h"
#include "console/models/shell/person_text.h"
#include "console/pages/commands/command_strip.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kStatusEdge = 12;
constexpr int kPersonWidth = 150;
constexpr int kThroughShown = 64;  ///< letters
constexpr qint64 kCertificateWarningMs = qint64{30} * 24 * 3600 * 1000;

}  // namespace

StatusStrip::StatusStrip(CommandStrip* notice, QWidget* parent)
    : QWidget(parent),
      state_(new Label(this)),
      middle_(new QStackedWidget(this)),
      notice_(notice),
      clock_(new ElidedLabel(this)),
      hosts_(new Label(this)),
      timeline_(new QPushButton(tr("Timeline"), this)),
      person_(new QPushButton(this)) {
  setFixedHeight(CommandStrip::kHeight);
  setAccessibleName(tr("Status"));
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(kStatusEdge + kGap, 0, kGap, 0);
  row->setSpacing(kGap);
  state_->setFont(strongFont());
  row->addWidget(state_);
  auto* const usual = new QWidget(middle_);
  auto* const usualRow = new QHBoxLayout(usual);
  usualRow->setContentsMargins(kGap, 0, kGap, 0);
  clock_->setFont(numberFont());
  usualRow->addWidget(clock_, 1);
  usualRow->addWidget(hosts_);
  middle_->addWidget(usual);
  middle_->addWidget(notice_);
  middle_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  row->addWidget(middle_, 1);
  timeline_->setCheckable(true);
  setTip(timeline_, tr("Shows the timeline, on which you can go back to any past time."));
  connect(timeline_, &QPushButton::toggled, this, &StatusStrip::timelineToggled);
  person_->setFlat(true);
  person_->setFixedWidth(kPersonWidth);
  connect(person_, &QPushButton::clicked, this, &StatusStrip::personClicked);
  for (QPushButton* const button : {timeline_, person_}) {
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus);
    button->setFixedHeight(kButtonHeight - 2);
    row->addWidget(button);
  }
  row->addWidget(new Label(tr("?  keys"), this));
}

bool StatusStrip::isTimelineWanted() const {
  return timeline_->isChecked();
}

void StatusStrip::setTimelineWanted(bool isWanted) {
  timeline_->setChecked(isWanted);
}

QString StatusStrip::stateText() const {
  return state_->text();
}

QString StatusStrip::clockText() const {
  return clock_->text();
}

void StatusStrip::present(const Snapshot& snapshot, qint64 lagMs) {
  const PlantState& state = *snapshot.state;
  shell_ = snapshot.shell;
  QString word = shellWord(shell_, state.recorded);
  if (shell_ == ShellState::kStale) {
    word = tr("%1, last data %2 ago").arg(word, ageText(snapshot.nowMs - state.heardMs));
  }
  state_->setText(word);
  middle_->setCurrentIndex(notice_->hasNotice() ? 1 : 0);
  clock_->setText(clockLine(state, snapshot.nowMs, snapshot.zone));
  const auto present = std::count_if(state.sites.cbegin(), state.sites.cend(),
                                     [](const SiteState& site) { return site.inView; });
  QString hosts = tr("%1 of %2 hosts, %3")
                      .arg(present)
                      .arg(state.plant.sites.size())
                      .arg(throughText(state).left(kThroughShown));
  if (isStale(shell_)) hosts = tr("last known: %1").arg(hosts);
  if (state.eventsLost > 0) hosts = tr("%1 events lost · %2").arg(state.eventsLost).arg(hosts);
  QString tip = tr("Display latency: %1 ms").arg(lagMs);
  if (const qint64 expiresMs = state.plant.certificateExpiresMs; expiresMs != 0) {
    const QString date = dateTimeText(expiresMs, snapshot.zone).section(QLatin1Char(' '), 0, 0);
    const QString notice = expiresMs <= snapshot.nowMs
                               ? tr("Workstation certificate expired %1").arg(date)
                               : tr("Workstation certificate expires %1").arg(date);
    if (expiresMs - snapshot.nowMs <= kCertificateWarningMs) {
      hosts = tr("%1 · %2").arg(notice, hosts);
    }
    tip += QLatin1Char('\n') + notice;
  }
  hosts_->setText(hosts);
  setTip(hosts_, tip);
  person_->setText(person_->fontMetrics().elidedText(personLabel(state), Qt::ElideRight,
                                                     kPersonWidth - 2 * kGap));
  person_->setEnabled(!state.recorded);
  setTip(person_, tr("%1   keys: Ctrl+L").arg(personSentence(state)));
  update();
}

void StatusStrip::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme().background);
  painter.setPen(theme().grid);
  painter.drawLine(rect().topLeft(), rect().topRight());
  if (!isStale(shell_)) return;
  const QRectF edge(0, 0, kStatusEdge, height());
  painter.fillRect(edge, theme().medium.fill);
  paintHatch(painter, edge);
}

}  // namespace cohort::console

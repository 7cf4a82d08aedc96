#include "console/pages/shell/status_strip.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/models/shell/clock_text.h"
#include "console/models/shell/person_text.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kStatusHeight = 24;
constexpr int kStatusEdge = 12;
constexpr int kPersonWidth = 170;
constexpr int kThroughShown = 64;  ///< letters
constexpr qint64 kCertificateWarningMs = qint64{30} * 24 * 3600 * 1000;

}  // namespace

StatusStrip::StatusStrip(QWidget* parent)
    : QWidget(parent),
      state_(new Label(this)),
      clock_(new ElidedLabel(this)),
      hosts_(new Label(this)),
      person_(new QPushButton(this)),
      help_(new Label(tr("?  keys"), this)) {
  setFixedHeight(kStatusHeight);
  setAccessibleName(tr("Status"));
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(kStatusEdge + kGap, 0, kGap, 0);
  row->setSpacing(2 * kGap);
  state_->setFont(strongFont());
  row->addWidget(state_);
  clock_->setFont(numberFont());
  row->addWidget(clock_, 1);
  row->addWidget(hosts_);
  person_->setFlat(true);
  person_->setAutoDefault(false);
  person_->setFocusPolicy(Qt::TabFocus);
  person_->setFixedSize(kPersonWidth, kStatusHeight - 2);
  connect(person_, &QPushButton::clicked, this, &StatusStrip::personClicked);
  row->addWidget(person_);
  row->addWidget(help_);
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

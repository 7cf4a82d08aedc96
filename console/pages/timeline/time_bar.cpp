#include "console/pages/timeline/time_bar.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>

#include "console/pages/common/hidden_space.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kTimeBarHeight = 32;
constexpr int kShownMomentWidth = 250;
constexpr int kTypedTimeWidth = 90;

}  // namespace

TimeBar::TimeBar(bool recorded, QWidget* parent)
    : QWidget(parent),
      track_(new TimeTrack(this)),
      moment_(new Label(this)),
      field_(new QLineEdit(this)),
      first_(new QPushButton(recorded ? tr("Pause") : tr("Compare with now"), this)),
      second_(new QPushButton(recorded ? tr("Speed 100x") : tr("Back to live"), this)) {
  setFixedHeight(kTimeBarHeight);
  setAccessibleName(tr("Time bar"));
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 1, kGap, 0);
  row->setSpacing(kGap);
  row->addWidget(track_, 1);
  moment_->setFixedWidth(kShownMomentWidth);
  moment_->setFont(strongFont());
  row->addWidget(moment_);
  field_->setPlaceholderText(tr("Time   :"));
  field_->setAccessibleName(tr("Go to a time"));
  setTip(field_, tr("13:42, 13:42:05, 23.11. 13:42, or a relative time such as 5 min or 2 h"));
  field_->setFixedSize(kTypedTimeWidth, kButtonHeight);
  row->addWidget(field_);
  for (QPushButton* button : {first_, second_}) {
    keepSpaceWhenHidden(button);
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus);
    button->setFixedSize(button->sizeHint().width(), kButtonHeight);
    row->addWidget(button);
  }
  connect(field_, &QLineEdit::returnPressed, this, [this] {
    const QString text = field_->text();
    field_->clear();
    track_->setFocus();
    emit typed(text);
  });
  connect(first_, &QPushButton::clicked, this, &TimeBar::firstClicked);
  connect(second_, &QPushButton::clicked, this, &TimeBar::secondClicked);
}

void TimeBar::setMoment(const QString& text) {
  if (moment_->text() == text) return;
  moment_->setText(text);
  setTip(moment_, text);
  track_->setAccessibleDescription(text);
}

QString TimeBar::momentText() const {
  return moment_->text();
}

void TimeBar::focusField() {
  field_->setFocus(Qt::ShortcutFocusReason);
}

void TimeBar::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setPen(theme().border);
  painter.drawLine(rect().topLeft(), rect().topRight());
}

}  // namespace cohort::console

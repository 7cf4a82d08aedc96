#include "console/pages/shell/nav_rail.h"

#include <QButtonGroup>
#include <QMenu>
#include <QStyleOptionToolButton>
#include <QStylePainter>
#include <QToolButton>
#include <QVBoxLayout>
#include <cstdlib>
#include <utility>

#include "console/models/shell/screen_notes.h"
#include "console/pages/common/label.h"
#include "console/pages/common/page.h"
#include "console/pages/style/screen_icon.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kWide = 140;
constexpr int kNarrow = 84;
constexpr int kNarrowButton = 46;
constexpr int kButton = 36;
constexpr int kIcon = 20;
constexpr int kIconGap = 4;  ///< as Qt has it between icon and text
constexpr qint64 kNotedEveryMs = 1'000;

}  // namespace

/// Below the screen's name stands in a few words how things are there.
class RailButton : public QToolButton {
 public:
  using QToolButton::QToolButton;

  QSize sizeHint() const override {
    return {QToolButton::sizeHint().width(), isNarrow() ? kNarrowButton : kButton};
  }
  bool isNarrow() const { return toolButtonStyle() == Qt::ToolButtonTextUnderIcon; }
  void setBadge(int count) {
    badge_ = count;
    update();
  }

  void setNote(const QString& note) {
    if (note == note_) return;
    note_ = note;
    setAccessibleDescription(note);
    update();
  }

 protected:
  void paintEvent(QPaintEvent* event) override {
    if (note_.isEmpty() || height() < 2 * fontMetrics().height() || isNarrow()) {
      QToolButton::paintEvent(event);
      if (!isNarrow() || badge_ == 0) return;
      QPainter painter(this);
      painter.setFont(strongFont());
      painter.drawText(rect().adjusted((width() + kIcon) / 2 + 2, 4, 0, 0),
                       QString::number(badge_));
      return;
    }
    QStyleOptionToolButton option;
    initStyleOption(&option);
    const QString name = std::exchange(option.text, QString());
    QStylePainter painter(this);
    painter.drawComplexControl(QStyle::CC_ToolButton, option);
    const int frame = style()->pixelMetric(QStyle::PM_DefaultFrameWidth, &option, this);
    const int left = frame + iconSize().width() + kIconGap;
    const QRect line(left, 2, width() - left - kIconGap, height() / 2 - 2);
    painter.setFont(textFont());
    painter.setPen(theme().text);
    painter.drawText(line, Qt::AlignVCenter, name);
    painter.setPen(theme().muted);
    painter.drawText(line.translated(0, line.height()), Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(note_, Qt::ElideRight, line.width()));
  }

 private:
  QString note_;
  int badge_ = 0;
};

NavRail::NavRail(QWidget* parent)
    : QWidget(parent),
      group_(new QButtonGroup(this)),
      top_(new QVBoxLayout),
      bottom_(new QVBoxLayout) {
  setAccessibleName(tr("Screens"));
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(4, kGap, 4, kGap);
  box->setSpacing(4);
  top_->setSpacing(4);
  bottom_->setSpacing(4);
  box->addLayout(top_);
  box->addStretch(1);
  box->addLayout(bottom_);
  setFixedWidth(kWide);
}

void NavRail::addScreen(const QString& id, const QString& title, const QString& keys) {
  RailButton* const button = addButton(id, title, keys, top_);
  button->setCheckable(true);
  group_->addButton(button);
  connect(button, &QToolButton::clicked, this, [this, id] { emit chosen(id); });
}

QMenu* NavRail::addMenu(const QString& id, const QString& title) {
  RailButton* const button = addButton(id, title, {}, bottom_);
  button->setMenu(new QMenu(button));
  button->setPopupMode(QToolButton::InstantPopup);
  return button->menu();
}

RailButton* NavRail::addButton(const QString& id, const QString& title, const QString& keys,
                               QVBoxLayout* box) {
  auto* button = new RailButton(this);
  button->setAutoRaise(true);
  button->setIconSize(QSize(kIcon, kIcon));
  button->setMinimumHeight(kIcon + 2);  // The buttons shrink to fit a low window.
  button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
  box->addWidget(button);
  entries_.append({id, title, keys, 0, button});
  refreshIcons();
  updateTexts();
  return button;
}

void NavRail::setCurrent(const QString& id) {
  group_->setExclusive(false);  // No screen is current while the settings are shown.
  for (const Entry& entry : entries_) entry.button->setChecked(entry.id == id);
  group_->setExclusive(true);
}

void NavRail::setBadge(const QString& id, int count) {
  for (Entry& entry : entries_) {
    if (entry.id != id || entry.badge == count) continue;
    entry.badge = count;
    updateTexts();
  }
}

void NavRail::present(const Snapshot& snapshot) {
  setBadge(QStringLiteral("incidents"), countOpen(snapshot.incidents));
  const bool isSoon = std::abs(snapshot.nowMs - notedMs_) < kNotedEveryMs && !snapshot.past;
  // Incident counts are never delayed, because the tabs show the same counts.
  const std::pair counts(countOpen(snapshot.incidents), countUnacknowledged(snapshot.incidents));
  if (narrow_ || (isSoon && counts == notedCounts_)) return;
  notedCounts_ = counts;
  notedMs_ = snapshot.nowMs;
  const QHash<QString, QString> notes =
      screenNotes(*snapshot.state, snapshot.incidents, snapshot.zone);
  for (const Entry& entry : std::as_const(entries_)) {
    const bool isUnknown = isStale(snapshot.shell) && entry.id == u"groups";
    entry.button->setNote(isUnknown ? tr("unknown") : notes.value(entry.id));
  }
}

void NavRail::setNarrow(bool narrow) {
  if (narrow == narrow_) return;
  narrow_ = narrow;
  notedMs_ = 0;
  setFixedWidth(narrow ? kNarrow : kWide);
  updateTexts();
}

void NavRail::refreshIcons() {
  for (const Entry& entry : entries_) entry.button->setIcon(screenIcon(entry.id, kIcon));
}

void NavRail::updateTexts() {
  for (const Entry& entry : entries_) {
    const QString count = entry.badge > 0 ? tr(" (%1)").arg(entry.badge) : QString();
    entry.button->setToolButtonStyle(narrow_ ? Qt::ToolButtonTextUnderIcon
                                             : Qt::ToolButtonTextBesideIcon);
    entry.button->setText(narrow_ ? entry.title : entry.title + count);
    entry.button->setBadge(entry.badge);
    entry.button->setAccessibleName(entry.title + count);
    setTip(entry.button, entry.keys.isEmpty()
                             ? entry.title + count
                             : tr("%1%2   keys: %3").arg(entry.title, count, entry.keys));
  }
}

}  // namespace cohort::console

#include "console/pages/shell/settings_page.h"

#include <QButtonGroup>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

#include "console/pages/common/label.h"
#include "console/pages/shell/alarm_sound.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

SettingsPage::SettingsPage(Preferences* preferences, AlarmSound* sound, QWidget* parent)
    : Page(tr("Settings"), false, parent), preferences_(preferences) {
  auto* const row = new QHBoxLayout;
  row->setSpacing(6 * kGap);
  content()->addLayout(row);
  themes_ = addChoice(row, tr("Theme"), {tr("Light"), tr("Dark")});
  const QString& plantZone = preferences_->plantZone();
  zones_ = addChoice(
      row, tr("Time zone"),
      {tr("UTC (the same on all hosts)"),
       plantZone.isEmpty() ? tr("Local time") : tr("Plant time zone (%1)").arg(plantZone)});
  sounds_ =
      addChoice(row, tr("Alarm sound"), {tr("Off"), tr("Priority 1"), tr("Priorities 1 and 2")});
  auto* const test = new QPushButton(tr("Test sound"), this);
  test->setFixedHeight(kButtonHeight);
  test->setAutoDefault(false);
  row->itemAt(row->count() - 1)->layout()->addWidget(test);
  row->addStretch(1);
  example_ = new Label(this);
  content()->addWidget(example_);
  auto* const soundProblem = new Label(this);
  for (Label* const problem : {soundProblem, new Label(preferences_->fault(), this)}) {
    problem->setWordWrap(true);
    content()->addWidget(problem);
  }
  content()->addStretch(1);
  connect(test, &QPushButton::clicked, sound, &AlarmSound::play);
  connect(sound, &AlarmSound::finished, soundProblem, &Label::setText);
  connect(themes_->button(1), &QAbstractButton::toggled, preferences_, &Preferences::setDark);
  connect(zones_->button(1), &QAbstractButton::toggled, preferences_,
          [this](bool on) { preferences_->setZone(on ? Zone::kLocal : Zone::kUtc); });
  connect(sounds_, &QButtonGroup::idClicked, preferences_, &Preferences::setSoundPriority);
}

QButtonGroup* SettingsPage::addChoice(QHBoxLayout* row, const QString& name,
                                      const QStringList& texts) {
  auto* const column = new QVBoxLayout;
  column->setSpacing(kGap);
  column->setAlignment(Qt::AlignTop);
  row->addLayout(column);
  column->addWidget(makeHeading(name));
  auto* const group = new QButtonGroup(this);
  for (const QString& text : texts) {
    auto* const button = new QRadioButton(text, this);
    button->setFixedHeight(kButtonHeight);
    group->addButton(button, int(group->buttons().size()));
    column->addWidget(button);
  }
  return group;
}

void SettingsPage::focusMain() {
  themes_->button(preferences_->dark() ? 1 : 0)->setFocus();
}

void SettingsPage::refresh() {
  themes_->button(preferences_->dark() ? 1 : 0)->setChecked(true);
  zones_->button(preferences_->zone() == Zone::kLocal ? 1 : 0)->setChecked(true);
  sounds_->button(preferences_->soundPriority())->setChecked(true);
  const qint64 nowMs = snapshot().nowMs;
  example_->setText(
      tr("Current time: %1 %2. Times on the plant clock are labelled \"plant\".")
          .arg(axisTimeText(nowMs, snapshot().zone, false), zoneText(nowMs, snapshot().zone)));
}

}  // namespace cohort::console

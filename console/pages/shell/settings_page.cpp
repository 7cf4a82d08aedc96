#include "console/pages/shell/settings_page.h"

#include <QButtonGroup>
#include <QRadioButton>
#include <QVBoxLayout>

#include "console/pages/common/label.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

SettingsPage::SettingsPage(Preferences* preferences, QWidget* parent)
    : Page(tr("Settings"), false, parent), preferences_(preferences) {
  const auto addChoice = [this](const QString& name, const QString& first, const QString& second) {
    content()->addWidget(makeHeading(name));
    auto* group = new QButtonGroup(this);
    QList<QRadioButton*> buttons;
    for (const QString& text : {first, second}) {
      auto* button = new QRadioButton(text, this);
      button->setFixedHeight(kButtonHeight);
      group->addButton(button);
      content()->addWidget(button);
      buttons.append(button);
    }
    content()->addSpacing(kGap);
    return buttons;
  };
  const QList<QRadioButton*> themes = addChoice(tr("Theme"), tr("Light"), tr("Dark"));
  light_ = themes.at(0);
  dark_ = themes.at(1);
  const QString& plantZone = preferences_->plantZone();
  const QList<QRadioButton*> zones =
      addChoice(tr("Time zone"), tr("UTC (the same at all sites)"),
                plantZone.isEmpty() ? tr("Local time") : tr("Plant time zone (%1)").arg(plantZone));
  utc_ = zones.at(0);
  local_ = zones.at(1);
  example_ = new Label(this);
  content()->addWidget(example_);
  auto* fault = new Label(preferences_->fault(), this);
  fault->setWordWrap(true);
  content()->addWidget(fault);
  content()->addStretch(1);
  connect(dark_, &QRadioButton::toggled, preferences_, &Preferences::setDark);
  connect(local_, &QRadioButton::toggled, preferences_,
          [this](bool on) { preferences_->setZone(on ? Zone::kLocal : Zone::kUtc); });
}

void SettingsPage::focusMain() {
  (preferences_->dark() ? dark_ : light_)->setFocus();
}

void SettingsPage::refresh() {
  (preferences_->dark() ? dark_ : light_)->setChecked(true);
  (preferences_->zone() == Zone::kLocal ? local_ : utc_)->setChecked(true);
  const qint64 nowMs = snapshot().nowMs;
  example_->setText(
      tr("Current time: %1 %2. Times on the plant clock are labelled \"plant\".")
          .arg(axisTimeText(nowMs, snapshot().zone, false), zoneText(nowMs, snapshot().zone)));
}

}  // namespace cohort::console

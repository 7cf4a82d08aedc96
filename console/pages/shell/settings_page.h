/// What a user may choose: theme, time zone and alarm sound.
#pragma once

#include "console/pages/common/page.h"

class QButtonGroup;

namespace cohort::console {

class AlarmSound;
class Preferences;

class SettingsPage : public Page {
  Q_OBJECT

 public:
  SettingsPage(Preferences* preferences, AlarmSound* sound, QWidget* parent = nullptr);
  void focusMain() override;

 protected:
  void refresh() override;

 private:
  /// Adds a column of radio buttons, whose IDs are their indices.
  QButtonGroup* addChoice(QHBoxLayout* row, const QString& name, const QStringList& texts);

  Preferences* preferences_;
  QButtonGroup* themes_;
  QButtonGroup* zones_;
  QButtonGroup* sounds_;
  Label* example_;
};

}  // namespace cohort::console

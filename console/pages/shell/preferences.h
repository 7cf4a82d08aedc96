/// What a user has chosen; kept per user, written on change. A damaged file is put aside.
#pragma once

#include <QMap>
#include <QObject>
#include <optional>

#include "console/models/common/time_text.h"

namespace cohort::console {

class Preferences : public QObject {
  Q_OBJECT

 public:
  /// Without `stored` the file is not used: demonstrations and tests are the same everywhere.
  explicit Preferences(bool stored, QObject* parent = nullptr);

  bool dark() const { return dark_; }
  Zone zone() const { return zone_.value_or(plantZone_.isEmpty() ? Zone::kUtc : Zone::kLocal); }
  void setDark(bool dark);
  void setZone(Zone zone);
  /// Returns the area that the screens are limited to; empty for all areas.
  const QString& area() const { return area_; }
  void setArea(const QString& area);
  /// Returns the lowest alarm priority (1 or 2) that makes a sound, or zero if sound is off.
  int soundPriority() const { return soundPriority_; }
  void setSoundPriority(int priority);

  /// Makes `name` the process's local time zone, and selects it unless the user has chosen UTC.
  /// Requires: the zone exists, and no time has been displayed yet.
  void usePlantZone(const QString& name);
  /// Returns the name passed to usePlantZone(), if any.
  const QString& plantZone() const { return plantZone_; }

  /// Returns the plant files that were opened last, newest first.
  QStringList recentPlants() const;
  void addRecentPlant(const QString& path);

  /// How windows were arranged, by key; empty: not by hand.
  QString layout(const QString& key) const { return layout_.value(key); }
  void setLayout(const QString& key, const QString& value);
  void resetLayout();

  /// What was wrong with the file, in words; empty: nothing was.
  const QString& fault() const { return fault_; }

 signals:
  /// Emitted when the theme or the time zone changes.
  void changed();
  void areaChanged();

 private:
  void read();
  void save() const;

  bool stored_;
  bool dark_ = false;
  std::optional<Zone> zone_;  ///< Unset until the user chooses a zone.
  QString plantZone_;
  QString area_;
  int soundPriority_ = 0;
  QMap<QString, QString> layout_;
  QString fault_;
};

}  // namespace cohort::console

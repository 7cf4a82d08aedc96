#include "console/pages/shell/preferences.h"

#include <QFile>
#include <QSettings>
#include <algorithm>
#include <ctime>

namespace cohort::console {

namespace {

/// Of one value: a longer one is none of ours.
constexpr qsizetype kLongest = 4'000;
constexpr qsizetype kLayoutsKept = 1'000;

QSettings settings() {
  return QSettings(QSettings::IniFormat, QSettings::UserScope, QStringLiteral("cohort"),
                   QStringLiteral("console"));
}

const QString& layoutGroup() {
  static const QString kGroup = QStringLiteral("layout");
  return kGroup;
}

}  // namespace

Preferences::Preferences(bool stored, QObject* parent) : QObject(parent), stored_(stored) {
  if (stored_) read();
}

void Preferences::read() {
  QString path;
  {
    QSettings file = settings();
    file.sync();
    path = file.fileName();
    dark_ = file.value(QStringLiteral("theme")).toString() == QStringLiteral("dark");
    const QString zone = file.value(QStringLiteral("zone")).toString();
    if (!zone.isEmpty()) zone_ = zone == QStringLiteral("local") ? Zone::kLocal : Zone::kUtc;
    area_ = file.value(QStringLiteral("area")).toString();
    soundPriority_ = std::clamp(file.value(QStringLiteral("sound_priority")).toInt(), 0, 2);
    if (file.status() == QSettings::AccessError) {
      fault_ = tr("Cannot read or write the settings file %1.").arg(path);
      return;
    }
    if (file.status() == QSettings::NoError) {
      file.beginGroup(layoutGroup());
      for (const QString& key : file.allKeys()) {
        const QString value = file.value(key).toString();
        if (value.size() <= kLongest && layout_.size() < kLayoutsKept) layout_.insert(key, value);
      }
      return;
    }
  }
  const QString aside = path + QStringLiteral(".damaged");
  QFile::remove(aside);
  QFile::rename(path, aside);
  fault_ = tr("The settings file was damaged and has been renamed to %1.").arg(aside);
}

void Preferences::setDark(bool dark) {
  if (dark == dark_) return;
  dark_ = dark;
  save();
  emit changed();
}

void Preferences::setZone(Zone zone) {
  if (zone == this->zone()) return;
  zone_ = zone;
  save();
  emit changed();
}

void Preferences::setArea(const QString& area) {
  area_ = area;
  if (stored_) settings().setValue(QStringLiteral("area"), area);
  emit areaChanged();
}

void Preferences::setSoundPriority(int priority) {
  soundPriority_ = priority;
  if (stored_) settings().setValue(QStringLiteral("sound_priority"), priority);
}

void Preferences::usePlantZone(const QString& name) {
  plantZone_ = name;
  qputenv("TZ", name.toUtf8());
  tzset();
}

QStringList Preferences::recentPlants() const {
  return stored_ ? settings().value(QStringLiteral("recent_plants")).toStringList() : QStringList();
}

void Preferences::addRecentPlant(const QString& path) {
  constexpr qsizetype kMaxRecentPlants = 10;
  QStringList paths = recentPlants();
  paths.removeAll(path);
  paths.prepend(path);
  if (stored_) settings().setValue(QStringLiteral("recent_plants"), paths.mid(0, kMaxRecentPlants));
}

void Preferences::setLayout(const QString& key, const QString& value) {
  if (layout_.value(key) == value || value.size() > kLongest) return;
  QSettings file = settings();
  file.beginGroup(layoutGroup());
  if (value.isEmpty()) {
    layout_.remove(key);
    if (stored_) file.remove(key);
  } else {
    layout_.insert(key, value);
    if (stored_) file.setValue(key, value);
  }
}

void Preferences::resetLayout() {
  layout_.clear();
  if (stored_) settings().remove(layoutGroup());
}

void Preferences::save() const {
  if (!stored_) return;
  QSettings file = settings();
  file.setValue(QStringLiteral("theme"), dark_ ? QStringLiteral("dark") : QStringLiteral("light"));
  if (!zone_) return;
  file.setValue(QStringLiteral("zone"),
                zone_ == Zone::kLocal ? QStringLiteral("local") : QStringLiteral("utc"));
}

}  // namespace cohort::console

/// Access to the fields of a posting, for formatting. Private to the news formatters.
#pragma once

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/news/news_text.h"
#include "console/models/state/host_names.h"
#include "console/models/state/op_text.h"

namespace cohort::console {

class NewsFields {
 public:
  NewsFields(const PlantInfo& plant, const NewsRow& row) : plant_(plant), row_(row) {}

  /// Returns the field with host names substituted for site numbers.
  QString text(const char* field) const { return withHostNames(plant_, fieldOf(row_, field)); }
  /// Returns the field unchanged. Use it for names of lots, stations and services.
  QString name(const char* field) const { return fieldOf(row_, field); }
  /// Returns the host name for a field that holds a site number.
  QString host(const char* field) const { return hostName(plant_, fieldOf(row_, field).toInt()); }
  bool is(const char* field) const { return fieldOf(row_, field) == QStringLiteral("true"); }
  bool has(const char* field) const { return !fieldOf(row_, field).isEmpty(); }
  /// Names the op whose position is in the field.
  QString op(const char* field = "step") const {
    return has("operation") ? tr("op %1").arg(name("operation"))
                            : opText(plant_.fab, name(field).toInt());
  }
  /// Returns true if the posting's service has all the members that the plant file gives it.
  bool isAtFullStrength() const {
    const auto service = std::ranges::find(plant_.services, name("service"), &ServiceInfo::name);
    return service != plant_.services.end() && name("members").toInt() >= service->sites.size();
  }
  /// Returns ": " followed by the field, or an empty string if the field is missing.
  QString because(const char* field = "reason") const {
    return has(field) ? QStringLiteral(": ") + text(field) : QString();
  }
  QList<std::pair<QString, QString>> changedAlarms() const {
    auto alarms = changedAlarmsOf(row_);
    for (auto& [alarm, state] : alarms) alarm = withHostNames(plant_, alarm);
    return alarms;
  }

 private:
  const PlantInfo& plant_;
  const NewsRow& row_;
};

/// Formatters by subject, for production news and for service news.
using NewsFormatter = QString (*)(const NewsFields&);
using NewsFormatters = QList<std::pair<const char*, NewsFormatter>>;
NewsFormatters productionFormatters();
NewsFormatters serviceFormatters();
/// Formatter that hides full-state postings, which are intended for programs rather than users.
inline QString notDisplayed(const NewsFields&) {
  return {};
}
QString commandSentence(const NewsFields& news);

}  // namespace cohort::console

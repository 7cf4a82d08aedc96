/// The events from which a PlantState is folded. Each knows when it was heard; the order of the
/// events is the order in which the platform delivered them to this console.
///
/// Of state kinds (kStateKinds) only the latest event matters: they may be conflated on their way.
/// All others are history: none of them may be lost silently.
#pragma once

#include <variant>

#include "console/models/state/plant_state.h"
#include "platform/base/variant_index.h"

namespace cohort::console {

struct LinkChange {
  bool linked = false;
  int atSite = 0;
  QString reason;
  int firstSite = 0;  ///< the site that is tried first
};
struct ServingChange {
  bool serving = false;
  /// Of the sites in its view those that the console's daemon does not hear, with the evidence.
  QList<std::pair<int, QString>> suspects = {};
};
struct SitesChange {
  quint64 view = 0;
  QList<std::pair<int, int>> members;       ///< site, incarnation
  QList<std::pair<int, QString>> departed;  ///< site, why
};
struct PastDeparture {
  int site = 0;
  int incarnation = 0;
  quint64 view = 0;    ///< the site view from which it is absent
  QString reason;      ///< in the daemon's words
  QString cause = {};  ///< See services/catalog/causes.h; empty if a released daemon replies.
  bool operator==(const PastDeparture&) const = default;
};
/// The departures that the console's daemon remembers, oldest first.
struct PastDepartures {
  QList<PastDeparture> departures;
};
struct GroupChange {
  QString group;
  QString id;
  quint64 view = 0;
  QStringList members;  ///< processes, oldest first
  QList<std::pair<QString, Departure>> departed;
};
struct NewsItem {
  NewsRow row;
};
struct LotTable {
  LotList lots;
  QString unknown;  ///< why scheduling tells none yet: what it told last stays
};
struct RequestTable {
  QList<Request> requests;
};
struct SensorCatalogue {
  QList<SensorInfo> sensors;
};
/// Samples that follow those already known of their sensor.
struct SampleBlock {
  QString sensor;
  QList<Sample> samples;
};
struct CommandChange {
  CommandRecord record;
};
/// What came of an attempt to log in or out.
struct LogInAnswer {
  QString fault;  ///< empty: it is done
};
/// Lists of the time before this console came, or while it was away, out of the plant's record.
struct EarlierRead {
  qint64 toMs = 0;
  QList<GroupState> groups;
  QList<Failure> failures;
  QList<CommandRecord> commands;
  QList<NewsRow> news;  ///< numbered as in the record: the plant's news have other numbers
  Activity activity;
  MissedEvents missed;
  AlarmHistory alarms;
};
/// Only older recordings have it, and it has no effect: acknowledgements are the alarm
/// service's.
struct Acknowledgement {
  QString failure;
  QString user;
};
/// The console's own queue was full: so many events before this one were dropped.
struct EventGap {
  quint64 count = 0;
};
/// The plant answered a question; without further content.
struct Heard {};
/// A named place in a recording, for pictures and tests; without an effect on the state.
struct Mark {
  QString name;
};

struct PlantEvent {
  qint64 atMs = 0;
  std::variant<Heard, PlantInfo, LinkChange, ServingChange, SitesChange, PastDepartures,
               GroupChange, NewsItem, LotTable, Figures, RequestTable, SensorCatalogue, SampleBlock,
               CommandChange, Acknowledgement, EventGap, Mark, PersonInfo, LogInAnswer, Foresight,
               AlarmTable, Forecast, EarlierRead, HostTable, ClockAccuracy>
      body;
};

/// Returns the index of `Body` in the event's variant.
template <typename Body>
constexpr std::size_t kindOf() {
  return kVariantIndex<decltype(PlantEvent::body), Body>;
}

/// Several kinds, a bit for each.
using EventKinds = quint32;
static_assert(std::variant_size_v<decltype(PlantEvent::body)> <= 32);
template <typename... Bodies>
constexpr EventKinds kindsOf() {
  return ((EventKinds{1} << kindOf<Bodies>()) | ...);
}
constexpr bool isAmong(EventKinds kinds, std::size_t kind) {
  return (kinds >> kind & 1U) != 0;
}

inline constexpr EventKinds kStateKinds =
    kindsOf<Heard, LotTable, Figures, RequestTable, SensorCatalogue, PersonInfo, Foresight,
            AlarmTable, Forecast, HostTable, ClockAccuracy>();

}  // namespace cohort::console

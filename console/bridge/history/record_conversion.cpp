#include "console/bridge/history/record_conversion.h"

#include "console/bridge/convert/plant_reading.h"
#include "console/models/common/translate.h"
#include "services/clients/playback/events.h"

namespace cohort::console {

namespace {

namespace playback = services::playback;
namespace recorder = services::recorder;

static_assert(int(CommandPhase::kReported) == int(playback::Phase::kReported));
static_assert(int(CommandPhase::kRejected) == int(playback::Phase::kRejected));

SitesChange recordedChange(const playback::SitesEvent& event) {
  SitesChange change;
  change.view = quint64(event.view);
  for (const auto& [site, incarnation] : event.members) change.members.append({site, incarnation});
  for (const auto& [site, reason] : event.departed) {
    change.departed.append({site, textFrom(reason)});
  }
  return change;
}

GroupChange recordedChange(const playback::GroupEvent& event) {
  GroupChange change;
  change.group = textFrom(event.name);
  change.id = textFrom(event.id);
  change.view = quint64(event.view);
  for (const std::string& member : event.members) change.members += textFrom(member);
  for (const auto& [member, reason] : event.departed) {
    change.departed.append({textFrom(member), Departure(reason)});
  }
  return change;
}

CommandChange recordedChange(const playback::CommandEvent& event) {
  CommandRecord record;
  record.id = QStringLiteral("entry %1").arg(event.entry);
  record.action = CommandAction(event.action);
  record.phase = CommandPhase(event.phase);
  record.target = textFrom(event.target);
  record.site = event.site;
  record.user = textFrom(event.user);
  record.reason = textFrom(event.reason);
  record.sentMs = event.at.ns / kNsPerMs;
  record.changedMs = record.sentMs;
  record.answer = textFrom(event.error);
  return CommandChange{record};
}

QList<PlantEvent> recordedEvents(qint64 atMs, const std::vector<playback::Event>& recorded) {
  QList<PlantEvent> events;
  for (const playback::Event& event : recorded) {
    std::visit([&](const auto& each) { events.append(PlantEvent{atMs, recordedChange(each)}); },
               event);
  }
  return events;
}

scheduling::Report recordedReport(const client::Message& moment) {
  playback::LotTotals totals;
  scheduling::Report report;
  for (const client::Message& lot : moment.list("lots")) totals.add(lot);
  report.now_ms = moment.integer("plant_ms");
  report.released = totals.released;
  report.split = totals.split;
  report.held = totals.held;
  report.finished = totals.finished;
  report.cancelled = totals.cancelled;
  report.mean_cycle_ms = totals.mean_cycle_ms();
  return report;
}

}  // namespace

QList<PlantEvent> eventsFrom(const recorder::Entry& entry) {
  return recordedEvents(entry.at.ns / kNsPerMs, playback::events_of_entry(entry));
}

Result<QList<PlantEvent>> eventsOfMoment(const client::Message& moment) {
  if (!moment.has("site_view") || !moment.has("lots")) {
    return make_error(Errc::kMalformed, "the recorder's reply contains no plant snapshot");
  }
  client::Message all = moment;
  all.set("total", std::int64_t(moment.list("lots").size()));
  all.set("plant_time_ms", moment.integer("plant_ms")).set("flood", false);
  const auto lots = wire::from_message<scheduling::Lots>(all);
  const auto stations = wire::from_message<scheduling::Stations>(all);
  const auto alarms = wire::from_message<services::alarms::Alarms>(all);
  if (!lots) return std::unexpected(lots.error());
  if (!stations) return std::unexpected(stations.error());
  if (!alarms) return std::unexpected(alarms.error());

  const qint64 atMs = moment.integer("at_ns") / kNsPerMs;
  QList<PlantEvent> events = recordedEvents(atMs, playback::events_of_snapshot(moment));
  LotTable table{lotsFrom(*lots), {}};
  Figures figures = figuresFrom(recordedReport(moment), stations->stations);
  figures.totalsUnknown = true;
  events.append({atMs, table});
  events.append({atMs, figures});
  events.append({atMs, alarmsFrom(*alarms)});
  if (moment.flag("lots_unknown")) {
    events.append({atMs, LotTable{{}, tr("Lots were not recorded at this time.")}});
  }
  if (moment.flag("alarms_unknown")) events.append({atMs, AlarmTable{}});
  return events;
}

}  // namespace cohort::console

#include "console/bridge/convert/plant_reading.h"

#include <QHash>
#include <algorithm>

#include "console/models/common/translate.h"
#include "platform/config/workstations.h"
#include "platform/net/certificate_loader.h"
#include "services/clients/news/api.h"
#include "services/clients/station_service/api.h"

namespace cohort::console {

namespace {

QString processText(ProcessId process) {
  return textFrom(to_string(process));
}

/// One value of a message in words; lists of {name} are names.
QString valueText(const wire::Message::Value& value) {
  struct Words {
    QString operator()(bool flag) const {
      return flag ? QStringLiteral("true") : QStringLiteral("false");
    }
    QString operator()(std::int64_t number) const { return QString::number(number); }
    QString operator()(double number) const { return QString::number(number); }
    QString operator()(const std::string& text) const { return textFrom(text); }
    QString operator()(const Bytes& bytes) const {
      return QStringLiteral("%1 bytes").arg(bytes.size());
    }
    QString operator()(ProcessId process) const { return processText(process); }
    QString operator()(GroupId group) const { return textFrom(to_string(group)); }
    QString operator()(const wire::Message& message) const {
      QStringList parts;
      for (const auto& [name, field] : message.fields()) parts += valueText(field);
      return parts.join(QLatin1Char(' '));
    }
    QString operator()(const wire::Message::List& list) const {
      QStringList parts;
      for (const wire::Message& message : list) parts += (*this)(message);
      return parts.join(QStringLiteral(", "));
    }
  };
  return std::visit(Words{}, value);
}

/// Returns the most important restriction that the station's state and reason do not show.
QString stationRemark(const services::scheduling::StationRow& row) {
  if (!row.remark.empty()) return textFrom(row.remark);
  if (!row.next_state.empty()) {
    return tr("%1 after this job: %2")
        .arg(textFrom(row.next_state), textFrom(row.next_state_reason));
  }
  if (!row.pm_due.empty() && row.state == "productive") {
    return tr("PM due: %1").arg(textFrom(row.pm_due));
  }
  if (row.disqualified.empty() || !row.state_reason.empty()) return {};
  const auto& latest = row.disqualified.front();
  const qint64 others = std::ssize(row.disqualified) - 1 + row.disqualified_omitted;
  const QString recipes = others == 0
                              ? textFrom(latest.recipe)
                              : tr("%1 and %2 more").arg(textFrom(latest.recipe)).arg(others);
  return tr("disqualified for %1: %2").arg(recipes, textFrom(latest.reason));
}

StationState stationFrom(const services::scheduling::StationRow& row) {
  StationState station;
  station.name = textFrom(row.station);
  station.kind = textFrom(row.kind);
  station.area = textFrom(row.area);
  station.state = textFrom(row.state);
  station.step = int(row.step);
  if (row.lots) station.lots = namesFrom(*row.lots);
  station.product = textFrom(row.product);
  station.sinceMs = row.since_ms.value_or(0);
  station.waiting = int(row.waiting.value_or(0));
  station.stateSinceMs = row.state_since_ms;
  station.reason = textFrom(row.state_reason);
  station.remark = stationRemark(row);
  station.nextState = textFrom(row.next_state);
  if (row.next_job) station.secondLots = namesFrom(row.next_job->lots);
  station.family = textFrom(row.family);
  station.pmDue = textFrom(row.pm_due);
  station.awaitsSignOff = row.awaits_sign_off;
  station.nextPm = textFrom(row.next_pm.timed_plan);
  station.nextPmMs = row.next_pm.due_ms.value_or(0);
  station.nextWaferPm = textFrom(row.next_pm.wafer_plan);
  station.nextPmWafers = int(row.next_pm.wafers_left.value_or(0));
  for (const auto& each : row.disqualified) station.disqualified += textFrom(each.recipe);
  return station;
}

/// Adds another vehicle to the entry of its transfer controller.
void addVehicle(const StationState& vehicle, StationState& controller) {
  const bool isFirstBusy = controller.lots.isEmpty() && !vehicle.lots.isEmpty();
  if (isFirstBusy) {
    controller = vehicle;
    return;
  }
  if (vehicle.lots.isEmpty()) return;
  controller.lots += vehicle.lots;
  controller.step = 0;
}

/// Sets a station's totals from its reports. A transfer controller has one report per vehicle.
void setTotals(const std::vector<const services::dispatch::StationReport*>& reports,
               StationState& station) {
  for (const auto* const report : reports) {
    station.jobs += int(report->jobs);
    station.failures = std::max(station.failures, int(report->failures));
    station.utilisation += report->utilisation / double(reports.size());
    station.downShare += (1 - report->reliability.availability) / double(reports.size());
  }
}

}  // namespace

QString textFrom(const std::string& text) {
  return QString::fromStdString(text);
}

PlantInfo plantInfoFrom(const config::PlantFile& file, int periodMs) {
  PlantInfo info;
  if (config::is_workstation_bundle(file)) {
    const net::CertificateLoader certificate(
        net::plant_certificate_files(file.plant.tls_directory, file.plant.name, std::nullopt));
    info.certificateExpiresMs = certificate.status().expires.value_or(WallTime{}).ns / 1'000'000;
  }
  info.name = textFrom(file.plant.name);
  info.clockFactor = file.plant.clock_factor;
  info.periodMs = periodMs;
  for (const config::Site& site : file.sites) {
    info.sites.append({site.number.value, textFrom(site.name),
                       QStringLiteral("%1:%2").arg(textFrom(site.address)).arg(site.port)});
  }
  for (const config::Service& service : file.services) {
    ServiceInfo one{textFrom(service.name), {}, int(service.minimum)};
    for (const SiteId site : service.sites) one.sites.append(site.value);
    info.services.append(one);
  }
  return info;
}

GroupChange groupChangeFrom(const client::ViewChange& change) {
  GroupChange result;
  result.group = textFrom(change.view.name);
  result.id = textFrom(to_string(change.view.group));
  result.view = change.view.number;
  for (const ProcessId member : change.view.members) result.members += processText(member);
  for (const auto& [process, why] : change.departed) {
    result.departed.append({processText(process), Departure(int(why))});
  }
  return result;
}

SitesChange sitesChangeFrom(const client::SiteView& view,
                            const std::vector<std::pair<SiteLife, std::string>>& departed) {
  SitesChange result;
  result.view = view.number;
  for (const SiteLife& life : view.members) {
    result.members.append({life.site.value, life.incarnation.value});
  }
  for (const auto& [life, why] : departed) {
    result.departed.append({life.site.value, textFrom(why)});
  }
  return result;
}

PastDepartures pastDeparturesFrom(const wire::Message& answer) {
  PastDepartures result;
  for (const wire::Message& departure : answer.list("departures")) {
    result.departures.append({int(departure.integer("site")), int(departure.integer("incarnation")),
                              quint64(departure.integer("view")),
                              textFrom(departure.text("reason")),
                              textFrom(departure.text("cause"))});
  }
  return result;
}

QList<std::pair<int, QString>> suspectsFrom(const wire::Message& answer) {
  QList<std::pair<int, QString>> suspects;
  for (const wire::Message& link : answer.list("links")) {
    if (!link.flag("suspected")) continue;
    suspects.append({int(link.integer("site")), textFrom(link.text("evidence"))});
  }
  return suspects;
}

NewsItem newsItemFrom(const tools::NewsItem& item) {
  NewsItem result;
  result.row.number = item.number;
  result.row.atMs = item.posted.ns / kNsPerMs;
  result.row.subject = textFrom(item.subject);
  result.row.poster = processText(item.poster);
  const wire::Message body = services::news::for_people(item.body);
  for (const auto& [name, value] : body.fields()) {
    result.row.fields.append({textFrom(name), valueText(value)});
  }
  if (item.subject == services::news::kAlarmChanged) {
    for (const auto& [alarm, state] : services::news::changed_alarms(item.body)) {
      result.row.alarms.append({textFrom(alarm), textFrom(state)});
    }
  }
  return result;
}

NewsRow newsRowFrom(const services::recorder::Entry& entry) {
  return newsItemFrom({entry.number, entry.at, {}, entry.subject, entry.body}).row;
}

Figures figuresFrom(const services::scheduling::Report& report,
                    const std::vector<services::scheduling::StationRow>& stations) {
  Figures figures;
  figures.plantMs = report.now_ms;
  figures.released = int(report.released);
  figures.split = int(report.split);
  figures.finished = int(report.finished);
  figures.cancelled = int(report.cancelled);
  figures.held = int(report.held);
  // Scheduling reports the lots still to be released; people compare with the whole plan.
  figures.planned = report.planned > 0 ? int(report.planned) + figures.starts() : 0;
  figures.meanCycleMs = report.mean_cycle_ms;
  figures.shortBatches = int(report.short_batches);
  figures.refused = int(report.duplicates_refused);
  QList<StationState>& list = figures.stations;
  list.reserve(std::ssize(stations));
  for (const services::scheduling::StationRow& row : stations) {
    StationState station = stationFrom(row);
    if (!list.isEmpty() && list.last().name == station.name) {
      addVehicle(station, list.last());
    } else {
      list.append(std::move(station));
    }
  }
  QHash<QString, std::vector<const services::dispatch::StationReport*>> reports;
  for (const auto& station : report.stations)
    reports[textFrom(station.station)].push_back(&station);
  for (StationState& station : list) setTotals(reports[station.name], station);
  return figures;
}

void addTransport(const services::scheduling::Transport& answer, Figures& figures) {
  QHash<QString, qsizetype> rows;
  for (qsizetype row = 0; row < figures.stations.size(); ++row) {
    rows.insert(figures.stations.at(row).name, row);
  }
  const auto find = [&](const std::string& name) {
    return figures.stations.begin() + rows.value(textFrom(name), figures.stations.size());
  };
  for (const auto& row : answer.stockers) {
    const auto stocker = find(row.station);
    if (stocker == figures.stations.end()) continue;
    stocker->places = int(row.places);
    stocker->coming = int(row.coming);
    stocker->lots = namesFrom(row.lots);
  }
  for (const auto& row : answer.vehicles) {
    const auto vehicle = find(row.station);
    if (vehicle == figures.stations.end()) continue;
    vehicle->level = textFrom(row.level);
    if (!row.area.empty()) vehicle->area = textFrom(row.area);
  }
  for (const auto& row : answer.moves) {
    const auto vehicle = find(row.station);
    if (vehicle == figures.stations.end()) continue;
    if (row.state == "stranded") {
      vehicle->stranded += namesFrom(row.lots);
      continue;
    }
    vehicle->late = vehicle->late || row.late;
    if (vehicle->lots.size() > std::ssize(row.lots)) continue;  // It has several transfers.
    vehicle->from = textFrom(row.from);
    vehicle->to = textFrom(row.to);
  }
}

PlantAlarm alarmFrom(const services::alarms::AlarmRow& row) {
  PlantAlarm alarm;
  alarm.name = textFrom(row.alarm);
  alarm.source = textFrom(row.source);
  alarm.text = textFrom(row.text);
  alarm.priority = row.priority;
  if (row.state == "acknowledged") alarm.state = PlantAlarmState::kAcknowledged;
  if (row.state == "returned") alarm.state = PlantAlarmState::kReturned;
  if (row.state == "shelved") alarm.state = PlantAlarmState::kShelved;
  alarm.first = row.first;
  alarm.times = int(row.times);
  alarm.raisedMs = row.raised.ns / kNsPerMs;
  alarm.clearedMs = row.cleared.value_or(WallTime{}).ns / kNsPerMs;
  alarm.acknowledgedBy = textFrom(row.acknowledged_by);
  alarm.shelvedUntilMs = row.shelved_until.value_or(WallTime{}).ns / kNsPerMs;
  alarm.shelvedBy = textFrom(row.shelved_by);
  alarm.facts = row.facts;
  alarm.sight = textFrom(services::alarms::sight_of(row));
  return alarm;
}

AlarmTable alarmsFrom(const services::alarms::Alarms& answer) {
  AlarmTable table;
  table.known = true;
  table.flood = answer.flood;
  for (const services::alarms::AlarmRow& row : answer.alarms) table.alarms.append(alarmFrom(row));
  return table;
}

QList<Request> requestsFrom(const std::string& service, const client::Message& answer) {
  QList<Request> requests;
  for (const wire::Message& row : answer.list("orders")) {
    Request request;
    request.service = textFrom(service);
    request.order = QString::number(row.integer("order"));
    request.kind = textFrom(row.text("kind"));
    request.station = textFrom(row.text("station"));
    request.step = int(row.integer("step"));
    request.lots = namesFrom(services::station_service::lots_of(row));
    const ProcessId coordinator = row.process("coordinator");
    request.coordinator =
        coordinator.valid() ? processText(coordinator) : textFrom(row.text("coordinator"));
    request.takeovers = int(row.integer("takeovers"));
    requests.append(request);
  }
  return requests;
}

SensorInfo sensorInfoFrom(const sensors::ListedSensor& sensor) {
  SensorInfo info;
  info.name = textFrom(sensor.info.name);
  info.station = textFrom(sensor.info.station);
  info.quantity = textFrom(sensor.info.quantity);
  info.unit = textFrom(sensor.info.unit);
  if (sensor.newest) info.newest = sampleFrom(*sensor.newest);
  return info;
}

Sample sampleFrom(const sensors::Reading& reading) {
  return {reading.time.ns,
          reading.value,
          reading.value_error,
          reading.time_error_ns,
          Quality(int(reading.quality)),
          reading.plant_ms};
}

sensors::Reading readingFrom(const Sample& sample) {
  sensors::Reading reading;
  reading.time = WallTime{sample.atNs};
  reading.time_error_ns = sample.timeErrorNs;
  reading.value = sample.value;
  reading.value_error = sample.error;
  reading.quality = sensors::Quality(int(sample.quality));
  reading.plant_ms = sample.plantMs;
  return reading;
}

Trend trendFrom(const sensors::WindowAnswer& answer) {
  Trend trend;
  trend.span = {answer.from.ns, answer.to.ns};
  trend.expiredBeforeNs = answer.expired_before.ns;
  for (const sensors::WindowPoint& one : answer.points) {
    TrendPoint point;
    point.span = {one.first_time.ns, one.last_time.ns};
    point.count = int(one.count);
    point.bad = int(one.bad);
    point.first = one.first;
    point.last = one.last;
    point.low = one.minimum;
    point.high = one.maximum;
    point.worst = Quality(int(one.worst));
    point.gapBefore = one.gap_before;
    trend.points.append(point);
  }
  for (const sensors::Gap& gap : answer.gaps) {
    trend.gaps.append({{gap.from.ns, gap.to.ns}, textFrom(gap.reason)});
  }
  return trend;
}

Readings readingsFrom(const sensors::IntervalAnswer& answer) {
  Readings readings;
  for (const sensors::IntervalSample& one : answer.samples) {
    readings.samples.append({int(one.sensor), one.membership == sensors::Membership::kCertain,
                             sampleFrom(one.reading)});
  }
  readings.certain = qint64(answer.certain);
  readings.possible = qint64(answer.possible);
  for (const std::string& why : answer.incomplete) readings.missing.append(textFrom(why));
  return readings;
}

Statistics statisticsFrom(const sensors::WindowAnswer& window,
                          const sensors::AggregateAnswer& aggregates) {
  Statistics statistics;
  statistics.expiredBeforeNs = window.expired_before.ns;
  if (!window.points.empty()) {
    const sensors::WindowPoint& all = window.points.front();
    statistics.count = qint64(all.count);
    statistics.bad = qint64(all.bad);
    statistics.low = all.minimum;
    statistics.high = all.maximum;
    statistics.last = all.last;
  }
  if (aggregates.values.size() != 2) return statistics;
  statistics.mean = aggregates.values[0].value;
  statistics.goodShare = aggregates.values[1].value;
  if (statistics.goodShare) *statistics.goodShare /= 100;
  return statistics;
}

Noted notedFrom(const sensors::Event& event) {
  Noted noted;
  noted.span = {event.from.ns, event.to.ns};
  switch (event.kind) {
    case sensors::EventKind::kAnnotation:
      noted.kind = NotedKind::kAnnotation;
      break;
    case sensors::EventKind::kCorrection:
      noted.kind = NotedKind::kCorrection;
      break;
    case sensors::EventKind::kAlarm:
      noted.kind = NotedKind::kAlarm;
      break;
    case sensors::EventKind::kAlarmCleared:
      noted.kind = NotedKind::kAlarmCleared;
      break;
    default:
      noted.kind = NotedKind::kOther;
  }
  noted.station = textFrom(event.station);
  noted.sensor = textFrom(event.sensor);
  const QString word = textFrom(std::string(sensors::to_string(event.kind)));
  noted.text = event.text.empty() ? word : QStringLiteral("%1: %2").arg(word, textFrom(event.text));
  if (!event.who.empty()) noted.text += QStringLiteral(" (%1)").arg(textFrom(event.who));
  return noted;
}

}  // namespace cohort::console

#include "console/models/operations/host_rows.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/state/host_names.h"

namespace cohort::console {

namespace {

constexpr double kGigabyte = 1e9;
constexpr qint64 kGigabyteBytes = 1'000'000'000;

const QString& nothing() {
  static const QString kNothing = QStringLiteral("–");
  return kNothing;
}

bool hasMemberAt(const GroupState* group, int site) {
  return group != nullptr && std::any_of(group->members.cbegin(), group->members.cend(),
                                         [site](const Member& one) { return one.site == site; });
}

struct Services {
  int there = 0;
  int running = 0;
};
Services servicesAt(const PlantState& state, int site) {
  Services services;
  for (const ServiceInfo& service : state.plant.services) {
    if (!service.sites.contains(site)) continue;
    ++services.there;
    if (hasMemberAt(findGroup(state, service.name), site)) ++services.running;
  }
  return services;
}

/// Returns the latest pending host command for `site`, or null.
const CommandRecord* pendingHostCommand(const PlantState& state, int site) {
  for (auto one = state.commands.crbegin(); one != state.commands.crend(); ++one) {
    if (one->site == site && isHostAction(one->action) && isPending(*one)) return &*one;
  }
  return nullptr;
}

QString bytesText(qint64 bytes) {
  return tr("%1 GB").arg(double(bytes) / kGigabyte, 0, 'f', bytes < 10 * kGigabyteBytes ? 1 : 0);
}

QString shareText(qint64 free, qint64 total) {
  return tr("%1 of %2 free").arg(bytesText(free), bytesText(total));
}

QString timeOfDay(qint64 ms, qint64 beside, Zone zone) {
  const bool far = std::abs(ms - beside) > 20 * 3'600'000LL;
  return far ? dateTimeText(ms, zone) : timeText(ms, zone);
}

Cell loadCell(const HostReport* host) {
  if (host == nullptr || !host->hasReplied) return cellOf(nothing(), -1.0);
  Cell cell = cellOf(tr("%1 %").arg(host->load * 100, 0, 'f', 0), host->load);
  cell.tip = tr("Runnable processes as a percentage of the CPU count");
  return cell;
}

Cell memoryCell(const HostReport* host) {
  if (host == nullptr || !host->hasReplied || host->memoryTotal == 0)
    return cellOf(nothing(), -1.0);
  Cell cell = cellOf(tr("%1 free").arg(bytesText(host->memoryFree)), host->memoryFree);
  cell.tip = shareText(host->memoryFree, host->memoryTotal);
  return cell;
}

/// Appends the time until the disk is full, if known, to the free-space text `free`.
QString diskText(const HostReport& host, const QString& free) {
  return host.diskLeftS == 0 ? free
                             : tr("%1, full in %2").arg(free, ageText(host.diskLeftS * 1'000));
}

Cell diskCell(const HostReport* host) {
  if (host == nullptr || !host->hasReplied || host->diskTotal == 0) return cellOf(nothing(), -1.0);
  const QString free = tr("%1 free").arg(bytesText(host->diskFree));
  Cell cell = cellOf(diskText(*host, free), host->diskFree);
  cell.tip = tr("%1. %2").arg(shareText(host->diskFree, host->diskTotal),
                              host->diskLeftS == 0 ? tr("Not expected to fill up within a day.")
                                                   : tr("The disk is filling up; see the alarm."));
  return cell;
}

QString retentionLabel(const QString& name) {
  if (name == QLatin1String("readings")) return tr("Readings");
  return name == QLatin1String("results") ? tr("Results") : tr("Event record");
}

QString retentionPeriodText(double days) {
  if (days >= 36'500) return tr("over 100 years");
  if (days >= 1'000) return tr("%1 years").arg(days / 365, 0, 'f', 1);
  return days >= 2 ? tr("%1 days").arg(qint64(days)) : tr("%1 h").arg(days * 24, 0, 'f', 1);
}

QString retentionText(const HostRetention& kept, Zone zone) {
  const auto size = [](qint64 bytes) {
    return bytes < kGigabyteBytes ? tr("%1 MB").arg(double(bytes) / 1e6, 0, 'f', 0)
                                  : bytesText(bytes);
  };
  QStringList parts{tr("%1 of %2").arg(size(kept.bytes), size(kept.budgetBytes))};
  if (kept.daysThatFit > 0) parts += tr("%1 fit").arg(retentionPeriodText(kept.daysThatFit));
  if (kept.minDays > 0) parts += tr("minimum %1").arg(retentionPeriodText(double(kept.minDays)));
  if (kept.expiredBeforeMs != 0) {
    parts += tr("expired before %1").arg(dateTimeText(kept.expiredBeforeMs, zone));
  }
  return parts.join(QStringLiteral(", "));
}

QString clockText(const HostReport& host) {
  if (host.clock.isEmpty()) return nothing();
  if (host.clockErrorNs < 0) return host.clock;
  const QString error = tr("± %1 ms").arg(double(host.clockErrorNs) / 1e6, 0, 'f', 3);
  const bool good = host.clock == QLatin1String("synchronised");
  return good ? error : tr("%1, %2").arg(error, host.clock);
}

Cell clockCell(const HostReport* host) {
  if (host == nullptr) return cellOf(nothing(), -1);
  Cell cell = cellOf(clockText(*host), host->clockErrorNs);
  if (!host->clockSuspects.isEmpty()) {
    cell.tip =
        tr("%1; suspect clocks: %2").arg(cell.text, host->clockSuspects.join(QStringLiteral(", ")));
  }
  return cell;
}

/// Extracts the version number: "cohort 0.3.0, build 5acf64c0" yields "0.3.0".
QString versionText(const HostReport& host) {
  if (host.version.isEmpty()) return host.hasReplied ? tr("first release") : nothing();
  const QString words = host.version.section(QLatin1Char(','), 0, 0);
  return words.section(QLatin1Char(' '), -1);
}

/// Describes the host's status during a rolling upgrade.
QString upgradeText(const PlantState& state, const HostReport& host) {
  if (host.level == 0 || state.hosts.level == 0) return {};
  const int best = std::max_element(state.hosts.hosts.cbegin(), state.hosts.hosts.cend(),
                                    [](const auto& a, const auto& b) { return a.level < b.level; })
                       ->level;
  if (host.level < best) return tr("upgrade pending");
  return state.hosts.level < best ? tr("upgraded, others pending") : QString();
}

Cell versionCell(const PlantState& state, const HostReport* host) {
  if (host == nullptr) return cellOf(nothing());
  const QString upgrade = upgradeText(state, *host);
  Cell cell = cellOf(versionText(*host));
  if (!upgrade.isEmpty()) cell.text = tr("%1, %2").arg(cell.text, upgrade);
  cell.tip = host->version.isEmpty() ? cell.text : host->version;
  return cell;
}

/// Formats the reason why a host left the view. A "site N: " prefix identifies the reporting host.
QString departureReasonText(const PlantState& state, const QString& reason) {
  const QString words = withHostNames(state.plant, reason);
  const qsizetype end = words.indexOf(QStringLiteral(": "));
  if (end <= 0 || !reason.startsWith(QStringLiteral("site "))) return words;
  return tr("%2 (reported by %1)").arg(words.left(end), words.mid(end + 2));
}

QString lastLeft(const PlantState& state, int site) {
  const HostReport* host = findHost(state, site);
  if (host != nullptr && !host->leftReason.isEmpty()) {
    return departureReasonText(state, host->leftReason);
  }
  const SiteState* place = findSite(state, site);
  if (place == nullptr || place->inView) return {};
  return departureReasonText(state, place->reason);
}

/// Formats an elapsed time. Seconds are omitted to reduce repainting while the plant is idle.
QString hostAgeText(qint64 ms) {
  const qint64 minutes = ms / 60'000;
  if (minutes < 1) return tr("< 1 min");
  return minutes < 60 ? tr("%1 min").arg(minutes) : ageText(ms);
}

QString maintenanceText(const HostAbsence& absence, qint64 nowMs, Zone zone) {
  QStringList words{tr("maintenance")};
  if (!absence.who.isEmpty()) words += absence.who;
  if (!absence.reason.isEmpty()) words += absence.reason;
  if (absence.untilMs != 0) {
    const QString until = timeOfDay(absence.untilMs, nowMs, zone);
    words +=
        absence.untilMs < nowMs ? tr("was due back at %1").arg(until) : tr("until %1").arg(until);
  }
  return words.join(QStringLiteral(", "));
}

Cell stateCell(const PlantState& state, int site, Zone zone) {
  Cell cell = cellOf(hostStatusText(state, site, zone));
  const HostCondition condition = hostCondition(state, site);
  cell.sort = int(condition);
  if (!suspicionOf(state, site).isEmpty()) cell.mark = CellMark::kSuspected;
  if (condition == HostCondition::kGone) cell.mark = CellMark::kFailed;
  if (condition == HostCondition::kOut) cell.mark = CellMark::kStopped;
  if (condition == HostCondition::kLeaving) cell.mark = CellMark::kDraining;
  cell.pending = condition == HostCondition::kLeaving;
  return cell;
}

qint64 sinceMs(const PlantState& state, int site) {
  const HostReport* host = findHost(state, site);
  if (host != nullptr && host->absence.sinceMs != 0) return host->absence.sinceMs;
  const SiteState* place = findSite(state, site);
  return place != nullptr ? place->sinceMs : 0;
}

}  // namespace

const HostReport* findHost(const PlantState& state, int site) {
  const auto found = std::find_if(state.hosts.hosts.cbegin(), state.hosts.hosts.cend(),
                                  [site](const HostReport& one) { return one.site == site; });
  return found == state.hosts.hosts.cend() ? nullptr : &*found;
}

HostCondition hostCondition(const PlantState& state, int site) {
  const HostReport* host = findHost(state, site);
  const SiteState* place = findSite(state, site);
  const CommandRecord* command = pendingHostCommand(state, site);
  if (command != nullptr && command->action == CommandAction::kTakeHostOut) {
    return HostCondition::kLeaving;
  }
  if (host != nullptr && host->absence.sinceMs != 0) return HostCondition::kOut;
  if (place == nullptr || (!place->inView && place->incarnation == 0)) {
    return HostCondition::kNeverSeen;
  }
  if (!place->inView) return HostCondition::kGone;
  const Services services = servicesAt(state, site);
  if (services.running == services.there) return HostCondition::kInService;
  return HostCondition::kPartial;
}

QString hostStatusText(const PlantState& state, int site, Zone zone) {
  const HostReport* host = findHost(state, site);
  const CommandRecord* command = pendingHostCommand(state, site);
  if (command != nullptr && !command->answer.isEmpty()) return command->answer;
  const QString suspicion = suspicionOf(state, site);
  if (!suspicion.isEmpty()) {
    return tr("suspected: %1").arg(withHostNames(state.plant, suspicion));
  }
  switch (hostCondition(state, site)) {
    case HostCondition::kInService:
      return host != nullptr && host->witness ? tr("in service (witness)") : tr("in service");
    case HostCondition::kLeaving:
      return tr("draining");
    case HostCondition::kOut:
      return maintenanceText(host != nullptr ? host->absence : HostAbsence{}, state.heardMs, zone);
    case HostCondition::kPartial: {
      const Services services = servicesAt(state, site);
      return tr("%1 of %2 services up").arg(services.running).arg(services.there);
    }
    case HostCondition::kGone:
      return tr("down");
    case HostCondition::kNeverSeen:
      return tr("never seen");
  }
  return {};
}

QString hostDown(const PlantState& state, int site, Zone zone) {
  const SiteState* place = findSite(state, site);
  if (place != nullptr && place->inView) return {};
  const QString name = siteName(state, site);
  if (place == nullptr || place->sinceMs == 0) return tr("%1 is down.").arg(name);
  return tr("%1 has been down since %2.").arg(name, timeText(place->sinceMs, zone));
}

QList<Column> hostColumns() {
  return {{tr("Host"), QStringLiteral("host"), false, 10},
          {tr("State"), QStringLiteral("state"), false, 26},
          {tr("Since"), QStringLiteral("since"), true, 12},
          {tr("Load"), QStringLiteral("load"), true, 6},
          {tr("Memory"), QStringLiteral("memory"), true, 12},
          {tr("Disk"), QStringLiteral("disk"), true, 12},
          {tr("Clock"), QStringLiteral("clock"), true, 12},
          {tr("Services"), QStringLiteral("services"), true, 8},
          {tr("Version"), QStringLiteral("version"), false, 10},
          {tr("Last outage"), QStringLiteral("left"), false, 24}};
}

QList<TableRow> hostRows(const PlantState& state, Zone zone, qint64 nowMs) {
  QList<TableRow> rows;
  for (const SiteState& place : state.sites) {
    const int site = place.site;
    const HostReport* host = place.inView ? findHost(state, site) : nullptr;
    const Services services = servicesAt(state, site);
    const qint64 since = sinceMs(state, site);
    Cell age = cellOf(since == 0 ? nothing() : hostAgeText(nowMs - since), since);
    if (since != 0) age.tip = dateTimeText(since, zone);
    age.atMs = since;
    const QString running = services.running == services.there
                                ? QString::number(services.there)
                                : tr("%1 of %2").arg(services.running).arg(services.there);
    const QString left = lastLeft(state, site);
    Cell name = cellOf(siteName(state, site));
    name.tip = tr("%1 (number %2 in the plant file)").arg(name.text).arg(site);
    rows.append({QString::number(site),
                 {name, stateCell(state, site, zone), age, loadCell(host), memoryCell(host),
                  diskCell(host), clockCell(host), cellOf(running, services.running),
                  versionCell(state, host), cellOf(left.isEmpty() ? nothing() : left)}});
  }
  return rows;
}

QList<std::pair<QString, QString>> hostFacts(const PlantState& state, int site, Zone zone,
                                             qint64 nowMs) {
  QList<std::pair<QString, QString>> facts{{tr("State"), hostStatusText(state, site, zone)}};
  const auto add = [&facts](const QString& label, const QString& text) {
    if (!text.isEmpty() && text != nothing()) facts.append({label, text});
  };
  const qint64 since = sinceMs(state, site);
  if (since != 0) {
    add(tr("Since"), tr("%1, %2 ago").arg(dateTimeText(since, zone), hostAgeText(nowMs - since)));
  }
  const HostReport* host = findHost(state, site);
  if (host != nullptr && hostDown(state, site, zone).isEmpty()) {
    if (host->hasReplied) add(tr("Load"), loadCell(host).text);
    if (host->memoryTotal != 0) {
      add(tr("Memory"), shareText(host->memoryFree, host->memoryTotal));
    }
    if (host->diskTotal != 0) {
      add(tr("Disk"), diskText(*host, shareText(host->diskFree, host->diskTotal)));
    }
    for (const HostRetention& kept : host->retention) {
      add(retentionLabel(kept.name), retentionText(kept, zone));
    }
    const Cell clock = clockCell(host);
    add(tr("Clock"), clock.tip.isEmpty() ? clock.text : clock.tip);
    add(tr("Version"), host->version.isEmpty() ? versionText(*host) : host->version);
    add(tr("Upgrade"), upgradeText(state, *host));
  }
  add(tr("Last outage"), lastLeft(state, site));
  return facts;
}

}  // namespace cohort::console

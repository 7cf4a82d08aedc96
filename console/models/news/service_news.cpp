#include "console/models/common/translate.h"
#include "console/models/news/news_fields.h"

namespace cohort::console {

namespace {

QString serviceView(const NewsFields& n) {
  const QString service = n.name("service");
  const int members = n.name("members").toInt();
  const QString left = members == 1 ? tr("1 member") : tr("%1 members").arg(members);
  if (n.name("reason") == QStringLiteral("site failed")) {
    return tr("%1: member on %2 lost (host down), %3 left").arg(service, n.text("departed"), left);
  }
  if (n.has("departed")) {
    return tr("%1: member on %2 lost, %3 left%4")
        .arg(service, n.text("departed"), left, n.because());
  }
  if (n.has("joined")) {
    const QString text = tr("%1: member on %2 joined, now %3").arg(service, n.text("joined"), left);
    return n.isAtFullStrength() ? tr("%1 (full strength)").arg(text) : text;
  }
  return tr("%1 has %2").arg(service, left);
}
QString restart(const NewsFields& n) {
  return tr("Restarting %1 on %2, attempt %3")
      .arg(n.name("service"), n.host("site"), n.name("attempt"));
}
QString restartAbandoned(const NewsFields& n) {
  return tr("Gave up restarting %1 on %2%3").arg(n.name("service"), n.host("site"), n.because());
}
QString takeover(const NewsFields& n) {
  const QString work = n.name("kind") == QStringLiteral("move")
                           ? tr("transfer of %1").arg(n.name("lots"))
                           : tr("%1 of %2").arg(n.op(), n.name("lots"));
  return tr("Failover from %4 to %1: %2 at %3")
      .arg(n.host("to_site"), work, n.name("station"), n.host("from_site"));
}
QString programStarted(const NewsFields& n) {
  return tr("%1 started on %2").arg(n.name("program"), n.host("site"));
}
QString programEnded(const NewsFields& n) {
  const QString how = n.has("signal") ? tr("on signal %1").arg(n.name("signal"))
                                      : tr("with code %1").arg(n.name("exit_code"));
  return tr("%1 on %2 exited %3").arg(n.name("program"), n.host("site"), how);
}
QString drill(const NewsFields& n) {
  return tr("%1 on %2 paused for a drill at %3 of %4")
      .arg(n.name("service"), n.host("site"), n.op(), n.name("lots"));
}

QString siteView(const NewsFields& n) {
  QStringList parts;
  if (n.has("departed")) parts += tr("%1 is down%2").arg(n.text("departed"), n.because());
  if (n.has("joined")) parts += tr("%1 joined").arg(n.text("joined"));
  return parts.isEmpty() ? tr("Host membership confirmed") : parts.join(QStringLiteral("; "));
}
QString siteDeparted(const NewsFields& n) {
  return tr("Host %1 went down (%2)").arg(n.host("site"), n.text("reason"));
}

QString disk(const NewsFields& n) {
  if (!n.is("fills") && !n.is("short")) {
    return tr("%1: disk space back to normal").arg(n.host("site"));
  }
  return tr("%1: %2").arg(n.host("site"), n.text("text"));
}
QString pathDown(const NewsFields& n) {
  return tr("Network path %1 from %2 to %3 is down%4")
      .arg(n.name("path"), n.host("site"), n.host("peer"), n.because());
}
QString pathUp(const NewsFields& n) {
  return tr("Network path %1 from %2 to %3 is restored")
      .arg(n.name("path"), n.host("site"), n.host("peer"));
}
QString storeDisk(const NewsFields& n) {
  if (!n.is("set")) return tr("%1 is storing readings again").arg(n.host("site"));
  return tr("%1 cannot store readings%2").arg(n.host("site"), n.because());
}
QString retentionShort(const NewsFields& n) {
  if (n.is("set")) return tr("%1 %2").arg(n.host("site"), n.text("text"));
  return tr("%1 has enough space for its %2 again").arg(n.host("site"), n.name("class"));
}
QString trailNotKept(const NewsFields& n) {
  return tr("%1 cannot write the audit trail%2").arg(n.host("site"), n.because());
}
QString trailKept(const NewsFields& n) {
  return tr("%1 is writing the audit trail again").arg(n.host("site"));
}

QString clockState(const NewsFields& n) {
  const QString state = n.name("state");
  const QString words = state == QStringLiteral("synchronised")   ? tr("%1: clock synchronized")
                        : state == QStringLiteral("free-running") ? tr("%1: clock free-running")
                        : state == QStringLiteral("holdover")
                            ? tr("%1: clock in holdover (time source lost)")
                        : state == QStringLiteral("disrupted") ? tr("%1: clock unreliable")
                                                               : tr("%1: clock starting");
  return words.arg(n.host("site"));
}
QString clockSuspect(const NewsFields& n) {
  const QString words = n.is("suspected") ? tr("%1: clock out of sync (reported by %2)")
                                          : tr("%1: clock back in sync (reported by %2)");
  return words.arg(n.text("suspect"), n.host("site"));
}

QString sinkLost(const NewsFields& n) {
  return tr("Cannot forward readings to %1%2").arg(n.name("sink"), n.because());
}
QString sinkRestored(const NewsFields& n) {
  return tr("Forwarding to %1 resumed").arg(n.name("sink"));
}
QString noticesLost(const NewsFields& n) {
  return tr("Cannot deliver notifications for rule %1%2").arg(n.name("rule"), n.because());
}
QString noticesRestored(const NewsFields& n) {
  return tr("Notifications for rule %1 resumed").arg(n.name("rule"));
}
QString newsLost(const NewsFields& n) {
  return tr("Postings lost: %1 (last subject: %2)").arg(n.name("postings"), n.name("last"));
}
QString hole(const NewsFields& n) {
  return tr("Gap in the record%1").arg(n.because());
}
QString shiftNote(const NewsFields& n) {
  return tr("Handover note signed by %1").arg(n.name("who"));
}
QString clockSet(const NewsFields& n) {
  return tr("Recorder clock set back%1").arg(n.because());
}

QString alarmStateLabel(const QString& state) {
  if (state == QStringLiteral("acknowledged")) return tr("Acknowledged: %1");
  if (state == QStringLiteral("returned")) return tr("Cleared: %1");
  return state == QStringLiteral("shelved") ? tr("Shelved: %1") : tr("Alarm: %1");
}

QString alarmChanged(const NewsFields& n) {
  constexpr qsizetype kMaxListed = 5;
  const auto alarms = n.changedAlarms();
  QStringList parts;
  for (const auto& [alarm, state] : alarms.mid(0, kMaxListed)) {
    parts += alarmStateLabel(state).arg(alarm);
  }
  if (alarms.size() > kMaxListed) parts += tr("%1 more").arg(alarms.size() - kMaxListed);
  return parts.join(QStringLiteral("; "));
}

}  // namespace

NewsFormatters serviceFormatters() {
  return {{"service.view", serviceView},
          {"service.all", notDisplayed},
          {"service.restart", restart},
          {"service.restart-abandoned", restartAbandoned},
          {"service.takeover", takeover},
          {"program.started", programStarted},
          {"program.ended", programEnded},
          {"drill.reached", drill},
          {"site.view", siteView},
          {"site.departed", siteDeparted},
          {"site.disk", disk},
          {"site.path-down", pathDown},
          {"site.path-up", pathUp},
          {"sensors.disk", storeDisk},
          {"history.retention", retentionShort},
          {"audit.not-kept", trailNotKept},
          {"audit.kept", trailKept},
          {"clock.state", clockState},
          {"clock.suspect", clockSuspect},
          {"history.sink-lost", sinkLost},
          {"history.sink-back", sinkRestored},
          {"notification.lost", noticesLost},
          {"notification.back", noticesRestored},
          {"news.lost", newsLost},
          {"record.hole", hole},
          {"record.clock", clockSet},
          {"record.note", shiftNote},
          {"alarm.changed", alarmChanged},
          {"alarm.all", notDisplayed},
          {"command.done", commandSentence}};
}

}  // namespace cohort::console

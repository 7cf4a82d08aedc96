#include "lab/console/comparison.h"

#include <QJsonArray>
#include <QMap>
#include <QSet>
#include <algorithm>

#include "console/models/common/sorted_index_model.h"
#include "console/pages/common/data_table.h"
#include "console/pages/incidents/incidents_page.h"

namespace cohort::lab {

using console::ConsoleDriver;
using console::IncidentScope;

namespace {

QString textOf(const QJsonValue& object, const char* field) {
  return object[QLatin1String(field)].toVariant().toString();
}

QJsonArray listOf(const QList<QJsonObject>& answer, const char* field) {
  return answer.isEmpty() ? QJsonArray() : answer.first()[QLatin1String(field)].toArray();
}

QString siteName(const LivePlant& plant, int site) {
  const config::Site* known = plant.file().site(SiteId{static_cast<std::uint16_t>(site)});
  return known == nullptr ? QString() : QString::fromStdString(known->name);
}

// ---- Console side

QString firstWord(const QString& text) {
  return text.section(QLatin1Char(' '), 0, 0);
}

QString lotLine(const QString& lot, const QString& priority, const QString& step,
                const QString& held) {
  return QStringLiteral("lot %1: %2, %3, held '%4'").arg(lot, priority, step, held);
}

void addLots(const ConsoleDriver& driver, QStringList& lines) {
  driver.type(QStringLiteral("gl"));
  for (const ConsoleDriver::Row& row : driver.rows("WIP")) {
    const QString priority = row[QStringLiteral("priority")];
    const QString step = row[QStringLiteral("step")];
    lines += lotLine(row[QStringLiteral("lot")],
                     priority == QStringLiteral("–") ? QStringLiteral("normal") : priority,
                     step == QStringLiteral("exit") ? QStringLiteral("out") : firstWord(step),
                     row[QStringLiteral("where")].section(QStringLiteral("on hold: "), 1));
  }
}

/// Adds the alarms on all tabs, including collapsed rows. From "Closed", adds only unacknowledged
/// released holds. Skips failures that have no alarm, because only the console lists them.
void addAlarms(const ConsoleDriver& driver, QStringList& lines) {
  driver.type(QStringLiteral("gi"));
  auto* const page = qobject_cast<console::IncidentsPage*>(driver.page());
  // This filter matches every row, so all rows are expanded.
  page->setFilterText(QStringLiteral("-~~"));
  QSet<QString> listed;
  for (const IncidentScope scope :
       {IncidentScope::kSuppressed, IncidentScope::kOpen, IncidentScope::kEarlier}) {
    page->show(scope);
    const QAbstractItemModel& rows = *driver.table("Incidents")->model();
    for (int row = 0; row < rows.rowCount(); ++row) {
      const QString alarm =
          rows.index(row, 3).data(Qt::ToolTipRole).toString().section(QLatin1Char('\n'), 1);
      const bool isSeen = !rows.index(row, 6).data().toString().isEmpty();
      if (alarm.isEmpty()) continue;
      const bool isReleasedHold = alarm.endsWith(u".held") && !isSeen && !listed.contains(alarm);
      listed.insert(alarm);
      if (scope == IncidentScope::kEarlier && !isReleasedHold) continue;
      lines +=
          QStringLiteral("alarm %1%2").arg(alarm, isSeen ? QStringLiteral(", seen") : QString());
    }
  }
  page->show(IncidentScope::kOpen);
  page->setFilterText({});
}

void addHosts(const ConsoleDriver& driver, QStringList& lines) {
  driver.type(QStringLiteral("gd"));
  for (const ConsoleDriver::Row& row : driver.rows("Hosts")) {
    const bool isUp = row[QStringLiteral("state")] != QStringLiteral("down");
    lines +=
        QStringLiteral("host %1: %2, %3 services")
            .arg(row[QStringLiteral("host")], isUp ? QStringLiteral("up") : QStringLiteral("down"),
                 firstWord(row[QStringLiteral("services")]));
  }
}

void addServices(const ConsoleDriver& driver, QStringList& lines) {
  driver.type(QStringLiteral("gg"));
  for (const ConsoleDriver::Row& row : driver.rows("Groups")) {
    lines += QStringLiteral("service %1: %2")
                 .arg(row[QStringLiteral("group")], row[QStringLiteral("hosts")]);
  }
}

}  // namespace

QStringList shownBy(const ConsoleDriver& driver) {
  QStringList lines;
  addLots(driver, lines);
  addAlarms(driver, lines);
  addHosts(driver, lines);
  addServices(driver, lines);
  lines.sort();
  return lines;
}

namespace {

// ---- Plant side

void addLots(const LivePlant& plant, QStringList& lines) {
  for (const QJsonValue lot : listOf(plant.ask("lots list"), "lots")) {
    if (!textOf(lot, "finished_ms").isEmpty()) continue;
    const bool isLeaving = lot[QLatin1String("out")].toBool();
    lines += lotLine(textOf(lot, "lot"), textOf(lot, "priority"),
                     isLeaving ? QStringLiteral("out") : QStringLiteral("S") + textOf(lot, "step"),
                     textOf(lot, "hold_reason"));
  }
}

void addAlarms(const LivePlant& plant, QStringList& lines) {
  for (const QJsonValue alarm : listOf(plant.ask("alarms"), "alarms")) {
    const bool isSeen = !textOf(alarm, "acknowledged_by").isEmpty();
    lines += QStringLiteral("alarm %1%2")
                 .arg(textOf(alarm, "alarm"), isSeen ? QStringLiteral(", seen") : QString());
  }
}

/// Returns the member sites of each configured service, oldest first.
QMap<QString, QStringList> membersOf(const LivePlant& plant) {
  QMap<QString, QStringList> members;
  for (const QJsonValue group : listOf(plant.ask("groups"), "groups")) {
    const QString name = textOf(group, "name");
    if (plant.file().service(name.toStdString()) == nullptr) continue;
    for (const QJsonValue member : group[QLatin1String("members")].toArray()) {
      members[name] +=
          siteName(plant, textOf(member, "process").section(QLatin1Char('.'), 0, 0).toInt());
    }
  }
  return members;
}

}  // namespace

QStringList saidBy(const LivePlant& plant) {
  QStringList lines;
  addLots(plant, lines);
  addAlarms(plant, lines);
  const QMap<QString, QStringList> members = membersOf(plant);
  for (auto one = members.cbegin(); one != members.cend(); ++one) {
    lines += QStringLiteral("service %1: %2").arg(one.key(), one->join(QStringLiteral(", ")));
  }
  QSet<int> up;
  for (const QJsonValue member : listOf(plant.ask("sites"), "members")) {
    up += member[QLatin1String("site")].toInt();
  }
  for (const config::Site& site : plant.file().sites) {
    const QString name = QString::fromStdString(site.name);
    const auto services = std::count_if(members.cbegin(), members.cend(),
                                        [&](const auto& one) { return one.contains(name); });
    const bool isUp = up.contains(site.number.value);
    lines += QStringLiteral("host %1: %2, %3 services")
                 .arg(name, isUp ? QStringLiteral("up") : QStringLiteral("down"))
                 .arg(services);
  }
  lines.sort();
  return lines;
}

QString difference(const QStringList& shown, const QStringList& said) {
  QStringList lines;
  for (const QString& line : shown) {
    if (!said.contains(line)) lines += QStringLiteral("only the console: ") + line;
  }
  for (const QString& line : said) {
    if (!shown.contains(line)) lines += QStringLiteral("only cohort: ") + line;
  }
  return lines.join(QLatin1Char('\n'));
}

bool isInTrail(const LivePlant& plant, const char* command, const QString& target,
               const QString& reason) {
  const QList<QJsonObject> records = plant.ask("audit");
  return std::any_of(records.cbegin(), records.cend(), [&](const QJsonObject& asked) {
    const bool isMatchingCommand =
        textOf(asked, "command") == QLatin1String(command) && textOf(asked, "reason") == reason &&
        textOf(asked, "what").split(QStringLiteral(", ")).contains(target);
    return isMatchingCommand &&
           std::any_of(records.cbegin(), records.cend(), [&](const QJsonObject& end) {
             return textOf(end, "event") == QStringLiteral("done") &&
                    textOf(end, "of") == textOf(asked, "number");
           });
  });
}

}  // namespace cohort::lab

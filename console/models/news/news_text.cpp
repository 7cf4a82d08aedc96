#include "console/models/news/news_text.h"

#include <QHash>
#include <algorithm>
#include <iterator>

#include "console/models/common/translate.h"
#include "console/models/news/news_fields.h"
#include "console/models/news/news_table.h"
#include "services/catalog/released_texts.h"

namespace cohort::console {

namespace {

const QHash<QString, NewsFormatter>& sentences() {
  static const QHash<QString, NewsFormatter> kAll = [] {
    QHash<QString, NewsFormatter> all;
    for (const auto& [subject, sentence] : productionFormatters() + serviceFormatters()) {
      all.insert(QString::fromLatin1(subject), sentence);
    }
    return all;
  }();
  return kAll;
}

/// Describes the command, or returns an empty string if no text is defined for it.
QString commanded(const NewsFields& n) {
  const QString what = n.name("command");
  const QString lot = n.name("lot");
  if (what == QStringLiteral("hold")) return tr("hold %1").arg(lot);
  if (what == QStringLiteral("release-hold")) return tr("release hold on %1").arg(lot);
  if (what == QStringLiteral("cancel")) return tr("cancel %1").arg(lot);
  if (what == QStringLiteral("expedite")) return tr("change the priority of %1").arg(lot);
  if (what == u"release" || (what == u"start" && n.has("product"))) {
    return tr("start lots of %1").arg(n.name("product"));
  }
  if (what == QStringLiteral("release-plan")) {
    return tr("start plan %1").arg(n.name("plan"));
  }
  if (what == QStringLiteral("set-station")) {
    return tr("set %1 to %2").arg(n.name("station"), n.name("state"));
  }
  if (what == u"comment") return tr("comment on %1: %2").arg(lot, n.name("text"));
  if (what == u"skip-step") return tr("skip %1 of %2").arg(n.op(), lot);
  if (what == u"dedicate") {
    return n.has("station") ? tr("dedicate %1 of %2 to %3").arg(n.op(), lot, n.name("station"))
                            : tr("remove the dedication of %2 at %1").arg(n.op(), lot);
  }
  if (what == u"qualify") {
    return (n.is("qualified") ? tr("qualify %1 for %2") : tr("disqualify %1 for %2"))
        .arg(n.name("station"), n.name("recipe"));
  }
  if (what == u"complete-pm")
    return tr("sign off PM %1 on %2").arg(n.name("plan"), n.name("station"));
  const bool isMemberNews = n.has("program");
  if (isMemberNews && what == QStringLiteral("signal")) {
    return tr("send %1 to %2 on %3").arg(n.name("signal"), n.name("program"), n.host("site"));
  }
  if (isMemberNews) return tr("%1 %2 on %3").arg(what, n.name("program"), n.host("site"));
  if (n.has("alarm")) return tr("%1 alarm %2").arg(what, n.name("alarm"));
  return {};
}

}  // namespace

QString fieldOf(const NewsRow& row, const char* name) {
  for (const auto& [key, value] : row.fields) {
    if (key == QLatin1String(name)) return value;
  }
  return {};
}

QList<std::pair<QString, QString>> changedAlarmsOf(const NewsRow& row) {
  if (!row.alarms.isEmpty()) return row.alarms;
  QList<std::pair<QString, QString>> alarms;
  const std::string summary = fieldOf(row, "alarms").toStdString();
  for (const auto& [alarm, state] : services::catalog::released_changed_alarms(summary)) {
    alarms.append({QString::fromStdString(alarm), QString::fromStdString(state)});
  }
  return alarms;
}

bool isAboutLot(const NewsRow& row, const QString& lot) {
  const QString lots = fieldOf(row, "lots");
  if (lots.contains(lot) && lots.split(QStringLiteral(", ")).contains(lot)) return true;
  return fieldOf(row, "lot") == lot;
}

bool isNewsGap(const NewsRow& row) {
  return row.gapTo != 0 || row.subject == u"record.hole" || row.subject == u"news.lost";
}

QString commandSentence(const NewsFields& n) {
  QString what = commanded(n);
  if (what.isEmpty() && n.has("lot")) what = tr("%1 %2").arg(n.name("command"), n.name("lot"));
  if (what.isEmpty()) what = tr("%1 (%2)").arg(n.name("command"), n.name("service"));
  const QString who = n.has("who") ? n.name("who") : tr("Command");
  if (n.is("ok")) return tr("%1: %2%3").arg(who, what, n.because());
  return tr("%1 (refused): %2%3").arg(who, what, n.because("error"));
}

QString newsSentence(const PlantInfo& plant, const NewsRow& row) {
  if (row.gapTo != 0) return {};
  const NewsFormatter sentence = sentences().value(row.subject, nullptr);
  if (sentence != nullptr) return sentence(NewsFields(plant, row));
  return tr("%1: %2").arg(row.subject, withHostNames(plant, newsSummary(row)));
}

bool isDisplayable(const NewsRow& row) {
  if (row.subject == QStringLiteral("station.alarm")) {
    return fieldOf(row, "set") == QStringLiteral("true");
  }
  if (row.subject == QStringLiteral("alarm.changed")) return !changedAlarmsOf(row).isEmpty();
  return !row.subject.endsWith(QStringLiteral(".all"));
}

bool isTrackingCommand(const NewsRow& row) {
  if (row.subject != u"command.done" || fieldOf(row, "ok") != u"true") return false;
  const QString command = fieldOf(row, "command");
  return command == u"track-in" || command == u"track-out" || command == u"abort" ||
         command == u"undo-track-out";
}

QList<NewsRow> displayableNews(const QList<NewsRow>& news) {
  QList<NewsRow> rows;
  rows.reserve(news.size());
  std::copy_if(news.cbegin(), news.cend(), std::back_inserter(rows), isDisplayable);
  return rows;
}

QString unlistedNewsText(const QList<NewsRow>& news) {
  QStringList parts;
  const qsizetype internal = news.size() - std::ranges::count_if(news, isDisplayable);
  if (internal > 0) parts += tr("%1 internal").arg(internal);
  if (!news.isEmpty() && news.first().number > 1)
    parts += tr("%1 earlier").arg(news.first().number - 1);
  return parts.isEmpty() ? QString() : tr("Not listed: %1").arg(parts.join(QStringLiteral(", ")));
}

QStringList formattedSubjects() {
  QStringList subjects = sentences().keys();
  subjects.sort();
  return subjects;
}

}  // namespace cohort::console

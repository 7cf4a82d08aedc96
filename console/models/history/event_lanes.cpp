#include "console/models/history/event_lanes.h"

#include <QHash>
#include <algorithm>
#include <tuple>

#include "console/models/common/translate.h"
#include "console/models/news/news_table.h"
#include "console/models/news/news_text.h"
#include "console/models/state/failure_text.h"

namespace cohort::console {

namespace {

void sortByTime(QList<LaneMark>& marks) {
  std::sort(marks.begin(), marks.end(), [](const LaneMark& a, const LaneMark& b) {
    return std::tie(a.span.fromNs, a.text) < std::tie(b.span.fromNs, b.text);
  });
}

/// Ends the bar that the key began, if there is one.
void endBar(QList<LaneMark>& marks, QHash<QString, qsizetype>& open, const QString& key,
            qint64 atNs) {
  const auto found = open.constFind(key);
  if (found == open.constEnd()) return;
  marks[*found].span.toNs = std::max(atNs, marks.at(*found).span.fromNs);
  marks[*found].still = false;
  marks[*found].frame = CellFrame::kReturned;
  open.erase(found);
}

void addFailures(const PlantState& state, QList<LaneMark>& marks) {
  for (const Failure& failure : state.failures) {
    if (failure.sinceMs == 0) continue;  // It was before this console started, at an unknown time.
    const bool still = !failure.isOver;
    const qint64 until = std::max(failure.clearedMs, failure.sinceMs);
    const QString what =
        tr("%1 %2").arg(failureSource(state, failure), failureWhat(state, failure));
    marks.append({{failure.sinceMs * kNsPerMs, until * kNsPerMs},
                  still,
                  priorityMark(failure.priority),
                  still ? CellFrame::kPlain : CellFrame::kReturned,
                  what,
                  what});
  }
}

/// An alarm that begins and is over is one mark.
class AlarmMarks {
 public:
  explicit AlarmMarks(QList<LaneMark>& marks) : marks_(marks) {}
  void tell(const QString& key, qint64 atNs, bool set, const QString& what) {
    endBar(marks_, open_, key, atNs);
    if (!set) return;
    open_.insert(key, marks_.size());
    marks_.append({{atNs, atNs}, true, CellMark::kPriority3, CellFrame::kPlain, what, what});
  }

 private:
  QList<LaneMark>& marks_;
  QHash<QString, qsizetype> open_;
};

/// The alarm service has the best list of active alarms: with their priority, and from before this
/// console started.
void takeStandingAlarms(const AlarmTable& table, const QStringList& stations,
                        QList<LaneMark>& marks) {
  if (!table.known) return;
  marks.removeIf([](const LaneMark& mark) { return mark.still; });
  for (const PlantAlarm& alarm : table.alarms) {
    if (!stations.contains(alarm.source)) continue;
    const qint64 at = alarm.raisedMs * kNsPerMs;
    const bool over = alarm.state == PlantAlarmState::kReturned;
    const QString what = tr("%1: %2").arg(alarm.source, alarm.text);
    marks.append({{at, at},
                  !over,
                  priorityMark(alarm.priority),
                  over ? CellFrame::kReturned : CellFrame::kPlain,
                  what,
                  what});
  }
}

EventLane alarmLane(const PlantState& state, const QStringList& stations,
                    const QList<Noted>& noted) {
  EventLane lane{tr("Alarms"), {}, state.startedMs * kNsPerMs};
  AlarmMarks alarms(lane.marks);
  for (const NewsRow& row : state.news) {
    const QString station = fieldOf(row, "station");
    if (row.subject != QStringLiteral("station.alarm") || !stations.contains(station)) continue;
    alarms.tell(station + QLatin1Char(' ') + fieldOf(row, "alarm") + fieldOf(row, "name"),
                row.atMs * kNsPerMs, fieldOf(row, "set") == QStringLiteral("true"),
                tr("%1: %2").arg(station, fieldOf(row, "text")));
  }
  for (const Noted& one : noted) {
    const bool begins = one.kind == NotedKind::kAlarm;
    if ((!begins && one.kind != NotedKind::kAlarmCleared) || !stations.contains(one.station)) {
      continue;
    }
    alarms.tell(one.sensor, one.span.fromNs, begins, tr("%1: %2").arg(one.sensor, one.text));
  }
  takeStandingAlarms(state.alarms, stations, lane.marks);
  addFailures(state, lane.marks);
  sortByTime(lane.marks);
  return lane;
}

/// What people have written, about these stations or the whole plant.
EventLane notesLane(const QStringList& stations, const QList<Noted>& noted) {
  EventLane lane{tr("Notes"), {}, 0};
  for (const Noted& one : noted) {
    if (one.kind != NotedKind::kAnnotation && one.kind != NotedKind::kCorrection) continue;
    if (!one.station.isEmpty() && !stations.contains(one.station)) continue;
    const QString about = one.sensor.isEmpty() ? one.station : one.sensor;
    const QString tip = about.isEmpty() ? one.text : tr("%1: %2").arg(about, one.text);
    lane.marks.append({one.span, false, CellMark::kEvent, CellFrame::kPlain, one.text, tip});
  }
  return lane;
}

/// What a station had in work, from the news of steps begun and finished.
EventLane stationLane(const QList<NewsRow>& news, const QString& station, qint64 knownFromNs) {
  EventLane lane{tr("Lots at %1").arg(station), {}, knownFromNs};
  QHash<QString, qsizetype> open;
  for (const NewsRow& row : news) {
    const bool begins = row.subject == QStringLiteral("lot.step-started");
    const bool ends = row.subject == u"lot.step-finished" || row.subject == u"lot.step-aborted";
    if ((!begins && !ends) || fieldOf(row, "station") != station) continue;
    const QString lots = fieldOf(row, "lots");
    const qint64 at = row.atMs * kNsPerMs;
    // The lots of a manual batch leave one by one, and each extends the bar.
    const QStringList names = lots.split(QStringLiteral(", "));
    for (const QString& lot : names) endBar(lane.marks, open, lot, at);
    if (!begins) continue;
    for (const QString& lot : names) open.insert(lot, lane.marks.size());
    const QString tip = tr("%1: %2").arg(station, lots);
    lane.marks.append({{at, at}, true, CellMark::kNone, CellFrame::kPlain, lots, tip});
  }
  return lane;
}

bool isOfThePlant(const QString& subject) {
  for (const char* begin : {"service.", "command.", "program.", "site.", "audit.", "drill.",
                            "lot.held", "lot.sent-back", "lot.step-voided", "lot.cancelled",
                            "station.condition", "station.duplicate"}) {
    if (subject.startsWith(QLatin1String(begin))) return true;
  }
  return false;
}

EventLane plantLane(const PlantInfo& plant, const QList<NewsRow>& news, const QList<Noted>& noted,
                    qint64 knownFromNs) {
  EventLane lane{tr("Plant"), {}, knownFromNs};
  const auto add = [&](const TimeSpan& span, const QString& text, const QString& tip) {
    lane.marks.append({span, false, CellMark::kEvent, CellFrame::kPlain, text, tip});
  };
  for (const NewsRow& row : news) {
    if (!isOfThePlant(row.subject)) continue;
    const qint64 at = row.atMs * kNsPerMs;
    const QString sentence = newsSentence(plant, row);
    if (!sentence.isEmpty()) add({at, at}, sentence, sentence);
  }
  for (const Noted& one : noted) {
    if (one.kind == NotedKind::kOther) add(one.span, one.text, one.text);
  }
  sortByTime(lane.marks);
  return lane;
}

/// The news of the past and those that the console heard, each once.
QList<NewsRow> allNews(const PlantState& state, const PastNews& past) {
  const qint64 heardFrom = newsHeardFrom(state);
  QList<NewsRow> rows;
  for (const NewsRow& row : past.rows) {
    if (row.atMs * kNsPerMs < heardFrom) rows.append(row);
  }
  return rows.isEmpty() ? state.news : rows + state.news;
}

}  // namespace

QList<LaneMark> stationJobs(const PlantState& state, const QString& station, const PastNews& past) {
  return stationLane(allNews(state, past), station, 0).marks;
}

qint64 newsHeardFrom(const PlantState& state) {
  if (state.news.isEmpty()) return state.startedMs * kNsPerMs;
  const NewsRow& first = state.news.first();
  return first.number == 1 ? 0 : first.atMs * kNsPerMs;
}

QList<EventLane> eventLanes(const PlantState& state, const QStringList& stations,
                            const Kept& kept) {
  const QList<NewsRow> news = allNews(state, kept.news);
  const bool past = kept.news.knownFromNs != 0;
  const qint64 known =
      past ? std::min(kept.news.knownFromNs, newsHeardFrom(state)) : newsHeardFrom(state);
  QList<EventLane> lanes{alarmLane(state, stations, kept.noted)};
  for (const QString& station : stations) lanes.append(stationLane(news, station, known));
  const EventLane notes = notesLane(stations, kept.noted);
  if (!notes.marks.isEmpty()) lanes.append(notes);
  lanes.append(plantLane(state.plant, news, kept.noted, known));
  for (EventLane& lane : lanes) {
    lane.isExpired = lane.knownFromNs != 0 && lane.knownFromNs == kept.news.expiredBeforeNs;
  }
  return lanes;
}

}  // namespace cohort::console

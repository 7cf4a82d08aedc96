// Goal: seeking produces the same state as playback, and recorded history is merged exactly once.
// Method: compare playback with seeking on seeded random events, and merge recorded history into a
// console that started after the plant.
#include "console/bridge/timeline/timeline.h"

#include <QRandomGenerator>
#include <QtTest/QTest>
#include <random>

#include "console/models/feed/earlier_fold.h"
#include "console/models/feed/recording.h"
#include "console/models/history/plant_difference.h"
#include "console/models/shell/missed_text.h"
#include "console/plant_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

/// Generates random events, including implausible ones.
class AnyPlant {
 public:
  explicit AnyPlant(unsigned seed) : random_(seed) {}

  QList<PlantEvent> events(int count) {
    QList<PlantEvent> events = healthy();
    for (int at = 0; at < count; ++at) {
      afterMs_ += below(4) == 0 ? 0 : below(2'000);
      if (below(200) == 0) afterMs_ -= below(30'000);  // The clock is set back.
      events.append(heardAt(afterMs_, any()));
    }
    return events;
  }
  int below(int limit) { return int(random_() % unsigned(limit)); }

 private:
  decltype(PlantEvent::body) any() {
    switch (below(10)) {
      case 0:
        return aView();
      case 1:
        return SitesChange{quint64(++siteView_), sites(), {{1 + below(3), QStringLiteral("gone")}}};
      case 2:
        return ServingChange{below(3) != 0};
      case 3:
        return LinkChange{below(5) != 0, 1 + below(3), QStringLiteral("why"), 1};
      case 4:
        if (below(4) == 0) return LotTable{{}, QStringLiteral("it starts")};
        return LotTable{{lot(), lot()}, {}};
      case 5: {
        Figures figures;
        figures.released = below(50);
        figures.takeovers = below(50);
        figures.stations.resize(below(3));
        return figures;
      }
      case 6: {
        CommandRecord command;
        command.id = QString::number(below(30));
        command.target = QStringLiteral("emulsion");
        command.site = below(4);
        command.phase = CommandPhase(below(5));
        return CommandChange{command};
      }
      case 7:
        return EventGap{quint64(below(3))};
      case 8: {
        PlantAlarm alarm;
        alarm.name = QStringLiteral("lot.A-1.held");
        alarm.facts.lots = {"A-1", "A-2"};
        alarm.facts.holds = {{below(5), "chart"}};
        alarm.facts.recommended = {"lots release-hold", {{"lot", "A-1"}, {"hold", "2"}}};
        return AlarmTable{true, false, {alarm}};
      }
      default: {
        NewsRow row;
        row.number = quint64(++news_ + below(2));
        row.atMs = kStartMs + afterMs_;
        return NewsItem{row};
      }
    }
  }
  GroupChange aView() {
    QStringList members;
    for (int site = 1; site <= 3; ++site) {
      if (below(3) != 0) members += QStringLiteral("%1.1/%2").arg(site).arg(1 + below(3));
    }
    return view(quint64(++view_), members, {{QStringLiteral("2.1/1"), Departure(below(6))}});
  }
  QList<std::pair<int, int>> sites() {
    QList<std::pair<int, int>> sites;
    for (int site = 1; site <= 3; ++site) {
      if (below(4) != 0) sites.append({site, 1 + below(3)});
    }
    return sites;
  }
  Lot lot() {
    Lot one;
    one.name = QStringLiteral("A-%1").arg(below(20));
    one.step = below(6);
    return one;
  }

  std::mt19937 random_;
  qint64 afterMs_ = 10;
  int view_ = 3;
  int siteView_ = 1;
  int news_ = 0;
};

PlantStatePtr foldFirst(const QList<PlantEvent>& events, qsizetype count) {
  StateBuilder builder(true);
  for (qsizetype at = 0; at < count; ++at) builder.apply(events.at(at));
  return builder.publish();
}

Failure failure(const char* id, qint64 afterMs) {
  Failure one;
  one.id = QString::fromLatin1(id);
  one.kind = FailureKind::kSiteFailed;
  one.site = 3;
  one.sinceMs = kStartMs + afterMs;
  one.isOver = true;
  return one;
}

}  // namespace

class TstConsoleTimeline : public QObject {
  Q_OBJECT

 private slots:
  void seek_matchesPlayback_data() {
    QTest::addColumn<unsigned>("seed");
    for (unsigned seed = 1; seed <= 12; ++seed) QTest::addRow("seed %u", seed) << seed;
  }
  void seek_matchesPlayback() {
    QFETCH(unsigned, seed);
    AnyPlant plant(seed);
    const QList<PlantEvent> events = plant.events(5'000);
    const Timeline timeline(events);
    for (int jump = 0; jump < 12; ++jump) {
      const qint64 atMs = events.at(plant.below(int(events.size()))).atMs;
      const qsizetype count = timeline.countAt(atMs);
      qsizetype played = 0;
      while (played < events.size() && events.at(played).atMs <= atMs) ++played;
      QCOMPARE(count, played);
      QVERIFY(*timeline.after(count) == *foldFirst(events, count));
    }
    QVERIFY(*timeline.after(events.size()) == *foldFirst(events, events.size()));
  }

  void longTimeline_reproducesEveryState() {
    QList<PlantEvent> events = AnyPlant(99).events(1'000);
    Figures figures;
    for (int at = 0; at < 300'000; ++at) {
      figures.released = at;
      events += at % 50 == 0 ? heardAt(3'000'000 + at, figures) : heardAt(3'000'000 + at, Heard{});
    }
    const Timeline timeline(events);
    for (const qsizetype count : {qsizetype{1}, qsizetype{150'000}, events.size() - 1}) {
      QVERIFY(*timeline.after(count) == *foldFirst(events, count));
    }
  }

  void lots_areSharedByStates_untilNextTable() {
    PlantState first;
    first.lots = {Lot()};
    Timeline timeline(first);
    // Append 10,000 events with one lot, 10,000 with two lots and 10,000 with three.
    for (int at = 0; at < 30'000; ++at) {
      const bool changes = at > 0 && at % 10'000 == 0;
      timeline.append(changes ? heardAt(at, LotTable{LotList(QList<Lot>(1 + at / 10'000)), {}})
                              : heardAt(at, Heard{}));
    }
    for (const qsizetype lots : {2, 1, 3, 2}) {
      const PlantStatePtr early = timeline.after(10'000 * (lots - 1) + 1);
      const PlantStatePtr late = timeline.after(10'000 * lots);
      QCOMPARE(early->lots.size(), lots);
      QVERIFY(late->lots.isSharedWith(early->lots));
    }
    const PlantEvent played = timeline.at(20'000);
    QVERIFY(std::get<LotTable>(played.body).lots.isSharedWith(timeline.after(30'000)->lots));
  }

  void multiPageTables_roundTrip_afterAnyChange() {
    QRandomGenerator chance(5);
    QList<Lot> lots(700);
    for (qsizetype at = 0; at < lots.size(); ++at) lots[at].name = QString::number(at);
    QList<LotList> tables;
    Timeline timeline{PlantState()};
    for (int at = 0; at < 60; ++at) {
      lots[chance.bounded(lots.size())].step = at;
      if (at % 7 == 0) lots.removeFirst();
      if (at % 11 == 0) lots.resize(at % 2 == 0 ? 512 : 769);
      tables.append(LotList(lots));
      timeline.append(heardAt(at, LotTable{tables.last(), {}}));
    }
    for (int jump = 0; jump < 200; ++jump) {
      const qsizetype at = chance.bounded(tables.size());
      QVERIFY(timeline.after(at + 1)->lots == tables.at(at));
    }
  }

  void timeline_supportsRandomAccess() {
    AnyPlant plant(7);
    QList<PlantEvent> events = plant.events(9'000);
    EarlierRead read;
    read.failures = {failure("site 3.9", -5'000)};
    read.activity.add(kStartMs, 3);
    events += heardAt(-1, read);
    events +=
        heardAt(1, SampleBlock{QStringLiteral("é"), {{-5, -0.1, 1e300, 7, Quality::kBad, 2}}});
    const Timeline log(events);
    QCOMPARE(log.size(), events.size());
    for (int look = 0; look < 3'000; ++look) {
      const qsizetype at = look == 0 ? events.size() - 1 : plant.below(int(events.size()));
      QCOMPARE(log.atMs(at), events.at(at).atMs);
      QCOMPARE(toLine(log.at(at)), toLine(events.at(at)));
    }
  }

  void copy_isUnaffectedByLaterAppends() {
    const QList<PlantEvent> events = AnyPlant(5).events(9'000);
    Timeline grows(events.first(6'000));
    const Timeline copy = grows;
    for (const PlantEvent& event : events.sliced(6'000)) grows.append(event);
    QCOMPARE(copy.size(), qsizetype(6'000));
    QVERIFY(*copy.after(copy.size()) == *foldFirst(events, 6'000));
    QVERIFY(*copy.after(5'000) == *grows.after(5'000));
    QVERIFY(*grows.after(8'000) == *foldFirst(events, 8'000));
  }

  void stepping_skipsSupersededEvents() {
    const QList<PlantEvent> events = {heardAt(0, plant()), heardAt(1, Heard{}),
                                      heardAt(2, Figures{}), heardAt(3, ServingChange{true}),
                                      heardAt(4, Heard{})};
    const Timeline timeline(events);
    QCOMPARE(timeline.adjacentPosition(1, 1), qsizetype(4));
    QCOMPARE(timeline.adjacentPosition(4, -1), qsizetype(1));
    QCOMPARE(timeline.adjacentPosition(1, -1), qsizetype(1));
    QCOMPARE(timeline.adjacentPosition(4, 1), qsizetype(4));
  }

  void recordedFailures_areMergedOnce_inOrder() {
    StateBuilder builder(false);
    for (const PlantEvent& one : healthy()) builder.apply(one);
    builder.apply(heardAt(100, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("crash")}}}));
    EarlierRead read;
    read.toMs = kStartMs + 50;
    read.failures = {failure("site 3.9", -5'000), failure("site 3.8", -9'000)};
    read.missed.toMs = read.toMs;
    builder.apply(heardAt(200, read));
    builder.apply(heardAt(300, read));
    const PlantStatePtr state = builder.publish();
    QCOMPARE(state->failures.size(), 3);
    QCOMPARE(state->failures.at(0).id, QStringLiteral("site 3.8"));
    QCOMPARE(state->failures.at(1).id, QStringLiteral("site 3.9"));
    QVERIFY(!state->failures.at(2).isOver);
  }

  void recordedFailure_isCleared_ifSiteIsUp() {
    StateBuilder builder(false);
    for (const PlantEvent& one : healthy()) builder.apply(one);
    EarlierRead read;
    read.failures = {failure("site 3.9", -5'000)};
    read.failures.first().isOver = false;
    read.toMs = kStartMs;
    builder.apply(heardAt(200, read));
    QVERIFY(builder.publish()->failures.first().isOver);
  }

  void recordedViews_appearInGroupHistory() {
    StateBuilder record(false);
    for (const PlantEvent& one : healthy()) record.apply(one);
    StateBuilder late(false);
    late.apply(heardAt(10, plant()));
    const QString a = QStringLiteral("1.1/1");
    late.apply(heardAt(11, view(4, {a, QStringLiteral("2.1/1")})));
    EarlierRead read;
    read.groups = record.publish()->groups;
    late.apply(heardAt(12, read));
    const GroupState group = late.publish()->groups.first();
    QCOMPARE(group.history.size(), 4);
    QCOMPARE(group.history.first().number, quint64(1));
    QCOMPARE(group.members.first().sinceMs, kStartMs + 3);
  }

  void summary_listsMissedEvents() {
    PlantState state;
    state.plant = plant();
    QVERIFY(missedText(state, Zone::kUtc).isEmpty());
    MissedEvents& missed = state.missed;
    missed.fromMs = kStartMs;
    missed.toMs = kStartMs + 17'000;
    missed.away = true;
    missed.sites = {1, 2};
    missed.absent = {2};
    missed.members = 13;
    missed.finished = 1;
    const QString text = missedText(state, Zone::kUtc);
    QVERIFY(text.startsWith(QStringLiteral("While you were away (")));
    QVERIFY(
        text.endsWith(QStringLiteral(": alpha failed and recovered, beta failed and is still down, "
                                     "13 member failures, 1 lot completed")));
  }

  void mergedHistory_isSavedInRecording() {
    StateBuilder builder(false);
    for (const PlantEvent& one : healthy()) builder.apply(one);
    builder.apply(heardAt(100, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("crash")}}}));
    const PlantStatePtr state = builder.publish();
    EarlierRead read;
    read.toMs = 7;
    read.groups = state->groups;
    read.failures = state->failures;
    for (Failure& one : read.failures) one.sequence = 0;
    for (GroupState& group : read.groups) {
      for (ViewRecord& one : group.history) one.sequence = 0;
    }
    read.activity.add(kStartMs, 3);
    read.missed.sites = {3};
    QString wrong;
    const PlantEvent again = parseLine(toLine(heardAt(1, read)), wrong);
    const auto& parsed = std::get<EarlierRead>(again.body);
    QCOMPARE(wrong, QString());
    QVERIFY(parsed.groups == read.groups);
    QVERIFY(parsed.failures == read.failures);
    QVERIFY(parsed.activity == read.activity);
    QVERIFY(parsed.missed == read.missed);
  }

  void activity_countsRange_andDropsOldestSlots() {
    Activity activity;
    activity.add(kStartMs, 2);
    activity.add(kStartMs - 60'000);
    activity.add(kStartMs + 60'000, 4);
    QCOMPARE(activity.between(kStartMs - 60'000, kStartMs), 1);
    QCOMPARE(activity.between(kStartMs, kStartMs + 120'000), 6);
    activity.add(kStartMs + 3 * Activity::kSlots * Activity::kSlotMs);
    QCOMPARE(activity.counts.size(), 1);
    activity.add(0);  // This timestamp is ignored because it is more than a week old.
    QCOMPARE(activity.counts.size(), 1);
  }

  void differences_listItemAndBothStates() {
    const PlantStatePtr then = fold(healthy());
    QList<PlantEvent> events = healthy();
    events += heardAt(100, SitesChange{2, {{1, 1}, {2, 1}}, {}});
    const QList<Difference> list = differences(*then, *fold(events));
    QCOMPARE(list.size(), 1);
    QCOMPARE(list.first().what, QStringLiteral("gamma"));
    QCOMPARE(list.first().then, QStringLiteral("up"));
    QCOMPARE(list.first().later, QStringLiteral("down"));
    QVERIFY(differences(*then, *then).isEmpty());
  }
};

QTEST_GUILESS_MAIN(TstConsoleTimeline)
#include "tst_console_timeline.moc"

// Goal: a lost period stays in the book until it is closed, and a jump of the clock purges nothing.
// Method: examples on a small manual line.
#include <QtTest>

#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::manual_line::ManualLine;

constexpr PlantTime kDayMs = 24 * stations::kPlantHour;

/// Advances a real-time plant, and returns the time before which it purges lots, if it does.
std::optional<PlantTime> purge_at(ManualLine& line, PlantTime now_ms) {
  const Origin origin{.user = {}, .clock = stations::PlantClock(WallTime{1}, 0, 1)};
  for (const ArchiveEntry& entry : line.plant.apply(Tick{}, now_ms, origin).archived) {
    const ArchiveContent content = decode_content(entry.content).value();
    if (const auto* const purge = std::get_if<Purge>(&content)) return purge->before_ms;
  }
  return std::nullopt;
}

}  // namespace

class TstLostPeriods : public QObject {
  Q_OBJECT
 private slots:
  void period_affectsOverlappingReports_untilItIsClosed() {
    ManualLine line;
    line.apply(NoteDataLoss{1, /*pauses=*/true});
    QCOMPARE(line.apply(RecordLostPeriod{"restore", 100, 200}), "ok");
    QCOMPARE(line.apply(RecordLostPeriod{"restore", 100, 200}), "ok");
    const auto& periods = line.book().recovery.lost_periods;
    QCOMPARE(periods.size(), std::size_t{1});
    QVERIFY(periods[0].affects() && periods[0].affects(WallTime{150}) &&
            periods[0].affects({}, WallTime{100}));
    QVERIFY(!periods[0].affects(WallTime{201}) && !periods[0].affects({}, WallTime{99}));
    QCOMPARE(line.apply(CloseLostPeriod{1, "entered"}), "plant-paused");
    line.apply(ResumePlant{"", "checked"});
    QCOMPARE(line.apply(CloseLostPeriod{2, "entered"}), "period-not-open");
    QCOMPARE(line.apply(CloseLostPeriod{1, "entered"}), "ok");
    QCOMPARE(periods[0].closed_by, "day");
    QVERIFY(!periods[0].affects());
  }

  void lossBeyondTheLimit_extendsTheLastPeriod() {
    ManualLine line;
    for (std::int64_t i = 1; i <= std::int64_t{kMaxLostPeriods}; ++i)
      line.plant.apply(RecordLostPeriod{"restore", 10 * i, (10 * i) + 1}, 0);
    QCOMPARE(line.apply(CloseLostPeriod{kMaxLostPeriods, "entered"}), "ok");
    QCOMPARE(line.apply(RecordLostPeriod{"restore", 50'000, 60'000}), "ok");
    const auto& last = line.book().recovery.lost_periods.back();
    QVERIFY(last.is_open() && last.from.ns == 10'000 && last.until.ns == 60'000);
  }

  void clockJump_purgesNothing_butRunningTimeDoes() {
    ManualLine line;
    line.apply(KeepArchive{{2, 2, 100 * kDayMs}});
    for (const char* name : {"A", "B", "C", "D"}) {
      line.start(name);
      line.apply(CancelLot{name, "unused"});
    }
    PlantTime now_ms = 360 * kDayMs;
    QVERIFY(!purge_at(line, now_ms));
    int days = 0;
    while (days < 200 && !purge_at(line, now_ms += kDayMs)) ++days;
    QVERIFY2(days >= 100 && days <= 140, qPrintable(QString::number(days)));
  }
};

QTEST_GUILESS_MAIN(TstLostPeriods)
#include "tst_lost_periods.moc"

// Goal: a sensor's course is drawn so that no extreme, gap or alarm is lost.
// Method: small windows and their exact pictures.
#include "services/programs/cli/history/history_chart.h"

#include <QTest>

using namespace cohort;
using namespace cohort::cli;
using sensors::Event;
using sensors::EventKind;
using sensors::WindowAnswer;

namespace {

void add(WindowAnswer& answer, std::int64_t time, double least, double most,
         std::uint64_t bad = 0) {
  sensors::WindowPoint point;
  point.first_time = point.last_time = WallTime{time};
  point.count = 1;
  point.bad = bad;
  point.minimum = least;
  point.maximum = most;
  answer.points.push_back(point);
}

std::string picture(const WindowAnswer& answer, const std::vector<Event>& events,
                    const ChartSize& size) {
  std::string all;
  for (const std::string& line : chart(answer, events, size)) all += line + "\n";
  return all;
}

}  // namespace

class TstHistoryChart : public QObject {
  Q_OBJECT
 private slots:
  void course_showsExtremesAndGaps() {
    WindowAnswer answer;
    answer.to = WallTime{80};
    add(answer, 0, 0, 0);
    add(answer, 10, 0, 3);
    add(answer, 11, 2, 2);  // in the same column
    add(answer, 20, 1, 1);
    add(answer, 50, 3, 3);
    add(answer, 60, 0, 0, 1);  // no value
    add(answer, 80, 2, 2);     // the very end
    QCOMPARE(picture(answer, {}, {8, 2}), std::string("3 │ █   ▀ ▄\n"
                                                      "0 │▄█▀   x\n"));
  }

  void events_areMarkedWhereTheyCame() {
    WindowAnswer answer;
    answer.to = WallTime{40};
    for (const std::int64_t time : {0, 10, 20, 30}) add(answer, time, 5, 5);
    const std::vector<Event> events{{{12}, {12}, EventKind::kAnnotation},
                                    {{15}, {15}, EventKind::kAlarm},
                                    {{30}, {35}, EventKind::kGap},
                                    {{90}, {95}, EventKind::kAlarm}};
    QCOMPARE(picture(answer, events, {4, 2}), std::string("     5 │\n"
                                                          "     5 │▄▄▄▄\n"
                                                          "events │ ! ·\n"));
  }

  void expiredPeriod_isShaded() {
    WindowAnswer answer;
    answer.to = WallTime{40};
    answer.expired_before = WallTime{20};
    add(answer, 0, 0, 0);
    add(answer, 30, 3, 3);
    QCOMPARE(picture(answer, {}, {4, 2}), std::string("3 │░░ ▀\n"
                                                      "0 │▄░\n"));
  }

  void courseWithoutAValue_hasNoPicture() {
    WindowAnswer answer;
    answer.to = WallTime{40};
    add(answer, 0, 0, 0, 1);
    QVERIFY(chart(answer, {}, {}).empty());
  }
};

QTEST_GUILESS_MAIN(TstHistoryChart)
#include "tst_history_chart.moc"

// cohort-console-bench: benchmarks the console's main window with offscreen rendering
// (docs/performance.md).

#include <QApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QLineEdit>
#include <QTest>
#include <algorithm>
#include <cstdio>
#include <ctime>
#include <functional>
#include <limits>
#include <map>
#include <string_view>

#include "console/bridge/recording/recorded_source.h"
#include "console/bridge/timeline/large_blocks.h"
#include "console/long_recording.h"
#include "console/made_plant.h"
#include "console/models/feed/recording.h"
#include "console/models/shell/palette.h"
#include "console/pages/common/data_table.h"
#include "console/pages/history/history_page.h"
#include "console/pages/history/trend_view.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "console/workloads.h"
#include "program/paths.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

double cpuTimeMs(const std::function<void()>& work) {
  const std::clock_t start = std::clock();
  work();
  return 1'000.0 * double(std::clock() - start) / CLOCKS_PER_SEC;
}

void printFigure(const char* label, double value, const char* unit = "ms CPU") {
  std::printf("%-48s %9.1f %s\n", label, value, unit);
}

double peakMemoryMb() {
  QFile status(QStringLiteral("/proc/self/status"));
  if (!status.open(QIODevice::ReadOnly)) qFatal("cannot read /proc/self/status");
  const QString rest = QString::fromLatin1(status.readAll()).section(QStringLiteral("VmHWM:"), 1);
  return rest.section(QStringLiteral("kB"), 0, 0).toDouble() / 1'024;
}

Page& openPage(MainWindow& window, const char* name) {
  window.goTo(QLatin1String(name));
  return *window.page(QLatin1String(name));
}

DataTable& findTable(const Page& page, const char* name) {
  for (auto* table : page.findChildren<DataTable*>()) {
    if (table->accessibleName() == QLatin1String(name)) return *table;
  }
  qFatal("the page has no table named %s", name);
}

void measureLots() {
  Bench bench;
  DataTable& table = findTable(openPage(bench.window, "lots"), "Completed lots");
  QList<Lot> lots = tenThousandLots();
  const QList<PlantEvent> before = plantWith(lots);
  lots[17].sinceMs += 1;
  const QList<PlantEvent> after = plantWith(lots);
  printFigure("10,000 lots: show", cpuTimeMs([&] { bench.window.apply(before); }));
  printFigure("10,000 lots: update", cpuTimeMs([&] { bench.window.apply(after); }));
  printFigure("10,000 lots: filter",
              cpuTimeMs([&] { table.rows()->setFilter(QStringLiteral("a-012")); }));
}

void measureAlarms() {
  Bench bench;
  bench.window.resize(1920, 1080);
  const Page& page = openPage(bench.window, "incidents");
  DataTable& table = findTable(page, "Incidents");
  bench.window.apply({heardAt(10, manyAlarms(3'000, 0))});
  auto* filter = page.findChild<QLineEdit*>();
  QTest::keyClicks(filter, QStringLiteral("hot "));
  table.selectId(QStringLiteral("station.ST1234.4"));
  double maxUpdateMs = 0;
  double maxKeyMs = 0;
  int round = 0;
  for (const char key : std::string_view("ST1234")) {
    const PlantEvent update = heardAt(100LL * round, manyAlarms(3'000, round));
    const auto type = [&] {
      QTest::keyClick(filter, key);
      table.viewport()->repaint();
    };
    maxUpdateMs = std::max(maxUpdateMs, cpuTimeMs([&] { bench.window.apply({update}); }));
    maxKeyMs = std::max(maxKeyMs, cpuTimeMs(type));
    ++round;
  }
  printFigure("3,000 alarms: slowest update", maxUpdateMs);
  printFigure("3,000 alarms: slowest filter keystroke", maxKeyMs);
}

void measureOverview() {
  constexpr int kDurationMs = 10'000;
  constexpr int kIntervalMs = 100;
  const MadePlant plant{40, 1'500, 90, 9'000};
  Bench bench;
  bench.window.apply(madeEvents(plant));
  bench.window.resize(1920, 1080);
  QApplication::processEvents();
  Figures figures = madeFigures(madeFab(plant), plant.seed);
  const double usedMs = cpuTimeMs([&] {
    for (int batch = 0; batch < kDurationMs / kIntervalMs; ++batch) {
      toggleHundredStations(figures, batch);
      bench.window.apply({heardAt(1'000 + kIntervalMs * batch, figures)});
      QApplication::processEvents();
    }
  });
  printFigure("1,500 stations, 1,000 changes a second", 100 * usedMs / kDurationMs, "% of a core");
}

void measureFab() {
  constexpr int kDurationMs = 10'000;
  constexpr int kIntervalMs = 100;
  const MadePlant plant{10, 300, 2, 554};
  Bench bench;
  bench.window.apply(madeEvents(plant));
  bench.window.resize(1920, 1080);
  Figures figures = madeFigures(madeFab(plant), plant.seed);
  quint64 moves = 0;
  for (const char* screen : {"overview", "equipment", "lots"}) {
    openPage(bench.window, screen);
    QApplication::processEvents();
    const double usedMs = cpuTimeMs([&] {
      for (int batch = 0; batch < kDurationMs / kIntervalMs; ++batch) {
        bench.now += kIntervalMs;
        NewsRow move{++moves, 0, bench.now, QStringLiteral("lot.step-started"), {}, {}};
        bench.window.apply({{bench.now, NewsItem{std::move(move)}}});
        if (batch % (1'000 / kIntervalMs) == 0) {
          toggleHundredStations(figures, batch);
          figures.plantMs += 1'000;
          bench.window.apply({{bench.now, figures}});
          bench.window.tick();
        }
        QApplication::processEvents();
      }
    });
    printFigure(screen, 100 * usedMs / kDurationMs, "% of a core");
  }
}

void measureTrends() {
  RecordedSource source(plantWithReadings(500'000));
  Preferences preferences{false};
  MainWindow window(&source, &preferences, false, [&source] { return source.nowMs(); });
  window.resize(1366, 768);
  window.show();
  source.playToEnd();
  auto& page = dynamic_cast<HistoryPage&>(openPage(window, "history"));
  page.toggleKept(QStringLiteral("Ma.flow"));
  page.toggleKept(QStringLiteral("Ma.pressure"));
  page.review().show({kStartNs, kStartNs + 50'000 * kNsPerSecond});
  do {
    QApplication::processEvents();
  } while (page.review().waiting());
  auto* trends = page.findChild<TrendView*>();
  double minMs = std::numeric_limits<double>::max();
  for (int frame = 0; frame < 20; ++frame) {
    minMs = std::min(minMs, cpuTimeMs([trends] { trends->grab(); }));
  }
  printFigure("1,000,000 readings: fastest of 20 frames", minMs);
}

void measureSearch() {
  PaletteContext view;
  view.state = fold(plantWithHundredThousandLots());
  view.shell = ShellState::kLive;
  view.nowMs = kStartMs;
  const QString query = QStringLiteral("a-099999 hold");
  double maxMs = 0;
  for (int length = 1; length <= query.size(); ++length) {
    maxMs = std::max(maxMs, cpuTimeMs([&] { findInPlant(view, query.left(length)); }));
  }
  printFigure("100,000 lots: slowest search keystroke", maxMs);
}

/// Returns a copy of `first` in which 2,500 lots (the WIP of a large fab) have changed.
LotTable withChangedWip(const LotTable& first, int number) {
  constexpr int kWip = 2'500;
  LotTable table;
  for (Lot lot : first.lots) {
    if (table.lots.size() < kWip) lot.sinceMs = number;
    table.lots.append(lot);
  }
  return table;
}

/// Builds a recording of `count` events by repeating `once`. If `lots` is nonzero, the plant has
/// that many lots and 1,500 stations.
std::unique_ptr<LongRecording> longRecording(QList<PlantEvent> once, qsizetype count, int lots) {
  if (lots == 0) return std::make_unique<LongRecording>(once, count);
  const FabInfo fab = madeFab({20, 1'500, 30, lots, 1});
  const Figures figures = madeFigures(fab, 1);
  once.removeIf([](const PlantEvent& one) { return std::holds_alternative<LotTable>(one.body); });
  for (PlantEvent& event : once) {
    if (auto* info = std::get_if<PlantInfo>(&event.body)) info->fab = fab;
    if (auto* known = std::get_if<Figures>(&event.body)) known->stations = figures.stations;
  }
  auto recording = std::make_unique<LongRecording>(once, count);
  recording->addLots(
      std::max(qEnvironmentVariableIntValue("COHORT_LOT_TABLES"), 1),
      [first = madeLots(fab, lots, 1)](int number) { return withChangedWip(first, number); });
  return recording;
}

void measureSeeks(RecordedSource& source, MainWindow& window) {
  constexpr int kSeeks = 50;
  const qint64 lengthMs = source.endMs() - source.beginMs();
  QElapsedTimer timer;
  qint64 maxMs = 0;
  for (int seek = 0; seek < kSeeks; ++seek) {
    timer.start();
    source.seek(source.beginMs() + lengthMs * (seek * 37 % kSeeks) / kSeeks);
    window.repaint();
    maxMs = std::max(maxMs, timer.elapsed());
  }
  printFigure("recording: slowest of 50 seeks", double(maxMs), "ms");
  printFigure("recording: peak memory", peakMemoryMb(), "MB");
  for (const char* screen : {"incidents", "groups", "news", "lots", "history", "hosts"}) {
    openPage(window, screen);
    source.seek(source.nowMs() - (source.nowMs() - source.beginMs()) / 5);
    window.repaint();
  }
  printFigure("recording: peak memory after all screens", peakMemoryMb(), "MB");
}

void measureRecording() {
  releaseLargeBlocksOnFree();
  QFile file(QString::fromUtf8(cohort::tests::source_path("console/demo/three-sites.jsonl")));
  if (!file.open(QIODevice::ReadOnly))
    qFatal("cannot read %s", cohort::tests::source_path("console/demo/three-sites.jsonl"));
  QString error;
  const int events = qEnvironmentVariableIntValue("COHORT_EVENTS");
  auto recording =
      longRecording(parseRecording(file.readAll(), error), events > 0 ? events : 10'000,
                    qEnvironmentVariableIntValue("COHORT_LOTS"));
  QElapsedTimer timer;
  timer.start();
  RecordedSource source({});
  source.read(std::move(recording), 1'000);
  Preferences preferences{false};
  MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
  window.show();
  window.repaint();
  printFigure("recording: usable after", double(timer.elapsed()), "ms");
  source.seek(source.endMs());
  while (source.readMs() < source.endMs()) {
    QApplication::processEvents(QEventLoop::WaitForMoreEvents);
  }
  printFigure("recording: fully read after", double(timer.elapsed()), "ms");
  measureSeeks(source, window);
}

}  // namespace

int main(int argc, char** argv) {
  // Each process runs only one benchmark, so that peak memory usage is measured per benchmark.
  const std::map<std::string_view, void (*)()> benchmarks{
      {"alarms", measureAlarms},       {"fab", measureFab},
      {"lots", measureLots},           {"overview", measureOverview},
      {"recording", measureRecording}, {"search", measureSearch},
      {"trends", measureTrends}};
  const std::string_view name = argc == 2 ? argv[1] : "";
  if (!benchmarks.contains(name)) {
    std::puts("Usage: cohort-console-bench alarms|fab|lots|overview|recording|search|trends");
    return name == "--help" ? 0 : 2;
  }
  qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication application(argc, argv);
  applyTheme(application, false);
  benchmarks.at(name)();
  return 0;
}

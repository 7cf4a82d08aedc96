// Goal: a user can chart a sensor on the Charts screen, and sees its limits and violations.
// Method: the real window and bridge on a sensor store in memory.
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QtTest>

#include "console/bridge/history/history_answers.h"
#include "console/pages/charts/control_chart_view.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "platform/task/scheduler.h"
#include "sensors/runs/run_record.h"
#include "sensors/store/memory_store.h"

using namespace cohort;
using namespace cohort::console;

namespace {

task::Task<void> serveRequest(Past past, HistoryQuestion request, PlantSource* source) {
  const HistoryAnswer reply = co_await answerHistory(past, request);
  emit source->answered(reply);
}

/// Shows the chart of a sensor that has one reading per run, with a baseline of ten runs.
class ChartsFixture : public fixture::Bench {
 public:
  explicit ChartsFixture(const QList<double>& values) {
    const auto sensor = store_->declare({"T.flow", "T", "flow", "sccm"}).value();
    for (qint64 number = 0; const double value : values) {
      const WallTime time{(fixture::kStartMs - 1'000 + ++number) * kNsPerMs};
      store_->append(sensor, {.time = time, .value = value}).value();
      append_run(*store_, {std::to_string(number), "T", "Ann's etch", time, time}).value();
    }
    SensorInfo info;
    info.name = QStringLiteral("T.flow");
    window.apply({{now, SensorCatalogue{{info}}}});
    window.goTo(QStringLiteral("charts"));
    serve();
    QTest::keyClick(find<QComboBox>("Sensor"), Qt::Key_Down);
    find<QSpinBox>("Baseline runs")->setValue(10);
    serve();
  }

  template <typename Widget>
  Widget* find(const char* name) {
    for (Widget* widget : page()->findChildren<Widget*>()) {
      if (widget->accessibleName() == QLatin1String(name)) return widget;
    }
    qFatal("no widget is named %s", name);
  }
  Page* page() { return window.page(QStringLiteral("charts")); }
  void serve() {
    while (!source.questions.isEmpty()) {
      task::Scheduler scheduler;
      scheduler.spawn(serveRequest({sensors::Client(nullptr, {.store = store_})},
                                   source.questions.takeFirst(), &source));
      scheduler.run({});
    }
    QCoreApplication::processEvents();
  }
  void enter(const char* field, const char* text) {
    QTest::keyClicks(find<QLineEdit>(field), QString::fromLatin1(text));
    QTest::keyClick(find<QLineEdit>(field), Qt::Key_Return);
    serve();
  }
  bool shows(const char* text) {
    return std::ranges::any_of(page()->findChildren<QLabel*>(), [text](const QLabel* label) {
      return label->isVisible() && label->text().simplified().contains(QLatin1String(text));
    });
  }
  bool drawsViolation() {
    const QImage image = find<QWidget>("Control chart")->grab().toImage();
    for (int i = 0; i < image.width() * image.height(); ++i) {
      if (image.pixel(i % image.width(), i / image.width()) == theme().medium.fill.rgb())
        return true;
    }
    return false;
  }

 private:
  std::shared_ptr<sensors::MemoryStore> store_ = std::make_shared<sensors::MemoryStore>();
};

}  // namespace

class TstConsoleCharts : public QObject {
  Q_OBJECT
 private slots:
  void init() { applyTheme(*qApp, false); }

  void sensor_showsLimitsViolationsAndCapability() {
    ChartsFixture screen({49.6, 47.6, 49.9, 51.3, 47.8, 51.2, 52.6, 52.4, 53.6, 52.1, 60});
    QVERIFY(screen.shows("LCL 45.82, centre 50.81, UCL 55.8"));
    QVERIFY(screen.drawsViolation());
    QTest::mouseClick(screen.find<ControlChartView>("Control chart"), Qt::LeftButton);
    QCOMPARE(screen.find<DataTable>("Charted runs")->currentId(), QStringLiteral("6"));
    screen.enter("Upper spec", "55.8");
    QVERIFY(screen.shows("Cpk 1.00, Ppk 0.82"));
    QVERIFY(screen.shows("Out of spec: 1 of 11 values"));
    screen.page()->findChild<QPushButton*>()->click();
    auto* const dialog = screen.window.findChild<CommandDialog*>();
    QTest::keyClicks(dialog->focusWidget(), QStringLiteral("flow"));
    dialog->confirmButton()->click();
    catalog::Arguments saved = argumentsOf(screen.source.submitted.value(0));
    QVERIFY(saved["chart"] == "flow" && saved["sensor"] == "T.flow");
    QVERIFY(saved["recipe"] == "Ann's etch" && saved["usl"] == "55.8");
    screen.enter("Lower spec", "abc");
    QVERIFY(screen.shows("must be numbers"));
  }

  void unusableData_isExplained() {
    for (const auto& [runs, reason] :
         {std::pair(0, "no matching runs"), std::pair(1, "at least 10"),
          std::pair(12, "no variation")}) {
      ChartsFixture screen(QList<double>(runs, 5.0));
      QVERIFY2(screen.shows(reason) && !screen.drawsViolation(), reason);
      QVERIFY(screen.page()->findChild<QPushButton*>()->isHidden());
    }
  }
};

QTEST_MAIN(TstConsoleCharts)
#include "tst_console_charts.moc"

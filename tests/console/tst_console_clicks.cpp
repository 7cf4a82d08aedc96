// Goal: plant events never cause a click to hit a different target than the user intended.
// Method: replay a recording in virtual time. On every screen, send each kind of event, then click
// the previous position of every button after 0, 1 and 12 s. Buttons are discovered from the widget
// tree, and event kinds from the PlantEvent variant.
#include <QAbstractButton>
#include <QFile>
#include <QLineEdit>
#include <QTest>

#include "console/models/common/sorted_index_model.h"
#include "console/models/feed/recording.h"
#include "console/pages/common/data_table.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "program/paths.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

using Body = decltype(PlantEvent::body);

/// Returns a default-constructed event of each kind.
template <std::size_t... Index>
QList<Body> emptyBodies(std::index_sequence<Index...>) {
  return {Body(std::in_place_index<Index>)...};
}

/// A button's position and target before an event.
struct Aim {
  QAbstractButton* button;
  QPoint place;  ///< Button position in window coordinates.
  QRect shape;
  QString target;
};

/// Records which button receives a press, and swallows the press.
class Catcher : public QObject {
 public:
  QAbstractButton* hit = nullptr;

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override {
    if (event->type() != QEvent::MouseButtonPress) return false;
    hit = qobject_cast<QAbstractButton*>(watched);
    return true;
  }
};

QString nameOf(const QAbstractButton& button) {
  return button.text().isEmpty() ? button.accessibleName() : button.text();
}

}  // namespace

class TstConsoleClicks : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    QFile file(QString::fromUtf8(cohort::tests::source_path("console/demo/three-sites.jsonl")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QString wrong;
    recorded_ = parseRecording(file.readAll(), wrong);
    QCOMPARE(wrong, QString());
  }

  void everyButton_keepsItsTarget_data() {
    QTest::addColumn<QString>("screen");
    Bench bench;
    for (const QString& screen : bench.window.screens()) {
      QTest::newRow(qPrintable(screen)) << screen;
    }
  }

  void everyButton_keepsItsTarget() {
    QFETCH(QString, screen);
    Bench bench;
    bench.window.resize(1920, 1080);
    play(bench);
    bench.window.goTo(screen);
    selectRows(bench);
    const QList<Body> kinds = emptyBodies(std::make_index_sequence<std::variant_size_v<Body>>{});
    int aimed = 0;
    for (std::size_t kind = 0; kind < std::size_t(kinds.size()); ++kind) {
      bench.now += 2'000;
      bench.window.apply({{bench.now, Heard{}}});
      settle();
      const QList<Aim> aims = aimAtAll(bench.window);
      aimed += int(aims.size());
      bench.window.apply({nextOf(kind, kinds.at(int(kind)), bench.now)});
      const qint64 eventMs = bench.now;
      for (const qint64 laterMs : {0, 1'000, 12'000}) {
        bench.now = eventMs + laterMs;
        bench.window.tick();
        settle();
        for (const Aim& aim : aims) {
          const QString fault = pressAt(bench.window, aim, laterMs);
          QVERIFY2(
              fault.isEmpty(),
              qPrintable(QStringLiteral("kind %1, %2 ms: %3").arg(kind).arg(laterMs).arg(fault)));
        }
      }
    }
    QVERIFY(aimed > 0);
  }

  /// Tests ClickGuard directly, with a button whose target changes.
  void click_isIgnored_afterTargetChanges() {
    Bench bench;
    const auto raise = [&bench](const char* name, int priority) {
      AlarmTable table;
      table.known = true;
      PlantAlarm alarm;
      alarm.name = QString::fromLatin1(name);
      alarm.source = alarm.name;
      alarm.priority = priority;
      alarm.raisedMs = bench.now;
      table.alarms = {alarm};
      bench.window.apply({{bench.now, table}});
    };
    raise("first", 2);
    bench.now += 5'000;
    bench.window.tick();
    QAbstractButton* acknowledge = buttonNamed(bench.window, "Acknowledge");
    raise("second", 1);
    QTest::mouseClick(acknowledge, Qt::LeftButton);
    QVERIFY(bench.source.submitted.isEmpty());
    bench.now += 1'000;
    QTest::mousePress(acknowledge, Qt::LeftButton);
    raise("third", 1);
    QTest::mouseRelease(acknowledge, Qt::LeftButton);
    QVERIFY(bench.source.submitted.isEmpty());
    bench.now += 1'000;
    QTest::mouseClick(acknowledge, Qt::LeftButton);
    QCOMPARE(bench.source.submitted.size(), 1);
    QCOMPARE(bench.source.submitted.first().target, QStringLiteral("third"));
  }

 private:
  static void settle() {
    for (int round = 0; round < 2; ++round) {
      QCoreApplication::sendPostedEvents();
      QCoreApplication::processEvents();
    }
  }

  static QAbstractButton* buttonNamed(const QWidget& window, const char* text) {
    for (auto* button : window.findChildren<QAbstractButton*>()) {
      if (button->isVisible() && button->text() == QLatin1String(text)) return button;
    }
    return nullptr;
  }

  /// Feeds the recording to the window as live data.
  void play(Bench& bench) {
    QList<PlantEvent> until;
    for (const PlantEvent& event : recorded_) {
      const auto* mark = std::get_if<Mark>(&event.body);
      if (mark != nullptr && mark->name == QStringLiteral("live")) break;
      until.append(event);
    }
    played_ = until.size();
    bench.now = until.last().atMs;
    bench.window.apply(until);
    settle();
  }

  /// Returns the next recorded event of this kind, or an empty one.
  PlantEvent nextOf(std::size_t kind, const Body& empty, qint64 nowMs) {
    for (qsizetype at = played_; at < recorded_.size(); ++at) {
      if (recorded_.at(at).body.index() == kind) return {nowMs, recorded_.at(at).body};
    }
    return {nowMs, empty};
  }

  /// Selects a row in every table, so that the buttons have targets.
  static void selectRows(Bench& bench) {
    for (auto* table :
         bench.window.page(bench.window.currentScreen())->findChildren<DataTable*>()) {
      if (table->isVisible() && table->model()->rowCount() > 1) {
        table->selectId(table->rows()->idAt(1));
      }
    }
    settle();
  }

  static QList<Aim> aimAtAll(const MainWindow& window) {
    QList<Aim> aims;
    for (auto* button : window.findChildren<QAbstractButton*>()) {
      // Skip the clear buttons of text fields.
      if (!button->isVisible() || qobject_cast<QLineEdit*>(button->parentWidget())) continue;
      const QRect shape(button->mapTo(&window, QPoint()), button->size());
      // Skip buttons that are scrolled out of view.
      if (window.childAt(shape.center()) != button) continue;
      aims.append({button, shape.center(), shape, button->property("target").toString()});
    }
    return aims;
  }

  /// Presses at the saved position. Returns an error message if the wrong target was hit.
  static QString pressAt(MainWindow& window, const Aim& aim, qint64 laterMs) {
    const QString name = nameOf(*aim.button);
    const QRect shape(aim.button->mapTo(&window, QPoint()), aim.button->size());
    if (shape != aim.shape) return QStringLiteral("\"%1\" has moved or changed its size").arg(name);
    QWidget* under = window.childAt(aim.place);
    // A button may disappear with its subject, as long as nothing clickable takes its place.
    if (aim.button->isHidden() && qobject_cast<QAbstractButton*>(under) == nullptr) return {};
    if (under != aim.button) return QStringLiteral("something covers \"%1\"").arg(name);
    Catcher catcher;
    under->installEventFilter(&catcher);
    QTest::mousePress(under, Qt::LeftButton);
    // The press is ignored if the button is disabled or its target has just changed.
    if (catcher.hit == nullptr) return {};
    const bool exchanged = aim.button->property("target").toString() != aim.target;
    return exchanged && laterMs == 0
               ? QStringLiteral("\"%1\" acts on something else at once").arg(name)
               : QString();
  }

  QList<PlantEvent> recorded_;
  qsizetype played_ = 0;
};

QTEST_MAIN(TstConsoleClicks)
#include "tst_console_clicks.moc"

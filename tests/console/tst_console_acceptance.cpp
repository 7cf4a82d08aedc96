// Goal: all screens follow the common rules for colours, layout and text.
// Method: render the real window offscreen with generated plants, and inspect its screenshots and
// widgets.
#include <QClipboard>
#include <QFontMetrics>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>
#include <QToolTip>
#include <array>

#include "console/made_plant.h"
#include "console/models/common/row_table.h"
#include "console/models/groups/group_rows.h"
#include "console/models/lots/flow_figures.h"
#include "console/pages/common/data_table.h"
#include "console/pages/hosts/matrix_view.h"
#include "console/pages/lots/lots_page.h"
#include "console/pages/stations/station_gantt.h"
#include "console/pages/style/screen_icon.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

QImage pictureOf(QWidget& widget) {
  return widget.grab().toImage().convertToFormat(QImage::Format_RGB32);
}

/// Returns the position of a pixel that is green or has an alarm colour, or an empty string if
/// there is none.
QString forbiddenColour(const QImage& picture) {
  const std::array alarms = {theme().high.fill.rgb(), theme().medium.fill.rgb(),
                             theme().low.fill.rgb()};
  for (int y = 0; y < picture.height(); ++y) {
    for (int x = 0; x < picture.width(); ++x) {
      const QRgb pixel = picture.pixel(x, y);
      const bool isAlarm = std::find(alarms.begin(), alarms.end(), pixel) != alarms.end();
      const bool isGreen = qGreen(pixel) > std::max(qRed(pixel), qBlue(pixel)) + 40;
      if (isAlarm) return QStringLiteral("alarm colour at %1, %2").arg(x).arg(y);
      if (isGreen) return QStringLiteral("green at %1, %2").arg(x).arg(y);
    }
  }
  return {};
}

/// Returns the fraction of light pixels.
double lightShare(const QImage& picture) {
  qint64 light = 0;
  for (int y = 0; y < picture.height(); ++y) {
    for (int x = 0; x < picture.width(); ++x) light += qGray(picture.pixel(x, y)) > 128 ? 1 : 0;
  }
  return double(light) / (double(picture.width()) * picture.height());
}

struct HealthyBench : Bench {
  HealthyBench() {
    window.resize(1920, 1080);
    QCoreApplication::processEvents();
  }
};

}  // namespace

class TstConsoleAcceptance : public QObject {
  Q_OBJECT

 private slots:
  void init() { applyTheme(*qApp, false); }

  void healthyPlant_usesNoAlarmColourOrGreen() {
    for (const bool dark : {false, true}) {
      applyTheme(*qApp, dark);
      HealthyBench bench;
      for (const QString& screen : bench.window.screens()) {
        bench.window.goTo(screen);
        const QString fault = forbiddenColour(pictureOf(bench.window));
        QVERIFY2(fault.isEmpty(), qPrintable(screen + QStringLiteral(": ") + fault));
      }
    }
  }

  void darkTheme_hasNoLightAreas() {
    applyTheme(*qApp, true);
    HealthyBench bench;
    for (const QString& screen : bench.window.screens()) {
      bench.window.goTo(screen);
      const double light = lightShare(pictureOf(bench.window));
      QVERIFY2(light < 0.05, qPrintable(QStringLiteral("%1: %2").arg(screen).arg(light)));
    }
  }

  void digits_haveEqualWidth() {
    const QFontMetrics metrics(numberFont());
    for (char digit = '0'; digit <= '9'; ++digit) {
      QCOMPARE(metrics.horizontalAdvance(QLatin1Char(digit)),
               metrics.horizontalAdvance(QLatin1Char('0')));
    }
  }

  void icons_useNativeResolution_onScaledScreen() {
    for (const char* screen : {"overview", "incidents", "hosts"}) {
      const QPixmap icon = screenIcon(QString::fromLatin1(screen), 20).pixmap(QSize(20, 20), 2.0);
      QCOMPARE(icon.size(), QSize(40, 40));
    }
  }

  void titleAndFilter_haveSamePosition_onEveryScreen() {
    HealthyBench bench;
    QPoint title;
    for (const QString& screen : bench.window.screens()) {
      bench.window.goTo(screen);
      QCoreApplication::processEvents();
      const Page* page = bench.window.page(screen);
      for (const auto* heading : page->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        const bool isTabs = heading->accessibleName() == u"Pages of this screen";
        if (!isTabs && heading->property("text") != page->title()) continue;
        if (title.isNull()) title = heading->mapTo(&bench.window, QPoint());
        QCOMPARE(heading->mapTo(&bench.window, QPoint()), title);
        break;
      }
      for (const auto* field : page->findChildren<QLineEdit*>()) {
        if (!field->accessibleName().startsWith(QStringLiteral("Filter for"))) continue;
        QCOMPARE(field->mapTo(&bench.window, QPoint()).y(), title.y());
      }
    }
    QVERIFY(!title.isNull());
  }

  void keyFigures_showTypicalRange() {
    PlantState state;
    for (int at = 0; at < 40; ++at) state.trend.append({kStartMs + at, 10 + at % 5, at, 0});
    state.figures.released = 12;
    const FlowFigure inside = flowFigures(state).first();
    QCOMPARE(inside.context, QStringLiteral("typical 10 to 14"));
    QCOMPARE(inside.trend.size(), 40);
  }

  void member_isTwoActionsFromOverview() {
    HealthyBench bench;
    auto* const overview = bench.window.page(QStringLiteral("overview"));
    for (auto* button : overview->findChildren<QPushButton*>()) {
      if (button->text() == QStringLiteral("Services")) QTest::mouseClick(button, Qt::LeftButton);
    }
    auto* const matrix = overview->findChild<MatrixView*>();
    QVERIFY(matrix->isVisible());
    matrix->setCurrentIndex(matrix->model()->index(1, 0));
    QTest::keyClick(matrix, Qt::Key_Return);
    QCOMPARE(bench.window.currentScreen(), QStringLiteral("groups"));
    QCOMPARE(bench.window.page(QStringLiteral("groups"))->selectedId(), QStringLiteral("emulsion"));
  }

  void slowMember_isShownAsExcluded() {
    QList<PlantEvent> events = healthy();
    events.append(heardAt(9, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                                  {{QStringLiteral("3.1/1"), Departure::kSlow}})));
    const QList<TableRow> rows =
        memberRows(*fold(events), QStringLiteral("emulsion"), Zone::kUtc, kStartMs);
    QCOMPARE(rows.last().cells.at(2).text, QStringLiteral("excluded as too slow"));
  }

  void emptyTables_showPlaceholder() {
    Bench bench;
    for (const QString& screen : bench.window.screens()) {
      bench.window.goTo(screen);
      for (auto* table : bench.window.page(screen)->findChildren<DataTable*>()) {
        if (table->model()->rowCount() > 0 || !table->isVisible()) continue;
        const QImage picture = pictureOf(*table->viewport());
        bool isBlank = true;
        for (int x = 0; x < picture.width(); ++x) {
          for (int y = 0; y < picture.height(); ++y) {
            isBlank = isBlank && picture.pixel(x, y) == picture.pixel(0, 0);
          }
        }
        QVERIFY2(!isBlank, qPrintable(screen + QStringLiteral(": ") + table->accessibleName()));
      }
    }
  }

  void copiedRows_includeHeader() {
    Bench bench;
    bench.window.goTo(QStringLiteral("hosts"));
    auto* table = bench.window.page(QStringLiteral("hosts"))->findChild<DataTable*>();
    QVERIFY(table->selectId(QStringLiteral("2")));
    QTest::keyClick(table, Qt::Key_C, Qt::ControlModifier);
    const QStringList lines = QApplication::clipboard()->text().split(QLatin1Char('\n'));
    QVERIFY(lines.value(0).startsWith(QStringLiteral("Host\tState\t")));
    QVERIFY(lines.value(1).startsWith(QStringLiteral("beta\tin service\t")));
  }

  void copiedRows_areNotFormulas() {
    const QString name = QStringLiteral("name");
    RowTable rows(QList<Column>{{name, name}, {name, name}});
    QList<Cell> cells(2);
    cells[0].text = QStringLiteral("=1+1\t=2");
    cells[1].text = QStringLiteral("-5");
    rows.assign(QList<TableRow>{{name, cells}});
    DataTable table(&rows, name, nullptr);
    table.selectionModel()->select(rows.index(0, 0),
                                   QItemSelectionModel::Select | QItemSelectionModel::Rows);
    QTest::keyClick(&table, Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("name\tname\n'=1+1 =2\t-5\n"));
    QVERIFY(QToolTip::text().contains(QStringLiteral("apostrophe to 1 cell ")));
    QToolTip::hideText();
  }

  void runningJob_showsCoordinatorAndBackups() {
    Request request;
    request.service = QStringLiteral("emulsion");
    request.order = QStringLiteral("7");
    request.coordinator = QStringLiteral("2.1/1");
    QList<PlantEvent> events = healthy();
    events.append(heardAt(6, RequestTable{{request}}));
    const QList<TableRow> rows = requestRows(*fold(events), request.service);
    QCOMPARE(rows.size(), 1);
    QCOMPARE(rows.first().cells.at(4).text, QStringLiteral("beta"));
    QCOMPARE(rows.first().cells.at(5).text, QStringLiteral("gamma, alpha"));
  }

  void twoHundredStations_scrollWithReadableRows() {
    Bench bench;
    bench.window.apply(madeEvents({16, 200, 14, 900}));
    bench.window.goTo(QStringLiteral("lots"));
    auto* page = qobject_cast<LotsPage*>(bench.window.page(QStringLiteral("lots")));
    page->toggleTwin();
    QCoreApplication::processEvents();
    const auto* gantt = page->findChild<StationGantt*>();
    QVERIFY(gantt->tracks().size() > 150);  // Stockers have no track in the chart.
    const int rowsSeen = gantt->verticalScrollBar()->pageStep();
    QCOMPARE(gantt->verticalScrollBar()->maximum(), int(gantt->tracks().size()) - rowsSeen);
    QVERIFY(gantt->viewport()->height() / (rowsSeen + 1) >= 18);
  }
};

QTEST_MAIN(TstConsoleAcceptance)
#include "tst_console_acceptance.moc"
